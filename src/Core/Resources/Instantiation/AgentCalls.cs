using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Calls the resource agents on this node, one call at a time for each resource, and turns their replies into state
/// changes (paper 4.4.4).
/// </summary>
/// <remarks>
/// <list type="bullet">
/// <item>A resource whose <c>CallId</c> is zero has no call in progress.</item>
/// <item>
/// A resource enters a transitional state (<c>IsChanging</c>), such as Stopping, as soon as the action is decided. The
/// action's own call may still have to wait for a monitor, notification or reload to end.
/// </item>
/// <item>
/// The agent of a clone may ask to be notified before and after each action. Normally the coordinator sends these
/// notifications. If this node stops or demotes an instance on its own, it creates them itself: they are "autonomous".
/// </item>
/// <item>
/// A timer carries the resource's <c>Generation</c>, a counter of state changes, so that an outdated timer is ignored.
/// </item>
/// </list>
/// </remarks>
internal sealed class AgentCalls(LocalResources resources)
{
    private readonly Queue<LocalResource> _probeQueue = new();

    // The counter from which call ids are derived, and the last id.
    private long _callCounter;
    private long _lastCallId;
    private long _finishedProbeCount;
    private bool _isProbeTimerSet;

    /// <summary>The number of reloads in progress.</summary>
    public int PendingReloadCount { get; private set; }

    /// <summary>A call id is the call count times this number, plus the resource's index.</summary>
    private int CallIdStride => Math.Max(1, resources.Count);

    /// <summary>
    /// Rebases the call counter after the resources got new indexes, so that no call id is used twice.
    /// </summary>
    public void OnResourcesReindexed() => _callCounter = _lastCallId / CallIdStride;

    /// <summary>Probes, a few at a time, all resources whose state is unknown.</summary>
    public void ProbeUnknown(Effects effects)
    {
        _probeQueue.Clear();
        var runningProbes = 0;
        foreach (var resource in resources.All)
            if (resource is { State: ResourceState.Unknown, CallId: 0 }) _probeQueue.Enqueue(resource);
            else if (resource.State == ResourceState.Unknown) runningProbes++;
        // Fill the free probe slots.
        for (; runningProbes < Executor.ProbesAtOnce; runningProbes++) ProbeNext(effects);
        SetProbeTimer(effects);
    }

    /// <summary>
    /// Starts more probes if none has ended since the timer was set, so that hanging probes do not block the others
    /// (scenario <c>hanging-probes-do-not-delay-another-resource</c>). As long as probes do end, the machine may just
    /// be busy, and starting more would make them all time out.
    /// </summary>
    public void OnProbesDue(ProbesDue due, Effects effects)
    {
        _isProbeTimerSet = false;
        var finishedWhenTimerWasSet = due.Ended;
        if (finishedWhenTimerWasSet == _finishedProbeCount)
            for (var i = 0; i < Executor.ProbesAtOnce; i++)
                ProbeNext(effects);
        SetProbeTimer(effects);
    }

    public void Probe(LocalResource resource, Effects effects)
    {
        Invariant.That(resource.State is ResourceState.Unknown or ResourceState.StopFailed);
        // If an agent call is running under the resource's previous id, probe only after it has ended.
        if (resource.Predecessor is { CallId: not 0 }) return;
        CallAgent(resource, AgentAction.Monitor, TimeSpan.Zero, resource.Definition.MonitorTimeout, effects);
    }

    /// <summary>Probes the resource again, because its known state may be wrong.</summary>
    public void ProbeAgain(LocalResource resource, Effects effects)
    {
        Invariant.That(resource.CallId == 0);
        // Where probing is disabled (resource-discovery), only a resource that ran here, or was migrating here, is
        // probed, and only until it is known to be stopped.
        if (resource is { IsProbingDisabled: true, State: ResourceState.Stopped })
        {
            resources.ReportStatus(resource, effects);
            return;
        }

        resources.EnterState(resource, ResourceState.Unknown, effects);
        Probe(resource, effects);
    }

