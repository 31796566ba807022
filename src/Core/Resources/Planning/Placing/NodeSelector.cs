using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Chooses the node with the best score for a primitive. Ties are broken in this order: a node that is not degraded,
/// more free capacity, less load, the node on which the resource runs, and the name.
/// </summary>
/// <remarks>A primitive is a single resource, as opposed to a group or a clone.</remarks>
internal sealed class NodeSelector(ClusterState state)
{
    // The available nodes without a negative score, for the current primitive. The list is reused between calls.
    private readonly List<Node> _candidates = new(state.Nodes.Count);

    /// <summary>Returns the best node for the primitive; null if no node may run it.</summary>
    public Node? SelectBest(Instance instance, CapacityReservations? reservations)
    {
        Invariant.That(instance.IsPrimitive);
        _candidates.Clear();
        foreach (var node in state.Nodes)
            if (instance.Scores[node.Index] >= 0 && node.IsAvailable)
                _candidates.Add(node);
        var nodes = _candidates;
        // NodeToKeep is set for a running instance of a clone that should not swap nodes with another instance.
        if (instance.NodeToKeep is { } nodeToKeep && MayStayOn(instance, nodeToKeep)) return nodeToKeep;
        if (state.Options.CountsCapacity) nodes = FilterByCapacity(instance, reservations);
        Node? best = null;
        foreach (var node in nodes)
            if (best is null || Compare(instance, node, best) < 0)
                best = node;
        if (best is null || instance.RunningOn is not [var current, ..] || !nodes.Contains(current)) return best;
        // Stay on the current node if it ties for a best score that is positive.
        var isCurrentAsGood = instance.Scores[best.Index] > 0
            && instance.Scores[current.Index] == instance.Scores[best.Index];
        return isCurrentAsGood ? current : best;
    }

    private bool MayStayOn(Instance instance, Node currentNode)
    {
        if (!_candidates.Contains(currentNode) || !HasBestScore(currentNode, instance.Scores)) return false;
        return !state.Options.CountsCapacity || Utilization.Fits(instance.CapacityNeeds, currentNode);
    }

    /// <summary>Returns the candidates with enough capacity, and records the lack of it for the others.</summary>
    private List<Node> FilterByCapacity(Instance instance, CapacityReservations? reservations)
    {
        // Leave out the nodes whose free capacity is reserved for resources that already run there.
        var nodesWithRoom = _candidates.FindAll(node => reservations?.WouldDisplace(instance, node) != true);
        nodesWithRoom = Utilization.SelectNodes(instance, nodesWithRoom, state.HasQuirk(Quirk.CompanionsAreTransitive));
        foreach (var node in _candidates.Except(nodesWithRoom))
            instance.RecordBanReason(node, new(ReasonKind.Capacity));
        return nodesWithRoom;
    }

    /// <summary>
    /// Returns the first node on which the instance runs, or null. If the resource may start without waiting for
    /// fencing, the nodes that are to be fenced do not count.
    /// </summary>
    private static Node? FindCurrentNode(Instance instance) => instance.NeedsFencing
        ? instance.RunningOn.FirstOrDefault()
        : Array.Find(instance.RunningOn, node => !node.IsUnclean);

    private bool HasBestScore(Node currentNode, int[] scores)
    {
        Invariant.That(_candidates.Contains(currentNode));
        foreach (var node in _candidates)
            if (scores[node.Index] > scores[currentNode.Index])
                return false;
        return true;
    }

    /// <summary>Whether the node is degraded, and the resource does not run there already.</summary>
    private static bool IsLastChoice(Instance instance, Node node) =>
        node.IsDegraded && !instance.RunningOn.Contains(node);

    /// <summary>Returns a negative number if the first node is the better one.</summary>
    private int Compare(Instance instance, Node left, Node right)
    {
        Invariant.That(instance.IsPrimitive);
        var order = instance.Scores[right.Index].CompareTo(instance.Scores[left.Index]);
        if (order == 0) order = IsLastChoice(instance, left).CompareTo(IsLastChoice(instance, right));
        if (order == 0 && state.Options.PlacementStrategy == PlacementStrategy.Balanced)
            order = Utilization.CompareFreeCapacity(left, right);
        // The minimal strategy fills the nodes in the order of their names, and so ignores their load.
        if (order == 0 && state.Options.PlacementStrategy == PlacementStrategy.Minimal)
            return string.CompareOrdinal(left.Name, right.Name);
        if (order == 0) order = left.Load.CompareTo(right.Load);
        // False sorts before true, so the swapped operands put the current node first.
        if (order == 0 && FindCurrentNode(instance) is { } currentNode)
            order = (right == currentNode).CompareTo(left == currentNode);
        return order != 0 ? order : string.CompareOrdinal(left.Name, right.Name);
    }
}
