using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Forbids the starts and promotions that would break a mandatory colocation. A colocation places a dependent resource
/// relative to a primary. The dependent cannot start if its primary cannot, or on a node that the colocation rules out.
/// </summary>
internal sealed class ColocationEnforcer(ClusterState state, ActionGraph graph, StepTable table)
{
    private readonly ColocationScores _colocations = new(state);

    public void Apply()
    {
        Invariant.That(state.Primitives.All(instance => instance.Phase == PlacingPhase.Placed));
        // Count, unlike Any, calls the method for every resource, which is needed for its effects.
        if (state.Resources.Count(ForbidViolatingStarts) > 0) graph.PropagateImpossibility();
        while (ForbidDependentsOfImpossibleSteps()) graph.PropagateImpossibility();
    }

    /// <summary>
    /// Forbids the steps of all dependents whose primary cannot start or be promoted. Returns true if a step was newly
    /// forbidden.
    /// </summary>
    public bool ForbidDependentsOfImpossibleSteps() => state.Primitives.Count(ForbidDependentsOf) > 0;

    /// <summary>
    /// Forbids starts that violate a mandatory colocation, and returns true if it forbade any. Placement honours such
    /// colocations, except in a cycle of them and for a group member behind one that cannot be moved.
    /// </summary>
    private bool ForbidViolatingStarts(Instance resource)
    {
        if (resource.Kind == ResourceKind.Bundle) return false;
        var hasChanged = false;
        foreach (var child in resource.Children) hasChanged |= ForbidViolatingStarts(child);
        foreach (var colocation in resource.PrimaryColocations)
        {
            var isMandatory = Math.Abs(colocation.Score) >= Score.Infinity;
            if (!isMandatory || colocation.DependentRole == Role.Promoted) continue;
            // Members of one group, and a guest with its container, are already held back by their orders.
            if (colocation.Primary.Root == resource.Root || colocation.Primary.Kind == ResourceKind.Bundle) continue;
            var hosts = _colocations.GetPrimaryHosts(colocation).ToList();
            foreach (var primitive in resource.Primitives)
            {
                if (primitive is not { Target: not null, RemoteNode: null } || !IsEnforced(colocation, primitive))
                    continue;
                var isBesidePrimary = hosts.Exists(host => IsColocatedWith(primitive, host, colocation));
                var mustBeBesidePrimary = colocation.Score > 0;
                if (isBesidePrimary != mustBeBesidePrimary)
                    hasChanged |= TryForbidStep(table.GetSteps(primitive), colocation);
            }
        }

        return hasChanged;
    }

    /// <summary>
    /// Whether the colocation is enforced. A <c>Quirk</c> imitates Pacemaker, which enforces only some.
    /// </summary>
    private bool IsEnforced(Colocation colocation, Instance dependent) => !state.HasQuirk(Quirk.CyclesBreakColocation)
        || (colocation.Score > 0 && (FollowsUnmanagedMember(dependent)
            || colocation is { PrimaryRole: Role.Promoted } or { Dependent.Clone: { }, Primary.Clone: { } }));

    private static bool FollowsUnmanagedMember(Instance instance) =>
        instance.Parent is { Kind: ResourceKind.Group } group
        && !group.Children.TakeWhile(member => member != instance).All(Placement.IsManaged);

    private static bool IsColocatedWith(Instance dependent, Node node, Colocation colocation) =>
        dependent.Target is { } target && ColocationScores.HaveSameAttribute(node, target, colocation.Attribute);

    /// <summary>
    /// Forbids the dependents' steps if the primary cannot start or be promoted. Returns true if a step was newly
    /// forbidden.
    /// </summary>
    private bool ForbidDependentsOf(Instance primary)
    {
        Invariant.That(primary.IsPrimitive);
        if (primary.Target is not { } node) return false;
        var steps = table.GetSteps(primary);
        var canStart = steps.Start is not { IsPossible: false } || primary is { IsBlocked: true, Parent: null }
            || (state.HasQuirk(Quirk.FrozenIsNoCompany) && primary is { IsFrozen: true, Parent: null });
        var canPromote = primary.NextRole != Role.Promoted || steps.Promote is not { IsPossible: false };
        return !(canStart && canPromote) && ForbidDependentsOf(primary, node, canStart, canPromote);
    }

    private bool ForbidDependentsOf(Instance primary, Node node, bool canStart, bool canPromote)
    {
        Invariant.That(!canStart || !canPromote);
        var hasChanged = false;
        foreach (var colocation in GetDependentColocations(primary))
        {
            var canPrimaryReachRole = colocation.PrimaryRole == Role.Promoted ? canPromote : canStart;
            if (colocation.Score < Score.Infinity || canPrimaryReachRole) continue;
            foreach (var dependent in colocation.Dependent.Primitives)
            {
                // For a clone only the same node counts: another instance may start on a node with the same attribute.
                var isAffected = dependent.Target == node
                    || (primary.EnclosingClone is null && IsColocatedWith(dependent, node, colocation));
                if (isAffected) hasChanged |= TryForbidStep(table.GetSteps(dependent), colocation);
            }
        }

        return hasChanged;
    }

    /// <summary>
    /// Returns the colocations that depend on the primary. Those of its group count if it is the first member, because
    /// the group cannot start without it.
    /// </summary>
    private IEnumerable<Colocation> GetDependentColocations(Instance primary)
    {
        var colocations = primary.DependentColocations.Concat(primary.EnclosingClone?.DependentColocations ?? []);
        if (state.HasQuirk(Quirk.IdleGroupIsCompany) || primary.RunningOn is not []) return colocations;
        return primary.Parent is { Kind: ResourceKind.Group } group && group.Children[0] == primary
            ? colocations.Concat(group.DependentColocations)
            : colocations;
    }

    /// <summary>Forbids the dependent's start or promotion. Returns true if the step was possible until now.</summary>
    private bool TryForbidStep(ResourceSteps steps, Colocation colocation)
    {
        Invariant.That(Math.Abs(colocation.Score) >= Score.Infinity);
        var action = colocation.DependentRole == Role.Promoted ? steps.Promote : steps.Start;
        if (action is not { IsPossible: true, IsFixed: false }) return false;
        graph.Forbid(action, "colocation with " + colocation.Primary.Id, colocation.Primary);
        if (action == steps.Start && action.Node is { } node) steps.Instance.RecordBanReason(node, colocation.Reason);
        return true;
    }
}
