using Ocf.Configuration;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts what is lost when an operator, or the last node of a pair, abandons nodes that had made further progress.
/// </summary>
/// <remarks>
/// A recovery is an operator's command that lets some nodes continue without the others. In a takeover, one node of a
/// pair continues after its peer was confirmed off. The "sole survivor" is a node that had worked alone before it was
/// given up in one of these ways, so that no other node has its last changes.
/// </remarks>
internal static class SurvivorGivenUpExemption
{
    public static Exemption Definition { get; } = new(
        "survivor-given-up",
        "A recovery, a restore, or one node of a pair that takes over without its peer, gives up nodes that have "
        + "gone on. Their last views, commits and writes are lost, and so is the outcome of a prepared transaction.");

    /// <summary>
    /// Excuses a loss, such as that of a commit or a transaction's outcome, if the caller has found that the lost data
    /// was on nodes that were given up (<paramref name="isGivenUp"/>).
    /// </summary>
    /// <param name="invariant">The id of the invariant; needed only if the caller is not a checker.</param>
    public static bool Excuses(ITruth truth, bool isGivenUp, string? invariant = null) =>
        isGivenUp && truth.Exempts(Definition, invariant);

    /// <summary>Excuses, for invariant S3 (single-dc), a view that no disk remembers after a recovery.</summary>
    public static bool ExcusesForgottenView(ITruth truth) => Excuses(truth, truth.Exemptions.Quorums.WasRecovered);

    /// <summary>
    /// Excuses, for invariant S3 (single-dc), two successive quorate views without a common member, if a recovery lies
    /// between them. A recovery begins a new history.
    /// </summary>
    /// <remarks>
    /// A recovery normally shows as a jump of about <see cref="EpochGaps.Recovery"/> epochs. But two recoveries may
    /// jump from the same old view, so that their views have similar epochs. For that case the caller counts the
    /// recoveries itself, and passes <paramref name="isRecoveryBetween"/>.
    /// </remarks>
    public static bool ExcusesGap(ITruth truth, View earlier, View later, bool isRecoveryBetween)
    {
        var hasSkippedEpochs =
            truth.Exemptions.Quorums.WasRecovered && later.Id.Epoch - earlier.Id.Epoch > EpochGaps.Recovery / 2;
        return Excuses(truth, hasSkippedEpochs || isRecoveryBetween);
    }

    /// <summary>
    /// Excuses, for invariant S6 (state-agreement), a leader that continues without a committed entry.
    /// </summary>
    public static bool ExcusesSkippedCommit(ITruth truth)
    {
        var quorums = truth.Exemptions.Quorums;
        var mayHaveTakenOver = quorums.MayUseTwoNodeRule(truth.Cluster) && !quorums.HadQuorumAlone.IsEmpty;
        return Excuses(truth, quorums.WasRecovered || mayHaveTakenOver);
    }

    /// <summary>
    /// Excuses, for invariant L3 (operators-answered), a confirmed command that is missing on the node of a pair that
    /// has taken over.
    /// </summary>
    public static bool ExcusesTakeover(ITruth truth, ClusterConfiguration cluster)
    {
        var quorums = truth.Exemptions.Quorums;
        var isGivenUp = quorums.MayUseTwoNodeRule(cluster) && quorums.WasSoleSurvivorConfirmedOff;
        return Excuses(truth, isGivenUp, invariant: "L3");
    }

    /// <summary>Excuses, for invariant S14 (no-lost-write), a promoted copy that lacks writes.</summary>
    /// <param name="wasForced">Whether an operator has previously forced a promotion of that resource.</param>
    public static bool ExcusesLostWrites(IServiceTruth truth, DataPromotion promotion, bool wasForced) =>
        Excuses(
            truth,
            promotion.IsStatusDiscardedByOperator || IsSoleSurvivorGivenUp(truth, promotion.Resource, wasForced));

    /// <summary>Returns whether a copy may lack writes because a sole survivor was given up.</summary>
    private static bool IsSoleSurvivorGivenUp(IServiceTruth truth, int resource, bool wasForced)
    {
        var quorums = truth.Exemptions.Quorums;
        if (!quorums.WasSoleSurvivorConfirmedOff) return false;

        // If two nodes serve alone in turn, neither can know that the other has marked its copy as outdated. A
        // third-party agent then promotes an outdated copy. Ocf's own database agent is not excused for that, because
        // it trusts no marks from before a recovery or a takeover.
        var usesThirdPartyAgent = truth.FindDatabase(resource) is null;

        // In a pair, Ocf's agent is excused too after a forced promotion. The abandoned node may return alone, and
        // cannot know that an operator has forced the promotion of its peer's copy.
        if (truth.Cluster.Quorum.TwoNode) return usesThirdPartyAgent || wasForced;
        return quorums.WasRecovered && usesThirdPartyAgent;
    }
}
