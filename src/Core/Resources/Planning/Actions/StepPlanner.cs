using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Creates the steps of each primitive, by its present and its wanted role and node. Steps of a resource that stays as
/// it is are created too: another resource may require its restart.
/// </summary>
internal sealed class StepPlanner(ClusterState state, ActionGraph graph, FencingSteps fencing)
{
    public ResourceSteps Plan(Instance instance)
    {
        Invariant.That(instance.Phase == PlacingPhase.Placed);
        var steps = new ResourceSteps(instance);
        if (!Placement.IsManaged(instance)) LeaveAlone(instance, steps);
        else PlanManaged(instance, steps);
        steps.Check();
        return steps;
    }

    /// <summary>
    /// Creates fixed steps for an unmanaged resource. The cluster does not act on it, and its dependents see its
    /// current state.
    /// </summary>
    private void LeaveAlone(Instance instance, ResourceSteps steps)
    {
        steps.Start = graph.Add(AgentAction.Start, instance, steps.Node, isRequired: false);
        steps.Promote = graph.Add(AgentAction.Promote, instance, steps.Node, isRequired: false);
        steps.Start.IsFixed = steps.Promote.IsFixed = true;
        if (instance.RunningOn is not [{ IsOnline: true, IsPending: false }, ..])
            graph.Forbid(steps.Start, "unmanaged");
        if (instance.IsBlocked) graph.Forbid(steps.Start, "a failure blocks " + instance.Id);
        if (instance.IsFrozen) graph.Forbid(steps.Start, "a ticket was lost");
        if (instance is not { Role: Role.Promoted, RunningOn: [{ IsOnline: true }, ..] }
            || ((instance.IsOrphan || instance.IsFrozen) && state.Has(Quirk.FrozenIsNoCompany)))
            graph.Forbid(steps.Promote, "unmanaged");
        if (instance.Target is not null && Refusal(instance, stays: true) is { } refusal)
            graph.Forbid(steps.Start, refusal);
        // A group stops from its last member backwards, and never past a member that must keep running.
        var holdsGroup = instance.Parent is { Kind: ResourceKind.Group };
        var holdsAll = instance.IsBlocked || instance.IsFrozen;
        if (!holdsAll && !holdsGroup) return;
        foreach (var node in instance.RunningOn)
        {
            var stop = graph.Add(AgentAction.Stop, instance, node, isRequired: false);
            graph.Forbid(stop, instance.IsBlocked ? "a failure blocks " + instance.Id : "unmanaged");
            if (holdsAll) steps.Stops = [.. steps.Stops, stop];
            else steps.Stays = [.. steps.Stays, stop];
        }
    }

    private void PlanManaged(Instance instance, ResourceSteps steps)
    {
        var target = instance.Target;
        var stays = target is not null && instance.RunningOn.Contains(target);
        // Fencing stops what runs on a lost node. Pacemaker still counts it as a second copy.
        var ignoresLost = state.Options.FencingEnabled
            && !(state.Has(Quirk.DoubtfulCopyRestarts) && instance is { NeedsFencing: true, RemoteNode: null });
        foreach (var node in instance.RunningOn)
            stays &= node == target || (node.IsUnclean && ignoresLost);
        var change = stays ? instance.Change : Change.None;
        var isBroken = (instance.IsFailed && !instance.RecoversByDemotion) || instance.MustRestart
            || change == Change.Restart || (instance.IsOnlyInferred && state.Has(Quirk.DoubtfulCopyRestarts))
            || (instance.Role == Role.Promoted && instance.EnclosingClone is not { Clone.IsPromotable: true });
        steps.Reloads = change == Change.Reload;
        var leaves = instance.IsActive && (!stays || isBroken);
        var reason = change == Change.Restart ? "resource definition change"
            : isBroken ? "failed" : target is null ? "node availability" : "";
        foreach (var node in instance.RunningOn)
            AddStop(instance, node, leaves || instance.Leftovers.Contains(node), reason, steps);
        foreach (var node in instance.Leftovers) AddStop(instance, node, isRequired: true, reason, steps);
        AddStart(instance, leaves || !instance.IsActive || instance.IsStarting, stays, steps);
        if (steps.Start is { } arrival && MigrationSteps.IsPossible(instance)
            && !(state.Has(Quirk.LeftoverPreventsMigration) && instance.Leftovers is [_, ..]))
            arrival.IsMigration = true;
        AddPromotion(instance, leaves, stays, steps);
        if (steps.Start is not { } start) return;
        if (!stays && !isBroken && instance.Meta["multiple-active"] == "stop_unexpected"
            && steps.StopOn(target) is { } kept) kept.IsPseudo = start.IsPseudo = true;
        foreach (var stop in steps.Stops)
        {
            if (instance.Leftovers.Contains(stop.Node ?? throw new InvalidOperationException())) continue;
            // A start that was begun but not confirmed is begun again; that is no restart.
            ClusterAction.Connect(stop, start, !stays ? Link.NeedsFirst
                : stop.Node != target ? Link.NeedsFirstToAct
                : instance.IsStarting ? Link.NeedsFirst | Link.RequiresThen
                : Link.NeedsFirstToAct | Link.RequiresFirst | Link.RequiresThen);
            if (stays && stop.Node == target) start.Undo = stop;
        }
    }

