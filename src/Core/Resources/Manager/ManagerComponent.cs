using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// The state machine of the cluster resource manager (paper 4.4.5). It runs on every node, but acts only on the
/// coordinator of a quorate view. It gathers the members' reports, plans from the reported state, and sends the next
/// actions, one step of each group at a time. It never assumes that an earlier plan has succeeded. This class routes
/// events to the parts that do the work.
/// </summary>
/// <remarks>
/// No action sent in one view is remembered in the next: each view begins with full reports, in which actions still
/// under way show as Starting or Stopping. A coordinator may therefore die between any two steps.
/// <para>
/// <c>Coordinator</c> runs the control loop, and <c>OperatorCommandForwarder</c> serves operators' commands. The other
/// parts each handle one concern, such as a clean shutdown, the loss of quorum or a full disk.
/// </para>
/// </remarks>
internal sealed class ManagerComponent : IComponent
{
    private readonly ManagerView _view;
    private readonly OperatorDecisions _decisions;
    private readonly OperatorCommandForwarder _commands;
    private readonly Coordinator _coordinator;
    private readonly ClockComparison _clockComparison;
    private readonly ClusterOverview _overview;
    private readonly RemovalForecast _removalForecast;
    private readonly ReportRouter _reportRouter;
    private readonly QuorumLossHandler _quorumLoss;
    private readonly LeaveCommandHandler _leaveCommands;
    private readonly RecoveryReadiness _readiness;
    private readonly SurvivalSurvey _survivalSurvey;
    private readonly SurvivalRequestHandler _survivalRequests;
    private readonly LocalDiskMonitor _localDisk = new();

    public ManagerComponent(ClusterConfiguration configuration, NodeId self)
    {
        _view = new ManagerView(configuration, self);
        _decisions = new OperatorDecisions(_view);
        _commands = new OperatorCommandForwarder(_view, _decisions);
        _coordinator = new Coordinator(_view, _decisions);
        _clockComparison = new ClockComparison(_view);
        _overview = new ClusterOverview(_view, _coordinator);
        _removalForecast = new RemovalForecast(_overview, _decisions);
        _reportRouter = new ReportRouter(_view, _decisions, _coordinator, _overview);
        _quorumLoss = new QuorumLossHandler(_view);
        _leaveCommands = new LeaveCommandHandler(_view, _coordinator);
        _readiness = new RecoveryReadiness(_view);
        _survivalSurvey = new SurvivalSurvey(_view, _coordinator, _decisions, _readiness);
        _survivalRequests = new SurvivalRequestHandler(_view);
    }

    public ManagerView View => _view;

    public OperatorDecisions Decisions => _decisions;

    public OperatorCommandForwarder Commands => _commands;

    public Coordinator Coordinator => _coordinator;

    public ClusterOverview Overview => _overview;

    public RecoveryReadiness Readiness => _readiness;

    /// <summary>Whether this node has been asked to leave the cluster.</summary>
    public bool IsLeaving => _coordinator.Departure.IsLeaving;

    public bool HasLeft => _coordinator.Departure.HasLeft;

    /// <summary>The nodes in maintenance: all of them while the cluster is in maintenance mode.</summary>
    public NodeSet NodesInMaintenance =>
        _view.Configuration.Properties.MaintenanceMode ? _view.Configuration.AllNodes : _decisions.State.Maintenance;

    /// <summary>The members, this node included, whose data directory is low on space or full.</summary>
    public NodeSet NodesShortOfSpace
    {
        get
        {
            var peers = ((_coordinator.Disks.Low | _coordinator.Disks.Full) & _view.Members) - _view.Self;
            return _localDisk.Level == DiskLevel.Roomy ? peers : peers + _view.Self;
        }
    }

    /// <summary>The problems that the manager knows: first those of this node, then those of its peers.</summary>
    public IEnumerable<Finding> Findings =>
    [
        .. _localDisk.ShortageWarning is { } shortage ? [shortage] : Array.Empty<Finding>(),
        .. _coordinator.Disks.GetPeerFindings(_view.Self, _view.Members),
        .. _coordinator.Departure.Findings,
        .. _quorumLoss.Findings,
        .. _clockComparison.Findings,
        .. PeerFindings.Collect(_view, _coordinator, _decisions.State, _overview),
    ];

