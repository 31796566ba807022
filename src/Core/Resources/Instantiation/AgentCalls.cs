using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// How this node deals with its agents: what it asks them, one call at a time for each resource, and what their answers
/// mean (paper 4.4.4).
/// </summary>
internal sealed class AgentCalls(LocalResources resources)
{
    private readonly Queue<LocalResource> _toProbe = new();
    private long _calls;
    private long _lastId;
    private long _probesEnded;
    private bool _watchesProbes;

    /// <summary>Reloads under way.</summary>
    public int Reloading { get; private set; }

    private int Stride => Math.Max(1, resources.Count);

    /// <summary>The resources have other indexes now, and no id of a call may be used twice.</summary>
    public void OnRearranged() => _calls = _lastId / Stride;

    /// <summary>Probes, a few at a time, all resources whose state is unknown.</summary>
    public void ProbeUnknown(Effects effects)
    {
        _toProbe.Clear();
        var probes = 0;
        foreach (var resource in resources.All)
            if (resource is { State: ResourceState.Unknown, CallId: 0 }) _toProbe.Enqueue(resource);
            else if (resource.State == ResourceState.Unknown) probes++;
        for (; probes < Executor.ProbesAtOnce; probes++) ProbeNext(effects);
        WatchProbes(effects);
    }

    /// <summary>
    /// Probes that hang must not keep the others waiting (hanging-probes-do-not-delay-another-resource). While probes
    /// end the machine may just be busy, and more of them would all run out of time.
    /// </summary>
    public void OnProbesDue(ProbesDue due, Effects effects)
    {
        _watchesProbes = false;
        if (due.Ended == _probesEnded)
            for (var i = 0; i < Executor.ProbesAtOnce; i++)
                ProbeNext(effects);
        WatchProbes(effects);
    }

    public void Probe(LocalResource resource, Effects effects)
    {
        Invariant.That(resource.State is ResourceState.Unknown or ResourceState.StopFailed);
        // What an agent is changing under the former id is probed after that.
        if (resource.Predecessor is { CallId: not 0 }) return;
        Call(resource, AgentAction.Monitor, TimeSpan.Zero, resource.Definition.MonitorTimeout, effects);
    }

    /// <summary>Whatever is known of the resource may be wrong: only its agent can say.</summary>
    public void CheckAgain(LocalResource resource, Effects effects)
    {
        Invariant.That(resource.CallId == 0);
        // What was here, or on its way, when discovery ended is probed until it is known to be stopped.
        if (resource is { IsUnprobed: true, State: ResourceState.Stopped })
        {
            resources.Report(resource, effects);
            return;
        }

        resources.Enter(resource, ResourceState.Unknown, effects);
        Probe(resource, effects);
    }

    /// <param name="order">To start it, or to take over what comes alive from another node.</param>
    public void BeginStart(LocalResource resource, RunAction order, Effects effects)
    {
        var (how, news) = (order.Action, order.News);
        resource.OwnNotices = null;
        resource.Obey(order);
        resources.Enter(resource, ResourceState.Starting, effects);
        var (start, migrate) = (resource.Definition.StartTimeout, resource.Definition.MigrateTimeout);
        Call(resource, how, TimeSpan.Zero, how == AgentAction.Start ? start : migrate, effects, news);
        Invariant.That(resource.State == ResourceState.Starting);
    }

    /// <summary>
    /// Begins to stop, promote or demote what runs. A call that changes no state ends first; what it finds no longer
    /// matters.
    /// </summary>
    public void Change(LocalResource resource, ResourceState change, Effects effects, RunAction? order = null)
    {
        resource.Obey(order);
        if (order is not null) resource.OwnNotices = null;
        if (change == ResourceState.Demoting && resource.TrySkipDemotion())
        {
            resources.Report(resource, effects);
            return;
        }

        resources.Enter(resource, change, effects);
        Invariant.That(resource.CallId == 0 || !resource.CallAction.ChangesState());
        if (resource.CallId == 0) CallChange(resource, effects);
        Invariant.That(resource.CallId != 0);
    }

