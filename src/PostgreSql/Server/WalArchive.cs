using System.Diagnostics;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>Keeps the operator's archive of PostgreSQL's write-ahead log (WAL) free of gaps across failovers.</summary>
/// <remarks>
/// A server archives only the WAL that it has written since its promotion. The agent closes the gap:
/// <list type="number">
/// <item>The primary publishes the range of files that it has archived. All copies retain the later WAL.</item>
/// <item>After a failover, the new primary "inherits" the files after that range: it puts them in the agent's own
/// <see cref="ArchiveQueue"/>. This queue is separate from the "ready" files of the server's archiver.</item>
/// <item>A "pass" (<see cref="ArchivePass"/>) runs in the background, and archives the files of that queue.</item>
/// <item>A previous primary that returns as a standby archives the files that its successors lacked.</item>
/// </list>
/// <para>
/// The previous primary may have archived an inherited file already, and many archive commands refuse to overwrite. So
/// a file that keeps failing while others succeed counts as "refused", and the archive is presumed to have it.
/// </para>
/// <para>
/// WAL file names sort in the order in which the files are written. The archived range ends at <c>To</c>, the first
/// name that is not archived, so <c>range.EndsBefore(name)</c> means that this file may still need archiving.
/// </para>
/// </remarks>
internal sealed class WalArchive(ServerPaths paths) : IDisposable
{
    /// <summary>
    /// How often a file must fail to count as refused. A failure counts only if the server's own archiver has archived
    /// some other file since the previous one, which shows that the archive works.
    /// </summary>
    private const int RefusalThreshold = 3;

    /// <summary>
    /// How long files may wait without a warning. Some wait after every failover, which needs no operator.
    /// </summary>
    private static readonly TimeSpan WarningDelay = TimeSpan.FromSeconds(30);

    /// <summary>An archive command that has neither failed nor succeeded for this long counts as hung.</summary>
    private static readonly TimeSpan HangTimeout = TimeSpan.FromMinutes(2);

    private readonly ArchiveQueue _queue = new(paths);

    /// <summary>Verifies that segments whose archiving has failed can later be fetched from the archive.</summary>
    private readonly ArchiveReadBack _readBack = new(paths);

    /// <summary>Runs while the queue has files.</summary>
    private readonly Stopwatch _sinceQueueNonEmpty = new();

    /// <summary>The time since the oldest file that waits for the server's archiver has changed.</summary>
    private readonly Stopwatch _sinceOldestChanged = new();

    /// <summary>
    /// For each inherited file that keeps failing: the server's count of archived files at each of those failures.
    /// Failures at the same count collapse, so the size of the set is what <see cref="RefusalThreshold"/> limits.
    /// </summary>
    private readonly Dictionary<string, HashSet<string>> _suspectedRefusals = [];

    private CancellationTokenSource? _cancellation;

    /// <summary>The background pass that archives the queued files. Its result lists the failed files.</summary>
    private Task<List<string>>? _pass;

    /// <summary>The state of the server's archiver when the last pass started.</summary>
    private ArchiverStatus? _archiverAtPassStart;

    /// <summary>The warning that the last pass has left; null if it had no failure.</summary>
    private string? _passWarning;

    /// <summary>The timeline for which this primary has set up <c>Range</c>; zero on a standby.</summary>
    private int _rangeTimeline;

    /// <summary>The oldest waiting file, and the archiver's failure count when it became the oldest.</summary>
    private (string? Name, string Failures) _oldestWaitingFile;

    /// <summary>The number of files that wait for a stuck archiver; see <see cref="ServerFacts.Unarchived"/>.</summary>
    public int UnarchivedCount { get; private set; }

    /// <summary>The range that a primary publishes; null if it has no archive, or if each copy has its own.</summary>
    public ArchivedRange? Range { get; private set; }

    /// <summary>The WAL position from which the replication slots must keep the WAL, as it is not archived.</summary>
    public ulong RetainFromLsn { get; private set; }

    /// <summary>A warning about the archive for the status; null if there is none.</summary>
    public string? Warning => DescribeWaitingFiles() ?? DescribeRefusedFile() ?? _readBack.Fault;

