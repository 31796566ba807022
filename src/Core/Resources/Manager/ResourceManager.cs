using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// The cluster resource manager (paper 4.4.5). It runs on every node, but acts only on the coordinator of a quorate
/// view. It gathers the members' reports, plans from the reported state, and sends the next actions, one step of each
/// group at a time. It never assumes that an earlier plan has succeeded. This class routes events to the parts that do
/// the work.
/// </summary>
/// <remarks>
/// No action sent in one view is remembered in the next: each view begins with full reports, in which actions still
/// under way show as Starting or Stopping. A coordinator may therefore die between any two steps.
/// <para>
/// This folder holds the manager component, which passes its inputs to the classes of the subfolders.
/// <c>Coordinator</c> runs the control loop, <c>MemberReports</c> collects what runs, and <c>OrderedActions</c> tracks
/// the requested actions. <c>OperatorCommands</c> serves operators, <c>Departure</c> handles a clean shutdown, and
/// <c>Forecast</c> predicts what the cluster would do.
/// </para>
/// </remarks>
public sealed class ResourceManager : IManager, IPlanningManager, IDescribed, IInspected
{
    private static readonly FindingKind LeavesHeldBack = new(
        "leaves-held-back", "delays the shutdown of other nodes until {peer} is ready to leave too",
        "wait until {peer} has stopped its resources");

    private static readonly FindingKind PeerDetached = new(
        "peer-detached", "knows that {peer} has detached, and nothing monitors its resources; {remedy}",
        "start Ocf there") { Form = FindingForm.Shared };

    private static readonly FindingKind PeerMayLackStorage = new(
        "peer-may-lack-storage", "knows that {peer} runs resources, and may have been fenced from their storage",
        "fix the fence device, so that {peer} can check its access") { Form = FindingForm.Shared };

    private static readonly FindingKind PeerLocked = new(
        "node-locked", "knows that {peer} is locked; {remedy}",
        "to let it run resources again, run: ocf node unlock {peer}") { Form = FindingForm.Shared };

    private static readonly FindingKind PeerDegraded = new(
        "node-degraded", "finds {peer} degraded, so resources prefer other nodes",
        "see 'ocf node liveness' for its links, disk and processor");

