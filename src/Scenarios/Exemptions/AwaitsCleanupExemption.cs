using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a resource from recovery if the configuration leaves its failure for an operator to clean up.
/// </summary>
internal static class AwaitsCleanupExemption
{
    public static Exemption Definition { get; } = new(
        "awaits-cleanup",
        "A resource has failed whose `on-fail` is `stop` (covers it), `block` (and tied ones) or `standby` (covers "
        + "the node on which it failed). Or it has run twice, and its `multiple-active` is not `stop_start`.")
    { AwaitsOperator = true };

    /// <summary>Returns whether a failure has blocked one of the tied resources.</summary>
    public static bool BlocksRecovery(RecoveryContext recovery, List<Resource> tiedResources) =>
        !recovery.FindNodesWithFailure(tiedResources, OnFail.Block).IsEmpty
            || tiedResources.Exists(each => IsBlockedAfterReset(recovery, each));

    /// <summary>
    /// Returns whether the group is configured to stay stopped after its own failure, or after it has run twice.
    /// </summary>
    public static bool Covers(RecoveryContext recovery, ResourceGroup group) =>
        !recovery.FindNodesWithFailure(group.Members, OnFail.Stop).IsEmpty
        || (group.MultipleActive != MultipleActivePolicy.StopStart
            && group.Members.Any(each => recovery.Truth.Resource(each.Index).MostCopies > each.MaxActive));

    /// <summary>The nodes that a failure has put in standby.</summary>
    public static NodeSet FindExemptNodes(RecoveryContext recovery) =>
        recovery.FindNodesWithFailure(recovery.Truth.Cluster.Resources, OnFail.Standby);

    /// <summary>
    /// Returns whether a non-promotable clone is blocked: its stop has failed again after a watchdog reset, which
    /// causes no second reset.
    /// </summary>
    private static bool IsBlockedAfterReset(RecoveryContext recovery, Resource resource)
    {
        var isPlainClone = resource.CloneOptions is { IsPromotable: false, Max: not 1 };
        if (!isPlainClone || recovery.Truth is not IExactTruth truth) return false;
        // An incarnation number above one means that the node has restarted.
        var stuckAfterReset =
            recovery.FindNodesWithFailedStop([resource]).Where(node => truth.Cluster.FindWatchdog(node) is not null
            && truth.LifeOf(node) > 1 && !truth.ActiveOn(resource.Index).Contains(node));
        return !stuckAfterReset.IsEmpty;
    }
}
