using System.Data.Common;

namespace Ocf.Client;

/// <summary>The branch of a transaction in one database, which uses a single connection.</summary>
public sealed class DatabaseBranch : ITransactionBranch
{
    private readonly DatabaseStore _store;
    private readonly string _name;
    private bool _isPrepared;
    private bool _hasEnded;

    internal DatabaseBranch(DatabaseStore store, DbConnection connection, string name)
    {
        _store = store;
        Connection = connection;
        _name = name;
    }

    /// <summary>The connection. All work done on it belongs to the transaction.</summary>
    public DbConnection Connection { get; }

    /// <inheritdoc/>
    public async Task<BranchVote> PrepareAsync(CancellationToken cancellation)
    {
        var vote = await _store.PrepareAsync(Connection, _name, cancellation).ConfigureAwait(false);
        _isPrepared = vote == BranchVote.Prepared;
        _hasEnded = !_isPrepared;
        return vote;
    }

    /// <inheritdoc/>
    public async Task CommitAtOnceAsync(CancellationToken cancellation)
    {
        try
        {
            await _store.CommitAtOnceAsync(Connection, _name, cancellation).ConfigureAwait(false);
        }
        catch (DbException fault) when (IsProofOfRollback(fault.SqlState))
        {
            throw new TransactionRolledBackException(fault.Message);
        }

        _hasEnded = true;
    }

    /// <inheritdoc/>
    public Task<bool> CommitAsync(CancellationToken cancellation) => EndAsync(isCommit: true, cancellation);

    /// <inheritdoc/>
    public async Task<bool> RollbackAsync(CancellationToken cancellation)
    {
        if (_isPrepared) return await EndAsync(isCommit: false, cancellation).ConfigureAwait(false);
        // Closing the connection discards unprepared work. Also roll back by name, because the response to a prepare
        // may have been lost.
        await DisposeAsync().ConfigureAwait(false);
        return await _store.RollbackAsync(_name, cancellation).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        // Let the store act before an unfinished branch's connection closes, such as to keep a pool from reusing it.
        if (!_hasEnded) await _store.LeaveAsync(Connection).ConfigureAwait(false);
        _hasEnded = true;
        await Connection.DisposeAsync().ConfigureAwait(false);
    }

    /// <summary>
    /// Returns whether the SQLSTATE of a failed commit proves a rollback: a violated constraint (class 23), a
    /// transaction that had already failed, or an explicit rollback code (class 40 and XA_RB*). Any other error may
    /// have occurred after the commit record was written, like PostgreSQL's PANIC 58030 for a failed fsync.
    /// </summary>
    private static bool IsProofOfRollback(string? sqlState) => sqlState switch
    {
        "40003" => false, // Statement completion unknown.
        ['2', '3', _, _, _] => true, // Integrity constraint violation.
        "25P02" => true, // The transaction had already failed.
        ['4', '0', _, _, _] => true, // Transaction rollback.
        ['X', 'A', '1', _, _] => true, // XA_RB*.
        _ => false,
    };

    /// <summary>Commits or rolls back the prepared branch. Returns false if its outcome was a different one.</summary>
    private async Task<bool> EndAsync(bool isCommit, CancellationToken cancellation)
    {
        var matchesDecision = await _store.EndAsync(Connection, _name, isCommit, cancellation).ConfigureAwait(false);
        _hasEnded = true;
        return matchesDecision;
    }
}
