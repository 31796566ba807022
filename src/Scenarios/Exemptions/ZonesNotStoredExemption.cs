using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a view that has quorum by a plain majority of votes, although the zone rules would deny it quorum. The zone
/// rules take effect only once the nodes have stored the zones, which a new or recovered cluster has not done yet.
/// </summary>
internal static class ZonesNotStoredExemption
{
    public static Exemption Definition { get; } = new(
        "zones-not-stored",
        "Nodes without any evidence of a cluster found one by a plain majority, which would lose under the zone "
        + "rules. That majority counts until it has stored the zones. Below protocol level 4, the same holds for "
        + "every first start and recovery.");

    /// <summary>Returns whether the view may have quorum by a plain majority, against the zone rules.</summary>
    /// <param name="wasFoundedWithoutZones">
    /// Whether the cluster had quorum below protocol level 4, or its founders have no majority when counted by zones.
    /// </param>
    public static bool Excuses(IServiceTruth truth, View view, bool wasFoundedWithoutZones)
    {
        var mayIgnoreZones = view.Level < FeatureLevel.FoundingZones || wasFoundedWithoutZones;
        if (!mayIgnoreZones) return false;

        // IsFounding is true while the cluster is new, and no view has put its zones in force.
        var isFoundingOrRecovering =
            truth.Exemptions.Quorums is { WasRecovered: true } or { WasFoundedAgain: true }
                or { ExpectedWinners.IsFounding: true };
        if (!isFoundingOrRecovering) return false;

        // The view must have more than half of the votes under some revision of the cluster file.
        var hasPlainMajority =
            truth.Configurations.Any(file => VoteMajority.CountVoteMargin(view.Nodes, file.AllNodes, file) > 0);

        // Exempts comes last, because it counts each exemption that it grants.
        return hasPlainMajority && truth.Exempts(Definition);
    }
}
