using System.Diagnostics;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Manages the database copy on this node: observes its state for <see cref="CopyRules"/>, and executes the steps that
/// they choose. Long steps, such as a rewind or a copy, run as background jobs.
/// </summary>
/// <remarks>
/// The "upstream" is the node from which a standby streams. A standby gets there in steps: <see cref="Follow"/> chooses
/// the node, <see cref="StartUpstreamCheck"/> compares the two servers in the background, and then either
/// <see cref="Attach"/> begins to stream or <see cref="Reject"/> records the obstacle. <see cref="StartFetch"/> or
/// <see cref="StartRebuild"/> then removes that obstacle. A "limit" is a setting such as <c>max_connections</c>, which
/// must be at least as high on a standby as it was on its primary.
/// </remarks>
/// <param name="wake">Called on any thread when there is something new to observe.</param>
internal sealed class ManagedCopy(ServerPaths paths, ManagedServer server, NodeId self, Action wake) : IDisposable
{
    /// <summary>The number of fetch attempts, so that a brief archive outage does not force a new copy.</summary>
    private const int FetchAttempts = 4;

    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromMinutes(1);

    /// <summary>The major version of the data; zero if it is unknown.</summary>
    private readonly int _version = ServerPaths.ReadVersionFile(paths.AgentFolder) ?? 0;

    private readonly WalFolder _wal = new(paths.Wal);
    /// <summary>A file that says where the data came from, until the data has run under the cluster.</summary>
    private readonly OriginNote _originNote = new(paths);
    private readonly Stopwatch _sinceFailure = Stopwatch.StartNew();

    /// <summary>The data directory. It caches what it reads, so it is replaced when the data has changed.</summary>
    private DataFolder _data = new(paths);

    /// <summary>The state of the data when it was last inspected on disk.</summary>
    private LocalCopy _onDisk = LocalCopy.Empty;

    /// <summary>Observes the server while it is a standby.</summary>
    private StandbyRole? _standby;

    /// <summary>Observes the server while it is the primary; null at all other times.</summary>
    private PrimaryRole? _primary;

    /// <summary>The running or finished check of the upstream; null if there is none.</summary>
    private UpstreamCheck? _upstreamCheck;

    /// <summary>The job that replaces or repairs the data; null if none runs.</summary>
    private RunningJob? _dataJob;

    /// <summary>The job that fetches WAL for a standby; null if none runs.</summary>
    private RunningJob? _fetchJob;

    /// <summary>The node that this copy follows or is rebuilt from; null if there is none.</summary>
    private NodeId? _upstream;

    /// <summary>Why this copy cannot follow its upstream, if it cannot.</summary>
    private FollowObstacle _obstacle;

    /// <summary>The end of this copy's WAL and the LSN at which it left the upstream's history, if it has.</summary>
    private (WalPosition End, ulong Fork)? _divergence;

    /// <summary>How long after a failed job the next one may start; zero after a success.</summary>
    private TimeSpan _retryDelay;

    /// <summary>How often the server was killed since it last streamed or was the primary.</summary>
    private int _killCount;

    /// <summary>The number of fetches that have failed in a row.</summary>
    private int _failedFetches;

    /// <summary>
    /// The round of a restore or an upgrade in which the server was last started; zero for none. Each stage of such a
    /// procedure has its own round number.
    /// </summary>
    private ulong _startRound;

    /// <summary>The cached value of <see cref="LocalCopy.CanResume"/>; null if it must be computed again.</summary>
    private bool? _canResume;

    /// <summary>The errors of the last job or fetch and of the last upstream check; empty for none.</summary>
    private string _jobFault = "", _checkFault = "";

    /// <summary>Whether the standby has streamed since the last <see cref="Attach"/>.</summary>
    private bool _hasStreamed;

    /// <summary>Whether an earlier attachment never led to streaming, and the standby has not streamed since.</summary>
    private bool _hasFailedToStream;

    /// <summary>Whether a copy from a backup was made or attempted since the standby last streamed.</summary>
    private bool _hasTriedBackup;

    /// <summary>Runs the checks and plans the jobs of a procedure, which is a restore or an upgrade.</summary>
    public ProcedureWorker Procedures { get; } = new(paths, server, self, wake);

