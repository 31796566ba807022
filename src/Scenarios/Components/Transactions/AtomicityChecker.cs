using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Checks invariant S8 (atomic-transactions): a transaction commits in all stores or in none, and eventually ends in
/// all of them. Transactions over the nodes' own stores must also be serialisable. The simulator's ledger of
/// transactions detects the violations, and this checker applies the exemptions.
/// </summary>
internal sealed class AtomicityChecker(IExactTruth truth) : IChecker
{
    // The cluster gives up part of its history in two cases: an operator recovers the cluster, or an operator confirms
    // that the node that last ran alone is off. This field holds both facts as of the last check, to detect a change.
    private (bool WasSoleSurvivorConfirmedOff, int RecoveryCount) _lastHistoryState;

    /// <summary>The checker runs only after an event that changes one of these aspects.</summary>
    public Aspect Judges => Aspect.Operators | Aspect.Fencing | Aspect.Views;

    public bool IsExercised => truth.Transactions.IsUsed;

    /// <summary>Checks safety. Returns a description of a violation, or null if there is none.</summary>
    public string? Look()
    {
        var ledger = truth.Transactions;
        var quorums = truth.Exemptions.Quorums;
        var historyState = (quorums.WasSoleSurvivorConfirmedOff, quorums.RecoveryCount);
        if (_lastHistoryState != historyState) ledger.OnHistoryGivenUp();
        _lastHistoryState = historyState;

        if (ledger.Offence is { } violation) return violation;

        // LostOutcome describes a committed transaction that a store rolled back, because the cluster gave up the
        // history with its outcome. That is a violation too, unless the exemption applies.
        var hasLostOutcome = ledger.LostOutcome is not null;
        return SurvivorGivenUpExemption.Excuses(truth, hasLostOutcome) ? null : ledger.LostOutcome;
    }

    /// <summary>Checks liveness. Returns a description of a transaction that has yet to end, or null.</summary>
    public string? Missing()
    {
        if (truth.Transactions.InDoubt is not { } undecidedTransaction) return null;

        // A store may have to wait for the outcome in two cases. First, no node can decide: there is no quorum, or one
        // node of a pair may lack what the other knows. Second, the transaction belongs to a history that was given up.
        var isExcused = NoDeciderExemption.ExcusesUndecidedTransaction(truth)
            || SurvivorGivenUpExemption.Excuses(truth, truth.Transactions.AreAllInDoubtBranchesOrphaned);
        return isExcused ? null : undecidedTransaction;
    }
}
