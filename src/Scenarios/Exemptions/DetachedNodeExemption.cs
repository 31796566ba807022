using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a recovery that waits for a detached node, which may be running anything and is not fenced.
/// </summary>
internal static class DetachedNodeExemption
{
    public static Exemption Definition { get; } = new(
        "detached-node",
        "A node has detached, and is not fenced: it is under maintenance, fencing is disabled, or it has stopped its "
        + "only watchdog.")
    { AwaitsOperator = true };

    /// <summary>Returns whether a detached node stays unfenced, and no operator has confirmed that it is off.</summary>
    public static bool BlocksRecovery(RecoveryContext recovery)
    {
        if (recovery.Truth is not IExactTruth truth) return false;
        // The core is the set of healthy nodes that should form the cluster.
        var unfenced = (truth.Detached - recovery.Core)
            .Where(node => !recovery.IsConfirmedByOperator(node) && StaysDetached(truth, node));
        return !unfenced.IsEmpty;
    }

    /// <summary>
    /// Returns whether the cluster leaves the detached node unfenced. A fencing level with a watchdog or kdump cannot
    /// fence it: a detached node has stopped its watchdog, and kdump only confirms a crash.
    /// </summary>
    private static bool StaysDetached(IExactTruth truth, NodeId node) =>
        truth.IsInMaintenance(node) || !truth.Cluster.Properties.FencingEnabled
        || truth.Cluster.LevelsOf(node).All(level => level.Devices.Any(each => each.IsWatchdog || each.IsKdump));
}
