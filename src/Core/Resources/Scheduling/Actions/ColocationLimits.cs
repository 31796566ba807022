using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// What must run where another resource runs cannot be there if that one does not get to start.
/// </summary>
internal sealed class ColocationLimits(ClusterState state, ActionGraph graph, StepTable table)
{
    public void Apply()
    {
        Invariant.That(state.Primitives.All(instance => instance.Phase == PlacingPhase.Placed));
        while (state.Primitives.Count(Limit) > 0) graph.Settle();
    }

    /// <summary>Tells those that depend on a resource; true if that is news to one of them.</summary>
    private bool Limit(Instance primary)
    {
        Invariant.That(primary.IsPrimitive);
        if (primary.Target is not { } node) return false;
        var steps = table.Of(primary);
        var starts = steps.Start is not { IsPossible: false } || primary is { IsBlocked: true, Parent: null };
        var promotes = primary.NextRole != Role.Promoted || steps.Promote is not { IsPossible: false };
        return !(starts && promotes) && Limit(primary, node, starts, promotes);
    }

    private bool Limit(Instance primary, Node node, bool starts, bool promotes)
    {
        Invariant.That(!starts || !promotes);
        var isNew = false;
        foreach (var colocation in primary.Dependents.Concat(primary.EnclosingClone?.Dependents ?? []))
            if (colocation.Score >= Score.Infinity && !(colocation.PrimaryRole == Role.Promoted ? promotes : starts))
                foreach (var dependent in colocation.Dependent.Primitives.Where(each => each.Target == node))
                    isNew |= Forbid(table.Of(dependent), colocation);
        return isNew;
    }

    private bool Forbid(ResourceSteps steps, Colocation colocation)
    {
        Invariant.That(colocation.Score >= Score.Infinity);
        var action = colocation.DependentRole == Role.Promoted ? steps.Promote : steps.Start;
        if (action is not { IsPossible: true, IsFixed: false }) return false;
        graph.Forbid(action, "colocation with " + colocation.Primary.Id);
        return true;
    }
}
