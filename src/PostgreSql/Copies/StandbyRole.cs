using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>Observes a standby: where its WAL ends, and whether that is final.</summary>
internal sealed class StandbyRole(ManagedServer server, WalFolder wal)
{
    private WalPosition _position;
    private bool _isFinal, _wasPaused;

    /// <param name="isApplied">See <see cref="ManagedServer.TryApply"/>.</param>
    public LocalCopy Observe(LocalCopy copy, bool isApplied)
    {
        var (replay, newest) = (Read(), wal.NewestTimeline);
        var hasMoved = replay.Lsn != _position.Lsn;
        _position = new(hasMoved && _position.Timeline != newest ? ReadTimeline() : _position.Timeline, replay.Lsn);
        var isDetached = isApplied && server.Upstream == "" && replay.Receiver == "";
        _isFinal = isDetached && ((_isFinal && !hasMoved) || HasEnded(replay));
        // The server pauses by itself when the primary has raised a limit.
        var hasRestarted = replay.IsPaused && !_wasPaused && server.TryRaiseLimits();
        _wasPaused = replay.IsPaused && !hasRestarted;
        if (_wasPaused && isDetached) server.Query("select pg_wal_replay_resume()");
        return copy with
        {
            Server = hasRestarted ? ServerState.Starting : ServerState.Standby, Position = _position,
            NewestTimeline = newest, IsFinal = _isFinal, IsStreaming = replay.Receiver == "streaming",
            Fault = replay.IsPaused ? "its replay is paused: restart it, or call pg_wal_replay_resume()" : copy.Fault,
        };
    }

    /// <summary>
    /// The startup process may go to sleep without the last WAL of a receiver that it has ended. What is left after
    /// another round is a part of a record.
    /// </summary>
    private bool HasEnded(Replay replay) => replay.Waiting != ""
        && (replay.Lsn >= replay.Received || SleepingProcess.HasLooped(replay.Waiting)) && Read() == replay;

    private Replay Read()
    {
        var row = server.Query("""
            select pg_last_wal_replay_lsn(), pg_last_wal_receive_lsn(), (select status from pg_stat_wal_receiver),
                (select pid from pg_stat_activity
                    where backend_type = 'startup' and wait_event = 'RecoveryRetrieveRetryInterval'),
                case when pg_is_in_recovery() then pg_is_wal_replay_paused() end
            """)[0];
        if (row[4] == "") throw new ServerEnded("the server was promoted, but not by the cluster");
        return new Replay(TimelineHistory.LsnOf(row[0]), TimelineHistory.LsnOf(row[1]), row[2], row[3], row[4] == "t");
    }

    /// <summary>No function of SQL gives the timeline of the last record that was replayed.</summary>
    private int ReadTimeline()
    {
        using var session = server.Connect(ManagedServer.Timeout, isForReplication: true);
        return ServerOptions.NumberOf(session.Query("IDENTIFY_SYSTEM")[0][1]) ?? 0;
    }

    /// <param name="Waiting">The startup process, if it has found no more WAL.</param>
    private sealed record Replay(ulong Lsn, ulong Received, string Receiver, string Waiting, bool IsPaused);
}
