using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Generates random groups for a partition shape. Nodes reach the nodes of their own groups, so a shape in which
/// reachability is not transitive becomes overlapping groups.
/// </summary>
internal sealed class PartitionGenerator(NodeSelectorResolver resolver)
{
    private readonly NodeSet _allNodes = resolver.All;
    private readonly RandomSource _random = resolver.RandomSource;

    public IReadOnlyList<NodeSet> Generate(PartitionShape shape) => shape switch
    {
        PartitionShape.Halves => SplitOff(NodeSelectorResolver.PickRandom(_allNodes, _allNodes.Count / 2, _random)),
        PartitionShape.MajorityMinority =>
            SplitOff(NodeSelectorResolver.PickRandom(_allNodes, _allNodes.Count / 2 + 1, _random)),
        PartitionShape.IsolateOne => SplitOff(NodeSelectorResolver.PickRandom(_allNodes, count: 1, _random)),
        PartitionShape.IsolateCoordinator => SplitOff(resolver.FindCoordinator()),
        PartitionShape.Ring => CoverWithCliques(BuildRingLinks()),
        PartitionShape.Random => CoverWithCliques(BuildRandomLinks()),
        PartitionShape.Bridge => BuildBridgeGroups(),
        _ => throw new InvariantViolation($"the partition {shape} is not implemented"),
    };

    private IReadOnlyList<NodeSet> SplitOff(NodeSet side)
    {
        var other = _allNodes - side;
        return side.IsEmpty || other.IsEmpty ? [_allNodes] : [side, other];
    }

    /// <summary>Puts the nodes on a ring in random order. Returns, by node index, whom each node reaches.</summary>
    private NodeSet[] BuildRingLinks()
    {
        var order = new List<NodeId>();
        var rest = _allNodes;
        while (!rest.IsEmpty)
        {
            var next = NodeSelectorResolver.PickRandom(rest, count: 1, _random);
            order.Add(next.Lowest);
            rest -= next;
        }

        // Each node reaches as many neighbours on either side as it needs for a majority.
        var majority = order.Count / 2 + 1;
        var neighboursPerSide = majority / 2;
        var reachable = new NodeSet[_allNodes.IndexLimit];
        for (var i = 0; i < order.Count; i++)
            for (var step = -neighboursPerSide; step <= neighboursPerSide; step++)
                reachable[order[i].Index] += order[(i + step + order.Count) % order.Count];
        return reachable;
    }

    /// <summary>Splits the nodes into two halves that share one random node, the bridge.</summary>
    private IReadOnlyList<NodeSet> BuildBridgeGroups()
    {
        var bridge = NodeSelectorResolver.PickRandom(_allNodes, count: 1, _random);
        var side = NodeSelectorResolver.PickRandom(_allNodes - bridge, (_allNodes.Count - 1) / 2, _random);
        return side.IsEmpty ? [_allNodes] : [side | bridge, _allNodes - side];
    }

    /// <summary>Links each pair of nodes by a coin flip. Returns, by node index, whom each node reaches.</summary>
    private NodeSet[] BuildRandomLinks()
    {
        var reachable = new NodeSet[_allNodes.IndexLimit];
        foreach (var left in _allNodes)
        foreach (var right in _allNodes)
        {
            if (right.Index <= left.Index || _random.CoinFlip()) continue;
            reachable[left.Index] += right;
            reachable[right.Index] += left;
        }

        return reachable;
    }

    /// <summary>
    /// Covers the reachability graph with cliques, so that every connected pair of nodes shares a group.
    /// </summary>
    private List<NodeSet> CoverWithCliques(NodeSet[] reachable)
    {
        var groups = new List<NodeSet>();
        var sharesGroupWith = new NodeSet[reachable.Length];
        foreach (var first in _allNodes)
        {
            // Add cliques until the node is in a group, and shares one with each node that it reaches.
            while (sharesGroupWith[first.Index].IsEmpty
                || !(reachable[first.Index] - sharesGroupWith[first.Index] - first).IsEmpty)
            {
                var uncovered = reachable[first.Index] - sharesGroupWith[first.Index] - first;
                var group = GrowClique(first, reachable, uncovered);
                foreach (var node in group) sharesGroupWith[node.Index] |= group;
                groups.Add(group);
            }
        }

        return groups;
    }

    /// <summary>
    /// Returns a set of nodes that all reach each other, which contains <paramref name="first"/> and cannot be
    /// extended. Nodes of <paramref name="preferred"/> are added before the others.
    /// </summary>
    private static NodeSet GrowClique(NodeId first, NodeSet[] reachable, NodeSet preferred)
    {
        var group = NodeSet.Of(first);
        var candidates = reachable[first.Index] - first;
        while (!candidates.IsEmpty)
        {
            var preferredCandidates = candidates & preferred;
            var next = preferredCandidates.IsEmpty ? candidates.Lowest : preferredCandidates.Lowest;
            group += next;
            candidates = (candidates - next) & reachable[next.Index];
        }

        return group;
    }
}
