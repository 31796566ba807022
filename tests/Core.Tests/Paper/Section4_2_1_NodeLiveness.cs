using Ocf.Kernel;

namespace Ocf.Tests.Paper;

/// <summary>Paper 4.2.1: node liveness.</summary>
public sealed class Section4_2_1_NodeLiveness
{
    /// <summary>Every survivor learns of a crash, and takes no healthy node for dead.</summary>
    [Fact]
    public void A_node_is_alive_or_dead_and_every_survivor_learns_which()
    {
        var cluster = new MiniCluster(4).BootAll();
        cluster.RunSeconds(3);
        cluster.Nodes[3].Crash();
        cluster.RunSeconds(2);
        Assert.All(cluster.Nodes[..3], node => Assert.False(node.Stack?.Liveness.Hears.Contains(new NodeId(3))));
        Assert.All(cluster.Nodes[..3], node => Assert.Equal(2, node.Stack?.Liveness.Hears.Count));
    }
}
