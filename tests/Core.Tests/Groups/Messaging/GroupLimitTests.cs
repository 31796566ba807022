using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Tests.Groups;

/// <summary>How many groups and members there can be, and what no client can do to the others.</summary>
public sealed class GroupLimitTests
{
    private readonly MiniCluster _cluster = TestClient.Formed(3);

    [Fact]
    public void Ten_thousand_idle_groups_add_nothing_to_the_wire()
    {
        _cluster.RunSeconds(10); // The start of the nodes has its own messages.
        var idle = Traffic();
        var before = GC.GetAllocatedBytesForCurrentThread();
        JoinMany(10_000, i => new JoinGroup($"g{i}", "", true));
        // What a node keeps is less than all that it has allocated.
        Assert.InRange((GC.GetAllocatedBytesForCurrentThread() - before) / 3, 0, 40_000_000);
        Assert.Equal((10_000, idle), (Members(0), Traffic()));
    }

    [Theory]
    [InlineData(GroupQuorumRule.Cluster, 10_000, 10_000)]
    [InlineData(GroupQuorumRule.LastView, 5000, GroupQuorumTracker.MaxDynamicVotingGroups)]
    [Slow]
    public void Many_groups_with_a_quorum_rule_survive_a_view_change(GroupQuorumRule rule, int asked, int made)
    {
        JoinMany(asked, i => new JoinGroup($"g{i}", "", true, new GroupRules(false, false, rule)));
        _cluster.Nodes[0].Crash();
        _cluster.RunSeconds(5);
        Assert.Equal((true, made), (_cluster.Nodes[2].IsQuorate, Members(1)));
    }

    [Fact]
    public void More_members_than_fit_one_answer_come_and_go()
    {
        JoinMany(GroupChanged.MaxMembers + 1, _ => new JoinGroup("g", "", true));
        var listener = new TestClient(_cluster, 0).Ask(new JoinGroup("g", "", false));
        _cluster.Nodes[2].Crash();
        _cluster.RunSeconds(5);
        Assert.Equal(
            [(1000, 0), (1, 0), (0, 1000), (0, 1)],
            listener.Told.OfType<GroupChanged>().Select(told => (told.Joined.Count, told.Gone.Count)));
    }

    /// <summary>Each member is told of each later one, and the heartbeats of the node wait for a whole step.</summary>
    [Fact]
    public void Many_joins_at_once_are_told_in_short_steps()
    {
        var (node, told, most) = (_cluster.Nodes[2], 0, 0);
        _cluster.AfterStep = _ => (told, most) = (node.Answers.Count, Math.Max(most, node.Answers.Count - told));
        JoinMany(300, _ => new JoinGroup("g", "", true));
        Assert.Equal(300 * 301 / 2, node.Answers.Count);
        Assert.InRange(most, 1, 10_000);
    }

    [Fact]
    public void Unknown_voters_and_long_texts_are_refused()
    {
        var member = new TestClient(_cluster, 0).Ask(new JoinGroup("g", "", true));
        ClientRequest[] wrong =
        [
            new JoinGroup("h", "", true, new GroupRules(false, false, GroupQuorumRule.Majority, NodeSet.FirstNodes(9))),
            new JoinGroup("h", "", true, Voters: "n0,nobody"),
            new ActInGroup("g", 1, GroupItemKind.Changed, default, new Payload(new byte[GroupItem.MaxName + 1]), false),
        ];
        foreach (var request in wrong) member.Ask(request);
        Assert.Equal(wrong.Select(_ => new SaidInGroup(GroupOutcome.Invalid)), member.Told.Skip(1));
    }

    private int Members(int node) => (int?)_cluster.Nodes[node].Stack?.Of<GroupMessaging>().Status.First().Number ?? 0;

    private void JoinMany(int count, Func<int, JoinGroup> join)
    {
        for (var i = 0; i < count; i++) _cluster.Nodes[2].Raise(join(i) with { Call = StateClients.NextCall() });
        _cluster.RunSeconds(2);
    }

    /// <summary>How many messages of each kind the nodes send in ten seconds.</summary>
    private string Traffic()
    {
        var kinds = new List<string>();
        _cluster.Lose = (_, _, message) =>
        {
            kinds.Add(message.GetType().Name);
            return false;
        };
        _cluster.RunSeconds(10);
        Assert.NotEmpty(kinds);
        return string.Join(' ', kinds.Order().CountBy(kind => kind));
    }
}
