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
/// <para>
/// The "head" of a view is its oldest member. All members report to it, and it is the coordinator if the view has
/// quorum. In each view the steps are:
/// </para>
/// <list type="number">
/// <item><see cref="OnViewBegun"/> requests the members' reports.</item>
/// <item><see cref="OnMemberReport"/> records a member's report about itself, such as whether it is leaving.
/// <see cref="OnNodeReport"/> records the member's full list of resource statuses, which may come in parts.</item>
/// <item><see cref="MakePlan"/> plans, and <see cref="SendNextActions"/> sends the actions that are due.</item>
/// <item><see cref="OnResourceReport"/> records the new status of one resource, and continues the plan or marks it as
/// outdated.</item>
/// </list>
/// <para>
/// The "operator state" is the lasting result of operators' commands, such as standby or a ban. The coordinator
/// replicates it to the members, and confirms a command once the new state is durable.
/// </para>
/// </remarks>
internal sealed class Coordinator
{
    private readonly ManagerView _view;
    private readonly OperatorDecisions _decisions;
    private readonly LastTargets _lastTargets;
    private readonly ResendTimer _resendTimer;
    private LostNodeTracker _lostNodes;
    private PlacementAttributes _attributes;
    private FencingChanged _fencingState = new(ViewId.None, NodeSet.Empty, NodeSet.Empty);

    // The members that the last plan wanted fenced.
    private NodeSet _membersToFence;

    // The nodes that were known off when this node last had quorum by votes, and not merely by no-quorum-policy.
    private NodeSet _knownOffWithQuorum;

    // Whether orphans (resources that run, but are no longer configured) have yet to be stopped.
    private bool _awaitsOrphans;
    private bool _isPlanOutdated;

    // The ordering constraints of earlier configurations, which still apply until the cluster has settled.
    private PreviousOrder? _previousOrder;

    public Coordinator(ManagerView view, OperatorDecisions decisions)
    {
        _view = view;
        _decisions = decisions;
        _resendTimer = new ResendTimer(view);
        Reports = new MemberReports(view);
        RememberedNodes = new RememberedNodes(view);
        Actions = new PendingActionTracker(view, Reports);
        FencingGrace = new FencingGracePeriod(view);
        StateCatchUp = new StateCurrencyTracker(view);
        Confinement = new ConfinementTracker(view);
        Reprobes = new ReprobeTracker(view);
        _lostNodes = new LostNodeTracker(view);
        _attributes = new PlacementAttributes(Configuration);
        DateRules = new DateRules(Configuration);
        CloneNotifications = new CloneNotificationRounds(view, Reports, Actions);
        Departure = new Departure(view, decisions, SendReport);
        DepartureGrants = new DepartureGrants(view, Reports, Actions, new LockedNodeEvictor(view, decisions, Reports));
        Tickets = new TicketUseReporter(view, this);
        DepartureGrants.MayEndQuorum = Tickets.TryReleaseTickets;
        Moves = new OpenMoveTracker(view, decisions, this);
        OperatorCommands =
            new OperatorCommandExecutor(view, Reports, decisions, ReplicateOperatorState, Moves.CheckNewMove);
        _lastTargets = new LastTargets(Configuration.Groups.Count);
        Plan = new Plan(Configuration.Groups.Count);
        Plan.Block(Obstacle.Of(ObstacleKind.NotCoordinator));
    }

    public MemberReports Reports { get; }

    /// <summary>The nodes that this node remembers from before a restart of its daemon.</summary>
    public RememberedNodes RememberedNodes { get; }

    public PendingActionTracker Actions { get; }

    /// <summary>Decides when a node that dropped out of the view may be fenced.</summary>
    public FencingGracePeriod FencingGrace { get; }

    /// <summary>Decides whether planning must wait for the replicated state to catch up.</summary>
    public StateCurrencyTracker StateCatchUp { get; }

    /// <summary>Tracks the nodes that are known to run no resource of another zone.</summary>
    public ConfinementTracker Confinement { get; }

