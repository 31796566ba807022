using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Decides the order in which resources are placed when nodes have limited capacity, because a resource that is placed
/// early gets the first choice of nodes.
/// </summary>
/// <remarks>
/// Resources are compared by these values in turn, and the higher value comes first:
/// <list type="number">
/// <item>The priority.</item>
/// <item>The score on the node where the resource runs.</item>
/// <item>The score on each node, beginning with the preferred nodes.</item>
/// </list>
/// </remarks>
internal static class ResourceOrder
{
    public static List<Instance> Sort(ClusterState state)
    {
        // The preferred nodes are the available ones. The balanced strategy breaks ties by free capacity, and the other
        // strategies by name.
        var nodesByPreference = state.Options.PlacementStrategy == PlacementStrategy.Balanced
            ? state.Nodes.Order(Comparer<Node>.Create(Utilization.CompareFreeCapacity)).ToList()
            : state.Nodes.OrderBy(node => node.Name, StringComparer.Ordinal).ToList();
        nodesByPreference = [.. nodesByPreference.OrderBy(node => !node.IsAvailable)];
        var lexicographicOrder = Comparer<int[]>.Create((one, other) => one.AsSpan().SequenceCompareTo(other));
        // This quirk imitates Pacemaker, whose order also counts the resources that a resource must stay away from.
        var countsAntiColocations = state.HasQuirk(Quirk.RivalsRank);
        return [.. state.Resources
            .OrderByDescending(each => GetSortKey(each, nodesByPreference, countsAntiColocations), lexicographicOrder)];
    }

    private static int[] GetSortKey(Instance resource, List<Node> nodesByPreference, bool countsAntiColocations) =>
    [
        resource.Priority, GetScoreOnCurrentNode(resource, countsAntiColocations),
        .. nodesByPreference.Select(node => GetCombinedScore(resource, node, countsAntiColocations)),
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
    /// Returns the resource's score on a node, plus the weighted scores of the resources colocated with it. These are
    /// its primaries (the resources that it follows) and its dependents (the resources that follow it, except clones).
    /// A primary that the resource avoids counts only with <paramref name="countsAntiColocations"/>. On an unavailable
    /// node, each colocated resource counts as minus infinity, and so does a group of several members.
    /// </summary>
    private static int GetCombinedScore(Instance instance, Node node, bool countsAntiColocations)
    {
        Invariant.That(instance.Parent is null);
        var primaries = instance.PrimaryColocations
            .Where(each => each.Score > 0 || countsAntiColocations)
            .Select(each => (each.Primary, each.Score));
        var dependents = instance.DependentColocations
            .Where(each => each.Dependent.CloneSettings is null)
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

    /// <summary>Returns a clone's own score on the node, or else the sum of the scores of the primitives.</summary>
    private static int GetOwnScore(Instance instance, Node node) =>
        instance.CloneSettings is not null ? instance.Scores[node.Index]
            : instance.Primitives.Aggregate(0, (sum, each) => Score.Add(sum, each.Scores[node.Index]));
}
