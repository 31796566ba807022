using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using Ocf.Tests.Groups;
using static Ocf.Tests.TestViews;

namespace Ocf.Tests.Resources;

/// <summary>The decisions of operators live in the replicated state, and nowhere else.</summary>
public sealed class ReplicatedDecisionTests
{
    private static readonly ClusterProperties Unfenced = ClusterProperties.Default with { FencingEnabled = false };

    private ResourceCluster _cluster = ResourceCluster.Up(TestResources.Cluster(3, Unfenced, 1));

    [Fact]
    public void A_decision_is_an_entry_that_no_client_can_write()
    {
        _cluster.World.Lose = (_, _, message) => message is Data { Payload: OperatorStateChosen };
        Assert.Equal(OperatorOutcome.Done, Give(1, OperatorAction.Disable, 0));
        var call = _cluster[1].Set(ClusterEntry.Decisions + "group/g0", null);
        Assert.Equal(StateOutcome.Invalid, _cluster.Run(1)[1].OutcomeOf(call));
        Assert.All(_cluster.World.Nodes, node =>
        {
            Assert.StartsWith("cluster/decisions/group/g0=", node.Read(ClusterEntry.Decisions));
            Assert.True(ResourceCluster.Manager(node).IsDisabled(0));
            Assert.DoesNotContain(node.Written, change => change.Key.Tag == OperatorRecord.Wire.Tag);
        });
    }

    [Fact]
    public void A_member_that_keeps_nothing_delays_no_answer()
    {
        _cluster.World.Lose = (from, _, message) => from.Index == 2 && message is Data { Payload: EntriesKept };
        _cluster[1].Raise(new OperatorCommand(OperatorAction.Disable, default, 0) { IsToBeCarriedOut = false });
        _cluster.World.Run(TimeSpan.FromMilliseconds(100));
        Assert.Equal(OperatorOutcome.Done, Assert.Single(_cluster[1].Raised.OfType<OperatorAnswer>()).Outcome);
    }

    [Fact]
    public void Maintenance_is_not_confirmed_before_its_node_knows()
    {
        _cluster.World.Lose = (_, to, message) => to.Index == 2 && message is Data;
        _cluster[1].Raise(
            new OperatorCommand(OperatorAction.Maintenance, new NodeId(2), 0) { IsToBeCarriedOut = false });
        _cluster.World.Run(TimeSpan.FromMilliseconds(500));
        Assert.Empty(_cluster[1].Raised.OfType<OperatorAnswer>());
        _cluster.World.Lose = (_, _, _) => false;
        Assert.Equal(OperatorOutcome.Done, Assert.Single(_cluster.Run(2)[1].Raised.OfType<OperatorAnswer>()).Outcome);
    }

    [Fact]
    public void A_restart_that_no_log_could_keep_is_not_repeated_in_the_next_view()
    {
        _cluster = ResourceCluster.Up(
            TestResources.Cluster(3, Unfenced with { NoQuorumPolicy = NoQuorumPolicy.Ignore }, 1));
        _cluster[1].PowerOff();
        _cluster[2].PowerOff();
        _cluster.Run(10)[0].Raise(new OperatorCommand(OperatorAction.Restart, default, 0) { Once = "key" });
        _cluster.Run(5)[1].Boot();
        Assert.Equal(OperatorOutcome.Done, Assert.Single(_cluster.Run(10)[0].Raised.OfType<OperatorAnswer>()).Outcome);
        Assert.Single(_cluster[0].Raised.OfType<OrderTaken>());
    }

    [Fact]
    public void The_order_of_a_coordinator_that_was_cut_off_does_not_undo_a_later_one()
    {
        Assert.Equal(OperatorOutcome.Done, Give(1, OperatorAction.Disable, 0));
        _cluster.World.Isolate(0);
        Assert.Equal(OperatorOutcome.Unknown, Give(0, OperatorAction.Enable, 0));
        Assert.Equal(OperatorOutcome.Done, Give(1, OperatorAction.Disable, 0));
        _cluster.World.Heal();
        Assert.Equal(Set(0, 1, 2), _cluster.Run(10)[0].View?.Nodes);
        Assert.All(_cluster.World.Nodes, node => Assert.True(ResourceCluster.Manager(node).IsDisabled(0)));
    }

    /// <summary>A node that starts does not know how much of its log is agreed on.</summary>
    [Fact]
    public void A_node_without_quorum_goes_by_its_own_log()
    {
        _cluster = ResourceCluster.Up(
            TestResources.Cluster(3, Unfenced with { NoQuorumPolicy = NoQuorumPolicy.Ignore }, 1, 1));
        Assert.Equal(OperatorOutcome.Done, Give(1, OperatorAction.Disable, 0));
        foreach (var node in _cluster.World.Nodes) node.PowerOff();
        _cluster.Run(1)[2].Boot();
        _cluster.Run(30).AssertAllRun(except: 0);
        Assert.Equal(NodeSet.Empty, _cluster.Agents.ActiveOn(0));
        Assert.Equal(OperatorOutcome.Unknown, Give(2, OperatorAction.Enable, 0));
        Assert.Equal(Set(2), _cluster.Agents.ActiveOn(0));
        Assert.Equal(OperatorOutcome.Done, Give(2, OperatorAction.Cleanup, 0));
    }

    [Fact]
    public void A_node_on_an_empty_disk_gets_the_decisions()
    {
        Assert.Equal(OperatorOutcome.Done, Give(1, OperatorAction.Standby, 2));
        ReplaceDisk(2);
        Assert.Equal(Set(2), ResourceCluster.Manager(_cluster[2]).Standby);
    }

    [Fact]
    public void The_decisions_of_the_earlier_release_move_into_the_state()
    {
        _cluster = new ResourceCluster(TestResources.Cluster(3, Unfenced, 1));
        _cluster[2].Speaks = new LevelRange(1, 1);
        _cluster.World.BootAll().RunSeconds(4);
        Assert.Equal(OperatorOutcome.Done, Give(1, OperatorAction.Disable, 0));
        Assert.Equal("", _cluster[0].Read(ClusterEntry.Decisions));
        _cluster[2].Speaks = LevelRange.Ours;
        foreach (var node in (int[])[2, 1, 0]) ReplaceDisk(node);
        Assert.All(_cluster.World.Nodes, node => Assert.True(ResourceCluster.Manager(node).IsDisabled(0)));
        Assert.Equal(NodeSet.Empty, _cluster.Agents.ActiveOn(0));
    }

    [Fact]
    public void A_full_state_takes_a_decision()
    {
        _cluster = ResourceCluster.Up(TestResources.Cluster(1, Unfenced, 1));
        _cluster.World.Fill();
        Assert.Equal(OperatorOutcome.Done, Give(0, OperatorAction.Disable, 0));
        Assert.Contains("group/g0=", _cluster[0].Read(ClusterEntry.Decisions));
    }

    private void ReplaceDisk(int node)
    {
        _cluster[node].PowerOff();
        _cluster[node].ReplaceDisk();
        _cluster.Run(3)[node].Boot();
        _cluster.Run(6);
    }

    private OperatorOutcome Give(int node, OperatorAction action, int target)
    {
        _cluster[node].Raise(
            new OperatorCommand(action, new NodeId((byte)target), target) { Patience = TimeSpan.FromSeconds(4) });
        return _cluster.Run(5)[node].Raised.OfType<OperatorAnswer>().Last().Outcome;
    }
}
