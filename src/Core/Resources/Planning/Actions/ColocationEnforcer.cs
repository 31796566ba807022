using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Forbids the starts and promotions that would break a mandatory colocation. A colocation places a dependent resource
/// relative to a primary. The dependent cannot start if its primary cannot, or on a node that the colocation rules out.
/// </summary>
/// <remarks>
/// "Primary" means the other side of a colocation here, and not the promoted role. A <c>Quirk</c> is a way in which
/// Pacemaker plans differently. Quirks are in force only when a Pacemaker configuration (a CIB) is planned.
/// </remarks>
internal sealed class ColocationEnforcer(ClusterState state, ActionGraph graph, StepTable table)
{
    private readonly ColocationScores _colocations = new(state);

    public void Apply()
    {
        Invariant.That(state.Primitives.All(instance => instance.Phase == PlacingPhase.Placed));
        var hasChanged = false;
        foreach (var resource in state.Resources) hasChanged |= ForbidViolatingStarts(resource);
        if (hasChanged) graph.PropagateImpossibility();
        // Forbidding one step can make further primaries unable to start, so repeat until nothing changes.
        while (ForbidDependentsOfImpossibleSteps()) graph.PropagateImpossibility();
    }

    /// <summary>
    /// Forbids the steps of all dependents whose primary cannot start or be promoted. Returns true if a step was newly
    /// forbidden.
    /// </summary>
    public bool ForbidDependentsOfImpossibleSteps()
    {
        var hasChanged = false;
        foreach (var primitive in state.Primitives) hasChanged |= ForbidDependentsOf(primitive);
        return hasChanged;
    }

    /// <summary>
    /// Forbids starts that violate a mandatory colocation, and returns true if it forbade any. Placement normally
    /// honours such colocations. It can break one if the colocations form a cycle, or if a group member comes after a
    /// member that cannot be moved.
    /// </summary>
    private bool ForbidViolatingStarts(Instance resource)
    {
        if (resource.Kind == ResourceKind.Bundle) return false;
        var hasChanged = false;
        foreach (var child in resource.Children) hasChanged |= ForbidViolatingStarts(child);
        foreach (var colocation in resource.PrimaryColocations)
        {
            var isMandatory = Math.Abs(colocation.Score) >= Score.Infinity;
            // This method checks where resources start, so it skips a colocation of the promoted role alone.
            if (!isMandatory || colocation.DependentRole == Role.Promoted) continue;
            // Members of one group, and a guest with its container, are already held back by their orders.
            if (colocation.Primary.Root == resource.Root || colocation.Primary.Kind == ResourceKind.Bundle) continue;
            var hosts = _colocations.GetPrimaryHosts(colocation).ToList();
            foreach (var primitive in resource.Primitives)
            {
                // Skip a primitive that is placed nowhere, and the connection to a remote node.
                if (primitive is not { Target: not null, RemoteNode: null }) continue;
                if (!IsEnforced(colocation, primitive)) continue;
                var isBesidePrimary = hosts.Exists(host => IsColocatedWith(primitive, host, colocation));
                var mustBeBesidePrimary = colocation.Score > 0;
                if (isBesidePrimary != mustBeBesidePrimary)
                    hasChanged |= TryForbidStep(table.GetSteps(primitive), colocation);
            }
        }

        return hasChanged;
    }

    /// <summary>
    /// Whether the colocation is enforced. Ocf enforces all. Pacemaker enforces only a positive one, and only if the
    /// dependent follows an unmanaged group member, the primary must be promoted, or both sides are clones.
    /// </summary>
    private bool IsEnforced(Colocation colocation, Instance dependent)
    {
        // The quirk is in force when a Pacemaker configuration is planned.
        if (!state.HasQuirk(Quirk.CyclesBreakColocation)) return true;
        if (colocation.Score <= 0) return false;
        return FollowsUnmanagedMember(dependent)
            || colocation.PrimaryRole == Role.Promoted
            || colocation is { Dependent.CloneSettings: not null, Primary.CloneSettings: not null };
    }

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
        var isStartForbidden = steps.Start is { IsPossible: false };
        var canStart = !isStartForbidden || SatisfiesColocationsWithoutStart(primary);
        var isPromotionForbidden = steps.Promote is { IsPossible: false };
        var canPromote = primary.NextRole != Role.Promoted || !isPromotionForbidden;
        if (canStart && canPromote) return false;
        return ForbidDependentsOf(primary, node, canStart, canPromote);
    }

    /// <summary>
    /// Whether the primary's dependents may start although its own start is forbidden. That requires a primary outside
    /// any group or clone. It must be blocked by a failure, or frozen by a lost ticket. Only Pacemaker accepts the
    /// frozen case (the quirk <c>FrozenIsNoCompany</c>).
    /// </summary>
    private bool SatisfiesColocationsWithoutStart(Instance primary) =>
        primary is { IsBlocked: true, Parent: null }
        || (state.HasQuirk(Quirk.FrozenIsNoCompany) && primary is { IsFrozen: true, Parent: null });

    /// <summary>Forbids the steps of the dependents that need a role which the primary cannot reach.</summary>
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
                // A dependent is affected if it is on the primary's node, or on a node with the same attribute value.
                // For a cloned primary only the same node counts, because another instance may start on the other node.
                var isAffected = dependent.Target == node
                    || (primary.EnclosingClone is null && IsColocatedWith(dependent, node, colocation));
                if (isAffected) hasChanged |= TryForbidStep(table.GetSteps(dependent), colocation);
            }
        }

        return hasChanged;
    }

    /// <summary>
    /// Returns the colocations that depend on the primary or on its clone. If the primary is the first member of a
    /// group and is not running, then the group cannot start without it, so the colocations that depend on the group
    /// are returned too. Pacemaker ignores the group's colocations (the quirk <c>IdleGroupIsCompany</c>).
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
