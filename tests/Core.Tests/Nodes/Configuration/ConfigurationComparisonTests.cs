using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Tests.Nodes;

/// <summary>Whole nodes of which one was given another configuration: both sides say where they differ.</summary>
public sealed class ConfigurationComparisonTests
{
    private static readonly ClusterConfiguration Usual = TestConfiguration.Of(3, new QuorumOptions()) with
    {
        Groups = [.. Enumerable.Range(0, 100).Select(index => Group(index, $"r{index:000}"))],
    };

    [Fact]
    public void A_vital_difference_is_named_on_both_sides_and_keeps_the_nodes_apart()
    {
        var other = Usual with { Nodes = [Usual.Nodes[0], Usual.Nodes[1], new NodeConfiguration("n2", Votes: 2)] };
        var cluster = Run(other with { Revision = 7 });
        Assert.Equal("nodes.n2.votes: 1 here, 2 at n2 (revision 0 here, 7 there)", Difference(cluster, 0, 2, true));
        Assert.Equal("nodes.n2.votes: 2 here, 1 at n0 (revision 7 here, 0 there)", Difference(cluster, 2, 0, true));
        Assert.Equal(2, cluster.Nodes[0].View?.Nodes.Count);
    }

    [Fact]
    public void A_lesser_difference_is_named_and_the_nodes_work_together()
    {
        var last = Usual.Groups[^1];
        var cluster = Run(Usual with { Groups = [.. Usual.Groups.SkipLast(1), last with { Started = false }] });
        Assert.Equal("resources.r099.target-role: Started here, Stopped at n2", Difference(cluster, 0, 2, false));
        Assert.Equal(3, cluster.Nodes[0].View?.Nodes.Count);
    }

    [Fact]
    public void What_only_one_of_them_has_is_named()
    {
        var cluster = Run(Usual with { Groups = [.. Usual.Groups.SkipLast(1)] });
        Assert.Equal(
            "resources.r099.agent: ocf:heartbeat:Dummy here, not set at n2", Difference(cluster, 0, 2, true));
        Assert.Equal(
            "resources.r099.agent: not set here, ocf:heartbeat:Dummy at n0", Difference(cluster, 2, 0, true));
    }

    [Fact]
    public void A_node_that_comes_back_with_the_same_configuration_differs_no_more()
    {
        var configurations = new[] { Usual, Usual, Usual with { Name = "another" } };
        var cluster = new MiniCluster(Usual) { ConfigurationOf = node => configurations[node.Index] }.BootAll();
        cluster.RunSeconds(10);
        Assert.Single(Differences(cluster, 0));
        configurations[2] = Usual;
        cluster.Nodes[2].Crash();
        cluster.Nodes[2].Boot();
        cluster.RunSeconds(10);
        Assert.Empty(Differences(cluster, 0));
        Assert.Equal(3, cluster.Nodes[0].View?.Nodes.Count);
    }

    private static MiniCluster Run(ClusterConfiguration other)
    {
        var cluster = new MiniCluster(Usual) { ConfigurationOf = node => node.Index == 2 ? other : Usual }.BootAll();
        cluster.RunSeconds(10);
        return cluster;
    }

    private static IEnumerable<ConfigurationDiffers> Differences(MiniCluster cluster, int node) =>
        cluster.Nodes[node].Stack?.Of<ConfigurationComparison>().Differences ?? [];

    private static string Difference(MiniCluster cluster, int at, int node, bool isKeptOut)
    {
        var found = Assert.Single(Differences(cluster, at), differs => differs.Node.Index == node);
        Assert.Equal(isKeptOut, found.IsKeptOut);
        Assert.Contains(found, cluster.Nodes[at].Raised);
        return found.Difference;
    }

    private static ResourceGroup Group(int index, string id)
    {
        var minute = TimeSpan.FromMinutes(1);
        var resource = new Resource(
            index, id, "ocf:heartbeat:Dummy", [], TimeSpan.Zero, minute, minute, minute, 0, TimeSpan.Zero);
        return new ResourceGroup(index, id, [resource], [0, 0, 0], 0, Started: true);
    }
}