    public static ComponentKind Kind { get; } = new("manager", "coordinator", Family: 7)
    {
        Interface = typeof(IManager),
        RunsOnRemoteNodes = true,
        Create = node => new ResourceManager(node.Configuration, node.Self),
        Messages =
        [
            PreviewCommand.Wire, PreviewLoss.Wire, PreviewAttribute.Wire, Previewed.Wire, GetCib.Wire, CibPart.Wire,
            AwaitSettled.Wire, OrphanReport.Wire, GetConfiguredCib.Wire, WitnessClaimants.Wire,
            MoveOutcomeWanted.Wire, MoveOutcome.Wire, ClockWanted.Wire, ClockReport.Wire,
            NodeReport.Wire, ResourceReport.Wire, MemberReportWanted.Wire, MemberReport.Wire, OperatorRequest.Wire,
            OperatorRequestDone.Wire, ClusterSettledWanted.Wire, ClusterSettled.Wire, OperatorStateChosen.Wire,
            OperatorStateKept.Wire, DepartGranted.Wire, OrderGiven.Wire, OrderAnswered.Wire, GetStatus.Wire,
            StatusTold.Wire, LockedOut.Wire, RollCall.Wire, MemberStays.Wire, ActionsRevoked.Wire, DetachGranted.Wire,
            ReturnAnnounced.Wire,
            QuorumEnding.Wire, StopCluster.Wire, ConfinedNodes.Wire, GetSurvival.Wire, SurvivalTold.Wire,
            SurvivalWanted.Wire, SurvivalReport.Wire, ReadinessWanted.Wire, ReadinessReport.Wire,
            GetHealthFacts.Wire, HealthFacts.Wire, WarningsWanted.Wire, WarningsReport.Wire, GetDatabases.Wire,
            ProbesBegun.Wire, FindingsReport.Wire, PreviewStop.Wire, OrderDatabase.Wire,
        ],
        Records = [OperatorRecord.Wire, SeenRecord.Wire],
        Hears =
        [
            typeof(VoteOutlookChanged), typeof(NodesDismissed), typeof(RemovalConsidered), typeof(RemovalLeaveWanted),
            typeof(ElectorateEstablished), typeof(WitnessReached), typeof(DeviceCheckEnded), typeof(LeaseChanged),
            typeof(QuorumDecided), typeof(FencingChanged), typeof(ConnectivityChanged), typeof(EverythingStopped),
            typeof(AgreementHeldUp), typeof(OperatorCommand), typeof(ClusterPictureWanted), typeof(AttributesChanged),
            typeof(ClockComparisonWanted),
            typeof(HistoryWanted), typeof(DecisionsLogged), typeof(Reconfigured), typeof(LeaveDecided),
            typeof(RestartsAwaited), typeof(AttributesCurrent), typeof(LeaveRequired), typeof(ResourcesLeftRunning),
            typeof(LeaveAloneRequired), typeof(LaggingNodesChanged), typeof(SelfFencingChanged), typeof(NodesDraining),
            typeof(DetachRecorded), typeof(TicketLeasesChanged), typeof(StorageChanged), typeof(StorageUnused),
            typeof(StateBehind), typeof(RivalsChanged), typeof(DiskMeasured), typeof(HandoverDone), typeof(SiteClosed),
            typeof(StartsHeld),
        ],
        Raises =
        [
            typeof(NodeLeaving), typeof(FenceWanted), typeof(NodeDeparted), typeof(LeftCluster), typeof(CareChanged),
            typeof(LeavingWithQuorum), typeof(DiskJudged), typeof(TicketUsesChanged), typeof(SiteClosing),
            typeof(HandoverWanted), typeof(RemovalLeaveEnded), typeof(RemovalForeseen),
            typeof(ComponentCommand), typeof(ProgramCommand), typeof(DecisionsWanted), typeof(LeaveProposed),
        ],
        Tells =
        [
            typeof(OperatorAnswer), typeof(OrderTaken), typeof(ClusterPictureTaken), typeof(LockObeyed),
        ],
        Commands =
        [
            typeof(OperatorCommand), typeof(ClusterPictureWanted), typeof(HistoryWanted), typeof(DiskMeasured),
            typeof(ClockComparisonWanted),
        ],
    };

    private readonly ManagerView _view;
    private readonly OperatorDecisions _decisions;
    private readonly OperatorCommands _commands;
    private readonly Coordinator _coordinator;
    private readonly ClockComparison _clocks;
    private readonly ClusterOverview _snapshot;
    private readonly RemovalForecast _removals;
    private readonly StatusCalls _status;
    private readonly ReportIntake _reports;
    private readonly QuorumLoss _quorumLoss;
    private readonly LeaveCommands _leaveCommands;
    private readonly Readiness _readiness;
    private readonly SurvivalSurvey _survey;
    private readonly SurvivalCalls _survival;
    private readonly OwnDisk _disk = new();

    public ResourceManager(ClusterConfiguration configuration, NodeId self)
    {
        _view = new ManagerView(configuration, self);
        _decisions = new OperatorDecisions(_view);
        _commands = new OperatorCommands(_view, _decisions);
        _coordinator = new Coordinator(_view, _decisions);
        _clocks = new ClockComparison(_view);
        _snapshot = new ClusterOverview(_view, _coordinator);
        _removals = new RemovalForecast(_snapshot, _decisions);
        _status = new StatusCalls(_view, _snapshot, _commands.Calls);
        _reports = new ReportIntake(_view, _decisions, _coordinator, _snapshot);
        _quorumLoss = new QuorumLoss(_view);
        _leaveCommands = new LeaveCommands(_view, _coordinator);
        _readiness = new Readiness(_view);
        _survey = new SurvivalSurvey(_view, _coordinator, _decisions, _readiness);
        _survival = new SurvivalCalls(_view);
    }

    public bool IsCoordinator => _view.IsCoordinator;

