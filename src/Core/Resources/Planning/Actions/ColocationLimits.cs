using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Forbids the starts and promotions that would break a mandatory colocation. A colocation places a dependent resource
/// relative to a primary. The dependent cannot start if its primary cannot, or on a node that the colocation rules out.
/// </summary>
internal sealed class ColocationLimits(ClusterState state, ActionGraph graph, StepTable table)
{
    private readonly ColocationScores _colocations = new(state);

    public void Apply()
    {
        Invariant.That(state.Primitives.All(instance => instance.Phase == PlacingPhase.Placed));
        // Count, unlike Any, calls the method for every resource, which is needed for its effects.
        if (state.Resources.Count(ForbidUnmet) > 0) graph.RuleOut();
        while (LimitDependents()) graph.RuleOut();
    }

    /// <summary>
    /// Forbids the steps of all dependents whose primary cannot start or be promoted. Returns true if a step was newly
    /// forbidden.
    /// </summary>
    public bool LimitDependents() => state.Primitives.Count(Limit) > 0;

    /// <summary>
    /// Forbids starts that violate a mandatory colocation, and returns true if it forbade any. Placement honours such
    /// colocations, except in a cycle of them and for a group member behind one that cannot be moved.
    /// </summary>
    private bool ForbidUnmet(Instance resource)
    {
        if (resource.Kind == ResourceKind.Bundle) return false;
        var isNew = false;
        foreach (var child in resource.Children) isNew |= ForbidUnmet(child);
        foreach (var colocation in resource.Primaries)
        {
            var isMandatory = Math.Abs(colocation.Score) >= Score.Infinity;
            if (!isMandatory || colocation.DependentRole == Role.Promoted) continue;
            // Members of one group, and a guest with its container, are already held back by their orders.
            if (colocation.Primary.Top == resource.Top || colocation.Primary.Kind == ResourceKind.Bundle) continue;
            var hosts = _colocations.HostsFor(colocation).ToList();
            foreach (var each in resource.Primitives)
            {
                if (each is not { Target: not null, RemoteNode: null } || !IsKept(colocation, each)) continue;
                var isBesidePrimary = hosts.Exists(host => IsBeside(each, host, colocation));
                var mustBeBesidePrimary = colocation.Score > 0;
                if (isBesidePrimary != mustBeBesidePrimary) isNew |= Forbid(table.Of(each), colocation);
            }
        }

        return isNew;
    }

    /// <summary>
    /// Whether the colocation is enforced. A <c>Quirk</c> imitates Pacemaker, which enforces only some.
    /// </summary>
    private bool IsKept(Colocation colocation, Instance dependent) => !state.Has(Quirk.CyclesBreakColocation)
        || (colocation.Score > 0 && (IsBehindUnmanaged(dependent)
            || colocation is { PrimaryRole: Role.Promoted } or { Dependent.Clone: { }, Primary.Clone: { } }));

    private static bool IsBehindUnmanaged(Instance instance) => instance.Parent is { Kind: ResourceKind.Group } group
        && !group.Children.TakeWhile(member => member != instance).All(Placement.IsManaged);

    private static bool IsBeside(Instance dependent, Node node, Colocation colocation) =>
        dependent.Target is { } target && ColocationScores.AreAlike(node, target, colocation.Attribute);

    /// <summary>
    /// Forbids the dependents' steps if the primary cannot start or be promoted. Returns true if a step was newly
    /// forbidden.
    /// </summary>
    private bool Limit(Instance primary)
    {
        Invariant.That(primary.IsPrimitive);
        if (primary.Target is not { } node) return false;
        var steps = table.Of(primary);
        var starts = steps.Start is not { IsPossible: false } || primary is { IsBlocked: true, Parent: null }
            || (state.Has(Quirk.FrozenIsNoCompany) && primary is { IsFrozen: true, Parent: null });
        var promotes = primary.NextRole != Role.Promoted || steps.Promote is not { IsPossible: false };
        return !(starts && promotes) && Limit(primary, node, starts, promotes);
    }

    private bool Limit(Instance primary, Node node, bool starts, bool promotes)
    {
        Invariant.That(!starts || !promotes);
        var isNew = false;
        foreach (var colocation in ColocationsWith(primary))
        {
            var canPrimaryReachRole = colocation.PrimaryRole == Role.Promoted ? promotes : starts;
            if (colocation.Score < Score.Infinity || canPrimaryReachRole) continue;
            foreach (var dependent in colocation.Dependent.Primitives)
            {
                // For a clone only the same node counts: another instance may start on a node with the same attribute.
                var isAffected = dependent.Target == node
                    || (primary.EnclosingClone is null && IsBeside(dependent, node, colocation));
                if (isAffected) isNew |= Forbid(table.Of(dependent), colocation);
            }
        }

        return isNew;
    }

    /// <summary>
    /// Returns the colocations that depend on the primary. Those of its group count if it is the first member, because
    /// the group cannot start without it.
    /// </summary>
    private IEnumerable<Colocation> ColocationsWith(Instance primary)
    {
        var all = primary.Dependents.Concat(primary.EnclosingClone?.Dependents ?? []);
        if (state.Has(Quirk.IdleGroupIsCompany) || primary.RunningOn is not []) return all;
        return primary.Parent is { Kind: ResourceKind.Group } group && group.Children[0] == primary
            ? all.Concat(group.Dependents)
            : all;
    }

    /// <summary>Forbids the dependent's start or promotion. Returns true if the step was possible until now.</summary>
    private bool Forbid(ResourceSteps steps, Colocation colocation)
    {
        Invariant.That(Math.Abs(colocation.Score) >= Score.Infinity);
        var action = colocation.DependentRole == Role.Promoted ? steps.Promote : steps.Start;
        if (action is not { IsPossible: true, IsFixed: false }) return false;
        graph.Forbid(action, "colocation with " + colocation.Primary.Id, colocation.Primary);
        if (action == steps.Start && action.Node is { } node) steps.Instance.RuleOut(node, colocation.Reason);
        return true;
    }
}
