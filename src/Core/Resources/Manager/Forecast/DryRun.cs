using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Predicts what one command would do in a running cluster, and records the steps for a preview. Test runs check that
/// the prediction matches what the command then does (invariant L9, <c>true-dry-run</c>).
/// </summary>
/// <remarks>
/// Each static <c>Simulate…</c> method builds the <see cref="Situation"/> (the planner's input) just after its command,
/// and calls <see cref="RunToEnd"/>. A <see cref="Forecast"/> then plans round after round on a copy of the situation,
/// and reports each step to this object through <see cref="IForecastLog"/>.
/// </remarks>
internal sealed class DryRun : IForecastLog
{
    private readonly Forecast _forecast;

    // False if the simulation has no quorum from the start, whichever members remain.
    private readonly bool _startsWithQuorum;

    // The instances that are still active on the nodes that detach in this simulation.
    private readonly List<(int Resource, NodeId Node)> _leftRunning = [];

    // The members that leave cleanly, which affects the quorum differently from a failure.
    private NodeSet _leaving;

    /// <param name="afterCommand">The situation just after the command.</param>
    private DryRun(Situation before, Situation afterCommand, bool isQuorate = true)
    {
        Invariant.That(before.Quorate && before.Reported.Contains(before.Members));
        Before = before;
        _startsWithQuorum = isQuorate;
        _leaving = before.Leaving;
        var startSituation = CompletePendingActions(afterCommand);
        TurnReloadsIntoRestarts(startSituation);
        ProbeGroupsThatBecomeManaged(before, startSituation);
        _forecast = new Forecast(startSituation) { HasQuorum = HasQuorum };
    }

    public Situation Before { get; }

    public Situation After => _forecast.Current;

    /// <summary>The agent actions.</summary>
    public List<PlannedAction> Actions { get; } = [];

    /// <summary>The agent actions, together with what happens to nodes.</summary>
    public List<PreviewStep> Steps { get; } = [];

    /// <summary>The members that are fenced or reset, besides the one that the command names.</summary>
    public NodeSet Fenced { get; private set; }

    /// <summary>The members that end and leave resources running.</summary>
    public NodeSet Detached { get; private set; }

    public bool KeepsQuorum => HasQuorum(After.Members);

    /// <summary>
    /// The members that leave and start again, because the cluster loses quorum and their watchdogs would reset them.
    /// </summary>
    public NodeSet Restarted { get; private set; }

    /// <summary>The managed instances that could not be stopped on a member which is not fenced for it.</summary>
    public IEnumerable<(string Id, NodeId Node)> FailedStops =>
        from each in Cluster.Groups
        where Before.IsManaged[each.Index] && !Cluster.Properties.MaintenanceMode
        from member in each.Members
        let nodes = Before.Table.In(member.Index, ResourceState.StopFailed) & Before.Members
        from node in (nodes - Before.Maintenance - Fenced).Select(id => id)
        select (member.Id, node);

    /// <summary>
    /// The instances that keep running without a daemon, including those on nodes that detached earlier.
    /// </summary>
    public IEnumerable<PreviewStep> LeftRunning =>
        from resource in Cluster.Resources
        from node in Cluster.AllNodes.Select(id => id)
        where _leftRunning.Contains((resource.Index, node))
            || (!Before.Members.Contains(node) && Before.Detached.IsActiveOn(node, resource.Id))
        select new PreviewStep(PreviewStep.LeaveRunning, resource.Id, Cluster.NameOf(node));

    /// <summary>
    /// The predicted promotions of databases for which another copy may be elected. The promotion scores follow from
    /// what the copies report once the primary has stopped, and until then nobody knows which must still replay WAL
    /// (scenario <c>a-dry-run-does-not-know-which-standby-finishes-its-replay-first</c>).
    /// </summary>
    public IEnumerable<PlannedAction> UncertainPromotions =>
        from promotion in Actions
        where promotion.Action == AgentAction.Promote && !IsFavoredInElection(promotion)
        where After.Table.RunningOn(promotion.Resource).Count > 1
        select promotion;

    private ClusterConfiguration Cluster => Before.Configuration;

    /// <summary>Simulates what the cluster does from this situation on, without any command.</summary>
    public static DryRun SimulateSituation(Situation situation, bool isQuorate = true) =>
        new DryRun(situation, situation, isQuorate).RunToEnd();

