using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Excuses the cluster from recovering a resource that is under a shutdown lock. With the option <c>shutdown-lock</c>,
/// the resources of a node that shuts down cleanly stay stopped until that node returns, and do not move elsewhere.
/// </summary>
internal static class ShutdownLockExemption
{
    public static Exemption Definition { get; } = new(
        "shutdown-lock", "With `shutdown-lock`, the resource has run on a node that is leaving, or is still away.")
    { AwaitsOperator = true };

    /// <summary>Returns whether the group, which must not be a clone, has run on a node that may hold a lock.</summary>
    public static bool Covers(RecoveryContext recovery, ResourceGroup group)
    {
        var truth = recovery.Truth;
        var leaving = truth.Cluster.Properties.ShutdownLock ? truth.Exemptions.Commands.Leaving : NodeSet.Empty;
        var healthyNodes = recovery.Core;
        // A lock may be held by a node that has already left, or by a healthy node that is leaving now.
        var lockHolders = (recovery.PossibleShutdownLockHolders - healthyNodes) | (healthyNodes & leaving);
        return group.CloneOptions is null
            && group.Members.Any(each => truth.Resource(each.Index).StartedOn.Overlaps(lockHolders));
    }
}
