using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Tracks the execution of a schedule on the coordinator (paper 4.4.5). The schedule is the ordered list of all steps,
/// such as starts and stops, that bring the resources to their places. The plan holds only the steps to send now.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item><see cref="BeginPlan"/> computes or reuses the schedule, and fills the plan with the due steps. A step is due
/// once all steps before it are done. It enters the plan only after a check against the members' reports.</item>
/// <item>Each later report of a resource's state goes to <c>TryAdvance</c>. If the report matches the schedule, the
/// step is marked as done and the plan is refilled. Any other report requires a new <see cref="BeginPlan"/>.</item>
/// <item>After either call, the plan also names each group's obstacle: the reason why the group does not run.</item>
/// </list>
/// <para>
/// In a large cluster, due starts and stops wait in queues per node. Only the head of each queue, called its window, is
/// checked and put into the plan; the rest is the backlog. A copy is a resource on one node, and an orphan is a
/// resource that still runs but is no longer configured. The situation is all that the coordinator knows of the
/// cluster, and its <c>Table</c> has the reported state of each copy. The members of a group are its resources, while
/// the members of the situation are nodes.
/// </para>
/// </remarks>
internal sealed class ScheduleExecutor
{
    /// <summary>
    /// The size above which a schedule counts as long. A shorter one is too cheap to be worth optimizing.
    /// </summary>
    private const int LongScheduleSteps = 500;

    /// <summary>With more groups than this, even a short schedule has far more steps due than a node accepts.</summary>
    private const int LargeClusterGroups = 100;

    /// <summary>How many steps beyond the action limit the first window of a queue has.</summary>
    private const int InitialSpareSteps = 4;

    /// <summary>The queue number of the steps that are not queued by node, and so are always checked.</summary>
    private const int NotQueued = 0;

    private readonly Plan _plan;
    private readonly SchedulerModel _model;
    private readonly StepGuard _stepGuard;
    private readonly StepTracker _steps;
    private readonly PromotionOrder _promotionOrder;

    // These predicates are created once, because the plan is filtered with them after every report.
    private readonly Predicate<PlannedAction> _isUnderWay;
    private readonly Predicate<PlannedAction> _mustWait;

    // Resources are related if constraints connect them, and a set of related resources is called a component. Each
    // component has one entry, at its lowest resource index. The entry is true if an action is under way that the
    // schedule does not contain.
    private readonly bool[] _hasUnscheduledActionByComponent;

    // Indexed in the same way: how many copies of the related resources have yet to be probed.
    private readonly int[] _unprobedCountByComponent;
    private ClusterSchedule? _schedule;
    private Situation _situation;

    // Whether not all nodes have probed since a configuration change. Until they have, the node chosen for a new group
    // is provisional, because the quickest nodes would otherwise get all new groups.
    private bool _awaitsProbes;

    // Whether some due steps were left out of the plan, because they are beyond the window of their queue.
    private bool _hasBacklog;

    // Whether a report has advanced the schedule since the last call of ConsumeLongScheduleProgress.
    private bool _hasProgressed;

    public ScheduleExecutor(in Situation situation, Plan plan)
    {
        _situation = situation;
        _plan = plan;
        _model = SchedulerModel.GetOrCreate(situation.Configuration);
        _stepGuard = new StepGuard(_model, situation, plan);
        _steps = new StepTracker(_model);
        _promotionOrder = new PromotionOrder(_model, _steps, plan);
        _isUnderWay = step => _situation.UnderWay(step.Resource, step.Node) is not null;
        _mustWait = step => !TryAdmitStep(step);
        _hasUnscheduledActionByComponent = new bool[_model.ComponentByResource.Length];
        _unprobedCountByComponent = new int[_model.ComponentByResource.Length];
    }

    /// <summary>The current schedule. It stays the same object as long as its input does not change.</summary>
    public ClusterSchedule Schedule => _schedule ?? throw new InvariantViolation("no plan has begun");

