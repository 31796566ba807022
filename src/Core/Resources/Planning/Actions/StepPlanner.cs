using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Creates the steps (stop, demote, start, promote) of each primitive resource, by comparing its current role and node
/// with those that placement has chosen. The chosen node is called the target.
/// </summary>
/// <remarks>
/// A step is planned if it is both required and possible; <c>graph.Forbid</c> makes it impossible. A resource that
/// moves from n1 to n2 gets a required stop on n1 and a required start on n2. A resource that stays on n1 gets a stop
/// and a start too, but not required ones, because another resource may still require its restart. A <c>Quirk</c>
/// selects Pacemaker's behaviour, and is in force only when a Pacemaker configuration is planned.
/// </remarks>
internal sealed class StepPlanner(ClusterState state, ActionGraph graph, FencingSteps fencing)
{
    public ResourceSteps CreateSteps(Instance instance)
    {
        Invariant.That(instance.Phase == PlacingPhase.Placed);
        var steps = new ResourceSteps(instance);
        if (!Placement.IsManaged(instance)) PlanUnmanaged(instance, steps);
        else PlanManaged(instance, steps);
        steps.CheckInvariants();
        return steps;
    }

    /// <summary>
    /// Creates the steps of an unmanaged resource, on which the cluster does not act. The start and the promotion are
    /// fixed: they are never executed, and only show the resource's current state to the steps of its dependents.
    /// </summary>
    private void PlanUnmanaged(Instance instance, ResourceSteps steps)
    {
        steps.Start = graph.Add(AgentAction.Start, instance, steps.Node, isRequired: false);
        steps.Promote = graph.Add(AgentAction.Promote, instance, steps.Node, isRequired: false);
        steps.Promote.IsFixed = true;
        steps.Start.IsFixed = true;
        // The start stays possible, and so satisfies the dependents, only if the resource runs on a working node.
        var isRunningOnline = instance.RunningOn is [{ IsOnline: true, IsPending: false }, ..];
        if (!isRunningOnline) graph.Forbid(steps.Start, "unmanaged");
        // A failure blocks a resource until an operator cleans up. The loss of its ticket freezes a resource.
        if (instance.IsBlocked) graph.Forbid(steps.Start, "a failure blocks " + instance.Id);
        if (instance.IsFrozen) graph.Forbid(steps.Start, "a ticket was lost");

        // Likewise, the promotion stays possible only if the resource is promoted on an online node. Pacemaker also
        // forbids it for a frozen resource, and for an orphan (a resource that is no longer configured).
        var isPromotedOnline = instance is { Role: Role.Promoted, RunningOn: [{ IsOnline: true }, ..] };
        var isOrphanOrFrozen = instance.IsOrphan || instance.IsFrozen;
        if (!isPromotedOnline || (isOrphanOrFrozen && state.HasQuirk(Quirk.FrozenIsNoCompany)))
            graph.Forbid(steps.Promote, "unmanaged");
        if (instance.Target is not null && FindQuorumRefusal(instance, staysOnNode: true) is { } refusal)
            graph.Forbid(steps.Start, refusal);
        AddImpossibleStops(instance, steps);
    }

    /// <summary>Adds impossible stops for an unmanaged resource, to hold back the stops ordered after them.</summary>
    private void AddImpossibleStops(Instance instance, ResourceSteps steps)
    {
        // - For a blocked or frozen resource they go into Stops, so they affect every order.
        // - For any other group member they go into BlockedStops, so they affect only the earlier members of the group.
        //   A group stops from its last member backwards, and never past a member that must keep running.
        var isGroupMember = instance.Parent is { Kind: ResourceKind.Group };
        var blocksAllStops = instance.IsBlocked || instance.IsFrozen;
        if (!blocksAllStops && !isGroupMember) return;
        foreach (var node in instance.RunningOn)
        {
            var stop = graph.Add(AgentAction.Stop, instance, node, isRequired: false);
            graph.Forbid(stop, instance.IsBlocked ? "a failure blocks " + instance.Id : "unmanaged");
            if (blocksAllStops) steps.Stops = [.. steps.Stops, stop];
            else steps.BlockedStops = [.. steps.BlockedStops, stop];
        }
    }