    /// <summary>Starts the resource.</summary>
    /// <param name="request">The request to start it, or to take it over from another node in a live migration.</param>
    public void BeginStart(LocalResource resource, RunAction request, Effects effects)
    {
        var action = request.Action;
        var peerUpdate = request.News;
        resource.AutonomousNotifications = null;
        resource.SetActionParameters(request);
        resources.EnterState(resource, ResourceState.Starting, effects);
        var timeout =
            action == AgentAction.Start ? resource.Definition.StartTimeout : resource.Definition.MigrateTimeout;
        CallAgent(resource, action, TimeSpan.Zero, timeout, effects, peerUpdate);
        Invariant.That(resource.State == ResourceState.Starting);
    }

    /// <summary>
    /// Begins to stop, promote or demote a running resource. If a call that changes no state is in progress, it
    /// finishes first, and its result is ignored.
    /// </summary>
    public void BeginTransition(
        LocalResource resource, ResourceState transitionalState, Effects effects, RunAction? request = null)
    {
        resource.SetActionParameters(request);
        if (request is not null) resource.AutonomousNotifications = null;
        // A failed primary of Ocf's own database agent is not demoted, because that agent can stop it in any role.
        if (transitionalState == ResourceState.Demoting && resource.TrySkipDemotion())
        {
            resources.ReportStatus(resource, effects);
            return;
        }

        resources.EnterState(resource, transitionalState, effects);
        Invariant.That(resource.CallId == 0 || !resource.CallAction.ChangesState());
        if (resource.CallId == 0) CallTransitionAction(resource, effects);
        Invariant.That(resource.CallId != 0);
    }

    /// <summary>Demotes the resource if it is promoted, and otherwise stops it if that is allowed.</summary>
    /// <param name="isUrgent">See <see cref="AutonomousNotificationBuilder.IsUrgent"/>.</param>
    public void DemoteOrStop(LocalResource resource, Effects effects, bool isUrgent = false)
    {
        if (resource.MayBeDemoted) BeginWithNotifications(ResourceState.Demoting, AgentAction.Demote);
        else if (LocalResources.MayStop(resource)) BeginWithNotifications(ResourceState.Stopping, AgentAction.Stop);

        void BeginWithNotifications(ResourceState transitionalState, AgentAction action)
        {
            if (resource.Definition.CloneOptions is { Notifies: true })
                resource.AutonomousNotifications ??=
                    new AutonomousNotificationBuilder(NodeSet.Of(resources.Self), resources.Configuration.AllNodes);
            else resource.AutonomousNotifications = null;
            resource.AutonomousNotifications?.BeginAction(action, isUrgent);
            BeginTransition(resource, transitionalState, effects);
        }
    }

    /// <summary>Ends the resource's agent call, and applies its result according to the action and the state.</summary>
    public void OnReply(LocalResource resource, AgentReply reply, Effects effects)
    {
        resource.EndCall(reply, effects);
        if (resource.CallAction == AgentAction.Reload) OnReloadEnded(resource, effects);
        switch (resource.CallAction)
        {
            case AgentAction.Start:
                OnStartEnded(resource, reply, effects);
                break;
            case AgentAction.Stop:
                OnStopEnded(resource, reply, effects);
                break;
            case AgentAction.Monitor when resource.State == ResourceState.Unknown:
                OnProbeEnded(resource, reply, effects);
                break;
            case AgentAction.Monitor when resource.State == ResourceState.Stopped:
                OnStoppedMonitorEnded(resource, reply, effects);
                break;
            case AgentAction.Monitor when resource.State == ResourceState.StopFailed:
                // If the resource seems gone, confirm that with a probe. Otherwise retry the stop after a pause. An
                // agent that rejects the resource's definition does not show that the resource is gone.
                if (AgentVerdict.IsAbsent(reply) && !AgentVerdict.RejectsDefinition(reply))
                    ProbeAgain(resource, effects);
                else effects.After(Executor.TryAgainPause, new StopAgainDue(resource.Number, resource.StateGeneration));
                break;
            case AgentAction.Promote or AgentAction.Demote:
                OnRoleChangeEnded(resource, reply, effects);
                // After a successful demotion on this node's own initiative, send the "after" notification.
                if (resource is { AutonomousNotifications: { } notifications, State: ResourceState.Started })
                    CallNotify(resource, notifications, isBefore: false, effects);
                break;
            case AgentAction.Monitor or AgentAction.Notify or AgentAction.Reload when resource.State.IsChanging():
                // A stop, promotion, demotion or migration has been waiting for this call to end.
                var isPromotionObsolete = resource.State == ResourceState.Promoting && !MayStillPromote(resource);
                if (isPromotionObsolete) resources.EnterState(resource, ResourceState.Started, effects);
                else CallTransitionAction(resource, effects);
                break;
            case AgentAction.Notify or AgentAction.Reload:
                break;
            case AgentAction.MigrateTo or AgentAction.MigrateFrom:
                LiveMigrationHandler.OnStepEnded(resources, resource, reply, effects);
                break;
            default:
                // A recurring monitor of a running resource.
                MonitorResultHandler.Apply(resources, resource, reply, effects);
                break;
        }

        // A new call may have begun, but never with the same id.
        Invariant.That(resource.CallId == 0 || resource.CallId > reply.Id);
        Invariant.That(resource.CallId != 0 || !resource.State.IsChanging());
    }

