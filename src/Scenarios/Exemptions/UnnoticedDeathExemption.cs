using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Exempts a dead resource whose death no monitor reports.</summary>
/// <remarks>
/// A resource is "disturbed" if it has ever failed, died or migrated, or its agent has misbehaved. It is "watched" if
/// something monitors it. Resources are "tied" if a chain of colocations and orders joins them.
/// </remarks>
internal static class UnnoticedDeathExemption
{
    public static Exemption Definition { get; } = new(
        "unnoticed-death",
        "The resource or a tied one is dead, and has no monitor, has one whose failures are ignored, or has died on a "
        + "node under maintenance.");

    /// <summary>Returns whether a resource of any of the groups may be dead without the cluster knowing.</summary>
    public static bool Covers(ITruth truth, IEnumerable<ResourceGroup> groups) =>
        groups.Any(group => MayBeMistakenForRunning(truth, group));

    /// <summary>
    /// Excuses, for invariant L8 (no-false-ok), a health of OK while an unmonitored resource is dead.
    /// </summary>
    public static bool ExcusesHealth(ITruth truth, Resource resource) =>
        truth.Resource(resource.Index).IsDisturbed && !resource.IsWatched && truth.Exempts(Definition);

    /// <summary>
    /// Returns whether a resource of the group may be dead but believed to be running. That happens if the resource has
    /// no monitor, has died on a node under maintenance, or has failures that are ignored.
    /// </summary>
    private static bool MayBeMistakenForRunning(ITruth truth, ResourceGroup group) =>
        group.Members.Any(resource => MayBeDeadUnnoticed(truth, resource));

    private static bool MayBeDeadUnnoticed(ITruth truth, Resource resource)
    {
        if (truth.Resource(resource.Index) is not { IsDisturbed: true } state) return false;

        // MayRunOn holds the nodes that started the resource and have not stopped it. PresentOn is where it truly runs.
        var isMissingWhereStarted = !state.PresentOn.Contains(state.MayRunOn);
        if (!resource.IsWatched && isMissingWhereStarted) return true;

        // UnnoticedChangeOn holds the nodes on which the resource started or ended without the cluster's knowledge.
        var underMaintenance =
            state.UnnoticedChangeOn.Where(node => (truth as IExactTruth)?.IsInMaintenance(node) == true);
        if (!underMaintenance.IsEmpty) return true;

        return resource.OnFail.Monitor == OnFail.Ignore && truth.FailCount(resource.Index) > 0;
    }
}
