using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a split two-node cluster without fencing, in which nothing decides between the two halves.
/// </summary>
internal static class UnfencedPairExemption
{
    public static Exemption Definition { get; } = new(
        "unfenced-pair",
        "Without fencing each half of a split pair grants locks of its own, and lacks what the other one commits.");

    /// <summary>
    /// Excuses, for invariant S7 (lock-exclusion), a second lock holder. Once a node has had quorum alone, each half
    /// may have granted locks.
    /// </summary>
    public static bool ExcusesHolder(ITruth truth, ClusterConfiguration cluster) =>
        MayBeUnfencedPair(truth, cluster) && !truth.Exemptions.Quorums.HadQuorumAlone.IsEmpty
        && truth.Exempts(Definition, "S7");

    /// <summary>
    /// Excuses, for invariant L3 (operators-answered), a retried command that is carried out twice. A coordinator that
    /// is alone lacks the idempotency keys of the commands that its peer has carried out.
    /// </summary>
    public static bool ExcusesRepetition(ITruth truth, NodeId coordinator) =>
        MayBeUnfencedPair(truth, truth.Cluster) && truth.ViewOf(coordinator) is { Nodes.Count: 1 }
        && truth.Exempts(Definition);

    /// <summary>
    /// Excuses, for the invariants S15 (no-forbidden-start) and L3, one half starting a resource that a change
    /// committed by the other half forbids.
    /// </summary>
    /// <param name="invariant">The id of the invariant; needed only if the caller is not a checker.</param>
    public static bool ExcusesStart(ITruth truth, ClusterConfiguration cluster, string? invariant = null) =>
        truth.Exemptions.Quorums.MayUseTwoNodeRule(cluster) && !cluster.Properties.FencingEnabled
        && truth.Exempts(Definition, invariant);

    /// <summary>
    /// Returns whether the cluster may be a pair without fencing. While another quorum rule is replacing
    /// <c>two-node</c>, nodes may still act on the old rule, so the test oracle's <c>MayBeTwoNode</c> counts too.
    /// </summary>
    private static bool MayBeUnfencedPair(ITruth truth, ClusterConfiguration cluster) =>
        HolderExemptions.IsUnfencedPair(cluster)
        || (truth.Exemptions.Quorums.ExpectedWinners is { MayBeTwoNode: true } && !cluster.Properties.FencingEnabled);
}
