using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Exempts the consequences of a failed stop on a node that is not fenced for it.</summary>
/// <remarks>
/// A failed stop normally gets the node fenced. If it is not fenced, the resource may still run there, so the cluster
/// cannot recover it. The same goes for the resources "tied" to it by a chain of colocations and orders.
/// </remarks>
internal static class FailedStopExemption
{
    public static Exemption Definition { get; } = new(
        "failed-stop",
        "A stop has failed on a node that is not fenced. While the others cannot fence that node, this exempts the "
        + "node, the resource and the resources tied to it. It also exempts the ticket that the resource needs. A "
        + "node that is fenced from its storage and fails to stop a resource is exempt too: it could write again if it "
        + "were unfenced.")
    { AwaitsOperator = true };

    /// <summary>
    /// Returns whether a stop of one of the tied resources has failed on a node that may stay unfenced.
    /// </summary>
    public static bool BlocksRecovery(RecoveryContext recovery, List<Resource> tiedResources) =>
        recovery.FindNodesWithFailedStop(tiedResources).Overlaps(FindExemptNodes(recovery));

    /// <summary>
    /// Returns the nodes with a failed stop that may stay unfenced. That is all of them if fencing is disabled, or if
    /// the healthy nodes without a failed stop are no majority. Otherwise it is the nodes that are under maintenance,
    /// or where the resource's <c>on-fail</c> policy does not ask for fencing.
    /// </summary>
    public static NodeSet FindExemptNodes(RecoveryContext recovery)
    {
        var truth = recovery.Truth;
        var failedStopNodes = recovery.FindNodesWithFailedStop(truth.Cluster.Resources);
        // The core is the set of healthy nodes that should form the cluster.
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
    /// Returns the nodes that are fenced from their storage, and must stay so because a resource that uses the storage
    /// does not stop (scenario <c>a-node-whose-stop-hangs-gets-its-storage-after-a-repair</c>).
    /// </summary>
    public static NodeSet FindNodesThatStayFenced(RecoveryContext recovery)
    {
        if (recovery.Truth is not IServiceTruth truth) return NodeSet.Empty;
        var storageUsers = truth.Cluster.Resources.Where(each => each.RequiresUnfencing);
        return recovery.FindNodesWithFailedStop(storageUsers).Where(node => !truth.HasStorage(node));
    }

    /// <summary>
    /// For invariant S16 (one-site): returns whether a failed stop may have left the resource running on that node.
    /// </summary>
    public static bool MayStillRunAfterFailedStop(ITruth site, Resource resource, NodeId node) =>
        site.MayBeStuck(resource.Index, node);

    /// <summary>
    /// For invariant L7 (site-fails-over): returns whether no site need hold a revoked ticket yet. That is so while a
    /// quorate node of <paramref name="site"/> may still run a resource whose stop has failed.
    /// </summary>
    public static bool ExcusesRevokedLease(ITruth truth, ITruth site)
    {
        var quorateWithFailedStop = (site.Cluster.AllNodes - site.RemovedNodes)
            .Where(node =>
                site.Quorate(node) && site.Cluster.Resources.Any(each => MayStillRunAfterFailedStop(site, each, node)));
        // Exempts records the use of the exemption, so it is called last.
        return !quorateWithFailedStop.IsEmpty && truth.Exempts(Definition);
    }
}
