using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Sorts the instances of a clone into the order in which they get their nodes: those that cannot be moved come first,
/// then those with the best promotion scores, then those that may stay on their nodes; those that must move come last.
/// </summary>
/// <remarks>
/// An instance is compared by its lead primitive: its first resource, or the container of a bundle's replica. Comparing
/// left with right sorts false and low values first, and comparing right with left sorts true and high values first.
/// </remarks>
internal sealed class InstancePlacementComparer(ClusterState state, Instance clone) : IComparer<Instance>
{
    // The ranks, which classify an instance by its current node.
    // The instance runs on an available node, and its score there is not negative.
    private const int MayStay = 0;

    // The instance runs nowhere, or on a node that is not available.
    private const int NoUsableNode = 1;

    // The instance has a negative score on the node where it runs.
    private const int BannedFromNode = 2;

    // True only when planning as Pacemaker does, which places the instances on a banned or leaving node last.
    private readonly bool _placesBannedLast = state.HasQuirk(Quirk.UnwantedInstancesLast);

    public int Compare(Instance? left, Instance? right)
    {
        Invariant.That(left?.Parent == clone && right?.Parent == clone);
        var leftLead = left.LeadPrimitive;
        var rightLead = right.LeadPrimitive;
        // Each criterion breaks the ties of the previous one. First come the instances that cannot be moved, and among
        // them the orphans (instances that the configuration no longer calls for) last.
        var order = IsMovable(leftLead).CompareTo(IsMovable(rightLead));
        if (order == 0 && !IsMovable(leftLead)) order = left.IsOrphan.CompareTo(right.IsOrphan);
        // Instances that are banned from their node come last. Then the higher promotion score wins, then the rank.
        if (order == 0) order = (GetRank(leftLead) == BannedFromNode).CompareTo(GetRank(rightLead) == BannedFromNode);
        if (order == 0) order = rightLead.BestPromotionScore.CompareTo(leftLead.BestPromotionScore);
        if (order == 0) order = GetRank(leftLead).CompareTo(GetRank(rightLead));
        if (order == 0)
            order = GetRank(leftLead) == NoUsableNode
                ? CompareWithoutUsableNode(leftLead, rightLead)
                : CompareByCurrentNode(leftLead, rightLead);
        return order != 0 ? order : left.Number.CompareTo(right.Number);
    }

    /// <summary>Compares two instances that both need a new node.</summary>
    private int CompareWithoutUsableNode(Instance leftLead, Instance rightLead)
    {
        // Instances that need no recovery come first, and then those with the best score on any node.
        var order = MustRecover(leftLead).CompareTo(MustRecover(rightLead));
        if (order == 0) order = GetBestScore(rightLead).CompareTo(GetBestScore(leftLead));
        // Active instances come before stopped ones, and those on an online node before the others.
        if (order == 0) order = rightLead.IsActive.CompareTo(leftLead.IsActive);
        if (order == 0) order = IsOnline(rightLead).CompareTo(IsOnline(leftLead));
        // Instances on a leaving node come later, and so do failed ones.
        if (order == 0 && _placesBannedLast) order = IsLeaving(leftLead).CompareTo(IsLeaving(rightLead));
        if (order == 0) order = leftLead.IsFailed.CompareTo(rightLead.IsFailed);
        return order;
    }

    /// <summary>
    /// Compares two instances that both run on a node. The instance on the node that the clone prefers comes first, and
    /// then the instance that has not failed.
    /// </summary>
    private int CompareByCurrentNode(Instance leftLead, Instance rightLead)
    {
        var leftNode = leftLead.RunningOn[0];
        var rightNode = rightLead.RunningOn[0];
        var order = clone.Scores[rightNode.Index].CompareTo(clone.Scores[leftNode.Index]);
        return order != 0 ? order : leftLead.IsFailed.CompareTo(rightLead.IsFailed);
    }

    /// <summary>
    /// Whether the instance can be moved. An unmanaged instance cannot, so it claims its node first.
    /// </summary>
    private bool IsMovable(Instance instance)
    {
        if (Placement.IsManaged(instance)) return true;
        // Pacemaker also treats an instance as movable if a failure blocks it on a node from which it is banned.
        return _placesBannedLast
            && instance.IsBlocked && instance.Parent == clone && GetRank(instance) == BannedFromNode;
    }

    /// <summary>Classifies the instance by the first node on which it runs. See the rank constants.</summary>
    private int GetRank(Instance instance) => instance.RunningOn switch
    {
        [var node, ..] when node.IsAvailable => instance.Scores[node.Index] >= 0 ? MayStay : BannedFromNode,
        [{ IsOnline: true } node, ..] when _placesBannedLast && instance.Scores[node.Index] < 0 => BannedFromNode,
        _ => NoUsableNode,
    };

    /// <summary>
    /// Whether a failed instance needs recovery. One on an unclean node does not, because fencing stops it. Nor does
    /// one that may stay on a node that is still joining (pending).
    /// </summary>
    private static bool MustRecover(Instance instance) =>
        instance is { IsFailed: true, RunningOn: [{ IsUnclean: false } node, ..] }
        && !(node.IsPending && instance.Scores[node.Index] >= 0);

    private static bool IsOnline(Instance instance) => instance.RunningOn is [{ IsOnline: true }, ..];

    private static bool IsLeaving(Instance instance) => instance.RunningOn is [{ IsShuttingDown: true }, ..];

    private int GetBestScore(Instance instance)
    {
        var best = Score.MinusInfinity;
        foreach (var node in state.Nodes)
            if (node.IsAvailable)
                best = Math.Max(best, instance.Scores[node.Index]);
        Invariant.That(best <= Score.Infinity);
        return best;
    }
}
