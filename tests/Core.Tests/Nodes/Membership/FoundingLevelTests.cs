using Ocf.Kernel;

namespace Ocf.Tests.Nodes;

/// <summary>Only a node that was part of the cluster holds its protocol level back by being absent.</summary>
public sealed class FoundingLevelTests
{
    [Theory]
    [InlineData(2)]
    [InlineData(ProtocolLevel.Newest)]
    public void A_new_cluster_begins_at_the_newest_level_of_its_founders(int newest) =>
        Assert.All(FoundedByTwo(newest).Nodes[..2], node => Assert.Equal(newest, node.View?.Level));

    [Fact]
    public void A_cluster_whose_third_node_never_came_can_be_upgraded()
    {
        var cluster = FoundedByTwo(newest: 1);
        cluster.Nodes[1].Speaks = LevelRange.Ours;
        cluster.Nodes[1].Restart();
        cluster.RunSeconds(10);
        Assert.All(cluster.Nodes[..2], node => Assert.Equal(ProtocolLevel.Newest, node.View?.Level));
    }

    [Fact]
    public void A_node_on_an_empty_disk_does_not_lock_out_an_absent_member()
    {
        var cluster = new MiniCluster(3);
        cluster.Nodes[2].Speaks = new(1, 2);
        cluster.BootAll().RunSeconds(10);
        cluster.Nodes[2].Crash();
        cluster.Nodes[0].Restart(hasNewDisk: true);
        cluster.RunSeconds(10);
        Assert.All(cluster.Nodes[..2], node => Assert.Equal(2, node.View?.Level));
    }

    private static MiniCluster FoundedByTwo(int newest)
    {
        var cluster = new MiniCluster(3);
        cluster.Nodes[1].Speaks = new(1, newest);
        foreach (var node in cluster.Nodes[..2]) node.Boot();
        cluster.RunSeconds(10);
        return cluster;
    }
}
