using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>What a node foresees of a command is what the cluster then does.</summary>
public sealed class ForesightTests
{
    private readonly ResourceCluster _cluster = ResourceCluster.Up(TestResources.Cluster(3, 2, 1, 1));

    public static TheoryData<OperatorAction> Actions =>
        [.. OperatorActionKind.All.Where(kind => !kind.IsSwitchover).Select(kind => kind.Action)
            .Except([OperatorAction.Leave])];

    [Theory]
    [MemberData(nameof(Actions))]
    public void A_command_does_what_was_foreseen(OperatorAction action)
    {
        var kind = OperatorActionKind.Of(action);
        var target = _cluster.Where(0);
        if (action is OperatorAction.Move) target = new NodeId((byte)((target.Index + 1) % 3));
        if (kind.Undoes != action)
        {
            _cluster[0].Raise(new OperatorCommand(kind.Undoes, target, 0));
            _cluster.Run(3);
        }

        var before = Places();
        NodeSet[][] foreseen = [.. _cluster.World.Nodes.Select(node => Foresee(node, kind, target))];
        Assert.Equal(before, Places());
        _cluster[1].Raise(new OperatorCommand(action, target, 0));
        _cluster.Run(3);
        Assert.All(foreseen, places => Assert.Equal(Places(), places));
    }

    [Fact]
    public void Both_steps_of_a_move_are_told_in_their_order()
    {
        var home = _cluster.Where(2);
        var away = new NodeId((byte)((home.Index + 1) % 3));
        var steps = _cluster.Coordinator().Foresee(OperatorActionKind.Of(OperatorAction.Move), away, 1);
        Assert.Equal([new(2, home, AgentAction.Stop), new(2, away, AgentAction.Start)], steps);
    }

    [Fact]
    public void What_a_fenced_node_runs_is_foreseen_to_start_where_it_then_does()
    {
        var (asked, lost) = (_cluster.Coordinator(), new NodeId(2));
        var step = Assert.Single(asked.ForeseeLoss(lost) ?? []);
        Assert.Equal((AgentAction.Start, lost), (step.Action, _cluster.Where(step.Resource)));
        _cluster[lost.Index].PowerOff();
        Assert.Equal(step.Node, _cluster.Run(5).Where(step.Resource));
    }

    [Fact]
    public void What_waits_for_an_operator_is_foreseen_to_go_on()
    {
        var table = new PlannerTable(TestResources.Cluster(2, 1, 1), "..", "..").Demands(0, 0, OnFail.Stop);
        table.Situation = table.Situation with { IsManaged = [true, false] };
        var unmanaged = OperatorState.Initial.After(1, OperatorAction.Unmanage, default, "g1");
        Assert.Equal([0], Started(OperatorAction.Cleanup, "r0"));
        Assert.Equal([1], Started(OperatorAction.Manage, "g1"));

        int[] Started(OperatorAction action, string subject) => [.. DryRun.SimulateCommand(
            table.Situation, unmanaged, action, default, [subject]).Actions.Select(step => step.Resource)];
    }

    [Fact]
    public void Another_configuration_is_foreseen_from_what_runs()
    {
        var home = _cluster.Where(0);
        var next = TestResources.Cluster(3, 1, 1, 1, 1); // The members of the first group part.
        var said = new AttributesChanged([], IsWhole: true);
        var foreseen = _cluster.Coordinator().Foresee(next, said, 0, ["g0"]);
        Assert.NotNull(foreseen);
        Assert.Equal([new(1, home, AgentAction.Stop), new(0, home, AgentAction.Stop)], foreseen.Before);
        Assert.Equal([0, 1], foreseen.After.Select(step => step.Resource).Order());
        Assert.All(foreseen.After, step => Assert.Equal(AgentAction.Start, step.Action));
    }

    [Fact]
    public void Nothing_is_foreseen_without_quorum()
    {
        _cluster.World.Isolate(2);
        _cluster.World.RunSeconds(3);
        var alone = ResourceCluster.Manager(_cluster[2]);
        Assert.Null(alone.Foresee(OperatorActionKind.Of(OperatorAction.Standby), new NodeId(0), 0));
        _cluster.World.Heal();
    }

    private NodeSet[] Foresee(MiniNode node, OperatorActionKind command, NodeId target)
    {
        node.Raise(new ClusterPictureWanted());
        _cluster.Run(1);
        var places = Places();
        var steps = ResourceCluster.Manager(node).Foresee(command, target, 0);
        Assert.NotNull(steps);
        foreach (var (resource, where, what) in steps)
            places[resource] = what == AgentAction.Stop ? places[resource] - where : places[resource] + where;
        return places;
    }

    private NodeSet[] Places() => [.. Enumerable.Range(0, 4).Select(_cluster.Agents.ActiveOn)];
}
