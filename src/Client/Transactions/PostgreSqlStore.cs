using System.Collections.Concurrent;
using System.Data.Common;

namespace Ocf.Client;

/// <summary>
/// A PostgreSQL database that takes part in transactions. Its <c>max_prepared_transactions</c> must be more than zero.
/// </summary>
/// <param name="name">See <see cref="ITransactionStore.Name"/>.</param>
/// <param name="source">Opens connections to it, as an <c>NpgsqlDataSource</c> does.</param>
public sealed class PostgreSqlStore(string name, DbDataSource source) : DatabaseStore(name, source)
{
    /// <summary>The SQLSTATE for a prepared transaction that does not exist.</summary>
    private const string UndefinedObjectSqlState = "42704";

    /// <summary>
    /// An SQL expression that infers from the transaction's locks how it has used foreign tables: none, read or write.
    /// </summary>
    private const string ForeignTableUseSql =
        "(SELECT coalesce(max(CASE mode WHEN 'AccessShareLock' THEN 'read' ELSE 'write' END), 'none') "
        + "FROM pg_foreign_table JOIN pg_locks ON relation = ftrelid AND pid = pg_backend_pid() "
        + "WHERE EXISTS (SELECT FROM pg_foreign_table))";

    /// <summary>
    /// The PostgreSQL transaction id of each branch that this client prepared, for looking up how the branch ended.
    /// </summary>
    private readonly ConcurrentDictionary<string, string> _transactionIds = new();

    /// <inheritdoc/>
    protected internal override Task BeginAsync(
        DbConnection connection, string branch, CancellationToken cancellation) =>
        connection.ExecuteAsync("BEGIN", cancellation);

    /// <inheritdoc/>
    protected internal override async Task<BranchVote> PrepareAsync(
        DbConnection connection, string branch, CancellationToken cancellation)
    {
        // Decide whether the branch can vote read-only. A branch without a transaction id has written no local table,
        // but may still have effects through NOTIFY or a foreign table. PREPARE fails for such effects, so it is the
        // test for them. PREPARE also fails in two harmless cases, which this query detects: on a standby, and in a
        // read-only transaction that has read a foreign table.
        const string sql = "SELECT pg_current_xact_id_if_assigned()::text, (pg_is_in_recovery() OR "
            + $"current_setting('transaction_read_only')::bool AND {ForeignTableUseSql} = 'read')::text";
        var rows = await connection.QueryAsync(sql, cancellation).ConfigureAwait(false);
        var transactionId = rows[0][0];
        var isHarmlessCase = rows[0] is [_, "true"];
        if (transactionId == "" && isHarmlessCase)
        {
            await connection.ExecuteAsync("ROLLBACK", cancellation).ConfigureAwait(false);
            return BranchVote.ReadOnly;
        }

        await connection.ExecuteAsync($"PREPARE TRANSACTION {Quote(branch)}", cancellation).ConfigureAwait(false);
        if (transactionId != "") _transactionIds[branch] = transactionId;
        return BranchVote.Prepared;
    }

    /// <inheritdoc/>
    protected internal override async Task CommitAtOnceAsync(
        DbConnection connection, string branch, CancellationToken cancellation)
    {
        // Run the deferred triggers before COMMIT, because they can raise any SQLSTATE. This query also fails if an
        // earlier statement has failed. COMMIT alone would then roll back without reporting an error.
        const string sql = $"SET CONSTRAINTS ALL IMMEDIATE; SELECT {ForeignTableUseSql}";
        var rows = await connection.QueryBeforeCommitAsync(sql, cancellation).ConfigureAwait(false);
        var foreignUse = rows[0][0];
        try
        {
            await connection.ExecuteAsync("COMMIT", cancellation).ConfigureAwait(false);
        }
        catch (DbException fault) when (foreignUse == "write")
        {
            throw new OutcomeUnknownException($"a foreign server may have committed before: {fault.Message}");
        }
    }

    /// <inheritdoc/>
    protected internal override async Task<bool> EndAsync(
        DbConnection connection, string branch, bool isCommit, CancellationToken cancellation)
    {
        var matchesDecision = true;
        try
        {
            var sql = $"{(isCommit ? "COMMIT" : "ROLLBACK")} PREPARED {Quote(branch)}";
            await connection.ExecuteAsync(sql, cancellation).ConfigureAwait(false);
        }
        catch (DbException fault) when (fault.SqlState == UndefinedObjectSqlState)
        {
            // Another client has ended the branch first, or an administrator has rolled it back by hand.
            if (isCommit && _transactionIds.TryGetValue(branch, out var transactionId))
            {
                var status = await connection.QueryAsync($"SELECT pg_xact_status('{transactionId}')", cancellation)
                    .ConfigureAwait(false);
                matchesDecision = status[0][0] != "aborted";
            }
        }

        _transactionIds.TryRemove(branch, out _);
        return matchesDecision;
    }

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<string>> ListPreparedAsync(
        DbConnection connection, CancellationToken cancellation)
    {
        const string sql = "SELECT gid FROM pg_prepared_xacts WHERE database = current_database()";
        var rows = await connection.QueryAsync(sql, cancellation).ConfigureAwait(false);
        return [.. rows.Select(row => row[0])];
    }

    private static string Quote(string branch) => $"'{branch.Replace("'", "''", StringComparison.Ordinal)}'";
}
