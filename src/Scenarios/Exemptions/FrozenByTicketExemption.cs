using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a resource group from recovery if a group tied to it is frozen because it has lost its ticket.
/// </summary>
/// <remarks>Groups are "tied" if a chain of colocations and orders joins them.</remarks>
internal static class FrozenByTicketExemption
{
    public static Exemption Definition { get; } = new(
        "frozen-by-ticket", "A tied resource with `loss-policy: freeze` has run, and has lost its ticket.");

    /// <summary>
    /// Returns whether one of the tied groups may be frozen. A frozen group keeps running: nothing that depends on it
    /// starts, nothing that it depends on stops, and resources that must avoid it stay off its node.
    /// </summary>
    public static bool BlocksRecovery(RecoveryContext recovery, List<ResourceGroup> tiedGroups) =>
        tiedGroups.Exists(group => HasEverStarted(recovery, group) && MayLackFreezingTicket(recovery, group));

    private static bool HasEverStarted(RecoveryContext recovery, ResourceGroup group) =>
        group.Members.Any(each => !recovery.Truth.Resource(each.Index).StartedOn.IsEmpty);

    // IsTicketMissing returns null if the answer is unknown, which counts as "may be missing".
    private static bool MayLackFreezingTicket(RecoveryContext recovery, ResourceGroup group) =>
        recovery.Truth.Cluster.Tickets.Any(each =>
            each.LossPolicy == "freeze" && group.Has(each.Resource) && recovery.Rules.IsTicketMissing(each) != false);
}
