using System.Diagnostics;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// The copy on this node: observes it for <see cref="CopyRules"/>, and takes the steps that they choose.
/// </summary>
/// <param name="wake">Called on any thread when there is something new to observe.</param>
internal sealed class ManagedCopy(ServerPaths paths, ManagedServer server, NodeId self, Action wake) : IDisposable
{
    private static readonly TimeSpan LongestPause = TimeSpan.FromMinutes(1);

    private readonly WalFolder _wal = new(paths.Wal);
    private readonly Stopwatch _sinceFailure = Stopwatch.StartNew();
    private DataFolder _data = new(paths);
    private LocalCopy _stored = LocalCopy.Empty;
    private StandbyRole? _standby;
    private PrimaryRole? _primary;
    private UpstreamCheck? _check;
    private RunningJob? _job;
    private NodeId? _upstream;
    private FollowObstacle _obstacle;
    private (WalPosition End, ulong Fork)? _divergence;
    private TimeSpan _pause;
    private int _kills;
    private string _jobFault = "", _checkFault = "";
    private bool _hasStreamed, _hasFailedToStream;

    /// <summary>A job has failed, and the next is to wait.</summary>
    public bool IsPausing => _sinceFailure.Elapsed < _pause;

    public (LocalCopy Copy, CopyDetails Details) Observe()
    {
        if (_job is { Work.IsCompleted: true }) EndJob();
        var (copy, details) = _job is { } job
            ? (new LocalCopy([], CopyData.Partial, Job: job.Kind, Percent: job.Steps.Percent), new CopyDetails())
            : server.IsStarted ? ObserveServer()
            : (_stored = _data.Observe(), new CopyDetails { TornBytes = _data.End?.TornBytes ?? 0 });
        if (copy.IsStreaming) (_jobFault, _hasStreamed, _hasFailedToStream) = ("", true, false);
        if (copy.IsStreaming || _primary is not null) _kills = 0;
        _checkFault = _check?.Fault ?? _checkFault;
        string[] faults =
        [
            copy is { Data: CopyData.Partial, IsIncomplete: false } ? _jobFault : "", copy.Fault, _checkFault,
            _jobFault, _hasFailedToStream && details.IsAttached ? $"it does not stream; see {paths.Log}" : "",
        ];
        copy = copy with
        {
            Upstream = _upstream, Obstacle = _job is null ? _obstacle : FollowObstacle.None,
            Fault = faults.FirstOrDefault(each => each != "", ""),
            IgnoresReload = server.IsStarted && server.IgnoresReloads,
        };
        details = details with { HasFailedToStream = _hasFailedToStream, Kills = _kills };
        return (copy, _check?.AddTo(details) ?? details);
    }

    public void Create() => new RebuildJob(paths, server, self, CancellationToken.None).Create();

    public void Renew() => _data.RenewId();

    public void Start()
    {
        Detach();
        _wal.ForgetTimelinesAfter(_data.End?.Target);
        _standby = new StandbyRole(paths, server, _data.End);
        server.Start();
    }

    public void Stop(TimeSpan cleanly)
    {
        Detach();
        server.ShutDown(cleanly);
        (_primary, _data) = (null, new DataFolder(paths));
    }

    public void Kill()
    {
        Detach();
        server.Stop(TimeSpan.Zero);
        (_primary, _data, _kills) = (null, new DataFolder(paths), _kills + 1);
    }

    public void Follow(NodeId node)
    {
        Detach();
        (_upstream, _obstacle, _divergence) = (node, FollowObstacle.None, null);
    }

    public void Check(UpstreamServer upstream, WalPosition end)
    {
        Dispose();
        _check = new UpstreamCheck(paths, upstream, end.Lsn, _data.SegmentSize, wake);
    }

    public void Attach(UpstreamServer upstream)
    {
        Dispose();
        (_checkFault, _hasStreamed) = ("", false);
        server.Attach(upstream.StreamFor(new(self, _stored.Id)));
    }

    public void Reject(CopyStep.Reject step, WalPosition end) =>
        (_obstacle, _divergence) = (step.Obstacle, step.Fork is { } fork ? (end, fork) : null);

    public void Detach()
    {
        _job?.Cancellation.Cancel();
        EndJob();
        Dispose();
        _hasFailedToStream |= server.IsAttached && !_hasStreamed;
        (_upstream, _checkFault) = (null, "");
        server.Detach();
    }

