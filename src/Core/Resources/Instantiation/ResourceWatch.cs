using System.Globalization;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Monitors the resources of this node (paper 4.4.2) in three ways: recurring monitor actions, health reports from
/// their programs, and the exit of their processes. It is part of the executor, because a resource has only one agent
/// call at a time.
/// </summary>
internal sealed class ResourceWatch(LocalResources resources, AgentCalls calls, OwnStops stops)
{
    /// <summary>
    /// The number of low bits of an instance number that count the instances; the high bits hold the incarnation. No
    /// incarnation receives reports about more instances than fit.
    /// </summary>
    private const int InstanceBits = 24;

    private ResourceTraces? _traces;
    private ulong _lastInstance;

    // The monotonic time at startup, and the wall-clock time then, in seconds since 1970 (zero if unknown).
    private (Instant Now, long Date) _started;

    private ResourceTraces Traces => _traces ??= new ResourceTraces();

    public void Begin(Instant now, Started started)
    {
        _started = (now, started.Date);
        _lastInstance = started.Incarnation << InstanceBits;
    }

    /// <summary>Converts a monotonic instant to seconds since 1970; zero on a host without a calendar.</summary>
    public long SecondsAt(Instant now) => _started.Date == 0 ? 0 : DateOf(now) / 1000;

    public void ForgetEvidence(LocalResource resource) => _traces?.Forget(resource.Number);

