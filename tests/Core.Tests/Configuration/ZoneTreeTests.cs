using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Tests;

/// <summary>Hierarchical quorum, over all small trees and their splits.</summary>
public sealed class ZoneTreeTests
{
    [Theory]
    [InlineData("e e e w n", 0b11000, 1)]
    [InlineData("e e e w n", 0b00111, -1)]
    [InlineData("e e e w", 0b0011, 0)]
    [InlineData("e e w w", 0b0111, 1)]
    [InlineData("e e w w", 0b0101, 0)]
    [InlineData("e/a e/a e/a e/b e/c", 0b11000, 1)]
    [InlineData("e e2 e2 e2 e-3", 0b10001, 1)]
    public void Each_zone_counts_once(string zones, ulong members, int expected) =>
        Assert.Equal(expected, WeigherOf(Cluster(zones.Split(), 1))(new NodeSet(members)));

    /// <summary>A node's return never costs quorum either, so splits into more parts have no further winners.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public void No_split_of_up_to_six_nodes_has_two_winners_in_any_scope(int votesOfFirst)
    {
        var trees = Enumerable.Range(2, 5).SelectMany(nodes => Forests(nodes, nodes - 1, 0)).ToList();
        Assert.Equal(1 + 3 + 11 + 45 + 197, trees.Count);
        foreach (var cluster in trees.Select(tree => Cluster(tree, votesOfFirst)))
        {
            var (weigh, zones) = (WeigherOf(cluster), ZoneQuorum.GetOrCreate(cluster));
            var paths = ZoneTree.GetZonePaths(cluster.Nodes);
            for (var bits = 0UL; bits <= cluster.AllNodes.Bits; bits++)
            {
                var (one, other) = (new NodeSet(bits), cluster.AllNodes - new NodeSet(bits));
                Assert.Equal(-weigh(one), weigh(other));
                foreach (var node in other) Assert.True(weigh(one + node) >= weigh(one));
                // At most one side has the cluster's quorum, whichever rule gave it.
                foreach (var zone in paths)
                    Assert.True(zones.IsQuorate(zone, one, true) != zones.IsQuorate(zone, other, false));
            }
        }
    }

    /// <summary>
    /// The zones of so many nodes in every ordered forest whose trees have at most that many nodes. A zone of one node
    /// stands for that node, and a zone whose children are all such is given its nodes directly.
    /// </summary>
    private static IEnumerable<string[]> Forests(int nodes, int largest, int name) => nodes == 0
        ? [[]]
        : from size in Enumerable.Range(1, Math.Min(nodes, largest))
          from inner in size == 1 ? [[""]] : Forests(size, size - 1, 0)
          let isFlat = inner.Distinct().Count() == size
          from rest in Forests(nodes - size, largest, name + 1)
          select inner.Select(path => isFlat ? $"{name}" : $"{name}/{path}").Concat(rest).ToArray();

    private static Func<NodeSet, int> WeigherOf(ClusterConfiguration cluster)
    {
        var (tree, votes) = (ZoneTree.GetZoneNodeSets(cluster.Nodes), new Votes(cluster.Nodes));
        return members => ZoneTree.Weigh(tree, cluster.AllNodes, members, votes.SumOf);
    }

    private static ClusterConfiguration Cluster(string[] zones, int votesOfFirst) => new(
        "zoned",
        [.. zones.Select((zone, i) => new NodeConfiguration($"n{i}", i == 0 ? votesOfFirst : 1) { Zone = zone })],
        new QuorumOptions(), TimingOptions.Default, ClusterProperties.Default, [], []);
}
