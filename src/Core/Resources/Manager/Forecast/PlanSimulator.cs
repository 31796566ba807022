using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Predicts what the planner will do, for example after an operator's command. It makes one plan after another, and
/// treats each step as done as soon as it is planned. No action is sent. A <see cref="Situation"/> is the planner's
/// input, and its table holds the status of each resource on each node.
/// </summary>
internal static class PlanSimulator
{
    /// <summary>The limit on rounds. More would mean that the planner is in a cycle.</summary>
    private const int MaxRounds = 1000;

    /// <summary>
    /// Returns the situation just after a command such as a restart or a cleanup. Modifies the table in place.
    /// </summary>
    public static Situation ApplyResourceCommand(OperatorActionKind command, string subject, in Situation situation)
    {
        if (command.Subject != OperatorSubject.Resource) return situation;
        var groups = situation.Configuration.Groups;
        var table = situation.Table;
        // By resource: the nodes that it avoids because of remembered failures.
        var avoidedNodes = situation.FailedBefore?.ToArray();
        var clearsFailures = command.Action is OperatorAction.Cleanup or OperatorAction.Refresh;
        var targets = command.GetTargetResources(subject, situation.Configuration);
        foreach (var resource in targets.Select(each => each.Index))
        {
            // A restart is modelled as a failure whose recovery (Demands) is a restart.
            if (command.Action == OperatorAction.Restart)
                foreach (var node in table.RunningOn(resource))
                    table.Set(node, resource, table[node, resource] with { Demands = OnFail.Restart });
            if (!clearsFailures) continue;
            ClearFailures(table, resource, situation.Members);
            if (avoidedNodes is not null) avoidedNodes[resource] = NodeSet.Empty;
        }

        return situation with
        {
            // A cleanup or refresh also releases the placement lock of the resource's group.
            Locks =
                clearsFailures ? [.. situation.Locks
                    .Where(placementLock => !groups[placementLock.Group].Has(subject))] : situation.Locks,
            FailedBefore = avoidedNodes,
        };
    }

    /// <summary>
    /// Returns the situation with the operators' decisions (standby, moves, bans and so on) in force.
    /// </summary>
    public static Situation ApplyDecisions(OperatorState decisions, in Situation situation)
    {
        var groups = situation.Configuration.Groups;
        return situation with
        {
            Standby = decisions.Emptied,
            Locked = decisions.Locked,
            Maintenance = decisions.Maintenance,
            IsWanted = [.. groups.Select(decisions.IsWanted)],
            EnabledMemberCounts = [.. groups.Select(decisions.CountEnabledMembers)],
            IsManaged = [.. groups.Select(decisions.IsManaged)],
            Preferred = [.. groups.Select(decisions.PreferredNode)],
            Banned = [.. groups.Select(each => decisions.WordOn(each.Id).Banned)],
        };
    }

    /// <summary>
    /// Plans until the situation is stable, and modifies its table in place. The enumeration is lazy: each element is
    /// the situation after a round, and costs at most one plan.
    /// </summary>
    /// <param name="onPlanned">Receives each plan that has actions, before they are treated as done.</param>
    /// <param name="isRefused">Selects the steps that their node would refuse.</param>
    /// <param name="onOrphanStopped">Receives each orphan that is stopped.</param>
    internal static IEnumerable<Situation> RunRounds(
        Situation situation, Action<Situation, Plan> onPlanned, Predicate<PlannedAction>? isRefused = null,
        Action<Orphan>? onOrphanStopped = null)
    {
        Invariant.That(situation.Members.Contains(situation.Reported));

        // By group: the node that the latest plan chose for it. The rounds update this copy in place.
        var lastTargets = situation.LastTargets.ToArray();
        var plan = new Plan(situation.Configuration.Groups.Count);
        var scores = situation.PromotionScores?.Clone() as int?[,]
            ?? new int?[situation.Configuration.Resources.Count, situation.Configuration.Nodes.Count];

        // Begin with no action in progress. An orphan is a deleted resource that still runs.
        situation = situation with
        {
            Pending = new PendingAction?[situation.Pending.Count], LastTargets = lastTargets, PromotionScores = scores,
            IsRegrouping = false, Orphans = [.. situation.Orphans.Where(each => !each.IsBusy)],
        };
        // True while the last plan is still being followed, so that plan.Actions already has the next actions.
        var isOnSchedule = false;
        for (var round = 0; round < MaxRounds; round++)
        {
            // A coordinator keeps its schedule while all goes as planned. Do the same here, because a new plan may
            // break ties differently.
            if (!isOnSchedule || plan.Actions.Count == 0)
            {
                situation = situation with { Locks = PlacementLock.PredictLocks(situation) };
                Planner.Make(situation, plan);
            }

            for (var i = 0; i < lastTargets.Length; i++) lastTargets[i] = plan.Targets[i] ?? lastTargets[i];
            if (isRefused is not null) plan.Actions.RemoveAll(isRefused);
            var stoppedOrphans = PlanOrphanStops(situation, plan);

            // Hold back the actions that must wait for others under the order constraints of the previous revision.
            situation.PreviousOrder?.RemoveWaitingActions(plan.Actions, isStopping: static _ => false);
            if (plan.Actions.Count == 0 && stoppedOrphans.Length == 0) break;

            // Holding actions back costs extra rounds, so stop doing that once half of the rounds are used.
            if (round < MaxRounds / 2) HoldBackActions(situation, plan.Actions);
            if (onOrphanStopped is not null) Array.ForEach(stoppedOrphans, onOrphanStopped);
            if (plan.Actions.Count > 0) onPlanned(situation, plan);

            var completedActions = plan.Actions.ToArray();
            foreach (var step in completedActions)
            {
                CompleteAction(situation.Table, step.Node, step.Resource, step.Action);
                AssumePromotionScore(situation.Configuration, scores, step);
                if (step.Action == AgentAction.Promote) situation = AdvanceDatabaseRestart(situation, step.Resource);
            }

            // TryAdvance marks the steps as done in the schedule. Orphans are not scheduled, so they need a new plan.
            isOnSchedule = situation.Orphans.Count == 0 && plan.Executor?.TryAdvance(completedActions) == true;
            if (stoppedOrphans.Length > 0)
                situation = situation with { Orphans = [.. situation.Orphans.Except(stoppedOrphans)] };
            yield return situation;
        }

        yield return situation;
    }

