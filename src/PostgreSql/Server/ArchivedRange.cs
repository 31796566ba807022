using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// The files of the WAL that the primaries have archived, which the present one publishes. The names of one history
/// sort in the order in which they are written, its history files included.
/// </summary>
/// <param name="To">The first name that is not archived.</param>
/// <param name="Refused">The last ones in the range that were presumed to be in the archive.</param>
internal sealed record ArchivedRange(string From, string To, string[] Refused)
{
    public static ArchivedRange? Parse(string text) =>
        text.Split(' ') is [var from, { Length: 16 or 24 } to, .. var refused] ? new(from, to, refused) : null;

    /// <summary>The files that a restore needs before the last timeline of that history, the newest first.</summary>
    public static IEnumerable<string> NamesBefore(TimelineHistory history, ulong segmentSize)
    {
        for (var index = history.Ends.Count - 2; index >= 0; index--)
        {
            var (end, start) = (history.Ends[index], index == 0 ? 0 : history.Ends[index - 1].Lsn);
            // The segment with the fork is completed on the next timeline.
            for (var number = end.Lsn / segmentSize; number > start / segmentSize; number--)
                yield return NameOf(end with { Lsn = (number - 1) * segmentSize }, segmentSize);
            if (index > 0) yield return WalFolder.HistoryName(end.Timeline);
        }
    }

    public static string NameOf(WalPosition position, ulong segmentSize) =>
        $"{position.Timeline:X8}{WalFolder.SegmentOf(position.Lsn, segmentSize)}";

    /// <summary>Whether a restore along that history reads the file. A range says nothing of any other.</summary>
    public static bool IsOf(TimelineHistory history, ulong segmentSize, string name) => history.Ends.Any(end =>
        name == WalFolder.HistoryName(end.Timeline) || (WalFolder.IsSegment(name) && name[..8] == $"{end.Timeline:X8}"
            && string.CompareOrdinal(name, NameOf(end, segmentSize)) < 0));

    public bool BeginsAfter(string name) => string.CompareOrdinal(name, From) < 0;

    public bool EndsBefore(string name) => string.CompareOrdinal(name, To) >= 0;

    /// <summary>From where on the WAL may be missing in the archive.</summary>
    public ulong EndLsn(ulong segmentSize) =>
        WalFolder.IsSegment(To) ? (WalText.Hex(To[8..16]) << 32) + WalText.Hex(To[16..]) * segmentSize : 0;

    public override string ToString() => string.Join(' ', [From, To, .. Refused.TakeLast(16)]);
}
