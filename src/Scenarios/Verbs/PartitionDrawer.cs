using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Generates random groups for a partition shape. Nodes reach the nodes of their own groups, so a shape in which
/// reachability is not transitive becomes overlapping groups.
/// </summary>
internal sealed class PartitionDrawer(NodeChooser choose)
{
    private readonly NodeSet _all = choose.All;
    private readonly RandomSource _random = choose.RandomSource;

    public IReadOnlyList<NodeSet> Draw(PartitionShape shape) => shape switch
    {
        PartitionShape.Halves => Apart(NodeChooser.Draw(_all, _all.Count / 2, _random)),
        PartitionShape.MajorityMinority => Apart(NodeChooser.Draw(_all, _all.Count / 2 + 1, _random)),
        PartitionShape.IsolateOne => Apart(NodeChooser.Draw(_all, count: 1, _random)),
        PartitionShape.IsolateCoordinator => Apart(choose.Coordinator()),
        PartitionShape.Ring => GroupsOf(Ring()),
        PartitionShape.Random => GroupsOf(Randomly()),
        PartitionShape.Bridge => Bridge(),
        _ => throw new InvariantViolation($"the partition {shape} is not implemented"),
    };

    private IReadOnlyList<NodeSet> Apart(NodeSet side)
    {
        var other = _all - side;
        return side.IsEmpty || other.IsEmpty ? [_all] : [side, other];
    }

    private NodeSet[] Ring()
    {
        var order = new List<NodeId>();
        var rest = _all;
        while (!rest.IsEmpty)
        {
            var next = NodeChooser.Draw(rest, count: 1, _random);
            order.Add(next.Lowest);
            rest -= next;
        }

        // Each node reaches as many neighbours on either side as it needs for a majority.
        var reach = (order.Count / 2 + 1) / 2;
        var reaches = new NodeSet[_all.IndexLimit];
        for (var i = 0; i < order.Count; i++)
            for (var step = -reach; step <= reach; step++)
                reaches[order[i].Index] += order[(i + step + order.Count) % order.Count];
        return reaches;
    }

    private IReadOnlyList<NodeSet> Bridge()
    {
        var middle = NodeChooser.Draw(_all, count: 1, _random);
        var side = NodeChooser.Draw(_all - middle, (_all.Count - 1) / 2, _random);
        return side.IsEmpty ? [_all] : [side | middle, _all - side];
    }

    private NodeSet[] Randomly()
    {
        var reaches = new NodeSet[_all.IndexLimit];
        foreach (var left in _all)
        foreach (var right in _all)
        {
            if (right.Index <= left.Index || _random.CoinFlip()) continue;
            reaches[left.Index] += right;
            reaches[right.Index] += left;
        }

        return reaches;
    }

    /// <summary>
    /// Covers the reachability graph with cliques, so that every connected pair of nodes shares a group.
    /// </summary>
    private List<NodeSet> GroupsOf(NodeSet[] reaches)
    {
        var groups = new List<NodeSet>();
        var shared = new NodeSet[reaches.Length];
        foreach (var first in _all)
        {
            // Add cliques until the node is in a group, and shares one with each node that it reaches.
            while (shared[first.Index].IsEmpty || !(reaches[first.Index] - shared[first.Index] - first).IsEmpty)
            {
                var uncovered = reaches[first.Index] - shared[first.Index] - first;
                var group = Grow(first, reaches, uncovered);
                foreach (var node in group) shared[node.Index] |= group;
                groups.Add(group);
            }
        }

        return groups;
    }

    private static NodeSet Grow(NodeId first, NodeSet[] reaches, NodeSet wanted)
    {
        var group = NodeSet.Of(first);
        var fitting = reaches[first.Index] - first;
        while (!fitting.IsEmpty)
        {
            var next = (fitting & wanted).IsEmpty ? fitting.Lowest : (fitting & wanted).Lowest;
            group += next;
            fitting = (fitting - next) & reaches[next.Index];
        }

        return group;
    }
}
