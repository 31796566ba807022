using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Sorts resources for placement when capacity counts. After priority, those that would lose most on another node come
/// first: by their score where they run, then by their scores on the nodes with the most capacity.
/// </summary>
internal static class ResourceOrder
{
    public static List<Instance> Sort(ClusterState state)
    {
        // Order the nodes: the available ones first, and within that by free capacity or by name. A resource's sort key
        // is its priority, its score where it runs, and then its score on each node in this order.
        var nodes = state.Options.PlacementStrategy == PlacementStrategy.Balanced
            ? state.Nodes.Order(Comparer<Node>.Create(Utilization.CompareFreeCapacity)).ToList()
            : state.Nodes.OrderBy(node => node.Name, StringComparer.Ordinal).ToList();
        nodes = [.. nodes.OrderBy(node => !node.IsAvailable)];
        var lexicographicOrder = Comparer<int[]>.Create((one, other) => one.AsSpan().SequenceCompareTo(other));
        var countsAntiColocations = state.HasQuirk(Quirk.RivalsRank);
        return [.. state.Resources
            .OrderByDescending(each => GetSortKey(each, nodes, countsAntiColocations), lexicographicOrder)];
    }

    private static int[] GetSortKey(Instance resource, List<Node> nodes, bool countsAntiColocations) =>
    [
        resource.Priority, GetScoreOnCurrentNode(resource, countsAntiColocations),
        .. nodes.Select(node => GetCombinedScore(resource, node, countsAntiColocations)),
    ];

    /// <summary>
    /// Returns the score on the resource's current node. For a group or clone that is the first node that runs a part
    /// of it.
    /// </summary>
    private static int GetScoreOnCurrentNode(Instance instance, bool countsAntiColocations) =>
        instance.Primitives.SelectMany(each => each.RunningOn.Take(1)).MinBy(node => node.Index) is { } currentNode
            ? GetCombinedScore(instance, currentNode, countsAntiColocations)
            : Score.MinusInfinity;

    /// <summary>
    /// Returns the resource's score on a node, plus those of the resources colocated with it, except dependent clones.
    /// On an unavailable node, each colocated resource counts as minus infinity, and so does a group of several
    /// members. With <paramref name="countsAntiColocations"/>, the resources that this one avoids count too, as they do
    /// in Pacemaker.
    /// </summary>
    private static int GetCombinedScore(Instance instance, Node node, bool countsAntiColocations)
    {
        Invariant.That(instance.Parent is null);
        var primaries = instance.PrimaryColocations
            .Where(each => each.Score > 0 || countsAntiColocations)
            .Select(each => (each.Primary, each.Score));
        var dependents = instance.DependentColocations
            .Where(each => each.Dependent.Clone is null)
            .Select(each => (each.Dependent, each.Score));
        var colocated = primaries.Concat(dependents);
        if (!node.IsAvailable && instance is { Kind: ResourceKind.Group, Children.Length: > 1 })
            return Score.MinusInfinity;
        var sum = GetOwnScore(instance, node);
        foreach (var (other, score) in colocated)
        {
            var otherScore = node.IsAvailable ? GetOwnScore(other, node) : Score.MinusInfinity;
            sum = Score.Add(sum, ColocationScores.Scale(otherScore, score));
        }

        return sum;
    }

    private static int GetOwnScore(Instance instance, Node node) =>
        instance.Clone is not null ? instance.Scores[node.Index]
            : instance.Primitives.Aggregate(0, (sum, each) => Score.Add(sum, each.Scores[node.Index]));
}