    /// <summary>
    /// Routes an input to the part that handles it. Several handlers return true if an input of the planner has
    /// changed. The plan is then invalidated, and <see cref="AfterStep"/> plans again.
    /// </summary>
    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Started started:
                OnStarted(input, started, effects);
                break;
            case SelfFenceDue lost:
                if (!IsLeaving && !NodesInMaintenance.Contains(_view.Self)) _quorumLoss.OnSelfFenceDue(lost, effects);
                break;
            case ShutdownLockExpired expired:
                if (_coordinator.Locks.OnExpired(expired)) _coordinator.InvalidatePlan();
                break;
            case ConditionLasted lasted:
                if (_coordinator.DegradedNodes?.OnConditionLasted(lasted) == true) _coordinator.InvalidatePlan();
                break;
            case MemberStays or RollCallOver:
                if (_coordinator.DepartureGrants.LockedNodeEvictor.Step(input)) _coordinator.InvalidatePlan();
                break;
            case ElectorateEstablished or WitnessReached:
                if (_view.UpdateQuorumForecast(input.Event)) _coordinator.InvalidatePlan();
                break;
            case TicketLeasesChanged leases:
                if (_coordinator.ApplyLeases(leases)) _coordinator.InvalidatePlan();
                break;
            case TicketSurveyDue:
                _coordinator.Tickets.RunSurvey(effects);
                break;
            case SiteClosed closed:
                _coordinator.Tickets.OnTicketsReleased(closed, effects);
                break;
            case DateDue due:
                if (_coordinator.DateRules.OnTimer(due, effects)) _coordinator.InvalidatePlan();
                break;
            case QuorumDecided decided:
                OnQuorumDecided(input, decided, effects);
                break;
            case FencingChanged changed:
                OnFencingChanged(input.Now, changed, effects);
                break;
            case ViewLasted or ConnectivityChanged or AgreementHeldUp or DeadtimeOver or RestartsAwaited:
            case NodesDismissed:
                OnAbsenceEvent(input, effects);
                break;
            case NodeReport or ResourceReport or MemberReport or MemberReportWanted or AskAgainDue or HeldTooLong:
            case ActionsRevoked or OrphanReport or ConfinedNodes or WitnessClaimants or ProbesBegun:
                _reportRouter.Step(input, effects);
                break;
            case OperatorCommand or OrderGiven or AwaitSettled or StopCluster or RemovalLeaveWanted:
            case OperatorRequestDone or ClusterSettled or ForwardAgainDue or CommandOverdue or MoveOutcome:
                _commands.Step(input, effects);
                break;
            case OperatorRequest request:
                OnOperatorRequest(input.From, request, effects);
                break;
            case LockedOut locked:
                _leaveCommands.OnLockedOut(input.From, locked, effects);
                break;
            case DepartureKnown or DetachDue or DeparturesOverdue:
                _coordinator.DepartureGrants.OnTimer(input.Event, effects);
                break;
            case HandoverDone or HandoverOverdue:
                _coordinator.DepartureGrants.OnHandoverEvent(input.Event, effects);
                break;
            case ReturnAnnounced or ReturnOverdue:
                OnReturnEvent(input);
                break;
            case QuorumEnding ending:
                _leaveCommands.OnQuorumEnding(input.From, ending, effects);
                break;
            case LeaveRequired:
                _leaveCommands.LeaveWithoutVeto(effects);
                break;
            case LeaveAloneRequired required:
                _leaveCommands.LeaveWithoutCoordinator(required.Restarts, effects);
                break;
            case LaggingNodesChanged lagging:
                OnLaggingNodesChanged(lagging);
                break;
            case RollCall call:
                _leaveCommands.OnRollCall(input.From, call, effects);
                break;
            case LeaveDecided decided:
                _leaveCommands.OnClientsDecided(decided, effects);
                break;
            case LifetimeDue due:
                if (_decisions.TryExpireLifetimes(input.Now, due, _coordinator.Reports.AreComplete, effects))
                    _coordinator.OnOperatorStateChanged(effects);
                break;
            case MoveOutcomeWanted wanted:
                _coordinator.Moves.OnOutcomeQuery(input.From, wanted);
                break;
            case ClockComparisonWanted or ClockRoundDue or ClockReadDue or ClockWanted or ClockReport:
                _clockComparison.Step(input, effects);
                break;
            case DecisionsLogged logged:
                _coordinator.OnDecisionsLogged(logged, effects);
                break;
            case OperatorStateChosen chosen:
                _decisions.OnStateChosen(input.From, chosen, effects);
                break;
            case OperatorStateKept kept:
                if (_decisions.OnStateAcknowledged(input.From, kept))
                    _coordinator.OperatorCommands.ConfirmDurable(effects);
                break;
            case ClusterSettledWanted wanted:
                _coordinator.OnSettledRequest(input.From, wanted, effects);
                break;
            case HistoryWanted:
                _coordinator.History ??= new ResourceHistory();
                break;
            case HistoryDue due:
                _coordinator.History?.OnDue(due, effects);
                break;
            case NodesDraining draining:
                OnNodesDraining(draining);
                break;
            case RemovalConsidered considered:
                _removalForecast.OnRemovalQuery(considered, effects);
                break;
            case ClusterPictureWanted:
                _overview.RequestReports(effects);
                break;
            case GetSurvival or SurvivalReport or SurvivalOverdue or SurvivalPollDue:
                _survivalRequests.Step(input, effects);
                break;
            case SurvivalWanted wanted:
                _survivalSurvey.OnQuery(input.Now, input.From, wanted, effects);
                break;
            case SurveyDue:
                _survivalSurvey.RunNextStep(effects);
                break;
            case Reconfigured changed:
                OnReconfigured(input.Now, changed, effects);
                break;
            case AttributesChanged changed:
                _coordinator.OnAttributesChanged(changed, effects);
                break;
            case DiskMeasured measured:
                _localDisk.OnMeasured(measured, effects);
                break;
            case FullDiskKnown known:
                _localDisk.OnFullDiskKnown(known);
                break;
            case DisksSettled due:
                if (_coordinator.Disks.OnSettled(due)) _coordinator.InvalidatePlan();
                break;
            case AttributesCurrent or StateOverdue or StateBehind or RivalsChanged or StartsHeld:
                _coordinator.OnReplicatedStateChanged(input.Event);
                break;
            default:
                ForwardToObservers(input, effects);
                break;
        }
    }

    /// <summary>Handles a leaving node's announcement that it will return, or the timeout for that return.</summary>
    private void OnReturnEvent(in Input input)
    {
        _coordinator.DepartureGrants.Returning.Handle(input.From, input.Event);
        _coordinator.InvalidatePlan();
    }

    private void OnLaggingNodesChanged(LaggingNodesChanged lagging)
    {
        _coordinator.LaggingNodes = lagging.Nodes;
        _coordinator.InvalidatePlan();
    }

    private void OnNodesDraining(NodesDraining draining)
    {
        _coordinator.DrainingNodes = draining.Nodes;
        _coordinator.InvalidatePlan();
    }

    /// <summary>Passes any other event to the two parts that watch the events of other components.</summary>
    private void ForwardToObservers(in Input input, Effects effects)
    {
        _coordinator.Departure.Handle(input);
        _readiness.Step(input, effects);
    }

    /// <summary>Does the work that any input may have made due, such as planning. Runs once after each step.</summary>
    public void AfterStep(Instant now, Effects effects)
    {
        _coordinator.PlanIfOutdated(effects);
        // A node that has used up its reserve of disk space leaves, unless no other node could run the resources. Nodes
        // with a full disk cannot, and nor can the "emptied" nodes, which are on standby or locked.
        var mustLeaveForSpace = _localDisk.IsReserveSpent
            && !HasLeft
            && LocalDiskMonitor.CanOthersServe(_view, _coordinator.Disks.Full, _decisions.State.Emptied);
        if (mustLeaveForSpace) _leaveCommands.LeaveForDiskSpace(effects);
        _leaveCommands.AnnounceReturn(effects);
        if (IsLeaving) TryFinishLeaving(effects);
        _coordinator.Moves.Advance(effects);
        _removalForecast.Advance(effects);
        _commands.ClientCommands.Advance(now, effects);
        Invariant.That(_view.IsCoordinator || _coordinator.NodesToFence.IsEmpty);
    }

    private void TryFinishLeaving(Effects effects)
    {
        // A node whose client has asked to stop the whole cluster leaves last. If two nodes have such a client, they
        // would wait for each other, so the node with the higher number does not wait.
        var awaitsOthers = _commands.IsAwaitingOtherNodes && !_leaveCommands.IsAwaitedByLowerNode;
        var hasLeft = _coordinator.Departure.TryFinish(awaitsOthers, effects);
        if (hasLeft) _commands.OnLeft(effects);
    }

    private void OnStarted(in Input input, Started started, Effects effects)
    {
        _decisions.Restore(started.Records, effects);
        _readiness.Step(input, effects);
        _coordinator.RememberedNodes.OnStarted(started);
        _coordinator.DateRules.OnClockRead(started.Date, effects);
    }

    private void OnFencingChanged(Instant now, FencingChanged changed, Effects effects)
    {
        _view.AbsentNodes.OnReport(changed.Standings);
        _coordinator.OnFencingChanged(now, changed, effects);
        _commands.OnFencingChanged(changed, effects);
    }

    /// <summary>Handles an event that bears on how long the coordinator waits for nodes outside the view.</summary>
    private void OnAbsenceEvent(in Input input, Effects effects)
    {
        if (input.Event is ConnectivityChanged connectivityChanged)
            _coordinator.DegradedNodes?.OnConnectivityChanged(connectivityChanged.Connectivity, effects);
        if (_coordinator.FencingGrace.Step(input, effects)) _coordinator.InvalidatePlan();
        if (_coordinator.FencingGrace.UpdateGraceExpired()) _coordinator.InvalidatePlan();
    }

    /// <summary>Handles a command that a member has forwarded. One with an unknown subject is dropped.</summary>
    private void OnOperatorRequest(NodeId from, OperatorRequest request, Effects effects)
    {
        if (!_commands.HasValidSubject(request.Action, request.Node, request.Subject)) return;
        if (request.Action == OperatorAction.Leave) _leaveCommands.OnRequest(from, request, effects);
        else _coordinator.OnOperatorRequest(from, request, effects);
    }

    private void OnQuorumDecided(in Input input, QuorumDecided decided, Effects effects)
    {
        // Resource management treats the remote nodes as members of the view.
        ApplyQuorum(input.Now, decided.WithRemotes(), effects);
        _readiness.Step(input, effects);
        _survivalRequests.Step(input, effects);
    }

    /// <summary>Passes a quorum decision, and the new view that it may bring, to the parts that use them.</summary>
    private void ApplyQuorum(Instant now, QuorumDecided decided, Effects effects)
    {
        var wasQuorate = _view.MayAct;
        var isNewView = _view.Apply(decided);
        if (isNewView)
        {
            _decisions.OnViewBegun(effects);
            _clockComparison.RestartRounds(effects);
            _coordinator.OnViewBegun(decided.View, effects);
            _overview.Clear();
        }

        _coordinator.StateCatchUp.OnQuorumDecided(decided, effects);
        if (_view.MayAct) _coordinator.FencingGrace.OnQuorate(effects);
        if (_view.MayAct && !wasQuorate) _coordinator.FencingGrace.AwaitRemoteNodes(now, effects);
        _coordinator.Departure.OnQuorumDecided(effects);
        _quorumLoss.OnQuorumDecided(effects);
        _coordinator.FencingGrace.UpdateGraceExpired();
        _commands.Forward(effects);
        _coordinator.InvalidatePlan();
    }

    /// <summary>
    /// Applies a new configuration. Pending commands, operator decisions and a leave in progress carry over to it.
    /// Planning waits until all members have the change.
    /// </summary>
    private void OnReconfigured(Instant now, Reconfigured changed, Effects effects)
    {
        var previous = _view.Configuration;
        _view.Apply(changed.Next);
        _decisions.OnReconfigured(effects);
        _coordinator.OnReconfigured(previous, changed, effects);
        _overview.OnReconfigured(effects);
        _commands.OnReconfigured(effects);
        _readiness.OnReconfigured();
        // Apply the last quorum decision again, because properties such as no-quorum-policy may change what the same
        // view is allowed to do. Skip that if the change needs a new view, which brings its own decision.
        if (_view is { IsOutdated: false, LastQuorumDecision: { } decided }) ApplyQuorum(now, decided, effects);
        Invariant.That(!_overview.HasAllReports);
    }
}
