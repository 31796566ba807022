using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Enforces the implicit orders around the promoted role, which no constraint states (paper 4.4.5) and which Pacemaker
/// keeps too. For example, a promotion waits for the planned stops of its clone.
/// </summary>
/// <remarks>
/// <para>
/// Constraints can demand the opposite order, so these waits could deadlock. They are therefore applied in two passes:
/// </para>
/// <list type="number">
/// <item>The first pass removes the steps that must always wait.</item>
/// <item>
/// The second pass gives each remaining step a wait rank, by what it waits for. It removes a waiting step only if
/// something may still end the wait: a step of a related resource that is under way, or that has a lower rank. So if
/// all steps wait for each other, those of the lowest rank go ahead.
/// </item>
/// </list>
/// <para>
/// Resources are related, or in one component, if constraints connect them.
/// </para>
/// <para>
/// A primary is a promoted instance, and a replica an unpromoted one. A rival is a resource or role that is
/// anti-colocated with another. A <see cref="StopStep"/> identifies a role here: a demotion stands for the promoted
/// role, and a stop for any role. An open step is one that the schedule contains and that is not done yet;
/// <see cref="StepTracker"/> lists those.
/// </para>
/// </remarks>
internal sealed class PromotionOrder(SchedulerModel model, StepTracker steps, Plan plan)
{
    // The ranks that GetWaitRank returns.
    private const int NoWaitRank = 0;
    private const int PrimaryWaitRank = 1;
    private const int StopWaitRank = 2;

    private Situation _situation;

    /// <summary>Removes the steps that must wait from the plan's actions, which would otherwise be sent now.</summary>
    /// <param name="hasDeferredSteps">
    /// Whether steps are missing from the actions: starts that wait for probes, or a backlog.
    /// </param>
    public void RemoveWaitingActions(in Situation situation, bool hasDeferredSteps)
    {
        var actions = plan.Actions;
        _situation = situation;
        // A promotion may have to wait for a stop that is not among the actions. Either that stop is deferred, or its
        // node awaits fencing. Such a node is sent no stop; its instance ends when the node is powered off.
        var nodesAwaitingFencing = plan.Fence | (plan.NotKnownOff - plan.SparedNodes);
        var mayAwaitUnsentStop = hasDeferredSteps || !nodesAwaitingFencing.IsEmpty;
        for (var i = actions.Count - 1; i >= 0; i--)
            if (MustAlwaysWait(actions[i], mayAwaitUnsentStop))
                actions.RemoveAt(i);

        // Second pass. Only the steps that the first pass has left count as progress. Otherwise a stop could wait for
        // the promotion that waits for it (scenario `a-promotion-and-its-rival-do-not-wait-for-each-other`).
        for (var i = actions.Count - 1; i >= 0; i--)
        {
            var rank = GetWaitRank(actions[i]);
            if (rank > NoWaitRank && HasRelatedProgress(actions[i].Resource, rank)) actions.RemoveAt(i);
        }
    }

    /// <summary>Whether the step must wait even if no other step makes progress.</summary>
    private bool MustAlwaysWait(PlannedAction step, bool mayAwaitUnsentStop)
    {
        if (WaitsForPrimaryShutdown(step) || HasActiveRival(step)) return true;
        if (mayAwaitUnsentStop && WaitsForStop(step)) return true;
        // A replica keeps running until the primary on a node to be fenced is off.
        return GetPrecedingDemotions(step).Overlaps(plan.Fence);
    }

    /// <summary>
    /// Classifies what the step waits for: nothing, the choice or demotion of a primary, or (for a promotion) a stop or
    /// restart. If all steps wait, those of the lowest rank go first.
    /// </summary>
    private int GetWaitRank(in PlannedAction step)
    {
        if (WaitsForStop(step) || WaitsForRestart(step)) return StopWaitRank;
        if (WaitsForPrimaryChoice(step) || !GetPrecedingDemotions(step).IsEmpty) return PrimaryWaitRank;
        return NoWaitRank;
    }

