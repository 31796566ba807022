using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>What operators have said of a resource ends with it.</summary>
public sealed class DeletedResourceTests
{
    [Fact]
    public void The_orders_about_a_deleted_resource_are_forgotten_and_the_others_stay()
    {
        var cluster = ResourceCluster.Up(TestResources.Cluster(3, 1, 1));
        cluster[1].Raise(new OperatorCommand(OperatorAction.Ban, new NodeId(0), 0));
        cluster[1].Raise(new OperatorCommand(OperatorAction.Ban, new NodeId(0), 1) { Until = 1000 });
        cluster[1].Raise(new OperatorCommand(OperatorAction.Disable, default, 1));
        Assert.Equal(2, cluster.Run(2).Coordinator().Decisions.Overrides.Count);
        foreach (var node in cluster.World.Nodes) node.Crash();
        var smaller = TestResources.Cluster(3, 1);
        cluster.World.ConfigurationOf = _ => smaller;
        cluster.World.BootAll();
        cluster.Run(4);
        Assert.All(cluster.World.Nodes.Select(node => ResourceCluster.Manager(node).Decisions), decisions =>
        {
            Assert.Equal("g0", Assert.Single(decisions.Overrides).Group);
            Assert.Empty(decisions.Lifetimes);
        });
    }
}
