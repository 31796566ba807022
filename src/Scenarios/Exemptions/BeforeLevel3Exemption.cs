using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>Exempts violations that protocol level 2 has no means to prevent.</summary>
/// <remarks>
/// Each method tests for one of the three gaps that the definition lists. Every <c>FeatureLevel</c> named below is
/// level 3. <c>truth.Exempts</c> comes last in each condition, because it counts the exemption as used.
/// </remarks>
internal static class BeforeLevel3Exemption
{
    public static Exemption Definition { get; } = new(
        "before-level-3",
        "A node speaks protocol level 2, which has three gaps. A node with a new disk may reuse the number of a "
        + "process group's primary. A coordinator cannot wait for a rebooted node's transient attributes to end. And a "
        + "recovery may raise the protocol level beyond what a lost node supports.");

    /// <summary>
    /// Excuses, for invariant S3b (group-quorum), that two primaries of a process group got the same number. A
    /// "primary" is a numbered set of nodes with which the group has quorum. Below level 3, a node of the previous
    /// primary forgets that number when its disk is replaced.
    /// </summary>
    public static bool ExcusesReusedNumber(IServiceTruth truth, NodeId node, NodeSet previousPrimary) =>
        truth.ViewOf(node)?.Level < FeatureLevel.PrimaryGuards && previousPrimary.Overlaps(truth.ReplacedDisks)
        && truth.Exempts(Definition);

    /// <summary>
    /// Excuses, for invariant S4 (view-agreement), a view whose protocol level an absent node does not support. That
    /// happens when a recovery raises the cluster to level 3 while a lost node still speaks level 2.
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