    /// <summary>When false, a demotion skips the check whether a server limit has to be lowered.</summary>
    public bool MayLowerLimits { get; set; } = true;

    /// <summary>Whether a job has failed recently, so that the next one must wait.</summary>
    public bool IsBackingOff => _sinceFailure.Elapsed < _retryDelay;

    /// <summary>Collects the results of finished jobs, and returns the current state of the copy.</summary>
    public (LocalCopy Copy, CopyDetails Details) Observe()
    {
        if (_dataJob is { Work.IsCompleted: true }) EndDataJob();
        if (_fetchJob is { Work.IsCompleted: true }) EndFetch();
        var (copy, details) = ObserveJobOrCopy();
        // A standby that streams has overcome all earlier failures.
        if (copy.IsStreaming)
        {
            _jobFault = "";
            _hasStreamed = true;
            _hasFailedToStream = false;
            _failedFetches = 0;
            _hasTriedBackup = false;
        }

        if (copy.IsStreaming || _primary is not null)
        {
            // The data now runs under the cluster, so it no longer matters where it came from.
            _killCount = 0;
            _originNote.Remove();
        }

        _checkFault = _upstreamCheck?.Fault ?? _checkFault;
        // Data is partial either because a folder such as a tablespace is out of reach (IsIncomplete), or because an
        // unfinished job has left it so.
        var isLeftPartial = copy is { Data: CopyData.Partial, IsIncomplete: false };
        var streamFault = _hasFailedToStream && details.IsAttached ? $"it does not stream; see {paths.Log}" : "";
        // Only the first fault is reported. If a job has left the data partial, its error explains the most.
        string[] faults = [isLeftPartial ? _jobFault : "", copy.Fault, _checkFault, _jobFault, streamFault];
        copy = copy with
        {
            Upstream = _upstream, Obstacle = _dataJob is null ? _obstacle : FollowObstacle.None,
            Fault = faults.FirstOrDefault(each => each != "", ""),
            IgnoresReload = server.IsStarted && server.IgnoresReloads,
            Job = _fetchJob?.Kind ?? copy.Job, Version = _version, StartedIn = _startRound, Origin = _originNote.Origin,
        };
        details = details with
        {
            HasFailedToStream = _hasFailedToStream, KillCount = _killCount,
            HasFetchFailed = _failedFetches >= FetchAttempts,
            HasTriedBackup = _hasTriedBackup, Work = Procedures.Work,
        };
        return (copy, _upstreamCheck?.AddTo(details) ?? details);
    }

    /// <summary>Creates a new, empty database.</summary>
    public void Create()
    {
        _originNote.Write(CopyOrigin.Created);
        new RebuildJob(paths, server, self, new DataJobSteps(paths, server, CancellationToken.None)).Create();
        _canResume = null;
    }

    /// <summary>Gives the copy a new id, so that what the cluster knows about the old id no longer applies.</summary>
    public void RenewId() => _data.RenewId();

    /// <summary>Starts the server as a standby without an upstream.</summary>
    /// <param name="round">The round of the restore or upgrade that starts the server; zero for none.</param>
    public void Start(ulong round)
    {
        Detach();
        _startRound = round;
        _wal.DeleteTimelinesAfter(_data.End?.TargetTimeline);
        _standby = new StandbyRole(paths, server, _data.End);
        server.Start();
    }

    public void Stop(TimeSpan cleanStopTimeout)
    {
        Detach();
        server.ShutDown(cleanStopTimeout);
        _primary = null;
        _data = new DataFolder(paths);
        _canResume = null;
    }

    public void Kill()
    {
        Detach();
        server.Stop(TimeSpan.Zero);
        _primary = null;
        _data = new DataFolder(paths);
        _canResume = null;
        _killCount++;
    }

    /// <summary>Chooses the node to follow. Streaming begins only with <see cref="Attach"/>, after a check.</summary>
    public void Follow(NodeId node)
    {
        Detach();
        _upstream = node;
        _obstacle = FollowObstacle.None;
        _divergence = null;
    }

