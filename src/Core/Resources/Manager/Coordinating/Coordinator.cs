using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// The coordinator's control loop (paper 4.4.5): it gathers the members' reports, makes a plan from the current state,
/// requests the next actions, and names the nodes to fence. Each change of an input marks the plan as outdated, and one
/// new plan is made at the end of the step. On every other node this class only stands by.
/// </summary>
/// <remarks>
/// This folder holds the control loop and the services that read its state. <c>ReportIntake</c> routes the members'
/// reports to the <c>Coordinator</c>, or to the <c>ClusterOverview</c> that any member shows to clients.
/// <c>OpenMoves</c> settles accepted moves. <c>SurvivalSurvey</c>, <c>TicketSurvey</c> and <c>RemovalForecast</c> run
/// forecasts for the cluster.
/// </remarks>
internal sealed class Coordinator
{
    private readonly ManagerView _view;
    private readonly OperatorDecisions _decisions;
    private readonly LastTargets _lastTargets;
    private readonly AskAgain _askAgain;
    private LostNodes _lost;
    private PlacementAttributes _attributes;
    private FencingChanged _fencing = new(ViewId.None, NodeSet.Empty, NodeSet.Empty);

    // The members that the last plan wanted fenced.
    private NodeSet _condemned;

    // The nodes that were known off when this node last had a real quorum.
    private NodeSet _offWithQuorum;

    // Whether orphans (resources that run, but are no longer configured) have yet to be stopped.
    private bool _awaitsOrphans;
    private bool _isPlanOutdated;

    // The ordering constraints of earlier configurations, which still apply until the cluster has settled.
    private PreviousOrder? _previousOrder;

    public Coordinator(ManagerView view, OperatorDecisions decisions)
    {
        _view = view;
        _decisions = decisions;
        _askAgain = new AskAgain(view);
        Reports = new MemberReports(view);
        Remembered = new RememberedNodes(view);
        Actions = new OrderedActions(view, Reports);
        Missing = new MissingNodes(view);
        State = new StateWait(view);
        Confined = new Confinement(view);
        Reprobes = new Reprobes(view);
        _lost = new LostNodes(view);
        _attributes = new PlacementAttributes(Configuration);
        Dates = new DateRules(Configuration);
        Peers = new PeerRounds(view, Reports, Actions);
        Departure = new Departure(view, decisions, SendReport);
        Grants = new DepartureGrants(view, Reports, Actions, new LockedNodes(view, decisions, Reports));
        Tickets = new TicketSurvey(view, this);
        Grants.MayEndQuorum = Tickets.TryClose;
        Moves = new OpenMoves(view, decisions, this);
        Requests = new OperatorRequests(view, Reports, decisions, Spread, Moves.Admit);
        _lastTargets = new LastTargets(Configuration.Groups.Count);
        Plan = new Plan(Configuration.Groups.Count);
        Plan.Block(Obstacle.Of(ObstacleKind.NotCoordinator));
    }

    public MemberReports Reports { get; }

    public RememberedNodes Remembered { get; }

    public OrderedActions Actions { get; }

    /// <summary>Decides when a node that dropped out of the view may be fenced.</summary>
    public MissingNodes Missing { get; }

    /// <summary>Decides whether planning must wait for the replicated state to catch up.</summary>
    public StateWait State { get; }

    public Confinement Confined { get; }

    public Reprobes Reprobes { get; }

    /// <summary>Tracks the degraded nodes; null unless the configuration moves resources away from them.</summary>
    public DegradedNodes? Degraded => field ??= Configuration.Properties.SickNodeHandover.Ticks > 0 ? new(_view) : null;

    /// <inheritdoc cref="NodesDraining"/>
    public NodeSet Draining { get => field & Configuration.AllNodes; set; }

    /// <inheritdoc cref="LaggingNodesChanged"/>
    public NodeSet Lagging { get => field & Configuration.AllNodes; set; }

    public Departure Departure { get; }

    public DepartureGrants Grants { get; }

    /// <summary>The nodes whose daemons have ended and left their resources running.</summary>
    public NodeSet Detached => _fencing.Detached.Nodes & Configuration.AllNodes;

    public OperatorRequests Requests { get; }

    public OpenMoves Moves { get; }

    public TicketSurvey Tickets { get; }

    public PeerRounds Peers { get; }

    public DateRules Dates { get; }

    /// <summary>The history of actions; null in the simulator, whose timeline shows more.</summary>
    public ResourceHistory? History { get; set; }

    public PlacementLocks Locks => _attributes.Locks;

