using Ocf.Configuration;
using Ocf.Events;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Starts and stops resources on this node (paper 4.4.1) and monitors their health (paper 4.4.2). It is the only
/// component that knows what runs here. It calls the agents, one call at a time for each resource, accepts actions only
/// from the coordinator of its current view, and reports every change to that coordinator.
/// </summary>
/// <remarks>
/// Three rules here keep a resource from running twice. First, a start is accepted only in the view for which it was
/// issued, only with quorum, and only if the resource is known to be stopped. Second, an action continues after its
/// view ends, and is reported as in progress. Third, an uncertain state (a probe, start or monitor that failed or never
/// ended) is reported as Failed, not as Stopped.
/// <para>
/// This folder runs the resources of one node. <c>Executor</c> is the component, <c>OrderIntake</c> validates the
/// coordinator's requests, and <c>AgentCalls</c> calls the agents. <c>LocalResources</c> holds and reports the state of
/// each <c>LocalResource</c>, and <c>ResourceWatch</c> monitors them. <c>StandAlone</c> and <c>OwnStops</c> stop
/// resources without a coordinator.
/// </para>
/// </remarks>
public sealed class Executor : IInstantiation, IDescribed
{
    public static ComponentKind Kind { get; } = new("instantiation", "agents", Family: 6)
    {
        Interface = typeof(IInstantiation),
        RunsOnRemoteNodes = true,
        Create = node => new Executor(node.Configuration, node.Self),
        Messages =
        [
            RunAction.Wire, ForgetFailures.Wire, NodeReportWanted.Wire, RestartWanted.Wire, ReloadWanted.Wire,
            ReportHealth.Wire, HealthNoted.Wire, TraceResource.Wire, ResourceTraced.Wire, RevokeActions.Wire,
            StopOrphan.Wire, ProbesWanted.Wire,
        ],
        Records = [ExpectedRecord.Wire, DefinitionRecord.Wire, DefinitionBootRecord.Wire],
        Hears =
        [
            typeof(QuorumDecided), typeof(NodeLeaving), typeof(RestartAnnounced), typeof(LeaseChanged),
            typeof(LeavingWithQuorum), typeof(ScoresOverdue),
            typeof(CareChanged), typeof(StorageChanged), typeof(FailuresRecalled), typeof(ResourceProcessEnded),
            typeof(CallEnded), typeof(Reconfigured), typeof(NodeNewsWanted), typeof(TicketLeasesChanged),
            typeof(LevelAdopted), typeof(ReturnedFromReset), typeof(AdmissionChanged),
        ],
        Raises =
        [
            typeof(EverythingStopped), typeof(StorageUnused), typeof(FailuresChanged), typeof(StateEntered),
            typeof(ResourcesLeftRunning), typeof(TicketsIdle), typeof(DefinitionsStored), typeof(ServicesWeighed),
            typeof(StoodDownIdle),
        ],
        Tells = [typeof(FailureNoticed), typeof(InstanceChanged)],
        Commands =
        [
            typeof(ReportHealth), typeof(TraceResource), typeof(ResourceProcessEnded), typeof(CallEnded),
            typeof(RestartAnnounced),
        ],
    };

    /// <summary>
    /// The number of concurrent probes at startup, so that a node does not run a thousand agents at once.
    /// </summary>
    public const int ProbesAtOnce = 16;

    /// <summary>If no probe ends for so long, <see cref="ProbesAtOnce"/> more begin.</summary>
    internal static readonly TimeSpan ProbeStall = TimeSpan.FromSeconds(1);

    /// <summary>The delay before a node retries a failed stop, or a probe that it could not run.</summary>
    public static readonly TimeSpan TryAgainPause = TimeSpan.FromSeconds(5);

    private readonly LocalResources _resources;
    private readonly AgentCalls _calls;
    private readonly PeerNotices _notices;
    private readonly OrderIntake _orders;
    private readonly ResourceWatch _watch;
    private readonly Reconciler _reconciler;
    private readonly StandAlone _alone;
    private readonly DetachCheck _detach;
    private readonly OwnStops _stops;

    // When this node learned that its watchdog had reset it (ReturnedFromReset); null if it was not reset.
    private Instant? _returnedAt;

    public Executor(ClusterConfiguration configuration, NodeId self)
    {
        _resources = new LocalResources(configuration, self);
        _calls = new AgentCalls(_resources);
        _notices = new PeerNotices(_resources, _calls);
        _reconciler = new Reconciler(_resources, _calls);
        _alone = new StandAlone(_resources, _calls);
        _detach = new DetachCheck(_resources, _calls, _alone);
        _stops = new OwnStops(_resources, _calls, _alone);
        _orders = new OrderIntake(_resources, _calls, _notices, _alone, _stops);
        _watch = new ResourceWatch(_resources, _calls, _stops);
    }

    public ResourceState StateOf(int resource) => _resources[resource].State;

    public int FailCountOf(int resource) => _resources[resource].FailCount;

    public string ReasonOf(int resource) => _resources[resource].Remark;

    public FailedAction? FailedActionOf(int resource) => _resources[resource].Failed;

