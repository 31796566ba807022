using Ocf.Groups;

namespace Ocf.Client;

/// <summary>
/// Presents a whole cluster transaction as one branch of a superior coordinator, which decides its outcome
/// (<see cref="SubordinateStore"/>).
/// </summary>
public sealed class SubordinateBranch : ITransactionBranch
{
    private readonly SubordinateStore _store;
    private readonly string _branch;

    internal SubordinateBranch(SubordinateStore store, string branch, ClusterTransaction transaction)
    {
        _store = store;
        _branch = branch;
        Transaction = transaction;
        transaction.IsSubordinate = true;
    }

    /// <summary>The subordinate transaction. The client opens stores in it, but neither commits nor ends it.</summary>
    public ClusterTransaction Transaction { get; }

    /// <inheritdoc/>
    public async Task<BranchVote> PrepareAsync(CancellationToken cancellation)
    {
        var superior = new SuperiorBranch(_store.Name, _branch);
        var outcome = await Transaction.RunCommitProtocolAsync(superior, cancellation).ConfigureAwait(false);
        return outcome == TransactionOutcome.Prepared ? BranchVote.Prepared : BranchVote.ReadOnly;
    }

    /// <inheritdoc/>
    public Task CommitAtOnceAsync(CancellationToken cancellation) =>
        Transaction.RunCommitProtocolAsync(superior: null, cancellation);

    /// <inheritdoc/>
    public async Task<bool> CommitAsync(CancellationToken cancellation)
    {
        if (!Transaction.IsPrepared) throw new InvalidOperationException("the branch is not prepared");
        // Record the decision in the cluster first, and then apply it to the stores.
        if (!await _store.CommitAsync(_branch, cancellation).ConfigureAwait(false)) return false;
        return await Transaction.ApplyDecisionAsync(BranchAction.Commit, cancellation).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public async Task<bool> RollbackAsync(CancellationToken cancellation)
    {
        if (!Transaction.IsPrepared)
        {
            // If the transaction was prepared without this client's knowledge, the superior's recovery finds it.
            await DisposeAsync().ConfigureAwait(false);
            return true;
        }

        if (!await _store.RollbackAsync(_branch, cancellation).ConfigureAwait(false)) return false;
        return await Transaction.ApplyDecisionAsync(BranchAction.Rollback, cancellation).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => Transaction.EndAsync();
}
