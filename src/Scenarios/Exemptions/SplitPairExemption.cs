namespace Ocf.Scenarios;

/// <summary>
/// Exempts a two-node cluster that has split into two halves. With the quorum rule <c>two-node</c> each half has
/// quorum and its own coordinator, which would otherwise violate the invariants named below.
/// </summary>
internal static class SplitPairExemption
{
    public static Exemption Definition { get; } = new(
        "split-pair",
        "With `two-node` both halves have quorum, and each status describes its own half. S3 (`single-dc`) needs this "
        + "exemption only without fencing or `startup-fencing`, or while a quorum rule replaces `two-node`. Otherwise "
        + "S3 demands that at most one half believes the other to be off.");

    /// <summary>
    /// For invariant S3 (single-dc), which demands a single coordinator: returns whether two disjoint views may both
    /// have quorum, at the same time or one after the other. <paramref name="areHalvesOfPair"/> says whether these
    /// views are the two halves of a two-node cluster.
    /// </summary>
    public static bool Excuses(ITruth truth, bool areHalvesOfPair) => areHalvesOfPair && truth.Exempts(Definition);

    /// <summary>
    /// For invariant L10 (true-conditions): returns whether each half has its own coordinator. The status of a node
    /// then describes only its own half, and need not be true of the whole cluster.
    /// </summary>
    public static bool Covers(ITruth truth) => truth.Coordinators().Count > 1;
}
