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
/// An orphan is a resource that was deleted from the configuration and may still run. If it was renamed or replaced,
/// the new resource is its successor. A resource is outdated while it runs with an older definition than the configured
/// one. The management state, which arrives in the event <c>CareChanged</c>, says which resources are unmanaged or
/// under maintenance.
/// </para>
/// <para>
/// This folder runs the resources of one node. <c>Executor</c> is the component, <c>ActionRequestHandler</c> validates
/// the coordinator's requests, and <c>AgentCalls</c> calls the agents. <c>LocalResources</c> holds and reports the
/// state of each <c>LocalResource</c>, and <c>ResourceMonitor</c> monitors them. <c>AutonomousStopPolicy</c> and
/// <c>AutonomousStopRunner</c> stop resources without a coordinator.
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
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
            typeof(StoodDownIdle), typeof(StorageStillUsed),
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
    internal static readonly TimeSpan ProbeStallTimeout = TimeSpan.FromSeconds(1);

    /// <summary>The delay before a node retries a failed stop, or a probe that it could not run.</summary>
    public static readonly TimeSpan TryAgainPause = TimeSpan.FromSeconds(5);

    private readonly LocalResources _resources;
    private readonly AgentCalls _agentCalls;
    private readonly CloneNotifier _notifications;
    private readonly ActionRequestHandler _actionRequests;
    private readonly ResourceMonitor _monitoring;
    private readonly DefinitionReconciler _reconciler;
    private readonly AutonomousStopPolicy _autonomousStopPolicy;
    private readonly DetachCheck _detachCheck;
    private readonly AutonomousStopRunner _autonomousStops;

    // When this node learned that its watchdog had reset it (ReturnedFromReset); null if it was not reset.
    private Instant? _returnedFromResetAt;

    public Executor(ClusterConfiguration configuration, NodeId self)
    {
        _resources = new LocalResources(configuration, self);
        _agentCalls = new AgentCalls(_resources);
        _notifications = new CloneNotifier(_resources, _agentCalls);
        _reconciler = new DefinitionReconciler(_resources, _agentCalls);
        _autonomousStopPolicy = new AutonomousStopPolicy(_resources, _agentCalls);
        _detachCheck = new DetachCheck(_resources, _agentCalls, _autonomousStopPolicy);
        _autonomousStops = new AutonomousStopRunner(_resources, _agentCalls, _autonomousStopPolicy);
        _actionRequests =
            new ActionRequestHandler(_resources, _agentCalls, _notifications, _autonomousStopPolicy, _autonomousStops);
        _monitoring = new ResourceMonitor(_resources, _agentCalls, _autonomousStops);
    }

    public ResourceState StateOf(int resource) => _resources[resource].State;

    public int FailCountOf(int resource) => _resources[resource].FailCount;

    public string ReasonOf(int resource) => _resources[resource].StatusReason;

    public FailedAction? FailedActionOf(int resource) => _resources[resource].LastFailedAction;

    public long FailedAt(int resource) => _resources[resource].FailedAt;

    public bool IsDegraded(int resource) => _resources[resource].IsDegraded;

    /// <summary>Makes the executor raise <see cref="InstanceChanged"/> at each state change, for an observer.</summary>
    internal void EnableInstanceChangeEvents() => _resources.HasObserver = true;

    public void Describe(StateText state)
    {
        state.Add("stops everything", _autonomousStopPolicy.IsStoppingEverything);
        foreach (var resource in _resources.All)
        {
            var kind = resource switch
            {
                { IsOrphan: true } => ", orphan",
                { IsOutdated: true } => ", outdated",
                _ => "",
            };
            var call = resource.CallId == 0 ? "" : $", {resource.CallAction} under way";
            var failures =
                resource.FailCount == 0 ? "" : $", failed {resource.FailCount} times: {resource.FailureReason}";
            state.Add(resource.Definition.Id, $"{resource.State}{kind}{call}{failures}");
        }
    }

    public void Step(in Input input, Effects effects)
    {
        _resources.UnixTimeSeconds = _monitoring.ToUnixSeconds(input.Now);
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
                _returnedFromResetAt = input.Now;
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
            case AgentReply reply when _resources.FindByCallId(reply.Id) is { } resource:
                OnReply(input.Now, resource, reply, effects);
                break;
            case WatchAlarm or ResourceProcessEnded or ClientRequest or CallEnded:
                _monitoring.Step(input, effects);
                break;
            case HeldTooLong { Held: AgentCall call } when _resources.FindByCallId(call.Id) is { } resource:
                OnCallHeldTooLong(resource, call, effects);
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
            case CareChanged managementState:
                ApplyManagementStateAndResumeReporting(managementState, effects);
                break;
            case FailuresRecalled recalled:
                _resources.RestoreFailures(recalled, effects);
                break;
            case RestartAnnounced:
                _autonomousStopPolicy.OnRestartAnnounced(effects);
                break;
            case Reconfigured changed:
                OnReconfigured(changed.Next, effects);
                break;
            case NodeNewsWanted update:
                _resources.PublishesStates = update.IsWanted;
                break;
            case RunAction action:
                _actionRequests.Handle(input.From, action, effects);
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
                if (_resources.Find(wanted.Resource) is { } reloaded) _reconciler.OnReloadRequested(reloaded, effects);
                break;
            case StopOrphan order when _resources.IsFromCoordinator(input.From, order.View):
                _reconciler.OnStopOrphan(order, effects);
                break;
            case ProbesWanted wanted when _resources.IsFromCoordinator(input.From, wanted.View):
                OnProbesWanted(input.From, wanted, effects);
                break;
            case ProbesDue due:
                _agentCalls.OnProbesDue(due, effects);
                break;
            case ProbeAgainDue due:
                _agentCalls.OnProbeAgainDue(due, effects);
                break;
            case FailureExpired expired:
                _resources.OnFailureExpired(expired, effects);
                break;
            case AloneTooLong:
                _autonomousStopPolicy.OnRejoinTimedOut();
                break;
            case NotStartedAgain:
                _autonomousStopPolicy.OnRestartTimedOut();
                break;
            case LeftoversDue:
                _autonomousStopPolicy.OnLeftoversDue(effects);
                break;
            case StopAgainDue due:
                _autonomousStops.OnStopAgainDue(due, effects);
                break;
            case LevelAdopted:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }

        _autonomousStops.Advance(effects);
        _detachCheck.AfterStep(effects);
    }

    /// <summary>Applies the management state, and resumes the reports that a reconfiguration has suspended.</summary>
    private void ApplyManagementStateAndResumeReporting(CareChanged managementState, Effects effects)
    {
        ApplyManagementState(managementState, effects);
        _resources.ResumeReporting(effects);
    }

    private void OnCallHeldTooLong(LocalResource resource, AgentCall call, Effects effects)
    {
        _agentCalls.OnCallHeldTooLong(resource, call, effects);
        OnAgentIdle(resource, effects);
    }

    private void OnNodeLeaving(NodeLeaving leaving, Effects effects)
    {
        _detachCheck.OnNodeLeaving(leaving, effects);
        _autonomousStopPolicy.OnNodeLeaving(leaving);
    }

    private void OnStorageChanged(StorageChanged changed, Effects effects)
    {
        _resources.OnStorageChanged(changed, effects);
        _autonomousStopPolicy.OnStorageChanged(effects);
    }

    /// <summary>
    /// Probes the resources that are managed again in the management state that the coordinator has sent, and confirms
    /// that the probes have begun.
    /// </summary>
    private void OnProbesWanted(NodeId from, ProbesWanted request, Effects effects)
    {
        _reconciler.ProbeManagedAgain(_resources.ManagementState, request.GetManagementState(_resources), effects);
        effects.Send(from, new ProbesBegun(request.View, request.Round));
    }

    private void OnStarted(Instant now, Started started, Effects effects)
    {
        _monitoring.Begin(now, started);
        Invariant.That(_resources.View is null);
        _resources.Restore(started);
        _autonomousStopPolicy.HasStoodDown = started.HasStoodDown;
        _agentCalls.ProbeUnknown(effects);
        // If this node has not rejoined the cluster by then, the stop policy decides without a coordinator.
        effects.After(_autonomousStopPolicy.RejoinTimeout, new AloneTooLong());
    }

    private void OnQuorumDecided(QuorumDecided decided, Effects effects)
    {
        // The handlers below install the new view, so compare with the previous view first.
        if (decided.View.Id != _resources.View?.Id) _reconciler.ProbeStoppedDuringMaintenance(effects);
        _resources.OnQuorumDecided(decided.WithRemotes(), effects);
        _autonomousStopPolicy.OnQuorumDecided(decided);
        _reconciler.ReloadOutdated(effects);
    }

    /// <summary>
    /// Begins to store the resources' definitions on disk, now that the cluster's protocol level supports that.
    /// </summary>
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
        _monitoring.ClearTracesOfDeleted(effects);
        _reconciler.OnReconfigured(effects);
        for (var i = 0; i < _resources.Count; i++) _monitoring.Advance(_resources[i], effects);
    }

    private void OnReply(Instant now, LocalResource resource, AgentReply reply, Effects effects)
    {
        // A watchdog reset counts as recent for the length of the fence-loop-window.
        _resources.WasJustReset = _returnedFromResetAt is { } resetAt
            && now - resetAt < _resources.Configuration.Properties.FenceLoopWindow;
        var wasReload = resource.CallAction == AgentAction.Reload;
        _monitoring.TraceReply(now, resource, reply, effects);
        _reconciler.ProbePossibleAliases(resource, effects);
        _agentCalls.OnReply(resource, reply, effects);
        OnAgentIdle(resource, effects);
        // The number of concurrent reloads is limited, so another resource may have been waiting for this one.
        if (wasReload) _reconciler.ReloadOutdated(effects);
        Invariant.That(resource.CallId != reply.Id);
    }

    /// <summary>
    /// Continues with a resource whose agent call has ended. Each step may begin the next call, so the most urgent
    /// comes first.
    /// </summary>
    private void OnAgentIdle(LocalResource resource, Effects effects)
    {
        _reconciler.AdoptRenamedInstance(resource, effects);
        _autonomousStops.Advance(effects);
        _reconciler.Advance(resource, effects);
        _notifications.Advance(resource, effects);
        _actionRequests.OnCallEnded(resource, effects);
        _monitoring.Advance(resource, effects);
    }

    /// <summary>Applies a change of which resources are unmanaged or under maintenance.</summary>
    private void ApplyManagementState(CareChanged managementState, Effects effects)
    {
        var previousState = _resources.ManagementState;
        _resources.ApplyManagementState(managementState, effects);
        _reconciler.ProbeManagedAgain(previousState, managementState, effects);
        var isUnchanged = previousState.IsUnderMaintenance == managementState.IsUnderMaintenance
            && previousState.IsManaged.SequenceEqual(managementState.IsManaged);
        if (isUnchanged) return;

        // The status of an outdated resource, or of an orphan with a successor, depends on whether it is managed.
        foreach (var resource in _resources.All)
            if (resource.IsOutdated || resource.Successor is not null)
                _resources.ReportStatus(resource, effects);
        _reconciler.ReloadOutdated(effects);
    }

    /// <summary>
    /// Only reports the restart request. The coordinator carries it out, since other resources may depend on this one.
    /// </summary>
    private void OnRestartWanted(RestartWanted request, Effects effects)
    {
        if (_resources.Find(request.Resource) is not { } resource) return;
        resource.RequestRestart();
        _resources.ReportStatus(resource, effects);
    }

    /// <summary>Handles an operator's cleanup: clears the resource's failures, and probes it if it is down.</summary>
    private void OnForgetFailures(ForgetFailures request, Effects effects)
    {
        if (_resources.Find(request.Resource) is not { } resource) return;
        resource.CleanUp();
        // An agent may reject the outdated definition with which a resource was started, and so be unable to stop it.
        // The cleanup then counts as the operator's confirmation that nothing runs with that definition
        // (IsOldInstanceGone), and the reconciler can switch to the configured definition.
        if (resource.IsOldInstanceGone) _reconciler.Advance(resource, effects);
        _monitoring.ClearTrace(resource);
        var isDown = resource.State is ResourceState.Stopped or ResourceState.Failed or ResourceState.StopFailed;
        var probesEvenIfRunning = request.LooksAlways;
        var needsProbe = isDown || (probesEvenIfRunning && resource.State.IsRunning());
        var isAgentIdle = resource.CallId == 0;
        if (isAgentIdle && needsProbe)
        {
            // The operator may or may not have fixed the resource by hand, so probe it.
            _agentCalls.ProbeAgain(resource, effects);
        }
        else
        {
            _resources.ReportStatus(resource, effects);
        }

        Invariant.That(resource.FailCount == 0); // The coordinator confirms the command when no failures are reported.
    }
}
