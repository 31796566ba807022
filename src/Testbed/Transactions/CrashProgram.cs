using System.Data.Common;
using System.Diagnostics;
using System.Globalization;
using Ocf.Cli;
using Ocf.Client;

namespace Ocf.TestbedCli;

/// <summary>
/// The client program of the crash tests for distributed transactions. Each of its transactions writes a number into
/// the three stores of a <see cref="CrashSite"/>: PostgreSQL, MariaDB, and the cluster's own node store. A test kills a
/// process in mid-commit, recovers, and then looks up which stores have the number.
/// </summary>
internal sealed class CrashProgram(string folder, ITransactionStore[] stores)
{
    public IReadOnlyList<ITransactionStore> Stores => stores;

    /// <summary>All crash points: before and after the prepare and the commit of each store.</summary>
    public IReadOnlyList<CrashMoment> CrashPoints { get; } =
    [
        .. from operation in new[] { WatchedStore.Prepare, WatchedStore.Commit }
           from store in stores
           from isAfter in new[] { false, true }
           select new CrashMoment(store.Name, operation, isAfter),
    ];

    public static async Task<CrashProgram> OpenAsync(string folder, CancellationToken stop) => new(folder, [
        new PostgreSqlStore(
            CrashSite.PostgreSql, DataSources.PostgreSql($"{folder}/{CrashSite.PostgreSql}")),
        new MariaDbStore(CrashSite.MariaDb, DataSources.MariaDb($"{folder}/{CrashSite.MariaDb}")),
        await CrashSite.CreateClient(folder, CrashSite.Participant).Transactions.OpenNodeStoreAsync(stop),
    ]);

    /// <summary>Runs a transaction in this process, and kills the process at a crash point.</summary>
    /// <param name="arguments">The folder, the number to write, and the index of the crash point.</param>
    public static async Task WriteAndCrashAsync(string[] arguments, CancellationToken stop)
    {
        var program = await OpenAsync(arguments[0], stop);
        var crashPoint = program.CrashPoints[int.Parse(arguments[2], CultureInfo.InvariantCulture)];
        using var self = Process.GetCurrentProcess();
        await program.WriteAsync(arguments[1], crashPoint, self.Kill, stop);
    }

    /// <summary>
    /// Writes the number into all stores in one transaction, and calls <paramref name="kill"/> at the crash point
    /// <paramref name="crashPoint"/>.
    /// </summary>
    /// <returns>Whether the transaction committed, or null if the client did not learn the outcome.</returns>
    public async Task<bool?> WriteAsync(string number, CrashMoment crashPoint, Action kill, CancellationToken stop)
    {
        try
        {
            var transactions = CrashSite.CreateClient(folder, CrashSite.Coordinator).Transactions;
            await using var transaction = await transactions.BeginAsync(cancellation: stop);
            foreach (var store in stores)
            {
                // The wrapper reports each crash point that the store passes.
                var watched = new WatchedStore(store, reachedPoint => { if (reachedPoint == crashPoint) kill(); });
                var branch = ((WatchedStore.Branch)await transaction.JoinAsync(watched, stop)).Inner;
                if (branch is NodeStoreBranch nodeStoreBranch) nodeStoreBranch.Set(number, "");
                else await ExecuteSqlAsync(branch, $"INSERT INTO t VALUES ({number})", stop);
            }

            await transaction.CommitAsync(stop);
            return true;
        }
        catch (TransactionRolledBackException)
        {
            return false;
        }
        catch (OutcomeUnknownException)
        {
            return null;
        }
    }

    /// <summary>The names of the stores that have the number.</summary>
    public async Task<List<string>> FindStoresWithNumberAsync(string number, CancellationToken stop)
    {
        var found = new List<string>();
        foreach (var store in stores)
        {
            await using var branch = await store.BeginAsync($"find/{number}", stop);
            var value = branch is NodeStoreBranch nodeStoreBranch
                ? await nodeStoreBranch.GetAsync(number, stop)
                : await ExecuteSqlAsync(branch, $"SELECT number FROM t WHERE number = {number}", stop);
            if (value is not null) found.Add(store.Name);
        }

        return found;
    }

    /// <summary>Resolves the transactions that are in doubt in the stores, through the given node.</summary>
    /// <returns>A phrase that describes what is still unresolved, or null if nothing is.</returns>
    public async Task<string?> RecoverAsync(string node, CancellationToken stop)
    {
        var transactions = CrashSite.CreateClient(folder, node).Transactions;
        try
        {
            foreach (var store in stores) await transactions.RecoverAsync(store, stop);
            if (await transactions.ListAsync(stop) is [var unresolvedTransaction, ..])
                return TransactionText.FormatLine(unresolvedTransaction, DateTimeOffset.UtcNow);
            foreach (var store in stores)
                if (await store.ListPreparedAsync(stop) is [var branch, ..])
                    return $"{branch} is prepared in {store.Name}";
            return null;
        }
        catch (Exception fault) when (fault is NodeUnavailableException or OutcomeUnknownException or DbException)
        {
            return fault.Message;
        }
    }

    private static async Task<object?> ExecuteSqlAsync(ITransactionBranch branch, string sql, CancellationToken stop)
    {
        await using var statement = ((DatabaseBranch)branch).Connection.CreateCommand();
        statement.CommandText = sql;
        return await statement.ExecuteScalarAsync(stop);
    }
}