    public ScheduleExplainer Explanations => new(Schedule, _situation.Table);

    /// <summary>Fills the plan from scratch. Only the schedule is reused, if its input has not changed.</summary>
    public void BeginPlan(in Situation situation)
    {
        // Planning needs the reports of all members, and quorum.
        Invariant.That(situation.Quorate && situation.Reported == situation.Members);
        Invariant.That(ReferenceEquals(situation.Configuration, _situation.Configuration));
        _situation = situation;
        _awaitsProbes = LastTargets.AreProvisional(situation);
        _stepGuard.BeginPlan(situation);
        // Most reports change nothing that a schedule depends on. Even under faults, two plans in three reuse it.
        var input = new PlanningInput(_model, situation, _plan.Losses);
        if (_schedule is null || !_schedule.Input.IsSameAs(input))
        {
            _schedule = ClusterSchedule.Create(input);
            _steps.Load(_schedule.Steps);
        }
        _steps.MarkAllOpen(UsesQueues() ? GetQueueNumber : static _ => NotQueued);
        MarkUnscheduledActions();
        CountUnprobedCopies();
        RecordTargetNodes();
        FillDueActions();
        foreach (var group in _model.Groups) UpdateObstacle(group);
    }

    private void CountUnprobedCopies()
    {
        Array.Clear(_unprobedCountByComponent);
        for (var resource = 0; resource < _unprobedCountByComponent.Length; resource++)
        {
            var unprobedNodes = _situation.Table.In(resource, ResourceState.Unknown) & _situation.Members;
            _unprobedCountByComponent[_model.ComponentByResource[resource]] += unprobedNodes.Count;
        }
    }

    /// <summary>Records in the plan the node on which each group that is not a clone will finally run.</summary>
    private void RecordTargetNodes()
    {
        foreach (var group in _model.Groups)
        {
            if (group.CloneOptions is not null) continue;
            var activeNodes = Schedule.GetFinalActiveNodes(group.Members[0].Index);
            if (!activeNodes.IsEmpty) _plan.Targets[group.Index] = activeNodes.Lowest;
        }
    }

    /// <summary>Whether the resource's steps wait for an action outside the schedule, such as a notification.</summary>
    public bool WaitsForUnscheduledAction(int resource) =>
        _hasUnscheduledActionByComponent[_model.ComponentByResource[resource]];

    /// <summary>Whether a stop or demotion of the resource has been sent, or is under way, on any member.</summary>
    public bool IsStoppingOrDemoting(int resource) => !GetBusyNodes(resource)
        .Where(node => _situation.UnderWay(resource, node) is AgentAction.Stop or AgentAction.Demote).IsEmpty;

    /// <summary>Where the schedule has yet to complete that action.</summary>
    public NodeSet GetNodesAwaiting(AgentAction action, int resource) => _steps.GetNodesAwaiting(action, resource);

    /// <summary>The steps of the group that are due, with those that wait beyond the window of their node.</summary>
    public IEnumerable<PlannedAction> GetDueActions(ResourceGroup group) => _plan.Actions
        .FindAll(each => each.Resource >= group.Members[0].Index && each.Resource <= group.Members[^1].Index)
        .Concat(_hasBacklog ? group.Members.SelectMany(each => _steps.GetQueuedSteps(each.Index)) : []);

    /// <summary>
    /// Returns whether a long schedule has advanced since the last call, and resets that flag. Such a schedule runs for
    /// many token periods, and replanning in each would make its cost quadratic in its length.
    /// </summary>
    public bool ConsumeLongScheduleProgress()
    {
        var hasProgressed = _hasProgressed;
        _hasProgressed = false;
        return hasProgressed && Schedule.Steps.Length > LongScheduleSteps && _situation.Orphans.Count == 0;
    }