    /// <summary>
    /// Whether a promotion that has waited for another call may still go ahead. It is checked as if it were requested
    /// now. It is also dropped if the other call was a reload that the agent declined, because the resource must then
    /// restart, which would undo the promotion at once.
    /// </summary>
    private bool MayStillPromote(LocalResource resource) =>
        resources.MayPromote(resource)
        && resource.ActionView == resources.View?.Id
        && resources.Tickets.IsActionAllowed(resource, AgentAction.Promote)
        && resource is not { CallAction: AgentAction.Reload, MustRestart: true };

    /// <summary>
    /// Handles a call that was dropped before it reached the agent, and restores the resource's previous state. This
    /// happens to a start, an incoming migration or a promotion that has waited for a slow disk for so long that the
    /// view in which it was requested may have ended.
    /// </summary>
    public void OnCallHeldTooLong(LocalResource resource, AgentCall call, Effects effects)
    {
        resource.CancelCall(call);
        var previousState = call.Action switch
        {
            AgentAction.Start => ResourceState.Stopped,
            AgentAction.MigrateFrom => ResourceState.Expected,
            _ => ResourceState.Started,
        };
        resources.EnterState(resource, previousState, effects);
    }

    /// <summary>
    /// Repeats a probe after a pause, unless the resource's state has changed since the timer was set. A failed
    /// resource is probed only if it is unmanaged, because a managed one is stopped instead.
    /// </summary>
    public void OnProbeAgainDue(ProbeAgainDue due, Effects effects)
    {
        if (resources.FindByNumber(due.Resource) is not { CallId: 0 } resource
            || due.Generation != resource.StateGeneration)
            return;
        if (resource.State != ResourceState.Failed) Probe(resource, effects);
        else if (!resources.IsManaged(resource)) ProbeAgain(resource, effects);
    }

    /// <summary>Sets the timer that detects hanging probes, if more probes are queued and it is not set yet.</summary>
    private void SetProbeTimer(Effects effects)
    {
        if (_isProbeTimerSet || _probeQueue.Count == 0) return;
        _isProbeTimerSet = true;
        effects.After(Executor.ProbeStallTimeout, new ProbesDue(_finishedProbeCount));
    }

    private void ProbeNext(Effects effects)
    {
        while (_probeQueue.TryDequeue(out var next))
        {
            if (next is not { State: ResourceState.Unknown, CallId: 0, IsOldInstanceGone: false }) continue;
            Probe(next, effects);
            return;
        }
    }

    private void OnReloadEnded(LocalResource resource, Effects effects)
    {
        PendingReloadCount--;
        resources.ReportStatus(resource, effects);
        resources.StoreDefinition(resource, effects);
    }

    private void OnStartEnded(LocalResource resource, AgentReply reply, Effects effects)
    {
        Invariant.That(resource.State == ResourceState.Starting);
        var hasStarted = AgentVerdict.Exited(reply, AgentVerdict.Success);
        if (hasStarted || resource.Definition.OnFail.Start == OnFail.Ignore)
        {
            if (!hasStarted) resource.RecordError(AgentAction.Start, reply, ResourceBan.None, effects);
            resources.EnterState(resource, ResourceState.Started, effects);
            return;
        }

        if (reply.Outcome == AgentOutcome.CouldNotRun)
        {
            // Nothing was started, so there is nothing to stop; this node cannot run it for now.
            resource.RecordFailure(reply, ResourceBan.Here, effects);
            resources.EnterState(resource, ResourceState.Stopped, effects);
            return;
        }

        // A failed start may have left half of the resource running, so it is stopped before anything else.
        var ban = AgentVerdict.BanFor(reply);
        if (ban == ResourceBan.None && resources.Configuration.Properties.StartFailureIsFatal) ban = ResourceBan.Here;
        resource.RecordFailure(reply, ban, effects);
        resources.EnterState(resource, ResourceState.Failed, effects);
    }

