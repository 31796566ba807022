using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Configuration;

/// <summary>
/// Finds the order constraints that are part of a cycle of actions. No action in a cycle can begin, so its resources
/// neither stop nor fail over. A cycle through an optional order or a restart is uncertain: it blocks only when all its
/// actions are due at once. A cycle of mandatory orders alone is certain: it always blocks.
/// </summary>
/// <param name="groupsById">The resource groups, by their own ids and by those of their members.</param>
internal sealed class OrderConflictFinder(
    ClusterConfiguration cluster, SortedDictionary<string, ResourceGroup> groupsById)
{
    public IEnumerable<ConstraintConflict> FindConflicts()
    {
        if (cluster.Orders.Count == 0) yield break;
        var graphWithAllEdges = BuildGraph(onlyCertainEdges: false);
        var certainGraph = default(ConstraintGraph);
        foreach (var order in cluster.Orders)
        {
            if (FindConflicts(order, graphWithAllEdges, isCertain: false) is not { } conflict) continue;
            if (order.Kind != OrderKind.Mandatory)
            {
                yield return conflict;
                continue;
            }

            // A mandatory order may also lie on a certain cycle, which is then reported instead.
            certainGraph ??= BuildGraph(onlyCertainEdges: true);
            yield return FindConflicts(order, certainGraph, isCertain: true) ?? conflict;
        }
    }

    /// <summary>
    /// Returns the edges that a group implies: the order of its members, and the order of each member's own actions. An
    /// edge from A to B means that action A comes before action B.
    /// </summary>
    private static IEnumerable<ConstraintEdge> BuildEdges(ResourceGroup group, bool isCertain)
    {
        var cause = $"the order of the group '{group.Id}'";
        foreach (var (earlier, later) in group.Members.Zip(group.Members.Skip(1)))
        {
            yield return new($"start {earlier.Id}", $"start {later.Id}", cause);
            yield return new($"stop {later.Id}", $"stop {earlier.Id}", cause);
            if (!group.IsPromotable) continue;
            yield return new($"promote {earlier.Id}", $"promote {later.Id}", cause);
            yield return new($"demote {later.Id}", $"demote {earlier.Id}", cause);
        }

        foreach (var id in group.Members.Select(member => member.Id))
        {
            if (!isCertain) yield return new($"stop {id}", $"start {id}", $"a move or restart of '{id}'");
            if (!group.IsPromotable) continue;
            yield return new($"start {id}", $"promote {id}");
            yield return new($"demote {id}", $"stop {id}");
        }
    }

    /// <summary>Returns the conflict if an edge of the order lies on a cycle of the graph; else null.</summary>
    private ConstraintConflict? FindConflicts(OrderConstraint order, ConstraintGraph graph, bool isCertain)
    {
        if (BuildEdges(order).FirstOrDefault(each => graph.AreStronglyConnected(each.From, each.To)) is not { } edge)
            return null;
        var otherCauses = graph.GetCausesOnPath(edge.To, edge.From);
        var condition = isCertain ? "" : " whenever they act together";
        return new(edge.Cause, isCertain, () =>
            $"{edge.Cause} forms a cycle with {ConstraintConflict.FormatCauses(otherCauses, edge.Cause)}, so its "
            + $"resources would "
            + $"wait for each other{condition}, and could not stop or fail over; remove or reverse one order");
    }

    /// <summary>
    /// Builds the graph of actions. If <paramref name="onlyCertainEdges"/> is true, it has only the edges that always
    /// apply, and so lacks optional orders and the stop before a restart.
    /// </summary>
    private ConstraintGraph BuildGraph(bool onlyCertainEdges)
    {
        var groupEdges = cluster.Groups.SelectMany(group => BuildEdges(group, onlyCertainEdges));
        var orders = cluster.Orders.Where(order => !onlyCertainEdges || order.Kind == OrderKind.Mandatory);
        return new(groupEdges.Concat(orders.SelectMany(BuildEdges)));
    }

    private IEnumerable<ConstraintEdge> BuildEdges(OrderConstraint order)
    {
        var cause = ConstraintConflict.Describe(order);
        // The planner ignores an order of a resource with itself, which a tag on both sides produces.
        foreach (var first in order.Firsts.Where(first => first != order.Then))
        {
            yield return new(
                GetVertexName(order.FirstAction, first, isEnd: true),
                GetVertexName(order.ThenAction, order.Then, isEnd: false),
                cause);
            if (order.Symmetrical)
                yield return new(
                    GetVertexName(OrderConstraint.Inverse(order.ThenAction), order.Then, isEnd: true),
                    GetVertexName(OrderConstraint.Inverse(order.FirstAction), first, isEnd: false), cause);
        }
    }

    /// <summary>
    /// Returns the graph vertex for the beginning or end of an action. For a group, that is the action of the member
    /// that acts first or last.
    /// </summary>
    private string GetVertexName(string action, string id, bool isEnd)
    {
        // Unless the id names a whole group that has members, the action is that of the resource itself.
        if (!groupsById.TryGetValue(id, out var group) || group.Id != id || group.Members.Count == 0)
            return $"{action} {id}";
        // Members start and are promoted in their order, and stop and are demoted in reverse.
        var runsForward = action is "start" or "promote";
        var isLastListedMember = isEnd ? runsForward : !runsForward;
        var member = isLastListedMember ? group.Members[^1] : group.Members[0];
        return $"{action} {member.Id}";
    }
}