    public long FailedAt(int resource) => _resources[resource].FailedAt;

    public bool IsDegraded(int resource) => _resources[resource].IsDegraded;

    /// <summary>Makes the executor raise <see cref="InstanceChanged"/> at each state change, for an observer.</summary>
    internal void ReportInstanceChanges() => _resources.IsObserved = true;

    public void Describe(StateText state)
    {
        state.Add("stops everything", _alone.StopsEverything);
        foreach (var resource in _resources.All)
        {
            var kind = resource.IsOrphan ? ", orphan" : resource.IsOutdated ? ", outdated" : "";
            var call = resource.CallId == 0 ? "" : $", {resource.CallAction} under way";
            var failures = resource.FailCount == 0 ? "" : $", failed {resource.FailCount} times: {resource.Reason}";
            state.Add(resource.Definition.Id, $"{resource.State}{kind}{call}{failures}");
        }
    }

    public void Step(in Input input, Effects effects)
    {
        _resources.Date = _watch.SecondsAt(input.Now);
        _resources.Tickets.Now = input.Now;
        switch (input.Event)
        {
            case TicketLeasesChanged leases:
                _resources.Tickets.ApplyLeases(leases);
                break;
            case LevelAdopted { Level: >= FeatureLevel.Definitions }:
                StoreDefinitions(effects);
                break;
            case LeavingWithQuorum:
                _resources.IsQuorumEnding = true;
                break;
            case ReturnedFromReset:
                _returnedAt = input.Now;
                break;
            case ScoresOverdue overdue:
                _resources.OnScoresOverdue(overdue, effects);
                break;
            case Started started:
                OnStarted(input.Now, started, effects);
                break;
            case QuorumDecided decided:
                OnQuorumDecided(decided, effects);
                break;
            case AgentReply reply when _resources.Awaiting(reply.Id) is { } resource:
                OnReply(input.Now, resource, reply, effects);
                break;
            case WatchAlarm or ResourceProcessEnded or ClientRequest or CallEnded:
                _watch.Step(input, effects);
                break;
            case HeldTooLong { Held: AgentCall call } when _resources.Awaiting(call.Id) is { } resource:
                OnCallHeld(resource, call, effects);
                break;
            case NodeLeaving leaving:
                OnNodeLeaving(leaving, effects);
                break;
            case AdmissionChanged changed:
                _resources.OnAdmissionChanged(changed, effects);
                break;
            case LeaseChanged changed:
                _resources.OnLeaseChanged(changed, effects);
                break;
            case StorageChanged changed:
                OnStorageChanged(changed, effects);
                break;
            case CareChanged care:
                ApplyCareAndResume(care, effects);
                break;
            case FailuresRecalled recalled:
                _resources.Recall(recalled, effects);
                break;
            case RestartAnnounced:
                _alone.OnRestartAnnounced(effects);
                break;
            case Reconfigured changed:
                OnReconfigured(changed.Next, effects);
                break;
            case NodeNewsWanted update:
                _resources.IsPublished = update.IsWanted;
                break;
            case RunAction action:
                _orders.Handle(input.From, action, effects);
                break;
            case RevokeActions revoke:
                _resources.OnRevokeActions(input.From, revoke, effects);
                break;
            case NodeReportWanted wanted when _resources.IsFromMember(input.From, wanted.View):
                _resources.ReportAll(input.From, effects);
                break;
            case ForgetFailures forget when _resources.TryAcceptRequest(input.From, forget):
                OnForgetFailures(forget, effects);
                break;
            case RestartWanted wanted when _resources.TryAcceptRequest(input.From, wanted):
                OnRestartWanted(wanted, effects);
                break;
            case ReloadWanted wanted when _resources.TryAcceptRequest(input.From, wanted):
                if (_resources.Find(wanted.Resource) is { } reloaded) _reconciler.OnReloadWanted(reloaded, effects);
                break;
            case StopOrphan order when _resources.IsFromCoordinator(input.From, order.View):
                _reconciler.OnStopOrphan(order, effects);
                break;
            case ProbesWanted wanted when _resources.IsFromCoordinator(input.From, wanted.View):
                OnProbesWanted(input.From, wanted, effects);
                break;
            case ProbesDue due:
                _calls.OnProbesDue(due, effects);
                break;
            case ProbeAgainDue due:
                _calls.OnProbeAgainDue(due, effects);
                break;
            case FailureExpired expired:
                _resources.OnFailureExpired(expired, effects);
                break;
            case AloneTooLong:
                _alone.OnAloneTooLong();
                break;
            case NotStartedAgain:
                _alone.OnNotStartedAgain();
                break;
            case LeftoversDue:
                _alone.OnLeftoversDue(effects);
                break;
            case StopAgainDue due:
                _stops.OnStopAgainDue(due, effects);
                break;
            case LevelAdopted:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }

        _stops.Advance(effects);
        _detach.AfterStep(effects);
    }

    private void ApplyCareAndResume(CareChanged care, Effects effects)
    {
        OnCareChanged(care, effects);
        _resources.Resume(effects);
    }

    private void OnCallHeld(LocalResource resource, AgentCall call, Effects effects)
    {
        _calls.OnHeld(resource, call, effects);
        OnAgentFree(resource, effects);
    }