    /// <summary>
    /// Whether a step that moves a running resource away, to make room for a primary, must wait until the choice of
    /// that primary is final. An instance has no promotion score until it has started. So while instances are still
    /// starting, another one may yet be chosen, and the resource would have moved for nothing
    /// (scenario <c>a-resource-does-not-yield-to-a-primary-that-is-not-chosen-yet</c>).
    /// </summary>
    private bool WaitsForPrimaryChoice(in PlannedAction step)
    {
        if (step.Action is not (AgentAction.Stop or AgentAction.Expect)) return false;
        // Expect begins a live migration on its target, so the node being vacated is the peer.
        var node = step.Action == AgentAction.Expect ? step.Peer ?? step.Node : step.Node;
        if (_situation.Table[node, step.Resource].State != ResourceState.Started) return false;
        var makesRoomForRival = false;
        foreach (var rival in model.RivalsByResource[step.Resource])
            makesRoomForRival |= steps.HasOpenStep(AgentAction.Start, rival, node);
        foreach (var rival in model.RoleRivals[new StopStep(step.Resource, IsDemotion: false).Index])
            makesRoomForRival |= steps.HasOpenStep(AgentAction.Promote, rival.Resource, node);
        if (!makesRoomForRival) return false;

        // The choice is open while a clone that is to be promoted here still has instances to start elsewhere.
        foreach (var group in model.GroupsByComponent[model.ComponentByResource[step.Resource]])
        {
            if (!steps.HasOpenStep(AgentAction.Promote, group.Members[0].Index, node)) continue;
            var otherStartingNodes = steps.GetNodesAwaiting(AgentAction.Start, group.Members[^1].Index) - node;
            if (!otherStartingNodes.IsEmpty) return true;
        }
        return false;
    }

    /// <summary>
    /// If the step stops a replica, returns the nodes whose demotion must come first. The resources that use the
    /// primary may still write, and those writes need the synchronous replicas. On a member that is to be fenced, the
    /// writes continue until it is off (scenario <c>replicas-outlast-a-primary-that-is-to-be-fenced</c>).
    /// </summary>
    private NodeSet GetPrecedingDemotions(in PlannedAction step) => StopsReplica(step)
        ? steps.GetNodesAwaiting(AgentAction.Demote, model.GroupOf(step.Resource).Members[0].Index) - step.Node
        : NodeSet.Empty;

    /// <summary>
    /// Whether a replica's stop waits during a cluster shutdown. It waits while the primary's node has not yet reported
    /// that it leaves, because until then no demotion is planned that the stop could wait for.
    /// </summary>
    private bool WaitsForPrimaryShutdown(in PlannedAction step)
    {
        if (!_situation.IsShuttingDown || !StopsReplica(step)) return false;
        var primariesNotYetLeaving = _situation.Table.In(step.Resource, ResourceState.Promoted) - _situation.Leaving;
        return !primariesNotYetLeaving.IsEmpty;
    }

    private bool StopsReplica(in PlannedAction step) => step.Action == AgentAction.Stop
        && model.GroupOf(step.Resource).IsPromotable
        && _situation.Table[step.Node, step.Resource].State == ResourceState.Started;

    /// <summary>
    /// Whether an anti-colocated resource or role is still active on the step's node, and must end first. Placement may
    /// have counted on an end that cannot happen, as after a failed stop, so this wait is unconditional.
    /// </summary>
    private bool HasActiveRival(PlannedAction step) => GetRivals(step).Any(rival => MayBeActive(rival, step.Node));

    private bool MayBeActive(StopStep rival, NodeId node)
    {
        var status = _situation.Table[node, rival.Resource];
        if (!rival.IsDemotion) return status.State != ResourceState.Stopped;
        return status.State.MayBePromoted() || status.IsFailedPrimary || status.State == ResourceState.Unknown;
    }

    /// <summary>Returns the roles that must not share a node with the role that the step begins, if any.</summary>
    private IEnumerable<StopStep> GetRivals(PlannedAction step) =>
        step.Action is AgentAction.Start or AgentAction.Promote or AgentAction.Expect
            ? model.RoleRivals[new StopStep(step.Resource, step.Action == AgentAction.Promote).Index]
            : [];

