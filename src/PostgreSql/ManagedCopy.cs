using System.Diagnostics;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Manages the database copy on this node: observes its state for <see cref="CopyRules"/>, and executes the steps that
/// they choose. Long steps, such as a rewind or a copy, run as background jobs.
/// </summary>
/// <param name="wake">Called on any thread when there is something new to observe.</param>
internal sealed class ManagedCopy(ServerPaths paths, ManagedServer server, NodeId self, Action wake) : IDisposable
{
    /// <summary>The number of fetch attempts, so that a brief archive outage does not force a new copy.</summary>
    private const int FetchAttempts = 4;

    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromMinutes(1);

    private readonly int _version = ServerPaths.ReadVersionFile(paths.Home) ?? 0;
    private readonly WalFolder _wal = new(paths.Wal);
    private readonly OriginNote _origin = new(paths);
    private readonly Stopwatch _sinceFailure = Stopwatch.StartNew();
    private DataFolder _data = new(paths);

    /// <summary>The state of the data when it was last inspected on disk.</summary>
    private LocalCopy _onDisk = LocalCopy.Empty;

    private StandbyRole? _standby;
    private PrimaryRole? _primary;
    private UpstreamCheck? _check;

    /// <summary>The job that replaces or repairs the data, and the one that fetches WAL for a standby.</summary>
    private RunningJob? _job, _fetch;

    private NodeId? _upstream;
    private FollowObstacle _obstacle;

    /// <summary>The end of this copy's WAL and the LSN at which it left the upstream's history, if it has.</summary>
    private (WalPosition End, ulong Fork)? _divergence;

    private TimeSpan _retryDelay;
    private int _kills, _failedFetches;
    private ulong _startRound;

    /// <summary>The cached value of <see cref="LocalCopy.CanResume"/>; null if it must be computed again.</summary>
    private bool? _canResume;

    private string _jobFault = "", _checkFault = "";
    private bool _hasStreamed, _hasFailedToStream, _hasTriedBackup;

    public ProcedureWorker Procedures { get; } = new(paths, server, self, wake);

    /// <summary>When false, a demotion skips the check whether a server limit has to be lowered.</summary>
    public bool MayLowerLimits { get; set; } = true;

    /// <summary>Whether a job has failed recently, so that the next one must wait.</summary>
    public bool IsBackingOff => _sinceFailure.Elapsed < _retryDelay;

    /// <summary>Collects the results of finished jobs, and returns the current state of the copy.</summary>
    public (LocalCopy Copy, CopyDetails Details) Observe()
    {
        if (_job is { Work.IsCompleted: true }) EndJob();
        if (_fetch is { Work.IsCompleted: true }) EndFetch();
        var (copy, details) = ObserveJobOrCopy();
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
            _kills = 0;
            _origin.Remove();
        }

