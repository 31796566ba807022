using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>Chooses among nodes with the same score: by free capacity, by load, at last by name.</summary>
internal sealed class NodeChoice(ClusterState state)
{
    private readonly Utilization _utilization = new(state);
    private readonly List<Node> _possible = [];

    public Node? Best(Instance instance)
    {
        Invariant.That(instance.IsPrimitive);
        _possible.Clear();
        foreach (var node in state.Nodes)
            if (instance.Scores[node.Index] >= 0 && node.IsAvailable)
                _possible.Add(node);
        var nodes = _possible;
        if (instance is { IsSettled: true, RunningOn: [var home] } && nodes.Contains(home)
            && IsBest(home, instance.Scores)
            && (!_utilization.IsUsed || Utilization.Fits(instance.Needs, home))) return home;
        if (_utilization.IsUsed) nodes = _utilization.Choose(instance, nodes);
        Node? best = null;
        foreach (var node in nodes)
            if (best is null || Compare(instance, node, best) < 0)
                best = node;
        if (best is null || instance.RunningOn is not [var current, ..] || !nodes.Contains(current)) return best;
        // A resource that has no reason to move stays.
        return instance.Scores[best.Index] > 0 && instance.Scores[current.Index] == instance.Scores[best.Index]
            ? current : best;
    }

    /// <summary>A copy that runs well counts before one on a node that is to be switched off.</summary>
    private static Node? HomeOf(Instance instance) =>
        instance.IsFailed ? instance.RunningOn.FirstOrDefault() : instance.RunningOn.Find(node => !node.IsUnclean);

    private bool IsBest(Node home, int[] scores)
    {
        Invariant.That(_possible.Contains(home));
        foreach (var node in _possible)
            if (scores[node.Index] > scores[home.Index])
                return false;
        return true;
    }

    /// <summary>
    /// Where capacity counts, those that would lose most by another place are placed first: by their score where they
    /// run, then by their scores on the most capable nodes.
    /// </summary>
    public List<Instance> InOrder(IEnumerable<Instance> resources)
    {
        if (!_utilization.IsUsed) return resources.ToList();
        var nodes = state.Options.PlacementStrategy == "balanced"
            ? state.Nodes.Order(Comparer<Node>.Create(Utilization.Compare)).ToList()
            : state.Nodes.OrderBy(node => node.Name, StringComparer.Ordinal).ToList();
        Invariant.That(nodes.Count == state.Nodes.Count);
        return resources.Order(Comparer<Instance>.Create((one, other) => Compare(one, other, nodes))).ToList();
    }

    private static int Compare(Instance one, Instance other, List<Node> nodes)
    {
        Invariant.That(one.Parent == other.Parent);
        var order = other.Priority.CompareTo(one.Priority);
        if (order != 0) return order;
        order = ScoreAtHome(other).CompareTo(ScoreAtHome(one));
        if (order != 0) return order;
        foreach (var node in nodes)
        {
            order = ScoreOn(other, node).CompareTo(ScoreOn(one, node));
            if (order != 0) return order;
        }

        return 0;
    }

    private static int ScoreOn(Instance instance, Node node) =>
        instance.Clone is not null ? instance.Scores[node.Index]
            : instance.Primitives.Aggregate(0, (sum, each) => Score.Add(sum, each.Scores[node.Index]));

    /// <summary>What has lost its node comes before what ran nowhere.</summary>
    private static int ScoreAtHome(Instance instance) =>
        Array.Find(instance.Primitives, each => each.IsActive) is { } active
            ? Math.Min(ScoreOn(instance, active.RunningOn[0]), active.RunningOn[0].IsAvailable ? Score.Infinity : 0)
            : Score.MinusInfinity;

    private int Compare(Instance instance, Node one, Node other)
    {
        Invariant.That(instance.IsPrimitive);
        var order = instance.Scores[other.Index].CompareTo(instance.Scores[one.Index]);
        if (order == 0 && state.Options.PlacementStrategy == "balanced") order = Utilization.Compare(one, other);
        if (order == 0 && state.Options.PlacementStrategy == "minimal")
            return string.CompareOrdinal(one.Name, other.Name);
        if (order == 0) order = one.Load.CompareTo(other.Load);
        if (order == 0 && HomeOf(instance) is { } home)
            order = (other == home).CompareTo(one == home);
        return order != 0 ? order : string.CompareOrdinal(one.Name, other.Name);
    }
}