    /// <summary>This node was asked to leave.</summary>
    public bool IsLeaving => _coordinator.Departure.IsLeaving;

    bool IPlanningManager.HasLeft => HasLeft;

    private bool HasLeft => _coordinator.Departure.HasLeft;

    IEnumerable<StatusValue> IReported.Status => ShortOfSpace is { IsEmpty: false } nodes
        ? [new(ShortDisks.StatusName, nodes.Count)]
        : [];

    public IEnumerable<string> Warnings => this.Texts();

    IEnumerable<Finding> IInspected.Findings =>
    [
        .. _disk.Shortage is { } shortage ? [shortage] : Array.Empty<Finding>(),
        .. _coordinator.Disks.FindingsOn(_view.Self, _view.Members), .. _coordinator.Departure.Findings,
        .. _quorumLoss.Findings, .. _clocks.Findings,
        .. _coordinator.Grants.Awaited.Select(node => LeavesHeldBack.About(Configuration.NameOf(node))),
        .. _coordinator.Detached.Select(node => PeerDetached.About(Configuration.NameOf(node))),
        .. UnsureOfStorage.Select(node => PeerMayLackStorage.About(Configuration.NameOf(node))),
        .. (_decisions.State.Locked & Configuration.AllNodes)
            .Select(node => PeerLocked.About(Configuration.NameOf(node))),
        .. (_coordinator.Degraded?.Nodes ?? NodeSet.Empty)
            .Select(node => PeerDegraded.About(Configuration.NameOf(node))),
        .. _snapshot.Reports.Orphans.All.OrderBy(each => !each.HasFailedToStop).Take(10)
            .Select(each => each.FindingIn(Configuration)),
    ];

    public NodeSet Standby => _decisions.State.Emptied;

    public NodeSet Maintenance =>
        Configuration.Properties.MaintenanceMode ? Configuration.AllNodes : _decisions.State.Maintenance;

    /// <summary>Commands of this node's clients that no coordinator has confirmed yet.</summary>
    public int WaitingCommands => _commands.Count;

    /// <summary>The number of actions that were sent and have not yet ended.</summary>
    public int PendingActions => _coordinator.Actions.Count;

    public bool IsStable => _coordinator.IsStable;

    public bool IsDisabled(int group) => !_decisions.IsWanted[group];

    public bool IsChanging(int group) => _coordinator.Plan.Obstacles[group].Kind == ObstacleKind.WaitsForAction;

    public bool IsManaged(int group) => _decisions.IsManaged[group];

    public OperatorState Decisions => _decisions.State;

    Countdowns IPlanningManager.Countdowns => _decisions.Countdowns;

    ManagerView IPlanningManager.View => _view;

    public bool KnowsAll => _snapshot.IsWhole;

    ClusterOverview IPlanningManager.Overview => _snapshot;

    NodeSet IPlanningManager.GivenUp => _readiness.GivenUp;

    public Scheduling.SchedulerInput? Description => _snapshot.Now is { } now ? ClusterDescription.Of(now) : null;

    private ClusterConfiguration Configuration => _view.Configuration;

    /// <summary>The other members whose instances count as running only because no device answers.</summary>
    private NodeSet UnsureOfStorage => !Configuration.Fencing.Any(device => device.LeavesPower)
        ? NodeSet.Empty
        : ((_snapshot.Reports.Reported & _view.Members) - _view.Self)
            .Where(node => Configuration.Resources.Any(each => StatusOf(node, each.Index).MayBeFenced));

    private NodeSet ShortOfSpace => (((_coordinator.Disks.Low | _coordinator.Disks.Full) & _view.Members) - _view.Self)
        | (_disk.Level == DiskLevel.Roomy ? NodeSet.Empty : NodeSet.Of(_view.Self));

    public ResourceStatus StatusOf(NodeId node, int resource) => _snapshot.Reports.Table[node, resource];

    /// <summary>A sentence for an operator: what keeps the group from running in full. Empty if it runs.</summary>
    public string WhyNotRunning(int group) => _snapshot.WhyNotRunning(Configuration.Groups[group]);

