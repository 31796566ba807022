using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Exempts a majority that lacks quorum because a quorum rule may have given it to absent nodes.</summary>
/// <remarks><c>lms</c> is the arbiter's last-man-standing algorithm.</remarks>
internal static class QuorumMovedExemption
{
    public static Exemption Definition { get; } = new(
        "quorum-moved",
        "A majority lacks quorum because absent nodes may have gone on by `last-man-standing` or `lms`, the arbiter "
        + "of `lms` is faulty or not enrolled, or a change of rules, zones or votes may be incomplete.")
    { AwaitsOperator = true };

    /// <summary>
    /// For invariant L1 (converges): returns whether it is excused that none of the healthy nodes that should form the
    /// cluster (<paramref name="healthyNodes"/>) has quorum.
    /// </summary>
    public static bool Excuses(ITruth truth, NodeSet healthyNodes)
    {
        var hasAnyQuorum = !healthyNodes.Where(truth.Quorate).IsEmpty;
        if (hasAnyQuorum) return false;
        // ExpectedWinners predicts which nodes get quorum under the quorum rules. Without it, nothing is excused.
        var mayLackQuorum = truth.Exemptions.Quorums.ExpectedWinners?.MustGetQuorum(healthyNodes) == false;
        return mayLackQuorum && truth.Exempts(Definition);
    }

    /// <summary>
    /// For invariant L2 (no-needless-fencing): returns whether the <c>lms</c> arbiter is faulty or was faulty within
    /// its timeout, which explains a loss of quorum.
    /// </summary>
    public static bool CoversLostQuorum(IServiceTruth truth, NodeId node)
    {
        if (truth.Cluster.Quorum.Device is not { Algorithm: DeviceAlgorithm.Lms } device) return false;
        // A negative time means that the arbiter has never had a fault.
        if (truth.Witness is not { LastFaultChangeAt: >= 0 } witness) return false;
        var hasArbiterRecovered = witness.IsReachableFrom(node)
            && truth.HasLastedLongEnough(witness.LastFaultChangeAt + device.Timeout.Ticks);
        return !hasArbiterRecovered;
    }
}