    /// <summary>Makes the members probe the resources that become managed again.</summary>
    public ReprobeTracker Reprobes { get; }

    /// <summary>Tracks the degraded nodes; null unless the configuration moves resources away from them.</summary>
    public DegradedNodes? DegradedNodes =>
        field ??= Configuration.Properties.SickNodeHandover.Ticks > 0 ? new(_view) : null;

    /// <summary>The nodes that are being removed from the cluster. The planner treats them as in standby.</summary>
    public NodeSet DrainingNodes { get => field & Configuration.AllNodes; set; }

    /// <summary>The nodes that cannot apply the newest revision, so that resources prefer other nodes.</summary>
    public NodeSet LaggingNodes { get => field & Configuration.AllNodes; set; }

    /// <summary>This node's own leave or detach.</summary>
    public Departure Departure { get; }

    /// <summary>The coordinator's side of leaving: it decides when a leaving member may go.</summary>
    public DepartureGrants DepartureGrants { get; }

    /// <summary>The nodes whose daemons have ended and left their resources running.</summary>
    public NodeSet DetachedNodes => _fencingState.Detached.Nodes & Configuration.AllNodes;

    /// <summary>Accepts operators' commands, and confirms them once they are durable.</summary>
    public OperatorCommandExecutor OperatorCommands { get; }

    /// <summary>Follows the accepted move commands until they are settled.</summary>
    public OpenMoveTracker Moves { get; }

    /// <summary>Evaluates how well this site can serve each ticket, and releases tickets before a shutdown.</summary>
    public TicketUseReporter Tickets { get; }

    /// <summary>Notifies the instances of a clone about actions on that clone.</summary>
    public CloneNotificationRounds CloneNotifications { get; }

    public DateRules DateRules { get; }

    /// <summary>The history of actions; null in the simulator, whose timeline shows more.</summary>
    public ResourceHistory? History { get; set; }

    /// <summary>The locks that pin a group to a node, as <c>shutdown-lock</c> does, or keep it stopped.</summary>
    public PlacementLocks Locks => _attributes.Locks;

    public PromotionScores PromotionScores => _attributes.Scores;

    public DiskShortageTracker Disks => _attributes.Disks;

    /// <summary>The last plan. Its information about groups is valid only on the coordinator.</summary>
    public Plan Plan { get; private set; }

    /// <summary>Nodes that this coordinator wants fenced.</summary>
    public NodeSet NodesToFence { get; private set; }

    /// <summary>Whether everything that can run does, and no action is in progress.</summary>
    public bool IsStable => _view.IsCoordinator && Reports.AreComplete && Actions.Count == 0 && NodesToFence.IsEmpty
        && !_isPlanOutdated && Plan.IsSettled && !_awaitsOrphans && !DepartureGrants.LockedNodeEvictor.IsInProgress
        && !Reprobes.IsInProgress;

    /// <summary>Whether the replicated state is current enough to plan with.</summary>
    private StateFreshness ReplicatedStateFreshness => StateCatchUp.GetFreshness(_attributes.Tickets.AreKnown);

    /// <summary>What fencing has proved about the nodes outside the view, such as which are off.</summary>
    private Standings AbsentNodeStates => _view.AbsentNodes.Current;

    private ClusterConfiguration Configuration => _view.Configuration;

    public void OnReconfigured(ClusterConfiguration previous, Reconfigured changed, Effects effects)
    {
        // Resources must stop in the order that applied when they started, so the old ordering constraints are kept
        // until the cluster has settled. The coordinator keeps them through several changes in a row. The other nodes
        // never see the cluster settle, so they keep only the constraints from just before this change.
        var unsettledOrder = _view.IsCoordinator ? _previousOrder : null;
        _previousOrder = unsettledOrder?.WithConfiguration(Configuration) ?? new PreviousOrder(previous, Configuration);
        RequestAllReportsAgain(previous, effects);
        OperatorCommands.DropCommandsForDeleted();
        Reprobes.OnReconfigured();
        Confinement.OnReconfigured(previous, effects);
        DateRules.OnReconfigured(changed, effects);
        _lastTargets.OnReconfigured(previous, Configuration);
        _attributes = new(Configuration, _attributes);
        Plan = new(Configuration.Groups.Count);
        FencingGrace.OnReconfigured(previous.AllNodes);
        InvalidatePlan();
        Invariant.That(Actions.Count == 0 && !IsStable);
    }

