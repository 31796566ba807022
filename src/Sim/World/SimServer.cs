using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates the data directory and the PostgreSQL server of one node. MODEL: a primary makes one write per
/// millisecond, whether or not it can acknowledge it. A standby flushes a few writes behind its primary, and may report
/// a position that is too low unless the position is final. It considers a broken stream alive until a timeout. A new
/// synchronous replication rule takes effect after a delay. An interrupted job leaves unusable data.
/// </summary>
/// <param name="faults">The database faults of the node, shared by its copies of all major versions.</param>
internal sealed class SimServer(
    SimReplication all, NodeId node, RandomSource random, int version, List<DatabaseFault> faults)
{
    /// <summary>The number of writes that a replication slot retains.</summary>
    private const int KeptWrites = 45_000;

    /// <summary>The number of writes that one fetch job gets from the archive.</summary>
    private const int FetchedWrites = 30_000;

    /// <summary>The number of writes in a newly created database.</summary>
    private const int FirstWrites = 1000;

    private const int StreamTimeoutMs = 10_000;

    /// <summary>The number of writes per millisecond that a standby receives while it catches up.</summary>
    private const int Speed = 50;

    // By the standby's node index: what its WAL sender reports, and when it last received something.
    private readonly SortedDictionary<int, (WalStream Stream, long AtMs)> _senders = [];

    // The part of the copy's report that is stored. Observe computes the rest.
    private LocalCopy _shown = LocalCopy.Empty;

    // The synchronous replication rule that is in effect, and the server from which this one streams.
    private SyncRule _rule = SyncRule.Never;
    private SimServer? _source;

    // The primary to which a diverged standby reports the end of its own WAL as flushed.
    private SimServer? _deceived;

    // The timeline whose history the running server has fetched last.
    private SimTimeline? _target;

    // The data to which the fault RolledBack resets this copy.
    private SimWal? _backup;
    private bool _isRolledBack, _wasIncomplete;
    private bool _isAtRest, _isRaised, _isFromBackup, _hasTriedBackup, _hasFetchFailed;
    private ulong _startedIn;

    // True if the server has replayed WAL while a tablespace was missing.
    private bool _hasGaps;
    private long _oldest;

    // In writes: how far this standby stays behind its primary, and how much it must replay at its next start.
    private long _lag;
    private long _unreplayed;
    private long _readyAtMs, _replayedAtMs, _progressAtMs, _ruleAtMs, _jobEndsAtMs, _streamEndsAtMs;

    /// <summary>The WAL of this copy; null unless its data is complete.</summary>
    public SimWal? Wal { get; private set; }

    public int Version => version;

    public SimProcedureWorker Worker { get; } = new(all, random);

    public SimArchiver Archiver { get; } = new(all.Archive);

    /// <summary>See <see cref="DatabaseRecord.HoldsArchiving"/>.</summary>
    public bool HoldsArchiving { get; set; }

    /// <summary>The WAL on the server's disk, including what is queued for archiving.</summary>
    public SimWalRange[] KeptWal => Wal is { } wal
        ? [.. Archiver.Queue, new(wal, IsPrimary ? Archiver.FirstWrite : OldestKept)]
        : [.. Archiver.Queue];

    public CopyName Name => new(node, _shown.Id);

    public bool IsPrimary => _shown.Server == ServerState.Primary;

    public bool IsDiskFull => Has(DatabaseFault.DiskFull);

    public bool IsWriting => IsFlushing && !IsDiskFull;

    public bool IsArchiving => (IsPrimary || IsStreaming) && !HoldsArchiving && !Has(DatabaseFault.ArchiveFails);

    public bool IsBroken =>
        faults.Exists(each => each is not (DatabaseFault.RefusesSessions or DatabaseFault.ArchiveFails));

    public bool IsIncomplete =>
        _hasGaps || Has(DatabaseFault.LosesTablespace) || (IsDown && Has(DatabaseFault.CannotFlush));

    /// <summary>
    /// Whether a fault has changed the data since the server last started, so that its last report may be wrong.
    /// </summary>
    public bool HasChangedData => _isRolledBack || _wasIncomplete;

    /// <summary>Whether a state change is imminent. The real keeper then polls faster, or is woken.</summary>
    public bool IsAboutToChange =>
        !IsBroken && (_shown.Server == ServerState.Starting || Link.IsChecking || Link.HasReceiver != Link.MayConnect);

    public SimUpstreamLink Link { get; } = new(all, random);

    public CopyDetails Details => Link.Describe(Math.Max(_streamEndsAtMs, _replayedAtMs)) with
    {
        History = IsFinal ? Wal?.History : null, IsMisled = _target?.Number > Wal?.Timeline.Number,
        Stall = TimeSpan.FromMilliseconds(Now - _progressAtMs),
        HasTriedBackup = _hasTriedBackup, HasFetchFailed = _hasFetchFailed, Replacement = Worker.Replacement,
        Work = Worker.Work,
    };

    public bool IsRepairing => _shown.Job != CopyJob.None;

    /// <summary>Whether the server streams from a primary and has caught up.</summary>
    public bool IsStreaming => _source is { IsPrimary: true } && Wal?.End + _lag >= _source.Wal?.End;

    public bool IsAcknowledging => IsPrimary && (_rule.IsAlone || Awaited.Any(each => each.IsStreaming));

    /// <summary>For a primary: the last write that its synchronous replication rule lets it acknowledge now.</summary>
    public long Acknowledged => (_rule.IsAlone ? Wal?.End : Awaited.Max(each => each.Wal?.End)) ?? 0;

    private IEnumerable<SimServer> Awaited =>
        all.Servers.Where(each => (each._source ?? each._deceived) == this && _rule.Awaited.Contains(each.Name));

    private bool IsFlushing => IsPrimary && !Has(DatabaseFault.CannotFlush);

    private bool IsDown => _shown.Server == ServerState.Down;

    private bool IsInRecovery => !IsDown && !IsPrimary;

    private bool IsOpen => IsPrimary || (_shown.Server == ServerState.Standby && !Has(DatabaseFault.RefusesSessions));

    private bool IsFinal => IsDown || (IsInRecovery && !Link.HasReceiver && _shown.Job != CopyJob.Fetch);

    private bool IsReplayStuck => IsInRecovery
        && (Has(DatabaseFault.ReplayHangs) || Has(DatabaseFault.ReplayStalls) || IsDiskFull);

    private bool IsReplaying => IsReplayStuck || (IsInRecovery && Now < _replayedAtMs);

    private long Now => all.NowMs;

    private long OldestKept => Math.Max(_oldest, (Wal?.End ?? 0) - KeptWrites);

    public LocalCopy Observe() => ObserveData() with
    {
        Version = version, StartedIn = _startedIn, Job = Worker.Job == CopyJob.None ? _shown.Job : Worker.Job,
        CanResume = IsDown && _isAtRest && Wal is not null && !IsIncomplete && all.HasSettings,
        Facts = IsOpen && all.HasSettings ? ServerFacts.None with { LowersLimits = _isRaised } : null,
        Level = ProtocolLevel.Newest, Room = IsDiskFull ? DiskRoom.Full : DiskRoom.Enough,
    };

    /// <summary>Begins a restore or an upgrade by stopping the server and setting its data aside.</summary>
    public void SetAside(DatabaseRecord record, DatabaseProcedure procedure)
    {
        var source = procedure.From is { } from ? all.ServerOf(node, from.Version) : null;
        Stop(isClean: false);
        Worker.Begin(record, procedure, (Wal, _shown), KeptWal, source?.Name == record.Primary ? source?.Wal : null);
        Wal = null;
        _shown = LocalCopy.Empty with { Data = CopyData.Partial };
        _isAtRest = false;
    }

    /// <summary>
    /// Begins the check of a procedure, which fetches the complete WAL segments of the running copies on other nodes.
    /// </summary>
    public void Examine(DatabaseProcedure procedure) => Worker.Examine(
        procedure,
        [
            .. from other in all.Servers
               where other != this && Reach(other.Name.Node) is not null
               from range in other.KeptWal
               select range.Complete,
        ]);

    public void Adopt()
    {
        var (wal, id) = Worker.Adopt(node);
        _shown = LocalCopy.Empty with { Id = id };
        _isAtRest = true;
        Fill(wal);
    }

    public void PutBack() => (Wal, _shown) = Worker.PutBack();

    /// <summary>Restarts a cleanly stopped primary on its own timeline, without a promotion.</summary>
    public SimWal Resume(SyncRule rule)
    {
        if (Wal is not { } wal || !IsDown || !_isAtRest || IsIncomplete)
            throw new InvariantViolation("a copy resumes that was not stopped cleanly as a primary");
        if (all.Servers.Any(each => each.Wal?.Timeline == wal.Timeline && each.Wal?.End > wal.End))
            all.OnForked(node);
        _isAtRest = false;
        _isRaised = false;
        all.IsLimitLowered = true;
        return Lead(wal, rule);
    }

    public void BeginFetch()
    {
        _shown = _shown with { Job = CopyJob.Fetch };
        _jobEndsAtMs = Now + random.Between(50, 800);
    }

    private LocalCopy ObserveData()
    {
        if (IsIncomplete) return _shown with { Data = CopyData.Partial, IsIncomplete = true };
        if (Wal is not { } wal) return _shown;
        if (!IsFinal && (IsReplaying || _source is { IsPrimary: true })) wal = wal.UpTo(wal.End - _lag);
        return _shown with
        {
            System = wal.Timeline.System, Position = wal.Position, Forks = wal.History.LastForks,
            Server = IsInRecovery && !IsOpen ? ServerState.Starting : _shown.Server,
            IsFinal = IsFinal, IsReplaying = IsReplaying, IsStreaming = Now < _streamEndsAtMs,
            IgnoresReload = Has(DatabaseFault.IgnoresReload),
            Streams = [.. from each in _senders.Values where Now < each.AtMs + StreamTimeoutMs select each.Stream],
        };
    }

    public void Break(DatabaseFault fault)
    {
        if (fault != DatabaseFault.RolledBack)
        {
            faults.Add(fault);
            return;
        }

        if (Wal is null) return;
        Wal = _backup;
        _oldest = 0;
        _isRolledBack = true;
        all.OnDataLost();
    }

    public void Fix(DatabaseFault fault) => faults.Remove(fault);

    public void Renew()
    {
        if (!_isRolledBack || Wal is not { } wal) throw new InvariantViolation("a sound copy counts as rolled back");
        _shown = _shown with { Id = all.NextId() };
        Fill(wal);
    }

    public void Reject(FollowObstacle obstacle) => _shown = _shown with { Obstacle = obstacle };

    public void Create()
    {
        Erase();
        Fill(new SimWal(new SimTimeline(all.NextId(), number: 1, parent: null), FirstWrites));
    }

    public void Erase()
    {
        Stop(isClean: false);
        Worker.Erase();
        Wal = null;
        _shown = LocalCopy.Empty with { Id = all.NextId() };
        _isAtRest = false;
    }

    /// <param name="round">See <see cref="LocalCopy.StartedIn"/>.</param>
    public void Start(ulong round)
    {
        _startedIn = round;
        _isAtRest = false;
        _isRaised = all.LowersLimit && !all.IsLimitLowered;
        Invariant.That(Wal is not null && _shown.Server == ServerState.Down);
        Detach();
        _shown = _shown with { Server = ServerState.Starting };
        _readyAtMs = Now + random.Between(20, 150);
        _replayedAtMs = _readyAtMs + random.Between(0, _unreplayed / 2);
    }

    /// <param name="isClean">In a clean stop, a primary writes a checkpoint and sends the rest of its WAL.</param>
    public void Stop(bool isClean)
    {
        foreach (var standby in all.Servers.Where(each => isClean && each._source == this && each.IsStreaming))
        {
            standby.Wal = Wal;
            standby._streamEndsAtMs = 0;
        }
        if (_shown.Server != ServerState.Down) _unreplayed = isClean && IsPrimary ? 0 : random.Between(0, 2000);
        if (!isClean) _source = null;
        _isAtRest |= isClean && IsPrimary;
        if (IsPrimary && Wal is { } written) Archiver.OnPrimaryStopped(written);
        Detach();
        _senders.Clear();
        _shown = _shown with { Server = ServerState.Down, Rule = null, Barrier = null };
        _target = null;
        Fix(DatabaseFault.ReplayHangs);
        if (!_hasGaps) return;
        Wal = null;
        _hasGaps = false;
        _shown = _shown with { Data = CopyData.Partial };
        all.OnDataLost();
    }

    public void Follow(NodeId upstream)
    {
        Detach();
        _shown = _shown with { Upstream = upstream, Obstacle = FollowObstacle.None };
        _lag = random.Between(1, 30);
    }

    public void Detach()
    {
        _source?._senders.Remove(node.Index);
        _source = null;
        _deceived = null;
        _streamEndsAtMs = 0;
        Link.Detach();
        Worker.Cancel();
        _shown = _shown with { Upstream = null, Job = CopyJob.None };
        _replayedAtMs = Math.Max(_replayedAtMs, Now + random.Between(0, 20));
    }

    /// <summary>
    /// Begins a repair job from another node. Returns false if that node is unreachable or has another version, or for
    /// a rewind between timelines with the same number, where <c>pg_rewind</c> finds nothing to do.
    /// </summary>
    public bool TryBegin(CopyJob job, NodeId from, bool isFromBackup)
    {
        if (Reach(from) is not { } source || source.Version != version) return false;
        _isFromBackup = isFromBackup;
        _hasTriedBackup = _hasTriedBackup || isFromBackup;
        _hasFetchFailed = false;
        if (job == CopyJob.Rewind && source.Wal?.Timeline.Number == Wal?.Timeline.Number) return false;
        Erase();
        _shown = _shown with { Data = CopyData.Partial, Job = job, Upstream = from };
        _jobEndsAtMs = Now + (job == CopyJob.Rewind ? random.Between(300, 1500) : random.Between(1000, 3000));
        return true;
    }

    public void Apply(SyncRule rule)
    {
        _shown = _shown with { Rule = rule, Barrier = null };
        _ruleAtMs = Now + random.Between(1, 50);
    }

    /// <summary>Promotes the standby to a new timeline, whose first record marks the end of recovery.</summary>
    public SimWal Promote(int timeline, SyncRule rule)
    {
        if (Wal is not { } before || IsIncomplete || IsDown)
            throw new InvariantViolation("a copy is promoted that is down, or lacks data");
        return Lead(new SimWal(new SimTimeline(before.Timeline.System, timeline, before), before.End + 1), rule);
    }

    public void Write(long elapsedMs)
    {
        if (IsPrimary && Wal is { } wal) Wal = wal with { End = wal.End + elapsedMs };
    }

    public void Receive(long elapsedMs)
    {
        if (_source is not { Wal: { } sent } source || Wal is not { } own) return;
        var end = Math.Min(own.End + elapsedMs * Speed, sent.End - (source.IsPrimary ? _lag : 0));
        if (end > own.End && !Has(DatabaseFault.CannotFlush))
        {
            own = sent.UpTo(end);
            Wal = own;
        }
        Link.OnStreamed();
        _hasTriedBackup = false;
        _hasFetchFailed = false;
        _streamEndsAtMs = Now + StreamTimeoutMs;
        if (source.IsPrimary && own.End + KeptWrites / 10 >= sent.End)
            source._senders[node.Index] = (new WalStream(Name, own.Position.Lsn), Now);
    }

    /// <summary>
    /// Advances the server to the current time, and connects to the upstream or loses the connection.
    /// </summary>
    public void Proceed()
    {
        _wasIncomplete = IsIncomplete || (_wasIncomplete && IsDown);
        _hasGaps |= IsInRecovery && Has(DatabaseFault.LosesTablespace);
        if (IsFlushing || !(IsPrimary || IsReplayStuck)) _progressAtMs = Now;
        if (_shown.Server == ServerState.Starting && Now >= _readyAtMs && !IsReplayStuck)
            _shown = _shown with { Server = ServerState.Standby };
        if (!Has(DatabaseFault.IgnoresReload)) Reload();
        Worker.Proceed();
        var source = _shown.Upstream is { } upstream ? Reach(upstream) : null;
        var before = _source;
        _source = null;
        _deceived = null;
        // A server cannot follow another database. A copy without data can use any source.
        if (source?.Wal?.Timeline.System != (Wal ?? source?.Wal)?.Timeline.System) source = null;
        if (Link.IsCheckDue) Link.EndCheck(source?.Wal is { } wal ? new(wal.History, source.Keeps(Wal)) : null);
        // The server starts a WAL receiver only when replay has run out of WAL.
        var mayReceive = !IsReplaying || before == source;
        if (IsRepairing) ProceedWithJob(source);
        else if (source is not null && Link.MayConnect && mayReceive) Connect(source);
    }

    private SimWal Lead(SimWal wal, SyncRule rule)
    {
        Detach();
        Apply(rule);
        _rule = Has(DatabaseFault.IgnoresReload) ? SyncRule.Never : rule;
        _shown = _shown with
        {
            Server = ServerState.Primary, Obstacle = FollowObstacle.None, NewestTimeline = wal.Timeline.Number,
        };
        Wal = wal;
        _unreplayed = 0;
        Archiver.OnPromoted(OldestKept);
        return wal;
    }

    private bool Has(DatabaseFault fault) => faults.Contains(fault);

    private bool Keeps(SimWal? from) => from?.End >= _oldest && from?.End >= Wal?.End - KeptWrites;

    private void Reload()
    {
        Link.Reload();
        if (_shown is { Rule: { } rule, Barrier: null } && Now >= _ruleAtMs)
        {
            _rule = rule;
            _shown = _shown with { Barrier = Wal?.Position.Lsn };
        }
    }

    private void Connect(SimServer source)
    {
        if (Wal is not { } own || source.Wal is not { } theirs) return;
        if (own.SharedWith(theirs) < own.End)
        {
            _deceived = source;
            _streamEndsAtMs = 0;
            return;
        }

        if (_target?.Parent is { } fork && theirs.UpTo(fork.End + 1).Timeline != _target) return;
        _target = theirs.Timeline;
        if (_target.Number > _shown.NewestTimeline) _shown = _shown with { NewestTimeline = _target.Number };
        if (source.Keeps(own)) _source = source;
        else _streamEndsAtMs = 0;
    }

    /// <summary>
    /// Ends the job if it is due or its source is lost. One in eight rewinds or restores from a backup fails, as
    /// happens when WAL from before the fork is gone.
    /// </summary>
    private void ProceedWithJob(SimServer? source)
    {
        if (source is not null && Now < _jobEndsAtMs) return;
        if (_shown.Job == CopyJob.Fetch)
        {
            EndFetch(source?.Wal);
        }
        else if (source?.Wal is { } wal)
        {
            var isDirectCopy = _shown.Job == CopyJob.Copy && !_isFromBackup;
            var succeeds = isDirectCopy || random.Below(8) != 7;
            if (succeeds) Fill(_isFromBackup ? wal.UpTo(wal.End / 2) : wal);
        }
        Detach();
    }

    /// <summary>
    /// Ends a fetch from the archive, which is assumed to hold the primary's history. One fetch in eight fails
    /// permanently.
    /// </summary>
    private void EndFetch(SimWal? archived)
    {
        if (Wal is not { } own || archived is not { } history || own.SharedWith(history) < own.End) return;
        _hasFetchFailed = random.Below(8) == 7 || Has(DatabaseFault.CannotFlush);
        if (_hasFetchFailed) return;
        Wal = history.UpTo(own.End + FetchedWrites);
        _replayedAtMs = Now + random.Between(0, 500);
        _shown = _shown with { NewestTimeline = Math.Max(_shown.NewestTimeline, Wal.Value.Timeline.Number) };
    }

    private void Fill(SimWal wal)
    {
        Wal = wal;
        _oldest = wal.End;
        _unreplayed = 0;
        _backup = wal.UpTo(wal.End * 3 / 4);
        _isRolledBack = false;
        _shown = _shown with { Data = CopyData.Whole, NewestTimeline = wal.Timeline.Number };
    }

    private SimServer? Reach(NodeId other) =>
        all.Servers[other.Index] is { IsOpen: true } server && all.AreConnected(node, other) ? server : null;
}
