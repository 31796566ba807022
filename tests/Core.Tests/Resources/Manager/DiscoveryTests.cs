using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Tests.Resources;

/// <summary>A node that does not look for a resource never calls its agent, whatever it is told.</summary>
public sealed class DiscoveryTests
{
    private static readonly NodeId Blind = new(1);

    private readonly ResourceCluster _cluster = ResourceCluster.Up(TestResources.Cluster(3, 2) with
    {
        Locations = [new("g0 on n1", ["g0"], "n1", Score.MinusInfinity, Role.Unknown, LocationConstraint.Never, [])],
    });

    [Fact]
    public void No_command_of_an_operator_has_the_node_look()
    {
        _cluster.Command(0, OperatorAction.Refresh, 0);
        _cluster.Command(0, OperatorAction.Maintenance, Blind.Index);
        _cluster.Run(1).Command(0, OperatorAction.Unmaintenance, Blind.Index);
        _cluster[0].Raise(new OperatorCommand(OperatorAction.Move, Blind, 0));
        _cluster.Run(2).AssertAllRun();
        Assert.Equal(0, ResourceCluster.Manager(_cluster[0]).WaitingCommands);
        Assert.EndsWith("n1 is ruled out by resource-discovery", _cluster.Coordinator().WhyNotAsWanted(0));
        Assert.DoesNotContain(_cluster.Agents.Calls, each => each.Node == Blind);
    }

    /// <summary>The scheduler orders no such start. S1 does not rest on that alone.</summary>
    [Theory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    public void Only_a_node_that_looks_obeys_a_start(byte node, bool obeys)
    {
        var (self, effects) = (new NodeId(node), new Effects());
        var resources = new LocalResources(_cluster.World.Configuration, self);
        resources.OnQuorumDecided(new Ocf.Nodes.QuorumDecided(TestViews.View(1, 0, 1, 2), true), effects);
        resources[0].EnterState(ResourceState.Stopped, effects);
        Assert.Equal(obeys, resources.MayStart(resources[0]));
    }
}
