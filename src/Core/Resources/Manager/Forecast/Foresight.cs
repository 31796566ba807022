using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Simulates the planner, for example after an operator's command. It makes one plan after another, and treats each
/// step as done as soon as it is planned. No action is sent.
/// </summary>
internal static class Foresight
{
    /// <summary>The limit on rounds. More would mean that the planner is in a cycle.</summary>
    private const int MaxRounds = 1000;

    /// <summary>
    /// Returns the situation just after a command such as a restart or a cleanup. Modifies the table in place.
    /// </summary>
    public static Situation After(OperatorActionKind command, string subject, in Situation now)
    {
        if (command.Subject != OperatorSubject.Resource) return now;
        var groups = now.Configuration.Groups;
        var table = now.Table;
        var bans = now.FailedBefore?.ToArray();
        var forgets = command.Action is OperatorAction.Cleanup or OperatorAction.Refresh;
        foreach (var resource in command.ResourcesOf(subject, now.Configuration).Select(each => each.Index))
        {
            if (command.Action == OperatorAction.Restart)
                foreach (var each in table.RunningOn(resource))
                    table.Set(each, resource, table[each, resource] with { Demands = OnFail.Restart });
            if (!forgets) continue;
            ForgetFailures(table, resource, now.Members);
            if (bans is not null) bans[resource] = NodeSet.Empty;
        }

        return now with
        {
            Locks = forgets ? [.. now.Locks.Where(held => !groups[held.Group].Has(subject))] : now.Locks,
            FailedBefore = bans,
        };
    }

    /// <summary>
    /// Returns the situation with the operators' decisions (standby, moves, bans and so on) in force.
    /// </summary>
    public static Situation Under(OperatorState decided, in Situation now)
    {
        var groups = now.Configuration.Groups;
        return now with
        {
            Standby = decided.Emptied, Locked = decided.Locked, Maintenance = decided.Maintenance,
            IsWanted = [.. groups.Select(decided.IsWanted)],
            EnabledMembers = [.. groups.Select(decided.EnabledMembers)],
            IsManaged = [.. groups.Select(decided.IsManaged)],
            Preferred = [.. groups.Select(decided.PreferredNode)],
            Banned = [.. groups.Select(each => decided.WordOn(each.Id).Banned)],
        };
    }

    /// <summary>
    /// Plans until the situation is stable, and modifies its table in place. The enumeration is lazy: each element is
    /// the situation after a round, and costs at most one plan.
    /// </summary>
    /// <param name="onOrdered">Receives each plan that has actions, before they are treated as done.</param>
    /// <param name="isRefused">Selects the steps that their node would refuse.</param>
    internal static IEnumerable<Situation> Rounds(
        Situation next, Action<Situation, Plan> onOrdered, Predicate<PlannedAction>? isRefused = null)
    {
        Invariant.That(next.Members.Contains(next.Reported));
        var places = next.LastTargets.ToArray();
        var plan = new Plan(next.Configuration.Groups.Count);
        var scores = next.PromotionScores?.Clone() as int?[,]
            ?? new int?[next.Configuration.Resources.Count, next.Configuration.Nodes.Count];
        next = next with
        {
            Pending = new PendingAction?[next.Pending.Count], LastTargets = places, PromotionScores = scores,
            IsRegrouping = false, Orphans = [.. next.Orphans.Where(each => !each.IsBusy)],
        };
        var isOnSchedule = false;
        for (var round = 0; round < MaxRounds; round++)
        {
            // A coordinator keeps its schedule while all goes as planned, and a new one may break ties differently.
            if (!isOnSchedule || plan.Actions.Count == 0)
            {
                next = next with { Locks = PlacementLock.Foresee(next) };
                Planner.Make(next, plan);
            }

            for (var i = 0; i < places.Length; i++) places[i] = plan.Targets[i] ?? places[i];
            if (isRefused is not null) plan.Actions.RemoveAll(isRefused);
            var endedOrphans = EndOrphans(next, plan);
            next.PreviousOrder?.Delay(plan.Actions, isEnding: static _ => false);
            if (plan.Actions.Count == 0 && endedOrphans.Length == 0) break;
            // The batch limit costs extra rounds, so it is applied only while many rounds are left.
            if (round < MaxRounds / 2) KeepBatch(next, plan.Actions);
            if (plan.Actions.Count > 0) onOrdered(next, plan);
            var done = plan.Actions.ToArray();
            foreach (var step in done)
            {
                Finish(next.Table, step.Node, step.Resource, step.Action);
                SupposeScore(next.Configuration, scores, step);
                if (step.Action == AgentAction.Promote) next = AfterElection(next, step.Resource);
            }

            isOnSchedule = next.Orphans.Count == 0 && plan.Scheduled?.TryAdvance(done) == true;
            if (endedOrphans.Length > 0) next = next with { Orphans = [.. next.Orphans.Except(endedOrphans)] };
            yield return next;
        }

        yield return next;
    }

    /// <summary>
    /// Holds back the steps that wait for an orphan (a deleted resource that still runs), as the coordinator does.
    /// </summary>
    /// <returns>The orphans whose stop is due.</returns>
    private static Orphan[] EndOrphans(in Situation now, Plan plan)
    {
        if (now.Orphans.Count == 0 || plan.Scheduled is null) return [];
        var orphans = new OrphanPlan(now, plan);
        orphans.HoldSteps();
        orphans.BreakCycle();
        return [.. orphans.Due()];
    }

