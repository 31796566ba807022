using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Hosts two components: <see cref="ManagerComponent"/>, which decides what runs where, and
/// <see cref="StatusComponent"/>, which tells clients about it. This class routes each input to one of them, and offers
/// the manager's state through <see cref="IManager"/>.
/// </summary>
/// <remarks>
/// Each message has a family, a number that selects the receiving component. The status requests were released in the
/// manager's family, so both components must share one <see cref="Kind"/>. The status component reads the manager's
/// state, but the manager does not know the status component.
/// <para>
/// This folder holds all that concerns resources. <c>Manager</c> and <c>Planning</c> decide, <c>Instantiation</c> runs
/// the agents, and <c>Fencing</c> isolates lost nodes.
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class ResourceManager : IManager, IPlanningManager, IDescribed, IFindingSource
{
    /// <summary>Declares the messages, records and events of both components, and how a node creates them.</summary>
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
        // The events that the components receive.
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
        // The events that they raise for other components.
        Raises =
        [
            typeof(NodeLeaving), typeof(FenceWanted), typeof(NodeDeparted), typeof(LeftCluster), typeof(CareChanged),
            typeof(LeavingWithQuorum), typeof(DiskJudged), typeof(TicketUsesChanged), typeof(SiteClosing),
            typeof(HandoverWanted), typeof(RemovalLeaveEnded), typeof(RemovalForeseen),
            typeof(ComponentCommand), typeof(ProgramCommand), typeof(DecisionsWanted), typeof(LeaveProposed),
        ],
        // The events that they raise only for observers, such as logs and checkers.
        Tells =
        [
            typeof(OperatorAnswer), typeof(OrderTaken), typeof(ClusterPictureTaken), typeof(LockObeyed),
        ],
        // The events that a local client may send to them.
        Commands =
        [
            typeof(OperatorCommand), typeof(ClusterPictureWanted), typeof(HistoryWanted), typeof(DiskMeasured),
            typeof(ClockComparisonWanted),
        ],
    };

    private readonly ManagerComponent _manager;
    private readonly StatusComponent _status;

    public ResourceManager(ClusterConfiguration configuration, NodeId self)
    {
        _manager = new ManagerComponent(configuration, self);
        _status = new StatusComponent(_manager.View, _manager.Overview, _manager.Commands.ClientCommands);
    }

    public bool IsCoordinator => _manager.View.IsCoordinator;

    /// <summary>Whether this node was asked to leave the cluster.</summary>
    public bool IsLeaving => _manager.IsLeaving;

    bool IPlanningManager.HasLeft => _manager.HasLeft;

    IEnumerable<StatusValue> IReported.Status => _manager.NodesShortOfSpace is { IsEmpty: false } nodes
        ? [new(DiskShortageTracker.StatusName, nodes.Count)]
        : [];

    public IEnumerable<string> Warnings => this.GetFindingTexts();

    IEnumerable<Finding> IFindingSource.Findings => _manager.Findings;

    /// <summary>The nodes that must run no resources, because they are in standby or locked.</summary>
    public NodeSet Standby => Decisions.Emptied;

    public NodeSet Maintenance => _manager.NodesInMaintenance;

    /// <summary>Commands of this node's clients that no coordinator has confirmed yet.</summary>
    public int WaitingCommands => _manager.Commands.Count;

    /// <summary>The number of actions that were sent and have not yet ended.</summary>
    public int PendingActions => Coordinator.Actions.Count;

    /// <summary>Whether everything that can run does, and no action is in progress.</summary>
    public bool IsStable => Coordinator.IsStable;

    /// <summary>Whether the group with this index is meant to be stopped.</summary>
    public bool IsDisabled(int group) => !_manager.Decisions.ShouldRun[group];

    /// <summary>Whether the plan has a step for the group that is under way, or has yet to begin.</summary>
    public bool IsChanging(int group) => Coordinator.Plan.Obstacles[group].Kind == ObstacleKind.WaitsForAction;

    public bool IsManaged(int group) => _manager.Decisions.IsManaged[group];

    /// <summary>The operators' lasting decisions, such as standby, moves and bans.</summary>
    public OperatorState Decisions => _manager.Decisions.State;

    LifetimeCountdowns IPlanningManager.Countdowns => _manager.Decisions.Countdowns;

    ManagerView IPlanningManager.View => _manager.View;

    /// <summary>Whether this node has a report from every member, and so knows what each runs.</summary>
    public bool KnowsAll => Overview.HasAllReports;

    ClusterOverview IPlanningManager.Overview => Overview;

    NodeSet IPlanningManager.DeclaredLostNodes => _manager.Readiness.DeclaredLost;

    /// <summary>The current cluster as input for the scheduler; null without quorum or complete reports.</summary>
    public Scheduling.SchedulerInput? Description =>
        Overview.CurrentSituation is { } situation ? ClusterDescription.Export(situation) : null;

    private Coordinator Coordinator => _manager.Coordinator;

    private ClusterOverview Overview => _manager.Overview;

    private ClusterConfiguration Configuration => _manager.View.Configuration;

    public ResourceStatus StatusOf(NodeId node, int resource) => Overview.Reports.Table[node, resource];

    /// <summary>A sentence for an operator: what keeps the group from running in full. Empty if it runs.</summary>
    public string WhyNotRunning(int group) => Overview.ExplainNotRunning(Configuration.Groups[group]);

    /// <summary>Explains why the group does not run as it was requested to. Empty if it does.</summary>
    public string WhyNotAsWanted(int group) => Overview.ExplainDeviation(Configuration.Groups[group]);

    /// <summary>Returns, for each node, the group's placement score and why it does or does not run there.</summary>
    public IReadOnlyList<PlaceVerdict> WeighPlaces(int group) => Overview.ExplainPlacement(Configuration.Groups[group]);

    /// <summary>
    /// Predicts by a dry run the actions that an operator's command would cause. <paramref name="subject"/> is the
    /// index of the resource or group, and is ignored for a command on a node. Like all <c>Foresee</c> methods, it
    /// returns null without quorum, or while a member has not reported.
    /// </summary>
    public IReadOnlyList<PlannedAction>? Foresee(OperatorActionKind command, NodeId node, int subject) =>
        Foresee(command, node, GetSubjectId(command, subject));

    private string GetSubjectId(OperatorActionKind command, int subject) => command.Subject switch
    {
        OperatorSubject.Node => "",
        OperatorSubject.Resource => Configuration.Resources[subject].Id,
        _ => Configuration.Groups[subject].Id,
    };

    internal IReadOnlyList<PlannedAction>? Foresee(OperatorActionKind command, NodeId node, string subject) =>
        Overview.CurrentSituation is { } situation
            ? DryRun.SimulateCommand(situation, Decisions, command.Action, node, [subject]).Actions
            : null;

    /// <summary>
    /// Predicts the nodes that would be fenced (<c>CutOff</c>) and the actions (<c>Steps</c>), if the ticket
    /// <paramref name="id"/> had the given state.
    /// </summary>
    public (NodeSet CutOff, IReadOnlyList<PlannedAction> Steps)? Foresee(string id, Scheduling.TicketState? state)
    {
        if (Overview.CurrentSituation is not { } situation) return null;
        var dryRun = DryRun.SimulateTicketChange(situation, id, state);
        return (dryRun.Fenced, dryRun.Actions);
    }

    /// <summary>Predicts the actions that would follow if the node were fenced.</summary>
    public IReadOnlyList<PlannedAction>? ForeseeLoss(NodeId node) =>
        Overview.CurrentSituation is { } situation ? DryRun.SimulateFencing(situation, node).Actions : null;

    /// <summary>Predicts what a change to the configuration <paramref name="next"/> would cause.</summary>
    /// <remarks>
    /// <paramref name="said"/> has the current node attributes, and <paramref name="date"/> is in seconds since 1970.
    /// </remarks>
    public ForeseenChange? Foresee(
        ClusterConfiguration next, AttributesChanged said, long date, IReadOnlyList<string> toStop) =>
        Overview.CurrentSituation is { } situation
            ? new ConfigurationDryRun(situation, Decisions, next, said, date).Predict(toStop)
            : null;

    public void Describe(StateText state)
    {
        state.Add("coordinates", IsCoordinator);
        state.Add("fencing wanted", Coordinator.NodesToFence);
        state.Add("standby", Standby);
        if (!IsCoordinator) return;
        foreach (var group in Configuration.Groups)
        {
            state.Add($"{group.Id} is meant for", Coordinator.Plan.Targets[group.Index]);
            var reason = WhyNotRunning(group.Index);
            if (reason != "") state.Add($"{group.Id} does not run", reason);
        }
    }

    public void Step(in Input input, Effects effects)
    {
        if (StatusComponent.HandlesEvent(input.Event)) _status.Step(input, effects);
        else _manager.Step(input, effects);
        _manager.AfterStep(input.Now, effects);
        _status.AfterStep(input.Now, effects);
    }
}
