using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a recovery that involves a node which has not registered on the poison pill disk, and so cannot be fenced by
/// it.
/// </summary>
internal static class PillNotRegisteredExemption
{
    public static Exemption Definition { get; } = new(
        "pill-not-registered",
        "A node has never read its poison pill, or a fault of the disk has kept it from registering there. It gets "
        + "no resources, and no pill proves that it is off.")
    { AwaitsOperator = true };

    /// <summary>
    /// Returns whether the recovery waits for a fencing that only an unregistered or unread pill could do.
    /// </summary>
    public static bool BlocksRecovery(RecoveryContext recovery) =>
        recovery.Truth is IExactTruth truth && truth.Cluster.Properties.FencingEnabled
        && (NeedsPillForUnstarted(truth, recovery) || LacksRegistration(truth, recovery));

    /// <summary>The nodes that get no resources, because a fault of the disk keeps them from registering.</summary>
    public static NodeSet FindExemptNodes(ITruth truth) => truth is IExactTruth exact
        ? truth.Cluster.Fencing.Where(each => !truth.IsDeviceHealthy(each.Index))
            .Aggregate(NodeSet.Empty, (all, pill) => all | exact.UnregisteredOn(pill.Index))
        : NodeSet.Empty;

    /// <summary>Returns whether a node that must be fenced has only devices on which it has not registered.</summary>
    private static bool LacksRegistration(IExactTruth truth, RecoveryContext recovery)
    {
        var nodesToFence = recovery.FindNodesToFence();
        var nodesWithDevice = recovery.FindFenceableNodes(unreachableTargets: _ => NodeSet.Empty);
        var nodesWithUsableDevice = recovery.FindFenceableNodes(unreachableTargets: truth.UnregisteredOn);
        return nodesToFence.Overlaps(nodesWithDevice - nodesWithUsableDevice);
    }

    /// <summary>
    /// Returns whether startup fencing waits for a node that has never joined, and has never read its pills.
    /// </summary>
    private static bool NeedsPillForUnstarted(IExactTruth truth, RecoveryContext recovery)
    {
        if (!truth.Cluster.Properties.StartupFencing) return false;
        var neverJoined = truth.Cluster.AllNodes - truth.RemovedNodes - recovery.Core - truth.Exemptions.Quorums.Joined;
        return !neverJoined
            .Where(node => !recovery.IsConfirmedByOperator(node) && HasOnlyUnreadPill(truth, node)).IsEmpty;
    }

    private static bool HasOnlyUnreadPill(IExactTruth truth, NodeId node)
    {
        var devices = truth.Cluster.Fencing.Where(device => device.Targets.Contains(node) && !device.IsKdump).ToList();
        return devices.Count > 0
            && devices.TrueForAll(device => device.IsPoisonPill && !truth.HasRead(device.Index, node));
    }
}
