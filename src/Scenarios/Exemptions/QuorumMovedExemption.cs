using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Exempts a majority that lacks quorum because a quorum rule may have given it to absent nodes.</summary>
internal static class QuorumMovedExemption
{
    public static Exemption Definition { get; } = new(
        "quorum-moved",
        "A majority lacks quorum because absent nodes may have gone on by `last-man-standing` or `lms`, the arbiter "
        + "of `lms` is faulty or not enrolled, or a change of rules, zones or votes may be incomplete.")
    { AwaitsOperator = true };

    /// <summary>Excuses, for L1, a core without quorum.</summary>
    public static bool Excuses(ITruth truth, NodeSet core) => core.Where(truth.Quorate).IsEmpty
        && truth.Exemptions.Quorums.ExpectedWinners?.MustGetQuorum(core) == false && truth.Exempts(Definition);

    /// <summary>
    /// For L2: returns whether the <c>lms</c> arbiter is faulty or was faulty within its timeout, which explains a loss
    /// of quorum.
    /// </summary>
    public static bool CoversLostQuorum(IServiceTruth truth, NodeId node) =>
        truth.Cluster.Quorum.Device is { Algorithm: DeviceAlgorithm.Lms } device
        && truth.Witness is { LastFaultChangeAt: >= 0 } witness
        && !(witness.IsReachableFrom(node)
            && truth.HasLastedLongEnough(witness.LastFaultChangeAt + device.Timeout.Ticks));
}