    private void AddStop(Instance instance, Node node, bool isRequired, string reason, ResourceSteps steps)
    {
        var stop = graph.Add(AgentAction.Stop, instance, node, isRequired, reason);
        fencing.ReplaceStop(stop, node);
        var isJoining = node is { IsPending: true, IsUnclean: false };
        if (isJoining) graph.Forbid(stop, "the node is still joining");
        steps.Stops = [.. steps.Stops, stop];
        if (state.Has(Quirk.DemotesEveryCopy) ? instance.Role != Role.Promoted : !instance.PromotedOn.Contains(node))
            return;
        var demote = graph.Add(AgentAction.Demote, instance, node, isRequired, reason);
        if (isJoining) graph.Forbid(demote, "the node is still joining");
        fencing.ReplaceStop(demote, node);
        ClusterAction.Connect(demote, stop, Link.RequiresFirst | Link.NeedsFirst);
        steps.Demotes = [.. steps.Demotes, demote];
    }

    private void AddStart(Instance instance, bool isRequired, bool stays, ResourceSteps steps)
    {
        var start = graph.Add(AgentAction.Start, instance, instance.Target, isRequired && instance.Target is not null);
        steps.Start = start;
        if (instance.Target is null) graph.Forbid(start, "no node for " + instance.Id);
        else if (Refusal(instance, stays) is { } refusal) graph.Forbid(start, refusal);
        else fencing.DelayStart(start, instance);
    }

    /// <summary>
    /// Returns why the lack of quorum forbids a start, or null. A partition without quorum starts nothing that another
    /// partition may run.
    /// </summary>
    private string? Refusal(Instance instance, bool stays)
    {
        Invariant.That(instance.Target is not null);
        if (state.HasQuorum || instance.Meta["requires"] == "nothing") return null;
        return state.Options.QuorumPolicy switch
        {
            QuorumPolicy.Ignore => null,
            QuorumPolicy.Freeze when stays || instance.IsActive => null,
            QuorumPolicy.Freeze => "quorum freeze",
            QuorumPolicy.Demote when instance is { IsActive: true, EnclosingClone.Clone.IsPromotable: true } => null,
            _ => "no quorum",
        };
    }

    private void AddPromotion(Instance instance, bool leaves, bool stays, ResourceSteps steps)
    {
        if (instance.EnclosingClone is not { Clone.IsPromotable: true }) return;
        var isWanted = instance.NextRole == Role.Promoted;
        var isThere = stays && instance.Role == Role.Promoted;
        var promote = graph.Add(AgentAction.Promote, instance, instance.Target, isWanted && (leaves || !isThere));
        steps.Promote = promote;
        var mayKeepRole = isThere || (state.Has(Quirk.RoleMovesWithInstance) && instance.Role == Role.Promoted);
        if (!isWanted) graph.Forbid(promote, "not to be promoted");
        else if (!state.HasQuorum && instance.Meta["requires"] != "nothing"
            && !(mayKeepRole && state.Options.QuorumPolicy == QuorumPolicy.Freeze)
            && state.Options.QuorumPolicy != QuorumPolicy.Ignore) graph.Forbid(promote, "no quorum");
        if (steps.Start is { } start && isWanted)
            ClusterAction.Connect(start, promote, Link.RequiresThen | Link.NeedsFirst);
        fencing.DelayPromotion(promote);
        foreach (var demote in steps.Demotes)
        {
            if (!isWanted || instance.IsFailed) graph.Require(demote, isWanted ? "failed" : "no longer promoted");
            if (!isWanted) continue;
            var again = state.Has(Quirk.PromotesAgain) ? Link.RequiresThen : Link.RequiresThen | Link.RequiresFirst;
            ClusterAction.Connect(demote, promote, isThere ? again | Link.NeedsFirst : Link.NeedsFirst);
            if (isThere) promote.Undo = demote;
        }
    }
}