    /// <summary>Simulates an operator's command.</summary>
    /// <param name="subjects">
    /// The groups or resources that the command is about; one empty id for a command about a node.
    /// </param>
    public static DryRun SimulateCommand(
        Situation situation, OperatorState operatorState, OperatorAction action, NodeId node,
        IReadOnlyList<string> subjects)
    {
        var kind = OperatorActionKind.Of(action);
        var next = CompletePendingActions(situation);
        // The planner counts the nodes that are being removed from the cluster as in standby, and they must stay so.
        // Find them by subtracting decisions.Emptied, the nodes that an operator has put in standby or locked.
        var nodesBeingRemoved = situation.Standby - operatorState.Emptied;
        foreach (var subject in subjects)
        {
            // Change is null for a command that is not stored in the operator state, such as a restart.
            operatorState = kind.Change?.Invoke(operatorState, node, subject) ?? operatorState;
            next = PlanSimulator.ApplyResourceCommand(kind, subject, next);
        }

        var afterCommand =
            PlanSimulator.ApplyDecisions(operatorState, next) with { Standby =
                operatorState.Emptied | nodesBeingRemoved };
        var run = new DryRun(situation, afterCommand);
        if (action == OperatorAction.Leave) run.SimulateLeave(node);
        // A reload changes no state, so no plan contains it. Add its steps here.
        if (action == OperatorAction.Reload)
            run.Steps.AddRange(
                from id in subjects
                from each in run.After.Table.RunningOn(situation.Configuration.FindResource(id))
                    .Select(run.Cluster.NameOf)
                select new PreviewStep(kind.Word, id, each));
        run.RunToEnd().AddStepsAfterShutdownLocks();
        return run;
    }

    /// <summary>Simulates the leave of all members at once. See <see cref="StopCluster"/>.</summary>
    public static DryRun SimulateClusterStop(Situation situation)
    {
        // The constructor requires a quorate situation, so the real quorum state is passed separately.
        var quorate = situation with { Quorate = true };
        var run = new DryRun(
            quorate, quorate with { IsShuttingDown = true }, situation.Quorate) { _leaving = situation.Members };
        run._forecast.SimulateLeave(situation.Members);
        return run.RunToEnd();
    }

    /// <summary>Simulates a change of a ticket's state.</summary>
    /// <param name="state">Null if the ticket is revoked.</param>
    public static DryRun SimulateTicketChange(Situation situation, string ticket, TicketState? state)
    {
        Invariant.That(state is null || state.Id == ticket);
        var others = situation.Tickets.Where(each => each.Id != ticket);
        return new DryRun(situation, situation with { Tickets = state is null ? [.. others] : [.. others, state] })
            .RunToEnd();
    }

    /// <summary>Simulates what follows once the node is known to be off.</summary>
    public static DryRun SimulateFencing(Situation situation, NodeId node)
    {
        var run = new DryRun(situation, situation with { KnownOff = situation.KnownOff + node });
        run._forecast.SimulateLoss(NodeSet.Of(node));
        return run.RunToEnd();
    }

    void IForecastLog.OnPlacing(in Situation situation)
    {
    }

    void IForecastLog.OnNodesLost(in Situation situation, NodeSet notKnownOff)
    {
    }

    void IForecastLog.Add(PlannedAction action, string reason)
    {
        if (action.Action != AgentAction.Monitor) Add(action);
    }

    void IForecastLog.Add(Situation situation, Plan plan) => plan.Actions.ForEach(Add);

    void IForecastLog.OnOrphanStopped(Orphan orphan)
    {
        var node = Cluster.NameOf(orphan.Node);
        var firstAction = StopOrphan.GetNextAction(orphan.Status.State);
        if (firstAction == AgentAction.Demote) Steps.Add(new PreviewStep(AgentAction.Demote.Word(), orphan.Id, node));
        if (firstAction is not null) Steps.Add(new PreviewStep(AgentAction.Stop.Word(), orphan.Id, node));
    }

    void IForecastLog.OnFenced(NodeSet nodes, Func<NodeId, string> reason)
    {
        Fenced |= nodes & Before.Members;
        Add(PreviewStep.Fence, nodes);
    }

    void IForecastLog.OnShutDown(NodeSet nodes)
    {
        Add(PreviewStep.StopNode, nodes - Restarted);
        Add(PreviewStep.RestartNode, nodes & Restarted);
    }

