using System.Diagnostics;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Observes a standby: where its WAL ends, whether that end is final because no more WAL can arrive, and whether replay
/// makes progress. It uses a SQL session if there is one, which is cheaper, and otherwise inspects the files and
/// processes.
/// </summary>
/// <param name="endAtStart">
/// The end of the WAL on disk when the server started; null if it was started with an upstream to stream from.
/// </param>
internal sealed class StandbyRole(ServerPaths paths, ManagedServer server, WalEnd? endAtStart)
{
    /// <summary>A streaming standby with more bytes of WAL left to replay would be slow to promote.</summary>
    private const ulong LongBacklog = 256 << 20;

    /// <summary>The time after which replay counts as stuck. By default a query may hold it up for 30 s.</summary>
    private static readonly TimeSpan StuckReplayTimeout = TimeSpan.FromSeconds(40);

    private static readonly TimeSpan WalReadInterval = TimeSpan.FromSeconds(1);

    private readonly WalFolder _wal = new(paths.Wal);
    private readonly Stopwatch _stall = new(), _silence = new(), _sinceRead = Stopwatch.StartNew();

    /// <summary>The final end of the WAL; null while more WAL may arrive.</summary>
    private WalEnd? _finalEnd = endAtStart;

    private WalPosition _position = endAtStart?.Position ?? default;
    private ServerProcess? _receiver;
    private string? _traffic;
    private ulong _replayed;
    private bool _wasPaused, _wasAttached, _isReceiving;

    public CopyDetails Details { get; private set; } = new();

    /// <summary>Returns the copy with the standby's current state, and updates <see cref="Details"/>.</summary>
    /// <param name="isFetching">Whether a job is adding WAL from the archive.</param>
    public LocalCopy Observe(LocalCopy copy, bool isFetching)
    {
        var isAttached = server.IsAttached;
        var replay = ReadReplay();
        // A query that blocks replay is cancelled after a detach, so restart the stall timer to allow for that.
        if (isAttached != _wasAttached) _stall.Reset();
        _wasAttached = isAttached;
        var mayWalGrow = isAttached || isFetching;
        if (mayWalGrow || replay?.Lsn > _finalEnd?.Position.Lsn) _finalEnd = null;
        var hasMoved = replay is not null && UpdateProgress(replay.Lsn);
        var isStreaming = isAttached && (replay?.IsStreaming ?? IsReceiving());
        if (!mayWalGrow) _finalEnd ??= TryFinalizeWalEnd();
        _position = _finalEnd?.Position ?? _position;

        var hasBacklog =
            replay is null || replay.Lsn < (_finalEnd?.Position.Lsn ?? Math.Max(replay.Received, _position.Lsn));
        // The startup process is inspected only if replay may be stalled.
        var isHealthy = hasMoved || (!hasBacklog && isStreaming);
        var startup = isHealthy ? null : FindStartupProcess(replay);
        var isOutOfWal = startup is { IsOutOfWal: true };
        var isBusy = hasMoved || startup is { IsBusy: true } || (replay is null && !isOutOfWal && HasDoneIo(startup));
        if (replay is null)
        {
            hasBacklog = !isAttached && !isOutOfWal;
        }
        else if (hasBacklog && isOutOfWal && _finalEnd is not null)
        {
            // Wake the startup process, which may have gone to sleep without the last WAL of its receiver.
            startup?.Signal(Postmaster.Reload);
        }

        hasBacklog |= startup is { IsStopped: true };
        var awaitsFinalEnd = !mayWalGrow && _finalEnd is null;
        var isReplayStalled = hasBacklog && startup is not null && !isBusy;
        TrackDuration(_stall, awaitsFinalEnd || isReplayStalled);
        TrackDuration(_silence, isAttached && !isStreaming && !isBusy);

        var newest = _wal.NewestTimeline;
        var history = _wal.ReadHistoryUpTo(_position);
        Details = new CopyDetails
        {
            History = history, StallDuration = _stall.Elapsed, IdleDuration = _silence.Elapsed, IsAttached = isAttached,
            HasHistoryWithoutWal = newest > _finalEnd?.TargetTimeline,
        };
        var isPaused = IsPaused(replay);
        var isStuck = _stall.Elapsed > StuckReplayTimeout;
        return copy with
        {
            Server = server.Sessions.IsOpen ? ServerState.Standby : ServerState.Starting, Position = _position,
            NewestTimeline = newest, Forks = history.LastForks, IsFinal = _finalEnd is not null,
            IsStreaming = isStreaming,
            IsReplaying = isAttached ? isStuck || HasLongBacklog(replay) : hasBacklog,
            Fault = DescribeReplayFault(isPaused, isStuck) ?? copy.Fault,
        };
    }

    /// <summary>Discards the cached end of the WAL, which may have grown since it was last observed.</summary>
    public void ForgetEnd() => _finalEnd = null;