    public PromotionScores Scores => _attributes.Scores;

    public ShortDisks Disks => _attributes.Disks;

    /// <summary>The last plan. Its information about groups is valid only on the coordinator.</summary>
    public Plan Plan { get; private set; }

    /// <summary>Nodes that this coordinator wants fenced.</summary>
    public NodeSet FencingWanted { get; private set; }

    /// <summary>Whether everything that can run does, and no action is in progress.</summary>
    public bool IsStable => _view.IsCoordinator && Reports.AreComplete && Actions.Count == 0 && FencingWanted.IsEmpty
        && !_isPlanOutdated && Plan.IsSettled && !_awaitsOrphans && !Grants.Locked.IsUnderWay && !Reprobes.IsUnderWay;

    /// <summary>Whether the replicated state is current enough to plan with.</summary>
    private StateCurrency Currency => State.Judge(_attributes.Tickets.AreKnown);

    private Standings Standings => _view.Standings.Current;

    private ClusterConfiguration Configuration => _view.Configuration;

    public void OnReconfigured(ClusterConfiguration previous, Reconfigured changed, Effects effects)
    {
        // Only the coordinator sees the cluster settle, so the other nodes keep the order of the last change alone.
        var unsettled = _view.IsCoordinator ? _previousOrder : null;
        _previousOrder = unsettled?.Until(Configuration) ?? new PreviousOrder(previous, Configuration);
        Regather(previous, effects);
        Requests.ForgetDeleted();
        Reprobes.OnReconfigured();
        Confined.OnReconfigured(previous, effects);
        Dates.OnReconfigured(changed, effects);
        _lastTargets.OnReconfigured(previous, Configuration);
        _attributes = new(Configuration, _attributes);
        Plan = new(Configuration.Groups.Count);
        Missing.OnReconfigured(previous.AllNodes);
        InvalidatePlan();
        Invariant.That(Actions.Count == 0 && !IsStable);
    }

    /// <summary>
    /// Starts over from full reports, as in a new view, because this node or a member has a different configuration. A
    /// revocation voids the actions that are still in transit, as a new view id otherwise would.
    /// </summary>
    private void Regather(ClusterConfiguration previous, Effects effects)
    {
        Reports.Revoke(Actions.LastActionId);
        Reports.OnReconfigured();
        Actions.OnReconfigured();
        Peers.OnReconfigured(previous);
        _lost = new LostNodes(_view);
        if (_view is not { IsHead: true, IsOutdated: false, Current: { } view }) return;
        Reports.AskMissing(view, effects);
        _askAgain.Arm(effects);
    }

    /// <summary>
    /// Resets the state for a new view and sends this node's report. The head of the view also requests the reports of
    /// all members.
    /// </summary>
    public void Begin(View view, Effects effects)
    {
        Invariant.That(view.Id == _view.Current?.Id);
        _condemned &= view.Nodes;
        Missing.Begin(view, effects);
        _lost.Begin(view, Reports, Actions, Reprobes.MayBeHandled);
        Reprobes.Forget();
        Reports.Begin(view);
        Remembered.Store(view, Reports.Seen, effects);
        Actions.Forget();
        Peers.Begin(view);
        Grants.Forget();
        Grants.Returning.OnView(view, effects);
        Requests.Forget();
        Confined.Begin();
        Confined.Report(effects);
        SendReport(effects);
        if (!_view.IsHead) return;
        Reports.AskMissing(view, effects);
        _askAgain.Arm(effects);
    }

    public void OnFencingChanged(Instant now, FencingChanged changed, Effects effects)
    {
        Invariant.That(!changed.KnownOff.Contains(_view.Self));
        Invariant.That(changed.View.CompareTo(_fencing.View) >= 0);
        _fencing = changed;
        Missing.OnStandings(now, Standings, effects);
        InvalidatePlan();
    }

    public void OnNodeReport(NodeId from, NodeReport report, Effects effects)
    {
        if (!_view.IsReportFor(from, report.View)) return;
        // A member that has reported in full now uses another configuration, so its earlier reports are void.
        if (Reports.HasAllResourcesOf(from) && !_view.Understands(report))
        {
            Regather(Configuration, effects);
            InvalidatePlan();
        }

        if (!Reports.IsNextPart(from, report)) return;
        for (var i = 0; i < report.Statuses.Count; i++)
            if (Reports.ResourceAt(report, i) is >= 0 and var resource)
                Absorb(from, resource, report.Statuses[i].Status, refused: false);
        var hadAll = Reports.AreComplete;
        if (!Reports.RecordPart(from, report)) return;
        if (Reports.AreComplete && !hadAll) Spread(effects);
        Requests.ConfirmKept(effects);
        InvalidatePlan();
    }