    public string WhyNotAsWanted(int group) => _snapshot.WhyNotAsWanted(Configuration.Groups[group]);

    public IReadOnlyList<PlaceVerdict> WeighPlaces(int group) => _snapshot.WeighPlaces(Configuration.Groups[group]);

    public IReadOnlyList<PlannedAction>? Foresee(OperatorActionKind command, NodeId node, int subject) =>
        Foresee(command, node, command.Subject switch
        {
            OperatorSubject.Node => "",
            OperatorSubject.Resource => Configuration.Resources[subject].Id,
            _ => Configuration.Groups[subject].Id,
        });

    internal IReadOnlyList<PlannedAction>? Foresee(OperatorActionKind command, NodeId node, string subject) =>
        _snapshot.Now is { } now ? DryRun.OfCommand(now, Decisions, command.Action, node, [subject]).Actions : null;

    public (NodeSet CutOff, IReadOnlyList<PlannedAction> Steps)? Foresee(string id, Scheduling.TicketState? state) =>
        _snapshot.Now is { } now && DryRun.OfTicket(now, id, state) is var run ? (run.Fenced, run.Actions) : null;

    public IReadOnlyList<PlannedAction>? ForeseeLoss(NodeId node) =>
        _snapshot.Now is { } now ? DryRun.OfFencing(now, node).Actions : null;

    public ForeseenChange? Foresee(
        ClusterConfiguration next, AttributesChanged said, long date, IReadOnlyList<string> toStop) =>
        _snapshot.Now is { } now
            ? new ConfigurationForesight(now, _decisions.State, next, said, date).Foresee(toStop)
            : null;

