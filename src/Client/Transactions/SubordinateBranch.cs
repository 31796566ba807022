using Ocf.Groups;

namespace Ocf.Client;

/// <summary>A transaction about which a superior coordinator decides (<see cref="SubordinateStore"/>).</summary>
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
    public async Task<BranchVote> PrepareAsync(CancellationToken cancellation) =>
        await Transaction.RunAsync(new SuperiorBranch(_store.Name, _branch), cancellation).ConfigureAwait(false)
            == TransactionOutcome.Prepared
            ? BranchVote.Prepared
            : BranchVote.ReadOnly;

    /// <inheritdoc/>
    public Task CommitAtOnceAsync(CancellationToken cancellation) => Transaction.RunAsync(superior: null, cancellation);

    /// <inheritdoc/>
    public async Task<bool> CommitAsync(CancellationToken cancellation) => Transaction.IsPrepared
        ? await _store.CommitAsync(_branch, cancellation).ConfigureAwait(false)
            && await Transaction.FinishAsync(BranchAction.Commit, cancellation).ConfigureAwait(false)
        : throw new InvalidOperationException("the branch is not prepared");

    /// <inheritdoc/>
    public async Task<bool> RollbackAsync(CancellationToken cancellation)
    {
        // If it was prepared without this client's knowledge, the superior finds it when it recovers.
        if (Transaction.IsPrepared)
            return await _store.RollbackAsync(_branch, cancellation).ConfigureAwait(false)
                && await Transaction.FinishAsync(BranchAction.Rollback, cancellation).ConfigureAwait(false);
        await DisposeAsync().ConfigureAwait(false);
        return true;
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => Transaction.EndAsync();
}
