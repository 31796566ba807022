using System.Data.Common;
using System.Globalization;
using System.Text;

namespace Ocf.Client;

/// <summary>A MariaDB database that takes part in transactions through its XA statements.</summary>
/// <param name="name">See <see cref="ITransactionStore.Name"/>.</param>
/// <param name="source">Opens connections to it, as a <c>MySqlDataSource</c> does.</param>
public sealed class MariaDbStore(string name, DbDataSource source) : DatabaseStore(name, source)
{
    /// <summary>
    /// The XA format id that distinguishes Ocf's branches from those of other transaction managers:
    /// <see cref="Xid.OcfFormat"/> in decimal.
    /// </summary>
    private const string FormatId = "5202790";

    /// <summary>The SQLSTATE for a branch that has ended, or belongs to another connection.</summary>
    private const string UnknownXidSqlState = "XAE04";

    /// <summary>The SQLSTATE for a branch that changed nothing, and ended with its connection.</summary>
    private const string RolledBackSqlState = "XA100";

    /// <inheritdoc/>
    protected internal override Task BeginAsync(
        DbConnection connection, string branch, CancellationToken cancellation) =>
        connection.ExecuteAsync($"XA START {FormatXid(branch)}", cancellation);

    /// <inheritdoc/>
    protected internal override async Task<BranchVote> PrepareAsync(
        DbConnection connection, string branch, CancellationToken cancellation)
    {
        await connection.ExecuteAsync($"XA END {FormatXid(branch)}", cancellation).ConfigureAwait(false);
        await connection.ExecuteAsync($"XA PREPARE {FormatXid(branch)}", cancellation).ConfigureAwait(false);
        return BranchVote.Prepared;
    }

    /// <inheritdoc/>
    protected internal override async Task CommitAtOnceAsync(
        DbConnection connection, string branch, CancellationToken cancellation)
    {
        await connection.QueryBeforeCommitAsync($"XA END {FormatXid(branch)}", cancellation).ConfigureAwait(false);
        await connection.ExecuteAsync($"XA COMMIT {FormatXid(branch)} ONE PHASE", cancellation).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    protected internal override async Task<bool> EndAsync(
        DbConnection connection, string branch, bool isCommit, CancellationToken cancellation)
    {
        try
        {
            var sql = $"XA {(isCommit ? "COMMIT" : "ROLLBACK")} {FormatXid(branch)}";
            await connection.ExecuteAsync(sql, cancellation).ConfigureAwait(false);
        }
        catch (DbException fault) when (fault.SqlState is UnknownXidSqlState or RolledBackSqlState)
        {
            // No other connection can end a branch while the connection that prepared it is still open. So the error
            // counts as success only if the branch is no longer listed as prepared.
            var prepared = await ListPreparedAsync(connection, cancellation).ConfigureAwait(false);
            if (prepared.Contains(branch)) throw;
        }

        return true;
    }

    /// <summary>
    /// Kills the connection on the server, so that a pool cannot reuse it. On reuse, MariaDB 10.11 forgets the work
    /// that was prepared on the connection, and still reports its commit as successful.
    /// </summary>
    protected internal override async Task LeaveAsync(DbConnection connection)
    {
        try
        {
            await connection.ExecuteAsync("KILL CONNECTION_ID()", cancellation: default).ConfigureAwait(false);
        }
        catch (Exception fault) when (fault is DbException or InvalidOperationException)
        {
            // This error is expected from a connection that is being killed or was already closed.
        }
    }

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<string>> ListPreparedAsync(
        DbConnection connection, CancellationToken cancellation)
    {
        // The columns are formatID, gtrid_length, bqual_length and data, which is the gtrid followed by the bqual.
        var rows = await connection.QueryAsync("XA RECOVER", cancellation).ConfigureAwait(false);
        return
        [
            .. from row in rows
               where row[0] == FormatId
               let gtridLength = int.Parse(row[1], CultureInfo.InvariantCulture)
               select $"{row[3][..gtridLength]}/{row[3][gtridLength..]}",
        ];
    }

    /// <summary>
    /// Formats a branch name as an XA id. XA takes the name in two parts, and later returns them without the separator.
    /// </summary>
    private static string FormatXid(string branch)
    {
        var slash = branch.IndexOf('/', StringComparison.Ordinal);
        return $"X'{ToHex(branch[..slash])}',X'{ToHex(branch[(slash + 1)..])}',{FormatId}";
    }

    private static string ToHex(string text) => Convert.ToHexString(Encoding.UTF8.GetBytes(text));
}