    public void StartUpstreamCheck(UpstreamServer upstream, WalPosition end)
    {
        EndUpstreamCheck();
        _upstreamCheck = new UpstreamCheck(paths, upstream, end.Lsn, _data.SegmentSize, wake);
    }

    public void Attach(UpstreamServer upstream)
    {
        EndUpstreamCheck();
        _checkFault = "";
        _hasStreamed = false;
        server.Attach(upstream.StreamingConnectionFor(new(self, _onDisk.Id)));
    }

    public void Reattach(UpstreamServer upstream) =>
        server.Reattach(upstream.StreamingConnectionFor(new(self, _onDisk.Id)));

    /// <summary>Records why this copy cannot follow its upstream.</summary>
    public void Reject(CopyStep.Reject step, WalPosition end)
    {
        _obstacle = step.Obstacle;
        _divergence = step.Fork is { } fork ? (end, fork) : null;
    }

    /// <summary>Stops following the upstream, and cancels any job, fetch or check.</summary>
    public void Detach()
    {
        _dataJob?.Cancellation.Cancel();
        _fetchJob?.Cancellation.Cancel();
        EndDataJob();
        EndFetch();
        EndUpstreamCheck();
        _hasFailedToStream |= server.IsAttached && !_hasStreamed;
        _upstream = null;
        _checkFault = "";
        server.Detach();
    }

    /// <summary>Starts a background job that rewinds this copy or replaces it with a new one.</summary>
    /// <param name="previous">
    /// Where the database was installed before its last upgrade, in case this copy has missed that upgrade.
    /// </param>
    public void StartRebuild(
        CopyJob kind, NodeId node, UpstreamServer source, bool isFromBackup = false, ServerPlace? previous = null)
    {
        Detach();
        var hasCompleteData = _onDisk.Data == CopyData.Whole;
        var divergence = _divergence;
        // Data of the same database that has not diverged holds nothing that the source lacks.
        var isMerelyOutdated = hasCompleteData && divergence is null && _onDisk.System == source.System;
        // The job changes the data, so what the cluster knows about this copy's id will no longer be true.
        if (hasCompleteData) _data.RenewId();
        _upstream = node;
        _failedFetches = 0;
        // A backup is tried only once. If the copy needs another rebuild before it has streamed, the backup was no use.
        _hasTriedBackup |= isFromBackup;
        _dataJob = StartJob(kind, jobSteps =>
        {
            if (previous is not null) UpgradeJob.CarryOverMissedUpgrade(paths, server, previous);
            var rebuild = new RebuildJob(paths, server, self, jobSteps);
            try
            {
                if (kind == CopyJob.Rewind && divergence is var (end, fork)) rebuild.Rewind(source, end, fork);
                else rebuild.ReplaceWithNewCopy(source, isMerelyOutdated, isFromBackup);
            }
            catch (IOException) when (!jobSteps.Cancellation.IsCancellationRequested)
            {
                // This write is safe: the keeper reads the field only after it has seen the job end.
                if (rebuild.NeedsNewCopy) _obstacle = FollowObstacle.WalMissing;
                throw;
            }
        });
    }

    /// <summary>Starts a background job that fetches the WAL after <paramref name="end"/> from the archive.</summary>
    public void StartFetch(UpstreamServer upstream, WalPosition end)
    {
        EndUpstreamCheck();
        _fetchJob = StartJob(CopyJob.Fetch, jobSteps =>
        {
            var source = new RepairSource(paths, upstream, jobSteps.Cancellation);
            source.CheckIsPrimary();
            new WalFetch(paths, server.Context.Options, source, jobSteps.Cancellation)
                .Run(end.Lsn, forcesFirstSegment: true);
        });
    }

    /// <summary>Starts the background job of a restore or an upgrade.</summary>
    public void StartReplacement(ProcedureFacts facts)
    {
        Detach();
        Procedures.EndCheck();
        // Only an upgrade has From, which is the server installation that the database ran on before.
        var isRestore = facts.Procedure.From is null;
        var kind = isRestore ? CopyJob.Restore : CopyJob.Upgrade;
        _dataJob = StartPlannedJob(kind, jobSteps => Procedures.PlanReplacement(facts, jobSteps));
        Procedures.TrackWork(facts.Procedure.Round, _dataJob.Work);
    }

