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

    private readonly DataFolder _data = new(paths);
    private readonly WalFolder _wal = new(paths.Wal);
    private readonly Stopwatch _sinceFailure = Stopwatch.StartNew();
    private LocalCopy _stored = LocalCopy.Empty;
    private StandbyRole? _standby;
    private PrimaryRole? _primary;
    private UpstreamLink? _link;
    private RunningJob? _job;
    private NodeId? _upstream;
    private FollowObstacle _obstacle;
    private (WalPosition End, ulong Fork)? _divergence;
    private TimeSpan _pause;
    private string _jobFault = "";

    /// <summary>A job has failed, and the next is to wait.</summary>
    public bool IsPausing => _sinceFailure.Elapsed < _pause;

    public LocalCopy Observe()
    {
        if (_job is { Work.IsCompleted: true }) EndJob();
        var copy = _job is { } job
            ? LocalCopy.Empty with { Data = CopyData.Partial, Job = job.Kind, Percent = job.Steps.Percent }
            : server.IsStarted ? ObserveServer()
            : _stored = _data.Observe();
        return copy with
        {
            Upstream = _upstream, IsFinal = copy.IsFinal && _upstream is null,
            Obstacle = _job is null ? _obstacle : FollowObstacle.None,
            Fault = new[] { copy.Fault, _link?.Fault ?? "", _jobFault }.FirstOrDefault(each => each != "", ""),
        };
    }

    public void Create() => new RebuildJob(paths, server, self, CancellationToken.None).Create();

    public void Start()
    {
        Detach();
        _standby = null;
        server.Start();
    }

    public void Stop(TimeSpan cleanly)
    {
        Detach();
        server.Stop(cleanly);
        _primary = null;
    }

    public void Follow(NodeId node, UpstreamServer upstream)
    {
        Detach();
        (_upstream, _obstacle, _divergence) = (node, FollowObstacle.None, null);
        _link = new UpstreamLink(paths, server, upstream, self, wake);
    }

    public void Detach()
    {
        _job?.Cancellation.Cancel();
        EndJob();
        Dispose();
        (_upstream, server.Upstream) = (null, "");
    }

    public void Begin(CopyJob kind, NodeId node, UpstreamServer source)
    {
        Detach();
        var (isWhole, divergence) = (_stored.Data == CopyData.Whole, _divergence);
        if (isWhole) _data.RenewId();
        var cancellation = new CancellationTokenSource();
        var steps = new RebuildJob(paths, server, self, cancellation.Token);
        (_upstream, _job) = (node, new RunningJob(kind, steps, Background.Run(Work, wake), cancellation));

        UpstreamServer Work()
        {
            if (kind == CopyJob.Rewind && divergence is var (end, fork)) steps.Rewind(source, end, fork);
            else steps.Copy(source, isOnlyBehind: isWhole && divergence is null);
            return source;
        }
    }

    public void Apply(SyncRule rule) => _primary?.Apply(rule);

    /// <param name="from">The timeline of the standby.</param>
    public void Promote(int from, int timeline, SyncRule rule)
    {
        server.Rule = rule;
        if (!Postmaster.WaitFor(server.TryApply, ManagedServer.Timeout)) throw new IOException(NotReloaded);
        _wal.SkipTimelines(from, timeline);
        server.Query("select pg_promote(false)");
        Postmaster.WaitFor(() => server.Query("select pg_is_in_recovery()") is [["f"]], TimeSpan.MaxValue);
        if (_wal.NewestTimeline != timeline)
            throw new IOException($"the server has begun timeline {_wal.NewestTimeline}, not {timeline}");
        server.KeepStandbySignal();
        (_primary, _obstacle, _jobFault) = (new PrimaryRole(server, timeline), FollowObstacle.None, "");
    }

    /// <summary>Ends the checks of the upstream.</summary>
    public void Dispose()
    {
        _link?.Dispose();
        _link = null;
    }

    private string NotReloaded => $"the server does not reload its settings: fix the error that {paths.Log} names";

    private LocalCopy ObserveServer()
    {
        if (!server.IsReady()) return _stored with { Server = ServerState.Starting };
        // A server goes on for a minute with files that are deleted, and must not pass for a copy meanwhile.
        if (_data.Id != _stored.Id) throw new ServerEnded($"{paths.Data} was removed or replaced under the server");
        var isApplied = server.TryApply();
        var copy = _stored with { Fault = isApplied ? "" : NotReloaded };
        if (_primary is not null) return _primary.Observe(copy, isApplied);
        copy = (_standby ??= new StandbyRole(server, _wal)).Observe(copy, isApplied);
        if (copy.IsStreaming) _jobFault = "";
        if (_link?.Advance(copy) is not { } check) return copy;
        (_obstacle, _divergence) = (check.Obstacle, check.Fork is { } fork ? (copy.Position, fork) : null);
        Dispose();
        return copy;
    }

    private void EndJob()
    {
        if (_job is not { } job) return;
        Task.WaitAny(job.Work);
        (_job, _standby) = (null, null);
        using var cancellation = job.Cancellation;
        if (job.Work.IsCompletedSuccessfully)
        {
            (_obstacle, _divergence, _pause, _jobFault) = (FollowObstacle.None, null, TimeSpan.Zero, "");
            _link = new UpstreamLink(paths, server, job.Work.Result, self, wake);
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

    private sealed record RunningJob(
        CopyJob Kind, RebuildJob Steps, Task<UpstreamServer> Work, CancellationTokenSource Cancellation);
}