    /// <summary>
    /// Starts over from full reports, as in a new view, because this node or a member has a different configuration.
    /// A new view would void the actions that are still in transit, because they carry the old view's id. Here the id
    /// stays the same, so all actions up to the last one sent are revoked explicitly.
    /// </summary>
    private void RequestAllReportsAgain(ClusterConfiguration previous, Effects effects)
    {
        Reports.BeginRevocation(Actions.LastActionId);
        Reports.OnReconfigured();
        Actions.OnReconfigured();
        CloneNotifications.OnReconfigured(previous);
        _lostNodes = new LostNodeTracker(_view);
        if (_view is not { IsHead: true, IsOutdated: false, Current: { } view }) return;
        Reports.RequestMissingReports(view, effects);
        _resendTimer.Arm(effects);
    }

    /// <summary>
    /// Resets the state for a new view and sends this node's report. The head of the view also requests the reports of
    /// all members.
    /// </summary>
    public void OnViewBegun(View view, Effects effects)
    {
        Invariant.That(view.Id == _view.Current?.Id);
        _membersToFence &= view.Nodes;
        FencingGrace.BeginView(view, effects);
        _lostNodes.OnViewBegun(view, Reports, Actions, Reprobes.MayBeStartedByHand);
        Reprobes.Clear();
        Reports.BeginView(view);
        RememberedNodes.Store(view, Reports.Seen, effects);
        Actions.Clear();
        CloneNotifications.OnViewBegun(view);
        DepartureGrants.Reset();
        DepartureGrants.Returning.OnView(view, effects);
        OperatorCommands.Clear();
        Confinement.BeginView();
        Confinement.SendReport(effects);
        SendReport(effects);
        if (!_view.IsHead) return;
        Reports.RequestMissingReports(view, effects);
        _resendTimer.Arm(effects);
    }

    public void OnFencingChanged(Instant now, FencingChanged changed, Effects effects)
    {
        Invariant.That(!changed.KnownOff.Contains(_view.Self));
        Invariant.That(changed.View.CompareTo(_fencingState.View) >= 0);
        _fencingState = changed;
        FencingGrace.OnFencingStateChanged(now, AbsentNodeStates, effects);
        InvalidatePlan();
    }

    public void OnNodeReport(NodeId from, NodeReport report, Effects effects)
    {
        if (!_view.IsReportToThisHead(from, report.View)) return;
        // A member that has reported in full now uses another configuration, so its earlier reports are void.
        if (Reports.HasAllResourcesOf(from) && !_view.IsCompatibleWith(report))
        {
            RequestAllReportsAgain(Configuration, effects);
            InvalidatePlan();
        }

        if (!Reports.IsNextPart(from, report)) return;
        for (var i = 0; i < report.Statuses.Count; i++)
        {
            // The index is negative for a resource that is not in this node's configuration.
            var resource = Reports.FindResourceIndex(report, i);
            if (resource >= 0) RecordStatus(from, resource, report.Statuses[i].Status, refused: false);
        }

        var wasComplete = Reports.AreComplete;
        var isLastPart = Reports.RecordPart(from, report);
        if (!isLastPart) return;
        if (Reports.AreComplete && !wasComplete) ReplicateOperatorState(effects);
        OperatorCommands.ConfirmDurable(effects);
        InvalidatePlan();
    }

