using System.Diagnostics;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>Observes a primary: its standbys, and from when on its rule is in force.</summary>
internal sealed class PrimaryRole(ManagedServer server, int timeline)
{
    private static readonly TimeSpan CheckpointDelay = TimeSpan.FromSeconds(1);

    private readonly Stopwatch _withoutCheckpoint = Stopwatch.StartNew();
    private ulong? _barrier;
    private bool _wasAlone;
    private int _overrides = server.Overrides;

    public void Apply(SyncRule rule)
    {
        _wasAlone |= server.Rule.IsAlone;
        (server.Rule, _barrier) = (rule, null);
    }

    /// <param name="isApplied">See <see cref="ManagedServer.TryApply"/>.</param>
    public LocalCopy Observe(LocalCopy copy, bool isApplied)
    {
        if (_overrides != server.Overrides) (_overrides, _barrier, _wasAlone) = (server.Overrides, null, true);
        var senders = server.Query($"""
            select application_name, flush_lsn, sync_priority > 0,
                state = 'streaming' and usename = '{ReplicationLogin.Role}' and flush_lsn <= sent_lsn, replay_lsn
            from pg_stat_replication
            """);
        var isInForce = _barrier is null && isApplied && (server.Rule.IsAlone || IsObeyedBy(senders));
        var flushed = TimelineHistory.LsnOf(server.Query("select pg_current_wal_flush_lsn()")[0][0]);
        if (isInForce) (_barrier, _wasAlone) = (flushed, false);
        if (_barrier is not null && _withoutCheckpoint.Elapsed > CheckpointDelay) HurryCheckpoint();
        var streams =
            from sender in senders
            let name = ServerSettings.CopyNamed(sender[0])
            where name is not null && sender[3] == "t"
            orderby name.Value.Node.Index
            select new WalStream(name.Value, TimelineHistory.LsnOf(sender[1]), TimelineHistory.LsnOf(sender[4]));
        return copy with
        {
            Server = ServerState.Primary, Position = new(timeline, flushed), NewestTimeline = timeline,
            Rule = server.Rule, Barrier = _barrier, Streams = [.. streams.Take(NodeSet.Capacity)],
        };
    }

    /// <summary>
    /// Version 15 cannot rewind a primary that is lost before its first checkpoint, which the server spreads over
    /// minutes. The standbys connect first.
    /// </summary>
    private void HurryCheckpoint()
    {
        _withoutCheckpoint.Reset();
        var session = server.Connect(ManagedServer.Timeout);
        _ = Background.Run(() => session.Query("checkpoint"), session.Dispose);
    }

    /// <summary>Each WAL sender reads the rule for itself, and releases commits by the old one until then.</summary>
    private bool IsObeyedBy(List<string[]> senders) =>
        senders.All(each => each[2] != "t" || server.Rule.Awaited.Select(ServerSettings.NameOf).Contains(each[0]))
        && (!_wasAlone || HasCheckpointerReloaded());

    /// <summary>
    /// No commit waits before the checkpointer has noted that there are synchronous standbys. The signal has woken it,
    /// and it reloads before it sleeps in either place again.
    /// </summary>
    private bool HasCheckpointerReloaded()
    {
        const string resting = "select pid from pg_stat_activity where backend_type = 'checkpointer' "
            + "and wait_event in ('CheckpointerMain', 'CheckpointWriteDelay')";
        return server.Query(resting) is [[var process]] && SleepingProcess.HasLooped(process)
            && server.Query(resting) is [_];
    }
}