    public void Begin(CopyJob kind, NodeId node, UpstreamServer source)
    {
        Detach();
        var (isWhole, divergence) = (_stored.Data == CopyData.Whole, _divergence);
        if (isWhole) _data.RenewId();
        var cancellation = new CancellationTokenSource();
        var steps = new RebuildJob(paths, server, self, cancellation.Token);
        (_upstream, _job) = (node, new RunningJob(kind, steps, Background.Run(Work, wake), cancellation));

        void Work()
        {
            if (kind == CopyJob.Rewind && divergence is var (end, fork)) steps.Rewind(source, end, fork);
            else steps.Copy(source, isOnlyBehind: isWhole && divergence is null);
        }
    }

    public void Apply(SyncRule rule) => _primary?.Apply(rule);

    /// <param name="end">The final position of the standby.</param>
    public void Promote(WalPosition end, int timeline, SyncRule rule)
    {
        server.Rule = rule;
        server.TryApply();
        _wal.SkipTimelines(end.Timeline, timeline);
        server.Promote();
        var history = _wal.HistoryUpTo(new(_wal.NewestTimeline, ulong.MaxValue));
        if (history.End.Timeline != timeline || history.Ends is not [.., var fork, _] || fork.Lsn < end.Lsn)
            throw new IOException($"the server has not begun timeline {timeline} at {CopyWords.Lsn(end.Lsn)}");
        (_primary, _obstacle, _jobFault) = (new PrimaryRole(server, history), FollowObstacle.None, "");
        _hasFailedToStream = false;
    }

    /// <summary>Ends the check of the upstream.</summary>
    public void Dispose()
    {
        _check?.Dispose();
        _check = null;
    }

    private string ServerFault =>
        server.OwnSettings.Error is not "" and var error ? $"its configuration does not load, so fix this: {error}"
        : server.IgnoresReloads ? $"the server does not reload its settings: fix the error that {paths.Log} names"
        : server.Sessions.Refusal is not "" and var refusal ? $"it admits no session: {refusal}"
        : "";

    private (LocalCopy, CopyDetails) ObserveServer()
    {
        // A server goes on for a minute with files that are deleted, and must not pass for a copy meanwhile.
        if (_data.Id != _stored.Id) throw new ServerEnded($"{paths.Data} was removed or replaced under the server");
        if (_data.ObserveLoss(_primary is not null) is { } incomplete) return (incomplete, new CopyDetails());
        if (server.IsReady()) server.Sessions.Probe();
        if (server.Sessions.Refusal != "") server.KeepRules();
        var isApplied = TryApply(out var fault);
        var copy = _stored with { Fault = fault };
        if (_primary is not null) return (_primary.Observe(copy, isApplied), _primary.Details);
        _standby ??= new StandbyRole(paths, server, stored: null);
        return (_standby.Observe(copy), _standby.Details);
    }

    /// <summary>A standby whose disk is too full for its settings must still answer an election.</summary>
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

    private void EndJob()
    {
        if (_job is not { } job) return;
        Task.WaitAny(job.Work);
        (_job, _standby, _data) = (null, null, new DataFolder(paths));
        using var cancellation = job.Cancellation;
        if (job.Work.IsCompletedSuccessfully)
        {
            (_obstacle, _divergence, _pause, _jobFault) = (FollowObstacle.None, null, TimeSpan.Zero, "");
        }
        else
        {
            if (!cancellation.IsCancellationRequested) OnFailed(job);
            if (RebuildMark.Read(paths) is not null) server.Stop(TimeSpan.Zero);
        }

        _stored = _data.Observe();
    }

    private void OnFailed(RunningJob job)
    {
        var what = job.Kind == CopyJob.Rewind ? "rewind" : "copy";
        _jobFault = $"the last {what} has failed: {job.Work.Exception?.InnerException?.Message}";
        if (job.Steps.IsHopeless) _obstacle = FollowObstacle.WalMissing;
        _pause = TimeSpan.FromTicks(Math.Clamp(_pause.Ticks * 2, TimeSpan.TicksPerSecond, LongestPause.Ticks));
        _sinceFailure.Restart();
    }

    private sealed record RunningJob(CopyJob Kind, RebuildJob Steps, Task Work, CancellationTokenSource Cancellation);
}