    private void OnNodeLeaving(NodeLeaving leaving, Effects effects)
    {
        _detach.OnNodeLeaving(leaving, effects);
        _alone.OnNodeLeaving(leaving);
    }

    private void OnStorageChanged(StorageChanged changed, Effects effects)
    {
        _resources.OnStorageChanged(changed, effects);
        _alone.OnStorageChanged(effects);
    }

    private void OnProbesWanted(NodeId from, ProbesWanted wanted, Effects effects)
    {
        _reconciler.ProbeRegained(_resources.Care, wanted.CareOn(_resources), effects);
        effects.Send(from, new ProbesBegun(wanted.View, wanted.Round));
    }

    private void OnStarted(Instant now, Started started, Effects effects)
    {
        _watch.Begin(now, started);
        Invariant.That(_resources.View is null);
        _resources.Restore(started);
        _alone.HasStoodDown = started.HasStoodDown;
        _calls.ProbeUnknown(effects);
        effects.After(_alone.Timeout, new AloneTooLong());
    }

    private void OnQuorumDecided(QuorumDecided decided, Effects effects)
    {
        if (decided.View.Id != _resources.View?.Id) _reconciler.ProbeBesideMaintenance(effects);
        _resources.OnQuorumDecided(decided.WithRemotes(), effects);
        _alone.OnQuorumDecided(decided);
        _reconciler.ReloadOutdated(effects);
    }

    private void StoreDefinitions(Effects effects)
    {
        _resources.OpenStore(effects);
        effects.Raise(new DefinitionsStored());
    }

    /// <summary>
    /// Applies a new configuration without disturbing agent calls in progress. Reports resume with the manager's next
    /// <c>CareChanged</c>.
    /// </summary>
    private void OnReconfigured(ClusterConfiguration next, Effects effects)
    {
        _resources.ApplyConfiguration(next, effects);
        Invariant.That(_resources.Count == next.Resources.Count);
        _watch.ForgetDeleted(effects);
        _reconciler.OnReconfigured(effects);
        for (var i = 0; i < _resources.Count; i++) _watch.Advance(_resources[i], effects);
    }

    private void OnReply(Instant now, LocalResource resource, AgentReply reply, Effects effects)
    {
        _resources.WasJustReset = now - _returnedAt < _resources.Configuration.Properties.FenceLoopWindow;
        var wasReload = resource.CallAction == AgentAction.Reload;
        _watch.Trace(now, resource, reply, effects);
        _reconciler.DoubtAliasesOf(resource, effects);
        _calls.OnReply(resource, reply, effects);
        OnAgentFree(resource, effects);
        if (wasReload) _reconciler.ReloadOutdated(effects);
        Invariant.That(resource.CallId != reply.Id);
    }

    /// <summary>
    /// Continues with a resource whose agent call has ended. Each step may begin the next call, so the most urgent
    /// comes first.
    /// </summary>
    private void OnAgentFree(LocalResource resource, Effects effects)
    {
        _reconciler.TryAdopt(resource, effects);
        _stops.Advance(effects);
        _reconciler.Advance(resource, effects);
        _notices.Advance(resource, effects);
        _orders.OnCallEnded(resource, effects);
        _watch.Advance(resource, effects);
    }

    /// <summary>Applies a change of which resources are unmanaged or under maintenance.</summary>
    private void OnCareChanged(CareChanged care, Effects effects)
    {
        var last = _resources.Care;
        _resources.ApplyCare(care, effects);
        _reconciler.ProbeRegained(last, care, effects);
        if (last.IsUnderMaintenance == care.IsUnderMaintenance && last.IsManaged.SequenceEqual(care.IsManaged)) return;
        foreach (var resource in _resources.All)
            if (resource.IsOutdated || resource.Successor is not null)
                _resources.Report(resource, effects);
        _reconciler.ReloadOutdated(effects);
    }

    /// <summary>
    /// Only reports the restart request. The coordinator carries it out, since other resources may depend on this one.
    /// </summary>
    private void OnRestartWanted(RestartWanted wanted, Effects effects)
    {
        if (_resources.Find(wanted.Resource) is not { } resource) return;
        resource.RequestRestart();
        _resources.Report(resource, effects);
    }

    private void OnForgetFailures(ForgetFailures forget, Effects effects)
    {
        if (_resources.Find(forget.Resource) is not { } resource) return;
        resource.CleanUp();
        if (resource.IsGone) _reconciler.Advance(resource, effects);
        _watch.ForgetEvidence(resource);
        var isDown = resource.State is ResourceState.Stopped or ResourceState.Failed or ResourceState.StopFailed;
        var needsProbe = isDown || (forget.LooksAlways && resource.State.IsRunning());
        if (resource.CallId == 0 && needsProbe)
        {
            // The operator may or may not have fixed the resource by hand, so probe it.
            _calls.CheckAgain(resource, effects);
        }
        else
        {
            _resources.Report(resource, effects);
        }

        Invariant.That(resource.FailCount == 0); // The coordinator confirms the command when no failures are reported.
    }
}