    public void OnResourceReport(NodeId from, ResourceReport report, Effects effects)
    {
        if (!_view.IsReportToThisHead(from, report.View)) return;
        OperatorCommands.OnReport(from, report);
        if (!Reports.HasAllResourcesOf(from)) return;
        if (Configuration.FindResource(report.Resource) is not (>= 0 and var resource)) return;
        var before = Reports.Table[from, resource];
        RecordStatus(from, resource, report.Status, report.Refused);
        Invariant.That(Reports.Table.In(resource, report.Status.State).Contains(from));
        // If the status is the expected progress of the plan, continue with that plan. Otherwise make a new one.
        var hasAdvanced = !report.Refused && Plan.Executor?.TryAdvance(resource, from, before, report.Status) == true;
        if (hasAdvanced) SendNextActions(effects);
        else InvalidatePlan();
        Invariant.That(Actions.Count == 0 || _resendTimer.IsArmed); // Otherwise a lost request would never be resent.
        OperatorCommands.ConfirmDurable(effects);
    }

    public void OnMemberReport(NodeId from, MemberReport report, Effects effects)
    {
        if (!_view.IsReportToThisHead(from, report.View)) return;
        _decisions.ReceiveFromMember(from, report.Operator, effects);
        Reprobes.RecordUnmanaged(report.Operator);
        var wasComplete = Reports.AreComplete;
        Reports.ApplyMemberReport(from, report);
        if (Reports.AreComplete && !wasComplete) ReplicateOperatorState(effects);
        InvalidatePlan();
    }

    /// <summary>Repeats every request that is still unanswered, because messages may be lost.</summary>
    public void OnResendTimer(AskAgainDue due, Effects effects)
    {
        if (_resendTimer.OnDue(due) is not { } view) return;
        Invariant.That(view.Nodes.Contains(Reports.Reported));
        Reports.RequestMissingReports(view, effects);
        if (Reports.AreComplete) ReplicateOperatorState(effects);
        Actions.ResendUnaccepted(effects);
        Reprobes.SendRequests(effects);
        // The next plan then repeats the stops of orphans that have not been answered.
        Reports.Orphans.ForgetSentStops();
        // Replan, unless a long schedule is making progress. Replanning it at every timer would cost quadratic time.
        var isScheduleAdvancing = Actions.Count != 0 && Plan.Executor?.ConsumeLongScheduleProgress() == true;
        if (!isScheduleAdvancing) InvalidatePlan();
        if (Actions.Count > 0 || !Reports.AreComplete || !_decisions.LaggingMembers.IsEmpty) _resendTimer.Arm(effects);
    }

    public void OnOperatorRequest(NodeId from, OperatorRequest request, Effects effects)
    {
        // A request is "fresh" if it is for this view, and its idempotency key (Once) has not been accepted before.
        // A fresh cleanup or refresh of a resource with a placement lock takes two rounds. This round only releases the
        // lock. The sender gets no confirmation and repeats the request, which is then accepted.
        var isFresh = _view.IsReportToThisHead(from, request.View) && !_decisions.HasAcceptedKey(request.Once);
        if (isFresh && Locks.TryReleaseFor(request, effects)) return;
        if (!OperatorCommands.TryAccept(from, request, effects, out var changesState)) return;
        Invariant.That(_view.IsCoordinator && Reports.AreComplete);
        if (changesState) ReplicateOperatorState(effects);
        OperatorCommands.ConfirmDurable(effects);
        // If a write to the log is pending, OnLogged replans once the decision is on disk.
        if (!_decisions.IsBeingLogged) InvalidatePlan();
    }

    /// <summary>Called when a change of the operator state has been written to the replicated log.</summary>
    public void OnDecisionsLogged(DecisionsLogged logged, Effects effects)
    {
        _decisions.OnLogged(logged, effects);
        if (Reports.AreComplete) ReplicateOperatorState(effects);
        OperatorCommands.ConfirmDurable(effects);
        if (!_decisions.IsBeingLogged) InvalidatePlan();
    }

    /// <summary>Called when this node has changed the operator state without a command.</summary>
    public void OnOperatorStateChanged(Effects effects)
    {
        ReplicateOperatorState(effects);
        InvalidatePlan();
    }