    /// <summary>
    /// Advances the schedule after one resource has changed on one node. Returns false if the change was not planned,
    /// or all steps are done; a new plan is then needed.
    /// </summary>
    public bool TryAdvance(int resource, NodeId node, in ResourceStatus before, in ResourceStatus after)
    {
        Invariant.That(_situation.Reported.Contains(node));
        if (!TryApplyReport(resource, node, before, after)) return false;
        _hasProgressed = true;
        if (before.State == ResourceState.Unknown) _unprobedCountByComponent[_model.ComponentByResource[resource]]--;
        // Use no window while there are orphans, because the due steps that they hold back could fill it.
        if (MayUnblockSteps(resource, before.State, after.State))
            FillDueActions(isWindowed: _situation.Orphans.Count == 0);
        else _plan.Actions.RemoveAll(_isUnderWay);
        // Normally only this group's obstacle can have changed. But if a node is lost and not known off, a step of a
        // related group may have become due and now wait for that node, so update all related groups.
        if (_plan.NotKnownOff.IsEmpty)
        {
            UpdateObstacle(_model.GroupOf(resource));
        }
        else
        {
            foreach (var group in _model.GroupsByComponent[_model.ComponentByResource[resource]]) UpdateObstacle(group);
        }

        return true;
    }

    /// <summary>
    /// Advances the schedule in a dry run, in which all sent actions succeed together. Returns false if a new plan is
    /// needed.
    /// </summary>
    public bool TryAdvance(PlannedAction[] completed)
    {
        foreach (var (resource, node, action) in completed)
        {
            // An agent with roles reports another score, which leads to a new plan.
            if (action is not (AgentAction.Start or AgentAction.Stop) || _model.GroupOf(resource).IsPromotable)
                return false;
            // The table already shows the result, so derive the state in which the action was still under way.
            var after = _situation.Table[node, resource];
            var before =
                after with { State = after.State.IsRunning() ? ResourceState.Starting : ResourceState.Stopping };
            if (!TryApplyReport(resource, node, before, after)) return false;
        }

        FillDueActions();
        return true;
    }

    /// <summary>Records a state change in the steps. Returns false if the schedule can no longer be trusted.</summary>
    private bool TryApplyReport(int resource, NodeId node, in ResourceStatus before, in ResourceStatus after)
    {
        if (WaitsForUnscheduledAction(resource)) return false;
        if (!_steps.TryApplyReport(resource, node, before, after) || _steps.IsDone) return false;
        // The probes have ended, so the first placements can now be made final.
        if (_awaitsProbes && !LastTargets.AreProvisional(_situation)) return false;
        if (PlacementLock.MustWaitForLock(_model.GroupOf(resource), _situation)) return false;
        // The instances of a clone migrate one at a time, which the schedule does not express.
        if (LiveMigration.IsMigratableClone(resource, _situation)) return false;
        // For an instance of a unique clone, the node may now be full for the other instances, or have room again.
        if (_model.GroupOf(resource).Instance is not null) return false;
        // A primary whose clone has lost its roles needs no restart once it is demoted.
        if (before.State == ResourceState.Demoting && !_model.GroupOf(resource).IsPromotable) return false;
        // Which copy of a database may be promoted depends on which copies run.
        if (_situation.Databases?[resource] is not null) return false;
        // The schedule was made before this instance had started, and so without its promotion score. If a promotion is
        // still to come, a new plan must choose the node again.
        var hasStartedBeforePromotion =
            after.State == ResourceState.Started && !GetNodesAwaiting(AgentAction.Promote, resource).IsEmpty;
        return !hasStartedBeforePromotion;
    }

    /// <summary>
    /// Marks the related resources that have an action under way which the schedule does not contain. Their steps wait
    /// for it to end, because the schedule treated it as not yet done: a file system could otherwise be stopped under a
    /// starting database.
    /// </summary>
    private void MarkUnscheduledActions()
    {
        Array.Clear(_hasUnscheduledActionByComponent);
        for (var i = 0; i < _hasUnscheduledActionByComponent.Length; i++)
            foreach (var node in GetBusyNodes(i))
                if (_situation.UnderWay(i, node) is { } action && !_steps.HasOpenStep(action, i, node))
                    _hasUnscheduledActionByComponent[_model.ComponentByResource[i]] = true;
        _steps.MarkPrematureActions(_situation, _hasUnscheduledActionByComponent);
    }