    /// <summary>Demotes what is promoted, and stops what else may be stopped.</summary>
    /// <param name="isUrgent">See <see cref="OwnNotices.IsUrgent"/>.</param>
    public void StepDown(LocalResource resource, Effects effects, bool isUrgent = false)
    {
        if (resource.MayBeDemoted) Begin(ResourceState.Demoting, AgentAction.Demote);
        else if (LocalResources.MayStop(resource)) Begin(ResourceState.Stopping, AgentAction.Stop);

        void Begin(ResourceState change, AgentAction action)
        {
            resource.OwnNotices = resource.Definition.CloneOptions is { Notifies: true }
                ? resource.OwnNotices ?? new OwnNotices(NodeSet.Of(resources.Self), resources.Configuration.AllNodes)
                : null;
            resource.OwnNotices?.Begin(action, isUrgent);
            Change(resource, change, effects);
        }
    }

    public void OnReply(LocalResource resource, AgentReply reply, Effects effects)
    {
        resource.EndCall(reply);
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
                OnStoppedChecked(resource, reply, effects);
                break;
            case AgentAction.Monitor when resource.State == ResourceState.StopFailed:
                // An agent that rejects the definition says nothing of what its stop has left running.
                if (AgentVerdict.IsAbsent(reply) && !AgentVerdict.RejectsDefinition(reply))
                    CheckAgain(resource, effects);
                else effects.After(Executor.TryAgainPause, new StopAgainDue(resource.Number, resource.Generation));
                break;
            case AgentAction.Promote or AgentAction.Demote:
                OnRoleChanged(resource, reply, effects);
                if (resource is { OwnNotices: { } own, State: ResourceState.Started })
                    Notify(resource, own, isBefore: false, effects);
                break;
            case AgentAction.Monitor or AgentAction.Notify or AgentAction.Reload when resource.State.IsChanging():
                // A promotion that has waited for this call is judged anew, as if it were ordered now. After a reload
                // that the agent has declined, the restart would end it at once.
                var isVoid = resource.State == ResourceState.Promoting
                    && (!resources.MayPromote(resource) || resource.ActionView != resources.View?.Id
                        || !resources.Tickets.Allow(resource, AgentAction.Promote)
                        || resource is { CallAction: AgentAction.Reload, MustRestart: true });
                if (isVoid) resources.Enter(resource, ResourceState.Started, effects);
                else CallChange(resource, effects);
                break;
            case AgentAction.Notify or AgentAction.Reload:
                break;
            case AgentAction.MigrateTo or AgentAction.MigrateFrom:
                LiveMoves.End(resources, resource, reply, effects);
                break;
            default:
                MonitorResults.Take(resources, resource, reply, effects);
                break;
        }