    /// <summary>
    /// Applies <c>batch-limit</c> if a unique clone is involved. A stopped instance replaces one that is still
    /// stopping, unless the limit delays its start until that one is free. In other cases the limit affects only the
    /// timing, and applying it would cost extra rounds.
    /// </summary>
    private static void KeepBatch(in Situation now, List<PlannedAction> due)
    {
        var limit = now.Configuration.Properties.BatchLimit;
        var resources = now.Configuration.Resources;
        if (limit == 0 || due.Count <= limit) return;
        if (due.TrueForAll(each => resources[each.Resource].Instance is null)) return;
        var batch = new ActionLimits(now.Configuration, now.Table).InTurn(due).GetRange(0, limit);
        due.RemoveAll(each => !batch.Contains(each));
    }

    /// <summary>
    /// Assumes a promotion score for an instance that was started or demoted, since only its agent knows the real one.
    /// It gets the score of the weakest promotable instance. A negative score, which is a refusal, is kept.
    /// </summary>
    private static void SupposeScore(ClusterConfiguration configuration, int?[,] scores, PlannedAction done)
    {
        var own = configuration.Resources[done.Resource];
        var node = done.Node.Index;
        if (!own.IsPromotable || done.Action is not (AgentAction.Start or AgentAction.Demote)) return;
        var known = from peer in configuration.Resources
            where peer.Index == own.Index || (own.Instance is { Owner.Id: var id } && peer.Instance?.Owner.Id == id)
            from place in Enumerable.Range(0, configuration.Nodes.Count)
            select scores[peer.Index, place];
        if (scores[own.Index, node] is < 0) return;
        scores[own.Index, node] = known.Where(score => score > 0).Min() ?? 1;
    }

    /// <summary>
    /// Advances a database restart after a promotion: the election ends the stage in which the primary must step down.
    /// </summary>
    private static Situation AfterElection(in Situation now, int resource)
    {
        if (now.Databases?[resource] is not { Record.Procedure.Stage: DatabaseStage.Switching } state) return now;
        var all = now.Databases.ToArray();
        all[resource] = state with { Record = state.Record.In(DatabaseStage.Following) };
        return now with { Databases = all };
    }

    /// <summary>Returns a copy of the table in which all actions in progress have succeeded.</summary>
    internal static ResourceTable Settled(in Situation now)
    {
        var table = new ResourceTable(now.Configuration);
        var resources = now.Configuration.Resources.Count;
        Invariant.That(now.Pending.Count >= resources);
        foreach (var node in now.Members)
        for (var i = 0; i < resources; i++)
        {
            var status = now.Table[node, i];
            var settled = status is { IsFailedPrimary: true, State: ResourceState.Demoting }
                ? AfterSuccess(status, AgentAction.Demote)
                : status with { State = AfterChange(status.State) };
            table.Set(node, i, settled);
        }

        // Pending has an equal number of consecutive slots for each resource.
        for (var i = 0; i < now.Pending.Count; i++)
        {
            if (now.Pending[i] is not { } ordered) continue;
            var slotsPerResource = now.Pending.Count / resources;
            Finish(table, ordered.Node, i / slotsPerResource, ordered.Action);
        }

        return table;
    }

    private static ResourceState AfterChange(ResourceState state) => state switch
    {
        ResourceState.Starting or ResourceState.Demoting => ResourceState.Started,
        ResourceState.Stopping => ResourceState.Stopped,
        ResourceState.Promoting => ResourceState.Promoted,
        ResourceState.Departing => ResourceState.Departed,
        _ => state,
    };

    private static void ForgetFailures(ResourceTable table, int resource, NodeSet nodes)
    {
        foreach (var node in nodes)
            table.Set(
                node, resource,
                table[node, resource] with { FailCount = 0, Ban = ResourceBan.None, Demands = OnFail.Ignore });
        Invariant.That(table.FailedOn(resource).IsEmpty);
    }

    private static void Finish(ResourceTable table, NodeId node, int resource, AgentAction action) =>
        table.Set(node, resource, AfterSuccess(table[node, resource], action));

    /// <summary>Returns the status that an instance has once the action has succeeded.</summary>
    internal static ResourceStatus AfterSuccess(ResourceStatus status, AgentAction action)
    {
        var state = action switch
        {
            AgentAction.Demote when status.IsFailedPrimary || status.State == ResourceState.Failed =>
                ResourceState.Failed,
            AgentAction.Start or AgentAction.Demote or AgentAction.MigrateFrom => ResourceState.Started,
            AgentAction.Stop or AgentAction.Monitor => ResourceState.Stopped,
            AgentAction.Expect => ResourceState.Expected,
            AgentAction.MigrateTo => ResourceState.Departed,
            AgentAction.Promote => ResourceState.Promoted,
            _ => status.State,
        };
        return status with
        {
            State = state, Demands = AgentVerdict.DemandAfter(action, status.Demands),
            IsFailedPrimary = status.IsFailedPrimary && action == AgentAction.Notify,
        };
    }
}
