namespace Ocf.Client;

/// <summary>
/// A store that can take part in transactions. What a branch has prepared must outlive its client and the store's own
/// failures, until it is committed or rolled back.
/// </summary>
public interface ITransactionStore
{
    /// <summary>
    /// The same in all clients that use the store: 1 to 60 bytes without a slash. Two stores have different names.
    /// </summary>
    string Name { get; }

    /// <summary>Begins what a transaction does here.</summary>
    /// <param name="branch">Its name, of up to 100 bytes, that no other has.</param>
    /// <param name="cancellation">Ends the wait.</param>
    Task<ITransactionBranch> BeginAsync(string branch, CancellationToken cancellation);

    /// <summary>The names of all branches that are prepared.</summary>
    Task<IReadOnlyList<string>> ListPreparedAsync(CancellationToken cancellation);

    /// <summary>Commits a branch that is prepared, or that another client has committed before.</summary>
    /// <returns>False if the store knows that the branch was rolled back, by itself or by hand.</returns>
    /// <exception cref="Exception">The branch may still be prepared. It is tried again later.</exception>
    Task<bool> CommitAsync(string branch, CancellationToken cancellation);

    /// <summary>Rolls back a branch that is prepared, or that another client has rolled back before.</summary>
    /// <returns>False if the store knows that the branch was committed.</returns>
    /// <exception cref="Exception">The branch may still be prepared. It is tried again later.</exception>
    Task<bool> RollbackAsync(string branch, CancellationToken cancellation);
}