    /// <summary>
    /// Holds back the steps that wait for an orphan (a deleted resource that still runs), as the coordinator does.
    /// </summary>
    /// <returns>The orphans whose stop is due.</returns>
    private static Orphan[] PlanOrphanStops(in Situation situation, Plan plan)
    {
        if (situation.Orphans.Count == 0 || plan.Executor is null) return [];
        var orphanPlanner = new OrphanStopPlanner(situation, plan);
        orphanPlanner.RemoveStepsWaitingForOrphans();
        orphanPlanner.BreakCycle();
        return [.. orphanPlanner.GetDueOrphans()];
    }

    /// <summary>Removes the due actions that would end later than the others, where that changes the plan.</summary>
    private static void HoldBackActions(in Situation situation, List<PlannedAction> actions)
    {
        DelayStartsDuringUniqueStops(situation.Configuration, actions);
        ApplyBatchLimit(situation, actions);
    }

    /// <summary>
    /// Assumes that the starts of other resources take longer than the stops of a unique clone's instances. Each such
    /// stop leads to a new plan, which goes on with a restart only while the start that causes it is still under way.
    /// The forecast must list all that may stop (scenario <c>a-dry-run-lists-the-whole-restart-of-a-bundle</c>).
    /// </summary>
    private static void DelayStartsDuringUniqueStops(ClusterConfiguration configuration, List<PlannedAction> actions)
    {
        if (!actions.Exists(each => each.Action == AgentAction.Stop && IsUnique(each))) return;
        actions.RemoveAll(each => each.Action is AgentAction.Start or AgentAction.Promote && !IsUnique(each));

        bool IsUnique(PlannedAction action) => configuration.Resources[action.Resource].Instance is not null;
    }

    /// <summary>
    /// Applies <c>batch-limit</c> (zero for none), but only if an instance of a unique clone is involved. Elsewhere the
    /// limit affects only the timing, and would just cost extra rounds. For a unique clone it changes the actions:
    /// while instance A is stopping, the planner starts a stopped instance B in its place. If the limit delays that
    /// start until A has stopped, A is started again instead.
    /// </summary>
    private static void ApplyBatchLimit(in Situation situation, List<PlannedAction> actions)
    {
        var limit = situation.Configuration.Properties.BatchLimit;
        var resources = situation.Configuration.Resources;
        if (limit == 0 || actions.Count <= limit) return;
        var involvesUniqueClone = actions.Exists(each => resources[each.Resource].Instance is not null);
        if (!involvesUniqueClone) return;
        var batch =
            new ActionLimits(situation.Configuration, situation.Table).PrioritizeStops(actions).GetRange(0, limit);
        actions.RemoveAll(each => !batch.Contains(each));
    }

