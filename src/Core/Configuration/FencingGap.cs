using Ocf.Resources;

namespace Ocf.Configuration;

/// <summary>
/// A resource that keeps running on a node after one of the node's fencing levels has fenced it. The cluster starts the
/// resource elsewhere anyway, so it then runs twice.
/// </summary>
internal sealed record FencingGap(Resource Resource, FencingLevel Level)
{
    /// <summary>Returns one gap for each affected resource, with the first level that leaves it running.</summary>
    public static IEnumerable<FencingGap> FindAll(ClusterConfiguration cluster)
    {
        if (!cluster.Properties.FencingEnabled || cluster.AllNodes.Count < 2) return [];
        // Only storage fencing can leave a gap. Switches are the devices of a level that really fence (no heuristics).
        var storageLevels = cluster.AllNodes.Select(cluster.LevelsOf).SelectMany(levels => levels)
            .Where(level => level.Switches.Any(device => device.Cuts == FencingScope.Storage))
            .DistinctBy(level => level.Id).ToList();
        if (storageLevels.Count == 0) return [];
        // Only an IP address or a resource with data of its own survives the loss of shared storage. If it already runs
        // on all its allowed nodes, it is not started elsewhere, and is affected only if it may be promoted there.
        return from resource in cluster.Resources
               where resource.IsAddress || resource.HasLocalData
               where resource.MaxActive < CountAllowedNodes(cluster, resource) || resource.IsPromotable
               let level = storageLevels.Find(each => IsCoveredButNotStopped(each, resource))
               where level is not null
               select new FencingGap(resource, level);
    }

    /// <summary>
    /// Counts the nodes on which the resource may run. An address that is banned from all nodes but one starts nowhere
    /// else.
    /// </summary>
    private static int CountAllowedNodes(ClusterConfiguration cluster, Resource resource)
    {
        var scores = cluster.Groups[cluster.FindGroupWith(resource.Id)].Scores;
        return cluster.AllNodes.Where(node => scores.ElementAtOrDefault(node.Index) > Score.MinusInfinity).Count;
    }

    /// <summary>Whether the cluster recovers the resource after this level, although no device stops it.</summary>
    private static bool IsCoveredButNotStopped(FencingLevel level, Resource resource) =>
        level.Switches.Any(device => device.Covers(resource))
            && !level.Switches.Any(device => device.StopsResource(resource));
}