    /// <summary>The members on which an action for the resource has been ordered, or is under way.</summary>
    private NodeSet GetBusyNodes(int resource) =>
        _stepGuard.GetPendingNodes(resource) | (_situation.Table.ChangingOn(resource) & _situation.Members);

    /// <summary>
    /// Whether a state change may make further steps due. Most reports say only that an action has begun, or that one
    /// of several probes has ended, and checking all steps for each of them would dominate the time in a large cluster.
    /// </summary>
    private bool MayUnblockSteps(int resource, ResourceState before, ResourceState after)
    {
        Invariant.That(before != after);
        if (before != ResourceState.Unknown) return !after.IsChanging();

        // A probe has ended. Unless it was the last, it matters only to a resource whose placement affects others.
        return !IsStandalone(resource) || _situation.Table.In(resource, ResourceState.Unknown).IsEmpty;
    }

    /// <summary>
    /// Whether the resource's placement affects no other: it is alone in its group, is no clone, uses no capacity, and
    /// has no rival, which is a resource or role that must not share its node.
    /// </summary>
    private bool IsStandalone(int resource)
    {
        if (_model.GroupOf(resource) is not { Members: [{ Utilization.Count: 0 }], CloneOptions: null }) return false;
        // RoleRivals identifies a role by the step that ends it, so a stop stands for the resource in any role.
        var anyRoleKey = new StopStep(resource).Index;
        return !_model.RoleRivals.Contains(anyRoleKey) && _model.RivalsByResource[resource].Count == 0;
    }

    /// <summary>
    /// Refills the plan with the steps that may be sent now. Thousands of starts can be due, of which a node accepts
    /// only <c>node-action-limit</c>, and checking them all after each report would be quadratic. So only a window of
    /// each node's queue is checked, and widened until enough steps for that limit remain after those that must wait.
    /// </summary>
    private void FillDueActions(bool isWindowed = false)
    {
        var limit = _situation.Configuration.Properties.NodeActionLimit;
        // The window is the limit plus some spare steps. If the checks below use up the spare steps, too few steps may
        // remain for the limit, so the loop tries again with a wider window.
        long spareSteps = isWindowed ? InitialSpareSteps : int.MaxValue;
        while (true)
        {
            _plan.Actions.Clear();
            _hasBacklog = _steps.AddReadySteps(_plan.Actions, limit + spareSteps);
            // Without a backlog the count is 0, which ends the loop, because a wider window would add nothing.
            var candidateCount = _hasBacklog ? _plan.Actions.Count(each => !_isUnderWay(each)) : 0;
            LiveMigration.AdjustActions(_plan.Actions, _situation, _steps);
            _stepGuard.BeginBatch();
            _plan.Actions.RemoveAll(_mustWait);
            if (_steps.HasOpenStops) _model.Restarts.RemoveDelayedStarts(_plan.Actions, _model, _situation);
            _promotionOrder.RemoveWaitingActions(_situation, hasDeferredSteps: _awaitsProbes || _hasBacklog);
            var removedCount = candidateCount - _plan.Actions.Count;
            if (removedCount < spareSteps) return;
            spareSteps = 2L * removedCount;
        }
    }

    /// <summary>
    /// Whether due steps are queued by node. A backlog can delay a promotion, so a schedule with a promotion uses
    /// queues only if it is long.
    /// </summary>
    private bool UsesQueues()
    {
        if (Schedule.Steps.Length > LongScheduleSteps) return true;
        return _model.Groups.Length > LargeClusterGroups
            && !Array.Exists(Schedule.Steps, step => step.Action == AgentAction.Promote);
    }

