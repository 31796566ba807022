using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// The range of WAL files that the primaries have archived, as published by the current primary. Within one history,
/// the file names sort in the order in which they are written, history files included.
/// </summary>
/// <param name="From">The first name of the range.</param>
/// <param name="To">The first name that is not archived.</param>
/// <param name="Refused">The most recent files in the range that the archive refused, and is presumed to have.</param>
internal sealed record ArchivedRange(string From, string To, string[] Refused)
{
    /// <summary>Parses the format of <see cref="ToString"/>; null if the text is not valid.</summary>
    public static ArchivedRange? Parse(string text) =>
        // The name of a history file has 16 characters, and that of a segment 24.
        text.Split(' ') is [var from, { Length: 16 or 24 } to, .. var refused] ? new(from, to, refused) : null;

    /// <summary>The files that a restore needs before the last timeline of that history, the newest first.</summary>
    public static IEnumerable<string> NamesBefore(TimelineHistory history, ulong segmentSize)
    {
        for (var index = history.Ends.Count - 2; index >= 0; index--)
        {
            var end = history.Ends[index];
            var start = index == 0 ? 0 : history.Ends[index - 1].Lsn;
            // The segment with the fork is completed on the next timeline.
            for (var number = end.Lsn / segmentSize; number > start / segmentSize; number--)
                yield return NameOf(end with { Lsn = (number - 1) * segmentSize }, segmentSize);
            if (index > 0) yield return WalFolder.HistoryName(end.Timeline);
        }
    }

    /// <summary>Returns the name of the segment file that contains the position.</summary>
    public static string NameOf(WalPosition position, ulong segmentSize) =>
        $"{position.Timeline:X8}{WalFolder.GetSegmentSuffix(position.Lsn, segmentSize)}";

    /// <summary>
    /// Whether a restore along that history reads the file. A range makes no statement about any other file.
    /// </summary>
    public static bool BelongsToHistory(TimelineHistory history, ulong segmentSize, string name)
    {
        return history.Ends.Any(end => name == WalFolder.HistoryName(end.Timeline) || IsSegmentBefore(end));

        bool IsSegmentBefore(WalPosition end) =>
            WalFolder.IsSegment(name)
            && name[..8] == $"{end.Timeline:X8}"
            && string.CompareOrdinal(name, NameOf(end, segmentSize)) < 0;
    }

    public bool BeginsAfter(string name) => string.CompareOrdinal(name, From) < 0;

    public bool EndsBefore(string name) => string.CompareOrdinal(name, To) >= 0;

    /// <summary>Returns the LSN from which WAL may be missing from the archive.</summary>
    public ulong EndLsn(ulong segmentSize)
    {
        if (!WalFolder.IsSegment(To)) return 0;
        // A segment's name has three fields: the timeline, the high half of the LSN, and the segment number below that.
        return (WalText.ParseHex(To[8..16]) << 32) + WalText.ParseHex(To[16..]) * segmentSize;
    }

    public override string ToString() => string.Join(' ', [From, To, .. Refused.TakeLast(16)]);
}