    private static bool HasLongBacklog(ReplayStatus? replay) => replay?.Received > replay?.Lsn + LongBacklog;

    private static string? DescribeReplayFault(bool isPaused, bool isStuck)
    {
        if (isPaused) return "its replay is paused: restart it, or call pg_wal_replay_resume()";
        return isStuck ? "its replay stands still: end the query that holds it up, or restart it" : null;
    }

    /// <summary>Makes the stopwatch measure how long a condition has held without interruption.</summary>
    private static void TrackDuration(Stopwatch watch, bool isOn)
    {
        if (isOn) watch.Start();
        else watch.Reset();
    }

    /// <returns>Whether the replay has moved.</returns>
    private bool UpdateProgress(ulong replayed)
    {
        if (replayed > _position.Lsn)
        {
            // No SQL function gives the timeline of the last replayed record, so read the WAL if it may have changed.
            if (_position.Timeline == _wal.NewestTimeline) _position = _position with { Lsn = replayed };
            else RefreshPosition();
        }

        var previous = _replayed;
        _replayed = replayed;
        return replayed != previous;
    }

    /// <summary>
    /// Whether the startup process has done I/O since the last check. Used when there is no session, because a
    /// throttled replay may be asleep at every check.
    /// </summary>
    private bool HasDoneIo(ServerProcess? startup)
    {
        var previous = _traffic;
        _traffic = startup?.IoCounters;
        return previous is not null && _traffic != previous;
    }

    private void RefreshPosition() => _position = WalEnd.Find(paths, _position)?.Position ?? _position;

    /// <summary>
    /// Whether the standby is streaming, judged without a session. A WAL receiver that is refused exits at once, so one
    /// that persists between two checks has a stream.
    /// </summary>
    private bool IsReceiving()
    {
        if (_sinceRead.Elapsed < WalReadInterval) return _isReceiving;
        var previous = _receiver;
        _receiver = server.Processes[ServerProcess.Receiver].FirstOrDefault();
        RefreshPosition();
        _sinceRead.Restart();
        _isReceiving = _receiver is not null && _receiver == previous;
        return _isReceiving;
    }

    /// <summary>
    /// Terminates the WAL receivers, and returns the final end of the WAL once none is left; otherwise null. The detach
    /// has removed the password, so no new receiver can connect. The startup process must be visible, as proof that a
    /// receiver would be visible too.
    /// </summary>
    private WalEnd? TryFinalizeWalEnd()
    {
        var processes = server.Processes;
        foreach (var receiver in processes[ServerProcess.Receiver]) receiver.Signal(Postmaster.Terminate);
        _isReceiving = false;
        return processes.Contains(ServerProcess.Receiver) || !processes.Contains(ServerProcess.Startup)
            ? null
            : WalEnd.Find(paths, _position);
    }

    private ServerProcess? FindStartupProcess(ReplayStatus? replay) => replay?.Startup is { } id
        ? new ServerProcess(id)
        : server.Processes[ServerProcess.Startup].FirstOrDefault();

    /// <summary>
    /// Whether an operator has paused replay. The server also pauses by itself when the primary has raised a limit;
    /// then the limit is raised here too. An operator's pause is ended once the standby is detached, because an
    /// election may wait for the replay.
    /// </summary>
    private bool IsPaused(ReplayStatus? replay)
    {
        _wasPaused = replay is { IsPaused: true } && (_wasPaused || !server.TryRaiseLimits());
        if (_wasPaused && !server.IsAttached) server.Sessions.TryQuery("select pg_wal_replay_resume()");
        return _wasPaused;
    }

    /// <summary>
    /// Queries the replay state. Avoids the view <c>pg_stat_activity</c>, which would wait for locks on shared
    /// catalogs.
    /// </summary>
    private ReplayStatus? ReadReplay()
    {
        var rows = server.Sessions.TryQuery("""
            select pg_last_wal_replay_lsn(), pg_last_wal_receive_lsn(), (select status from pg_stat_wal_receiver),
                (select pid from pg_stat_get_activity(null) where backend_type = 'startup'),
                case when pg_is_in_recovery() then pg_is_wal_replay_paused() end
            """);
        if (rows is not [var row]) return null;
        // The last column is null, and so empty, on a server that is not in recovery.
        if (row[4] == "") throw new ServerEnded("the server was promoted, but not by the cluster");
        return new ReplayStatus(
            WalText.ParseLsn(row[0]), WalText.ParseLsn(row[1]), row[2] == "streaming",
            ServerOptions.ParseNumber(row[3]),
            row[4] == "t");
    }

    /// <param name="Lsn">The end of the replayed WAL.</param>
    /// <param name="Received">The end of the received WAL.</param>
    /// <param name="Startup">The id of the startup process.</param>
    private sealed record ReplayStatus(ulong Lsn, ulong Received, bool IsStreaming, int? Startup, bool IsPaused);
}
