using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a recovery that involves a node which has not registered on the poison pill disk, and so cannot be fenced by
/// it.
/// </summary>
/// <remarks>
/// A node first reads the disk, and then registers there. A pill proves nothing about a node that has not done so.
/// There are two cases: the node has never started and so has never read the disk, or a fault of the disk has kept it
/// from registering.
/// </remarks>
internal static class PillNotRegisteredExemption
{
    public static Exemption Definition { get; } = new(
        "pill-not-registered",
        "A node has never read its poison pill, or a fault of the disk has kept it from registering there. It gets "
        + "no resources, and no pill proves that it is off.")
    { AwaitsOperator = true };

    /// <summary>Returns whether the recovery waits for the fencing of a node that no pill can fence.</summary>
    public static bool BlocksRecovery(RecoveryContext recovery) =>
        recovery.Truth is IExactTruth truth && truth.Cluster.Properties.FencingEnabled
        && (NeedsPillForNeverJoinedNode(truth, recovery) || LacksRegistration(truth, recovery));

    /// <summary>The nodes that get no resources, because a fault of the disk keeps them from registering.</summary>
    public static NodeSet FindExemptNodes(ITruth truth) => truth is IExactTruth exact
        ? truth.Cluster.Fencing.Where(each => !truth.IsDeviceHealthy(each.Index))
            .Aggregate(NodeSet.Empty, (all, pill) => all | exact.UnregisteredOn(pill.Index))
        : NodeSet.Empty;

    /// <summary>Returns whether a node that must be fenced has only devices on which it has not registered.</summary>
    private static bool LacksRegistration(IExactTruth truth, RecoveryContext recovery)
    {
        var nodesToFence = recovery.FindNodesToFence();
        // Compare which nodes could be fenced if all had registered with those that can be fenced now.
        var nodesWithDevice = recovery.FindFenceableNodes(unreachableTargets: _ => NodeSet.Empty);
        var nodesWithUsableDevice = recovery.FindFenceableNodes(unreachableTargets: truth.UnregisteredOn);
        return nodesToFence.Overlaps(nodesWithDevice - nodesWithUsableDevice);
    }

    /// <summary>
    /// Returns whether startup fencing waits for a node that has never joined, and has never read its pills.
    /// </summary>
    private static bool NeedsPillForNeverJoinedNode(IExactTruth truth, RecoveryContext recovery)
    {
        if (!truth.Cluster.Properties.StartupFencing) return false;
        // recovery.Core is the set of healthy nodes that are expected to run the resources.
        var neverJoined = truth.Cluster.AllNodes - truth.RemovedNodes - recovery.Core - truth.Exemptions.Quorums.Joined;
        var unfenceable =
            neverJoined.Where(node => !recovery.IsConfirmedByOperator(node) && HasOnlyUnreadPills(truth, node));
        return !unfenceable.IsEmpty;
    }

    /// <summary>
    /// Returns whether all the node's fence devices are poison pills whose disks it has never read. A kdump device is
    /// ignored, because a node that has never started sends no crash dump.
    /// </summary>
    private static bool HasOnlyUnreadPills(IExactTruth truth, NodeId node)
    {
        var devices = truth.Cluster.Fencing.Where(device => device.Targets.Contains(node) && !device.IsKdump).ToList();
        return devices.Count > 0
            && devices.TrueForAll(device => device.IsPoisonPill && !truth.HasRead(device.Index, node));
    }
}
