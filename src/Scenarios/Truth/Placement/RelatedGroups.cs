using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Finds the groups whose placement or start may depend on each other.</summary>
internal static class RelatedGroups
{
    /// <summary>
    /// Returns the group, and all groups that a chain of colocations and orders joins to it, in either direction.
    /// </summary>
    public static List<ResourceGroup> Find(ResourceGroup group, ClusterConfiguration cluster)
    {
        (string One, string Other)[] constraints =
        [
            .. cluster.Colocations.Select(each => (each.Dependent, each.Primary)),
            .. cluster.Orders.SelectMany(each => each.Firsts.Select(first => (first, each.Then))),
        ];
        List<ResourceGroup> related = [group];
        // The list is also the work queue of a breadth-first search.
        for (var i = 0; i < related.Count; i++)
        foreach (var (firstId, secondId) in constraints)
        {
            if (FindOtherEnd(related[i], firstId, secondId) is not { } id) continue;
            if (!related.Exists(each => each.Has(id))) related.Add(cluster.Groups[cluster.FindGroupWith(id)]);
        }
        return related;
    }

    /// <summary>Returns the opposite end of a constraint that names the group, or null if neither end does.</summary>
    private static string? FindOtherEnd(ResourceGroup group, string firstId, string secondId)
    {
        if (group.Has(firstId)) return secondId;
        return group.Has(secondId) ? firstId : null;
    }
}
