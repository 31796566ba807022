using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Finds the groups whose placement or start may depend on each other.</summary>
internal static class TiedGroups
{
    /// <summary>
    /// Returns the group, and all groups that a chain of colocations and orders joins to it, in either direction.
    /// </summary>
    public static List<ResourceGroup> Of(ResourceGroup group, ClusterConfiguration cluster)
    {
        (string One, string Other)[] ties =
        [
            .. cluster.Colocations.Select(each => (each.Dependent, each.Primary)),
            .. cluster.Orders.SelectMany(each => each.Firsts.Select(first => (first, each.Then))),
        ];
        List<ResourceGroup> tied = [group];
        // The list is also the work queue of a breadth-first search.
        for (var i = 0; i < tied.Count; i++)
        foreach (var (one, other) in ties)
        {
            if (FindOtherEnd(tied[i], one, other) is not { } id) continue;
            if (!tied.Exists(each => each.Has(id))) tied.Add(cluster.Groups[cluster.FindGroupWith(id)]);
        }
        return tied;
    }

    /// <summary>Returns the opposite end of a constraint that names the group, or null if neither end does.</summary>
    private static string? FindOtherEnd(ResourceGroup group, string one, string other)
    {
        if (group.Has(one)) return other;
        return group.Has(other) ? one : null;
    }
}
