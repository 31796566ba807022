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
        // Only storage fencing can leave a gap, because it cuts a node off from shared storage but leaves it running.
        // A level's "switches" are its devices that really fence, as opposed to those that only test a condition.
        var storageLevels = cluster.AllNodes.Select(cluster.LevelsOf).SelectMany(levels => levels)
            .Where(level => level.FencingSwitches.Any(device => device.Cuts == FencingScope.Storage))
            .DistinctBy(level => level.Id).ToList();
        if (storageLevels.Count == 0) return [];
        // Only an IP address or a resource with data of its own survives the loss of shared storage. Such a resource is
        // at risk if another node could start it (it has fewer instances than allowed nodes), or could promote it.
        return from resource in cluster.Resources
               where resource.IsAddress || resource.HasLocalData
               where resource.MaxActive < CountAllowedNodes(cluster, resource) || resource.IsPromotable
               let level = storageLevels.Find(each => IsCoveredButNotStopped(each, resource))
               where level is not null
               select new FencingGap(resource, level);
    }

    /// <summary>
    /// Counts the nodes from which the resource's group is not banned.
    /// </summary>
    private static int CountAllowedNodes(ClusterConfiguration cluster, Resource resource)
    {
        var scores = cluster.Groups[cluster.FindGroupWith(resource.Id)].Scores;
        return cluster.AllNodes.Where(node => scores.ElementAtOrDefault(node.Index) > Score.MinusInfinity).Count;
    }

    /// <summary>Whether the cluster recovers the resource after this level, although no device stops it.</summary>
    private static bool IsCoveredButNotStopped(FencingLevel level, Resource resource) =>
        level.FencingSwitches.Any(device => device.Covers(resource))
            && !level.FencingSwitches.Any(device => device.StopsResource(resource));
}
