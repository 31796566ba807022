using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Checks invariant S8 (atomic-transactions): a transaction commits in all stores or in none, and eventually ends in
/// all of them. Transactions over the nodes' own stores must also be serialisable. The simulator's ledger of
/// transactions detects the violations, and this checker applies the exemptions.
/// A store may have to wait for the outcome: nothing is decided without quorum, and one node of a pair decides nothing
/// while it may lack what the other node knows.
/// </summary>
internal sealed class AtomicityChecker(IExactTruth truth) : IChecker
{
    // The cluster gives up part of its history if an operator recovers it, or confirms that the node that last ran
    // alone is off. These are the values at the last check, so a change shows that one of the two has happened.
    private (bool WasSoleSurvivorConfirmedOff, int RecoveryCount) _lastHistoryState;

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
        // A lost outcome is a violation too, unless it was lost with the history that the cluster gave up.
        return SurvivorGivenUpExemption.Excuses(truth, ledger.LostOutcome is not null) ? null : ledger.LostOutcome;
    }

    public string? Missing()
    {
        if (truth.Transactions.InDoubt is not { } undecidedTransaction) return null;
        var isExcused = NoDeciderExemption.ExcusesUndecidedTransaction(truth)
            || SurvivorGivenUpExemption.Excuses(truth, truth.Transactions.AreInDoubtBranchesOrphaned);
        return isExcused ? null : undecidedTransaction;
    }
}