    /// <summary>Handles a member's request to be notified once the cluster is stable.</summary>
    public void OnSettledRequest(NodeId from, ClusterSettledWanted wanted, Effects effects)
    {
        if (!_view.IsReportToThisHead(from, wanted.View)) return;
        OperatorCommands.OnSettledWanted(from);
        if (IsStable) OperatorCommands.ReportSettled(effects);
    }

    /// <summary>
    /// Applies changed node attributes, which agents and operators set and which may affect placement.
    /// </summary>
    public void OnAttributesChanged(AttributesChanged changed, Effects effects)
    {
        var hasChanged = _attributes.Apply(changed);
        Locks.StartExpiryTimers(effects);
        Disks.RestartSettleTimer(effects);
        if (hasChanged) InvalidatePlan();
    }

    /// <summary>Applies the tickets' leases. Returns false if no lease has changed its state.</summary>
    public bool ApplyLeases(TicketLeasesChanged changed) => _attributes.Tickets.Apply(changed);

    public void OnReplicatedStateChanged(Event @event)
    {
        var before = (ReplicatedStateFreshness, StateCatchUp.MembersCatchingUp);
        StateCatchUp.Apply(@event);
        if ((ReplicatedStateFreshness, StateCatchUp.MembersCatchingUp) != before) InvalidatePlan();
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
        Tickets.ScheduleSurvey(effects);
        // AbsentNodes.IsReported means that fencing has reported on the nodes outside the current view.
        if (_view.LastQuorumDecision is { Quorate: true } && _view.AbsentNodes.IsReported)
            _knownOffWithQuorum = AbsentNodeStates.Off;

        // Only the coordinator plans. Any other node withdraws the fencing that it requested as coordinator.
        if (!_view.IsCoordinator || _view.Current is not { } view)
        {
            _membersToFence = NodeSet.Empty;
            Plan.Clear();
            Plan.Block(Obstacle.Of(ObstacleKind.NotCoordinator));
            if (!NodesToFence.IsEmpty) RequestFencing(NodeSet.Empty, BuildSituation(Reports), effects);
            return;
        }

        if (Configuration.Properties.FencingEnabled && !_view.AbsentNodes.IsReported)
        {
            // The fencing state of another view may be wrong in this one, so neither recover nor fence based on it.
            Plan.Clear();
            Plan.Block(Obstacle.Of(ObstacleKind.WaitsForFencingState));
            return;
        }

        if (Reports.AreComplete) Reprobes.ApplyOperatorState(_decisions.State, effects);
        if (Reprobes.IsInProgress) _resendTimer.Arm(effects);
        // A member can rejoin after it was fenced from its storage, with stale instances of resources that now run
        // elsewhere. If the member does not know yet that it was fenced ("unaware"), its report is ignored. If the
        // member only may have been fenced ("suspected"), its instances are marked as failed, so that the instances
        // that replaced them keep running.
        var (unaware, suspected) = _fencingState.Members;
        for (var i = 0; i < Configuration.Resources.Count; i++) Reports.Table.FailFencedCopies(i, suspected);

        var situation = BuildSituation(Reports) with { Reported = Reports.Reported - unaware };
        Planner.Make(situation, Plan);
        _lastTargets.Record(situation, Plan);
        // Remember only the members. A lost node that comes back is first asked what it runs, instead of being fenced.
        _membersToFence = Plan.Fence & view.Nodes;
        if (Plan.Fence != NodesToFence) RequestFencing(Plan.Fence, situation, effects);
        Locks.Update(situation, AbsentNodeStates.Fenced, effects);
        SendNextActions(effects);
    }

