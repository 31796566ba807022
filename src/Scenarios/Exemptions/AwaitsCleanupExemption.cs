using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a resource from recovery if the configuration leaves its failure for an operator to clean up.
/// </summary>
/// <remarks>Resources are "tied" if a chain of colocations and orders joins them.</remarks>
internal static class AwaitsCleanupExemption
{
    public static Exemption Definition { get; } = new(
        "awaits-cleanup",
        "A resource has failed, and its `on-fail` leaves that to an operator: `stop` exempts the resource, `block` "
        + "also the resources tied to it, and `standby` the node on which it failed. Or the resource has run on too "
        + "many nodes at once, and its `multiple-active` is not `stop_start`.")
    { AwaitsOperator = true };

    /// <summary>Returns whether a failure has blocked one of the tied resources.</summary>
    public static bool BlocksRecovery(RecoveryContext recovery, List<Resource> tiedResources) =>
        !recovery.FindNodesWithFailure(tiedResources, OnFail.Block).IsEmpty
            || tiedResources.Exists(each => IsBlockedAfterReset(recovery, each));

    /// <summary>
    /// Returns whether the group is configured to stay stopped after its own failure, or after it has run on too many
    /// nodes at once.
    /// </summary>
    public static bool Covers(RecoveryContext recovery, ResourceGroup group) =>
        !recovery.FindNodesWithFailure(group.Members, OnFail.Stop).IsEmpty
        || (group.MultipleActive != MultipleActivePolicy.StopStart && HasRunOnTooManyNodes(recovery, group));

    /// <summary>The nodes that a failure has put in standby.</summary>
    public static NodeSet FindExemptNodes(RecoveryContext recovery) =>
        recovery.FindNodesWithFailure(recovery.Truth.Cluster.Resources, OnFail.Standby);

    private static bool HasRunOnTooManyNodes(RecoveryContext recovery, ResourceGroup group) =>
        group.Members.Any(each => recovery.Truth.Resource(each.Index).MostCopies > each.MaxActive);

    /// <summary>
    /// Returns whether a non-promotable clone with several instances is blocked after a watchdog reset. For example,
    /// the clone's stop fails on n1, so n1's watchdog resets it. After the reboot, the stop fails on n1 again. That
    /// second failure causes no second reset, so the clone stays blocked until an operator cleans it up.
    /// </summary>
    private static bool IsBlockedAfterReset(RecoveryContext recovery, Resource resource)
    {
        var isPlainClone = resource.CloneOptions is { IsPromotable: false, Max: not 1 };
        // Only the simulator (IExactTruth) knows the incarnations of a node.
        if (!isPlainClone || recovery.Truth is not IExactTruth truth) return false;
        var stuckAfterReset = recovery.FindNodesWithFailedStop([resource]).Where(node =>
        {
            var hasRestarted = truth.LifeOf(node) > 1;
            var mayHaveBeenReset = truth.Cluster.FindWatchdog(node) is not null && hasRestarted;
            return mayHaveBeenReset && !truth.ActiveOn(resource.Index).Contains(node);
        });
        return !stuckAfterReset.IsEmpty;
    }
}