    public void ForgetDeleted(Effects effects) =>
        _traces?.Forget(each => resources.Numbered(each) is not { IsOrphan: false }, effects);

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case WatchAlarm timer when resources.Numbered(timer.Resource) is { IsOrphan: false } resource:
                OnTimer(input.Now, resource, timer, effects);
                break;
            case ResourceProcessEnded ended when resources.Find(ended.Resource) is { } resource:
                OnProcessEnded(input.Now, resource, ended, effects);
                break;
            case ReportHealth report:
                OnReportHealth(input.Now, report, effects);
                break;
            case TraceResource trace when resources.Find(trace.Resource) is { } resource:
                Traces.Report(resource.Number, trace, effects);
                break;
            case TraceResource trace:
                effects.Answer(trace.Call, new ResourceTraced(Exists: false, Entries: []));
                break;
            case CallEnded ended when _traces is { IsFollowed: true }:
                _traces.End(ended.Call);
                break;
        }
    }

    private void OnReportHealth(Instant now, ReportHealth report, Effects effects)
    {
        var instance = NameInstance(report.Resource);
        var outcome = OnReport(now, report, effects);
        effects.Answer(report.Call, new HealthNoted(outcome, instance));
    }

    /// <summary>Records an agent's reply in the resource's trace, before the reply changes the state.</summary>
    public void Trace(Instant now, LocalResource resource, AgentReply reply, Effects effects)
    {
        Invariant.That(resource.CallId == reply.Id);
        var isMonitor = resource.CallAction == AgentAction.Monitor;
        var mayBeAbsent = !resource.State.IsRunning() && AgentVerdict.IsAbsent(reply);
        var hasSucceeded = AgentVerdict.Exited(reply, AgentVerdict.Success);
        var isHealthy = hasSucceeded || (isMonitor && (AgentVerdict.IsRunning(reply) || mayBeAbsent));
        var isDeclined = resource is { CallAction: AgentAction.Reload, IsOutdated: true }
            && AgentVerdict.Exited(reply, AgentVerdict.Unimplemented);
        if (resource.IsOrphan || isDeclined) return;
        // Healthy results are traced only while a client follows a trace.
        if (isHealthy && _traces is not { IsFollowed: true }) return;
        var text = hasSucceeded
            ? $"{resource.CallAction.Word()} succeeded"
            : AgentVerdict.Describe(resource.CallAction, reply);
        var depth = isMonitor && resource.State.IsRunning() ? resource.Monitors[resource.Monitors.Current].Depth : 0;
        if (depth > 0) text += $" (depth {depth.ToString(CultureInfo.InvariantCulture)})";
        Traces.Add(resource.Number, new TraceEntry(DateOf(now), !isHealthy, text, reply.Output), effects);
    }

    /// <summary>
    /// Reports changes of health, and handles the failure or the monitors that were waiting for the agent.
    /// </summary>
    public void Advance(LocalResource resource, Effects effects)
    {
        Invariant.That(resource.Health is not null || !resource.State.IsRunning());
        if (resource.IsOrphan) return;
        if (resource.HasUnreportedConcern) resources.Report(resource, effects);
        if (!resources.IsWatched(resource.Definition.Index)) return;
        if (resource is { CallId: 0, Health: { Failure: { } failure } health })
        {
            health.Failure = null;
            effects.Raise(failure with { Resource = resource.Definition.Index });
            var ban = failure.LeavesNode ? ResourceBan.Here : ResourceBan.None;
            MonitorResults.Fail(resources, resource, failure.Reason, failed: null, ban, effects);
            stops.Advance(effects);
        }

        while (resource is { CallId: 0, Monitors.IsAnyDue: true }) RunMonitor(resource, effects);
    }

    private void RunMonitor(LocalResource resource, Effects effects)
    {
        var (interval, timeout, depth, role) = resource.Monitors.TakeNext();
        var isStopped = role == MonitorRole.Stopped;
        Invariant.That(isStopped ? resource.State == ResourceState.Stopped : resource.State.IsRunning());
        // Skip the monitor, because migration, leaving and unfencing rely on a stopped resource having no call in
        // progress.
        var mustStayIdle = resource.MayBeForgotten || resources.IsLeaving || resources.Storage == StorageAccess.Cut;
        if (isStopped && mustStayIdle)
        {
            resource.Monitors.Repeat(effects);
            return;
        }

        // Agents treat a monitor without an interval as a probe, and only in a probe is an absent resource not an
        // error.
        calls.Call(resource, AgentAction.Monitor, isStopped ? TimeSpan.Zero : interval, timeout, effects, depth: depth);
        Invariant.That(resource.CallId >= resource.LastChange);
    }

    private void OnTimer(Instant now, LocalResource resource, WatchAlarm timer, Effects effects)
    {
        switch (timer)
        {
            case MonitorDue due:
                resource.Monitors.OnDue(due);
                break;
            case StartGraceOver over:
                resource.Health?.OnGraceOver(over);
                break;
            case NoReportDue due when due.Generation == resource.Generation:
                Invariant.That(resource.Health is not null);
                var index = resource.Definition.Index;
                if (resource.Health.NoteSilence(due, !resources.IsWatched(index), effects))
                    Notice(now, new FailureNoticed(index, "its heartbeat has stopped"), effects);
                break;
        }

        Advance(resource, effects);
    }

    /// <summary>
    /// Treats the exit of a watched process as a failure, unless the agent may have caused it by a stop, demotion or
    /// reload.
    /// </summary>
    private void OnProcessEnded(Instant now, LocalResource resource, ResourceProcessEnded ended, Effects effects)
    {
        Invariant.That(ended.Resource == resource.Definition.Id);
        if (ended.Call < resource.LastChange || !resource.State.IsRunning() || !resource.Definition.Watch.IsPassive
            || !resources.IsWatched(resource.Definition.Index)) return;
        Notice(now, new FailureNoticed(resource.Definition.Index, ended.Reason), effects);
        Advance(resource, effects);
    }

    /// <summary>
    /// Returns a number that identifies the running instance. The fencing token cannot serve, because it is unknown for
    /// an instance that a probe found running.
    /// </summary>
    private ulong NameInstance(string resource)
    {
        if (resources.Find(resource)?.Health is not { } health) return 0;
        if (health.Number is { } number) return number;
        _lastInstance++;
        health.Number = _lastInstance;
        return _lastInstance;
    }

    private HealthOutcome OnReport(Instant now, ReportHealth report, Effects effects)
    {
        if (resources.Find(report.Resource) is not { } resource) return HealthOutcome.NoSuchResource;
        if (!resource.Definition.Watch.TakesReports) return HealthOutcome.NotAllowed;
        if (!resources.IsWatched(resource.Definition.Index)) return HealthOutcome.NotWatched;
        Invariant.That(resource.StartToken <= resource.Token);
        var isReplaced = report.Token != 0 && report.Token < resource.StartToken;
        if (isReplaced || resource.Health is not { } health) return HealthOutcome.NotRunning;
        if (report.Instance is { } meant && meant != health.Number) return HealthOutcome.NotRunning;
        var line = string.Concat(report.Reason.Select(static each => char.IsControl(each) ? ' ' : each));
        var reason = ResourceStatus.Shortened(line == "" ? "reported by its program" : $"reported: {line}");
        health.NoteHeartbeat(report.Health == ResourceHealth.Ok ? null : reason);
        var leaves = report.Health == ResourceHealth.FailedHere;
        if (report.Health > ResourceHealth.Degraded)
            Notice(now, new FailureNoticed(resource.Definition.Index, reason, report.Evidence, leaves), effects);
        Advance(resource, effects);
        return HealthOutcome.Accepted;
    }

    /// <summary>
    /// Traces a failure that no monitor has found, and keeps it until the agent is free. <see cref="Advance"/> then
    /// applies it.
    /// </summary>
    private void Notice(Instant now, FailureNoticed failure, Effects effects)
    {
        var number = resources[failure.Resource].Number;
        var health = resources[failure.Resource].Health;
        Invariant.That(health is not null);
        Invariant.That(resources.IsWatched(failure.Resource));
        health.Failure ??= failure;
        Traces.Add(number, new TraceEntry(DateOf(now), IsFailure: true, failure.Reason, failure.Evidence), effects);
    }

    private long DateOf(Instant now) =>
        _started.Date * 1000 + (now - _started.Now).Ticks / TimeSpan.TicksPerMillisecond;
}
