using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a resource from recovery while a second instance, already excused by another exemption, still runs outside
/// the core.
/// </summary>
/// <remarks>
/// The core is the set of healthy nodes that should form the cluster. Resources are "tied" if a chain of colocations
/// and orders joins them.
/// </remarks>
internal static class SurplusCopyExemption
{
    public static Exemption Definition { get; } = new(
        "surplus-copy",
        "The exemption `unseen-node` or `lost-nodes-serve` has excused a second instance on a node outside the core "
        + "that wrongly counts as off. The resource or a tied one still runs there, and the core cannot know that.");

    public static bool BlocksRecovery(RecoveryContext recovery, List<Resource> tiedResources)
    {
        var history = recovery.Truth.Exemptions;
        // A negative time means that no unseen node was ever counted as off.
        var wasRunningNodeCountedOff =
            history.UnseenNodes.WronglyAssumedOffAt >= 0 || history.Quorums.HaveLostNodesServed;
        // IsDamaged is set once an invariant has been violated under an exemption.
        var hasExcusedSecondCopy = history.ReplicaLag.IsDamaged && wasRunningNodeCountedOff;
        return hasExcusedSecondCopy && recovery.IsAnyActiveOutside(tiedResources);
    }
}