    /// <summary>
    /// Does one round of archive upkeep: updates the archived range, and starts a pass over the queue if files are
    /// waiting.
    /// </summary>
    /// <param name="published">The archived range that the last primary has published, as text.</param>
    /// <param name="archiveReader">Null if the agent has no command that reads the archive.</param>
    public void Advance(
        Func<string, List<string[]>> query, LocalCopy localCopy, string published, ArchiveTool? archiveReader)
    {
        var isPrimary = localCopy.Server == ServerState.Primary;
        if (_queue.IsEmpty) _sinceQueueNonEmpty.Reset();
        else _sinceQueueNonEmpty.Start();
        if (archiveReader is not null) _readBack.Advance(archiveReader, EnsureCancellationToken());

        // A standby has work only if files are queued. It must also stream from the primary first, because until then
        // it cannot tell which of its WAL the new timeline has abandoned.
        if (!isPrimary && (!localCopy.IsStreaming || _queue.IsEmpty)) return;

        // Check the server's own archiver.
        var archiver = ArchiverStatus.Read(query);
        var isArchivingPrimary = isPrimary && archiver.Mode != "off";
        UnarchivedCount = isArchivingPrimary ? CountStuckFiles(archiver) : 0;
        if (isPrimary && archiveReader is not null)
            _readBack.Observe(archiver.Failures, archiver.LastFailed, archiver.LastArchived, archiver.SegmentSize);

        // A standby adopts the published range in each round, and a primary once after its promotion.
        var history = new WalFolder(paths.Wal).ReadHistoryUpTo(new(localCopy.NewestTimeline, ulong.MaxValue));
        var isNewTimeline = _rangeTimeline != localCopy.NewestTimeline;
        if (!isPrimary || isNewTimeline)
        {
            ResetRange(published, archiver, history, isPrimary);
            _rangeTimeline = isPrimary ? localCopy.NewestTimeline : 0;
        }

        // Collect the result of a finished pass, and extend the range over the files that are archived now.
        if (_pass is { IsCompleted: true } finishedPass)
            EndPass(finishedPass, archiver, canReadArchive: archiveReader is not null);
        if (isPrimary && Range is { } range)
            Range = ExtendRange(range, history, localCopy.Position, archiver.SegmentSize);
        RetainFromLsn = Range?.EndLsn(archiver.SegmentSize) ?? ulong.MaxValue;
        if (_pass is not null || _queue.IsEmpty) return;

        // A suspected refusal is confirmed only while other files are archived, and an idle server archives none. So
        // force a segment switch, which gives the server a file to archive.
        var needsSegmentSwitch =
            isPrimary && Range is not null && _queue.ReadyNames is [] && HasUnconfirmedRefusal(archiver);
        if (needsSegmentSwitch)
            query("begin; select pg_current_xact_id(); commit; select pg_switch_wal()");

        // Start the next pass.
        var pass = new ArchivePass(paths, history, archiver.SegmentSize, Range, archiver.Command, isArchivingPrimary)
        {
            System = localCopy.System, Archive = archiveReader,
        };
        var cancellation = EnsureCancellationToken();
        _pass = Background.Run(() => pass.Run(cancellation));
        _archiverAtPassStart = archiver;
    }

    /// <summary>
    /// Starts from the published range, on a standby or on a primary that has just been promoted. Such a primary also
    /// queues the files that its predecessor has not archived.
    /// </summary>
    private void ResetRange(string published, ArchiverStatus archiver, TimelineHistory history, bool isPrimary)
    {
        // Only archive_mode "on" has a range. With "always", each copy archives for itself.
        var hasSharedArchive = archiver.Mode == "on";
        Range = hasSharedArchive ? ArchivedRange.Parse(published) : null;
        if (!isPrimary || !hasSharedArchive) return;
        Range = InheritUnarchivedFiles(history, archiver.SegmentSize);
        HandleUnmarkedSegments(history, archiver.SegmentSize);
    }

    /// <summary>Cancels the running archive command. The next <see cref="Advance"/> starts over.</summary>
    public void Dispose()
    {
        _cancellation?.Cancel();
        _cancellation?.Dispose();
        _cancellation = null;
        _passWarning = null;
        _suspectedRefusals.Clear();
        _readBack.ForgetFailures();
        _sinceQueueNonEmpty.Reset();
        _oldestWaitingFile = default;
        UnarchivedCount = 0;
    }

    private CancellationToken EnsureCancellationToken()
    {
        _cancellation ??= new();
        return _cancellation.Token;
    }

    /// <summary>
    /// Whether a suspected file would stay below the threshold even if it failed in the next pass, so that the server
    /// must archive another file before the refusal can be confirmed.
    /// </summary>
    private bool HasUnconfirmedRefusal(ArchiverStatus archiver) =>
        _suspectedRefusals.Values.Any(each => each.Union([archiver.Successes]).Count() < RefusalThreshold);

    /// <summary>Returns a warning if files have waited in the agent's queue for too long, and otherwise null.</summary>
    private string? DescribeWaitingFiles() =>
        _sinceQueueNonEmpty.Elapsed > WarningDelay && _queue.Files is [var first, ..]
            ? _passWarning ?? $"WAL waits for the archive, from {first} on: see to the archiving of the primary"
            : null;

