using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Decides whether to commit or roll back branches whose client, node or store was lost. A branch is the part of a
/// two-phase transaction that runs in one store (a participant).
/// <para>
/// In the replicated state, a transaction has an "open" entry from before its first branch is prepared. The decision to
/// commit is recorded as a "commit" entry for each branch. The state is read after the branches were found prepared.
/// So a branch that has neither entry will never be committed, and can be rolled back.
/// </para>
/// </summary>
internal static class BranchRecovery
{
    /// <summary>Returns the instructions to commit or roll back the branches of the store that is recovered.</summary>
    /// <param name="request">The client's request, which lists the branches that it has found in the store.</param>
    /// <param name="entries">All transaction entries, as read atomically by one command.</param>
    public static IReadOnlyList<BranchOrder> DecideOutcomes(RecoverBranches request, IReadOnlyList<StateEntry> entries)
    {
        var keys = new SortedSet<string>(entries.Select(entry => entry.Key), StringComparer.Ordinal);

        // The domain is the part of a branch's name that identifies this cluster. Without a domain entry, there has
        // never been a transaction.
        if (entries.FirstOrDefault(entry => entry.Key == TransactionEntries.Domain) is not { Value: var domain })
            return [];
        var commitKeyPrefix = TransactionEntries.GetCommitKey(request.Participant, branch: "");
        var orders = new List<BranchOrder>();
        var undecidedTransactions =
            new SortedSet<string?>(SubordinateTransactions.GetInDoubtNames(entries), StringComparer.Ordinal);

        // Commit every branch that has a commit entry, unless its transaction is part of an outer transaction whose
        // coordinator has not decided yet.
        foreach (var entry in entries)
        {
            if (!entry.Key.StartsWith(commitKeyPrefix, StringComparison.Ordinal)) continue;
            var branch = entry.Key[commitKeyPrefix.Length..];
            if (!undecidedTransactions.Contains(TransactionEntries.ParseTransactionName(branch, domain)))
                orders.Add(new BranchOrder(request.Participant, branch, BranchAction.Commit));
        }

        // Roll back every prepared branch of this cluster that can no longer be committed.
        foreach (var (_, branch, state) in request.Branches)
        {
            if (state != BranchState.Prepared) continue;
            if (TransactionEntries.ParseTransactionName(branch, domain) is not { } transaction) continue;
            var canStillCommit =
                keys.Contains(commitKeyPrefix + branch) || keys.Contains(TransactionEntries.GetOpenKey(transaction));
            if (!canStillCommit) orders.Add(new BranchOrder(request.Participant, branch, BranchAction.Rollback));
        }
        Invariant.That(orders.All(order => order.Branch != ""));

        // One answer has a limited size. The client repeats its request until no branch is left.
        return [.. orders.Take(TransactionLimits.Branches)];
    }
}
