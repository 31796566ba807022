using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// The data directory and the PostgreSQL server of one node. MODEL: a primary writes once a millisecond, whether or not
/// it can acknowledge. A standby flushes a few writes later, shows too little until it has replayed, and takes a broken
/// stream for alive until a timeout. A new rule takes effect late. A job that is interrupted leaves useless data.
/// </summary>
internal sealed class SimServer(SimReplication all, NodeId node, Dice dice)
{
    /// <summary>A slot keeps so many writes.</summary>
    private const int KeptWrites = 45_000;

    private const int StreamTimeoutMs = 10_000;

    /// <summary>A standby that catches up receives so many writes in a millisecond.</summary>
    private const int Speed = 50;

    // By standby: what its sender shows, and when it last received something.
    private readonly SortedDictionary<int, (WalStream Stream, long AtMs)> _senders = [];
    private LocalCopy _shown = LocalCopy.Empty;
    private SyncRule _rule = SyncRule.Never;
    private SimServer? _source;
    private long _oldest;
    private long _lag;
    private long _unreplayed;
    private long _readyAtMs, _replayedAtMs, _connectsAtMs, _ruleAtMs, _jobEndsAtMs, _streamEndsAtMs;

    /// <summary>Null unless the data is whole.</summary>
    public SimWal? Wal { get; private set; }

    public CopyName Name => new(node, _shown.Id);

    public bool IsPrimary => _shown.Server == ServerState.Primary;

    public bool IsRepairing => _shown.Job != CopyJob.None;

    /// <summary>It receives from a primary, and has caught up.</summary>
    public bool IsStreaming => _source is { IsPrimary: true } && Wal?.End + _lag >= _source.Wal?.End;

    public bool IsAcknowledging => IsPrimary && (_rule.IsAlone || Awaited.Any(each => each.IsStreaming));

    /// <summary>Of a primary: up to where its rule lets it acknowledge now.</summary>
    public long Acknowledged => (_rule.IsAlone ? Wal?.End : Awaited.Max(each => each.Wal?.End)) ?? 0;

    private IEnumerable<SimServer> Awaited =>
        all.Servers.Where(each => each._source == this && _rule.Awaited.Contains(each.Name));

    private bool IsOpen => _shown.Server >= ServerState.Standby;

    private long Now => all.NowMs;

    public LocalCopy Observe() => _shown with
    {
        System = Wal?.Timeline.System ?? 0,
        Position = Wal is { } wal ? wal.UpTo(wal.End - _unreplayed).Position : default,
        IsFinal = _shown is { Server: ServerState.Standby, Upstream: null } && Now >= _replayedAtMs,
        IsStreaming = Now < _streamEndsAtMs,
        Streams = [.. _senders.Values.Where(each => Now < each.AtMs + StreamTimeoutMs).Select(each => each.Stream)],
    };

    public void Create()
    {
        Erase();
        Fill(new SimWal(new SimTimeline(all.NextId(), 1, null), 1));
    }

    public void Erase()
    {
        Stop(isClean: false);
        (Wal, _shown) = (null, LocalCopy.Empty with { Id = all.NextId() });
    }

    public void Start()
    {
        Invariant.That(Wal is not null && _shown.Server == ServerState.Down);
        Detach();
        _shown = _shown with { Server = ServerState.Starting };
        _readyAtMs = Now + dice.Between(20, 150);
        _replayedAtMs = _readyAtMs + dice.Between(0, _unreplayed / 2);
    }

    /// <param name="isClean">A primary then writes a checkpoint, and sends the rest of its WAL.</param>
    public void Stop(bool isClean)
    {
        foreach (var standby in all.Servers.Where(each => isClean && each._source == this && each.IsStreaming))
            (standby.Wal, standby._streamEndsAtMs) = (Wal, 0);
        if (_shown.Server != ServerState.Down) _unreplayed = isClean && IsPrimary ? 0 : dice.Between(0, 2000);
        if (!isClean) _source = null;
        Detach();
        _senders.Clear();
        _shown = _shown with { Server = ServerState.Down, Rule = null, Barrier = null };
    }

    public void Follow(NodeId upstream)
    {
        Detach();
        _shown = _shown with { Upstream = upstream, Obstacle = FollowObstacle.None };
        (_lag, _connectsAtMs) = (dice.Between(1, 30), Now + dice.Between(5, 50));
    }

    public void Detach()
    {
        _source?._senders.Remove(node.Index);
        (_source, _streamEndsAtMs) = (null, 0);
        _shown = _shown with { Upstream = null, Job = CopyJob.None };
        _replayedAtMs = Math.Max(_replayedAtMs, Now + dice.Between(0, 20));
    }

