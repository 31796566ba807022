using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Tests.Nodes;

/// <summary>Whole nodes of which some run a client of an older protocol level.</summary>
public sealed class ProtocolLevelTests
{
    private const int Newest = ProtocolLevel.Newest;

    private static readonly LevelRange Old = new(1, 1);

    [Fact]
    public void The_level_rises_once_the_last_node_is_upgraded()
    {
        var cluster = new MiniCluster(3);
        foreach (var node in cluster.Nodes) node.Speaks = Old;
        cluster.BootAll().RunSeconds(10);
        AssertLevel(1, cluster);
        for (var i = 0; i < cluster.Nodes.Length; i++)
        {
            AssertLevel(1, cluster);
            cluster.Nodes[i].Crash();
            cluster.RunSeconds(5);
            AssertLevel(1, cluster);
            cluster.Nodes[i].Speaks = LevelRange.Ours;
            cluster.Nodes[i].Boot();
            cluster.RunSeconds(10);
        }

        AssertLevel(Newest, cluster);
    }

    [Fact]
    public void The_level_never_sinks()
    {
        var cluster = new MiniCluster(3).BootAll();
        cluster.RunSeconds(10);
        AssertLevel(Newest, cluster);
        foreach (var node in cluster.Nodes) node.Crash();
        cluster.Nodes[0].Boot();
        cluster.Nodes[1].Boot();
        cluster.RunSeconds(10);
        Assert.Equal(2, cluster.Nodes[0].View?.Nodes.Count);
        AssertLevel(Newest, cluster);
    }

    [Fact]
    public void A_level_that_one_node_has_promised_is_taken_over_by_the_next_view()
    {
        var cluster = new MiniCluster(3) { Lose = (_, _, message) => message is Install };
        cluster.BootAll().RunSeconds(3);
        Assert.All(cluster.Nodes, node => Assert.Equal(Newest, node.Level));
        cluster.Nodes[2].Crash();
        cluster.Lose = (_, _, _) => false;
        cluster.RunSeconds(20);
        Assert.Equal(2, cluster.Nodes[0].View?.Nodes.Count);
        AssertLevel(Newest, cluster);
    }

    [Fact]
    public void A_store_of_a_newer_level_is_refused_and_left_as_it_is()
    {
        var cluster = new MiniCluster(3).BootAll();
        cluster.RunSeconds(10);
        var node = cluster.Nodes[2];
        node.Crash();
        node.Speaks = Old;
        var effects = node.Effects;
        node.Boot();
        Assert.Equal(
            $"this store is at protocol level {Newest}, and this program speaks level 1: run the newer release again, "
            + "without --max-protocol-level",
            node.HaltReason);
        Assert.Equal(effects, node.Effects);
    }

    [Fact]
    public void A_node_that_does_not_speak_the_level_is_refused_with_a_sentence_on_both_sides()
    {
        var cluster = new MiniCluster(3).BootAll();
        cluster.RunSeconds(10);
        var node = cluster.Nodes[2];
        node.Crash();
        node.ReplaceDisk();
        node.Speaks = Old;
        node.Boot();
        cluster.RunSeconds(30);
        Assert.Equal(2, cluster.Nodes[0].View?.Nodes.Count);
        Assert.Equal(
            $"this node is at protocol level {Newest}, and that one speaks level 1", Assert.Single(DifferencesAt(0)));
        Assert.Equal(
            Enumerable.Repeat($"it is at protocol level {Newest}, and this node speaks level 1", 2), DifferencesAt(2));

        IEnumerable<string> DifferencesAt(int at) => cluster.Nodes[at].Stack?.Of<ConfigurationComparison>()
            .Differences.Where(differs => differs is { IsKeptOut: true, IsRelease: true })
            .Select(differs => differs.Difference) ?? [];
    }

    private static void AssertLevel(int level, MiniCluster cluster)
    {
        foreach (var node in cluster.Nodes.Where(node => node.IsOn))
        {
            Assert.Equal(level, node.View?.Level);
            Assert.Equal(level, node.Level);
        }
    }
}