        _checkFault = _check?.Fault ?? _checkFault;
        var isLeftPartial = copy is { Data: CopyData.Partial, IsIncomplete: false };
        var streamFault = _hasFailedToStream && details.IsAttached ? $"it does not stream; see {paths.Log}" : "";
        // Only the first fault is reported. If a job has left the data partial, its error explains the most.
        string[] faults = [isLeftPartial ? _jobFault : "", copy.Fault, _checkFault, _jobFault, streamFault];
        copy = copy with
        {
            Upstream = _upstream, Obstacle = _job is null ? _obstacle : FollowObstacle.None,
            Fault = faults.FirstOrDefault(each => each != "", ""),
            IgnoresReload = server.IsStarted && server.IgnoresReloads,
            Job = _fetch?.Kind ?? copy.Job, Version = _version, StartedIn = _startRound, Origin = _origin.Origin,
        };
        details = details with
        {
            HasFailedToStream = _hasFailedToStream, KillCount = _kills,
            HasFetchFailed = _failedFetches >= FetchAttempts,
            HasTriedBackup = _hasTriedBackup, Work = Procedures.Work,
        };
        return (copy, _check?.AddTo(details) ?? details);
    }

    public void Create()
    {
        _origin.Write(CopyOrigin.Created);
        new RebuildJob(paths, server, self, new DataJobSteps(paths, server, CancellationToken.None)).Create();
        _canResume = null;
    }

    public void RenewId() => _data.RenewId();

    /// <summary>Starts the server as a standby without an upstream.</summary>
    /// <param name="round">See <see cref="LocalCopy.StartedIn"/>.</param>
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
        _kills++;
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
        EndCheck();
        _check = new UpstreamCheck(paths, upstream, end.Lsn, _data.SegmentSize, wake);
    }

    public void Attach(UpstreamServer upstream)
    {
        EndCheck();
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
        _job?.Cancellation.Cancel();
        _fetch?.Cancellation.Cancel();
        EndJob();
        EndFetch();
        EndCheck();
        _hasFailedToStream |= server.IsAttached && !_hasStreamed;
        _upstream = null;
        _checkFault = "";
        server.Detach();
    }

    /// <summary>Starts a background job that rewinds this copy or replaces it with a new one.</summary>
    /// <param name="previous">Where the database ran before its last upgrade.</param>
    public void StartRebuild(
        CopyJob kind, NodeId node, UpstreamServer source, bool isFromBackup = false, ServerPlace? previous = null)
    {
        Detach();
        var isWhole = _onDisk.Data == CopyData.Whole;
        var divergence = _divergence;
        var isMerelyOutdated = isWhole && divergence is null && _onDisk.System == source.System;
        if (isWhole) _data.RenewId();
        _upstream = node;
        _failedFetches = 0;
        // If the copy has not streamed by the time of the next copy job, the backup was of no use.
        _hasTriedBackup |= isFromBackup;
        _job = RunJob(kind, work =>
        {
            if (previous is not null) UpgradeJob.CarryOverMissedUpgrade(paths, server, previous);
            var steps = new RebuildJob(paths, server, self, work);
            try
            {
                if (kind == CopyJob.Rewind && divergence is var (end, fork)) steps.Rewind(source, end, fork);
                else steps.Copy(source, isMerelyOutdated, isFromBackup);
            }
            catch (IOException) when (!work.Cancellation.IsCancellationRequested)
            {
                // This write is safe: the keeper reads the field only after it has seen the job end.
                if (steps.NeedsNewCopy) _obstacle = FollowObstacle.WalMissing;
                throw;
            }
        });
    }

    /// <summary>Starts a background job that fetches the WAL after that position from the archive.</summary>
    public void StartFetch(UpstreamServer upstream, WalPosition end)
    {
        EndCheck();
        _fetch = RunJob(CopyJob.Fetch, work =>
        {
            var source = new RepairSource(paths, upstream, work.Cancellation);
            source.CheckIsPrimary();
            new WalFetch(paths, server.Context.Options, source, work.Cancellation)
                .Run(end.Lsn, forcesFirstSegment: true);
        });
    }

    /// <summary>Starts the background job of a restore or an upgrade.</summary>
    public void StartReplacement(ProcedureFacts facts)
    {
        Detach();
        Procedures.EndCheck();
        var kind = facts.Procedure.From is null ? CopyJob.Restore : CopyJob.Upgrade;
        _job = Start(kind, work => Procedures.PlanReplacement(facts, work));
        Procedures.TrackWork(facts.Procedure.Round, _job.Work);
    }

    /// <summary>Ends a replacement, by keeping the new data or by putting the previous data back.</summary>
    public void EndReplacement(bool isAdopted)
    {
        if (isAdopted) ReplacementMark.Adopt(paths);
        else ReplacementMark.Read(paths)?.PutBack(paths);
        _data = new DataFolder(paths);
        _canResume = null;
        _obstacle = FollowObstacle.None;
        _divergence = null;
    }

    public void Apply(SyncRule rule) => _primary?.Apply(rule);

    /// <param name="end">The final position of the standby.</param>
    public void Promote(WalPosition end, int timeline, SyncRule rule)
    {
        server.Rule = rule;
        server.TryApply();
        _wal.SkipTimelines(end.Timeline, timeline);
        server.Promote();
        var history = _wal.ReadHistoryUpTo(new(_wal.NewestTimeline, ulong.MaxValue));
        // The new timeline must have the expected number, and must contain all WAL that the standby had.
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
        EndCheck();
        Procedures.Dispose();
    }

    private void EndCheck()
    {
        _check?.Dispose();
        _check = null;
    }

    /// <summary>Describes a problem with the server's configuration or sessions; empty if there is none.</summary>
    private string ServerFault
    {
        get
        {
            var error = server.OwnSettings.Error;
            if (error != "") return $"its configuration does not load, so fix this: {error}";
            if (server.IgnoresReloads)
                return $"the server does not reload its settings: fix the error that {paths.Log} names";
            var refusal = server.Sessions.RefusalReason;
            return refusal != "" ? $"it admits no session: {refusal}" : "";
        }
    }

    private (LocalCopy, CopyDetails) ObserveJobOrCopy()
    {
        if (_job is not { } job) return server.IsStarted ? ObserveServer() : ObserveData();
        var copy = new LocalCopy(Streams: [], CopyData.Partial, Job: job.Kind, Percent: job.Data.Percent);
        return (copy, new CopyDetails());
    }

    private (LocalCopy, CopyDetails) ObserveData()
    {
        _onDisk = _data.Observe();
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
        var isApplied = TryApply(out var fault);
        var copy = _onDisk with { Fault = fault };
        if (_primary is not null) return (_primary.Observe(copy, isApplied), _primary.Details);
        _standby ??= new StandbyRole(paths, server, endAtStart: null);
        return (_standby.Observe(copy, isFetching: _fetch is not null), _standby.Details);
    }

    /// <summary>
    /// Applies the server settings. On a standby an I/O error is only reported as a fault, because a standby whose disk
    /// is too full to write its settings must still answer an election.
    /// </summary>
    private bool TryApply(out string fault)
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

    private RunningJob RunJob(CopyJob kind, Action<DataJobSteps> steps) => Start(kind, work => () => steps(work));

    /// <param name="plan">Runs on this thread, and returns what is to run in the background.</param>
    private RunningJob Start(CopyJob kind, Func<DataJobSteps, Action> plan)
    {
        var cancellation = new CancellationTokenSource();
        var data = new DataJobSteps(paths, server, cancellation.Token);
        return new RunningJob(kind, data, Background.Run(plan(data), wake), cancellation);
    }

    private void EndJob()
    {
        if (_job is not { } job) return;
        Task.WaitAny(job.Work);
        _job = null;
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
            if (cancellation.IsCancellationRequested) Procedures.TrackWork(round: 0, work: null);
            else OnFailed(job);
            if (RebuildMark.Read(paths) is not null) server.Stop(TimeSpan.Zero);
        }

        _onDisk = _data.Observe();
    }

    private void EndFetch()
    {
        if (_fetch is not { } job) return;
        Task.WaitAny(job.Work);
        using var cancellation = job.Cancellation;
        _fetch = null;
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
            OnFailed(job);
        }
    }

    /// <summary>Records the job's error, and doubles the delay before the next job.</summary>
    private void OnFailed(RunningJob job)
    {
        var jobName = job.Kind.ToString().ToLowerInvariant();
        _jobFault = $"the last {jobName} has failed: {job.Work.Exception?.InnerException?.Message}";
        _retryDelay =
            TimeSpan.FromTicks(Math.Clamp(_retryDelay.Ticks * 2, TimeSpan.TicksPerSecond, MaxRetryDelay.Ticks));
        _sinceFailure.Restart();
    }

    private sealed record RunningJob(CopyJob Kind, DataJobSteps Data, Task Work, CancellationTokenSource Cancellation);
}