        // A new call may have begun, never the same again.
        Invariant.That(resource.CallId == 0 || resource.CallId > reply.Id);
        Invariant.That(resource.CallId != 0 || !resource.State.IsChanging());
    }

    /// <summary>
    /// A disk held a start or promotion back, and its view may be over: the agent was not called.
    /// </summary>
    public void OnHeld(LocalResource resource, AgentCall call, Effects effects)
    {
        resource.CancelCall(call);
        var before = call.Action switch
        {
            AgentAction.Start => ResourceState.Stopped,
            AgentAction.MigrateFrom => ResourceState.Expected,
            _ => ResourceState.Started,
        };
        resources.Enter(resource, before, effects);
    }

    public void OnProbeAgainDue(ProbeAgainDue due, Effects effects)
    {
        if (resources.Numbered(due.Resource) is not { CallId: 0 } resource || due.Generation != resource.Generation)
            return;
        if (resource.State != ResourceState.Failed) Probe(resource, effects);
        else if (!resources.IsManaged(resource)) CheckAgain(resource, effects);
    }

    private void WatchProbes(Effects effects)
    {
        if (_watchesProbes || _toProbe.Count == 0) return;
        _watchesProbes = true;
        effects.After(Executor.ProbeStall, new ProbesDue(_probesEnded));
    }

    private void ProbeNext(Effects effects)
    {
        while (_toProbe.TryDequeue(out var next))
        {
            if (next is not { State: ResourceState.Unknown, CallId: 0, IsGone: false }) continue;
            Probe(next, effects);
            return;
        }
    }

    private void OnReloadEnded(LocalResource resource, Effects effects)
    {
        Reloading--;
        resources.Report(resource, effects);
        resources.Store(resource, effects);
    }

    private void OnStartEnded(LocalResource resource, AgentReply reply, Effects effects)
    {
        Invariant.That(resource.State == ResourceState.Starting);
        var hasStarted = AgentVerdict.Exited(reply, AgentVerdict.Success);
        if (hasStarted || resource.Definition.OnFail.Start == OnFail.Ignore)
        {
            if (!hasStarted) resource.Blame(AgentAction.Start, reply, ResourceBan.None);
            resources.Enter(resource, ResourceState.Started, effects);
            return;
        }

        if (reply.Outcome == AgentOutcome.CouldNotRun)
        {
            // Nothing was started, so there is nothing to stop; this node cannot run it for now.
            resource.Fail(reply, ResourceBan.Here, effects);
            resources.Enter(resource, ResourceState.Stopped, effects);
            return;
        }

        // A failed start may have left half of the resource running, so it is stopped before anything else.
        var ban = AgentVerdict.BanFor(reply);
        if (ban == ResourceBan.None && resources.Configuration.Properties.StartFailureIsFatal) ban = ResourceBan.Here;
        resource.Fail(reply, ban, effects);
        resources.Enter(resource, ResourceState.Failed, effects);
    }

    /// <summary>
    /// A failed promotion is final on this node, as a failed start is: the instance may be in either role, so it is
    /// demoted and stopped.
    /// </summary>
    private void OnRoleChanged(LocalResource resource, AgentReply reply, Effects effects)
    {
        var isPromotion = resource.State == ResourceState.Promoting;
        Invariant.That(isPromotion || resource.State == ResourceState.Demoting);
        // The failure has been counted, and the stop that follows decides whether the instance is gone.
        if (resource.IsFailedPrimary)
        {
            var isDown = AgentVerdict.Exited(reply, AgentVerdict.Success) || AgentVerdict.IsAbsent(reply);
            if (!isDown && resource.Definition.OnFail.Demote > OnFail.Restart)
                resource.Fail(reply, ResourceBan.None, effects);
            resources.Enter(resource, ResourceState.Failed, effects);
            return;
        }

        if (AgentVerdict.Exited(reply, AgentVerdict.Success))
        {
            resources.Enter(resource, isPromotion ? ResourceState.Promoted : ResourceState.Started, effects);
            return;
        }

        // A copy that cannot prove itself yet is a healthy standby, and may be the only one that ever can.
        if (isPromotion && resource.Applied.IsDatabase && AgentVerdict.Exited(reply, DatabaseSettings.Declined))
        {
            resources.Enter(resource, ResourceState.Started, effects);
            return;
        }

        var ban = isPromotion ? ResourceBan.Here : AgentVerdict.BanFor(reply);
        resource.Fail(reply, ban, effects);
        resources.Enter(resource, ResourceState.Failed, effects);
    }

    private void OnStopEnded(LocalResource resource, AgentReply reply, Effects effects)
    {
        Invariant.That(resource.State == ResourceState.Stopping);
        if (AgentVerdict.Exited(reply, AgentVerdict.Success))
        {
            resources.Enter(resource, ResourceState.Stopped, effects);
            return;
        }

        resource.Fail(reply, AgentVerdict.BanFor(reply), effects);
        if (resources.WasJustReset) resource.BlockIfBrokenSinceBoot();
        resources.Enter(resource, ResourceState.StopFailed, effects);
        effects.After(Executor.TryAgainPause, new StopAgainDue(resource.Number, resource.Generation));
    }

    private void OnProbeEnded(LocalResource resource, AgentReply reply, Effects effects)
    {
        Invariant.That(resource.State == ResourceState.Unknown);
        var ban = AgentVerdict.BanForProbe(reply);
        if (reply.Outcome == AgentOutcome.CouldNotRun)
        {
            // It may run from an earlier incarnation of this process: no node may start it before the agent has said
            // that not.
            resource.Blame(AgentAction.Monitor, reply, ResourceBan.Here);
            resources.Report(resource, effects);
            effects.After(Executor.TryAgainPause, new ProbeAgainDue(resource.Number, resource.Generation));
        }
        else if (AgentVerdict.IsRunning(reply))
        {
            resources.Enter(resource, resource.RoleIn(reply), effects);
        }
        // An agent that rejects the definition has not seen the end of what was running a moment ago
        // (a-refresh-does-not-take-a-running-resource-for-stopped).
        else if (AgentVerdict.IsAbsent(reply)
            && !(resource.WasRunning && AgentVerdict.Exited(reply, AgentVerdict.InvalidHere)))
        {
            if (ban != ResourceBan.None) resource.Blame(AgentAction.Monitor, reply, ban);
            resources.Enter(resource, resources.StateOfAbsent(resource), effects);
        }
        else
        {
            resource.Blame(AgentAction.Monitor, reply, ban);
            resources.Enter(resource, ResourceState.Failed, effects);
        }

        // Nothing is planned for a group with an unknown member, so each answer must settle it.
        Invariant.That(resource.State != ResourceState.Unknown || reply.Outcome == AgentOutcome.CouldNotRun);
        _probesEnded++;
        ProbeNext(effects);
    }

    /// <summary>A resource that may be active where it must not be is probed, as at the start of the node.</summary>
    private void OnStoppedChecked(LocalResource resource, AgentReply reply, Effects effects)
    {
        Invariant.That(resource.State == ResourceState.Stopped);
        if (AgentVerdict.IsAbsent(reply) || reply.Outcome == AgentOutcome.CouldNotRun)
            resource.Monitors.Repeat(effects);
        else CheckAgain(resource, effects);
    }

    private void CallChange(LocalResource resource, Effects effects)
    {
        Invariant.That(resource.State.IsChanging());
        var (definition, own) = (resource.Definition, resource.OwnNotices);
        if (own is { IsAnnounced: false })
        {
            Notify(resource, own, isBefore: true, effects);
            return;
        }

        var (action, timeout) = resource.State switch
        {
            ResourceState.Promoting => (AgentAction.Promote, definition.StartTimeout),
            ResourceState.Demoting => (AgentAction.Demote, definition.StopTimeout),
            ResourceState.Departing => (AgentAction.MigrateTo, definition.MigrateTimeout),
            _ => (AgentAction.Stop, definition.StopTimeout),
        };
        timeout = own?.Remaining(timeout, resources.Tickets.Now) ?? timeout;
        Call(resource, action, TimeSpan.Zero, timeout, effects, own?.News ?? resource.NewsOfChange);
    }

    private void Notify(LocalResource resource, OwnNotices own, bool isBefore, Effects effects)
    {
        var timeout = own.Notify(resource.Definition, resources.Tickets.Now, isBefore);
        Call(resource, AgentAction.Notify, TimeSpan.Zero, timeout, effects, own.News);
    }

    public void Call(
        LocalResource resource, AgentAction action, TimeSpan interval, TimeSpan timeout, Effects effects,
        PeerNews? news = null, int depth = 0)
    {
        Invariant.That(resource.CallId == 0);
        // The index is part of the id, so that a reply finds its resource without a table.
        _lastId = ++_calls * Stride + resource.Definition.Index % Stride;
        var call = resource.BeginCall(_lastId, action, interval, timeout);
        if (depth != 0 || news is not null) call = call with { Depth = depth, News = news };
        if (action == AgentAction.Reload) Reloading++;
        effects.Ask(call, action.MayActivate() ? resources.Configuration.Timing.Token : TimeSpan.Zero);
    }
}
