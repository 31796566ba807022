using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using static Ocf.Tests.TestViews;

namespace Ocf.Tests.Resources;

/// <summary>The agents of a clone with <c>notify</c> hear of each change before and after it.</summary>
public sealed class PeerNewsTests
{
    private static readonly CloneTransition AllActive = new(Set(0, 1, 2), default, default, default, default, default);

    private readonly MiniCluster _cluster = new(TestResources.Cluster(
        3, Ocf.Configuration.ClusterProperties.Default,
        resource => resource with { CloneOptions = new CloneOptions(3, 0, false, false) { Notifies = true } },
        group => group, 1));

    [Fact]
    public void All_instances_are_told_before_one_stops_and_the_others_when_it_has()
    {
        Up();
        _cluster.Nodes[0].Raise(new OperatorCommand(OperatorAction.Standby, new NodeId(1), 0));
        var calls = CallsWithin(5);
        Assert.Equal(
            ["notify 0", "notify 1", "notify 2", "stop 1", "notify 0", "notify 2"],
            calls.Select(each => $"{each.Call.Action} {each.Node.Index}".ToLowerInvariant()));
        PeerNews before = new(
            true, AgentAction.Stop, Set(1), Set(0, 1, 2), NodeSet.Empty, AllActive with { Stop = Set(1) });
        Assert.All(calls.Take(4), each => Assert.Equal(before, each.Call.News));
        Assert.All(calls.Skip(4), each => Assert.Equal(
            before with { IsBefore = false, Active = Set(0, 2) }, each.Call.News));
    }

    /// <summary>The agents of MySQL and Redis start a replica without a primary otherwise.</summary>
    [Fact]
    public void An_instance_that_starts_late_is_told_of_the_others()
    {
        Up();
        _cluster.Nodes[0].Raise(new OperatorCommand(OperatorAction.Standby, new NodeId(1), 0));
        _cluster.RunSeconds(5);
        _cluster.Nodes[0].Raise(new OperatorCommand(OperatorAction.Unstandby, new NodeId(1), 0));
        Assert.Equal(
            new PeerNews(
                true, AgentAction.Start, Set(1), Set(0, 2), NodeSet.Empty,
                AllActive with { Active = Set(0, 2), Start = Set(1) }),
            CallsWithin(5).Single(each => each.Call.Action == AgentAction.Start).Call.News);
    }

    [Fact]
    public void Each_notification_of_a_recovery_has_the_whole_transition_and_the_failed_instance_gets_the_first()
    {
        Up();
        var failures = 0;
        _cluster.Agents.Fault = (node, call) => node.Index == 1 && call.Action == AgentAction.Monitor && failures++ == 0
            ? new AgentReply(call.Id, AgentOutcome.Exited, 1, "")
            : null;
        var calls = CallsWithin(30);
        Assert.Equal(
            [AgentAction.Notify, AgentAction.Stop, AgentAction.Start, AgentAction.Notify],
            calls.Where(each => each.Node.Index == 1).Select(each => each.Call.Action));
        var whole = AllActive with { Stop = Set(1), Start = Set(1) };
        Assert.All(calls, each => Assert.Equal(whole, each.Call.News?.Transition));
    }

    [Fact]
    public void An_instance_is_monitored_right_after_its_start()
    {
        _cluster.BootAll();
        while (_cluster.Agents.ActiveOn(0).Count < 3) _cluster.Run(AgentWorld.Span);
        _cluster.Run(AgentWorld.Span * 10);
        Assert.Equal(3, _cluster.Agents.Calls.Count(each => each.Call.Interval > TimeSpan.Zero));
    }

    [Fact]
    public void The_others_hear_of_an_instance_that_was_lost_with_its_node()
    {
        Up();
        _cluster.Nodes[0].PowerOff();
        PeerNews lost = new(false, AgentAction.Stop, Set(0), Set(1, 2), NodeSet.Empty);
        var calls = CallsWithin(5);
        Assert.Equal([lost, lost], calls.Select(each => each.Call.News));
        Assert.Equal(Set(1, 2), Set([.. calls.Select(each => (int)each.Node.Index)]));
    }

    [Fact]
    public void An_agent_that_fails_when_it_is_told_holds_up_nothing()
    {
        Up();
        _cluster.Agents.Fault = (_, call) => call.Action == AgentAction.Notify
            ? new AgentReply(call.Id, AgentOutcome.TimedOut, 0, "")
            : null;
        _cluster.Nodes[0].Raise(new OperatorCommand(OperatorAction.Disable, default, 0));
        Assert.Equal(3, CallsWithin(5).Count(each => each.Call.Action == AgentAction.Stop));
        Assert.Equal(NodeSet.Empty, _cluster.Agents.ActiveOn(0));
    }

    [Fact]
    public void A_coordinator_that_is_lost_while_it_tells_is_replaced()
    {
        Up();
        var coordinator = _cluster.Nodes.Single(node => ResourceCluster.Manager(node).IsCoordinator);
        coordinator.Raise(new OperatorCommand(OperatorAction.Disable, default, 0));
        while (_cluster.Agents.Calls.TrueForAll(each => each.Call.Action != AgentAction.Notify))
            _cluster.Run(TimeSpan.FromMilliseconds(1));
        coordinator.PowerOff();
        _cluster.RunSeconds(30);
        Assert.Equal(NodeSet.Empty, _cluster.Agents.ActiveOn(0));
    }

    private void Up()
    {
        _cluster.BootAll();
        _cluster.RunSeconds(5);
        Assert.Equal(Set(0, 1, 2), _cluster.Agents.ActiveOn(0));
        _cluster.Agents.Calls.Clear();
    }

    private List<(NodeId Node, AgentCall Call)> CallsWithin(int seconds)
    {
        _cluster.RunSeconds(seconds);
        return [.. _cluster.Agents.Calls.Where(each => each.Call.Action != AgentAction.Monitor)];
    }
}
