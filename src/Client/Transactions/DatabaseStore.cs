using System.Data.Common;

namespace Ocf.Client;

/// <summary>
/// A database that takes part in transactions through any ADO.NET provider. Each subclass supplies the SQL with which
/// its kind of database prepares and ends a branch. A branch is this database's part of a distributed transaction.
/// </summary>
/// <param name="name">See <see cref="ITransactionStore.Name"/>.</param>
/// <param name="source">Opens connections to it, as an <c>NpgsqlDataSource</c> or <c>MySqlDataSource</c> does.</param>
public abstract class DatabaseStore(string name, DbDataSource source) : ITransactionStore
{
    /// <inheritdoc/>
    public string Name => name;

    /// <inheritdoc/>
    public async Task<ITransactionBranch> BeginAsync(string branch, CancellationToken cancellation)
    {
        var connection = await source.OpenConnectionAsync(cancellation).ConfigureAwait(false);
        var databaseBranch = new DatabaseBranch(this, connection, branch);
        try
        {
            await BeginAsync(databaseBranch.Connection, branch, cancellation).ConfigureAwait(false);
            return databaseBranch;
        }
        catch
        {
            await databaseBranch.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <inheritdoc/>
    public Task<IReadOnlyList<string>> ListPreparedAsync(CancellationToken cancellation) =>
        WithConnectionAsync(connection => ListPreparedAsync(connection, cancellation), cancellation);

    /// <inheritdoc/>
    public Task<bool> CommitAsync(string branch, CancellationToken cancellation) =>
        WithConnectionAsync(connection => EndAsync(connection, branch, isCommit: true, cancellation), cancellation);

    /// <inheritdoc/>
    public Task<bool> RollbackAsync(string branch, CancellationToken cancellation) =>
        WithConnectionAsync(connection => EndAsync(connection, branch, isCommit: false, cancellation), cancellation);

    /// <summary>Begins a branch, to which all later work on the connection belongs.</summary>
    protected internal abstract Task BeginAsync(
        DbConnection connection, string branch, CancellationToken cancellation);

    /// <summary>See <see cref="ITransactionBranch.PrepareAsync"/>.</summary>
    protected internal abstract Task<BranchVote> PrepareAsync(
        DbConnection connection, string branch, CancellationToken cancellation);

    /// <summary>See <see cref="ITransactionBranch.CommitAtOnceAsync"/>.</summary>
    protected internal abstract Task CommitAtOnceAsync(
        DbConnection connection, string branch, CancellationToken cancellation);

    /// <summary>Commits or rolls back what was prepared, on the same connection or on another one.</summary>
    /// <returns>False if the branch has already ended with the opposite outcome.</returns>
    protected internal abstract Task<bool> EndAsync(
        DbConnection connection, string branch, bool isCommit, CancellationToken cancellation);

    /// <summary>
    /// Called before the client closes a connection whose branch has not ended. Prepared work must be preserved.
    /// </summary>
    protected internal virtual Task LeaveAsync(DbConnection connection) => Task.CompletedTask;

    /// <summary>See <see cref="ITransactionStore.ListPreparedAsync"/>.</summary>
    protected abstract Task<IReadOnlyList<string>> ListPreparedAsync(
        DbConnection connection, CancellationToken cancellation);

    private async Task<T> WithConnectionAsync<T>(Func<DbConnection, Task<T>> operation, CancellationToken cancellation)
    {
        var connection = await source.OpenConnectionAsync(cancellation).ConfigureAwait(false);
        await using (connection.ConfigureAwait(false)) return await operation(connection).ConfigureAwait(false);
    }
}