    public void OnResourceReport(NodeId from, ResourceReport report, Effects effects)
    {
        if (!_view.IsReportFor(from, report.View)) return;
        Requests.OnReport(from, report);
        if (!Reports.HasAllResourcesOf(from)) return;
        if (Configuration.FindResource(report.Resource) is not (>= 0 and var resource)) return;
        var before = Reports.Table[from, resource];
        Absorb(from, resource, report.Status, report.Refused);
        Invariant.That(Reports.Table.In(resource, report.Status.State).Contains(from));
        // If the status is the expected progress of the plan, continue with that plan. Otherwise make a new one.
        var hasAdvanced = !report.Refused && Plan.Scheduled?.TryAdvance(resource, from, before, report.Status) == true;
        if (hasAdvanced) Order(effects);
        else InvalidatePlan();
        Invariant.That(Actions.Count == 0 || _askAgain.IsArmed); // Otherwise a lost request would never be resent.
        Requests.ConfirmKept(effects);
    }

    public void OnMemberReport(NodeId from, MemberReport report, Effects effects)
    {
        if (!_view.IsReportFor(from, report.View)) return;
        _decisions.Receive(from, report.Operator, effects);
        Reprobes.Note(report.Operator);
        var hadAll = Reports.AreComplete;
        Reports.ApplyMemberReport(from, report);
        if (Reports.AreComplete && !hadAll) Spread(effects);
        InvalidatePlan();
    }

    /// <summary>Repeats every request that is still unanswered, because messages may be lost.</summary>
    public void OnAskAgainDue(AskAgainDue due, Effects effects)
    {
        if (_askAgain.OnDue(due) is not { } view) return;
        Invariant.That(view.Nodes.Contains(Reports.Reported));
        Reports.AskMissing(view, effects);
        if (Reports.AreComplete) Spread(effects);
        Actions.Repeat(effects);
        Reprobes.Ask(effects);
        Reports.Orphans.ForgetOrders();
        if (Actions.Count == 0 || Plan.Scheduled?.IsAdvancing() != true) InvalidatePlan();
        if (Actions.Count > 0 || !Reports.AreComplete || !_decisions.Behind.IsEmpty) _askAgain.Arm(effects);
    }

    public void OnOperatorRequest(NodeId from, OperatorRequest request, Effects effects)
    {
        var isFresh = _view.IsReportFor(from, request.View) && !_decisions.HasAccepted(request.Once);
        if (isFresh && Locks.MustReleaseFor(request, effects)) return;
        if (!Requests.TryAccept(from, request, effects, out var isDecision)) return;
        Invariant.That(_view.IsCoordinator && Reports.AreComplete);
        if (isDecision) Spread(effects);
        Requests.ConfirmKept(effects);
        if (!_decisions.IsBeingLogged) InvalidatePlan();
    }

    public void OnLogged(DecisionsLogged logged, Effects effects)
    {
        _decisions.OnLogged(logged, effects);
        if (Reports.AreComplete) Spread(effects);
        Requests.ConfirmKept(effects);
        if (!_decisions.IsBeingLogged) InvalidatePlan();
    }

    /// <summary>Called when this node has changed the operator state without a command.</summary>
    public void OnDecided(Effects effects)
    {
        Spread(effects);
        InvalidatePlan();
    }

    public void OnSettledWanted(NodeId from, ClusterSettledWanted wanted, Effects effects)
    {
        if (!_view.IsReportFor(from, wanted.View)) return;
        Requests.OnSettledWanted(from);
        if (IsStable) Requests.ReportSettled(effects);
    }

    /// <summary>
    /// Applies changed node attributes, which agents and operators set and which may affect placement.
    /// </summary>
    public void OnAttributesChanged(AttributesChanged changed, Effects effects)
    {
        var isNew = _attributes.Apply(changed);
        Locks.ArmLimits(effects);
        Disks.Arm(effects);
        if (isNew) InvalidatePlan();
    }

    public bool ApplyLeases(TicketLeasesChanged changed) => _attributes.Tickets.Apply(changed);

    public void OnStateChanged(Event @event)
    {
        var before = (Currency, State.CatchingUp);
        State.Apply(@event);
        if ((Currency, State.CatchingUp) != before) InvalidatePlan();
    }