    public void Describe(StateText state)
    {
        state.Add("coordinates", IsCoordinator);
        state.Add("fencing wanted", _coordinator.FencingWanted);
        state.Add("standby", Standby);
        if (!IsCoordinator) return;
        foreach (var group in Configuration.Groups)
        {
            state.Add($"{group.Id} is meant for", _coordinator.Plan.Targets[group.Index]);
            if (WhyNotRunning(group.Index) is var why and not "") state.Add($"{group.Id} does not run", why);
        }
    }

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Started started:
                _decisions.Restore(started.Records, effects);
                _readiness.Step(input, effects);
                _coordinator.Remembered.OnStarted(started);
                _coordinator.Dates.OnClockRead(started.Date, effects);
                break;
            case SelfFenceDue lost when !IsLeaving && !Maintenance.Contains(_view.Self):
                _quorumLoss.OnDue(lost, effects);
                break;
            case ShutdownLockExpired expired:
                if (_coordinator.Locks.OnExpired(expired)) _coordinator.InvalidatePlan();
                break;
            case ConditionLasted lasted:
                if (_coordinator.Degraded?.OnLasted(lasted) == true) _coordinator.InvalidatePlan();
                break;
            case MemberStays or RollCallOver:
                if (_coordinator.Grants.Locked.Step(input)) _coordinator.InvalidatePlan();
                break;
            case ElectorateEstablished or WitnessReached:
                if (_view.TryUpdateQuorum(input.Event)) _coordinator.InvalidatePlan();
                break;
            case TicketLeasesChanged leases:
                if (_coordinator.ApplyLeases(leases)) _coordinator.InvalidatePlan();
                break;
            case TicketSurveyDue:
                _coordinator.Tickets.OnDue(effects);
                break;
            case SiteClosed closed:
                _coordinator.Tickets.OnClosed(closed, effects);
                break;
            case DateDue due:
                if (_coordinator.Dates.OnDue(due, effects)) _coordinator.InvalidatePlan();
                break;
            case QuorumDecided decided:
                OnQuorumDecided(input.Now, decided.WithRemotes(), effects);
                _readiness.Step(input, effects);
                _survival.Step(input, effects);
                break;
            case FencingChanged changed:
                _view.Standings.OnReport(changed.Standings);
                _coordinator.OnFencingChanged(input.Now, changed, effects);
                _commands.OnFencingChanged(changed, effects);
                break;
            case ViewLasted or ConnectivityChanged or AgreementHeldUp or DeadtimeOver or RestartsAwaited:
            case NodesDismissed:
                if (input.Event is ConnectivityChanged seen) _coordinator.Degraded?.OnHeard(seen.Connectivity, effects);
                if (_coordinator.Missing.Step(input, effects)) _coordinator.InvalidatePlan();
                if (_coordinator.Missing.UpdateMissed()) _coordinator.InvalidatePlan();
                break;
            case NodeReport or ResourceReport or MemberReport or MemberReportWanted or AskAgainDue or HeldTooLong:
            case ActionsRevoked or OrphanReport or ConfinedNodes or WitnessClaimants or ProbesBegun:
                _reports.Step(input, effects);
                break;
            case OrderGiven { Action: OperatorAction.Switchover, Node: "", Once: "" } open:
                _status.OnRequest(input.Now, open, effects);
                break;
            case OperatorCommand or OrderGiven or AwaitSettled or StopCluster or RemovalLeaveWanted:
            case OperatorRequestDone or ClusterSettled or ForwardAgainDue or CommandOverdue or MoveOutcome:
                _commands.Step(input, effects);
                break;
            case OperatorRequest request when _commands.IsKnown(request.Action, request.Node, request.Subject):
                if (request.Action == OperatorAction.Leave) _leaveCommands.OnRequest(input.From, request, effects);
                else _coordinator.OnOperatorRequest(input.From, request, effects);
                break;
            case LockedOut locked:
                _leaveCommands.OnLockedOut(input.From, locked, effects);
                break;
            case DepartureKnown or DetachDue or DeparturesOverdue:
                _coordinator.Grants.OnTimer(input.Event, effects);
                break;
            case HandoverDone or HandoverOverdue:
                _coordinator.Grants.OnHandover(input.Event, effects);
                break;
            case ReturnAnnounced or ReturnOverdue:
                _coordinator.Grants.Returning.Handle(input.From, input.Event);
                _coordinator.InvalidatePlan();
                break;
            case QuorumEnding ending:
                _leaveCommands.OnQuorumEnding(input.From, ending, effects);
                break;
            case LeaveRequired:
                _leaveCommands.LeaveUnasked(effects);
                break;
            case LeaveAloneRequired required:
                _leaveCommands.LeaveAlone(required.Restarts, effects);
                break;
            case LaggingNodesChanged lagging:
                _coordinator.Lagging = lagging.Nodes;
                _coordinator.InvalidatePlan();
                break;
            case RollCall call:
                _leaveCommands.OnRollCall(input.From, call, effects);
                break;
            case LeaveDecided decided:
                _leaveCommands.OnDecided(decided, effects);
                break;
            case LifetimeDue due:
                if (_decisions.TryExpire(input.Now, due, _coordinator.Reports.AreComplete, effects))
                    _coordinator.OnDecided(effects);
                break;
            case MoveOutcomeWanted wanted:
                _coordinator.Moves.OnWanted(input.From, wanted);
                break;
            case ClockComparisonWanted or ClockRoundDue or ClockReadDue or ClockWanted or ClockReport:
                _clocks.Step(input, effects);
                break;
            case DecisionsLogged logged:
                _coordinator.OnLogged(logged, effects);
                break;
            case OperatorStateChosen chosen:
                _decisions.OnChosen(input.From, chosen, effects);
                break;
            case OperatorStateKept kept:
                if (_decisions.OnKept(input.From, kept)) _coordinator.Requests.ConfirmKept(effects);
                break;
            case ClusterSettledWanted wanted:
                _coordinator.OnSettledWanted(input.From, wanted, effects);
                break;
            case HistoryWanted:
                _coordinator.History ??= new ResourceHistory();
                break;
            case HistoryDue due:
                _coordinator.History?.OnDue(due, effects);
                break;
            case WarningsWanted or WarningsReport or FindingsReport:
                _status.Exchange.Step(input, effects);
                break;
            case GetHealthFacts or GetDatabases:
            case GetStatus or PreviewRequest or GetConfiguredCib:
                _status.OnRequest(input.Now, (HostedRequest)input.Event, effects);
                break;
            case NodesDraining draining:
                _coordinator.Draining = draining.Nodes;
                _coordinator.InvalidatePlan();
                break;
            case RemovalConsidered considered:
                _removals.OnConsidered(considered, effects);
                break;
            case ClusterPictureWanted:
                _snapshot.OnWanted(effects);
                break;
            case GetSurvival or SurvivalReport or SurvivalOverdue or SurvivalPollDue:
                _survival.Step(input, effects);
                break;
            case SurvivalWanted wanted:
                _survey.OnWanted(input.Now, input.From, wanted, effects);
                break;
            case SurveyDue:
                _survey.OnDue(effects);
                break;
            case Reconfigured changed:
                OnReconfigured(input.Now, changed, effects);
                break;
            case AttributesChanged changed:
                _coordinator.OnAttributesChanged(changed, effects);
                break;
            case DiskMeasured measured:
                _disk.OnMeasured(measured, effects);
                break;
            case FullDiskKnown known:
                _disk.OnKnown(known);
                break;
            case DisksSettled due:
                if (_coordinator.Disks.OnSettled(due)) _coordinator.InvalidatePlan();
                break;
            case AttributesCurrent or StateOverdue or StateBehind or RivalsChanged or StartsHeld:
                _coordinator.OnStateChanged(input.Event);
                break;
            default:
                _coordinator.Departure.Handle(input);
                _readiness.Step(input, effects);
                break;
        }

        AfterStep(input.Now, effects);
    }

    private void AfterStep(Instant now, Effects effects)
    {
        _coordinator.PlanIfOutdated(effects);
        if (_disk.IsSpent && !HasLeft && OwnDisk.CanBeSpared(_view, _coordinator.Disks.Full, Standby))
            _leaveCommands.LeaveForSpace(effects);
        _leaveCommands.AnnounceReturn(effects);
        if (IsLeaving
            && _coordinator.Departure.TryFinish(
                _commands.AwaitsOthers && !_leaveCommands.IsAwaitedByLowerNode, effects))
            _commands.OnLeft(effects);
        _coordinator.Moves.Advance(effects);
        _removals.Advance(effects);
        _commands.Calls.Advance(now, effects);
        _status.AnswerDue(now, effects);
        Invariant.That(IsCoordinator || _coordinator.FencingWanted.IsEmpty);
    }

    private void OnQuorumDecided(Instant now, QuorumDecided decided, Effects effects)
    {
        var wasQuorate = _view.IsQuorate;
        if (_view.Apply(decided))
        {
            _decisions.Begin(effects);
            _clocks.OnView(effects);
            _coordinator.Begin(decided.View, effects);
            _snapshot.Forget();
        }

        _coordinator.State.OnQuorumDecided(decided, effects);
        if (_view.IsQuorate) _coordinator.Missing.OnQuorate(effects);
        if (_view.IsQuorate && !wasQuorate) _coordinator.Missing.AwaitRemoteNodes(now, effects);
        _coordinator.Departure.OnQuorumDecided(effects);
        _quorumLoss.OnQuorumDecided(effects);
        _coordinator.Missing.UpdateMissed();
        _commands.Forward(effects);
        _coordinator.InvalidatePlan();
    }

    /// <summary>
    /// Applies a new configuration. Pending commands, decisions and a departure continue. Planning waits until all
    /// members have the change.
    /// </summary>
    private void OnReconfigured(Instant now, Reconfigured changed, Effects effects)
    {
        var previous = Configuration;
        _view.Apply(changed.Next);
        _decisions.OnReconfigured(effects);
        _coordinator.OnReconfigured(previous, changed, effects);
        _snapshot.OnReconfigured(effects);
        _commands.OnReconfigured(effects);
        _readiness.OnReconfigured();
        // Properties such as no-quorum-policy may change what the same view is allowed to do.
        if (_view is { IsOutdated: false, Decided: { } decided }) OnQuorumDecided(now, decided, effects);
        Invariant.That(!KnowsAll);
    }
}