    /// <summary>
    /// Handles the end of a promotion or demotion. A failed promotion is final on this node, like a failed start. The
    /// instance may then be in either role, so it is demoted and stopped.
    /// </summary>
    private void OnRoleChangeEnded(LocalResource resource, AgentReply reply, Effects effects)
    {
        var isPromotion = resource.State == ResourceState.Promoting;
        Invariant.That(isPromotion || resource.State == ResourceState.Demoting);
        // This was the demotion of a primary that had already failed. That failure has been counted. Whatever the
        // result, the instance returns to Failed, and the stop that follows decides whether it is gone.
        if (resource.IsFailedPrimary)
        {
            var isDown = AgentVerdict.Exited(reply, AgentVerdict.Success) || AgentVerdict.IsAbsent(reply);
            // A failed demotion counts as another failure only if its policy is neither Ignore nor Restart.
            if (!isDown && resource.Definition.OnFail.Demote > OnFail.Restart)
                resource.RecordFailure(reply, ResourceBan.None, effects);
            resources.EnterState(resource, ResourceState.Failed, effects);
            return;
        }

        if (AgentVerdict.Exited(reply, AgentVerdict.Success))
        {
            resources.EnterState(resource, isPromotion ? ResourceState.Promoted : ResourceState.Started, effects);
            return;
        }

        // A database declines a promotion while it cannot prove that the promotion is safe. That is no failure: it is
        // a healthy standby, and a ban might exclude the only instance that can ever be promoted.
        if (isPromotion && resource.AppliedDefinition.IsDatabase
            && AgentVerdict.Exited(reply, DatabaseSettings.DeclinedExitCode))
        {
            resources.EnterState(resource, ResourceState.Started, effects);
            return;
        }

        var ban = isPromotion ? ResourceBan.Here : AgentVerdict.BanFor(reply);
        resource.RecordFailure(reply, ban, effects);
        resources.EnterState(resource, ResourceState.Failed, effects);
    }

    private void OnStopEnded(LocalResource resource, AgentReply reply, Effects effects)
    {
        Invariant.That(resource.State == ResourceState.Stopping);
        if (AgentVerdict.Exited(reply, AgentVerdict.Success))
        {
            resources.EnterState(resource, ResourceState.Stopped, effects);
            return;
        }

        resource.RecordFailure(reply, AgentVerdict.BanFor(reply), effects);
        var state = resources.WasJustReset ? resource.OnStopFailedAfterReset() : ResourceState.StopFailed;
        resources.EnterState(resource, state, effects);
        if (state == ResourceState.StopFailed)
            effects.After(Executor.TryAgainPause, new StopAgainDue(resource.Number, resource.StateGeneration));
    }

    private void OnProbeEnded(LocalResource resource, AgentReply reply, Effects effects)
    {
        Invariant.That(resource.State == ResourceState.Unknown);
        var ban = AgentVerdict.BanForProbe(reply);
        if (reply.Outcome == AgentOutcome.CouldNotRun)
        {
            // The resource may still run from an earlier incarnation, so no node may start it until the agent has
            // reported it stopped.
            resource.RecordError(AgentAction.Monitor, reply, ResourceBan.Here, effects);
            resources.ReportStatus(resource, effects);
            effects.After(Executor.TryAgainPause, new ProbeAgainDue(resource.Number, resource.StateGeneration));
        }
        else if (AgentVerdict.IsRunning(reply))
        {
            resources.EnterState(resource, resource.GetObservedState(reply), effects);
        }
        else if (ProvesAbsence(resource, reply))
        {
            if (ban != ResourceBan.None) resource.RecordError(AgentAction.Monitor, reply, ban, effects);
            resources.EnterState(resource, resources.GetStateWhenAbsent(resource), effects);
        }
        else
        {
            resource.RecordError(AgentAction.Monitor, reply, ban, effects);
            resources.EnterState(resource, ResourceState.Failed, effects);
        }

        // Nothing is planned for a group while one of its resources is Unknown, so each probe that ran must end that.
        Invariant.That(resource.State != ResourceState.Unknown || reply.Outcome == AgentOutcome.CouldNotRun);
        _finishedProbeCount++;
        ProbeNext(effects);
    }