    /// <summary>
    /// Whether the promoted node wins whatever the copies report: it is the last primary, or an operator has chosen it.
    /// True for a resource that is no database, because that holds no election.
    /// </summary>
    private bool IsFavoredInElection(PlannedAction promotion)
    {
        if (Before.Databases?[promotion.Resource] is not { Record: var record }) return true;
        var group = Cluster.FindGroupWith(Cluster.Resources[promotion.Resource].Id);
        var isLastPrimary = !record.IsElecting && record.Primary?.Node == promotion.Node;
        return isLastPrimary || record.Forced == promotion.Node || After.Preferred[group] == promotion.Node;
    }

    /// <summary>Returns a copy with its own table, in which all actions in progress have succeeded.</summary>
    private static Situation CompletePendingActions(in Situation situation) => situation with
    {
        Table = PlanSimulator.CompletePendingActions(situation), Pending = new PendingAction?[situation.Pending.Count],
        Condemned = NodeSet.Empty,
    };

    /// <summary>
    /// Marks each instance with changed parameters for a restart. Its agent may be able to reload it instead, but only
    /// the instance's node can find that out, so the prediction assumes a restart.
    /// </summary>
    private void TurnReloadsIntoRestarts(Situation situation)
    {
        var table = situation.Table;
        foreach (var group in Cluster.Groups)
        foreach (var index in group.Members.Select(member => member.Index))
        foreach (var node in situation.GetReloadingNodes(group, index))
            table.Set(node, index, table[node, index] with { Demands = OnFail.Restart, IsOutdated = false });
    }

    /// <summary>
    /// Simulates the probe of each group that becomes managed again on a node. The probe finds an instance that has
    /// died meanwhile stopped, and no longer failed.
    /// </summary>
    private void ProbeGroupsThatBecomeManaged(Situation before, Situation after)
    {
        var table = after.Table;
        foreach (var group in Cluster.Groups.Where(each => after.IsManaged[each.Index]))
        {
            // A managed group was unmanaged only on the nodes in maintenance, and an unmanaged one on all members.
            var unmanagedOn = before.IsManaged[group.Index] ? before.Maintenance : after.Members;
            foreach (var node in unmanagedOn - after.Maintenance)
            foreach (var index in group.Members.Select(member => member.Index))
                if (table[node, index]
                    is { State: ResourceState.Failed, Failed.ExitCode: AgentVerdict.NotRunning } dead)
                    table.Set(node, index, dead with { State = ResourceState.Stopped, IsFailedPrimary = false });
        }
    }

    /// <summary>
    /// Whether these members have quorum. An unchanged view keeps its quorum, even if its witness has failed since.
    /// </summary>
    private bool HasQuorum(NodeSet members)
    {
        var departedMembers = (Before.Members & Cluster.MemberNodes) - members;
        if (!_startsWithQuorum) return false;
        if (departedMembers.IsEmpty) return true;
        var haveAllLeftCleanly = _leaving.Contains(departedMembers);
        return haveAllLeftCleanly
            ? Before.Quorum.WouldHaveQuorumAfterLeave(Cluster, members & Cluster.MemberNodes)
            : Before.Quorum.WouldHaveQuorum(Cluster, members);
    }

    /// <summary>
    /// Returns the nodes whose watchdog resets them without quorum. Poison-pill nodes are not among them.
    /// </summary>
    private NodeSet SelectNodesWithWatchdog(NodeSet nodes) =>
        nodes.Where(node => Cluster.FindWatchdog(node) is { IsPoisonPill: false });

    /// <summary>
    /// Simulates a node's leave. If that ends the quorum, the nodes with watchdogs restart (see
    /// <see cref="QuorumEnding"/>).
    /// </summary>
    private void SimulateLeave(NodeId node)
    {
        _leaving += node;
        var staying = After.Members - _leaving;
        if (!HasQuorum(staying)) Restarted = SelectNodesWithWatchdog(staying);
        _forecast.SimulateLeave(Restarted + node);
    }

    /// <summary>
    /// Runs the forecast to its end: watchdog resets, resource actions, the leaves of locked nodes, and detaches.
    /// </summary>
    private DryRun RunToEnd()
    {
        SimulateWatchdogResets();
        RunRounds();
        SimulateLeavesOfLockedNodes();
        SimulateStopsWithoutQuorum();
        SimulateDetaches();
        return this;
    }