    private string? DescribeRefusedFile() => ServerFiles.ListEntries(_queue.RefusedFolder) is [var file, ..]
        ? $"the archive has refused {file}, and may lack it: "
            + "archive that file unless it has an equal one, and delete it"
        : null;

    /// <summary>
    /// Returns the number of waiting files if the server's archiver is stuck, and otherwise zero. It archives in order,
    /// so it is stuck while the oldest waiting file stays the same.
    /// </summary>
    private int CountStuckFiles(ArchiverStatus archiver)
    {
        var ready = _queue.ReadyNames;
        var oldest = ready.Order(StringComparer.Ordinal).FirstOrDefault();
        if (oldest != _oldestWaitingFile.Name)
        {
            _sinceOldestChanged.Restart();
            _oldestWaitingFile = (oldest, archiver.Failures);
        }

        var hasFailed = archiver.Failures != _oldestWaitingFile.Failures;
        var timeout = hasFailed ? WarningDelay : HangTimeout;
        return _sinceOldestChanged.Elapsed > timeout ? ready.Length : 0;
    }

    /// <summary>
    /// Queues the files that the previous primary has not reported as archived, as far back as this copy has them.
    /// </summary>
    /// <returns>The range that this primary continues from.</returns>
    private ArchivedRange InheritUnarchivedFiles(TimelineHistory history, ulong segmentSize)
    {
        // The history file is the first file of the present timeline. An empty range begins and ends there.
        var historyFile = WalFolder.HistoryName(history.End.Timeline);
        var queued = _queue.Files.Select(Path.GetFileName).ToHashSet();
        // These are the files from before the present timeline, newest first.
        var earlierFiles = ArchivedRange.ListFilesOfEarlierTimelines(history, segmentSize);
        if (Range is not { } publishedRange || !EndsOnEarlierTimeline(publishedRange))
        {
            // Nothing shows what is archived, so go back to the first segment that is missing or marked as done. That
            // includes segments without any status, which a crash can leave.
            _queue.EnqueueInherited(
                earlierFiles.Where(WalFolder.IsSegment).TakeWhile(each => HasFile(each) && !_queue.IsDone(each)));
            return new ArchivedRange(historyFile, historyFile, Refused: []);
        }

        // Go back until a file is in the published range, or this copy lacks it. In the first case there is no gap.
        var inherited = earlierFiles.TakeWhile(each => publishedRange.EndsBefore(each) && HasFile(each)).ToList();
        _queue.EnqueueInherited(inherited);
        if (earlierFiles.ElementAtOrDefault(inherited.Count) is not { } firstNotInherited) return publishedRange;
        var hasGap = publishedRange.EndsBefore(firstNotInherited);
        if (!hasGap) return publishedRange;

        // This copy lacks a file that is not archived either, so a new range starts after the gap.
        ServerLog.Write(
            $"the archive may lack the WAL from {publishedRange.To} to {firstNotInherited} until a former "
            + $"primary returns");
        var rangeStart = inherited.LastOrDefault(historyFile);
        return new ArchivedRange(rangeStart, rangeStart, Refused: []);

        // The published range is usable only if it ends on an earlier timeline of this history. The first eight digits
        // of a WAL file's name are its timeline.
        bool EndsOnEarlierTimeline(ArchivedRange range) =>
            history.Ends.SkipLast(1).Any(each => range.To[..8] == $"{each.Timeline:X8}");

        bool HasFile(string name)
        {
            if (queued.Contains(name)) return true;
            var file = Path.Combine(paths.Wal, name);
            return File.Exists(file) && ArchiveQueue.IsIntact(file);
        }
    }

    /// <summary>
    /// Queues, or marks as done, the segments of earlier timelines that have no archive status, such as the last one of
    /// a broken stream. Otherwise a checkpoint would hand them to the server's archiver. Such a file differs from the
    /// archived one after its last record, so the archive would refuse it, and that would block all later WAL forever.
    /// </summary>
    private void HandleUnmarkedSegments(TimelineHistory history, ulong segmentSize)
    {
        var earlier = ServerFiles.ListEntries(paths.Wal).Where(each => IsEarlierAndNotDone(Path.GetFileName(each)));
        var byNeed = earlier.ToLookup(NeedsArchiving, each => Path.GetFileName(each));
        var needed = byNeed[true];
        var unneeded = byNeed[false];
        _queue.EnqueueInherited(needed);

        // Hide them all from the server's archiver, except the needed ones that already wait for it.
        _queue.MarkDone([.. unneeded, .. needed.Except(_queue.ReadyNames)]);

        bool IsEarlierAndNotDone(string name) =>
            WalFolder.IsSegment(name) && WalText.ParseHex(name[..8]) < (ulong)history.End.Timeline
                && !_queue.IsDone(name);

        bool NeedsArchiving(string file) =>
            ArchivedRange.BelongsToHistory(history, segmentSize, Path.GetFileName(file)) && ArchiveQueue.IsIntact(file);
    }

