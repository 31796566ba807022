using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Fits the stops of orphans (resources that run, but are no longer configured) into a plan (paper 4.7). The scheduler
/// knows only what is configured, so the order comes from the <see cref="Dependencies"/> that each orphan had: it stops
/// after those of its dependents that stop too, and before its prerequisites.
/// </summary>
/// <remarks>
/// A "user" of an orphan is a resource that depends on it. A user may need the orphan whenever it runs, or only while
/// it is promoted. To "end" the user means to stop it in the first case, and to demote it in the second. A "role index"
/// (<see cref="ResourceRole"/>) is one number for a resource and one of these two cases. A "lasting obstacle" is one
/// that does not go away without an operator or a repair.
/// </remarks>
internal sealed class OrphanStopPlanner
{
    private readonly Situation _situation;
    private readonly Plan _plan;

    // The role indexes of the configured resources that use an orphan in _orphansToStop, and so must end first.
    private readonly SortedSet<int> _usersToEnd;

    // The orphans that the cluster is going to stop.
    private readonly Orphan[] _orphansToStop;

    // The ids of the resources that the orphans depend on.
    private readonly SortedSet<string> _prerequisiteIds;

    // The ids of the orphans that have a promoted instance.
    private readonly SortedSet<string> _promotedIds;

    // The ids of the orphans that may be migrating away from a node.
    private readonly SortedSet<string> _departingIds;

    // Whether a stop or demotion was removed from the plan because it waits for an orphan.
    private bool _hasDeferredStop;

    public OrphanStopPlanner(Situation situation, Plan plan)
    {
        Invariant.That(situation.Reported == situation.Members);
        _situation = situation;
        _plan = plan;
        var orphans = OrphanRules.GetManagedOrphans(situation).ToArray();
        _prerequisiteIds = OrphanRules.GetPrerequisiteIds(orphans, orphans);
        _promotedIds = GetIdsInStates(ResourceState.Promoting, ResourceState.Promoted, ResourceState.Demoting);
        _departingIds = GetIdsInStates(ResourceState.Departing, ResourceState.Unknown);
        _orphansToStop = OrphanRules.FindStoppableOrphans(situation, plan.Fence);
        _usersToEnd = [.. OrphanRules.GetDependentRoles(_orphansToStop, situation).Select(user => user.Index)];

        SortedSet<string> GetIdsInStates(params ResourceState[] states) =>
            OrphanRules.ToIdSet(orphans.Where(each => states.Contains(each.Status.State)).Select(each => each.Id));
    }

    /// <summary>Whether no orphan is left for the cluster to stop.</summary>
    public bool IsSettled => _orphansToStop.Length == 0;

    /// <summary>Returns the orphans whose stop has failed and whose node must therefore be fenced.</summary>
    /// <remarks><c>Status.Fences</c> says whether the node is to be fenced if the orphan's stop fails.</remarks>
    public static IEnumerable<Orphan> FindOrphansRequiringFencing(in Situation situation) =>
        situation.Orphans.Count == 0
            ? []
            : OrphanRules.GetManagedOrphans(situation)
                .Where(each => each is { HasFailedToStop: true, Status.Fences: true });

    /// <summary>Takes the steps that wait for an orphan out of the plan.</summary>
    public void RemoveStepsWaitingForOrphans()
    {
        _hasDeferredStop = _plan.Actions
            .Exists(step => (step.Action is AgentAction.Stop or AgentAction.Demote) && MustWaitForOrphan(step));
        _plan.Actions.RemoveAll(MustWaitForOrphan);
    }

