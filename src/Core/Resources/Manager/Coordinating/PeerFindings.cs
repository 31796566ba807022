using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Collects the manager's findings (the warnings of the status) about other nodes, and about orphans: deleted resources
/// that still run.
/// </summary>
internal static class PeerFindings
{
    private const int MaxReportedOrphans = 10;

    // Each kind has an id, a text that follows the reporting node's name, and a remedy. "{peer}" stands for the other
    // node. A finding of the form Shared is known to all members, so it is shown once, without "knows that".
    private static readonly FindingKind LeavesHeldBack = new(
        "leaves-held-back", "delays the shutdown of other nodes until {peer} is ready to leave too",
        "wait until {peer} has stopped its resources");

    private static readonly FindingKind PeerDetached = new(
        "peer-detached", "knows that {peer} has detached, and nothing monitors its resources; {remedy}",
        "start Ocf there") { Form = FindingForm.Shared };

    private static readonly FindingKind PeerMayLackStorage = new(
        "peer-may-lack-storage", "knows that {peer} runs resources, and may have been fenced from their storage",
        "fix the fence device, so that {peer} can check its access") { Form = FindingForm.Shared };

    private static readonly FindingKind PeerLocked = new(
        "node-locked", "knows that {peer} is locked; {remedy}",
        "to let it run resources again, run: ocf node unlock {peer}") { Form = FindingForm.Shared };

    private static readonly FindingKind PeerDegraded = new(
        "node-degraded", "finds {peer} degraded, so resources prefer other nodes",
        "see 'ocf node liveness' for its links, disk and processor");

    public static IEnumerable<Finding> Collect(
        ManagerView view, Coordinator coordinator, OperatorState operatorState, ClusterOverview overview)
    {
        var cluster = view.Configuration;
        // Orphans whose stop has failed come first, so that the limit does not hide them.
        var orphans = overview.Reports.Orphans.All.OrderBy(orphan => !orphan.HasFailedToStop).Take(MaxReportedOrphans);
        return
        [
            .. CreateFindings(LeavesHeldBack, coordinator.DepartureGrants.AwaitedNodes),
            .. CreateFindings(PeerDetached, coordinator.DetachedNodes),
            .. CreateFindings(PeerMayLackStorage, FindPeersWithUnverifiedStorage(view, overview)),
            .. CreateFindings(PeerLocked, operatorState.Locked & cluster.AllNodes),
            .. CreateFindings(PeerDegraded, coordinator.DegradedNodes?.Nodes ?? NodeSet.Empty),
            .. orphans.Select(orphan => orphan.ToFinding(cluster)),
        ];

        IEnumerable<Finding> CreateFindings(FindingKind kind, NodeSet nodes) =>
            nodes.Select(node => kind.About(cluster.NameOf(node)));
    }

    /// <summary>
    /// Returns the other members that run resources, but cannot tell whether they have been fenced from their storage,
    /// because no fence device answers.
    /// </summary>
    private static NodeSet FindPeersWithUnverifiedStorage(ManagerView view, ClusterOverview overview)
    {
        var cluster = view.Configuration;
        // Only a device that leaves the power on, such as one that cuts off storage, can fence a node that still runs.
        if (!cluster.Fencing.Any(device => device.LeavesPower)) return NodeSet.Empty;
        var peers = (overview.Reports.Reported & view.Members) - view.Self;
        return peers.Where(
            node => cluster.Resources.Any(resource => overview.Reports.Table[node, resource.Index].MayBeFenced));
    }
}
