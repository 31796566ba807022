using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Sorts the instances of a clone into the order in which they get their nodes: those that cannot be moved come first,
/// then those with the best promotion scores, then those that may stay on their nodes; those that must move come last.
/// </summary>
internal sealed class InstanceOrder(ClusterState state, Instance clone) : IComparer<Instance>
{
    // The ranks: an instance may stay on its node, has no usable node, or has a negative score where it runs.
    private const int MayStay = 0;
    private const int Homeless = 1;
    private const int Unwanted = 2;

    private readonly bool _unwantedLast = state.Has(Quirk.UnwantedInstancesLast);

    public int Compare(Instance? one, Instance? other)
    {
        Invariant.That(one?.Parent == clone && other?.Parent == clone);
        var first = one.Lead;
        var second = other.Lead;
        // Each criterion breaks the ties of the previous one. False sorts before true.
        var order = MayWait(first).CompareTo(MayWait(second));
        if (order == 0 && !MayWait(first)) order = one.IsOrphan.CompareTo(other.IsOrphan);
        if (order == 0) order = (Rank(first) == Unwanted).CompareTo(Rank(second) == Unwanted);
        if (order == 0) order = second.BestPromotionScore.CompareTo(first.BestPromotionScore);
        if (order == 0) order = Rank(first).CompareTo(Rank(second));
        if (order == 0 && Rank(first) == Homeless)
        {
            order = MustRecover(first).CompareTo(MustRecover(second));
            if (order == 0) order = Best(second).CompareTo(Best(first));
            if (order == 0) order = second.IsActive.CompareTo(first.IsActive);
            if (order == 0) order = IsOnline(second).CompareTo(IsOnline(first));
            if (order == 0 && _unwantedLast) order = IsLeaving(first).CompareTo(IsLeaving(second));
            if (order == 0) order = first.IsFailed.CompareTo(second.IsFailed);
        }

        if (order == 0 && Rank(first) != Homeless)
        {
            var here = first.RunningOn[0];
            var there = second.RunningOn[0];
            order = clone.Scores[there.Index].CompareTo(clone.Scores[here.Index]);
            if (order == 0) order = first.IsFailed.CompareTo(second.IsFailed);
        }

        return order != 0 ? order : one.Number.CompareTo(other.Number);
    }

    /// <summary>
    /// Whether the instance may be placed later. One that cannot be moved claims its node first. In Pacemaker a failed
    /// stop does not count for that.
    /// </summary>
    private bool MayWait(Instance instance) => Placement.IsManaged(instance)
        || (_unwantedLast && instance.IsBlocked && instance.Parent == clone && Rank(instance) == Unwanted);

    private int Rank(Instance instance) => instance.RunningOn switch
    {
        [var node, ..] when node.IsAvailable => instance.Scores[node.Index] >= 0 ? MayStay : Unwanted,
        [{ IsOnline: true } node, ..] when _unwantedLast && instance.Scores[node.Index] < 0 => Unwanted,
        _ => Homeless,
    };

    /// <summary>
    /// Whether a failed instance needs recovery. One on a node that will be fenced does not, because fencing stops it.
    /// </summary>
    private static bool MustRecover(Instance instance) =>
        instance is { IsFailed: true, RunningOn: [{ IsUnclean: false } node, ..] }
        && !(node.IsPending && instance.Scores[node.Index] >= 0);

    private static bool IsOnline(Instance instance) => instance.RunningOn is [{ IsOnline: true }, ..];

    private static bool IsLeaving(Instance instance) => instance.RunningOn is [{ IsShuttingDown: true }, ..];

    private int Best(Instance instance)
    {
        var best = Score.MinusInfinity;
        foreach (var node in state.Nodes)
            if (node.IsAvailable)
                best = Math.Max(best, instance.Scores[node.Index]);
        Invariant.That(best <= Score.Infinity);
        return best;
    }
}