    /// <summary>Requests the plan's next actions.</summary>
    private void SendNextActions(Effects effects)
    {
        _awaitsOrphans = Reports.Orphans.All.Count > 0 && !TrySettleOrphans(effects);
        _previousOrder?.RemoveWaitingActions(Plan.Actions, IsStoppingOrDemoting);
        CloneNotifications.Advance(Plan, effects);
        foreach (var action in Actions.Limits.PrioritizeStops(Plan.Actions))
        {
            Invariant.That(!Plan.Fence.Contains(action.Node));
            Invariant.That(action.Action != AgentAction.Start || Reports.AreComplete);
            if (!CloneNotifications.TryPrepareAction(action, Plan, effects)) continue;
            var isSent = Actions.TrySendAction(action, effects, CloneNotifications.GetPeerUpdate(action.Resource));
            if (isSent) History?.Add(action, Configuration, Plan, effects);
        }

        if (Actions.Count > 0) _resendTimer.Arm(effects);

        Confinement.Update(Reports, effects);
        DepartureGrants.Advance(effects);
        if (!IsStable) return;
        _previousOrder = null;
        OperatorCommands.ReportSettled(effects);
    }

    /// <summary>Whether the resource is being stopped or demoted.</summary>
    private bool IsStoppingOrDemoting(int resource) => Plan.Executor?.IsStoppingOrDemoting(resource) == true;

    /// <summary>
    /// Requests the due actions for orphans, and removes the steps that wait for them from the plan. Returns true if
    /// no orphan has to be waited for.
    /// </summary>
    private bool TrySettleOrphans(Effects effects)
    {
        if (Plan.Executor is null) return false;
        // When a node's maintenance has ended, BuildSituation still lists the node as in maintenance until the probes
        // have begun. Use the operator's actual setting here, so that steps which must wait for an orphan on that node
        // are held back at once. The orphans themselves are stopped only after the probes.
        var orphanPlanner =
            new OrphanStopPlanner(BuildSituation(Reports) with { Maintenance = _decisions.State.Maintenance }, Plan);
        orphanPlanner.ExplainBlockedStops();
        orphanPlanner.RemoveStepsWaitingForOrphans();
        if (Reprobes.IsInProgress) return false;
        // A configuration change can make the stops of an orphan and its neighbours wait for each other.
        orphanPlanner.BreakCycle();
        foreach (var orphan in orphanPlanner.GetDueOrphans())
        {
            if (StopOrphan.GetNextAction(orphan.Status.State) is not { } action) continue;
            Reports.Orphans.MarkStopSent(orphan);
            effects.Send(orphan.Node, new StopOrphan(_view.Id, orphan.Id, action));
            _resendTimer.Arm(effects);
        }

        return orphanPlanner.IsSettled;
    }

    /// <summary>Collects all inputs of the planner.</summary>
    /// <param name="reports">What the members have reported, to this node as coordinator or for its clients.</param>
    public Situation BuildSituation(MemberReports reports) => new(Configuration, reports.Table)
    {
        Members = _view.Members,
        Quorate = _view.MayAct, Quorum = _view.QuorumForecast,
        Reported = reports.Reported,
        KnownOff = GetTrustedKnownOff(reports) & Configuration.AllNodes,
        Detached = _fencingState.Detached,
        // The nodes that resources avoid if they can: often fenced, degraded, short of disk space, or lagging.
        Unsteady = _fencingState.Unsteady | (DegradedNodes?.Nodes ?? NodeSet.Empty) | Disks.Avoided | LaggingNodes,
        Seen = reports.Seen, SeenBeforeRestart = reports.Remembered,
        Missed = FencingGrace.GraceExpired, Flapping = FencingGrace.Flapping, Rejoining = FencingGrace.Rejoining,
        DeadtimeOver = FencingGrace.IsDeadtimeOver, IsRegrouping = FencingGrace.IsRegrouping,
        // Emptied holds the nodes that are in standby or locked.
        Standby = _decisions.State.Emptied | DrainingNodes, Locked = _decisions.State.Locked,
        Maintenance =
            _decisions.State.Maintenance | (Reprobes.IsInProgress ? Reprobes.RecordedMaintenanceNodes : NodeSet.Empty),
        IsManaged = Reprobes.ExcludeAwaitingProbes(_decisions.IsManaged),
        Leaving = reports.Leaving, IsShuttingDown = reports.IsShuttingDown,
        IsWanted = _decisions.ShouldRun, EnabledMemberCounts = _decisions.EnabledMembers,
        Preferred = _decisions.PreferredNodes,
        Banned = _decisions.BannedNodes,
        Pending = Actions.Pending,
        Condemned = _membersToFence,
        LastTargets = _lastTargets.NodeByGroup,
        MayRun = _lostNodes.PossibleHosts, Confined = Confinement.Nodes,
        MayMigrate = _view.Current is { Level: >= FeatureLevel.LiveMigration },
        PromotionScores = _attributes.Scores.All, Electable = PromotionScores.Electable,
        Databases = PromotionScores.Databases,
        Facts = _attributes.Facts.ByNode, FailedBefore = _attributes.Failures.Bans,
        Tickets = _attributes.Tickets.All, PendingTickets = _attributes.Tickets.Pending,
        AreTicketsKnown = _attributes.Tickets.AreKnown,
        LacksAttributes = _view.Current is { Level: < FeatureLevel.ReplicatedState },
        StateFreshness = ReplicatedStateFreshness, CatchingUp = StateCatchUp.MembersCatchingUp,
        Date = DateRules.Date,
        Locks = Locks.All,
        Orphans = reports.Orphans.All,
    };

