using System.Globalization;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Monitors the resources of this node (paper 4.4.2) in three ways: recurring monitor actions, health reports from
/// their programs, and the exit of their processes. It is part of the executor, because a resource has only one agent
/// call at a time.
/// </summary>
/// <remarks>
/// An "instance" is one run of a resource, from a start to the next stop. A "trace" is the log of a resource's recent
/// agent results and failures, which a client can read or follow. An "orphan" is a deleted resource that still runs.
/// A resource's <c>CallId</c> is the id of its agent call in progress, or zero while its agent is free.
/// </remarks>
internal sealed class ResourceMonitor(LocalResources resources, AgentCalls calls, AutonomousStopRunner autonomousStops)
{
    /// <summary>
    /// An instance number has the node's incarnation in its high bits, and a counter in this many low bits, so no
    /// number repeats after a restart. No incarnation receives reports about enough instances to overflow the counter.
    /// </summary>
    private const int InstanceBits = 24;

    private ResourceTraces? _traces;
    private ulong _lastInstanceNumber;

    // The monotonic time at startup, and the wall-clock time then, in seconds since 1970 (zero if unknown).
    private (Instant Now, long Date) _startTime;

    private ResourceTraces Traces => _traces ??= new ResourceTraces();

    public void Begin(Instant now, Started started)
    {
        _startTime = (now, started.Date);
        _lastInstanceNumber = started.Incarnation << InstanceBits;
    }

    /// <summary>Converts a monotonic instant to seconds since 1970; zero on a host without a calendar.</summary>
    public long ToUnixSeconds(Instant now) => _startTime.Date == 0 ? 0 : ToUnixMilliseconds(now) / 1000;

    public void ClearTrace(LocalResource resource) => _traces?.Forget(resource.Number);

