using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Decides whether to commit or roll back branches whose client, node or store was lost. The state is read after the
/// branches were found prepared, and a transaction is open before its first branch is prepared. So a branch that has
/// neither a commit entry nor an open transaction will never be committed, and can be rolled back.
/// </summary>
internal static class BranchRecovery
{
    /// <summary>Returns the instructions to commit or roll back the branches of the store that is recovered.</summary>
    /// <param name="request">The client's request, which lists the branches that it has found in the store.</param>
    /// <param name="entries">All transaction entries, as read atomically by one command.</param>
    public static IReadOnlyList<BranchOrder> DecideOutcomes(RecoverBranches request, IReadOnlyList<StateEntry> entries)
    {
        var keys = new SortedSet<string>(entries.Select(entry => entry.Key), StringComparer.Ordinal);
        if (entries.FirstOrDefault(entry => entry.Key == TransactionEntries.Domain) is not { Value: var domain })
            return []; // There never was a transaction.
        var commitKeyPrefix = TransactionEntries.GetCommitKey(request.Participant, branch: "");
        var orders = new List<BranchOrder>();
        var inDoubt = new SortedSet<string?>(SubordinateTransactions.GetInDoubtNames(entries), StringComparer.Ordinal);

        // Commit every branch that has a commit entry, unless its transaction still waits for a superior.
        foreach (var entry in entries)
        {
            if (!entry.Key.StartsWith(commitKeyPrefix, StringComparison.Ordinal)) continue;
            var branch = entry.Key[commitKeyPrefix.Length..];
            if (!inDoubt.Contains(TransactionEntries.ParseTransactionName(branch, domain)))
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
        // A client asks again until there is nothing left.
        return [.. orders.Take(TransactionLimits.Branches)];
    }
}
