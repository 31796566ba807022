using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>Exempts violations that protocol level 2 has no means to prevent.</summary>
internal static class BeforeLevel3Exemption
{
    public static Exemption Definition { get; } = new(
        "before-level-3",
        "A node speaks protocol level 2, which has three gaps. A node with a new disk may reuse the number of a "
        + "process group's primary. A coordinator cannot wait for a rebooted node's transient attributes to end. And a "
        + "recovery may raise the protocol level beyond what a lost node supports.");

    /// <summary>
    /// Excuses, for invariant S3b, that a process group gives a second primary the same number, after a node of the
    /// previous primary got a new disk. A primary is the set of nodes with which the group has quorum.
    /// </summary>
    public static bool ExcusesReusedNumber(IServiceTruth truth, NodeId node, NodeSet previousPrimary) =>
        truth.ViewOf(node)?.Level < FeatureLevel.PrimaryGuards && previousPrimary.Overlaps(truth.ReplacedDisks)
        && truth.Exempts(Definition);

    /// <summary>
    /// Excuses, for invariant S4 (view-agreement), a view whose protocol level an absent node does not support.
    /// </summary>
    public static bool ExcusesUnsupportedLevel(ITruth truth, View view) =>
        truth.Exemptions.Quorums.WasRecovered && view.Level == FeatureLevel.Generations && truth.Exempts(Definition);

    /// <summary>
    /// Excuses, for invariant S15 (no-forbidden-start), a start that relies on a transient attribute which a reboot has
    /// ended.
    /// </summary>
    public static bool ExcusesStart(ITruth truth, ActionRequest request, Prohibition prohibition) =>
        prohibition.FollowsFromBoot && truth.ViewOf(request.From) is { Level: < FeatureLevel.CatchUpMarkers }
        && truth.Exempts(Definition);
}
