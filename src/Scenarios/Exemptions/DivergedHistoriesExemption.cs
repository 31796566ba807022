using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Exempts a cluster that waits for an operator to choose between two diverged histories.</summary>
internal static class DivergedHistoriesExemption
{
    public static Exemption Definition { get; } = new(
        "diverged-histories",
        "After a recovery, a rollback or the loss of a store, nodes or copies of a database have histories of which "
        + "only an operator can choose one. It is granted only while a status says which data directory must go, or "
        + "offers `force-promote`.")
    { AwaitsOperator = true };

    /// <summary>
    /// Returns whether histories may have diverged and a status asks the operator to choose one. No protocol can make
    /// that choice.
    /// </summary>
    public static bool BlocksRecovery(ITruth truth)
    {
        if (truth is not IServiceTruth serviceTruth) return false;

        // Histories can diverge in two ways. An operator has recovered the cluster or restored a node. Or a node's disk
        // was replaced, and the replicated data is damaged, for example because a commit was lost.
        var mayHaveDiverged =
            truth.Exemptions.Quorums.WasRecovered
                || (truth.Exemptions.ReplicaLag.IsDamaged && !serviceTruth.ReplacedDisks.IsEmpty);
        return mayHaveDiverged && serviceTruth.NeedsOperatorToChooseHistory;
    }

    /// <summary>
    /// Returns whether the healthy nodes are excused for not having formed one view, because they wait for the
    /// operator's choice. If so, the use of the exemption is counted.
    /// </summary>
    public static bool ExcusesMissingCommonView(ITruth truth) => BlocksRecovery(truth) && truth.Exempts(Definition);

    /// <summary>
    /// Excuses, for invariant L2 (no-needless-fencing), the fencing of a node that stays out of a recovered cluster
    /// because its disk was rolled back. The survivors cannot learn what it runs
    /// (scenario <c>a-rolled-back-member-is-fenced-after-a-recovery</c>).
    /// </summary>
    public static bool ExcusesFencing(IServiceTruth truth, NodeId target) =>
        truth.Exemptions.Quorums.WasRecovered && truth.ReplacedDisks.Contains(target) && !truth.Quorate(target)
        && truth.NeedsOperatorToChooseHistory && truth.Exempts(Definition);
}
