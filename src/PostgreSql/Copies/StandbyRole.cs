using System.Diagnostics;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Observes a standby: where its WAL ends, whether that end is final because no more WAL can arrive, and whether replay
/// makes progress. It uses a SQL session if there is one, which is cheaper, and otherwise inspects the files and
/// processes.
/// </summary>
/// <remarks>
/// A standby is "attached" while it has an upstream to stream from. An election compares the ends of the copies' WAL,
/// so it needs a detached standby, whose end no longer moves. The "backlog" is the WAL that the standby holds but has
/// not replayed yet. The "startup process" is the PostgreSQL process that replays WAL, and the "receiver" is the one
/// that streams WAL from the upstream. An LSN is a byte position in the WAL.
/// </remarks>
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

    /// <summary>Runs while replay stands still with a backlog, or while the final end of the WAL is awaited.</summary>
    private readonly Stopwatch _stallTimer = new();

    /// <summary>Runs while an attached standby neither streams nor replays.</summary>
    private readonly Stopwatch _idleTimer = new();

    /// <summary>
    /// The time since <see cref="CheckReceiverIsStreaming"/> last inspected the processes and the WAL.
    /// </summary>
    private readonly Stopwatch _sinceReceiverCheck = Stopwatch.StartNew();

    /// <summary>The final end of the WAL; null while more WAL may arrive.</summary>
    private WalEnd? _finalEnd = endAtStart;

    /// <summary>How far the WAL is known to reach. This is the position that the copy reports.</summary>
    private WalPosition _position = endAtStart?.Position ?? default;

    /// <summary>
    /// The WAL receiver that <see cref="CheckReceiverIsStreaming"/> last found; null if it found none.
    /// </summary>
    private ServerProcess? _receiver;

    /// <summary>The I/O counters of the startup process at the last check; null if they are unknown.</summary>
    private string? _lastIoCounters;

    /// <summary>The end of the replayed WAL at the last query.</summary>
    private ulong _lastReplayedLsn;

    private bool _isPausedByOperator, _wasAttached;

    /// <summary>
    /// The last result of <see cref="CheckReceiverIsStreaming"/>, which it repeats until the next check is due.
    /// </summary>
    private bool _isReceiving;

    public CopyDetails Details { get; private set; } = new();

    /// <summary>Returns the copy with the standby's current state, and updates <see cref="Details"/>.</summary>
    /// <param name="isFetching">Whether a job is adding WAL from the archive.</param>
    public LocalCopy Observe(LocalCopy copy, bool isFetching)
    {
        var isAttached = server.IsAttached;
        var replay = ReadReplay();
        // A query that blocks replay is cancelled after a detach, so restart the stall timer to allow for that.
        if (isAttached != _wasAttached) _stallTimer.Reset();
        _wasAttached = isAttached;

        // Work out where the WAL ends, and whether that end is final.
        var mayWalGrow = isAttached || isFetching;
        // A replay that has passed the supposedly final end proves that end wrong.
        var hasReplayedPastEnd = replay?.ReplayedLsn > _finalEnd?.Position.Lsn;
        if (mayWalGrow || hasReplayedPastEnd) _finalEnd = null;
        var hasReplayAdvanced = replay is not null && UpdateProgress(replay.ReplayedLsn);
        var isStreaming = isAttached && (replay?.IsStreaming ?? CheckReceiverIsStreaming());
        if (!mayWalGrow) _finalEnd ??= TryFinalizeWalEnd();
        _position = _finalEnd?.Position ?? _position;

        // Measure for how long replay has been stalled or idle.
        var (hasBacklog, isBusy, isReplayStalled) = InspectReplay(replay, isAttached, isStreaming, hasReplayAdvanced);
        var awaitsFinalEnd = !mayWalGrow && _finalEnd is null;
        TrackDuration(_stallTimer, awaitsFinalEnd || isReplayStalled);
        TrackDuration(_idleTimer, isAttached && !isStreaming && !isBusy);

        var newestTimeline = _wal.NewestTimeline;
        var history = _wal.ReadHistoryUpTo(_position);
        Details = new CopyDetails
        {
            History = history, StallDuration = _stallTimer.Elapsed, IdleDuration = _idleTimer.Elapsed,
            IsAttached = isAttached,
            // True if the newest history file belongs to a later timeline than any WAL does. The comparison is false
            // while the end is not final, because _finalEnd is then null.
            HasHistoryWithoutWal = newestTimeline > _finalEnd?.TargetTimeline,
        };
        var isPaused = HandlePause(replay);
        var isStuck = _stallTimer.Elapsed > StuckReplayTimeout;
        return copy with
        {
            Server = server.Sessions.IsOpen ? ServerState.Standby : ServerState.Starting, Position = _position,
            NewestTimeline = newestTimeline, Forks = history.LastForks, IsFinal = _finalEnd is not null,
            IsStreaming = isStreaming,
            // Whether a promotion would have to wait for replay. A short backlog is normal while WAL is streamed.
            IsReplaying = isAttached ? isStuck || HasLongBacklog(replay) : hasBacklog,
            Fault = DescribeReplayFault(isPaused, isStuck) ?? copy.Fault,
        };
    }

    /// <summary>Discards the cached end of the WAL, which may have grown since it was last observed.</summary>
    public void ForgetEnd() => _finalEnd = null;

    private static bool HasLongBacklog(ReplayStatus? replay) => replay?.ReceivedLsn > replay?.ReplayedLsn + LongBacklog;

    private static string? DescribeReplayFault(bool isPaused, bool isStuck)
    {
        if (isPaused) return "its replay is paused: restart it, or call pg_wal_replay_resume()";
        return isStuck ? "its replay stands still: end the query that holds it up, or restart it" : null;
    }

    /// <summary>Makes the stopwatch measure how long a condition has held without interruption.</summary>
    private static void TrackDuration(Stopwatch watch, bool doesConditionHold)
    {
        if (doesConditionHold) watch.Start();
        else watch.Reset();
    }

    /// <summary>
    /// Finds out whether there is WAL left to replay, whether the startup process is working, and whether it is
    /// stalled, that is, not working in spite of a backlog. Also wakes a startup process that has overlooked WAL.
    /// </summary>
    private (bool HasBacklog, bool IsBusy, bool IsStalled) InspectReplay(
        ReplayStatus? replay, bool isAttached, bool isStreaming, bool hasReplayAdvanced)
    {
        // Without a session the replay position is unknown, so assume a backlog until the process has been inspected.
        var hasBacklog = replay is null || replay.ReplayedLsn < GetAvailableWalEnd(replay);
        // The startup process is inspected only if replay may be stalled.
        var isHealthy = hasReplayAdvanced || (!hasBacklog && isStreaming);
        var startup = isHealthy ? null : FindStartupProcess(replay);
        var isOutOfWal = startup is { IsOutOfWal: true };
        var needsIoCheck = replay is null && !isOutOfWal;
        var isBusy = hasReplayAdvanced || startup is { IsBusy: true } || (needsIoCheck && HasDoneIo(startup));
        if (replay is null)
        {
            // Without a session, only a detached standby whose startup process still has WAL counts as behind.
            hasBacklog = !isAttached && !isOutOfWal;
        }
        else if (hasBacklog && isOutOfWal && _finalEnd is not null)
        {
            // Wake the startup process, which may have gone to sleep without the last WAL of its receiver.
            startup?.Signal(Postmaster.ReloadSignal);
        }

        // A startup process that a signal or a debugger has stopped would hold up a promotion just as a backlog does.
        hasBacklog |= startup is { IsStopped: true };
        var isStalled = hasBacklog && startup is not null && !isBusy;
        return (hasBacklog, isBusy, isStalled);
    }

    /// <summary>Returns the LSN up to which this standby has WAL that it could replay.</summary>
    private ulong GetAvailableWalEnd(ReplayStatus replay) =>
        _finalEnd?.Position.Lsn ?? Math.Max(replay.ReceivedLsn, _position.Lsn);

    /// <summary>Records how far the WAL is replayed, and advances the reported position to at least there.</summary>
    /// <returns>Whether the replay has moved.</returns>
    private bool UpdateProgress(ulong replayed)
    {
        if (replayed > _position.Lsn)
        {
            // No SQL function gives the timeline of the last replayed record, so read the WAL if it may have changed.
            if (_position.Timeline == _wal.NewestTimeline) _position = _position with { Lsn = replayed };
            else RefreshPosition();
        }

        var previous = _lastReplayedLsn;
        _lastReplayedLsn = replayed;
        return replayed != previous;
    }

    /// <summary>
    /// Whether the startup process has done I/O since the last check. Used when there is no session, because a
    /// throttled replay may be asleep at every check.
    /// </summary>
    private bool HasDoneIo(ServerProcess? startup)
    {
        var previous = _lastIoCounters;
        _lastIoCounters = startup?.IoCounters;
        return previous is not null && _lastIoCounters != previous;
    }

    private void RefreshPosition() => _position = WalEnd.Find(paths, _position)?.Position ?? _position;

    /// <summary>
    /// Whether the standby is streaming, judged without a session. A WAL receiver that is refused exits at once, so one
    /// that persists between two checks has a stream.
    /// </summary>
    private bool CheckReceiverIsStreaming()
    {
        if (_sinceReceiverCheck.Elapsed < WalReadInterval) return _isReceiving;
        var previous = _receiver;
        _receiver = server.Processes[ServerProcess.Receiver].FirstOrDefault();
        RefreshPosition();
        _sinceReceiverCheck.Restart();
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
        foreach (var receiver in processes[ServerProcess.Receiver]) receiver.Signal(Postmaster.TerminateSignal);
        _isReceiving = false;
        return processes.Contains(ServerProcess.Receiver) || !processes.Contains(ServerProcess.Startup)
            ? null
            : WalEnd.Find(paths, _position);
    }

    private ServerProcess? FindStartupProcess(ReplayStatus? replay) => replay?.StartupProcessId is { } id
        ? new ServerProcess(id)
        : server.Processes[ServerProcess.Startup].FirstOrDefault();

    /// <summary>Reacts to a paused replay, and returns whether an operator has paused it.</summary>
    private bool HandlePause(ReplayStatus? replay)
    {
        // The server also pauses by itself when the primary has raised a limit, such as max_connections. So at a new
        // pause, first try a restart with the raised limits. If no limit needs raising, the pause is an operator's.
        if (replay is not { IsPaused: true }) _isPausedByOperator = false;
        else if (!_isPausedByOperator) _isPausedByOperator = !server.TryRaiseLimits();

        // End an operator's pause once the standby is detached, because an election may be waiting for the replay.
        if (_isPausedByOperator && !server.IsAttached) server.Sessions.TryQuery("select pg_wal_replay_resume()");
        return _isPausedByOperator;
    }

    /// <summary>
    /// Queries the replay state; returns null if there is no session or the query fails. Avoids the view
    /// <c>pg_stat_activity</c>, which would wait for locks on shared catalogs.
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
}

/// <summary>What a query of <see cref="StandbyRole"/> shows about the replay of a standby.</summary>
/// <param name="ReplayedLsn">The end of the replayed WAL.</param>
/// <param name="ReceivedLsn">The end of the received WAL.</param>
/// <param name="StartupProcessId">The id of the startup process.</param>
internal sealed record ReplayStatus(
    ulong ReplayedLsn, ulong ReceivedLsn, bool IsStreaming, int? StartupProcessId, bool IsPaused);
