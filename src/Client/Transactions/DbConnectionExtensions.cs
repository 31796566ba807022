using System.Data.Common;
using System.Globalization;
using System.Text;

namespace Ocf.Client;

/// <summary>Helpers that run short SQL statements on any ADO.NET connection.</summary>
internal static class DbConnectionExtensions
{
    public static async Task ExecuteAsync(this DbConnection connection, string sql, CancellationToken cancellation)
    {
        var command = connection.CreateCommand();
        await using (command.ConfigureAwait(false))
        {
            command.CommandText = sql;
            await command.ExecuteNonQueryAsync(cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>Runs a query and returns its rows, with each column as text.</summary>
    public static async Task<IReadOnlyList<string[]>> QueryAsync(
        this DbConnection connection, string sql, CancellationToken cancellation)
    {
        var command = connection.CreateCommand();
        await using (command.ConfigureAwait(false))
        {
            command.CommandText = sql;
            var reader = await command.ExecuteReaderAsync(cancellation).ConfigureAwait(false);
            await using (reader.ConfigureAwait(false))
            {
                var rows = new List<string[]>();
                while (await reader.ReadAsync(cancellation).ConfigureAwait(false))
                    rows.Add(
                        [.. Enumerable.Range(0, reader.FieldCount).Select(column => ConvertToText(reader[column]))]);
                return rows;
            }
        }
    }

    /// <summary>Runs the last statement before a commit. If it fails in any way, no commit is sent.</summary>
    /// <exception cref="TransactionRolledBackException">The statement has failed.</exception>
    public static async Task<IReadOnlyList<string[]>> QueryBeforeCommitAsync(
        this DbConnection connection, string sql, CancellationToken cancellation)
    {
        try
        {
            return await connection.QueryAsync(sql, cancellation).ConfigureAwait(false);
        }
        catch (DbException fault)
        {
            throw new TransactionRolledBackException(fault.Message);
        }
    }

    private static string ConvertToText(object value) => value is byte[] bytes
        ? Encoding.UTF8.GetString(bytes)
        : Convert.ToString(value, CultureInfo.InvariantCulture) ?? "";
}
