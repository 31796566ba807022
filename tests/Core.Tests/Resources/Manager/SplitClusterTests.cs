using Ocf.Configuration;

namespace Ocf.Tests.Resources;

/// <summary>Two nodes, even halves and clusters without fencing do what docs/operate/quorum.md says.</summary>
public sealed class SplitClusterTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void Of_two_nodes_the_one_with_the_important_resource_survives(int home)
    {
        var properties = ClusterProperties.Default with { PriorityFencingDelay = TimeSpan.FromSeconds(3) };
        var pair = TestResources.Cluster(
            2, properties, each => each, group => group with { Priority = 1, Scores = [1 - home, home] }, 1);
        var cluster = ResourceCluster.Up(pair with { Quorum = new QuorumOptions(TwoNode: true) });
        cluster.World.Isolate(0);
        cluster.Run(10).AssertAllRun();
        Assert.Equal(home, Assert.Single(cluster.World.Nodes, node => node.IsOn).Id.Index);
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(2, 1)]
    public void Half_of_the_nodes_go_on_only_with_a_further_vote(int votes, int copies)
    {
        var four = TestResources.Cluster(4, 1);
        var cluster = ResourceCluster.Up(
            four with { Nodes = [four.Nodes[0] with { Votes = votes }, .. four.Nodes.Skip(1)] });
        cluster.World.Isolate(2, 3);
        Assert.Equal(copies, cluster.Run(10).Agents.ActiveOn(0).Count);
    }

    [Fact]
    public void Without_fencing_a_resource_may_run_twice()
    {
        var cluster = ResourceCluster.Up(
            TestResources.Cluster(3, ClusterProperties.Default with { FencingEnabled = false }, 1));
        cluster[cluster.Where(0).Index].Crash();
        cluster.World.RunSeconds(5);
        Assert.Equal(2, cluster.Agents.ActiveOn(0).Count);
    }
}
