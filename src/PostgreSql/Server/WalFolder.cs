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
    public int NewestTimeline => Names("????????.history").Select(TimelineOf).DefaultIfEmpty(1).Max();

    public bool HasSegments => Directory.Exists(path) && Segments.Any();

    private IEnumerable<string> Segments => Names("*").Where(IsSegment);

    public static bool IsSegment(string name) => name.Length == 24 && name.All(char.IsAsciiHexDigit);

    public static string HistoryName(int timeline) => $"{timeline:X8}.history";

    /// <summary>Returns the last 16 digits of the name of the segment that contains the position.</summary>
    public static string SegmentOf(ulong lsn, ulong size) => $"{lsn >> 32:X8}{(lsn & uint.MaxValue) / size:X8}";

    /// <summary>Reads the history of the position's timeline, and ends it at that position.</summary>
    public TimelineHistory HistoryUpTo(WalPosition end) =>
        WalText.HistoryOf(ServerFiles.Read(At(HistoryName(end.Timeline))), end);

    /// <summary>Returns the histories of all timelines that contain that position, newest first.</summary>
    public IEnumerable<TimelineHistory> HistoriesThrough(WalPosition position)
    {
        var laterTimelines = Names("????????.history").Select(TimelineOf).Where(each => each > position.Timeline);
        return laterTimelines.OrderDescending().Append(position.Timeline)
            .Select(each => HistoryUpTo(new(each, ulong.MaxValue)))
            .Where(ContainsPosition);

        bool ContainsPosition(TimelineHistory history) =>
            history.Ends.Any(end => end.Timeline == position.Timeline && end.Lsn >= position.Lsn);
    }

    /// <summary>
    /// Writes placeholder history files, so that a promotion picks the wanted timeline. A promotion uses the first
    /// timeline without a history file, which another node may have used without our knowledge. The placeholders must
    /// stay, because a standby fetches every history file in between.
    /// </summary>
    public void SkipTimelines(int own, int next)
    {
        for (var timeline = own + 1; timeline < next; timeline++)
            if (!File.Exists(At(HistoryName(timeline))))
                ServerFiles.WriteIfChanged(At(HistoryName(timeline)), "# Ocf has skipped this timeline.\n");
    }

    /// <summary>
    /// Deletes the history files of later timelines. A standby recovers towards the newest timeline, and fails to start
    /// if that does not continue its own WAL.
    /// </summary>
    /// <param name="timeline">The last timeline to keep; null for the newest that has WAL here.</param>
    public void ForgetTimelinesAfter(int? timeline)
    {
        timeline ??= Segments.Select(TimelineOf).DefaultIfEmpty(int.MaxValue).Max();
        while (NewestTimeline is > 1 and var newest && newest > timeline)
        {
            File.Delete(Names("????????.history").Where(each => TimelineOf(each) == newest).Select(At).First());
            DurableFile.SyncEntry(At(HistoryName(newest)));
        }
    }

    /// <summary>
    /// Returns the paths of all history files and of the segments between two positions; null if a segment is missing.
    /// </summary>
    public string[]? FilesBetween(ulong from, ulong to, ulong segmentSize)
    {
        var files = Segments.ToLookup(name => name[8..]);
        var found = Names("????????.history").ToList();
        for (var at = from - from % segmentSize; at < to; at += segmentSize)
        {
            if (!files.Contains(SegmentOf(at, segmentSize))) return null;
            found.AddRange(files[SegmentOf(at, segmentSize)]);
        }

        return [.. found.Select(At)];
    }

    private static int TimelineOf(string name) => int.CreateSaturating(WalText.Hex(name[..8]));

    private string At(string name) => Path.Combine(path, name);

    private IEnumerable<string> Names(string pattern) =>
        Directory.EnumerateFiles(path, pattern, new EnumerationOptions()).Select(each => Path.GetFileName(each));
}
