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
        if (truth is not IServiceTruth exact) return false;
        var mayHaveDiverged =
            truth.Exemptions.Quorums.WasRecovered
                || (truth.Exemptions.ReplicaLag.IsDamaged && !exact.ReplacedDisks.IsEmpty);
        return mayHaveDiverged && exact.NeedsOperatorToChooseHistory;
    }

    /// <summary>Excuses a core (the healthy nodes that should form the cluster) that has not formed one view.</summary>
    public static bool ExcusesAbsence(ITruth truth) => BlocksRecovery(truth) && truth.Exempts(Definition);
}