    /// <summary><c>pg_rewind</c> finds nothing to do between two timelines of one number.</summary>
    public bool TryBegin(CopyJob job, NodeId from)
    {
        if (Reach(from) is not { } source) return false;
        if (job == CopyJob.Rewind && source.Wal?.Timeline.Number == Wal?.Timeline.Number) return false;
        Erase();
        _shown = _shown with { Data = CopyData.Partial, Job = job, Upstream = from };
        _jobEndsAtMs = Now + (job == CopyJob.Rewind ? dice.Between(300, 1500) : dice.Between(1000, 3000));
        return true;
    }

    public void Apply(SyncRule rule)
    {
        _shown = _shown with { Rule = rule, Barrier = null };
        _ruleAtMs = Now + dice.Between(1, 50);
    }

    /// <summary>The first record of the new timeline ends the recovery.</summary>
    public SimWal Promote(int timeline, SyncRule rule)
    {
        var before = Wal ?? throw new InvariantViolation("a copy without data is promoted");
        Detach();
        Apply(_rule = rule);
        _shown = _shown with
        {
            Server = ServerState.Primary, Obstacle = FollowObstacle.None, NewestTimeline = timeline,
        };
        var wal = new SimWal(new SimTimeline(before.Timeline.System, timeline, before), before.End + 1);
        (Wal, _unreplayed) = (wal, 0);
        return wal;
    }

    public void Write(long elapsedMs)
    {
        if (IsPrimary && Wal is { } wal) Wal = wal with { End = wal.End + elapsedMs };
    }

    public void Receive(long elapsedMs)
    {
        if (_source is not { Wal: { } sent } source || Wal is not { } own) return;
        var end = Math.Min(own.End + elapsedMs * Speed, sent.End - (source.IsPrimary ? _lag : 0));
        if (end > own.End) Wal = own = sent.UpTo(end);
        _streamEndsAtMs = Now + StreamTimeoutMs;
        if (source.IsPrimary && own.End + KeptWrites / 10 >= sent.End)
            source._senders[node.Index] = (new WalStream(Name, own.Position.Lsn), Now);
    }

    /// <summary>Does what is due by now, and connects to the upstream or loses it.</summary>
    public void Proceed()
    {
        if (_shown.Server == ServerState.Starting && Now >= _readyAtMs)
            _shown = _shown with { Server = ServerState.Standby };
        if (IsOpen && Now >= _replayedAtMs) _unreplayed = 0;
        if (_shown is { Rule: { } rule, Barrier: null } && Now >= _ruleAtMs)
            (_rule, _shown) = (rule, _shown with { Barrier = Wal?.Position.Lsn });
        var source = _shown.Upstream is { } upstream ? Reach(upstream) : null;
        _source = null;
        if (IsRepairing) ProceedWithJob(source);
        else if (source is not null && IsOpen && Now >= Math.Max(_replayedAtMs, _connectsAtMs)) Connect(source);
    }

    private void Connect(SimServer source)
    {
        if (Wal is not { } own || source.Wal is not { } theirs) return;
        var shared = own.SharedWith(theirs);
        if (shared == theirs.End && shared < own.End) return;
        var obstacle = shared < own.End ? FollowObstacle.Diverged
            : own.End < Math.Max(source._oldest, theirs.End - KeptWrites) ? FollowObstacle.WalMissing
            : FollowObstacle.None;
        if (obstacle == FollowObstacle.None) _source = source;
        else _streamEndsAtMs = 0;
        var newest = Math.Max(_shown.NewestTimeline, _source is null ? 0 : theirs.Timeline.Number);
        if ((obstacle, newest) != (_shown.Obstacle, _shown.NewestTimeline))
            _shown = _shown with { Obstacle = obstacle, NewestTimeline = newest };
    }

    /// <summary>One rewind in eight fails, as when WAL from before the fork is gone.</summary>
    private void ProceedWithJob(SimServer? source)
    {
        if (source is not null && Now < _jobEndsAtMs) return;
        if (source?.Wal is { } wal && (_shown.Job == CopyJob.Copy || dice.Below(8) != 7)) Fill(wal);
        Detach();
    }

    private void Fill(SimWal wal)
    {
        (Wal, _oldest, _unreplayed) = (wal, wal.End, 0);
        _shown = _shown with { Data = CopyData.Whole, NewestTimeline = wal.Timeline.Number };
    }

    private SimServer? Reach(NodeId other) =>
        all.Servers[other.Index] is { IsOpen: true } server && all.AreConnected(node, other) ? server : null;
}