    /// <summary>
    /// Returns the number of the step's queue. Only plain starts and stops are queued. A step is
    /// <see cref="NotQueued"/> if it belongs to a clone, stops a group that has prerequisites, has a concurrency limit
    /// of its own, or concerns a group that has failed on that node.
    /// </summary>
    private int GetQueueNumber(PlannedAction step)
    {
        var group = _model.GroupOf(step.Resource);
        var isStop = step.Action == AgentAction.Stop;
        if (group.CloneOptions is not null) return NotQueued;
        var isQueueable = isStop ? !_model.Restarts.HasPrerequisites(group) : step.Action == AgentAction.Start;
        if (!isQueueable) return NotQueued;
        foreach (var member in group.Members)
            // AtOnce limits how many actions of this class run at once on a node; zero means no such limit.
            if (member.Process.AtOnce > 0 || _situation.Table[step.Node, member.Index].FailCount > 0)
                return NotQueued;
        // Each node has two queues: one for starts and one for stops.
        return 1 + 2 * step.Node.Index + (isStop ? 1 : 0);
    }

    /// <summary>Whether the step may be sent now. If so, it counts against the steps that are checked later.</summary>
    private bool TryAdmitStep(in PlannedAction step)
    {
        var component = _model.ComponentByResource[step.Resource];
        Invariant.That(component <= step.Resource);
        if (_hasUnscheduledActionByComponent[component]
            || PlacementLock.MustWaitForLock(_model.GroupOf(step.Resource), _situation))
            return false;
        // While the targets are provisional, only a group that has been placed before may start.
        if (step.Action == AgentAction.Start && _awaitsProbes
            && _situation.LastTargets[_model.GroupOf(step.Resource).Index] is null) return false;
        // A related resource that is not probed yet counts as stopped, so the schedule may stop its healthy dependents.
        // The probe may find it running after all, so a step on a healthy resource waits for the probe.
        var isHealthy = _situation.Table[step.Node, step.Resource].State.IsRunning();
        var awaitsProbe = isHealthy && (_unprobedCountByComponent[component] > 0 || MakesRoomForUnprobed(step));
        return !awaitsProbe && _stepGuard.TryAdmit(step);
    }

    /// <summary>
    /// Returns the members on which the resource is being probed. A failed probe does not count, since that state may
    /// last.
    /// </summary>
    private NodeSet GetProbingNodes(int resource) =>
        (_situation.Table.In(resource, ResourceState.Unknown) & _situation.Members)
        .Where(node => _situation.Table[node, resource].IsBeingProbed);

    /// <summary>
    /// Whether the step frees capacity for a resource that is still being probed, and may prove to run elsewhere
    /// (scenario <c>a-probe-after-a-maintenance-displaces-no-resource</c>).
    /// </summary>
    private bool MakesRoomForUnprobed(in PlannedAction step)
    {
        var cluster = _situation.Configuration;
        var table = _situation.Table;
        if (cluster.Properties.PlacementStrategy == PlacementStrategy.Default
            || cluster.Resources[step.Resource].Utilization.Count == 0) return false;
        if (!table.HasAny(ResourceState.Unknown)) return false;
        foreach (var other in cluster.Resources)
        {
            var needsThisNode =
                other.Utilization.Count > 0 && Schedule.GetFinalActiveNodes(other.Index).Contains(step.Node);
            if (needsThisNode && !(GetProbingNodes(other.Index) - step.Node).IsEmpty) return true;
        }

        return false;
    }

    private void UpdateObstacle(ResourceGroup group) => _plan.Obstacles[group.Index] = FindObstacle(group);

