using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// The range of WAL files that the primaries have archived, as published by the current primary. Within one history,
/// the file names sort in the order in which they are written, history files included.
/// </summary>
/// <param name="From">The name of the first file in the range.</param>
/// <param name="To">The name of the first file after the range, which is not archived yet.</param>
/// <param name="Refused">
/// The most recent files in the range that the archive refused to store. The archive is presumed to have them already.
/// </param>
internal sealed record ArchivedRange(string From, string To, string[] Refused)
{
    private const int MaxPublishedRefusals = 16;

    /// <summary>Parses the format of <see cref="ToString"/>; null if the text is not valid.</summary>
    public static ArchivedRange? Parse(string text) =>
        // The name of a history file has 16 characters, and that of a segment 24.
        text.Split(' ') is [var from, { Length: 16 or 24 } to, .. var refused] ? new(from, to, refused) : null;

    /// <summary>
    /// Lists the WAL files of all timelines of the history except the last one, newest first. A restore needs these
    /// files to reach the last timeline.
    /// </summary>
    public static IEnumerable<string> ListFilesOfEarlierTimelines(TimelineHistory history, ulong segmentSize)
    {
        // Ends has, for each timeline, the position at which the history leaves that timeline.
        for (var index = history.Ends.Count - 2; index >= 0; index--)
        {
            var end = history.Ends[index];
            var start = index == 0 ? 0 : history.Ends[index - 1].Lsn;
            // List only the complete segments. The segment in which the timeline ends is completed on the next one.
            for (var number = end.Lsn / segmentSize; number > start / segmentSize; number--)
                yield return GetSegmentName(end with { Lsn = (number - 1) * segmentSize }, segmentSize);
            // The first timeline has no history file.
            if (index > 0) yield return WalFolder.HistoryName(end.Timeline);
        }
    }

    /// <summary>Returns the name of the segment file that contains the position.</summary>
    public static string GetSegmentName(WalPosition position, ulong segmentSize) =>
        $"{position.Timeline:X8}{WalFolder.GetSegmentSuffix(position.Lsn, segmentSize)}";

    /// <summary>
    /// Whether a restore along the history reads the named file. A range says nothing about any other file.
    /// </summary>
    public static bool BelongsToHistory(TimelineHistory history, ulong segmentSize, string name)
    {
        return history.Ends.Any(end => name == WalFolder.HistoryName(end.Timeline) || IsSegmentBefore(end));

        bool IsSegmentBefore(WalPosition end) =>
            WalFolder.IsSegment(name)
            && name[..8] == $"{end.Timeline:X8}"
            && string.CompareOrdinal(name, GetSegmentName(end, segmentSize)) < 0;
    }

    /// <summary>Whether the named file precedes the range.</summary>
    public bool BeginsAfter(string name) => string.CompareOrdinal(name, From) < 0;

    /// <summary>Whether the named file follows the range, and so may still need archiving.</summary>
    public bool EndsBefore(string name) => string.CompareOrdinal(name, To) >= 0;

    /// <summary>
    /// Returns the LSN from which WAL may be missing from the archive; zero if the range ends at a history file.
    /// </summary>
    public ulong EndLsn(ulong segmentSize)
    {
        if (!WalFolder.IsSegment(To)) return 0;
        // A segment's name has three fields of eight hex digits: the timeline, the high 32 bits of the LSN, and the
        // number of the segment among those with the same high bits.
        var highBits = WalText.ParseHex(To[8..16]);
        var segmentNumber = WalText.ParseHex(To[16..]);
        return (highBits << 32) + segmentNumber * segmentSize;
    }

    public override string ToString() => string.Join(' ', [From, To, .. Refused.TakeLast(MaxPublishedRefusals)]);
}