    /// <summary>
    /// Whether a probe shows that the resource is not running. If the resource was running a moment ago, an agent that
    /// rejects its parameters is no proof of that
    /// (scenario <c>a-refresh-does-not-take-a-running-resource-for-stopped</c>).
    /// </summary>
    private static bool ProvesAbsence(LocalResource resource, AgentReply reply) =>
        AgentVerdict.IsAbsent(reply) && !(resource.WasRunning && AgentVerdict.Exited(reply, AgentVerdict.InvalidHere));

    /// <summary>
    /// Handles the monitor of a stopped resource. If the resource may be active although it must not be, it is probed
    /// as at node startup.
    /// </summary>
    private void OnStoppedMonitorEnded(LocalResource resource, AgentReply reply, Effects effects)
    {
        Invariant.That(resource.State == ResourceState.Stopped);
        if (AgentVerdict.IsAbsent(reply) || reply.Outcome == AgentOutcome.CouldNotRun)
            resource.Monitors.ScheduleNextRun(effects);
        else ProbeAgain(resource, effects);
    }

    /// <summary>
    /// Calls the action that the resource's transitional state stands for. If the node acts on its own and the agent
    /// wants notifications, the notification before that action is sent first.
    /// </summary>
    private void CallTransitionAction(LocalResource resource, Effects effects)
    {
        Invariant.That(resource.State.IsChanging());
        var definition = resource.Definition;
        var notifications = resource.AutonomousNotifications;
        if (notifications is { IsAnnounced: false })
        {
            CallNotify(resource, notifications, isBefore: true, effects);
            return;
        }

        var (action, timeout) = resource.State switch
        {
            ResourceState.Promoting => (AgentAction.Promote, definition.StartTimeout),
            ResourceState.Demoting => (AgentAction.Demote, definition.StopTimeout),
            ResourceState.Departing => (AgentAction.MigrateTo, definition.MigrateTimeout),
            _ => (AgentAction.Stop, definition.StopTimeout),
        };
        timeout = notifications?.ConsumeRemainingTimeout(timeout, resources.Tickets.Now) ?? timeout;
        CallAgent(
            resource, action, TimeSpan.Zero, timeout, effects, notifications?.Notification ?? resource.PeerUpdate);
    }

    private void CallNotify(
        LocalResource resource, AutonomousNotificationBuilder notifications, bool isBefore, Effects effects)
    {
        var timeout = notifications.BeginNotification(resource.Definition, resources.Tickets.Now, isBefore);
        CallAgent(resource, AgentAction.Notify, TimeSpan.Zero, timeout, effects, notifications.Notification);
    }

    /// <summary>
    /// Calls the resource's agent. The host delays each call until earlier writes are on disk. A call that may activate
    /// the resource expires if that takes longer than the token timeout (see <see cref="OnCallHeldTooLong"/>).
    /// <paramref name="peerUpdate"/> is what the agent is told about the other instances of its clone, and
    /// <paramref name="depth"/> is the check level of a monitor.
    /// </summary>
    public void CallAgent(
        LocalResource resource, AgentAction action, TimeSpan interval, TimeSpan timeout, Effects effects,
        PeerNews? peerUpdate = null, int depth = 0)
    {
        Invariant.That(resource.CallId == 0);
        // The index is part of the id, so that a reply finds its resource without a table.
        _callCounter++;
        _lastCallId = _callCounter * CallIdStride + resource.Definition.Index % CallIdStride;
        var call = resource.BeginCall(_lastCallId, action, interval, timeout);
        if (depth != 0 || peerUpdate is not null) call = call with { Depth = depth, News = peerUpdate };
        if (action == AgentAction.Reload) PendingReloadCount++;
        var expiresAfter = action.MayActivate() ? resources.Configuration.Timing.Token : TimeSpan.Zero; // Zero: never.
        effects.Ask(call, expiresAfter);
    }
}