    /// <summary>
    /// Whether a promotion waits for another instance to restart. An instance has no promotion score until it runs
    /// again, so a replica would take over from a primary that is being restarted. The promotion waits in two cases:
    /// <list type="bullet">
    /// <item>The restarting primary is a database that has not failed.</item>
    /// <item>A related, unmanaged resource runs on the restarting node. That resource could not follow the role, and
    /// would lose its file system (scenario <c>a-primary-is-recovered-beside-its-unmanaged-user</c>).</item>
    /// </list>
    /// </summary>
    private bool WaitsForRestart(in PlannedAction step)
    {
        if (step.Action != AgentAction.Promote) return false;
        var restartingNodes = NodeSet.Empty;
        foreach (var member in model.GroupOf(step.Resource).Members)
            foreach (var node in steps.GetNodesAwaiting(AgentAction.Start, member.Index) - step.Node)
                // Do not wait for an instance whose start has failed, as it would be retried for ever.
                if (_situation.Table[node, member.Index].Failed?.Action != AgentAction.Start)
                    restartingNodes += node;
        if (ContainsHealthyPrimary(restartingNodes, step.Resource)) return true;
        if (restartingNodes.IsEmpty) return false;
        // HomesOf returns the nodes on which a group runs, or is promoted.
        foreach (var other in model.GroupsByComponent[model.ComponentByResource[step.Resource]])
            if (!_situation.IsManaged[other.Index] && _situation.HomesOf(other).Overlaps(restartingNodes))
                return true;
        return false;
    }

    /// <summary>
    /// Whether the database's last primary is among the nodes and has not failed. It keeps its role through a restart,
    /// or the role would go to whichever copies start first
    /// (scenario <c>a-database-that-is-restarted-keeps-its-primary</c>). A failover does not wait for a failed primary.
    /// </summary>
    private bool ContainsHealthyPrimary(NodeSet nodes, int resource) =>
        _situation.Databases?[resource] is { Record: { IsElecting: false, Primary.Node: var lastPrimary } }
        && nodes.Contains(lastPrimary) && _situation.Table[lastPrimary, resource].FailCount == 0;

    /// <summary>
    /// Whether the step is a promotion that waits for the planned stops of its clone. The demotion of some databases
    /// only records the role, so the old and the new primary would both accept writes
    /// (scenario <c>a-promotion-waits-until-the-former-primary-has-stopped</c>). A stop that is under way, or has
    /// failed on a node to be fenced, is still in the schedule.
    /// </summary>
    private bool WaitsForStop(in PlannedAction step)
    {
        if (step.Action != AgentAction.Promote) return false;
        var group = model.GroupOf(step.Resource);
        Invariant.That(group.IsPromotable);
        // Each instance of a globally unique clone is a group of its own, so all of those groups are checked.
        foreach (var instance in group.Instance is null ? [group] : group.SiblingsIn(model.Groups))
        foreach (var member in instance.Members)
            if (!steps.GetNodesAwaiting(AgentAction.Stop, member.Index).IsEmpty)
                return true;
        return false;
    }

    /// <summary>
    /// Whether something is going on that may end a wait of that rank. That is so if a related resource:
    /// <list type="bullet">
    /// <item>has a planned action with a lower wait rank;</item>
    /// <item>waits for its placement lock to be written;</item>
    /// <item>has an action under way; or</item>
    /// <item>is being probed, which counts only for <see cref="PrimaryWaitRank"/>.</item>
    /// </list>
    /// </summary>
    private bool HasRelatedProgress(int resource, int rank)
    {
        var component = model.ComponentByResource[resource];
        foreach (var other in plan.Actions)
            if (model.ComponentByResource[other.Resource] == component && GetWaitRank(other) < rank)
                return true;
        foreach (var group in model.GroupsByComponent[component])
        {
            if (PlacementLock.MustWaitForLock(group, _situation)) return true;
            foreach (var member in group.Members)
            foreach (var node in _situation.Members)
                if (_situation.UnderWay(member.Index, node) is not null
                    || (rank == PrimaryWaitRank && _situation.Table[node, member.Index].IsBeingProbed))
                    return true;
        }

        return false;
    }
}
