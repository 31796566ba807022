using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a resource that is still active outside the core (the healthy nodes that should form the cluster), where
/// nothing stops it because fencing is disabled.
/// </summary>
/// <remarks>Resources are "tied" if a chain of colocations and orders joins them.</remarks>
internal static class FencingDisabledExemption
{
    public static Exemption Definition { get; } = new(
        "fencing-disabled",
        "Fencing is disabled, and the resource or a tied one is still active on a node outside the core.");

    public static bool BlocksRecovery(RecoveryContext recovery, List<Resource> tiedResources) =>
        !recovery.Truth.Cluster.Properties.FencingEnabled && recovery.IsAnyActiveOutsideCore(tiedResources);
}
