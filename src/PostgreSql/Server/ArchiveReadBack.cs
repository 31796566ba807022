using System.Diagnostics;

namespace Ocf.PostgreSql;

/// <summary>
/// Verifies that a WAL segment is in the archive, if the server's archiver has first failed for it and then reported
/// success. That success may be false: with <c>archive-push-queue-max</c>, pgBackRest drops WAL when too much waits.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>When archiving a segment fails, <see cref="Observe"/> notes the segment as a suspect.</item>
/// <item>When a suspect no longer waits for the archiver, it gets a marker: an empty file with the segment's
/// name.</item>
/// <item><see cref="Advance"/> tries to fetch each marked segment from the archive, and deletes the marker if that
/// works. Otherwise <see cref="Fault"/> warns until a later fetch works, or the operator deletes the marker.</item>
/// </list>
/// </remarks>
internal sealed class ArchiveReadBack(ServerPaths paths)
{
    /// <summary>The limit on marker files. A failing archive would otherwise add one for each segment.</summary>
    private const int MaxMarkers = 8;

    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(30);

    private readonly string _markerFolder = paths.InAgentFolder("set-aside/wal-dropped");
    private readonly Stopwatch _sinceFetch = new();
    private readonly SortedSet<string> _suspects = new(StringComparer.Ordinal);

    /// <summary>The archiver's statistics at the last observation; null before the first.</summary>
    private (string FailureCount, string LastArchived)? _previous;

    /// <summary>The markers whose segments the last background fetch did not get.</summary>
    private string[] _missingMarkers = [];
    private Task<string[]>? _fetch;

    /// <summary>A warning if the archive lacks a segment; otherwise null.</summary>
    public string? Fault => Array.Find(_missingMarkers, File.Exists) is { } marker
        ? $"the archive lacks {Path.GetFileName(marker)} and perhaps more, although its command has reported success: "
            + $"fix the archive, take a new backup, and delete {_markerFolder}"
        : null;

    /// <summary>
    /// Processes the values of <c>pg_stat_archiver</c> on a primary, and creates a marker for each segment that failed
    /// and was later reported as archived.
    /// </summary>
    public void Observe(string failureCount, string lastFailed, string lastArchived, ulong segmentSize)
    {
        var queue = new ArchiveQueue(paths);
        // Ignore the first observation. The statistics outlast a restart, so they may show the failure of a segment
        // so old that the archive has rightly deleted it since.
        if (_previous is var (countBefore, archivedBefore) && failureCount != countBefore
            && WalFolder.IsSegment(lastFailed))
        {
            _suspects.Add(lastFailed);

            // Several segments may fail and be dropped between two observations, and only the last failure is visible.
            // So also suspect the preceding segment, if this server has archived it since the last observation.
            var precedingSegment = GetPreviousSegmentName(lastFailed, segmentSize);
            var timeline = precedingSegment[..8];
            var wasArchivingTimeline = archivedBefore.StartsWith(timeline, StringComparison.Ordinal);
            var isArchivedByThisServer = wasArchivingTimeline || queue.IsDone(precedingSegment);
            var isAfterLastObservation = string.CompareOrdinal(precedingSegment, archivedBefore) > 0;
            if (isArchivedByThisServer && isAfterLastObservation) _suspects.Add(precedingSegment);
        }

        _previous = (failureCount, lastArchived);

        // Mark each suspect that is not among the ReadyNames, the segments that still wait for the archiver.
        foreach (var name in _suspects.Except(queue.ReadyNames).ToList())
        {
            _suspects.Remove(name);
            if (ServerFiles.ListEntries(_markerFolder).Length >= MaxMarkers) continue;
            Directory.CreateDirectory(_markerFolder);
            ServerFiles.WriteIfChanged(Path.Combine(_markerFolder, name), text: "");
            _sinceFetch.Reset(); // Lets the next fetch start without a pause.
        }
    }

    /// <summary>
    /// Forgets the observed failures when the server stops, because the archive queue takes over its waiting segments.
    /// </summary>
    public void ForgetFailures()
    {
        _previous = null;
        _suspects.Clear();
    }

    /// <summary>
    /// Picks up the result of the last background fetch, and starts another for the remaining markers when it is due.
    /// </summary>
    public void Advance(ArchiveTool reader, CancellationToken cancellation)
    {
        if (_fetch is { IsCompleted: false }) return;
        if (_fetch is { IsCompletedSuccessfully: true }) _missingMarkers = _fetch.Result;
        _fetch = null;
        var isPausing = _sinceFetch.IsRunning && _sinceFetch.Elapsed < RetryPause;
        if (isPausing || ServerFiles.ListEntries(_markerFolder) is not [_, ..] markers) return;
        _sinceFetch.Restart();
        _fetch = Background.Run(() => markers.Order(StringComparer.Ordinal)
            .Where(each => !TryConfirm(each, reader, cancellation)).ToArray());
    }

    private static string GetPreviousSegmentName(string name, ulong segmentSize)
    {
        // A name has three groups of eight hexadecimal digits: the timeline, the upper 32 bits of the LSN, and the
        // segment's index within those 4 GB.
        var start = (WalText.ParseHex(name[8..16]) << 32) + WalText.ParseHex(name[16..]) * segmentSize;
        return name[..8] + WalFolder.GetSegmentSuffix(start - Math.Min(start, segmentSize), segmentSize);
    }

    /// <summary>Fetches the marker's segment from the archive, and deletes the marker if that works.</summary>
    private bool TryConfirm(string marker, ArchiveTool reader, CancellationToken cancellation)
    {
        if (reader.Fetch(Path.GetFileName(marker), cancellation, paths.InAgentFolder("read-back")) is not { } file)
            return false;
        File.Delete(file);
        File.Delete(marker);
        return true;
    }
}
