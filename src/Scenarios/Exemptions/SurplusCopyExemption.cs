using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Excuses the cluster from recovering a resource while a surplus instance still runs on a node that wrongly counts as
/// off. Another exemption must already have excused that instance.
/// </summary>
/// <remarks>
/// <para>
/// The core is the set of healthy nodes that should form the cluster. Resources are "tied" if a chain of colocations
/// and orders joins them.
/// </para>
/// <para>
/// For example, with <c>startup-fencing: false</c>, n1 boots and assumes that n2, which it has never seen, is off. But
/// n2 is only disconnected, and still runs the resource. The core is n1, and cannot know of the instance on n2.
/// </para>
/// </remarks>
internal static class SurplusCopyExemption
{
    public static Exemption Definition { get; } = new(
        "surplus-copy",
        "The exemption `unseen-node` or `lost-nodes-serve` has excused a second instance on a node outside the core "
        + "that wrongly counts as off. The resource or a tied one still runs there, and the core cannot know that.");

    /// <summary>Returns whether this exemption applies to the recovery of these resources.</summary>
    public static bool BlocksRecovery(RecoveryContext recovery, List<Resource> tiedResources)
    {
        var history = recovery.Truth.Exemptions;

        // A running node can count as off in two ways. Either no member has seen it (the time is -1 if that has never
        // occurred), or a recovery of the cluster has declared it lost, and it has had quorum since.
        var wasUnseenNodeAssumedOff = history.UnseenNodes.WronglyAssumedOffAt >= 0;
        var wasRunningNodeCountedOff = wasUnseenNodeAssumedOff || history.Quorums.HaveLostNodesHadQuorum;

        // IsDamaged is set once an invariant has been violated under an exemption, or a commit has been lost.
        var hasExcusedDamage = history.ReplicaLag.IsDamaged;
        return hasExcusedDamage && wasRunningNodeCountedOff && recovery.IsAnyActiveOutsideCore(tiedResources);
    }
}
