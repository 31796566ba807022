using Ocf.Kernel;
using Ocf.Resources;
using static Ocf.Tests.TestViews;

namespace Ocf.Tests.Resources;

/// <summary>RM7. A move or a ban with a lifetime ends by itself. The clocks of these nodes begin at zero.</summary>
public sealed class LifetimeTests
{
    private readonly ResourceCluster _cluster = ResourceCluster.Up(TestResources.Cluster(
        3, Ocf.Configuration.ClusterProperties.Default, each => each, group => group with { Scores = [30, 20, 10] },
        1));

    [Fact]
    public void Each_ban_ends_at_its_own_time()
    {
        Give(OperatorAction.Ban, 0, until: 30);
        Give(OperatorAction.Ban, 1, until: 20);
        Assert.Equal(Set(2), _cluster.Run(15).Agents.ActiveOn(0));
        Assert.Equal(Set(1), _cluster.Run(3).Agents.ActiveOn(0));
        Assert.Equal(Set(0), _cluster.Run(10).Agents.ActiveOn(0));
        Assert.All(_cluster.World.Nodes, node => Assert.Empty(ResourceCluster.Manager(node).Decisions.Overrides));
    }

    [Theory]
    [InlineData(OperatorAction.Move, 1)]
    [InlineData(OperatorAction.Ban, 0)]
    public void The_same_order_without_a_lifetime_stays(OperatorAction action, int node)
    {
        Give(action, node, until: 10);
        Give(action, node, until: 0);
        Assert.Equal(Set(1), _cluster.Run(20).Agents.ActiveOn(0));
    }

    [Fact]
    public void A_lifetime_outlives_all_nodes()
    {
        Give(OperatorAction.Move, 2, until: 20);
        _cluster.Run(2);
        foreach (var node in _cluster.World.Nodes) node.PowerOff();
        _cluster.Run(1).World.BootAll();
        Assert.Equal(Set(2), _cluster.Run(10).Agents.ActiveOn(0));
        Assert.Equal(Set(0), _cluster.Run(5).Agents.ActiveOn(0));
    }

    private void Give(OperatorAction action, int node, long until) =>
        _cluster[1].Raise(new OperatorCommand(action, new NodeId((byte)node), 0) { Until = until });
}
