using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Fetches from the archive the WAL that the primary has removed. With <c>restore_command</c> the server would do that
/// itself, also during an election, and would follow an abandoned timeline where a segment is missing. This takes only
/// complete segments of the primary's history, and ends with its job.
/// </summary>
internal sealed class WalFetch(
    ServerPaths paths, ServerOptions options, RepairSource source, CancellationToken cancellation)
{
    /// <summary>The most that waits for the replay, besides one segment.</summary>
    private const ulong MaxBytes = 256 << 20;

    private readonly ArchiveTool _archive = new(paths, options);

    /// <param name="isNeeded">The primary cannot send the first segment, whichever files it has.</param>
    /// <returns>From where on the next run is to fetch; null if the primary has the rest.</returns>
    /// <exception cref="IOException">The archive lacks the first segment.</exception>
    public ulong? Run(ulong from, bool isNeeded = false)
    {
        var (control, history, kept) = (ControlFile.Read(paths), source.History, source.WalNames().ToHashSet());
        var (size, timeline) = (control.SegmentSize, 0);
        var (first, known) = (from - from % size, history.Ends.FirstOrDefault(end => end.Lsn >= from).Timeline - 1);
        for (var at = first; ; at += size)
        {
            // The segment with a fork is completed on the next timeline.
            var next = history.Ends.FirstOrDefault(end => end.Lsn >= at + size).Timeline;
            var name = ArchivedRange.NameOf(new(next, at), size);
            if (!(isNeeded && at == first) && (next == 0 || kept.Contains(name))) return null;
            if (next == 0) throw RequestCompletion();
            if (at - first >= MaxBytes) return at;
            if (next != timeline) CheckHistory(timeline = next, history);
            if (Fetch(name, size) is not { } file)
                return at > first ? at : throw new IOException($"the archive does not give {name}; see {paths.Log}");
            Install(file, name, control);
            // A server that had a history before any WAL of its timeline would count as misled.
            for (; known < timeline; known++) InstallHistory(known + 1);
        }
    }

    /// <summary>
    /// After two promotions within one segment, only the segment that the primary still writes has the WAL of the first
    /// timeline. A quiet database would not complete it before the standby is given up and copied.
    /// </summary>
    /// <returns>The failure of this run. The next one finds the segment.</returns>
    private IOException RequestCompletion()
    {
        source.CompleteSegment();
        return new IOException("it needs the segment that the primary was still writing");
    }

    /// <summary>While the archive fails, the primary keeps the WAL in a queue that no stream reads.</summary>
    private string? Fetch(string name, ulong size)
    {
        var file = Path.Combine(paths.Wal, "xlogtemp.0");
        return _archive.Fetch(name, cancellation, file) ?? (source.TryFetchUnarchived(name, size, file) ? file : null);
    }

    /// <summary>A restored clone that writes to the same archive may have begun a timeline of that number.</summary>
    private void CheckHistory(int timeline, TimelineHistory history)
    {
        if (timeline > 1 && _archive.FetchHistory(timeline, cancellation) is { } text
            && !WalText.HistoryOf(text, default).Ends.SkipLast(1)
                .SequenceEqual(history.Ends.TakeWhile(end => end.Timeline != timeline)))
            throw new IOException($"the archive has timeline {timeline} of another server: give each its own archive");
    }

    private void Install(string file, string name, ControlFile control)
    {
        if ((ulong)new FileInfo(file).Length != control.SegmentSize || !ArchiveQueue.IsIntact(file, name)
            || ArchiveQueue.IsForeign(file, control.System, name))
            throw new IOException($"{name} in the archive is damaged, or of another database");
        using (var segment = File.OpenHandle(file)) DurableFile.Sync(ChildProcess.NumberOf(segment), file);
        Disks.Rename(file, Path.Combine(paths.Wal, name));
        Disks.Sync(paths.Wal);
        new ArchiveQueue(paths).MarkDone([name]);
    }

    private void InstallHistory(int timeline)
    {
        var file = Path.Combine(paths.Wal, WalFolder.HistoryName(timeline));
        if (timeline == 1 || File.Exists(file)) return;
        if (source.HistoryFile(timeline) is { } text) ServerFiles.Keep(file, text);
        else new WalFolder(paths.Wal).SkipTimelines(timeline - 1, timeline + 1);
    }
}