    /// <summary>Returns the first reason why the group does not run in full.</summary>
    private Obstacle FindObstacle(ResourceGroup group)
    {
        var members = group.Members;
        // First, a resource of the group that has not reached its scheduled state.
        for (var i = 0; i < members.Count; i++)
        {
            if (FindObstacle(members[i].Index) is not { Kind: not ObstacleKind.None } obstacle) continue;
            var waitsForState = obstacle.Kind == ObstacleKind.WaitsForAction
                && (PlacementLock.MustWaitForLock(group, _situation) || IsHeldByStaleState(group));
            if (waitsForState) return obstacle with { Kind = ObstacleKind.WaitsForState };
            return FindLaterMemberFailure(obstacle, group) ?? obstacle;
        }

        // Next, settings and locks that keep the group stopped.
        if (!_situation.IsManaged[group.Index] || _situation.Configuration.Properties.MaintenanceMode)
            return Obstacle.Of(AreAllMembersActive(group) ? ObstacleKind.None : ObstacleKind.Unmanaged);
        var enabledMembers = _situation.GetEnabledMemberCount(group);
        if (!_situation.IsWanted[group.Index] || enabledMembers == 0) return Obstacle.Of(ObstacleKind.Disabled);
        if (_situation.Configuration.Properties.StopAllResources) return Obstacle.Of(ObstacleKind.AllStopped);
        if (_situation.RunsTwiceOn(group) is { IsEmpty: false } duplicateNodes)
            return Obstacle.Of(ObstacleKind.RunsTwice, duplicateNodes);
        if (_situation.LockOn(group) is { } placementLock && placementLock.KeepsStopped(_situation))
            // A lock with a node is a shutdown lock. A lock without one follows a run on two nodes at once.
            return placementLock.Node is { } node
                ? Obstacle.Of(ObstacleKind.ShutdownLock, NodeSet.Of(node), group.Members[0].Index)
                : Obstacle.Of(ObstacleKind.RanTwice, resource: group.Members[0].Index);

        // Next, failures that keep it stopped: 'on-fail: stop', or a configuration that an agent reports as invalid.
        for (var i = 0; i < members.Count; i++)
            if (GetMembersDemanding(members[i].Index, OnFail.Stop) is { IsEmpty: false } failedNodes)
                return CreateFailureObstacle(ObstacleKind.KeptDown, failedNodes, members[i].Index);
        for (var i = 0; i < enabledMembers; i++)
            if (_situation.Table.InvalidSays(members[i].Index) is { IsEmpty: false } reportingNodes)
                return CreateFailureObstacle(ObstacleKind.Invalid, reportingNodes, members[i].Index);

        // Last, the group may lack quorum, a ticket or a node. It runs in full if its last enabled resource is placed.
        if (QuorumScopeRules.HasLostZoneQuorum(group, _situation))
            return QuorumScopeRules.CreateObstacle(group, _situation);
        if (IsHeldByStaleState(group)) return Obstacle.Of(ObstacleKind.WaitsForState, _situation.Members);
        if (!Schedule.GetFinalActiveNodes(members[enabledMembers - 1].Index).IsEmpty)
            return Obstacle.Of(ObstacleKind.None);
        return _situation.FindMissingTicket(group) is { } ticket
            ? Obstacle.Of(ObstacleKind.NoTicket, detail: ticket)
            : Obstacle.Of(ObstacleKind.NoNodeMayRunIt, _situation.Members);
    }

    /// <summary>
    /// Returns the failed stop or blocking failure of a later resource in a cloned group; null if there is none. A step
    /// may wait behind such a failure for ever. The failure is the better obstacle to report, because it has a remedy.
    /// </summary>
    private Obstacle? FindLaterMemberFailure(in Obstacle wait, ResourceGroup group)
    {
        if (wait.Kind != ObstacleKind.WaitsForAction || group.CloneOptions is null) return null;
        foreach (var member in group.Members)
            if (member.Index > wait.Resource
                && FindObstacle(member.Index) is { Kind: ObstacleKind.StopFailed or ObstacleKind.Blocked } failure)
                return failure;
        return null;
    }

    /// <summary>Whether the group cannot start or be promoted because the replicated state may be outdated.</summary>
    private bool IsHeldByStaleState(ResourceGroup group) =>
        _situation.IsStale && _model.GetStalePolicy(_situation).IsWithholdingStartOrPromotion(group, _situation);