    /// <summary>Ends a restore or an upgrade, by keeping the new data or by putting the previous data back.</summary>
    public void EndReplacement(bool isAdopted)
    {
        if (isAdopted) ReplacementMark.Adopt(paths);
        else ReplacementMark.Read(paths)?.RollBack(paths);
        _data = new DataFolder(paths);
        _canResume = null;
        _obstacle = FollowObstacle.None;
        _divergence = null;
    }

    /// <summary>Sets the rule for synchronous replication, if the server is the primary.</summary>
    public void Apply(SyncRule rule) => _primary?.Apply(rule);

    /// <summary>
    /// Promotes the standby onto the new <paramref name="timeline"/>, and verifies the result.
    /// <paramref name="end"/> is the final end of the standby's WAL.
    /// </summary>
    public void Promote(WalPosition end, int timeline, SyncRule rule)
    {
        server.Rule = rule;
        server.TryApply();
        _wal.SkipTimelines(end.Timeline, timeline);
        server.Promote();
        var history = _wal.ReadHistoryUpTo(new(_wal.NewestTimeline, ulong.MaxValue));
        // The new timeline must have the expected number, and must contain all WAL that the standby had. The last but
        // one entry of the history is the position at which the new timeline forks from its parent.
        if (history.End.Timeline != timeline || history.Ends is not [.., var fork, _] || fork.Lsn < end.Lsn)
            throw new IOException(
                $"the server has not begun timeline {timeline} at {DatabaseCopyFormatter.FormatLsn(end.Lsn)}");
        _primary = new PrimaryRole(server, history);
        _obstacle = FollowObstacle.None;
        _jobFault = "";
        _hasFailedToStream = false;
    }

    /// <summary>Restarts a cleanly stopped primary directly as the primary, on the same timeline.</summary>
    public void Resume(SyncRule rule)
    {
        Detach();
        server.Resume(rule);
        _primary = new PrimaryRole(server, _wal.ReadHistoryUpTo(_onDisk.Position with { Lsn = ulong.MaxValue }));
        _obstacle = default;
        _jobFault = "";
    }

    public void Dispose()
    {
        EndUpstreamCheck();
        Procedures.Dispose();
    }

    private void EndUpstreamCheck()
    {
        _upstreamCheck?.Dispose();
        _upstreamCheck = null;
    }

    /// <summary>Describes a problem with the server's configuration or sessions; empty if there is none.</summary>
    private string ServerFault
    {
        get
        {
            var error = server.OperatorSettings.Error;
            if (error != "") return $"its configuration does not load, so fix this: {error}";
            if (server.IgnoresReloads)
                return $"the server does not reload its settings: fix the error that {paths.Log} names";
            var refusal = server.Sessions.RefusalReason;
            return refusal != "" ? $"it admits no session: {refusal}" : "";
        }
    }

    private (LocalCopy, CopyDetails) ObserveJobOrCopy()
    {
        if (_dataJob is not { } job) return server.IsStarted ? ObserveServer() : ObserveData();
        var copy = new LocalCopy(Streams: [], CopyData.Partial, Job: job.Kind, Percent: job.Steps.Percent);
        return (copy, new CopyDetails());
    }

    /// <summary>Observes the copy while its server is stopped.</summary>
    private (LocalCopy, CopyDetails) ObserveData()
    {
        _onDisk = _data.Observe();
        // A start as a standby would empty the unlogged tables, and would keep a limit above its configured value. A
        // cleanly stopped primary to which either applies should resume directly as the primary instead.
        if (_onDisk.Data == CopyData.Whole)
            _canResume ??=
                _data.IsCleanlyShutDown && (_data.HasUnloggedRows || (MayLowerLimits && server.WouldRaiseLimits()));
        return (
            _onDisk with { CanResume = _onDisk.Data == CopyData.Whole && _canResume == true },
            new CopyDetails { TornBytes = _data.End?.TornBytes ?? 0, Replacement = ReplacementMark.Read(paths)?.Data });
    }