    /// <summary>Creates the stops, the start and the role changes of a managed resource, and links them.</summary>
    private void PlanManaged(Instance instance, ResourceSteps steps)
    {
        var target = instance.Target;
        var staysOnNode = StaysOnTarget(instance);
        var parameterChange = staysOnNode ? instance.ParameterChange : Change.None;
        var needsRestart = NeedsRestart(instance, parameterChange);
        steps.NeedsReload = parameterChange == Change.Reload;
        var mustStop = instance.IsActive && (!staysOnNode || needsRestart);
        var reason = GetStopReason(parameterChange, needsRestart, target);
        // Leftover nodes are those from which the resource has migrated, and where a stop must still clean up.
        foreach (var node in instance.RunningOn)
            AddStop(instance, node, mustStop || instance.LeftoverNodes.Contains(node), reason, steps);
        foreach (var node in instance.LeftoverNodes) AddStop(instance, node, isRequired: true, reason, steps);
        var mustStart = mustStop || !instance.IsActive || instance.IsStarting;
        AddStart(instance, mustStart, staysOnNode, steps);
        if (steps.Start is { } migratingStart && MigrationSteps.CanMigrate(instance))
        {
            var isPreventedByLeftover =
                state.HasQuirk(Quirk.LeftoverPreventsMigration) && instance.LeftoverNodes is [_, ..];
            if (!isPreventedByLeftover) migratingStart.IsMigration = true;
        }

        AddPromotion(instance, mustStop, staysOnNode, steps);
        if (steps.Start is not { } start) return;
        // With multiple-active=stop_unexpected, a resource that runs on several nodes keeps running on the target, and
        // stops only on the others. So the stop and start on the target become pseudo-actions, which no node executes.
        var keepsExpectedCopy = !staysOnNode && !needsRestart && instance.Meta["multiple-active"] == "stop_unexpected";
        if (keepsExpectedCopy && steps.FindStopOn(target) is { } targetStop)
        {
            start.IsPseudo = true;
            targetStop.IsPseudo = true;
        }

        foreach (var stop in steps.Stops)
        {
            var stopNode = stop.Node ?? throw new InvalidOperationException();
            // The start does not wait for a stop that only cleans up after an earlier migration.
            if (instance.LeftoverNodes.Contains(stopNode)) continue;
            ClusterAction.Connect(stop, start, ChooseStopToStartLink(stop, instance, staysOnNode));
            // If the resource runs on its target but its start proves impossible, it must be stopped there.
            if (staysOnNode && stop.Node == target) start.Fallback = stop;
        }
    }

    /// <summary>Whether the resource already runs on its target, and nowhere else except on lost nodes.</summary>
    private bool StaysOnTarget(Instance instance)
    {
        var target = instance.Target;
        var staysOnNode = target is not null && instance.RunningOn.Contains(target);
        // A copy on a lost node does not count, because fencing stops it. Pacemaker still counts it as a second copy.
        var ignoresLostNodes = state.Options.FencingEnabled
            && !(state.HasQuirk(Quirk.DoubtfulCopyRestarts) && instance is { NeedsFencing: true, RemoteNode: null });
        foreach (var node in instance.RunningOn)
            staysOnNode &= node == target || (node.IsUnclean && ignoresLostNodes);
        return staysOnNode;
    }

    private bool NeedsRestart(Instance instance, Change parameterChange)
    {
        if (instance.IsFailed && !instance.RecoversByDemotion) return true;
        if (instance.MustRestart || parameterChange == Change.Restart) return true;
        // Pacemaker also restarts a resource that is only inferred to run where a migration must have left it.
        if (instance.IsOnlyInferred && state.HasQuirk(Quirk.DoubtfulCopyRestarts)) return true;
        // A resource that is found promoted, but is not in a promotable clone, is restarted.
        return instance.Role == Role.Promoted && instance.EnclosingClone is not { CloneSettings.IsPromotable: true };
    }

    private static string GetStopReason(Change parameterChange, bool needsRestart, Node? target)
    {
        if (parameterChange == Change.Restart) return "resource definition change";
        if (needsRestart) return "failed";
        return target is null ? "node availability" : "";
    }

    /// <summary>
    /// Returns how an instance's start depends on one of its own stops. In the names of links, <c>First</c> is the
    /// earlier step (the stop) and <c>Then</c> the later one (the start). <c>Needs…</c> makes the later step impossible
    /// if the earlier one is. <c>Requires…</c> makes the named step required if the other one is.
    /// </summary>
    private static Link ChooseStopToStartLink(ClusterAction stop, Instance instance, bool staysOnNode)
    {
        // A resource that moves cannot start unless it can be stopped where it runs.
        if (!staysOnNode) return Link.NeedsFirst;
        // A copy on another node that cannot be stopped prevents a new start, but the running copy may go on.
        if (stop.Node != instance.Target) return Link.NeedsFirstToAct;
        // Repeating a start that was begun but not confirmed is not a restart, so it requires no stop.
        if (instance.IsStarting) return Link.NeedsFirst | Link.RequiresThen;
        // A restart in place: the stop and the start each require the other.
        return Link.NeedsFirstToAct | Link.RequiresFirst | Link.RequiresThen;
    }

