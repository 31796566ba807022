using Ocf.Configuration;

namespace Ocf.Tests.Paper;

/// <summary>Paper 4.2.4: quorum, "ensuring that a maximum of one partition continues to operate".</summary>
public sealed class Section4_2_4_NodeQuorum
{
    [Theory]
    [InlineData(3)]
    [InlineData(4)]
    [InlineData(5)]
    public void Of_any_split_the_partition_with_more_than_half_has_quorum_and_no_other(int nodes)
    {
        for (var split = 1; split < nodes; split++)
        {
            var cluster = new MiniCluster(nodes).BootAll();
            cluster.RunSeconds(3);
            cluster.Isolate([.. Enumerable.Range(0, split)]);
            cluster.RunSeconds(3);
            var quorate = cluster.Nodes.Where(node => node.IsQuorate).Select(node => node.View?.Id).Distinct();
            Assert.Equal(2 * split == nodes ? 0 : 1, quorate.Count());
        }
    }

    [Fact]
    public void An_evenly_split_cluster_needs_another_input_to_decide()
    {
        var majority = new MiniCluster(2).BootAll();
        majority.RunSeconds(3);
        majority.Isolate(0);
        majority.RunSeconds(3);
        Assert.DoesNotContain(majority.Nodes, node => node.IsQuorate);

        var raced = new MiniCluster(2, new QuorumOptions(TwoNode: true)).BootAll();
        raced.RunSeconds(3);
        raced.Isolate(0);
        raced.RunSeconds(3);
        Assert.All(raced.Nodes, node => Assert.True(node.IsQuorate)); // Fencing decides between them.
    }
}
