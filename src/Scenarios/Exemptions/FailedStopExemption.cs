using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Exempts the consequences of a failed stop on a node that is not fenced for it.</summary>
/// <remarks>
/// Resources are "tied" if a chain of colocations and orders joins them. The core is the set of healthy nodes that
/// should form the cluster.
/// </remarks>
internal static class FailedStopExemption
{
    public static Exemption Definition { get; } = new(
        "failed-stop",
        "A stop has failed on a node that is not fenced. While the others cannot fence that node, this exempts the "
        + "node, the resource and the resources tied to it. It also exempts the ticket that the resource needs.")
    { AwaitsOperator = true };

    /// <summary>
    /// Returns whether a stop of one of the tied resources has failed on a node that may stay unfenced.
    /// </summary>
    public static bool BlocksRecovery(RecoveryContext recovery, List<Resource> tiedResources) =>
        recovery.FindNodesWithFailedStop(tiedResources).Overlaps(FindExemptNodes(recovery));

    /// <summary>
    /// Returns the nodes with a failed stop that may stay unfenced. Such a member is fenced only if the members without
    /// a failed stop are a majority, and it is not under maintenance.
    /// </summary>
    public static NodeSet FindExemptNodes(RecoveryContext recovery)
    {
        var truth = recovery.Truth;
        var failedStopNodes = recovery.FindNodesWithFailedStop(truth.Cluster.Resources);
        var canFence =
            truth.Cluster.Properties.FencingEnabled
                && new WorkingCoreFinder(truth).HasMajority(recovery.Core - failedStopNodes);
        if (!canFence) return failedStopNodes;
        var resourcesThatDoNotFence = truth.Cluster.Resources.Where(each => each.OnFail.Stop != OnFail.Fence);
        var unfencedByPolicy = recovery.FindNodesWithFailedStop(resourcesThatDoNotFence);
        var underMaintenance = failedStopNodes.Where(node => (truth as IExactTruth)?.IsInMaintenance(node) == true);
        return unfencedByPolicy | underMaintenance;
    }

    /// <summary>
    /// For invariant S16 (one-site): returns whether a failed stop may have left the resource running on that node.
    /// </summary>
    public static bool Covers(ITruth site, Resource resource, NodeId node) => site.MayBeStuck(resource.Index, node);

    /// <summary>
    /// Excuses, for invariant L7 (site-fails-over), a vacant ticket while a member of the site may still run the
    /// resources of a revoked lease.
    /// </summary>
    public static bool ExcusesRevokedLease(ITruth truth, ITruth site)
    {
        var quorateWithFailedStop = (site.Cluster.AllNodes - site.RemovedNodes)
            .Where(node => site.Quorate(node) && site.Cluster.Resources.Any(each => Covers(site, each, node)));
        return !quorateWithFailedStop.IsEmpty && truth.Exempts(Definition);
    }
}