    /// <summary>Marks the plan as outdated, because one of its inputs has changed.</summary>
    public void InvalidatePlan() => _isPlanOutdated = true;

    /// <summary>Called at the end of each step, so that one plan is made from all that the step has changed.</summary>
    public void PlanIfOutdated(Effects effects)
    {
        if (!_isPlanOutdated) return;
        _isPlanOutdated = false;
        MakePlan(effects);
    }

    private void MakePlan(Effects effects)
    {
        Tickets.OnChanged(effects);
        if (_view.Decided is { Quorate: true } && _view.Standings.AreReported) _offWithQuorum = Standings.Off;
        if (!_view.IsCoordinator || _view.Current is not { } view)
        {
            _condemned = NodeSet.Empty;
            Plan.Clear();
            Plan.Block(Obstacle.Of(ObstacleKind.NotCoordinator));
            if (!FencingWanted.IsEmpty) Want(NodeSet.Empty, Observe(Reports), effects);
            return;
        }

        if (Configuration.Properties.FencingEnabled && !_view.Standings.AreReported)
        {
            // The fencing state of another view may be wrong in this one, so neither recover nor fence based on it.
            Plan.Clear();
            Plan.Block(Obstacle.Of(ObstacleKind.WaitsForFencingState));
            return;
        }

        if (Reports.AreComplete) Reprobes.Follow(_decisions.State, effects);
        if (Reprobes.IsUnderWay) _askAgain.Arm(effects);
        var (unaware, suspected) = _fencing.Members;
        for (var i = 0; i < Configuration.Resources.Count; i++) Reports.Table.FailFencedCopies(i, suspected);
        var situation = Observe(Reports) with { Reported = Reports.Reported - unaware };
        Planner.Make(situation, Plan);
        _lastTargets.Record(situation, Plan);
        // A node that was lost and is back is asked first what it runs.
        _condemned = Plan.Fence & view.Nodes;
        if (Plan.Fence != FencingWanted) Want(Plan.Fence, situation, effects);
        Locks.Update(situation, Standings.Fenced, effects);
        Order(effects);
    }

    /// <summary>Requests the plan's next actions.</summary>
    private void Order(Effects effects)
    {
        _awaitsOrphans = Reports.Orphans.All.Count > 0 && !TrySettleOrphans(effects);
        _previousOrder?.Delay(Plan.Actions, IsEnding);
        Peers.Advance(Plan, effects);
        foreach (var action in Actions.Limits.InTurn(Plan.Actions))
        {
            Invariant.That(!Plan.Fence.Contains(action.Node));
            Invariant.That(action.Action != AgentAction.Start || Reports.AreComplete);
            if (!Peers.MayBegin(action, Plan, effects)) continue;
            var isSent = Actions.TryOrder(action, effects, Peers.UpdateOf(action.Resource));
            if (isSent) History?.Add(action, Configuration, Plan, effects);
        }

        if (Actions.Count > 0) _askAgain.Arm(effects);

        Confined.Update(Reports, effects);
        Grants.Advance(effects);
        if (!IsStable) return;
        _previousOrder = null;
        Requests.ReportSettled(effects);
    }

    private bool IsEnding(int resource) => Plan.Scheduled?.IsEnding(resource) == true;

    /// <summary>Requests the due actions for orphans, and removes the steps that wait for them from the plan.</summary>
    private bool TrySettleOrphans(Effects effects)
    {
        if (Plan.Scheduled is null) return false;
        // When a maintenance ends, its orphans hold their successors back at once, and are stopped after the probes.
        var orphans = new OrphanPlan(Observe(Reports) with { Maintenance = _decisions.State.Maintenance }, Plan);
        orphans.ExplainBlockedStops();
        orphans.HoldSteps();
        if (Reprobes.IsUnderWay) return false;
        orphans.BreakCycle();
        foreach (var orphan in orphans.Due())
        {
            if (StopOrphan.NextIn(orphan.Status.State) is not { } action) continue;
            Reports.Orphans.MarkOrdered(orphan);
            effects.Send(orphan.Node, new StopOrphan(_view.Id, orphan.Id, action));
            _askAgain.Arm(effects);
        }

        return orphans.IsSettled;
    }

