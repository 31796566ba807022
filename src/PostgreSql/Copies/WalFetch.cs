using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Fetches from the archive the WAL that a standby needs and the primary has already removed. It fetches only complete
/// segments of the primary's timeline history, and stops when its job ends.
/// </summary>
/// <remarks>
/// PostgreSQL's own <c>restore_command</c> is not used for this. The server would go on fetching while a new primary is
/// being elected, and where a segment is missing it would follow an abandoned timeline.
/// </remarks>
internal sealed class WalFetch(
    ServerPaths paths, ServerOptions options, RepairSource primary, CancellationToken cancellation)
{
    /// <summary>The maximum amount of fetched WAL that may wait for replay, not counting one further segment.</summary>
    private const ulong MaxBytes = 256 << 20;

    private readonly ArchiveTool _archive = new(paths, options);

    /// <summary>Fetches and installs the segments from that LSN on, up to the first that the primary has.</summary>
    /// <param name="forcesFirstSegment">
    /// Fetch the first segment even if the primary has a file of that name, because the primary cannot send it.
    /// </param>
    /// <returns>The LSN at which the next run should continue; null if the primary has the rest.</returns>
    /// <exception cref="IOException">The archive lacks the first segment.</exception>
    public ulong? Run(ulong startLsn, bool forcesFirstSegment = false)
    {
        var control = ControlFile.Read(paths);
        var history = primary.History;
        var namesOnPrimary = primary.ListWalNames().ToHashSet();
        var segmentSize = control.SegmentSize;
        // The timeline whose history was last compared with the archive's; zero before the first comparison.
        var checkedTimeline = 0;
        var firstLsn = startLsn - startLsn % segmentSize;

        // history.Ends lists each timeline with the LSN at which it ends, oldest first. The loop installs the history
        // files in order, beginning with the file of the timeline on which the fetch starts.
        var firstTimeline = history.Ends.FirstOrDefault(end => end.Lsn >= startLsn).Timeline;
        var lastTimelineWithHistoryFile = firstTimeline - 1;
        for (var lsn = firstLsn; ; lsn += segmentSize)
        {
            // A segment belongs to the timeline on which it was completed, which is the first that reaches the
            // segment's end. If no timeline does, the result is zero, and the primary is still writing the segment.
            var segmentTimeline = history.Ends.FirstOrDefault(end => end.Lsn >= lsn + segmentSize).Timeline;
            var isBeingWritten = segmentTimeline == 0;
            var name = ArchivedRange.GetSegmentName(new(segmentTimeline, lsn), segmentSize);
            var mustFetch = forcesFirstSegment && lsn == firstLsn;
            var isOnPrimary = isBeingWritten || namesOnPrimary.Contains(name);
            if (isOnPrimary && !mustFetch) return null;
            // Only a forced first segment can still be incomplete here.
            if (isBeingWritten) throw CompleteSegmentAndCreateError();
            if (lsn - firstLsn >= MaxBytes) return lsn;
            if (segmentTimeline != checkedTimeline)
            {
                checkedTimeline = segmentTimeline;
                CheckHistory(checkedTimeline, history);
            }

            if (Fetch(name, segmentSize) is not { } file)
            {
                // This run has made progress, so leave the missing segment to the next one.
                if (lsn > firstLsn) return lsn;
                throw new IOException($"the archive does not give {name}; see {paths.Log}");
            }

            Install(file, name, control);
            // Install the history files only after the segment. A server that has a timeline's history file but none of
            // that timeline's WAL would be stuck if the timeline were then abandoned.
            for (; lastTimelineWithHistoryFile < checkedTimeline; lastTimelineWithHistoryFile++)
                InstallHistory(lastTimelineWithHistoryFile + 1);
        }
    }

    /// <summary>
    /// Makes the primary complete the segment that it is writing, so that the segment can be fetched. A standby needs
    /// this if two promotions fell within the segment, because no other file then has the WAL between them. An idle
    /// primary would leave the segment incomplete until the standby had been given up and copied anew.
    /// </summary>
    /// <returns>The exception that ends this run. The next run finds the segment.</returns>
    private IOException CompleteSegmentAndCreateError()
    {
        primary.CompleteSegment();
        return new IOException("it needs the segment that the primary was still writing");
    }

    /// <summary>
    /// Fetches a segment from the archive, or else from the primary's archive queue. While archiving fails, the primary
    /// keeps WAL in that queue, which streaming does not read. Returns the fetched file; null if neither has it.
    /// </summary>
    private string? Fetch(string name, ulong segmentSize)
    {
        var file = Path.Combine(paths.Wal, "xlogtemp.0");
        return _archive.Fetch(name, cancellation, file)
            ?? (primary.TryFetchUnarchived(name, segmentSize, file) ? file : null);
    }

    /// <summary>
    /// Throws if the archive has a different history for that timeline. A restored clone that writes to the same
    /// archive may have begun a timeline with the same number.
    /// </summary>
    private void CheckHistory(int timeline, TimelineHistory history)
    {
        if (timeline <= 1 || _archive.FetchHistory(timeline, cancellation) is not { } text) return;
        var archivedForks = WalText.ParseHistory(text, end: default).Ends.SkipLast(1);
        var primaryForks = history.Ends.TakeWhile(end => end.Timeline != timeline);
        if (!archivedForks.SequenceEqual(primaryForks))
            throw new IOException($"the archive has timeline {timeline} of another server: give each its own archive");
    }

    /// <summary>Verifies a fetched segment, and moves it durably into the WAL folder, marked as archived.</summary>
    private void Install(string file, string name, ControlFile control)
    {
        if ((ulong)new FileInfo(file).Length != control.SegmentSize || !ArchiveQueue.IsIntact(file, name)
            || ArchiveQueue.IsForeign(file, control.System, name))
            throw new IOException($"{name} in the archive is damaged, or of another database");
        using (var segment = File.OpenHandle(file)) DurableFile.Sync(ChildProcess.GetDescriptorNumber(segment), file);
        Disks.Rename(file, Path.Combine(paths.Wal, name));
        Disks.Sync(paths.Wal);
        new ArchiveQueue(paths).MarkDone([name]);
    }

    /// <summary>Copies the primary's history file of that timeline, or writes a placeholder if it has none.</summary>
    private void InstallHistory(int timeline)
    {
        var file = Path.Combine(paths.Wal, WalFolder.HistoryName(timeline));
        if (timeline == 1 || File.Exists(file)) return;
        if (primary.ReadHistoryFile(timeline) is { } text) ServerFiles.WriteIfChanged(file, text);
        else new WalFolder(paths.Wal).SkipTimelines(timeline - 1, timeline + 1);
    }
}
