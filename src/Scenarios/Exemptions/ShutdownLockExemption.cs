using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Exempts a resource that waits for a node which has left while holding its shutdown lock.</summary>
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
        // The core is the set of healthy nodes that should form the cluster. A lock may be held by a node that has left
        // the core, or by a node of the core that is leaving now.
        var lockHolders = (recovery.MayHoldLock - recovery.Core) | (recovery.Core & leaving);
        return group.CloneOptions is null
            && group.Members.Any(each => truth.Resource(each.Index).StartedOn.Overlaps(lockHolders));
    }
}
