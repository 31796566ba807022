using System.Data.Common;
using System.Diagnostics;
using MySqlConnector;
using Npgsql;
using Ocf.Cli;
using Ocf.Client;
using Ocf.TestbedCli;

namespace Ocf.Tests;

/// <summary>A real PostgreSQL and a real MariaDB as stores, over the providers that .NET programs use.</summary>
[Needs(Need.Databases)]
[Slow]
public sealed class DatabaseStoreTests(DatabaseStoreTests.Servers servers)
    : IClassFixture<DatabaseStoreTests.Servers>, IDisposable
{
    private readonly LocalNode _local = new LocalNode().Start();

    private PostgreSqlStore Orders => field ??= new("orders", servers.PostgreSql);

    private MariaDbStore Stock => field ??= new("stock", servers.MariaDb);

    private ClusterTransactions Transactions => new Cluster(_local.Socket).Transactions;

    public void Dispose() => _local.Dispose();

    /// <summary>A program that overlooks the error of a statement must hear of it at the latest then.</summary>
    [Theory]
    [InlineData("INSERT INTO t VALUES (-1); INSERT INTO t VALUES (-1)")]
    [InlineData("CREATE TABLE u (n INT UNIQUE DEFERRABLE INITIALLY DEFERRED); INSERT INTO u VALUES (1), (1)")]
    [InlineData("""
        CREATE FUNCTION veto() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''no''; END';
        CREATE CONSTRAINT TRIGGER veto AFTER INSERT ON t INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION veto();
        INSERT INTO t VALUES (-1)
        """)]
    public async Task What_the_only_database_refuses_is_rolled_back(string sql)
    {
        await using var transaction = await Transactions.BeginAsync();
        var connection = await transaction.OpenAsync(Orders);
        await Xunit.Record.ExceptionAsync(() => RunAsync(connection, sql));
        await Assert.ThrowsAsync<TransactionRolledBackException>(() => transaction.CommitAsync());
    }

    /// <summary>The commit record is written, its fsync fails, and recovery finds the record.</summary>
    [Theory, InlineData("orders"), InlineData("stock")]
    [Needs(Need.Compiler)]
    public async Task A_commit_whose_fsync_fails_is_not_called_a_rollback(string name)
    {
        await using var own = new Servers();
        var server = await own.StartWithFailingSyncAsync(name);
        var source = name == "orders" ? own.PostgreSql : own.MariaDb;
        await using var transaction = await Transactions.BeginAsync();
        var connection = await transaction.OpenAsync(
            name == "orders" ? new PostgreSqlStore(name, source) : new MariaDbStore(name, source));
        await RunAsync(connection, "INSERT INTO t VALUES (1)");
        await Assert.ThrowsAsync<OutcomeUnknownException>(() => transaction.CommitAsync());
        server.Kill();
        await server.StartAsync(default);
        Assert.Equal(1, await CountAsync("SELECT COUNT(*) FROM t", source));
    }

    [Theory]
    [InlineData("NOTIFY news", "NOTIFY")]
    [InlineData("SET TRANSACTION READ ONLY; NOTIFY news", "NOTIFY")]
    [InlineData("INSERT INTO far VALUES (3)", "postgres_fdw")]
    [InlineData("INSERT INTO far VALUES (3); SET TRANSACTION READ ONLY", "postgres_fdw")]
    public async Task Effects_without_a_transaction_id_are_not_committed_in_phase_one(string sql, string reason)
    {
        await using var transaction = await Transactions.BeginAsync();
        await RunAsync(await transaction.OpenAsync(Orders), sql);
        await RunAsync(await transaction.OpenAsync(Stock), "INSERT INTO t VALUES (3)");
        var refusal = await Assert.ThrowsAsync<TransactionRolledBackException>(() => transaction.CommitAsync());
        Assert.Contains(reason, refusal.Message);
        foreach (var source in new[] { servers.PostgreSql, servers.MariaDb })
            Assert.Equal(0, await CountAsync("SELECT COUNT(*) FROM t WHERE number = 3", source));
    }

    [Theory]
    [InlineData("SELECT * FROM t", 4)]
    [InlineData("SET TRANSACTION READ ONLY; SELECT * FROM far", 5)]
    public async Task A_branch_that_only_reads_lets_the_others_commit(string sql, int number)
    {
        await using var transaction = await Transactions.BeginAsync();
        await RunAsync(await transaction.OpenAsync(Orders), sql);
        await RunAsync(await transaction.OpenAsync(Stock), $"INSERT INTO t VALUES ({number})");
        await transaction.CommitAsync();
        Assert.Equal(1, await CountAsync($"SELECT COUNT(*) FROM t WHERE number = {number}"));
        Assert.Empty(await Orders.ListPreparedAsync(default));
    }

    /// <summary>PostgreSQL commits on foreign servers before it checks its own transaction.</summary>
    [Theory, InlineData("t", 6, 0), InlineData("far", 7, 1)]
    public async Task A_serialisation_failure_is_a_rollback_only_without_foreign_writes(
        string table, int number, int kept)
    {
        const string skew = "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE; INSERT INTO sums SELECT COUNT(*) FROM sums";
        await using var transaction = await Transactions.BeginAsync();
        await RunAsync(await transaction.OpenAsync(Orders), $"{skew}; INSERT INTO {table} VALUES ({number})");
        await using var other = await servers.PostgreSql.OpenConnectionAsync();
        await RunAsync(other, $"BEGIN; {skew}; COMMIT");
        var expected = kept == 0 ? typeof(TransactionRolledBackException) : typeof(OutcomeUnknownException);
        await Assert.ThrowsAsync(expected, () => transaction.CommitAsync());
        Assert.Equal(kept, await CountAsync($"SELECT COUNT(*) FROM t WHERE number = {number}", servers.PostgreSql));
    }

    /// <summary>A person rolls back in one database what is committed in the other one.</summary>
    [Fact]
    public async Task What_was_ended_by_hand_is_told_and_remembered()
    {
        var watched = new WatchedStore(Orders, passed =>
        {
            if (passed is not { Operation: WatchedStore.Commit, IsAfter: false }) return;
            using var list = servers.PostgreSql.CreateCommand("SELECT gid FROM pg_prepared_xacts");
            using var person = servers.PostgreSql.CreateCommand($"ROLLBACK PREPARED '{list.ExecuteScalar()}'");
            person.ExecuteNonQuery();
        });
        await using (var transaction = await Transactions.BeginAsync())
        {
            var branch = (WatchedStore.Branch)await transaction.JoinAsync(watched);
            await RunAsync(((DatabaseBranch)branch.Inner).Connection, "INSERT INTO t VALUES (1)");
            await RunAsync(await transaction.OpenAsync(Stock), "INSERT INTO t VALUES (1)");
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
        using (var server = DatabaseServer.DefinePostgreSql(folder.At("data")))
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
        var branch = (DatabaseBranch)await Stock.BeginAsync("pool/1", default);
        await RunAsync(branch.Connection, "INSERT INTO t VALUES (2)");
        await branch.PrepareAsync(default);
        await branch.DisposeAsync();
        // The server ends the connection after its answer, and no other connection can commit the branch before.
        const string attached = "SELECT COUNT(*) FROM information_schema.innodb_trx WHERE trx_mysql_thread_id <> 0";
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        while (await CountAsync(attached) > 0) await Task.Delay(200, timeout.Token);
        Assert.Contains("pool/1", await Stock.ListPreparedAsync(default));
        Assert.True(await Stock.CommitAsync("pool/1", default));
        Assert.Equal(1, await CountAsync("SELECT COUNT(*) FROM t WHERE number = 2"));
    }

    private static async Task RunAsync(DbConnection connection, string sql)
    {
        await using var command = connection.CreateCommand();
        command.CommandText = sql;
        await command.ExecuteNonQueryAsync();
    }

    private async Task<int> CountAsync(string sql, DbDataSource? source = null)
    {
        await using var count = (source ?? servers.MariaDb).CreateCommand(sql);
        return Convert.ToInt32(await count.ExecuteScalarAsync(), null);
    }

    public sealed class Servers : IAsyncLifetime
    {
        private readonly TemporaryFolder _folder = new();
        private readonly DatabaseServer[] _servers = [];

        public Servers()
        {
            if (!TestMachine.Has(Need.Databases)) return;
            File.SetUnixFileMode(_folder.Path, File.GetUnixFileMode(_folder.Path) | UnixFileMode.OtherExecute);
            _servers = [DatabaseServer.DefinePostgreSql(_folder.At("orders")),
                DatabaseServer.DefineMariaDb(_folder.At("stock"))];
        }

        public DbDataSource PostgreSql =>
            field ??= NpgsqlDataSource.Create($"Host={_folder.At("orders")};Username=postgres;Pooling=false");

        /// <summary>Its connections are used again.</summary>
        public DbDataSource MariaDb => field ??= new MySqlDataSource(
            $"Server={_folder.At("stock")}/socket;Protocol=Unix;User ID=root;Database=mysql");

        public async ValueTask InitializeAsync()
        {
            if (_servers is []) return;
            await Task.WhenAll(_servers.Select(server => server.CreateAsync(default)));
            await using var connection = await PostgreSql.OpenConnectionAsync();
            await RunAsync(connection, $"""
                CREATE TABLE sums (number INT);
                CREATE EXTENSION postgres_fdw;
                CREATE SERVER itself FOREIGN DATA WRAPPER postgres_fdw OPTIONS (host '{_folder.At("orders")}');
                CREATE USER MAPPING FOR postgres SERVER itself;
                CREATE FOREIGN TABLE far (number INT) SERVER itself OPTIONS (table_name 't')
                """);
        }

        /// <summary>Starts one server alone. Its sync fails when it commits in one phase.</summary>
        internal async Task<DatabaseServer> StartWithFailingSyncAsync(string name)
        {
            var library = _folder.At("failing-commit.so");
            using var gcc = Process.Start("gcc", ["-shared", "-fPIC", "-o", library, Beside.Me("failing-commit.c")]);
            await gcc.WaitForExitAsync();
            Assert.Equal(0, gcc.ExitCode);
            string[] launcher = ["prlimit", "--core=0", "env", $"LD_PRELOAD={library}"];
            var server = name == "orders"
                ? _servers[0] = DatabaseServer.DefinePostgreSql(_folder.At(name), launcher)
                : _servers[1] = DatabaseServer.DefineMariaDb(_folder.At(name), launcher);
            await server.CreateAsync(default);
            return server;
        }

        public ValueTask DisposeAsync()
        {
            foreach (var server in _servers) server.Dispose();
            _folder.Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