    /// <summary>
    /// Assumes a promotion score for an instance that was started or demoted, since only its agent knows the real one.
    /// It gets the score of the weakest promotable instance. A negative score, which is a refusal, is kept.
    /// </summary>
    private static void AssumePromotionScore(
        ClusterConfiguration configuration, int?[,] scores, PlannedAction completedAction)
    {
        var resource = configuration.Resources[completedAction.Resource];
        var nodeIndex = completedAction.Node.Index;
        if (!resource.IsPromotable || completedAction.Action is not (AgentAction.Start or AgentAction.Demote)) return;
        // The scores of this resource on all nodes and, for a unique clone, those of its sibling instances.
        var peerScores = from peer in configuration.Resources
            where peer.Index == resource.Index
                || (resource.Instance is { Owner.Id: var id } && peer.Instance?.Owner.Id == id)
            from peerNodeIndex in Enumerable.Range(0, configuration.Nodes.Count)
            select scores[peer.Index, peerNodeIndex];
        if (scores[resource.Index, nodeIndex] is < 0) return;
        scores[resource.Index, nodeIndex] = peerScores.Where(score => score > 0).Min() ?? 1;
    }

    /// <summary>
    /// Advances a database's rolling restart after a promotion. The stage <c>Switching</c>, in which the primary role
    /// moves to another copy, ends with that promotion. In the next stage, <c>Following</c>, the restart waits for the
    /// standbys.
    /// </summary>
    private static Situation AdvanceDatabaseRestart(in Situation situation, int resource)
    {
        if (situation.Databases?[resource] is not { Record.Procedure.Stage: DatabaseStage.Switching } state)
            return situation;
        var databases = situation.Databases.ToArray();
        databases[resource] = state with { Record = state.Record.WithStage(DatabaseStage.Following) };
        return situation with { Databases = databases };
    }

    /// <summary>Returns a copy of the table in which all actions in progress have succeeded.</summary>
    internal static ResourceTable CompletePendingActions(in Situation situation)
    {
        var table = new ResourceTable(situation.Configuration);
        var resourceCount = situation.Configuration.Resources.Count;
        Invariant.That(situation.Pending.Count >= resourceCount);
        foreach (var node in situation.Members)
        for (var i = 0; i < resourceCount; i++)
        {
            var status = situation.Table[node, i];
            // Complete what the node reports as in progress. A failed primary is still failed after its demotion.
            var settled = status is { IsFailedPrimary: true, State: ResourceState.Demoting }
                ? GetStatusAfterSuccess(status, AgentAction.Demote)
                : status with { State = GetStateAfterTransition(status.State) };
            table.Set(node, i, settled);
        }

        // Complete the actions that were sent. Pending has an equal number of consecutive slots for each resource.
        for (var i = 0; i < situation.Pending.Count; i++)
        {
            if (situation.Pending[i] is not { } pending) continue;
            var slotsPerResource = situation.Pending.Count / resourceCount;
            CompleteAction(table, pending.Node, i / slotsPerResource, pending.Action);
        }

        return table;
    }

    private static ResourceState GetStateAfterTransition(ResourceState state) => state switch
    {
        ResourceState.Starting or ResourceState.Demoting => ResourceState.Started,
        ResourceState.Stopping => ResourceState.Stopped,
        ResourceState.Promoting => ResourceState.Promoted,
        ResourceState.Departing => ResourceState.Departed,
        _ => state,
    };

    private static void ClearFailures(ResourceTable table, int resource, NodeSet nodes)
    {
        foreach (var node in nodes)
            table.Set(
                node, resource,
                table[node, resource] with { FailCount = 0, Ban = ResourceBan.None, Demands = OnFail.Ignore });
        Invariant.That(table.FailedOn(resource).IsEmpty);
    }

    private static void CompleteAction(ResourceTable table, NodeId node, int resource, AgentAction action) =>
        table.Set(node, resource, GetStatusAfterSuccess(table[node, resource], action));

    /// <summary>Returns the status that an instance has once the action has succeeded.</summary>
    internal static ResourceStatus GetStatusAfterSuccess(ResourceStatus status, AgentAction action)
    {
        var state = action switch
        {
            AgentAction.Demote when status.IsFailedPrimary || status.State == ResourceState.Failed =>
                ResourceState.Failed,
            AgentAction.Start or AgentAction.Demote or AgentAction.MigrateFrom => ResourceState.Started,
            // The only monitor that is planned is a probe, which is assumed to find the resource stopped.
            AgentAction.Stop or AgentAction.Monitor => ResourceState.Stopped,
            AgentAction.Expect => ResourceState.Expected,
            AgentAction.MigrateTo => ResourceState.Departed,
            AgentAction.Promote => ResourceState.Promoted,
            _ => status.State,
        };
        return status with
        {
            State = state, Demands = AgentVerdict.GetRemainingRecovery(action, status.Demands),
            // Any action except a notification ends the promoted role of a failed primary.
            IsFailedPrimary = status.IsFailedPrimary && action == AgentAction.Notify,
        };
    }
}