    /// <summary>
    /// Breaks a deadlock of stops. Suppose user U needed orphan O, which needed prerequisite P. A configuration change
    /// may then order U to start before P, and so to stop after P. Now U waits for P, P for O, and O for U. The
    /// instances were started in the order P, O, U, so this method stops U anyway. Of several users, it picks the last.
    /// </summary>
    public void BreakCycle()
    {
        if (!_hasDeferredStop || !IsClusterIdle()) return;
        var users =
            _orphansToStop.SelectMany(orphan => OrphanRules.GetConfiguredDependents(orphan, _situation).Reverse());
        var stepsOfChosenUser = users.Select(GetScheduledDemotionsOrStops).FirstOrDefault(steps => steps.Length > 0);
        _plan.Actions.AddRange(stepsOfChosenUser ?? []);
    }

    /// <summary>
    /// Whether a step must wait for an orphan. A stop waits if an orphan still needs the resource. A start waits if the
    /// resource may be an orphan's successor under another name, or need something that an orphan occupies on its node.
    /// </summary>
    private bool MustWaitForOrphan(PlannedAction step)
    {
        var resource = _situation.Configuration.Resources[step.Resource];
        if (step.Action is AgentAction.Stop or AgentAction.Demote or AgentAction.MigrateTo)
            return _prerequisiteIds.Contains(resource.Id);
        var role = new ResourceRole(step.Resource, step.Action == AgentAction.Promote);
        var beginsRole = step.Action is AgentAction.Start or AgentAction.Promote;
        // A user that must end for an orphan does not begin again until the orphan is gone.
        if (beginsRole && _usersToEnd.Contains(role.Index)) return true;
        // An orphan with the same agent may be this resource under its old name. Reports carry a truncated agent name,
        // so truncate this one in the same way.
        var agent = ResourceStatus.TruncateReason(resource.Agent);
        if (step.Action == AgentAction.Promote) return _orphansToStop.Any(each => each.Status.Agent == agent);
        return step.Action == AgentAction.Start
            && _orphansToStop.Any(each => each.Node == step.Node || each.Status.Agent == agent);
    }

    /// <summary>
    /// Records a lasting obstacle for each stop that waits for an orphan which only an operator can stop.
    /// </summary>
    public void ExplainBlockedStops()
    {
        var model = SchedulerModel.GetOrCreate(_situation.Configuration);
        foreach (var orphan in OrphanRules.GetManagedOrphans(_situation).Except(_orphansToStop))
            foreach (var step in _plan.Actions.Where(each => each.Action is AgentAction.Stop or AgentAction.Demote))
                if (orphan.Status.Dependencies.Prerequisites.Contains(model.Cluster.Resources[step.Resource].Id))
                    _plan.Obstacles[model.GroupOf(step.Resource).Index] =
                        Obstacle.Of(ObstacleKind.HeldByOrder, NodeSet.Of(orphan.Node), detail: orphan.Id);
    }

    /// <summary>The orphans whose next action is due, within <c>node-action-limit</c> and <c>batch-limit</c>.</summary>
    public IEnumerable<Orphan> GetDueOrphans()
    {
        var ready =
            _orphansToStop.Where(each => !each.IsBusy && !_plan.Fence.Contains(each.Node) && MayActOn(each)).ToList();
        // An orphan is due when no other orphan needs it, and none of its configured users has yet to stop.
        var due = ready.FindAll(
            each => !_prerequisiteIds.Contains(each.Id)
                && !OrphanRules.GetConfiguredDependents(each, _situation).Any(IsStopAwaited));
        // Orphans of different revisions can each be ordered before the other. Break that deadlock by picking one,
        // preferably one that no orphan needs.
        if (due.Count == 0 && IsClusterIdle()) return ready.OrderBy(each => _prerequisiteIds.Contains(each.Id)).Take(1);

        // Leave room for the actions that are under way. A batch limit of zero means no limit.
        var limits = _situation.Configuration.Properties;
        var busy = Array.FindAll(_orphansToStop, each => each.IsBusy);
        var withinNodeLimits = due.GroupBy(each => each.Node)
            .SelectMany(orphansOnNode =>
                orphansOnNode.Take(limits.NodeActionLimit - busy.Count(each => each.Node == orphansOnNode.Key)));
        var batchRoom = limits.BatchLimit > 0 ? limits.BatchLimit - busy.Length : due.Count;
        return withinNodeLimits.Take(batchRoom);
    }

