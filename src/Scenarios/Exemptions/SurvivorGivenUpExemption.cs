using Ocf.Configuration;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts what is lost when an operator, or the last node of a pair, abandons nodes that had made further progress.
/// </summary>
internal static class SurvivorGivenUpExemption
{
    public static Exemption Definition { get; } = new(
        "survivor-given-up",
        "A recovery, a restore, or one node of a pair that takes over without its peer, gives up nodes that have "
        + "gone on. Their last views, commits and writes are lost, and so is the outcome of a prepared transaction.");

    /// <summary>
    /// Excuses the loss of a commit or a transaction outcome that the world has recorded as abandoned.
    /// </summary>
    /// <param name="invariant">The id of the invariant; needed only if the caller is not a checker.</param>
    public static bool Excuses(ITruth truth, bool isGivenUp, string? invariant = null) =>
        isGivenUp && truth.Exempts(Definition, invariant);

    /// <summary>Excuses, for S3, a view that no disk remembers after a recovery.</summary>
    public static bool ExcusesForgottenView(ITruth truth) => Excuses(truth, truth.Exemptions.Quorums.WasRecovered);

    /// <summary>
    /// Excuses, for S3, two successive quorate views without a common member, because a recovery begins a new history.
    /// A recovery skips epochs from a view that need not be the latest, so the views of two recoveries may be close
    /// together and, with a wrong clock, in either order.
    /// </summary>
    public static bool ExcusesGap(ITruth truth, View earlier, View later, bool isRecoveryBetween)
    {
        var hasSkippedEpochs =
            truth.Exemptions.Quorums.WasRecovered && later.Id.Epoch - earlier.Id.Epoch > EpochGaps.Recovery / 2;
        return Excuses(truth, hasSkippedEpochs || isRecoveryBetween);
    }

    /// <summary>Excuses, for S6, a leader that continues without a committed entry.</summary>
    public static bool ExcusesSkippedCommit(ITruth truth)
    {
        var quorums = truth.Exemptions.Quorums;
        return Excuses(truth,
            quorums.WasRecovered || (quorums.MayUseTwoNodeRule(truth.Cluster) && !quorums.HadQuorumAlone.IsEmpty));
    }

    /// <summary>
    /// Excuses, for L3, a confirmed command that is missing on the node of a pair that has taken over.
    /// </summary>
    public static bool ExcusesTakeover(ITruth truth, ClusterConfiguration cluster) => Excuses(
        truth, truth.Exemptions.Quorums.MayUseTwoNodeRule(cluster)
            && truth.Exemptions.Quorums.WasSoleSurvivorConfirmedOff, "L3");

    /// <summary>Excuses, for S14, a promoted copy that lacks writes.</summary>
    /// <param name="wasForced">Whether an operator has previously forced a promotion of that resource.</param>
    public static bool ExcusesLostWrites(IServiceTruth truth, DataPromotion promotion, bool wasForced) =>
        Excuses(
            truth, promotion.IsStatusDiscardedByOperator || IsLoneWriterGivenUp(truth, promotion.Resource, wasForced));

    /// <summary>
    /// Returns whether the writes of a node that served alone were abandoned. Nodes that serve alone in turn cannot
    /// know that the other has marked their copies as outdated. Ocf's own agent is not excused, because it trusts no
    /// such mark from before a recovery or a takeover. The exception is a node abandoned by a takeover, which may
    /// return alone and cannot know that an operator has forced the promotion of its peer's copy.
    /// </summary>
    private static bool IsLoneWriterGivenUp(IServiceTruth truth, int resource, bool wasForced)
    {
        var quorums = truth.Exemptions.Quorums;
        if (quorums.WasSoleSurvivorConfirmedOff && truth.Cluster.Quorum.TwoNode)
            return truth.FindDatabase(resource) is null || wasForced;
        return quorums.WasRecovered && quorums.WasSoleSurvivorConfirmedOff && truth.FindDatabase(resource) is null;
    }
}