    /// <summary>Collects all inputs of the planner.</summary>
    /// <param name="reports">What the members have reported, to this node as coordinator or for its clients.</param>
    public Situation Observe(MemberReports reports) => new(Configuration, reports.Table)
    {
        Members = _view.Members,
        Quorate = _view.IsQuorate, Quorum = _view.Quorum,
        Reported = reports.Reported,
        KnownOff = TrustedOff(reports) & Configuration.AllNodes,
        Detached = _fencing.Detached,
        Unsteady = _fencing.Unsteady | (Degraded?.Nodes ?? NodeSet.Empty) | Disks.Avoided | Lagging,
        Seen = reports.Seen, Remembered = reports.Remembered,
        Missed = Missing.Missed, Flapping = Missing.Flapping, Rejoining = Missing.Rejoining,
        DeadtimeOver = Missing.IsDeadtimeOver, IsRegrouping = Missing.IsRegrouping,
        Standby = _decisions.State.Emptied | Draining, Locked = _decisions.State.Locked,
        Maintenance = _decisions.State.Maintenance | (Reprobes.IsUnderWay ? Reprobes.Maintenance : NodeSet.Empty),
        IsManaged = Reprobes.Limit(_decisions.IsManaged),
        Leaving = reports.Leaving, IsShuttingDown = reports.IsShuttingDown,
        IsWanted = _decisions.IsWanted, EnabledMembers = _decisions.EnabledMembers,
        Preferred = _decisions.Preferred,
        Banned = _decisions.Banned,
        Pending = Actions.Pending,
        Condemned = _condemned,
        LastTargets = _lastTargets.All,
        MayRun = _lost.MayRun, Confined = Confined.Nodes,
        MayMigrate = _view.Current is { Level: >= FeatureLevel.LiveMigration },
        PromotionScores = _attributes.Scores.All, Electable = Scores.Electable, Databases = Scores.Databases,
        Facts = _attributes.Facts.All, FailedBefore = _attributes.Failures.Bans,
        Tickets = _attributes.Tickets.All, PendingTickets = _attributes.Tickets.Pending,
        AreTicketsKnown = _attributes.Tickets.AreKnown,
        LacksAttributes = _view.Current is { Level: < FeatureLevel.ReplicatedState },
        Currency = Currency, CatchingUp = State.CatchingUp,
        Date = Dates.Date,
        Locks = Locks.All,
        Orphans = reports.Orphans.All,
    };

    /// <summary>
    /// Returns the known-off nodes that the plan may rely on. Only a quorum knows whether a node has run again since it
    /// was off, so a partition that acts without one trusts no fact from before its own start (see the scenario
    /// <c>a-restarted-minority-does-not-take-the-others-for-off</c>).
    /// </summary>
    private NodeSet TrustedOff(MemberReports reports) => _view is { IsQuorate: true, Decided.Quorate: false }
        ? Standings.Off & (reports.Seen | _offWithQuorum)
        : Standings.Off;

    /// <summary>
    /// Builds this node's report about itself for the coordinator of a view. Its resources are reported separately.
    /// </summary>
    public MemberReport Report(ViewId view) => new(
        view, Reports.Seen, Departure.IsLeaving, _decisions.State, Departure.IsDetaching, Departure.IsDetached,
        _view.Current is { Level: >= FeatureLevel.RememberedNodes } ? Remembered.Nodes : NodeSet.Empty,
        Departure.EndingView == view);

    private void SendReport(Effects effects)
    {
        if (_view.Current is { } view) effects.Send(view.Coordinator, Report(view.Id));
    }

    /// <summary>Records a reported status, and updates the progress of the pending action on that resource.</summary>
    private void Absorb(NodeId node, int resource, in ResourceStatus status, bool refused)
    {
        Invariant.That(_view.IsHead && _view.Members.Contains(node));
        Reports.Table.Set(node, resource, status);
        Actions.Follow(node, resource, status, refused);
    }

    /// <summary>Replicates the operator state. The newest state is known only when all members have reported.</summary>
    private void Spread(Effects effects)
    {
        Invariant.That(Reports.AreComplete);
        if (_decisions.Spread(effects)) _askAgain.Arm(effects);
    }

    /// <summary>Tells the fencing component which nodes to fence. An empty set withdraws the request.</summary>
    private void Want(NodeSet targets, in Situation situation, Effects effects)
    {
        var reason = FencingNeed.Describe(situation, targets);
        Invariant.That(targets.IsEmpty || (_view.IsCoordinator && Configuration.Properties.FencingEnabled));
        Invariant.That(targets.IsEmpty == (reason == "")); // The history must show why a node was fenced.
        FencingWanted = targets;
        effects.Raise(new FenceWanted(targets, reason)
        {
            Delay = FencingNeed.DelayOf(situation, targets), Heard = targets & Missing.Heard,
        });
    }
}