    public void ClearTracesOfDeleted(Effects effects) =>
        _traces?.Forget(number => resources.FindByNumber(number) is not { IsOrphan: false }, effects);

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case WatchAlarm timer when resources.FindByNumber(timer.Resource) is { IsOrphan: false } resource:
                OnTimer(input.Now, resource, timer, effects);
                break;
            case ResourceProcessEnded ended when resources.Find(ended.Resource) is { } resource:
                OnProcessEnded(input.Now, resource, ended, effects);
                break;
            case ReportHealth report:
                OnReportHealth(input.Now, report, effects);
                break;
            case TraceResource trace when resources.Find(trace.Resource) is { } resource:
                Traces.AnswerRequest(resource.Number, trace, effects);
                break;
            case TraceResource trace:
                effects.Answer(trace.Call, new ResourceTraced(Exists: false, Entries: []));
                break;
            case CallEnded ended when _traces is { HasFollowers: true }:
                _traces.RemoveFollower(ended.Call);
                break;
        }
    }

    private void OnReportHealth(Instant now, ReportHealth report, Effects effects)
    {
        var instance = GetInstanceNumber(report.Resource);
        var outcome = ApplyHealthReport(now, report, effects);
        effects.Answer(report.Call, new HealthNoted(outcome, instance));
    }

    /// <summary>Records an agent's reply in the resource's trace, before the reply changes the state.</summary>
    public void TraceReply(Instant now, LocalResource resource, AgentReply reply, Effects effects)
    {
        // A result is healthy if the action succeeded, or if a monitor found the resource running or rightly absent.
        Invariant.That(resource.CallId == reply.Id);
        var isMonitor = resource.CallAction == AgentAction.Monitor;
        var isAbsentAsExpected = !resource.State.IsRunning() && AgentVerdict.IsAbsent(reply);
        var hasSucceeded = AgentVerdict.Exited(reply, AgentVerdict.Success);
        var isHealthy = hasSucceeded || (isMonitor && (AgentVerdict.IsRunning(reply) || isAbsentAsExpected));
        // The agent cannot reload changed parameters. That is no failure, so it is not traced.
        var isReloadDeclined = resource is { CallAction: AgentAction.Reload, IsOutdated: true }
            && AgentVerdict.Exited(reply, AgentVerdict.Unimplemented);
        if (resource.IsOrphan || isReloadDeclined) return;
        // Healthy results are traced only while a client follows a trace.
        if (isHealthy && _traces is not { HasFollowers: true }) return;

        var text = hasSucceeded
            ? $"{resource.CallAction.Word()} succeeded"
            : AgentVerdict.Describe(resource.CallAction, reply);
        // The check depth (OCF_CHECK_LEVEL) tells the monitors of a running resource apart.
        var isMonitorOfRunningResource = isMonitor && resource.State.IsRunning();
        var depth = isMonitorOfRunningResource ? resource.Monitors[resource.Monitors.CurrentMonitor].Depth : 0;
        if (depth > 0) text += $" (depth {depth.ToString(CultureInfo.InvariantCulture)})";
        Traces.Add(resource.Number, new TraceEntry(ToUnixMilliseconds(now), !isHealthy, text, reply.Output), effects);
    }

    /// <summary>
    /// Does what is waiting for a resource: reports a change of its health and then, if its agent is free, applies a
    /// queued failure and runs the monitors that are due.
    /// </summary>
    public void Advance(LocalResource resource, Effects effects)
    {
        Invariant.That(resource.Health is not null || !resource.State.IsRunning());
        if (resource.IsOrphan) return;
        // Report if the resource has become degraded or healthy, or is degraded for another reason.
        if (resource.HasUnreportedHealthChange) resources.ReportStatus(resource, effects);
        if (!resources.IsMonitored(resource.Definition.Index)) return;
        // Apply the failure that QueueFailure has stored, now that the agent is free.
        if (resource is { CallId: 0, Health: { PendingFailure: { } failure } health })
        {
            health.PendingFailure = null;
            effects.Raise(failure with { Resource = resource.Definition.Index });
            // A program that reported FailedHere has asked for the resource to be moved off this node.
            var ban = failure.LeavesNode ? ResourceBan.Here : ResourceBan.None;
            MonitorResultHandler.ApplyMonitorFailure(
                resources, resource, failure.Reason, failedAction: null, ban, effects);
            autonomousStops.Advance(effects);
        }

        while (resource is { CallId: 0, Monitors.IsAnyDue: true }) RunMonitor(resource, effects);
    }

    private void RunMonitor(LocalResource resource, Effects effects)
    {
        var (interval, timeout, depth, role) = resource.Monitors.DequeueNext();
        var isMonitorOfStoppedResource = role == MonitorRole.Stopped;
        Invariant.That(
            isMonitorOfStoppedResource ? resource.State == ResourceState.Stopped : resource.State.IsRunning());
        // Skip the monitor of a stopped resource if it may be migrating here, the node is leaving, or the node is
        // fenced from its storage. Migration, leaving and unfencing rely on such a resource having no call in progress.
        var mustStayIdle =
            resource.MayHaveUnrecordedMigration || resources.IsLeaving || resources.Storage == StorageAccess.Cut;
        if (isMonitorOfStoppedResource && mustStayIdle)
        {
            resource.Monitors.ScheduleNextRun(effects);
            return;
        }

        // A stopped resource is monitored with an interval of zero. Agents treat that as a probe, and only in a probe
        // is an absent resource not an error.
        calls.CallAgent(
            resource, AgentAction.Monitor, isMonitorOfStoppedResource ? TimeSpan.Zero : interval, timeout, effects,
            depth: depth);
        Invariant.That(resource.CallId >= resource.LastChangingCallId);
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
            case NoReportDue due when due.Generation == resource.StateGeneration:
                // The program's heartbeat (a health report) is due. The check returns true if it has stopped.
                Invariant.That(resource.Health is not null);
                var index = resource.Definition.Index;
                var isUnmonitored = !resources.IsMonitored(index);
                if (resource.Health.RecordHeartbeatCheck(due, isUnmonitored, effects))
                    QueueFailure(now, new FailureNoticed(index, "its heartbeat has stopped"), effects);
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
        // ended.Call is the agent call during which the host began to watch the process. LastChangingCallId is the last
        // call other than a monitor. If that call is later, such as a stop, it may have ended the process on purpose.
        var mayBeCausedByAgent = ended.Call < resource.LastChangingCallId;
        if (mayBeCausedByAgent || !resource.State.IsRunning()) return;
        var watchesProcess = resource.Definition.Watch.IsPassive;
        if (!watchesProcess || !resources.IsMonitored(resource.Definition.Index)) return;
        QueueFailure(now, new FailureNoticed(resource.Definition.Index, ended.Reason), effects);
        Advance(resource, effects);
    }

    /// <summary>
    /// Returns a number that identifies the running instance, and assigns one on first use; zero if none runs. The
    /// fencing token cannot serve, because it is unknown for an instance that a probe found running.
    /// </summary>
    private ulong GetInstanceNumber(string resource)
    {
        if (resources.Find(resource)?.Health is not { } health) return 0;
        if (health.InstanceNumber is { } number) return number;
        _lastInstanceNumber++;
        health.InstanceNumber = _lastInstanceNumber;
        return _lastInstanceNumber;
    }

    private HealthOutcome ApplyHealthReport(Instant now, ReportHealth report, Effects effects)
    {
        if (resources.Find(report.Resource) is not { } resource) return HealthOutcome.NoSuchResource;
        if (!resource.Definition.Watch.TakesReports) return HealthOutcome.NotAllowed;
        if (!resources.IsMonitored(resource.Definition.Index)) return HealthOutcome.NotWatched;
        Invariant.That(resource.StartFencingToken <= resource.FencingToken);
        // A report may name its instance by fencing token (zero if it does not). A token below the one with which the
        // running instance was started belongs to an earlier instance. Health is null while no instance runs.
        var isAboutEarlierInstance = report.Token != 0 && report.Token < resource.StartFencingToken;
        if (isAboutEarlierInstance || resource.Health is not { } health) return HealthOutcome.NotRunning;
        if (report.Instance is { } reportedInstance && reportedInstance != health.InstanceNumber)
            return HealthOutcome.NotRunning;

        var singleLineReason = string.Concat(report.Reason.Select(static each => char.IsControl(each) ? ' ' : each));
        var reason = ResourceStatus.TruncateReason(
            singleLineReason == "" ? "reported by its program" : $"reported: {singleLineReason}");
        health.RecordHeartbeat(report.Health == ResourceHealth.Ok ? null : reason);
        var mustLeaveNode = report.Health == ResourceHealth.FailedHere;
        var reportsFailure = report.Health > ResourceHealth.Degraded; // Failed or FailedHere.
        if (reportsFailure)
            QueueFailure(
                now, new FailureNoticed(resource.Definition.Index, reason, report.Evidence, mustLeaveNode), effects);
        Advance(resource, effects);
        return HealthOutcome.Accepted;
    }

    /// <summary>
    /// Traces a failure that no monitor has found, and keeps it until the agent is free. <see cref="Advance"/> then
    /// applies it.
    /// </summary>
    private void QueueFailure(Instant now, FailureNoticed failure, Effects effects)
    {
        var number = resources[failure.Resource].Number;
        var health = resources[failure.Resource].Health;
        Invariant.That(health is not null);
        Invariant.That(resources.IsMonitored(failure.Resource));
        health.PendingFailure ??= failure;
        Traces.Add(number, new TraceEntry(ToUnixMilliseconds(now), IsFailure: true, failure.Reason, failure.Evidence),
            effects);
    }

    private long ToUnixMilliseconds(Instant now) =>
        _startTime.Date * 1000 + (now - _startTime.Now).Ticks / TimeSpan.TicksPerMillisecond;
}
