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
/// <remarks>
/// <para>
/// A position in the WAL is a count of writes, and a timeline is the part of the WAL that one primary has written. A
/// job is a background task that gets data from elsewhere: a rewind, a new copy, or a fetch of WAL from the archive.
/// The rule is the primary's synchronous replication rule, which names the standbys that a commit waits for.
/// </para>
/// <para>
/// This class schedules no events. Its owner calls <see cref="AppendWrites"/>, <see cref="ReceiveWal"/> and
/// <see cref="Advance"/> to account for the time that has passed. Each field named <c>…AtMs</c> is the time at which
/// something is or was due.
/// </para>
/// <para>
/// The report (<see cref="LocalCopy"/>) is what the keeper tells the cluster about this copy. A procedure is a restore
/// or an upgrade that an operator has requested; <see cref="Worker"/> simulates its work. <see cref="Link"/> simulates
/// how a standby checks its upstream server and connects to it.
/// </para>
/// </remarks>
/// <param name="faults">The database faults of the node, shared by its copies of all major versions.</param>
internal sealed class SimPostgresServer(
    SimReplication replication, NodeId node, RandomSource random, int version, List<DatabaseFault> faults)
{
    /// <summary>The number of writes that a replication slot retains.</summary>
    private const int SlotRetainedWrites = 45_000;

    /// <summary>The number of writes that one fetch job gets from the archive.</summary>
    private const int WritesPerFetch = 30_000;

    /// <summary>The number of writes in a newly created database.</summary>
    private const int InitialWrites = 1000;

    private const int StreamTimeoutMs = 10_000;

    /// <summary>The number of writes per millisecond that a standby receives while it catches up.</summary>
    private const int CatchUpWritesPerMs = 50;

    // By the standby's node index: what its WAL sender reports, and when it last received something.
    private readonly SortedDictionary<int, (WalStream Stream, long AtMs)> _walSenders = [];

    // The part of the copy's report that is stored. BuildReport computes the rest.
    private LocalCopy _storedReport = LocalCopy.Empty;

    // The synchronous replication rule that is in effect, and the server from which this one streams.
    private SyncRule _effectiveRule = SyncRule.Never;
    private SimPostgresServer? _streamingSource;

    // Set if this standby's WAL has diverged from its primary's. The standby still reports the end of its own WAL as
    // flushed, so that primary may wrongly count it as having the writes.
    private SimPostgresServer? _misledPrimary;

    // The timeline whose history the running server has fetched last.
    private SimTimeline? _targetTimeline;

    // The data to which the fault RolledBack resets this copy.
    private SimWal? _rollbackWal;

    // Whether the fault RolledBack has reset the data, and the copy has had no new id or data since.
    private bool _isRolledBack;

    // Whether a part of the data is missing, or has been missing since the server last ran.
    private bool _wasIncomplete;
    private bool _wasStoppedCleanlyAsPrimary;

    // Whether the server runs with the higher max_connections of its data instead of the configured, lower one.
    private bool _usesHigherMaxConnections;

    // Whether the last repair job takes its data from a backup.
    private bool _isRepairFromBackup;

    // Whether a backup has been tried, and whether a fetch has failed, since the server last streamed.
    private bool _hasTriedBackup, _hasFetchFailed;

    // Identifies the stage of the procedure in which the server was started; zero outside a procedure.
    private ulong _startedInStage;

    // True if the server has replayed WAL while a tablespace was missing.
    private bool _hasReplayedWithoutTablespace;

    // The position at which the data was installed. The server has no WAL files from before that.
    private long _oldestWrite;

    // In writes: how far this standby stays behind its primary, and how much it must replay at its next start.
    private long _lagWrites;
    private long _unreplayedWrites;

    // When the starting server becomes a standby, and when it has replayed all WAL that it has.
    private long _readyAtMs, _replayedAtMs;

    // When the server last was not stalled.
    private long _lastProgressAtMs;

    // When a new rule takes effect, when the job ends, and when the stream times out.
    private long _ruleEffectiveAtMs, _jobEndsAtMs, _streamTimesOutAtMs;

    /// <summary>The WAL of this copy; null unless its data is complete.</summary>
    public SimWal? Wal { get; private set; }

    public int Version => version;

    public SimProcedureWorker Worker { get; } = new(replication, random);

    public SimArchiver Archiver { get; } = new(replication.Archive);

    /// <summary>Whether archiving is on hold. See <see cref="DatabaseRecord.HoldsArchiving"/>.</summary>
    public bool HoldsArchiving { get; set; }

    /// <summary>The WAL on the server's disk, including what is queued for archiving.</summary>
    public SimWalRange[] RetainedWal => Wal is { } wal
        ? [.. Archiver.Queue, new(wal, IsPrimary ? Archiver.FirstWrite : OldestRetainedWrite)]
        : [.. Archiver.Queue];

    public CopyName Name => new(node, _storedReport.Id);

    public bool IsPrimary => _storedReport.Server == ServerState.Primary;

    public bool IsDiskFull => HasFault(DatabaseFault.DiskFull);

    public bool IsWriting => IsFlushing && !IsDiskFull;

    public bool IsArchiving => (IsPrimary || IsStreaming) && !HoldsArchiving && !HasFault(DatabaseFault.ArchiveFails);

    /// <summary>Whether the copy has a fault that is more serious than refused sessions or failed archiving.</summary>
    public bool IsBroken =>
        faults.Exists(each => each is not (DatabaseFault.RefusesSessions or DatabaseFault.ArchiveFails));

    /// <summary>Whether a part of the data is out of reach or was lost, so that the copy counts as partial.</summary>
    public bool IsIncomplete =>
        _hasReplayedWithoutTablespace || HasFault(DatabaseFault.LosesTablespace)
            || (IsServerDown && HasFault(DatabaseFault.CannotFlush));

    /// <summary>
    /// Whether a fault has changed the data since the server last started, so that its last report may be wrong.
    /// </summary>
    public bool HasChangedData => _isRolledBack || _wasIncomplete;

    /// <summary>Whether a state change is imminent. The real keeper then polls faster, or is woken.</summary>
    public bool IsAboutToChange =>
        !IsBroken
            && (_storedReport.Server == ServerState.Starting || Link.IsChecking || Link.HasReceiver != Link.MayConnect);

    public SimUpstreamLink Link { get; } = new(replication, random);

    public CopyDetails Details => Link.BuildDetails(Math.Max(_streamTimesOutAtMs, _replayedAtMs)) with
    {
        History = IsPositionFinal ? Wal?.History : null,
        HasHistoryWithoutWal = _targetTimeline?.Number > Wal?.Timeline.Number,
        StallDuration = TimeSpan.FromMilliseconds(Now - _lastProgressAtMs),
        HasTriedBackup = _hasTriedBackup, HasFetchFailed = _hasFetchFailed, Replacement = Worker.Replacement,
        Work = Worker.Work,
    };

    public bool IsRepairing => _storedReport.Job != CopyJob.None;

    /// <summary>Whether the server streams from a primary and has caught up.</summary>
    public bool IsStreaming =>
        _streamingSource is { IsPrimary: true } && Wal?.End + _lagWrites >= _streamingSource.Wal?.End;

    /// <summary>
    /// Whether this is a primary that can acknowledge commits: its rule waits for no standby (<c>IsAlone</c>), or a
    /// standby that it waits for is streaming.
    /// </summary>
    public bool IsAcknowledging =>
        IsPrimary && (_effectiveRule.IsAlone || AwaitedStandbys.Any(each => each.IsStreaming));

    /// <summary>For a primary: the last write that its synchronous replication rule lets it acknowledge now.</summary>
    public long LastAcknowledgedWrite =>
        (_effectiveRule.IsAlone ? Wal?.End : AwaitedStandbys.Max(each => each.Wal?.End)) ?? 0;

    /// <summary>The standbys that acknowledge this primary's writes and that its rule names.</summary>
    private IEnumerable<SimPostgresServer> AwaitedStandbys =>
        replication.Servers
            .Where(each =>
                (each._streamingSource ?? each._misledPrimary) == this && _effectiveRule.Awaited.Contains(each.Name));

    private bool IsFlushing => IsPrimary && !HasFault(DatabaseFault.CannotFlush);

    private bool IsServerDown => _storedReport.Server == ServerState.Down;

    private bool IsInRecovery => !IsServerDown && !IsPrimary;

    private bool AcceptsSessions =>
        IsPrimary || (_storedReport.Server == ServerState.Standby && !HasFault(DatabaseFault.RefusesSessions));

    /// <summary>Whether the WAL cannot grow, because the server is down or a standby that receives nothing.</summary>
    private bool IsPositionFinal =>
        IsServerDown || (IsInRecovery && !Link.HasReceiver && _storedReport.Job != CopyJob.Fetch);

    private bool IsReplayStuck => IsInRecovery
        && (HasFault(DatabaseFault.ReplayHangs) || HasFault(DatabaseFault.ReplayStalls) || IsDiskFull);

    private bool IsReplaying => IsReplayStuck || (IsInRecovery && Now < _replayedAtMs);

    private long Now => replication.NowMs;

    private long OldestRetainedWrite => Math.Max(_oldestWrite, (Wal?.End ?? 0) - SlotRetainedWrites);

    /// <summary>Builds the report: the state of the data, plus the running job and the server's settings.</summary>
    public LocalCopy BuildReport() => BuildDataReport() with
    {
        Version = version, StartedIn = _startedInStage,
        Job = Worker.Job == CopyJob.None ? _storedReport.Job : Worker.Job,
        // MODEL: HasSettings means that the database has rows in unlogged tables. Only such a database resumes.
        CanResume =
            IsServerDown && _wasStoppedCleanlyAsPrimary && Wal is not null && !IsIncomplete && replication.HasSettings,
        Facts = AcceptsSessions && replication.HasSettings
            ? ServerFacts.None with { LowersLimits = _usesHigherMaxConnections }
            : null,
        Level = ProtocolLevel.Newest, Room = IsDiskFull ? DiskRoom.Full : DiskRoom.Enough,
    };

    /// <summary>Begins a restore or an upgrade by stopping the server and setting its data aside.</summary>
    public void BeginReplacement(DatabaseRecord record, DatabaseProcedure procedure, WalPosition primaryEnd)
    {
        // An upgrade converts the data of the old version, which this node must hold as the last primary.
        var oldServer = procedure.From is { } from ? replication.GetOrAddServer(node, from.Version) : null;
        Stop(isClean: false);
        // This is null unless the old copy on this node is the one that the cluster has recorded as the primary.
        var lastPrimaryWal = oldServer?.Name == record.Primary ? oldServer?.Wal : null;
        if (lastPrimaryWal?.Position.IsRolledBackFrom(primaryEnd, tornBytes: 0) == true) lastPrimaryWal = null;
        Worker.BeginJob(record, procedure, (Wal, _storedReport), RetainedWal, lastPrimaryWal);
        Wal = null;
        _storedReport = LocalCopy.Empty with { Data = CopyData.Partial };
        _wasStoppedCleanlyAsPrimary = false;
    }

    /// <summary>
    /// Begins the check of a procedure, which fetches the complete WAL segments of the running copies on other nodes.
    /// </summary>
    public void BeginProcedureCheck(DatabaseProcedure procedure) => Worker.BeginCheck(
        procedure,
        [
            .. from other in replication.Servers
               where other != this && FindReachableServer(other.Name.Node) is not null
               from range in other.RetainedWal
               select range.CompleteSegments,
        ]);

    /// <summary>Ends a restore or an upgrade by making its result the data of this copy, under a new id.</summary>
    public void AdoptNewData()
    {
        var (wal, id) = Worker.AdoptNewData(node);
        _storedReport = LocalCopy.Empty with { Id = id };
        _wasStoppedCleanlyAsPrimary = true;
        InstallData(wal);
    }

    /// <summary>Undoes <see cref="BeginReplacement"/>.</summary>
    public void RestoreSetAsideData() => (Wal, _storedReport) = Worker.RestoreSetAsideData();

    /// <summary>Restarts a cleanly stopped primary on its own timeline, without a promotion.</summary>
    public SimWal Resume(SyncRule rule)
    {
        if (Wal is not { } wal || !IsServerDown || !_wasStoppedCleanlyAsPrimary || IsIncomplete)
            throw new InvariantViolation("a copy resumes that was not stopped cleanly as a primary");

        // If another copy has more WAL on this timeline, new writes here would fork the history.
        var hasOtherCopyContinued =
            replication.Servers.Any(each => each.Wal?.Timeline == wal.Timeline && each.Wal?.End > wal.End);
        if (hasOtherCopyContinued) replication.ReportFork(node);
        _wasStoppedCleanlyAsPrimary = false;

        // As a primary, the server now runs with the configured, lower max_connections.
        _usesHigherMaxConnections = false;
        replication.IsConnectionLimitLowered = true;
        return BecomePrimary(wal, rule);
    }

    /// <summary>Begins a job that fetches WAL from the archive.</summary>
    public void BeginFetch()
    {
        _storedReport = _storedReport with { Job = CopyJob.Fetch };
        _jobEndsAtMs = Now + random.Between(50, 800);
    }

    private LocalCopy BuildDataReport()
    {
        if (IsIncomplete) return _storedReport with { Data = CopyData.Partial, IsIncomplete = true };
        if (Wal is not { } wal) return _storedReport;
        // A position that is not final may be reported too low.
        if (!IsPositionFinal && (IsReplaying || _streamingSource is { IsPrimary: true }))
            wal = wal.UpTo(wal.End - _lagWrites);
        return _storedReport with
        {
            System = wal.Timeline.System, Position = wal.Position, Forks = wal.History.LastForks,
            Server = IsInRecovery && !AcceptsSessions ? ServerState.Starting : _storedReport.Server,
            IsFinal = IsPositionFinal, IsReplaying = IsReplaying, IsStreaming = Now < _streamTimesOutAtMs,
            IgnoresReload = HasFault(DatabaseFault.IgnoresReload),
            Streams = [.. from each in _walSenders.Values where Now < each.AtMs + StreamTimeoutMs select each.Stream],
        };
    }

    public void InjectFault(DatabaseFault fault)
    {
        // RolledBack strikes once, by resetting the data to the backup. All other faults last until they are removed.
        if (fault != DatabaseFault.RolledBack)
        {
            faults.Add(fault);
            return;
        }

        if (Wal is null) return;
        Wal = _rollbackWal;
        _oldestWrite = 0;
        _isRolledBack = true;
        replication.OnDataLost();
    }

    public void RemoveFault(DatabaseFault fault) => faults.Remove(fault);

    /// <summary>
    /// Gives a rolled-back copy a new id, so that it is not mistaken for the copy that had the later writes.
    /// </summary>
    public void RenewCopyId()
    {
        if (!_isRolledBack || Wal is not { } wal) throw new InvariantViolation("a sound copy counts as rolled back");
        _storedReport = _storedReport with { Id = replication.NextId() };
        InstallData(wal);
    }

    public void RecordFollowObstacle(FollowObstacle obstacle) =>
        _storedReport = _storedReport with { Obstacle = obstacle };

    public void Create()
    {
        Erase();
        InstallData(new SimWal(new SimTimeline(replication.NextId(), number: 1, parent: null), InitialWrites));
    }

    public void Erase()
    {
        Stop(isClean: false);
        Worker.Erase();
        Wal = null;
        _storedReport = LocalCopy.Empty with { Id = replication.NextId() };
        _wasStoppedCleanlyAsPrimary = false;
    }

    /// <summary>
    /// Starts the server as a standby. <paramref name="procedureStage"/> identifies the stage of the current procedure,
    /// and is zero outside a procedure.
    /// </summary>
    public void Start(ulong procedureStage)
    {
        _startedInStage = procedureStage;
        _wasStoppedCleanlyAsPrimary = false;
        // If the configuration lowers max_connections, a standby keeps the higher value until a primary has lowered it.
        _usesHigherMaxConnections = replication.LowersConnectionLimit && !replication.IsConnectionLimitLowered;
        Invariant.That(Wal is not null && _storedReport.Server == ServerState.Down);
        Detach();
        _storedReport = _storedReport with { Server = ServerState.Starting };
        _readyAtMs = Now + random.Between(20, 150);
        _replayedAtMs = _readyAtMs + random.Between(0, _unreplayedWrites / 2);
    }

    /// <summary>
    /// Stops the server. In a clean stop, a primary writes a checkpoint and sends the rest of its WAL.
    /// </summary>
    public void Stop(bool isClean)
    {
        // In a clean stop, each standby that has caught up receives the rest of the WAL.
        foreach (var standby in replication.Servers
            .Where(each => isClean && each._streamingSource == this && each.IsStreaming))
        {
            standby.Wal = Wal;
            standby._streamTimesOutAtMs = 0;
        }

        // A primary that stops cleanly has written a checkpoint. Any other server has WAL to replay at its next start.
        if (_storedReport.Server != ServerState.Down)
            _unreplayedWrites = isClean && IsPrimary ? 0 : random.Between(0, 2000);
        // Detach below tells the source that this standby is gone. After an unclean stop the source must not learn
        // that, and keeps the sender until its timeout.
        if (!isClean) _streamingSource = null;
        _wasStoppedCleanlyAsPrimary |= isClean && IsPrimary;
        if (IsPrimary && Wal is { } written) Archiver.OnPrimaryStopped(written);
        Detach();
        _walSenders.Clear();
        _storedReport = _storedReport with { Server = ServerState.Down, Rule = null, Barrier = null };
        _targetTimeline = null;
        RemoveFault(DatabaseFault.ReplayHangs);

        // Data that was replayed with gaps is unusable from now on.
        if (!_hasReplayedWithoutTablespace) return;
        Wal = null;
        _hasReplayedWithoutTablespace = false;
        _storedReport = _storedReport with { Data = CopyData.Partial };
        replication.OnDataLost();
    }

    /// <summary>Makes this server a standby of another node, behind which it stays by a random lag.</summary>
    public void Follow(NodeId upstream)
    {
        Detach();
        _storedReport = _storedReport with { Upstream = upstream, Obstacle = FollowObstacle.None };
        _lagWrites = random.Between(1, 30);
    }

    /// <summary>Disconnects the server from its upstream, and cancels any job.</summary>
    public void Detach()
    {
        _streamingSource?._walSenders.Remove(node.Index);
        _streamingSource = null;
        _misledPrimary = null;
        _streamTimesOutAtMs = 0;
        Link.Detach();
        Worker.Cancel();
        _storedReport = _storedReport with { Upstream = null, Job = CopyJob.None };
        _replayedAtMs = Math.Max(_replayedAtMs, Now + random.Between(0, 20));
    }

    /// <summary>
    /// Begins a repair job from another node. Returns false if that node is unreachable or has another version, or for
    /// a rewind between timelines with the same number, where <c>pg_rewind</c> finds nothing to do.
    /// </summary>
    public bool TryBeginRepair(CopyJob job, NodeId from, bool isFromBackup)
    {
        if (FindReachableServer(from) is not { } source || source.Version != version) return false;
        _isRepairFromBackup = isFromBackup;
        _hasTriedBackup = _hasTriedBackup || isFromBackup;
        _hasFetchFailed = false;
        if (job == CopyJob.Rewind && source.Wal?.Timeline.Number == Wal?.Timeline.Number) return false;
        Erase();
        _storedReport = _storedReport with { Data = CopyData.Partial, Job = job, Upstream = from };
        _jobEndsAtMs = Now + (job == CopyJob.Rewind ? random.Between(300, 1500) : random.Between(1000, 3000));
        return true;
    }

    public void ApplySyncRule(SyncRule rule)
    {
        _storedReport = _storedReport with { Rule = rule, Barrier = null };
        _ruleEffectiveAtMs = Now + random.Between(1, 50);
    }

    /// <summary>Promotes the standby to a new timeline, whose first record marks the end of recovery.</summary>
    public SimWal Promote(int timeline, SyncRule rule)
    {
        if (Wal is not { } previousWal || IsIncomplete || IsServerDown)
            throw new InvariantViolation("a copy is promoted that is down, or lacks data");
        return BecomePrimary(
            new SimWal(new SimTimeline(previousWal.Timeline.System, timeline, previousWal), previousWal.End + 1), rule);
    }

    public void AppendWrites(long elapsedMs)
    {
        if (IsPrimary && Wal is { } wal) Wal = wal with { End = wal.End + elapsedMs };
    }

    public void ReceiveWal(long elapsedMs)
    {
        if (_streamingSource is not { Wal: { } sourceWal } source || Wal is not { } ownWal) return;

        // Receive as much as the rate allows, but stay behind a primary by the lag.
        var end =
            Math.Min(ownWal.End + elapsedMs * CatchUpWritesPerMs, sourceWal.End - (source.IsPrimary ? _lagWrites : 0));
        if (end > ownWal.End && !HasFault(DatabaseFault.CannotFlush))
        {
            ownWal = sourceWal.UpTo(end);
            Wal = ownWal;
        }
        Link.OnStreamed();
        _hasTriedBackup = false;
        _hasFetchFailed = false;
        _streamTimesOutAtMs = Now + StreamTimeoutMs;
        // The primary counts the standby as streaming only once it has nearly caught up.
        var hasNearlyCaughtUp = ownWal.End + SlotRetainedWrites / 10 >= sourceWal.End;
        if (source.IsPrimary && hasNearlyCaughtUp)
            source._walSenders[node.Index] = (new WalStream(Name, ownWal.Position.Lsn), Now);
    }

    /// <summary>
    /// Advances the server to the current time, and connects to the upstream or loses the connection.
    /// </summary>
    public void Advance()
    {
        _wasIncomplete = IsIncomplete || (_wasIncomplete && IsServerDown);
        _hasReplayedWithoutTablespace |= IsInRecovery && HasFault(DatabaseFault.LosesTablespace);
        var isStalled = IsPrimary ? !IsFlushing : IsReplayStuck;
        if (!isStalled) _lastProgressAtMs = Now;
        if (_storedReport.Server == ServerState.Starting && Now >= _readyAtMs && !IsReplayStuck)
            _storedReport = _storedReport with { Server = ServerState.Standby };
        if (!HasFault(DatabaseFault.IgnoresReload)) ReloadSettings();
        Worker.CompleteIfDue();
        UpdateUpstreamConnection();
    }

    /// <summary>
    /// Drops the connection to the upstream, and makes it again if that is still possible. If a job is running, it
    /// advances that job instead of connecting.
    /// </summary>
    private void UpdateUpstreamConnection()
    {
        var source = _storedReport.Upstream is { } upstream ? FindReachableServer(upstream) : null;
        var previousSource = _streamingSource;
        _streamingSource = null;
        _misledPrimary = null;
        // A server cannot follow another database. A copy without data can use any source.
        if (Wal is { } ownWal && source?.Wal?.Timeline.System != ownWal.Timeline.System) source = null;

        // The check of the upstream learns its history, and whether it still has the WAL that this standby needs.
        if (Link.IsCheckDue)
            Link.EndCheck(source?.Wal is { } wal ? new(wal.History, source.RetainsWalFrom(Wal)) : null);

        // The server starts a WAL receiver only when replay has run out of WAL. An existing stream continues.
        var mayReceive = !IsReplaying || previousSource == source;
        if (IsRepairing) CompleteJobIfDue(source);
        else if (source is not null && Link.MayConnect && mayReceive) Connect(source);
    }

    private SimWal BecomePrimary(SimWal wal, SyncRule rule)
    {
        Detach();
        ApplySyncRule(rule);
        _effectiveRule = HasFault(DatabaseFault.IgnoresReload) ? SyncRule.Never : rule;
        _storedReport = _storedReport with
        {
            Server = ServerState.Primary, Obstacle = FollowObstacle.None, NewestTimeline = wal.Timeline.Number,
        };
        Wal = wal;
        _unreplayedWrites = 0;
        Archiver.OnPromoted(OldestRetainedWrite);
        return wal;
    }

    private bool HasFault(DatabaseFault fault) => faults.Contains(fault);

    /// <summary>
    /// Whether this server still has the WAL that follows a standby's log. False if either has no data.
    /// </summary>
    private bool RetainsWalFrom(SimWal? from) =>
        from?.End >= _oldestWrite && from?.End >= Wal?.End - SlotRetainedWrites;

    /// <summary>
    /// Puts a new rule into effect once its delay is over. The report's <c>Barrier</c> is the WAL position from which
    /// the rule is in force, and is null until then.
    /// </summary>
    private void ReloadSettings()
    {
        Link.Reload();
        if (_storedReport is { Rule: { } rule, Barrier: null } && Now >= _ruleEffectiveAtMs)
        {
            _effectiveRule = rule;
            _storedReport = _storedReport with { Barrier = Wal?.Position.Lsn };
        }
    }

    /// <summary>
    /// Begins to stream from the source, unless this copy's WAL has diverged from the source's, the source is on the
    /// wrong timeline, or the source no longer has the WAL that this copy needs.
    /// </summary>
    private void Connect(SimPostgresServer source)
    {
        if (Wal is not { } ownWal || source.Wal is not { } sourceWal) return;
        var hasDiverged = ownWal.CommonPrefixLength(sourceWal) < ownWal.End;
        if (hasDiverged)
        {
            _misledPrimary = source;
            _streamTimesOutAtMs = 0;
            return;
        }

        // Once the server has fetched the history of a timeline, it insists on that timeline until it restarts. The
        // timeline's Parent is the WAL up to its fork. So the source's first write after the fork must be on it.
        if (_targetTimeline?.Parent is { } fork && sourceWal.UpTo(fork.End + 1).Timeline != _targetTimeline) return;
        _targetTimeline = sourceWal.Timeline;
        if (_targetTimeline.Number > _storedReport.NewestTimeline)
            _storedReport = _storedReport with { NewestTimeline = _targetTimeline.Number };
        if (source.RetainsWalFrom(ownWal)) _streamingSource = source;
        else _streamTimesOutAtMs = 0;
    }

    /// <summary>
    /// Ends the job if it is due or its source is lost. One in eight rewinds or restores from a backup fails, as
    /// happens when WAL from before the fork is gone.
    /// </summary>
    private void CompleteJobIfDue(SimPostgresServer? source)
    {
        if (source is not null && Now < _jobEndsAtMs) return;
        if (_storedReport.Job == CopyJob.Fetch)
        {
            EndFetch(source?.Wal);
        }
        else if (source?.Wal is { } wal)
        {
            var isDirectCopy = _storedReport.Job == CopyJob.Copy && !_isRepairFromBackup;
            var succeeds = isDirectCopy || random.Below(8) != 7;
            // MODEL: the backup has the first half of the WAL.
            if (succeeds) InstallData(_isRepairFromBackup ? wal.UpTo(wal.End / 2) : wal);
        }
        Detach();
    }

    /// <summary>
    /// Ends a fetch from the archive, which is assumed to hold the primary's history. One fetch in eight fails
    /// permanently.
    /// </summary>
    private void EndFetch(SimWal? archived)
    {
        if (Wal is not { } ownWal || archived is not { } history || ownWal.CommonPrefixLength(history) < ownWal.End)
            return;
        _hasFetchFailed = random.Below(8) == 7 || HasFault(DatabaseFault.CannotFlush);
        if (_hasFetchFailed) return;
        Wal = history.UpTo(ownWal.End + WritesPerFetch);
        _replayedAtMs = Now + random.Between(0, 500);
        _storedReport =
            _storedReport with { NewestTimeline = Math.Max(_storedReport.NewestTimeline, Wal.Value.Timeline.Number) };
    }

    private void InstallData(SimWal wal)
    {
        Wal = wal;
        _oldestWrite = wal.End;
        _unreplayedWrites = 0;
        // MODEL: the backup for the fault RolledBack has the first three quarters of the WAL.
        _rollbackWal = wal.UpTo(wal.End * 3 / 4);
        _isRolledBack = false;
        _storedReport = _storedReport with { Data = CopyData.Whole, NewestTimeline = wal.Timeline.Number };
    }

    private SimPostgresServer? FindReachableServer(NodeId other) =>
        replication.Servers[other.Index] is { AcceptsSessions: true } server && replication.AreConnected(node, other)
            ? server
            : null;
}
