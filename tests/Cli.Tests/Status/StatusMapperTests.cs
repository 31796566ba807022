using Ocf.Cli;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>What one node tells of itself becomes a status of the cluster, as far as it knows.</summary>
public sealed class StatusMapperTests
{
    internal static readonly NodeStatus Coordinator = new(
        NodeStatus.CurrentFormat,
        "demo",
        "alice",
        [new ConfiguredNode("alice", 0), new ConfiguredNode("bob", 1), new ConfiguredNode("carol", 5)],
        3,
        60_000,
        new ViewStatus(7, "alice", [new MemberStatus("alice", 3, 1), new MemberStatus("bob", 1, 7)], [7, 7, 4], 2),
        true,
        true,
        false,
        true,
        ["bob"],
        new FencingStatus([], ["carol"], "lost", [new FencingEntryStatus(
            "carol", "alice", "bob", "pdu", 1, "failed", "the device said no")]),
        [
            new LocalResourceStatus("vip", "", "ocf:heartbeat:IPaddr2", "alice", "stopped", 0, ""),
            new LocalResourceStatus("vip", "", "ocf:heartbeat:IPaddr2", "bob", "started", 0, ""),
            new LocalResourceStatus("db", "", "ocf:heartbeat:pgsql", "alice", "stopfailed", 2, "stop: exit code 1"),
            new LocalResourceStatus("db", "", "ocf:heartbeat:pgsql", "bob", "stopped", 0, ""),
        ],
        [new GroupStatus("vip", false, ""), new GroupStatus("db", true, "alice could not stop it")],
        [],
        new NodeCounters(0, 0, 0, 0, 0, 0, 0, false, new Dictionary<string, long>()));

    [Fact]
    public async Task The_coordinator_knows_all()
    {
        var text = new StringWriter();
        var now = new DateTimeOffset(2026, 11, 23, 8, 0, 0, TimeSpan.Zero);
        new StatusText(text).Write(StatusMapper.Of(Coordinator, now));
        await Verify(text.ToString());
    }

    [Fact]
    public void Why_a_resource_runs_where_it_does()
    {
        var status = Coordinator with
        {
            Places = [new PlaceStatus("alice", "is in standby", null), new PlaceStatus("bob", "runs it", 100)],
        };
        var text = new StringWriter();
        WhyCommand.Write(status, new ControlRequest("status", Resource: "vip"), text);
        Assert.Equal($"alice is in standby{text.NewLine}bob runs it, score 100{text.NewLine}", text.ToString());
        text = new StringWriter();
        WhyCommand.Write(status, new ControlRequest("status", "alice", "db"), text);
        Assert.StartsWith("db is disabled", text.ToString());
        Assert.DoesNotContain("bob", text.ToString());
    }

    /// <summary>RM7.</summary>
    [Fact]
    public void What_is_left_alone_is_marked()
    {
        var status = StatusMapper.Of(
            Coordinator with
            {
                Maintenance = ["bob"],
                Groups = [Coordinator.Groups[0], Coordinator.Groups[1] with { Unmanaged = true }],
            },
            DateTimeOffset.UnixEpoch);
        var text = new StringWriter();
        new StatusText(text).Write(status);
        Assert.Contains("* Node bob: maintenance", text.ToString());
        Assert.Contains("Started bob (unmanaged)", text.ToString());
        Assert.Contains("FAILED alice (disabled) (blocked) (unmanaged)", text.ToString());
    }

    [Fact]
    public void A_member_that_could_not_ask_the_others_says_so()
    {
        var own = Coordinator.Resources[0] with { Node = "bob" };
        var bob = Coordinator with { Coordinator = false, KnowsAll = false, Node = "bob", Resources = [own] };
        var status = StatusMapper.Of(bob, DateTimeOffset.UnixEpoch);
        Assert.Equal("Unknown", Assert.Single(status.Resources).State);
        Assert.Contains("bob knows its own resources only: another member has not told what it runs", status.Warnings);
    }

    [Fact]
    public void Nodes_that_cannot_work_with_this_one_are_a_warning()
    {
        var status = Coordinator with { Strangers = ["bob runs another configuration: revision"] };
        var warnings = StatusMapper.Of(status, DateTimeOffset.UnixEpoch).Warnings;
        Assert.Contains("alice: bob runs another configuration: revision", warnings);
    }

    [Fact]
    public void A_node_without_a_view_is_pending_and_knows_no_member()
    {
        var status = StatusMapper.Of(Coordinator with { View = null, Quorate = false }, DateTimeOffset.UnixEpoch);
        Assert.Equal("", status.Coordinator);
        NodeState[] expected = [NodeState.Pending, NodeState.Offline, NodeState.Offline];
        Assert.Equal(expected, status.Nodes.Select(node => node.State));
        Assert.Equal(StatusOneLine.Critical, StatusOneLine.Of(status).ExitCode);
    }

    [Fact]
    public async Task No_node_on_this_machine_is_said_in_a_sentence_with_exit_102()
    {
        var nowhere = Path.Combine(Path.GetTempPath(), "ocf-no-such.sock");
        var run = await ProgramRun.Of("status", "--socket", nowhere);
        Assert.Equal(ExitCode.NotConnected, run.ExitCode);
        Assert.Equal($"ocf: no node listens on {nowhere}\n", run.Error);
        var line = await ProgramRun.Of("status", "--socket", nowhere, "-o", "oneline");
        Assert.Equal(StatusOneLine.Unknown, line.ExitCode);
        Assert.StartsWith("CLUSTER UNKNOWN: ", line.Output);
    }
}
