using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts the fencing of a healthy node, or its loss of quorum, if another node's fault has kept it out of the view.
/// </summary>
internal static class DegradedMemberExemption
{
    public static Exemption Definition { get; } = new(
        "degraded-member",
        "All members of a view must reach each other. So a member that stalls or restarts while the view forms, or "
        + "has a broken link, can keep a healthy node out. The healthy node is then fenced, or loses quorum and stops "
        + "its resources. A healthy node may also be fenced if the running nodes were no majority just before. Neither "
        + "case excuses a fencing by a node whose own cable is pulled, or whose own processor is slow, if its wait "
        + "would have let the peer win.");

    /// <summary>Excuses the fencing of a target that had no fault, if too few other nodes were running.</summary>
    /// <param name="truth">The ground truth of the run.</param>
    /// <param name="target">The fenced node. The caller has already checked that it had no fault.</param>
    /// <param name="decidedAt">When the fencing was decided, in ticks.</param>
    public static bool ExcusesFencingAfterMinority(IExactTruth truth, NodeId target, long decidedAt)
    {
        // WellSince is the time since which the target has been healthy and connected to a majority of the nodes.
        // "Long enough" means that no decision from before that time could still have been in progress.
        var hadReachedMajorityLongEnough = truth.HadLastedLongEnough(truth.WellSince(target), decidedAt);
        return !hadReachedMajorityLongEnough && truth.Exempts(Definition);
    }

    /// <summary>
    /// Excuses the fencing of a healthy node that is outside the view, if a member was degraded while the view formed.
    /// Only such a member can have kept it out.
    /// </summary>
    public static bool ExcusesAbsence(IExactTruth truth, FencingEntry request, long decidedAt)
    {
        // The view has formed after this time, so a member that has had no fault since then cannot be to blame.
        var earliestFormationTime = decidedAt - 2 * (truth.Cluster.Timing.Token + truth.Cluster.Timing.Consensus).Ticks;
        var viewNodes = truth.ViewOf(request.By)?.Nodes ?? NodeSet.Empty;
        var degraded = (viewNodes + request.By).Where(member => !WasHealthyThroughout(member));
        return !viewNodes.Contains(request.Target) && !degraded.IsEmpty && truth.Exempts(Definition);

        // SoundSince is the time since which the member has been healthy. It is null while the member has a fault,
        // which makes the comparison false.
        bool WasHealthyThroughout(NodeId member) => truth.SoundSince(member) < earliestFormationTime;
    }

    /// <summary>
    /// Returns whether a link broke so recently that it may explain a node's loss of quorum. The node at either end may
    /// lose its quorum, and may learn so only after the link has healed
    /// (scenario <c>the-end-of-a-healed-link-may-still-lose-its-quorum</c>). So the link counts until no decision that
    /// was made while it was broken can still be in progress.
    /// </summary>
    /// <param name="cutAt">
    /// When the node last had a broken link to a node that was not healthy; null if it never had one.
    /// </param>
    public static bool CoversLostQuorum(ITruth truth, long? cutAt) =>
        cutAt is not null && !truth.HasLastedLongEnough(cutAt);
}