    /// <summary>Without quorum, the members that have a watchdog and are not leaving are reset.</summary>
    private void SimulateWatchdogResets()
    {
        if (KeepsQuorum) return;
        var resetNodes = SelectNodesWithWatchdog(After.Members - After.Leaving);
        if (resetNodes.IsEmpty) return;
        Fenced |= resetNodes;
        Add(PreviewStep.ResetNode, resetNodes);
        _forecast.SimulateLoss(resetNodes);
    }

    /// <summary>
    /// A node that an operator has locked is in standby, and leaves once it runs nothing, unless the quorum needs it.
    /// </summary>
    private void SimulateLeavesOfLockedNodes()
    {
        var lockedNodes = Cluster.Properties.MaintenanceMode ? NodeSet.Empty : After.Locked - After.Maintenance;
        foreach (var node in lockedNodes)
        {
            var isIdleMember = After.Members.Contains(node) && !GetActiveGroups(node).Any();
            if (!isIdleMember || !HasQuorum(After.Members - node)) continue;
            _forecast.SimulateLeave(NodeSet.Of(node));
            RunRounds();
        }
    }

    /// <summary>Without quorum no coordinator grants a leave, so a node stops by itself once it runs nothing.</summary>
    private void SimulateStopsWithoutQuorum()
    {
        var drained = After.Leaving.Where(node => !GetActiveGroups(node).Any());
        if (drained.IsEmpty || _startsWithQuorum) return;
        Add(PreviewStep.StopNode, drained);
        _forecast.SimulateLoss(drained);
    }

    /// <summary>A leaving node detaches if the cluster may stop none of the resources that it still runs.</summary>
    private void SimulateDetaches()
    {
        Detached = After.Leaving.Where(node => Cluster.Properties.MaintenanceMode || After.Maintenance.Contains(node)
            || GetActiveGroups(node).All(group => !After.IsManaged[group.Index]));
        if (Detached.IsEmpty) return;
        Add(PreviewStep.DetachNode, Detached);
        foreach (var resource in Cluster.Resources)
        foreach (var node in Detached - After.Table.In(resource.Index, ResourceState.Stopped))
            _leftRunning.Add((resource.Index, node));
        _forecast.SimulateLoss(Detached);
        // With quorum nothing follows: the others neither fence a detached node nor recover its resources.
        if (!KeepsQuorum) RunRounds();
    }

    /// <summary>
    /// Adds the steps that follow later. A shutdown lock keeps the resources of a node that has left from moving, until
    /// the <c>shutdown-lock-limit</c> (zero for none) expires. This simulates that expiry for the nodes that leave now.
    /// </summary>
    private void AddStepsAfterShutdownLocks()
    {
        if (Cluster.Properties.ShutdownLockLimit == TimeSpan.Zero || !KeepsQuorum) return;
        var departedMembers = Before.Members - After.Members;
        PlacementLock[] remainingLocks =
            [.. After.Locks.Where(each => each.Node is not { } node || !departedMembers.Contains(node))];
        if (remainingLocks.Length == After.Locks.Count) return;
        var laterRun = new DryRun(After, After with { Locks = remainingLocks });
        laterRun.RunRounds();
        Steps.AddRange(laterRun.Steps.Select(step => step with { Action = PreviewStep.Later + step.Action }));
    }

    private IEnumerable<ResourceGroup> GetActiveGroups(NodeId node) => Cluster.Groups.Where(
        group => group.Members.Any(each => After.Table[node, each.Index].State != ResourceState.Stopped));

    /// <summary>
    /// Runs all rounds of the forecast, which reports its steps to this object. The rounds are lazy, so they must be
    /// enumerated.
    /// </summary>
    private void RunRounds() => _ = _forecast.RunRounds(log: this).Last();

    private void Add(PlannedAction action)
    {
        // Expect only prepares the target of a live migration, and calls no agent.
        if (action.Action == AgentAction.Expect) return;
        Actions.Add(action);
        Steps.Add(PreviewStep.Of(action, Cluster));
    }

    private void Add(string action, NodeSet nodes) =>
        Steps.AddRange(nodes.Select(node => new PreviewStep(action, Resource: "", Cluster.NameOf(node))));
}