    /// <summary>Returns the members on which a failure of the resource demands that <c>on-fail</c> response.</summary>
    private NodeSet GetMembersDemanding(int resource, OnFail demand) =>
        _situation.Table.Demanding(resource, demand) & _situation.Members;

    /// <summary>Creates an obstacle whose detail is the failure reason that the first of the nodes reported.</summary>
    private Obstacle CreateFailureObstacle(ObstacleKind kind, NodeSet nodes, int resource) =>
        Obstacle.Of(kind, nodes, resource, _situation.Table[nodes.Lowest, resource].Reason);

    private bool AreAllMembersActive(ResourceGroup group) =>
        group.Members.All(each => !Schedule.GetFinalActiveNodes(each.Index).IsEmpty);

    /// <summary>Returns what keeps the resource from reaching its scheduled state.</summary>
    private Obstacle FindObstacle(int resource)
    {
        // One member must be left to fence the others.
        Invariant.That(_situation.Members.IsEmpty || !_plan.Fence.Contains(_situation.Members));
        var table = _situation.Table;
        var unknown = table.In(resource, ResourceState.Unknown) & _situation.Members;
        if (!unknown.IsEmpty) return Obstacle.Of(ObstacleKind.WaitsForProbe, unknown, resource);
        var toFence =
            _plan.Fence.Overlaps(_situation.Members)
                ? _stepGuard.GetPossiblyActiveNodes(resource) & _plan.Fence
                : default;
        if (!toFence.IsEmpty) return Obstacle.Of(ObstacleKind.WaitsForFencing, toFence, resource);
        var blocked = GetMembersDemanding(resource, OnFail.Block);
        if (!blocked.IsEmpty) return CreateFailureObstacle(ObstacleKind.Blocked, blocked, resource);
        var stopFailedNodes = table.In(resource, ResourceState.StopFailed) & _situation.Members;
        if (!stopFailedNodes.IsEmpty) return CreateFailureObstacle(ObstacleKind.StopFailed, stopFailedNodes, resource);
        var blockingNodes = GetBlockingLostNodes(resource);
        // The spared nodes are the detached ones, which are not fenced.
        if (!blockingNodes.IsEmpty && _plan.SparedNodes.Contains(blockingNodes))
            return Obstacle.Of(ObstacleKind.Detached, blockingNodes);
        // AwaitedUnseen holds the nodes that have never been seen, and that still have time to show up.
        if (blockingNodes.Overlaps(_plan.AwaitedUnseen))
            return Obstacle.Of(ObstacleKind.WaitsForUnseen, _plan.AwaitedUnseen & blockingNodes);
        var isFencingEnabled = _situation.Configuration.Properties.FencingEnabled;
        if (!blockingNodes.IsEmpty)
            return Obstacle.Of(
                isFencingEnabled ? ObstacleKind.WaitsForFencing : ObstacleKind.WaitsForUnseen, blockingNodes);
        if ((FindWaitForIdleResource(resource) ?? FindIdleMemberElsewhere(resource)) is { } wait)
            return FindObstacle(wait);
        var changing = GetBusyNodes(resource) | _steps.GetNodesWithOpenSteps(resource)
            | _situation.GetReloadingNodes(_model.GroupOf(resource), resource);
        return changing.IsEmpty
            ? Obstacle.Of(ObstacleKind.None)
            : Obstacle.Of(ObstacleKind.WaitsForAction, changing, resource);
    }