    /// <summary>Adds the stop on one node, preceded by a demotion if the resource is promoted there.</summary>
    private void AddStop(Instance instance, Node node, bool isRequired, string reason, ResourceSteps steps)
    {
        var stop = graph.Add(AgentAction.Stop, instance, node, isRequired, reason);
        fencing.ReplaceStopWithFencing(stop, node);
        var isJoining = node is { IsPending: true, IsUnclean: false };
        if (isJoining) graph.Forbid(stop, "the node is still joining");
        steps.Stops = [.. steps.Stops, stop];
        // Pacemaker demotes a promoted resource on every node where it runs, and not only where it is promoted.
        var needsDemotion = state.HasQuirk(Quirk.DemotesEveryCopy)
            ? instance.Role == Role.Promoted
            : instance.PromotedOn.Contains(node);
        if (!needsDemotion) return;
        var demote = graph.Add(AgentAction.Demote, instance, node, isRequired, reason);
        if (isJoining) graph.Forbid(demote, "the node is still joining");
        fencing.ReplaceStopWithFencing(demote, node);
        ClusterAction.Connect(demote, stop, Link.RequiresFirst | Link.NeedsFirst);
        steps.Demotes = [.. steps.Demotes, demote];
    }

    private void AddStart(Instance instance, bool isRequired, bool staysOnNode, ResourceSteps steps)
    {
        var start = graph.Add(AgentAction.Start, instance, instance.Target, isRequired && instance.Target is not null);
        steps.Start = start;
        if (instance.Target is null) graph.Forbid(start, "no node for " + instance.Id);
        else if (FindQuorumRefusal(instance, staysOnNode) is { } refusal) graph.Forbid(start, refusal);
        else fencing.OrderStartAfterFencing(start, instance);
    }

    /// <summary>
    /// Returns why the lack of quorum forbids a start, or null. A partition without quorum starts nothing that another
    /// partition may run.
    /// </summary>
    private string? FindQuorumRefusal(Instance instance, bool staysOnNode)
    {
        Invariant.That(instance.Target is not null);
        if (state.HasQuorum || instance.Meta["requires"] == "nothing") return null;
        return state.Options.QuorumPolicy switch
        {
            QuorumPolicy.Ignore => null,
            QuorumPolicy.Freeze when staysOnNode || instance.IsActive => null,
            QuorumPolicy.Freeze => "quorum freeze",
            QuorumPolicy.Demote when instance is { IsActive: true, EnclosingClone.CloneSettings.IsPromotable: true } =>
                null,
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
    private void AddPromotion(Instance instance, bool mustStop, bool staysOnNode, ResourceSteps steps)
    {
        if (instance.EnclosingClone is not { CloneSettings.IsPromotable: true }) return;
        var shouldBePromoted = instance.NextRole == Role.Promoted;
        var isAlreadyPromoted = staysOnNode && instance.Role == Role.Promoted;
        var isRequired = shouldBePromoted && (mustStop || !isAlreadyPromoted);
        var promote = graph.Add(AgentAction.Promote, instance, instance.Target, isRequired);
        steps.Promote = promote;
        // A quorum freeze lets an instance keep its promoted role. In Pacemaker that holds even if the instance moves.
        var mayKeepRole =
            isAlreadyPromoted || (state.HasQuirk(Quirk.RoleMovesWithInstance) && instance.Role == Role.Promoted);
        if (!shouldBePromoted) graph.Forbid(promote, "not to be promoted");
        else if (QuorumForbidsPromotion(instance, mayKeepRole)) graph.Forbid(promote, "no quorum");
        if (steps.Start is { } start && shouldBePromoted)
            ClusterAction.Connect(start, promote, Link.RequiresThen | Link.NeedsFirst);
        fencing.OrderPromotionAfterFencing(promote);

        // AddStop has created the demotions. Require them where needed, and order a promotion after them.
        foreach (var demote in steps.Demotes)
        {
            if (!shouldBePromoted)
            {
                graph.Require(demote, "no longer promoted");
                continue;
            }
            if (instance.IsFailed) graph.Require(demote, "failed");
            // An instance that is promoted again in place is demoted first, and the two steps require each other. In
            // Pacemaker the promotion does not require the demotion.
            var repromotionLink =
                state.HasQuirk(Quirk.PromotesAgain) ? Link.RequiresThen : Link.RequiresThen | Link.RequiresFirst;
            ClusterAction.Connect(
                demote, promote, isAlreadyPromoted ? repromotionLink | Link.NeedsFirst : Link.NeedsFirst);
            if (isAlreadyPromoted) promote.Fallback = demote;
        }
    }
}
