using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Configuration;

/// <summary>A constraint that contradicts the resource groups or the other constraints.</summary>
/// <param name="Constraint">Such as "the order 'a then b'".</param>
/// <param name="IsCertain">
/// If false, the conflict matters only if all its resources are to run or act at the same time.
/// </param>
/// <param name="Explain">Returns an explanation with the remedy. It searches the graph, so call it sparingly.</param>
internal sealed record ConstraintConflict(string Constraint, bool IsCertain, Func<string> Explain)
{
    private const int MaxCauses = 4;

    /// <summary>Returns the conflicts in a configuration, the certain ones first.</summary>
    public static IReadOnlyList<ConstraintConflict> FindAll(ClusterConfiguration cluster)
    {
        if (cluster.Orders.Count + cluster.Colocations.Count == 0) return [];
        // Finds a group by its own id, or by the id of any of its members.
        var groupsById = new SortedDictionary<string, ResourceGroup>(StringComparer.Ordinal);
        foreach (var group in cluster.Groups)
            foreach (var id in group.Members.Select(member => member.Id).Append(group.Id))
                groupsById[id] = group;
        return
        [
            .. new OrderConflictFinder(cluster, groupsById).FindConflicts()
                .Concat(new ColocationConflictFinder(cluster, groupsById).Find()).OrderBy(each => !each.IsCertain),
        ];
    }

    /// <summary>
    /// Returns the conflicts that a change adds or makes certain. Existing ones are left out, so that a cluster that
    /// has some can still be changed.
    /// </summary>
    public static IEnumerable<ConstraintConflict> FindAddedByChange(
        ClusterConfiguration current, ClusterConfiguration next)
    {
        if (FindAll(next) is not { Count: > 0 } conflicts) return [];
        var wasCertainByConstraint = new SortedDictionary<string, bool>(StringComparer.Ordinal);
        foreach (var each in FindAll(current)) wasCertainByConstraint.TryAdd(each.Constraint, each.IsCertain);
        return conflicts.Where(
            each => !wasCertainByConstraint.TryGetValue(each.Constraint, out var wasCertain)
                || (each.IsCertain && !wasCertain));
    }

    public static string Describe(OrderConstraint order) => $"the order '{order.Id}'";

    public static string Describe(ColocationConstraint colocation) =>
        $"the colocation '{colocation.Id}'{(colocation.Score < 0 ? " at -INFINITY" : "")}";

    /// <summary>
    /// Lists the causes of a contradiction for a message. It leaves out <paramref name="ownCause"/>, the constraint
    /// that the message is about, and returns "itself" if no other cause remains.
    /// </summary>
    public static string FormatCauses(IEnumerable<string> causes, string ownCause)
    {
        var others =
            new SortedSet<string>(causes.Where(each => each != "" && each != ownCause), StringComparer.Ordinal);
        var suffix = others.Count > MaxCauses ? $" and {others.Count - MaxCauses} more" : "";
        return others.Count == 0 ? "itself" : string.Join(" and ", others.Take(MaxCauses)) + suffix;
    }
}
