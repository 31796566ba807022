using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Chooses the node with the best score for a primitive. Ties are broken by health, free capacity, load, and name.
/// </summary>
internal sealed class NodeChoice(ClusterState state)
{
    // The available nodes without a negative score, for the current primitive. The list is reused between calls.
    private readonly List<Node> _possible = new(state.Nodes.Count);

    /// <summary>Returns the best node for the primitive; null if no node may run it.</summary>
    public Node? Best(Instance instance, Reservations? reservations)
    {
        Invariant.That(instance.IsPrimitive);
        _possible.Clear();
        foreach (var node in state.Nodes)
            if (instance.Scores[node.Index] >= 0 && node.IsAvailable)
                _possible.Add(node);
        var nodes = _possible;
        if (instance.SettledOn is { } home && MayStayOn(instance, home)) return home;
        if (state.Options.CountsCapacity) nodes = WithRoom(instance, reservations);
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

    private bool MayStayOn(Instance instance, Node home)
    {
        if (!_possible.Contains(home) || !IsBest(home, instance.Scores)) return false;
        return !state.Options.CountsCapacity || Utilization.Fits(instance.Needs, home);
    }

    /// <summary>Returns the candidates with enough capacity, and records the lack of it for the others.</summary>
    private List<Node> WithRoom(Instance instance, Reservations? reservations)
    {
        var free = _possible.FindAll(node => reservations?.Forbid(instance, node) != true);
        free = Utilization.Choose(instance, free, state.Has(Quirk.CompanionsAreTransitive));
        foreach (var node in _possible.Except(free)) instance.RuleOut(node, new(ReasonKind.Capacity));
        return free;
    }

    /// <summary>
    /// Returns the node of the instance's first copy. A resource that needs no fencing ignores copies on nodes to be
    /// fenced.
    /// </summary>
    private static Node? HomeOf(Instance instance) => instance.NeedsFencing
        ? instance.RunningOn.FirstOrDefault()
        : Array.Find(instance.RunningOn, node => !node.IsUnclean);

    private bool IsBest(Node home, int[] scores)
    {
        Invariant.That(_possible.Contains(home));
        foreach (var node in _possible)
            if (scores[node.Index] > scores[home.Index])
                return false;
        return true;
    }

    private static bool IsLastChoice(Instance instance, Node node) =>
        node.IsDegraded && !instance.RunningOn.Contains(node);

    /// <summary>Returns a negative number if the first node is the better one.</summary>
    private int Compare(Instance instance, Node one, Node other)
    {
        Invariant.That(instance.IsPrimitive);
        var order = instance.Scores[other.Index].CompareTo(instance.Scores[one.Index]);
        if (order == 0) order = IsLastChoice(instance, one).CompareTo(IsLastChoice(instance, other));
        if (order == 0 && state.Options.PlacementStrategy == PlacementStrategy.Balanced)
            order = Utilization.Compare(one, other);
        if (order == 0 && state.Options.PlacementStrategy == PlacementStrategy.Minimal)
            return string.CompareOrdinal(one.Name, other.Name);
        if (order == 0) order = one.Load.CompareTo(other.Load);
        if (order == 0 && HomeOf(instance) is { } home)
            order = (other == home).CompareTo(one == home);
        return order != 0 ? order : string.CompareOrdinal(one.Name, other.Name);
    }
}
