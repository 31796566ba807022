using System.Text;
using Ocf.Cli;
using Ocf.Real;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>CF8: a change that would break quorum or fencing is refused, with the sentence why.</summary>
public sealed class ObjectionTests
{
    [Theory]
    [InlineData("2 1", "1 1", "all", "with --force: no side of any split would have quorum")]
    [InlineData("1 1", "2 1", "all", null)]
    [InlineData("1 1 1", "2 1 1", "all", null)]
    [InlineData("1 1 1", "1 1 1", "[n0, n1]", "with --force: no device could fence 'n2'")]
    [InlineData("1 1 1", "3 1 1", "all", "never: some nodes could have quorum by the old votes")]
    public void A_change_is_judged(string votes, string next, string targets, string? says)
    {
        MemberStatus[] members = [.. votes.Split(' ').Select((_, i) => new MemberStatus($"n{i}", 1, 1))];
        var view = new ViewStatus(1, "n0", members, []);
        var status = StatusMapperTests.Coordinator with { View = view, KnowsAll = true };
        var objections = ChangeRules.Judge(FileOf(votes, "all"), FileOf(next, targets), status)
            .Select(each => $"{(each.CanBeForced ? "with --force" : "never")}: {each.Why}");
        if (says is null) Assert.Empty(objections);
        else Assert.StartsWith(says, Assert.Single(objections));
    }

    [Theory]
    [InlineData("nodes:", "properties: {fencing-enabled: false}\nnodes:", 3, "without fencing a resource", true)]
    [InlineData("10.0.0.3, votes: 1", "10.0.0.3, votes: 2", 2, "the members would have no quorum", true)]
    [InlineData("10.0.0.3,", "10.0.0.3, number: 7,", 3, "'n2' would get another number", false)]
    public void An_edit_is_refused(string old, string text, int members, string says, bool canBeForced)
    {
        var view = new ViewStatus(
            1, "n0", [.. Enumerable.Range(0, members).Select(i => new MemberStatus($"n{i}", 1, 1))], []);
        var status = StatusMapperTests.Coordinator with { View = view, KnowsAll = true };
        var next = Encoding.UTF8.GetBytes(Encoding.UTF8.GetString(BytesOf("1 1 1", "all")).Replace(old, text));
        Assert.Contains(
            ChangeRules.Judge(FileOf("1 1 1", "all"), ConfigurationApplier.Read(next, "next"), status),
            each => each.Why.StartsWith(says) && each.CanBeForced == canBeForced);
    }

    /// <summary>The node that is asked still runs "1 1 1 1", by which both files are harmless.</summary>
    [Fact]
    public void A_change_is_also_judged_against_a_removal_that_waits()
    {
        KeyValuePair<ulong, ConfigurationChange?>[] waiting = [new(1, new(default, "root", BytesOf("1 1 1", "all")))];
        Assert.Empty(ChangeRules.JudgeWaiting(FileOf("1 1 1 1", "all").Cluster, waiting));
        var (why, canBeForced) = Assert.Single(ChangeRules.JudgeWaiting(FileOf("2 1 1 1", "all").Cluster, waiting));
        Assert.Contains("could have quorum by change 1", why);
        Assert.False(canBeForced);
    }

    [Theory]
    [InlineData(2, null)]
    [InlineData(1, "with 'two-node' a node is removed only while both members are there")]
    public void Two_nodes_remove_a_remote_node_only_together(int members, string? says)
    {
        byte[] two = [.. "quorum: {two-node: true}\n"u8, .. BytesOf("1 1", "all")];
        byte[] three = [.. two, .. "  edge: {address: 10.0.0.9, remote: true}\n"u8];
        var status = StatusMapperTests.Coordinator with
        {
            View = new(1, "n0", [.. Enumerable.Range(0, members).Select(i => new MemberStatus($"n{i}", 1, 1))], []),
            KnowsAll = true,
            Fencing = StatusMapperTests.Coordinator.Fencing with { KnownOff = ["edge"] },
        };
        var (now, next) = (ConfigurationApplier.Read(three, "now"), ConfigurationApplier.Read(two, "next"));
        Assert.Equal(says is null ? [] : [new Objection(says)], ChangeRules.Judge(now, next, status));
    }

    private static ClusterFile FileOf(string votes, string targets) =>
        ConfigurationApplier.Read(BytesOf(votes, targets), "cluster.yaml");

    private static byte[] BytesOf(string votes, string targets)
    {
        var nodes = votes.Split(' ').Select((each, i) => $"  n{i}: {{address: 10.0.0.{i + 1}, votes: {each}}}\n");
        var text = $"name: c\nkey-file: key\nfencing: [{{id: pdu, agent: fence_test, targets: {targets}}}]\n"
            + $"nodes:\n{string.Concat(nodes)}";
        return Encoding.UTF8.GetBytes(text);
    }
}