    /// <summary>Returns the lost nodes that a step of the resource waits for, directly or via a prerequisite.</summary>
    private NodeSet GetBlockingLostNodes(int resource)
    {
        var ownBlockingNodes = _stepGuard.GetBlockingLostNodes(resource);
        var relatedBlockingNodes = _stepGuard.GetRelatedBlockingLostNodes(resource);
        if (!ownBlockingNodes.IsEmpty || relatedBlockingNodes.IsEmpty || !GetBusyNodes(resource).IsEmpty)
            return ownBlockingNodes;
        // Lost nodes hold back only a related resource. They count for this one too if an order makes its start or
        // promotion wait for a resource on which nothing is under way.
        foreach (var action in (ReadOnlySpan<AgentAction>)[AgentAction.Start, AgentAction.Promote])
            foreach (var node in GetNodesAwaiting(action, resource))
                if (_stepGuard.Orders.FindWait(new PlannedAction(resource, node, action), _situation) is { } wait
                    && GetBusyNodes(wait.Other.Resource).IsEmpty)
                    return relatedBlockingNodes;
        return NodeSet.Empty;
    }

    /// <summary>
    /// Finds an order that makes a planned step wait for another resource, for which nothing is planned or under way.
    /// </summary>
    private OrderWait? FindWaitForIdleResource(int resource)
    {
        foreach (var action in (ReadOnlySpan<AgentAction>)
            [AgentAction.Demote, AgentAction.Stop, AgentAction.Start, AgentAction.Promote])
            foreach (var node in GetNodesAwaiting(action, resource))
                if (_stepGuard.Orders.FindWait(new PlannedAction(resource, node, action), _situation) is { } wait
                    && IsIdle(_model.GroupOf(wait.Other.Resource))
                    && !_hasUnscheduledActionByComponent[_model.ComponentByResource[resource]])
                    return wait;
        return null;
    }

    /// <summary>
    /// Finds a resource of the same unique group that stays on another node, and so keeps this one from starting
    /// (scenario <c>a-failed-probe-under-maintenance-blocks-its-group</c>).
    /// </summary>
    private OrderWait? FindIdleMemberElsewhere(int resource)
    {
        var group = _model.GroupOf(resource);
        var targets = GetNodesAwaiting(AgentAction.Start, resource);
        if (group.CloneOptions is not null || targets.IsEmpty) return null;
        foreach (var member in group.Members)
        {
            var changingNodes = GetBusyNodes(member.Index) | _steps.GetNodesWithOpenSteps(member.Index);
            var stayingNodes = _stepGuard.GetPossiblyActiveNodes(member.Index) - targets - changingNodes;
            if (!stayingNodes.IsEmpty) return new OrderWait(new ResourceRole(member.Index), stayingNodes);
        }

        return null;
    }

    private bool IsIdle(ResourceGroup group) => group.Members.All(
        member => (GetBusyNodes(member.Index) | _steps.GetNodesWithOpenSteps(member.Index)).IsEmpty);

    /// <summary>
    /// Converts a wait into an obstacle. A failure of the other resource is named, because it has a remedy.
    /// </summary>
    private Obstacle FindObstacle(OrderWait wait)
    {
        var table = _situation.Table;
        var other = wait.Other.Resource;
        var nodes = wait.Nodes.IsEmpty ? _situation.Members : wait.Nodes;
        if ((table.In(other, ResourceState.Unknown) & nodes) is { IsEmpty: false } unknown)
            return Obstacle.Of(ObstacleKind.WaitsForProbe, unknown, other);
        if ((table.In(other, ResourceState.StopFailed) & nodes) is { IsEmpty: false } stopFailedNodes)
            return CreateFailureObstacle(ObstacleKind.StopFailed, stopFailedNodes, other);
        if ((table.In(other, ResourceState.Failed) & nodes) is { IsEmpty: false } failed)
            return CreateFailureObstacle(ObstacleKind.Blocked, failed, other);
        // A wait without nodes is for the other role to begin. A wait with nodes is for it to end there.
        var requiredActiveState = wait.Other.IsPromoted ? "promoted" : "started";
        var requiredInactiveState = wait.Other.IsPromoted ? "demoted" : "stopped";
        return Obstacle.Of(ObstacleKind.HeldByOrder, wait.Nodes, other,
            wait.Nodes.IsEmpty ? requiredActiveState : requiredInactiveState);
    }
}
