using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Checks S8: a transaction commits in all stores or in none, and eventually ends in all of them. A store may have to
/// wait, because nothing is decided without quorum, or by one node of a pair that may lack what the other knows.
/// Transactions over the nodes' own stores must also be serialisable.
/// </summary>
internal sealed class AtomicityChecker(IExactTruth truth) : IChecker
{
    // The values at the last check. A change in either means that the cluster has given up part of its history.
    private (bool Survivor, int Revivals) _lastHistoryState;

    public Aspect Judges => Aspect.Operators | Aspect.Fencing | Aspect.Views;

    public bool IsExercised => truth.Transactions.IsUsed;

    public string? Look()
    {
        var ledger = truth.Transactions;
        var quorums = truth.Exemptions.Quorums;
        if (_lastHistoryState != (quorums.WasSoleSurvivorConfirmedOff, quorums.RecoveryCount))
            ledger.OnHistoryGivenUp();
        _lastHistoryState = (quorums.WasSoleSurvivorConfirmedOff, quorums.RecoveryCount);
        if (ledger.Offence is { } violation) return violation;
        return SurvivorGivenUpExemption.Excuses(truth, ledger.LostOutcome is not null) ? null : ledger.LostOutcome;
    }

    public string? Missing()
    {
        if (truth.Transactions.InDoubt is not { } doubt) return null;
        var isExcused = NoDeciderExemption.ExcusesUndecidedTransaction(truth)
            || SurvivorGivenUpExemption.Excuses(truth, truth.Transactions.AreInDoubtBranchesOrphaned);
        return isExcused ? null : doubt;
    }
}
