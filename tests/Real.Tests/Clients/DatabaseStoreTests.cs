using System.Data.Common;
using MySqlConnector;
using Npgsql;
using Ocf.Cli;
using Ocf.Client;

namespace Ocf.Tests;

/// <summary>A real PostgreSQL and a real MariaDB as stores, over the providers that .NET programs use.</summary>
public sealed class DatabaseStoreTests(DatabaseStoreTests.Servers servers)
    : IClassFixture<DatabaseStoreTests.Servers>, IDisposable
{
    private readonly LocalNode _local = new LocalNode().Start();
    private readonly PostgreSqlStore _orders = new("orders", servers.PostgreSql);
    private readonly MariaDbStore _stock = new("stock", servers.MariaDb);

    private ClusterTransactions Transactions => new Cluster(_local.Socket).Transactions;

    public void Dispose() => _local.Dispose();

    /// <summary>TX3: a program that overlooks the error of a statement must hear of it at the latest then.</summary>
    [Theory]
    [InlineData("INSERT INTO t VALUES (-1); INSERT INTO t VALUES (-1)")]
    [InlineData("CREATE TABLE u (n INT UNIQUE DEFERRABLE INITIALLY DEFERRED); INSERT INTO u VALUES (1), (1)")]
    public async Task What_the_only_database_refuses_is_rolled_back(string sql)
    {
        await using var transaction = await Transactions.BeginAsync();
        var connection = await transaction.OpenAsync(_orders);
        await Xunit.Record.ExceptionAsync(() => RunAsync(connection, sql));
        await Assert.ThrowsAsync<TransactionRolledBackException>(() => transaction.CommitAsync());
    }

    /// <summary>TX6, TX13: a person rolls back in one database what is committed in the other one.</summary>
    [Fact]
    public async Task What_was_ended_by_hand_is_told_and_remembered()
    {
        var watched = new WatchedStore(_orders, passed =>
        {
            if (passed is not { Order: WatchedStore.Commit, IsAfter: false }) return;
            using var list = servers.PostgreSql.CreateCommand("SELECT gid FROM pg_prepared_xacts");
            using var person = servers.PostgreSql.CreateCommand($"ROLLBACK PREPARED '{list.ExecuteScalar()}'");
            person.ExecuteNonQuery();
        });
        await using (var transaction = await Transactions.BeginAsync())
        {
            var branch = (WatchedStore.Branch)await transaction.JoinAsync(watched);
            await RunAsync(((DatabaseBranch)branch.Inner).Connection, "INSERT INTO t VALUES (1)");
            await RunAsync(await transaction.OpenAsync(_stock), "INSERT INTO t VALUES (1)");
            await Assert.ThrowsAsync<TransactionMixedException>(() => transaction.CommitAsync());
        }

        var known = Assert.Single(await Transactions.ListAsync());
        Assert.Equal((TransactionProgress.Contradicted, "orders"), (known.Progress, Assert.Single(known.Stores)));
        Assert.True(await Transactions.ResolveAsync(known.Id));
        Assert.Empty(await Transactions.ListAsync());
    }

    /// <summary>The kernel would keep the segment until the machine starts again, and has room for 4,096.</summary>
    [Fact]
    public async Task A_server_that_is_disposed_leaves_no_shared_memory()
    {
        using var folder = new TemporaryFolder();
        File.SetUnixFileMode(folder.Path, File.GetUnixFileMode(folder.Path) | UnixFileMode.OtherExecute);
        string[] segment;
        using (var server = DatabaseServer.PostgreSql(folder.At("data")))
        {
            await server.CreateAsync(default);
            segment = WordsOf(File.ReadLines(folder.At("data/postmaster.pid")).ElementAt(6));
            Assert.Contains(Segments(), each => each[1] == segment[1]);
        }

        Assert.DoesNotContain(Segments(), each => each[1] == segment[1]);

        static IEnumerable<string[]> Segments() => File.ReadAllLines("/proc/sysvipc/shm").Select(WordsOf);
        static string[] WordsOf(string line) => line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
    }

    /// <summary>MariaDB forgets what was prepared if the same connection is used again.</summary>
    [Fact]
    public async Task What_is_prepared_survives_the_pool_of_its_connection()
    {
        var branch = (DatabaseBranch)await _stock.BeginAsync("pool/1", default);
        await RunAsync(branch.Connection, "INSERT INTO t VALUES (2)");
        await branch.PrepareAsync(default);
        await branch.DisposeAsync();
        // The server ends the connection after its answer, and no other connection can commit the branch before.
        const string attached = "SELECT COUNT(*) FROM information_schema.innodb_trx WHERE trx_mysql_thread_id <> 0";
        using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        while (await CountAsync(attached) > 0) await Task.Delay(200, patience.Token);
        Assert.Contains("pool/1", await _stock.ListPreparedAsync(default));
        Assert.True(await _stock.CommitAsync("pool/1", default));
        Assert.Equal(1, await CountAsync("SELECT COUNT(*) FROM t WHERE number = 2"));
    }

    private static async Task RunAsync(DbConnection connection, string sql)
    {
        await using var command = connection.CreateCommand();
        command.CommandText = sql;
        await command.ExecuteNonQueryAsync();
    }

    private async Task<int> CountAsync(string sql)
    {
        await using var count = servers.MariaDb.CreateCommand(sql);
        return Convert.ToInt32(await count.ExecuteScalarAsync(), null);
    }

    public sealed class Servers : IAsyncLifetime
    {
        private readonly TemporaryFolder _folder = new();
        private readonly DatabaseServer[] _servers;

        public Servers()
        {
            File.SetUnixFileMode(_folder.Path, File.GetUnixFileMode(_folder.Path) | UnixFileMode.OtherExecute);
            _servers = [DatabaseServer.PostgreSql(_folder.At("orders")), DatabaseServer.MariaDb(_folder.At("stock"))];
        }

        public DbDataSource PostgreSql =>
            field ??= NpgsqlDataSource.Create($"Host={_folder.At("orders")};Username=postgres;Pooling=false");

        /// <summary>Its connections are used again.</summary>
        public DbDataSource MariaDb => field ??= new MySqlDataSource(
            $"Server={_folder.At("stock")}/socket;Protocol=Unix;User ID=root;Database=mysql");

        public async ValueTask InitializeAsync() =>
            await Task.WhenAll(_servers.Select(server => server.CreateAsync(default)));

        public ValueTask DisposeAsync()
        {
            foreach (var server in _servers) server.Dispose();
            _folder.Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
