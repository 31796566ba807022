using System.Diagnostics;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Observes a running primary: which standbys stream from it, the WAL position from which its synchronous replication
/// rule is in force (the barrier), and whether its WAL flushes have stalled.
/// </summary>
/// <remarks>
/// The rule says for which standbys a commit waits; under a rule that is "alone", it waits for none. A new rule takes
/// effect only once the server's processes have reloaded it. The position flushed at that moment becomes the barrier:
/// every write that was acknowledged under an earlier rule lies before it.
/// </remarks>
internal sealed class PrimaryRole(ManagedServer server, TimelineHistory history)
{
    // The columns of a row in the query for WAL senders. A Boolean column reads "t" if it is true.
    private const int NameColumn = 0;
    private const int FlushedLsnColumn = 1;
    private const int IsSynchronousColumn = 2;
    // True if the sender streams to a copy that logged in with the replication role, and whose position is plausible.
    private const int IsStreamingCopyColumn = 3;
    private const int ReplayedLsnColumn = 4;

    private static readonly TimeSpan CheckpointDelay = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Measures the time since the role began. It is reset when the first checkpoint is requested, and then stays at
    /// zero, so that no second one is requested.
    /// </summary>
    private readonly Stopwatch _firstCheckpointTimer = Stopwatch.StartNew();
    private readonly Stopwatch _flushStallTimer = new();
    private ulong _lastFlushedLsn;

    /// <summary>Null until the current rule is known to be in force.</summary>
    private ulong? _barrier;

    /// <summary>Whether commits may have waited for no standby since the last barrier.</summary>
    private bool _mayHaveBeenAsynchronous;

    /// <summary>How often somebody else had changed the agent's settings, as of the last observation.</summary>
    private int _lastOverrideCount = server.OverrideCount;

    public CopyDetails Details => new() { StallDuration = _flushStallTimer.Elapsed };

    public void Apply(SyncRule rule)
    {
        _mayHaveBeenAsynchronous |= server.Rule.IsAlone;
        server.Rule = rule;
        _barrier = null;
    }

    /// <summary>
    /// Returns the report <paramref name="copy"/> with the primary's state filled in.
    /// <paramref name="areSettingsApplied"/> says whether the settings are written, and every server process has been
    /// signalled to reload them.
    /// </summary>
    public LocalCopy Observe(LocalCopy copy, bool areSettingsApplied)
    {
        // Somebody else has changed the agent's settings, so the rule may not have been in force meanwhile.
        if (_lastOverrideCount != server.OverrideCount)
        {
            _lastOverrideCount = server.OverrideCount;
            _barrier = null;
            _mayHaveBeenAsynchronous = true;
        }
        // Query the functions directly, because the view pg_stat_replication would wait for a lock on pg_authid.
        var senders = server.Query($"""
            select application_name, flush_lsn, sync_priority > 0,
                sender.state = 'streaming' and pg_get_userbyid(usesysid) = '{ReplicationLogin.Role}'
                    and flush_lsn <= sent_lsn,
                replay_lsn
            from pg_stat_get_wal_senders() sender join pg_stat_get_activity(null) using (pid)
            """);
        // Check the rule before reading the flushed position, because that position may become the barrier.
        var hasRuleTakenEffect =
            _barrier is null && areSettingsApplied && (server.Rule.IsAlone || IsRuleAppliedBy(senders));
        var flushed = ReadFlushedLsnAndTimeStall();
        var timeline = history.End.Timeline;
        if (hasRuleTakenEffect)
        {
            _barrier = flushed;
            _mayHaveBeenAsynchronous = false;
        }
        if (_barrier is not null && _firstCheckpointTimer.Elapsed > CheckpointDelay) RequestCheckpoint();

        var streams =
            from sender in senders
            let name = ServerSettings.ParseApplicationName(sender[NameColumn])
            where name is not null && sender[IsStreamingCopyColumn] == "t"
            orderby name.Value.Node.Index
            select new WalStream(
                name.Value, WalText.ParseLsn(sender[FlushedLsnColumn]), WalText.ParseLsn(sender[ReplayedLsnColumn]));
        var isFlushSlow = _flushStallTimer.Elapsed > PrimaryRules.SlowFlushThreshold;
        return copy with
        {
            Server = ServerState.Primary,
            Position = new(timeline, flushed),
            NewestTimeline = timeline,
            Rule = server.Rule,
            Barrier = _barrier,
            Streams = [.. streams.Take(NodeSet.Capacity)],
            IsFinal = false,
            Forks = history.LastForks,
            Fault = isFlushSlow ? "a write to its disk hangs, so commits wait" : copy.Fault,
        };
    }

    /// <summary>
    /// Returns the flushed WAL position, and times stalls. The server counts as stalled while that position does not
    /// advance and some process is in a WAL write at every check. Unflushed WAL alone proves nothing, because an open
    /// transaction's WAL may stay in memory.
    /// </summary>
    private ulong ReadFlushedLsnAndTimeStall()
    {
        var row = server.Query("""
            select pg_current_wal_flush_lsn(), exists (select from pg_stat_get_activity(null)
                where lower(wait_event) in ('walwrite', 'walsync', 'walinitwrite', 'walinitsync'))
            """)[0];
        var flushed = WalText.ParseLsn(row[0]);
        var isWritingWal = row[1] == "t";
        if (flushed == _lastFlushedLsn && isWritingWal) _flushStallTimer.Start();
        else _flushStallTimer.Reset();
        _lastFlushedLsn = flushed;
        return flushed;
    }

    /// <summary>
    /// Requests an immediate checkpoint, after the standbys have had time to connect. Version 15 cannot rewind a
    /// primary that is lost before its first checkpoint, which the server would otherwise spread over minutes.
    /// </summary>
    private void RequestCheckpoint()
    {
        _firstCheckpointTimer.Reset();
        _ = Background.Run(() =>
        {
            using var session = server.Sessions.Connect(ManagedServer.Timeout);
            session.Query("checkpoint");
        });
    }

    /// <summary>
    /// Whether all WAL senders apply the current rule. Each sender reloads the rule on its own, and until then releases
    /// commits by the old one.
    /// </summary>
    private bool IsRuleAppliedBy(List<string[]> senders)
    {
        var synchronousNames =
            senders.Where(sender => sender[IsSynchronousColumn] == "t").Select(sender => sender[NameColumn]);
        var areAllAwaited = synchronousNames.All(
            name => server.Rule.Awaited.Select(ServerSettings.GetApplicationName).Contains(name));
        return areAllAwaited && (!_mayHaveBeenAsynchronous || HasCheckpointerReloaded());
    }

    /// <summary>
    /// Whether the checkpointer has reloaded the configuration. Commits do not wait for synchronous standbys until it
    /// has. The reload signal has woken it, so it has reloaded once it sleeps again in either of its two wait events.
    /// </summary>
    private bool HasCheckpointerReloaded()
    {
        const string sleepingCheckpointer =
            "select pid from pg_stat_get_activity(null) where backend_type = 'checkpointer' "
                + "and wait_event in ('CheckpointerMain', 'CheckpointWriteDelay')";
        if (server.Query(sleepingCheckpointer) is not [[var process]]
            || ServerOptions.ParseNumber(process) is not { } id) return false;
        // The reported wait event may date from before the signal. So make the process go through its main loop once,
        // and then check again.
        return new ServerProcess(id).TryForceMainLoopPass() && server.Query(sleepingCheckpointer) is [_];
    }
}