    /// <summary>
    /// Whether the orphan's next action may run.
    /// </summary>
    private bool MayActOn(Orphan orphan) => orphan.Status.State switch
    {
        // A promoted instance is demoted at once.
        ResourceState.Promoted => true,
        // The target of a live migration is probed only once no instance can arrive, from a lost node or a member.
        ResourceState.Expected => _plan.NotKnownOff.IsEmpty && !_departingIds.Contains(orphan.Id),
        // Any other instance waits until no instance of the orphan is promoted.
        _ => !_promotedIds.Contains(orphan.Id),
    };

    /// <summary>
    /// Returns the scheduled demotions of a resource, or else its stops. This ignores the order constraints that hold
    /// them back, but leaves out the steps that must wait for an orphan.
    /// </summary>
    private PlannedAction[] GetScheduledDemotionsOrStops(int resource)
    {
        var demotions = GetScheduledSteps(AgentAction.Demote, ResourceState.Promoted);
        return demotions.Length > 0 ? demotions : GetScheduledSteps(AgentAction.Stop, ResourceState.Started);

        PlannedAction[] GetScheduledSteps(AgentAction action, ResourceState state)
        {
            var scheduled = _plan.Executor?.GetNodesAwaiting(action, resource) ?? NodeSet.Empty;
            var nodes = scheduled & _situation.Table.In(resource, state);
            var steps = nodes.Select(node => new PlannedAction(resource, node, action));
            return [.. steps.Where(step => !MustWaitForOrphan(step))];
        }
    }

    /// <summary>
    /// Whether a dependent of an orphan is still active somewhere and is going to stop, so that the orphan must wait
    /// for that.
    /// </summary>
    private bool IsStopAwaited(int resource)
    {
        var table = _situation.Table;
        var endedNodes = table.In(resource, ResourceState.Stopped);
        // A user that needed the orphan only in its promoted role has ended once it is demoted.
        var needsOnlyDemotion = _usersToEnd.Contains(new ResourceRole(resource, IsPromoted: true).Index)
            && !_usersToEnd.Contains(new ResourceRole(resource).Index);
        if (needsOnlyDemotion) endedNodes |= table.In(resource, ResourceState.Started);
        var hasEndedOnAllMembers = endedNodes.Contains(_situation.Members);
        if (hasEndedOnAllMembers) return false;

        // A lasting obstacle may only keep the dependent from starting again
        // (scenario a-replaced-resource-stops-after-its-user-beside-a-blocked-disk).
        var isEndScheduled = _plan.Executor is { } executor
            && !(executor.GetNodesAwaiting(AgentAction.Stop, resource)
                | executor.GetNodesAwaiting(AgentAction.Demote, resource)).IsEmpty;
        var group = SchedulerModel.GetOrCreate(_situation.Configuration).GroupOf(resource);
        // IsPassing means that the group has no lasting obstacle, so its stop will come.
        return isEndScheduled || _plan.Obstacles[group.Index].IsPassing;
    }

    /// <summary>Whether nothing is planned, under way or awaited, so that no wait can end by itself.</summary>
    private bool IsClusterIdle() => _plan.Actions.Count == 0
        && (_plan.Fence | _plan.NotKnownOff).IsEmpty
        && !_orphansToStop.Any(each => each.IsBusy)
        && _situation.Pending.All(each => each is null)
        && _situation.Configuration.Groups.All(group => group.Members.All(each => IsAtRest(group, each.Index)));

    /// <summary>Whether the resource's state is known on all nodes, and it is not changing or reloading.</summary>
    private bool IsAtRest(ResourceGroup group, int resource)
    {
        var table = _situation.Table;
        var changingOrUnknown = table.ChangingOn(resource) | table.In(resource, ResourceState.Unknown);
        return (changingOrUnknown | _situation.GetReloadingNodes(group, resource)).IsEmpty;
    }
}
