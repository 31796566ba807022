using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The history of a database copy's write-ahead log (WAL): its current timeline and that timeline's ancestors.
/// <see cref="UpstreamRules"/> compares two histories to find out whether a standby has diverged.
/// </summary>
/// <param name="Ends">For each timeline, oldest first: the position at which this history leaves it.</param>
internal sealed record TimelineHistory(IReadOnlyList<WalPosition> Ends)
{
    /// <summary>The end of the WAL on the current timeline.</summary>
    public WalPosition End => Ends[^1];

    /// <summary>The most recent timeline switches. The last entry of <c>Ends</c> is not a switch.</summary>
    public TimelineForks LastForks => new([.. Ends.SkipLast(1).TakeLast(TimelineForks.Capacity)]);

    /// <summary>Returns the LSN from which this history has WAL that the other lacks, or null if it has none.</summary>
    public ulong? FindDivergenceFrom(TimelineHistory other)
    {
        // Walk both histories from the oldest timeline, until they use different timelines or leave one at different
        // positions.
        var lastCommonLsn = 0UL;
        foreach (var (ownEnd, otherEnd) in Ends.Zip(other.Ends))
        {
            if (ownEnd.Timeline != otherEnd.Timeline) break;
            lastCommonLsn = Math.Min(ownEnd.Lsn, otherEnd.Lsn);
            if (ownEnd.Lsn != otherEnd.Lsn) break;
        }

        return lastCommonLsn < End.Lsn ? lastCommonLsn : null;
    }
}

/// <summary>The positions at which a copy's WAL switched away from its most recent timelines, oldest first.</summary>
[Wire, Since(FeatureLevel.CopyConditions)]
internal sealed partial record TimelineForks([Max(TimelineForks.Capacity)] IReadOnlyList<WalPosition> Ends)
{
    /// <summary>
    /// The maximum number of forks in a copy's report. The history grows with each promotion, but a report must stay
    /// small, because it is committed on all nodes.
    /// </summary>
    public const int Capacity = 8;
}