    private (LocalCopy, CopyDetails) ObserveServer()
    {
        // A server keeps running for a minute on deleted files, and must not count as a copy meanwhile.
        if (_data.Id != _onDisk.Id) throw new ServerEnded($"{paths.Data} was removed or replaced under the server");
        if (_data.DetectMissingFolder(_primary is not null) is { } incomplete) return (incomplete, new CopyDetails());
        if (server.IsReady()) server.Sessions.Probe();
        if (server.Sessions.RefusalReason != "") server.EnsureHbaRules();
        var isApplied = TryApplySettings(out var fault);
        var copy = _onDisk with { Fault = fault };
        if (_primary is not null) return (_primary.Observe(copy, isApplied), _primary.Details);
        _standby ??= new StandbyRole(paths, server, endAtStart: null);
        return (_standby.Observe(copy, isFetching: _fetchJob is not null), _standby.Details);
    }

    /// <summary>
    /// Applies the server settings. On a standby an I/O error is only reported as a fault, because a standby whose disk
    /// is too full to write its settings must still answer an election.
    /// </summary>
    private bool TryApplySettings(out string fault)
    {
        try
        {
            var isApplied = server.TryApply();
            fault = ServerFault;
            return isApplied;
        }
        catch (IOException failure) when (_primary is null)
        {
            fault = failure.Message;
            return false;
        }
    }

    private RunningJob StartJob(CopyJob kind, Action<DataJobSteps> runJob) =>
        StartPlannedJob(kind, jobSteps => () => runJob(jobSteps));

    /// <summary>Starts a job that has a part to run on this thread first.</summary>
    /// <param name="plan">Runs on this thread, and returns what is to run in the background.</param>
    private RunningJob StartPlannedJob(CopyJob kind, Func<DataJobSteps, Action> plan)
    {
        var cancellation = new CancellationTokenSource();
        var jobSteps = new DataJobSteps(paths, server, cancellation.Token);
        return new RunningJob(kind, jobSteps, Background.Run(plan(jobSteps), wake), cancellation);
    }

    /// <summary>Waits for the data job, if there is one, records its outcome, and inspects the data again.</summary>
    private void EndDataJob()
    {
        if (_dataJob is not { } job) return;
        Task.WaitAny(job.Work);
        _dataJob = null;
        _standby = null;
        _data = new DataFolder(paths);
        _canResume = null;
        using var cancellation = job.Cancellation;
        if (job.Work.IsCompletedSuccessfully)
        {
            _obstacle = FollowObstacle.None;
            _divergence = null;
            _retryDelay = TimeSpan.Zero;
            _jobFault = "";
        }
        else
        {
            // A cancelled job is neither a success nor a failure, so a restore or an upgrade has no outcome to report.
            if (cancellation.IsCancellationRequested) Procedures.TrackWork(round: 0, task: null);
            else RecordJobFailure(job);
            // The marker file shows an unfinished rebuild. Stop any server that the job has left running on that data.
            if (RebuildMark.Read(paths) is not null) server.Stop(TimeSpan.Zero);
        }

        _onDisk = _data.Observe();
    }

    private void EndFetch()
    {
        if (_fetchJob is not { } job) return;
        Task.WaitAny(job.Work);
        using var cancellation = job.Cancellation;
        _fetchJob = null;
        _standby?.ForgetEnd();
        if (job.Work.IsCompletedSuccessfully)
        {
            _failedFetches = 0;
            _retryDelay = TimeSpan.Zero;
            _jobFault = "";
        }
        else if (!cancellation.IsCancellationRequested)
        {
            _failedFetches++;
            RecordJobFailure(job);
        }
    }

    /// <summary>Records the job's error, and doubles the delay before the next job.</summary>
    private void RecordJobFailure(RunningJob job)
    {
        var jobName = job.Kind.ToString().ToLowerInvariant();
        _jobFault = $"the last {jobName} has failed: {job.Work.Exception?.InnerException?.Message}";
        _retryDelay =
            TimeSpan.FromTicks(Math.Clamp(_retryDelay.Ticks * 2, TimeSpan.TicksPerSecond, MaxRetryDelay.Ticks));
        _sinceFailure.Restart();
    }

    private sealed record RunningJob(CopyJob Kind, DataJobSteps Steps, Task Work, CancellationTokenSource Cancellation);
}
