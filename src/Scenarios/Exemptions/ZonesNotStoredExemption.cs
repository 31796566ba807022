using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a plain majority that has quorum against the zone rules, because no store contains the zones yet.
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
        var isFoundingOrRecovering =
            truth.Exemptions.Quorums is { WasRecovered: true } or { WasFoundedAgain: true }
                or { ExpectedWinners.IsFounding: true };
        if (!isFoundingOrRecovering) return false;
        var hasPlainMajority =
            truth.Configurations.Any(file => VoteMajority.CountVoteMargin(view.Nodes, file.AllNodes, file) > 0);
        return hasPlainMajority && truth.Exempts(Definition);
    }
}
