using System.Diagnostics;

namespace Ocf.PostgreSql;

/// <summary>
/// Reads a segment back from the archive if the server's archiver has failed for it and then reported success. That
/// success may be false: with <c>archive-push-queue-max</c>, pgBackRest drops WAL when too much of it waits. An empty
/// file with the segment's name remains until the archive gives that segment, or the operator deletes the file.
/// </summary>
internal sealed class ArchiveReadBack(ServerPaths paths)
{
    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(30);

    private readonly string _markers = paths.InHome("set-aside/wal-dropped");
    private readonly Stopwatch _sinceFetch = new();
    private string? _failureCount;
    private string? _failedSegment;
    private string? _missingMarker;
    private Task<string?>? _fetch;

    public string? Fault => File.Exists(_missingMarker)
        ? $"the archive lacks {Path.GetFileName(_missingMarker)}, although its command has reported success: fix the "
            + $"archive, take a new backup, and delete {_missingMarker}"
        : null;

    /// <summary>Takes the counter and the last failed file from <c>pg_stat_archiver</c> on a primary.</summary>
    public void Observe(string failureCount, string lastFailed)
    {
        // The statistics outlast a restart, so the first failure seen may be of a segment that has expired since.
        var hasFailed = _failureCount is not null && failureCount != _failureCount;
        _failureCount = failureCount;
        if (hasFailed && WalFolder.IsSegment(lastFailed)) _failedSegment ??= lastFailed;
        if (_failedSegment is not { } name || new ArchiveQueue(paths).Ready.Contains(name)) return;

        // One marker is enough to show a hole, and a failing archive would otherwise add one for each segment.
        if (ServerFiles.EntriesOf(_markers) is not []) return;
        Directory.CreateDirectory(_markers);
        ServerFiles.Keep(Path.Combine(_markers, name), "");
        _failedSegment = null;
        _sinceFetch.Reset();
    }

    /// <summary>The queue for the archive takes over the waiting segments of a server that stops.</summary>
    public void ForgetFailures()
    {
        _failureCount = null;
        _failedSegment = null;
    }

    public void Advance(ArchiveTool reader, CancellationToken cancellation)
    {
        if (_fetch is { IsCompleted: false }) return;
        if (_fetch is { IsCompletedSuccessfully: true }) _missingMarker = _fetch.Result;
        _fetch = null;
        var isPausing = _sinceFetch.IsRunning && _sinceFetch.Elapsed < RetryPause;
        if (isPausing || ServerFiles.EntriesOf(_markers) is not [var marker, ..]) return;
        _sinceFetch.Restart();
        _fetch = Background.Run(() => Fetch(marker, reader, cancellation));
    }

    /// <returns>The marker, if the archive does not give its segment.</returns>
    private string? Fetch(string marker, ArchiveTool reader, CancellationToken cancellation)
    {
        if (reader.Fetch(Path.GetFileName(marker), cancellation, paths.InHome("read-back")) is not { } file)
            return marker;
        File.Delete(file);
        File.Delete(marker);
        return null;
    }
}