    /// <summary>Advances the end of the range to the first file that is not archived yet.</summary>
    /// <param name="flushed">
    /// The flushed position. It was read before the archive statuses, so each segment that ends before it has a status.
    /// </param>
    private ArchivedRange ExtendRange(
        ArchivedRange range, TimelineHistory history, WalPosition flushed, ulong segmentSize)
    {
        var newlyRefused = _suspectedRefusals.Keys.Where(name => _suspectedRefusals[name].Count >= RefusalThreshold);
        string[] refused = [.. range.Refused.Union(newlyRefused)];
        // A refused file counts as archived, so it does not hold the range back.
        var waiting = _queue.Files.Select(each => Path.GetFileName(each)).Except(refused).Concat(_queue.ReadyNames);
        var waitingAfterRange = waiting
            .Where(each => range.EndsBefore(each) && ArchivedRange.BelongsToHistory(history, segmentSize, each));
        var currentSegment = ArchivedRange.GetSegmentName(flushed, segmentSize);
        var firstUnarchived = waitingAfterRange.Append(currentSegment).Order(StringComparer.Ordinal).First();
        return range with { To = firstUnarchived, Refused = refused };
    }

    /// <summary>
    /// Evaluates a finished pass, and counts the refusals of inherited files. The previous primary may have archived a
    /// file after its last report, and many commands refuse to overwrite. The sign of this is that the file keeps
    /// failing while the server archives others without failure. If the archive can be read, a pass compares the file
    /// instead, and nothing is presumed.
    /// </summary>
    private void EndPass(Task<List<string>> pass, ArchiverStatus archiver, bool canReadArchive)
    {
        var failed = pass.IsCompletedSuccessfully ? pass.Result : [];
        _pass = null;
        var exception = pass.Exception?.InnerException;
        if (exception is not null and not OperationCanceledException) _passWarning = exception.Message;
        else _passWarning = failed is [var firstFile, ..] ? DescribeFailedFile(firstFile, archiver) : null;
        var suspected = failed.Where(_queue.IsInherited).Select(each => Path.GetFileName(each)).ToList();
        // If the server's own archiver has failed too, the archive itself is at fault, and no file is suspected.
        if (canReadArchive || _archiverAtPassStart?.Failures != archiver.Failures) suspected.Clear();
        foreach (var name in _suspectedRefusals.Keys.Except(suspected).ToList()) _suspectedRefusals.Remove(name);
        // Note for each suspected file how many files the server had archived when it failed this time.
        var archivedCount = _archiverAtPassStart?.Successes ?? "";
        foreach (var name in suspected)
            _suspectedRefusals[name] = [.. _suspectedRefusals.GetValueOrDefault(name, []), archivedCount];
    }

    private static string DescribeFailedFile(string file, ArchiverStatus archiver)
    {
        if (archiver.Command == "")
            return $"WAL waits in {Path.GetDirectoryName(file)} without an archive_command: archive it, and delete it";
        return $"archive_command fails for {file}: fix that, or delete this file if the archive "
            + "has an equal one";
    }

    /// <summary>
    /// The settings and counters of the server's own archiver. The mode is <c>archive_mode</c>. The command is empty if
    /// archiving is off or uses a library. The counters stay text, because they are only compared for equality.
    /// </summary>
    private sealed record ArchiverStatus(
        string Mode, string Command, ulong SegmentSize, string Successes, string Failures, string LastFailed,
        string LastArchived)
    {
        public static ArchiverStatus Read(Func<string, List<string[]>> query)
        {
            var row = query("""
                select mode, case when mode <> 'off' and current_setting('archive_library') = ''
                        then current_setting('archive_command') end,
                    pg_size_bytes(current_setting('wal_segment_size')), archived_count, failed_count, last_failed_wal,
                    last_archived_wal
                from pg_stat_get_archiver(), current_setting('archive_mode') mode
                """)[0];
            var segmentSize = (ulong)(ServerOptions.ParseNumber(row[2]) ?? 1);
            return new ArchiverStatus(row[0], row[1], segmentSize, row[3], row[4], row[5], row[6]);
        }
    }
}
