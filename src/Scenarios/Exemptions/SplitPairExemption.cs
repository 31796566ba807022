namespace Ocf.Scenarios;

/// <summary>Exempts a split two-node cluster in which both halves have quorum.</summary>
internal static class SplitPairExemption
{
    public static Exemption Definition { get; } = new(
        "split-pair",
        "With `two-node` both halves have quorum, and each status describes its own half. S3 (`single-dc`) needs this "
        + "exemption only without fencing or `startup-fencing`, or while a quorum rule replaces `two-node`. Otherwise "
        + "S3 demands that at most one half believes the other to be off.");

    /// <summary>
    /// Excuses, for invariant S3 (single-dc), two disjoint views of a pair that have quorum at the same time or one
    /// after the other.
    /// </summary>
    public static bool Excuses(ITruth truth, bool areHalvesOfPair) => areHalvesOfPair && truth.Exempts(Definition);

    /// <summary>For invariant L10 (true-conditions): returns whether each half has its own coordinator.</summary>
    public static bool Covers(ITruth truth) => truth.Coordinators().Count > 1;
}
