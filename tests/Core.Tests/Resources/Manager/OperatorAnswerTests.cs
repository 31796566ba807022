using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using static Ocf.Tests.TestViews;

namespace Ocf.Tests.Resources;

/// <summary>Every command of an operator is answered once, within its time: done, refused or unknown (L3).</summary>
public sealed class OperatorAnswerTests
{
    private readonly ResourceCluster _cluster = ResourceCluster.Up(TestResources.Cluster(3, 2, 1, 1));

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void Done_means_carried_out(int listener)
    {
        var home = _cluster.Where(0).Index;
        Command(listener, OperatorAction.Standby, home);
        while (Answers(listener).Length == 0) _cluster.World.Run(TimeSpan.FromMilliseconds(1));
        Assert.Equal(OperatorOutcome.Done, Assert.Single(Answers(listener)).Outcome);
        Assert.All(Enumerable.Range(0, 4), resource => Assert.NotEqual(home, _cluster.Where(resource).Index));
        _cluster.Run(70);
        Assert.Single(Answers(listener));
    }

    [Fact]
    public void One_command_too_many_is_refused_at_once()
    {
        _cluster.World.Isolate(1);
        for (var i = 0; i <= OperatorCommand.MaxWaiting; i++) Command(1, OperatorAction.Standby, 2);
        Assert.Contains("wait on this node already", Assert.Single(Answers(1)).Why);
        _cluster.World.Heal();
        _cluster.Run(70);
        Assert.Equal(OperatorCommand.MaxWaiting + 1, Answers(1).Length);
    }

    [Fact]
    public void What_no_coordinator_heard_of_is_refused_in_time_and_never_done()
    {
        foreach (var node in _cluster.World.Nodes) node.Switch = _ => Ocf.Hosting.PowerOutcome.Failed;
        _cluster.World.Isolate(1);
        _cluster.Run(3);
        Command(1, OperatorAction.Standby, 0);
        _cluster.Run(59);
        Assert.Empty(Answers(1));
        _cluster.Run(2);
        Assert.Equal(OperatorOutcome.Refused, Assert.Single(Answers(1)).Outcome);
        _cluster.World.Heal();
        _cluster.Run(5);
        Assert.Equal(NodeSet.Empty, _cluster.Coordinator().Standby);
    }

    [Fact]
    public void What_was_passed_on_and_not_confirmed_is_unknown()
    {
        _cluster.World.Lose = (_, _, message) => message is Data { Payload: Ocf.Groups.EntriesKept };
        Command(1, OperatorAction.Standby, 2);
        _cluster.Run(61);
        Assert.Equal(OperatorOutcome.Unknown, Assert.Single(Answers(1)).Outcome);
    }

    /// <summary>
    /// Heartbeats pass, so contact is never lost, but n1 takes nothing in until its link has dropped what was queued.
    /// </summary>
    [Fact]
    public void A_member_whose_link_overflowed_is_heard_again_in_a_new_view()
    {
        var before = _cluster[0].View;
        _cluster.World.Lose = (from, to, message) => from.Index == 0 && to.Index == 1 && message is Data;
        for (var i = 0; i <= Link.MaxQueued; i++)
        {
            Command(0, OperatorAction.Cleanup, 0);
            _cluster.World.Run(TimeSpan.FromMilliseconds(500));
            if (_cluster[0].Raised.Exists(raised => raised is PeerStuck)) break;
        }

        Assert.Single(_cluster[0].Raised.OfType<PeerStuck>());
        _cluster.World.Lose = (_, _, _) => false;
        _cluster.Run(5).AssertAllRun();
        Assert.NotEqual(before?.Id, _cluster[0].View?.Id);
        Assert.Equal(before?.Nodes, _cluster[0].View?.Nodes);
        Command(1, OperatorAction.Standby, 2);
        _cluster.Run(5);
        Assert.Equal(OperatorOutcome.Done, Assert.Single(Answers(1)).Outcome);
    }

    [Fact]
    public void A_cleanup_is_done_when_the_failures_are_forgotten()
    {
        Command(1, OperatorAction.Cleanup, 0);
        _cluster.Run(1);
        Assert.Equal(OperatorOutcome.Done, Assert.Single(Answers(1)).Outcome);
    }

    [Fact]
    public void A_node_that_could_not_be_reached_is_told_to_leave_when_it_can_be()
    {
        foreach (var node in _cluster.World.Nodes) node.Switch = _ => Ocf.Hosting.PowerOutcome.Failed;
        _cluster.World.Isolate(2);
        _cluster.Run(3);
        Command(1, OperatorAction.Leave, 2);
        _cluster.World.Heal();
        _cluster.Run(8);
        Assert.Single(_cluster[2].Raised.OfType<LeftCluster>());
        _cluster[2].PowerOff();
        _cluster.Run(5);
        Assert.Equal(OperatorOutcome.Done, Assert.Single(Answers(1)).Outcome);
        Command(1, OperatorAction.Leave, 2);
        Assert.Equal(OperatorOutcome.Done, Answers(1)[^1].Outcome);
    }

    [Fact]
    public void A_node_that_leaves_says_so_to_its_client()
    {
        Command(2, OperatorAction.Leave, 2);
        _cluster.Run(5);
        Assert.Equal(OperatorOutcome.Done, Assert.Single(Answers(2)).Outcome);
    }

    private void Command(int listener, OperatorAction action, int target) => _cluster.Command(listener, action, target);

    private OperatorAnswer[] Answers(int node) => [.. _cluster[node].Raised.OfType<OperatorAnswer>()];
}
