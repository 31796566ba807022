using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>Lists and maintains the WAL segments and timeline history files in <c>pg_wal</c>.</summary>
/// <remarks>
/// A segment's name has 24 hexadecimal digits: 8 for the timeline and 16 for the position. A history file's name is the
/// 8 digits of its timeline and <c>.history</c>.
/// </remarks>
internal sealed class WalFolder(string path)
{
    private const string HistoryFilePattern = "????????.history";

    public int NewestTimeline => ListFileNames(HistoryFilePattern).Select(ParseTimeline).DefaultIfEmpty(1).Max();

    public bool HasSegments => Directory.Exists(path) && Segments.Any();

    private IEnumerable<string> Segments => ListFileNames("*").Where(IsSegment);

    public static bool IsSegment(string name) => name.Length == 24 && name.All(char.IsAsciiHexDigit);

    public static string HistoryName(int timeline) => $"{timeline:X8}.history";

    /// <summary>Returns the last 16 digits of the name of the segment that contains the position.</summary>
    public static string GetSegmentSuffix(ulong lsn, ulong segmentSize) =>
        $"{lsn >> 32:X8}{(lsn & uint.MaxValue) / segmentSize:X8}";

    /// <summary>Reads the history of the position's timeline, and ends it at that position.</summary>
    public TimelineHistory ReadHistoryUpTo(WalPosition end) =>
        WalText.ParseHistory(ServerFiles.Read(GetPath(HistoryName(end.Timeline))), end);

    /// <summary>Returns the histories of all timelines that contain that position, newest first.</summary>
    public IEnumerable<TimelineHistory> ReadHistoriesThrough(WalPosition position)
    {
        var laterTimelines =
            ListFileNames(HistoryFilePattern).Select(ParseTimeline).Where(each => each > position.Timeline);
        return laterTimelines.OrderDescending().Append(position.Timeline)
            .Select(each => ReadHistoryUpTo(new(each, ulong.MaxValue)))
            .Where(ContainsPosition);

        bool ContainsPosition(TimelineHistory history) =>
            history.Ends.Any(end => end.Timeline == position.Timeline && end.Lsn >= position.Lsn);
    }

    /// <summary>
    /// Writes placeholder history files, so that a promotion picks <paramref name="nextTimeline"/>. A promotion uses
    /// the first timeline without a history file here, but another node may already have used that number. The
    /// placeholders must stay, because a standby fetches the history file of every timeline up to the primary's.
    /// </summary>
    public void SkipTimelines(int currentTimeline, int nextTimeline)
    {
        for (var timeline = currentTimeline + 1; timeline < nextTimeline; timeline++)
            if (!File.Exists(GetPath(HistoryName(timeline))))
                ServerFiles.WriteIfChanged(GetPath(HistoryName(timeline)), "# Ocf has skipped this timeline.\n");
    }

    /// <summary>
    /// Deletes the history files of later timelines. A standby recovers towards the newest timeline, and fails to start
    /// if that does not continue its own WAL.
    /// </summary>
    /// <param name="timeline">The last timeline to keep; null for the newest that has WAL here.</param>
    public void DeleteTimelinesAfter(int? timeline)
    {
        // Without any segment, keep all timelines.
        timeline ??= Segments.Select(ParseTimeline).DefaultIfEmpty(int.MaxValue).Max();
        // Delete the newest first. Timeline 1 has no history file.
        while (NewestTimeline is > 1 and var newest && newest > timeline)
        {
            var fileName = ListFileNames(HistoryFilePattern).First(each => ParseTimeline(each) == newest);
            File.Delete(GetPath(fileName));
            DurableFile.SyncEntry(GetPath(HistoryName(newest)));
        }
    }

    /// <summary>
    /// Returns the paths of all history files and of the segments between two positions; null if a segment is missing.
    /// </summary>
    public string[]? ListFilesBetween(ulong from, ulong to, ulong segmentSize)
    {
        var segmentsBySuffix = Segments.ToLookup(name => name[8..]);
        var names = ListFileNames(HistoryFilePattern).ToList();
        for (var lsn = from - from % segmentSize; lsn < to; lsn += segmentSize)
        {
            if (!segmentsBySuffix.Contains(GetSegmentSuffix(lsn, segmentSize))) return null;
            names.AddRange(segmentsBySuffix[GetSegmentSuffix(lsn, segmentSize)]);
        }

        return [.. names.Select(GetPath)];
    }

    private static int ParseTimeline(string name) => int.CreateSaturating(WalText.ParseHex(name[..8]));

    private string GetPath(string name) => Path.Combine(path, name);

    private IEnumerable<string> ListFileNames(string pattern) =>
        Directory.EnumerateFiles(path, pattern, new EnumerationOptions()).Select(each => Path.GetFileName(each));
}
