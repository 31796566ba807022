using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>Exempts violations that protocol level 2 has no means to prevent.</summary>
internal static class BeforeLevel3Exemption
{
    public static Exemption Definition { get; } = new(
        "before-level-3",
        "A node speaks protocol level 2. There a new disk may reuse the number of a group's primary, a coordinator "
        + "cannot wait for a rebooted node's transient attributes to end, and a recovery raises the level beyond a "
        + "lost node.");

    /// <summary>Excuses, for S3b, the reuse of the number of a group's primary.</summary>
    public static bool ExcusesReusedNumber(IServiceTruth truth, NodeId node, NodeSet previousPrimary) =>
        truth.ViewOf(node)?.Level < FeatureLevel.PrimaryGuards && previousPrimary.Overlaps(truth.ReplacedDisks)
        && truth.Exempts(Definition);

    /// <summary>Excuses, for S4, a view whose protocol level an absent node does not support.</summary>
    public static bool ExcusesUnsupportedLevel(ITruth truth, View view) =>
        truth.Exemptions.Quorums.WasRecovered && view.Level == FeatureLevel.Generations && truth.Exempts(Definition);

    /// <summary>Excuses, for S15, a start that relies on a transient attribute which a reboot has ended.</summary>
    public static bool ExcusesStart(ITruth truth, ActionRequest order, Prohibition prohibition) =>
        prohibition.FollowsFromBoot && truth.ViewOf(order.From) is { Level: < FeatureLevel.CatchUpMarkers }
        && truth.Exempts(Definition);
}
