using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a resource from recovery while a second instance, already excused by another exemption, still runs outside
/// the core.
/// </summary>
internal static class SurplusCopyExemption
{
    public static Exemption Definition { get; } = new(
        "surplus-copy",
        "A node outside the core counts as off by `unseen-node` or `lost-nodes-serve`, which has excused a second "
        + "copy. The resource or a tied one still runs there, and the core cannot know that.");

    public static bool BlocksRecovery(RecoveryContext recovery, List<Resource> tiedResources)
    {
        var history = recovery.Truth.Exemptions;
        // A negative time means that no unseen node was ever counted as off.
        var hasExcusedSecondCopy =
            history.Copies.IsDamaged
                && (history.Unseen.WronglyAssumedOffAt >= 0 || history.Quorums.HaveLostNodesServed);
        return hasExcusedSecondCopy && recovery.IsAnyActiveOutside(tiedResources);
    }
}
