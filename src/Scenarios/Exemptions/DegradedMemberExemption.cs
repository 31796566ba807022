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
    public static bool ExcusesFencingAfterMinority(IExactTruth truth, NodeId target, long decidedAt) =>
        !truth.HadLastedLongEnough(truth.WellSince(target), decidedAt) && truth.Exempts(Definition);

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

        // SoundSince is null while the member has a fault, which makes the comparison false.
        bool WasHealthyThroughout(NodeId member) => truth.SoundSince(member) < earliestFormationTime;
    }

    /// <summary>
    /// Returns whether a recently broken link explains a loss of quorum. Either end may lose its quorum, and the faster
    /// end may learn so only after the link has healed
    /// (scenario <c>the-end-of-a-healed-link-may-still-lose-its-quorum</c>).
    /// </summary>
    /// <param name="cutAt">When the node was last at one end of a broken link whose other end was not healthy.</param>
    public static bool CoversLostQuorum(ITruth truth, long? cutAt) =>
        cutAt is not null && !truth.HasLastedLongEnough(cutAt);
}
