using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Creates the steps of each primitive by comparing its current role and node with those that placement has chosen. A
/// resource that stays as it is gets steps too, not yet required, because another resource may require its restart.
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
        steps.Promote.IsFixed = true;
        steps.Start.IsFixed = true;
        if (instance.RunningOn is not [{ IsOnline: true, IsPending: false }, ..])
            graph.Forbid(steps.Start, "unmanaged");
        if (instance.IsBlocked) graph.Forbid(steps.Start, "a failure blocks " + instance.Id);
        if (instance.IsFrozen) graph.Forbid(steps.Start, "a ticket was lost");
        var isPromotedOnline = instance is { Role: Role.Promoted, RunningOn: [{ IsOnline: true }, ..] };
        var isOrphanOrFrozen = instance.IsOrphan || instance.IsFrozen;
        if (!isPromotedOnline || (isOrphanOrFrozen && state.Has(Quirk.FrozenIsNoCompany)))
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

    /// <summary>Creates the stops, the start and the role changes of a managed resource, and links them.</summary>
    private void PlanManaged(Instance instance, ResourceSteps steps)
    {
        var target = instance.Target;
        // The resource stays if it runs on its target, and nowhere else that counts.
        var stays = target is not null && instance.RunningOn.Contains(target);
        // Fencing stops what runs on a lost node. Pacemaker still counts it as a second copy.
        var ignoresLost = state.Options.FencingEnabled
            && !(state.Has(Quirk.DoubtfulCopyRestarts) && instance is { NeedsFencing: true, RemoteNode: null });
        foreach (var node in instance.RunningOn)
            stays &= node == target || (node.IsUnclean && ignoresLost);
        var change = stays ? instance.Change : Change.None;
        var isBroken = NeedsRestart(instance, change);
        steps.Reloads = change == Change.Reload;
        var leaves = instance.IsActive && (!stays || isBroken);
        var reason = StopReason(change, isBroken, target);
        foreach (var node in instance.RunningOn)
            AddStop(instance, node, leaves || instance.Leftovers.Contains(node), reason, steps);
        foreach (var node in instance.Leftovers) AddStop(instance, node, isRequired: true, reason, steps);
        AddStart(instance, leaves || !instance.IsActive || instance.IsStarting, stays, steps);
        if (steps.Start is { } arrival && MigrationSteps.IsPossible(instance)
            && !(state.Has(Quirk.LeftoverPreventsMigration) && instance.Leftovers is [_, ..]))
            arrival.IsMigration = true;
        AddPromotion(instance, leaves, stays, steps);
        if (steps.Start is not { } start) return;
        // With stop_unexpected, only the other copies stop, and the one on the target keeps running.
        var keepsExpectedCopy = !stays && !isBroken && instance.Meta["multiple-active"] == "stop_unexpected";
        if (keepsExpectedCopy && steps.StopOn(target) is { } targetStop)
        {
            start.IsPseudo = true;
            targetStop.IsPseudo = true;
        }

        foreach (var stop in steps.Stops)
        {
            if (instance.Leftovers.Contains(stop.Node ?? throw new InvalidOperationException())) continue;
            ClusterAction.Connect(stop, start, LinkToStart(stop, instance, stays));
            if (stays && stop.Node == target) start.Undo = stop;
        }
    }

    private bool NeedsRestart(Instance instance, Change change)
    {
        if (instance.IsFailed && !instance.RecoversByDemotion) return true;
        if (instance.MustRestart || change == Change.Restart) return true;
        if (instance.IsOnlyInferred && state.Has(Quirk.DoubtfulCopyRestarts)) return true;
        return instance.Role == Role.Promoted && instance.EnclosingClone is not { Clone.IsPromotable: true };
    }

    private static string StopReason(Change change, bool needsRestart, Node? target)
    {
        if (change == Change.Restart) return "resource definition change";
        if (needsRestart) return "failed";
        return target is null ? "node availability" : "";
    }

    /// <summary>Returns how an instance's start depends on one of its own stops.</summary>
    private static Link LinkToStart(ClusterAction stop, Instance instance, bool stays)
    {
        if (!stays) return Link.NeedsFirst;
        if (stop.Node != instance.Target) return Link.NeedsFirstToAct;
        // Repeating a start that was begun but not confirmed is not a restart, so it requires no stop.
        if (instance.IsStarting) return Link.NeedsFirst | Link.RequiresThen;
        return Link.NeedsFirstToAct | Link.RequiresFirst | Link.RequiresThen;
    }

    /// <summary>Adds the stop on one node, preceded by a demotion if the resource is promoted there.</summary>
    private void AddStop(Instance instance, Node node, bool isRequired, string reason, ResourceSteps steps)
    {
        var stop = graph.Add(AgentAction.Stop, instance, node, isRequired, reason);
        fencing.ReplaceStop(stop, node);
        var isJoining = node is { IsPending: true, IsUnclean: false };
        if (isJoining) graph.Forbid(stop, "the node is still joining");
        steps.Stops = [.. steps.Stops, stop];
        var needsDemotion = state.Has(Quirk.DemotesEveryCopy)
            ? instance.Role == Role.Promoted
            : instance.PromotedOn.Contains(node);
        if (!needsDemotion) return;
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

    private bool QuorumForbidsPromotion(Instance instance, bool mayKeepRole)
    {
        if (state.HasQuorum || instance.Meta["requires"] == "nothing") return false;
        if (mayKeepRole && state.Options.QuorumPolicy == QuorumPolicy.Freeze) return false;
        return state.Options.QuorumPolicy != QuorumPolicy.Ignore;
    }

    /// <summary>Adds the promotion of an instance of a promotable clone, and requires any needed demotion.</summary>
    private void AddPromotion(Instance instance, bool leaves, bool stays, ResourceSteps steps)
    {
        if (instance.EnclosingClone is not { Clone.IsPromotable: true }) return;
        var isWanted = instance.NextRole == Role.Promoted;
        var isThere = stays && instance.Role == Role.Promoted;
        var isRequired = isWanted && (leaves || !isThere);
        var promote = graph.Add(AgentAction.Promote, instance, instance.Target, isRequired);
        steps.Promote = promote;
        var mayKeepRole = isThere || (state.Has(Quirk.RoleMovesWithInstance) && instance.Role == Role.Promoted);
        if (!isWanted) graph.Forbid(promote, "not to be promoted");
        else if (QuorumForbidsPromotion(instance, mayKeepRole)) graph.Forbid(promote, "no quorum");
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
