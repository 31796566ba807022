namespace Ocf.Client;

/// <summary>
/// What a transaction does in one store, over a connection of this client. Work that was not prepared is lost when the
/// branch is disposed.
/// </summary>
public interface ITransactionBranch : IAsyncDisposable
{
    /// <summary>Makes the work so durable that it can be committed whatever happens.</summary>
    /// <exception cref="TransactionRolledBackException">The store has rolled the work back.</exception>
    /// <exception cref="Exception">The work cannot be committed, and all other branches are rolled back.</exception>
    Task<BranchVote> PrepareAsync(CancellationToken cancellation);

    /// <summary>Commits work that was not prepared, because no other store takes part.</summary>
    /// <exception cref="TransactionRolledBackException">The store has rolled the work back.</exception>
    /// <exception cref="Exception">The work may be committed or not.</exception>
    Task CommitAtOnceAsync(CancellationToken cancellation);

    /// <summary>Commits what was prepared.</summary>
    /// <returns>See <see cref="ITransactionStore.CommitAsync"/>.</returns>
    Task<bool> CommitAsync(CancellationToken cancellation);

    /// <summary>Rolls back, whether it was prepared or not.</summary>
    /// <returns>See <see cref="ITransactionStore.RollbackAsync"/>.</returns>
    Task<bool> RollbackAsync(CancellationToken cancellation);
}

/// <summary>What a branch has come to that was told to prepare.</summary>
public enum BranchVote
{
    /// <summary>It can be committed whatever happens.</summary>
    Prepared,

    /// <summary>It has changed nothing, and has ended.</summary>
    ReadOnly,
}