    /// <summary>
    /// Returns the known-off nodes that the plan may rely on. A node that was off may have started again since, and
    /// only a partition with a quorum of votes would know that. So a partition that acts without those votes, by
    /// <c>no-quorum-policy</c>, trusts that a node is off in only two cases: a member has seen the node since that
    /// member started, or the node was off when this node last had quorum. See scenario
    /// <c>a-restarted-minority-does-not-take-the-others-for-off</c>.
    /// </summary>
    private NodeSet GetTrustedKnownOff(MemberReports reports)
    {
        var actsWithoutVotes = _view is { MayAct: true, LastQuorumDecision.Quorate: false };
        return actsWithoutVotes ? AbsentNodeStates.Off & (reports.Seen | _knownOffWithQuorum) : AbsentNodeStates.Off;
    }

    /// <summary>
    /// Builds this node's report about itself for the coordinator of a view. Its resources are reported separately.
    /// </summary>
    public MemberReport BuildMemberReport(ViewId view) => new(
        view, Reports.Seen, Departure.IsLeaving, _decisions.State, Departure.IsDetaching, Departure.IsReadyToDetach,
        _view.Current is { Level: >= FeatureLevel.RememberedNodes } ? RememberedNodes.Nodes : NodeSet.Empty,
        Departure.ClusterStopView == view);

    private void SendReport(Effects effects)
    {
        if (_view.Current is { } view) effects.Send(view.Coordinator, BuildMemberReport(view.Id));
    }

    /// <summary>Records a reported status, and updates the progress of the pending action on that resource.</summary>
    private void RecordStatus(NodeId node, int resource, in ResourceStatus status, bool refused)
    {
        Invariant.That(_view.IsHead && _view.Members.Contains(node));
        Reports.Table.Set(node, resource, status);
        Actions.UpdateProgress(node, resource, status, refused);
    }

    /// <summary>Replicates the operator state. The newest state is known only when all members have reported.</summary>
    private void ReplicateOperatorState(Effects effects)
    {
        Invariant.That(Reports.AreComplete);
        if (_decisions.Replicate(effects)) _resendTimer.Arm(effects);
    }

    /// <summary>Tells the fencing component which nodes to fence. An empty set withdraws the request.</summary>
    private void RequestFencing(NodeSet targets, in Situation situation, Effects effects)
    {
        var reason = FencingNeed.Describe(situation, targets);
        Invariant.That(targets.IsEmpty || (_view.IsCoordinator && Configuration.Properties.FencingEnabled));
        Invariant.That(targets.IsEmpty == (reason == "")); // The history must show why a node was fenced.
        NodesToFence = targets;
        effects.Raise(new FenceWanted(targets, reason)
        {
            Delay = FencingNeed.DelayOf(situation, targets), Heard = targets & FencingGrace.HeardNodes,
        });
    }
}
