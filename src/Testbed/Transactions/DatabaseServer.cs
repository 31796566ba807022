using System.Data.Common;
using System.Diagnostics;
using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>
/// A new database server with a table <c>t</c> of numbers. It listens on a socket in its folder, and on no port.
/// </summary>
/// <param name="folder">The folder for the server's data and socket.</param>
/// <param name="setupCommands">The command lines that create the folder and initialize the database.</param>
/// <param name="serverCommand">The command line that runs the server.</param>
/// <param name="source">Opens connections to the server.</param>
internal sealed class DatabaseServer(
    string folder, string[][] setupCommands, string[] serverCommand, DbDataSource source)
    : IDisposable
{
    private const string PostgreSqlHome = "/usr/lib/postgresql";
    private const string Remedy = "the test needs Debian's packages postgresql and mariadb-server";

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    private readonly ServerProcess _server = new($"{folder}.log", serverCommand);

    /// <summary>
    /// Defines a PostgreSQL server. It refuses to run as root, so under root the user <c>postgres</c> must be able to
    /// reach the folder.
    /// </summary>
    /// <param name="launcher">A command that runs the server, such as <c>env</c>.</param>
    public static DatabaseServer DefinePostgreSql(string folder, params string[] launcher)
    {
        if (!Directory.Exists(PostgreSqlHome))
            throw new CommandFailure(ExitCode.Unavailable, $"there is no {PostgreSqlHome}; {Remedy}");
        var programs = Directory.GetDirectories(PostgreSqlHome).Order().Last() + "/bin";
        var isRoot = Environment.IsPrivilegedProcess;
        string[] user = isRoot ? ["setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"] : [];
        return new DatabaseServer(
            folder,
            [
                isRoot ? ["install", "-d", "-m", "700", "-o", "postgres", folder] : ["mkdir", "-m", "700", folder],
                [.. user, $"{programs}/initdb", folder, "-A", "trust", "-U", "postgres", "--no-locale", "--no-sync"],
            ],
            [
                .. launcher, .. user, $"{programs}/postgres", "-D", folder, "-h", "", "-k", folder, "-p", "5432",
                "-c", "max_prepared_transactions=20", "-c", "shared_buffers=16MB",
                "-c", "dynamic_shared_memory_type=mmap",
            ],
            DataSources.PostgreSql(folder));
    }

    public static DatabaseServer DefineMariaDb(string folder, params string[] launcher)
    {
        // Servers that share a folder for temporary tables remove each other's when they start.
        string[] common =
            ["--no-defaults", $"--datadir={folder}/data", $"--tmpdir={folder}", $"--user={Environment.UserName}"];
        return new DatabaseServer(
            folder,
            [
                ["mkdir", "-m", "700", folder],
                ["mariadb-install-db", .. common, "--auth-root-authentication-method=normal", "--skip-test-db"],
            ],
            [
                .. launcher, "/usr/sbin/mariadbd", .. common, "--skip-networking", $"--socket={folder}/socket",
                "--innodb-buffer-pool-size=16M",
            ],
            DataSources.MariaDb(folder));
    }

    /// <summary>Initializes the database, starts the server, and creates the table.</summary>
    public async Task CreateAsync(CancellationToken cancellation)
    {
        foreach (var step in setupCommands)
        {
            using var process = new ServerProcess($"{folder}.log", step);
            if (await process.RunAsync(cancellation) != 0)
                throw new CommandFailure(
                    ExitCode.Unavailable, $"'{string.Join(' ', step)}' has failed: {process.LogTail}; {Remedy}");
        }

        await StartAsync(cancellation);
        await using var create = source.CreateCommand("CREATE TABLE t (number INT PRIMARY KEY)");
        await create.ExecuteNonQueryAsync(cancellation);
    }

    /// <summary>Starts the server, unless it runs, and waits until it answers.</summary>
    public async Task StartAsync(CancellationToken cancellation)
    {
        for (var clock = Stopwatch.StartNew(); ; await Task.Delay(RetryDelay, cancellation))
        {
            // After a kill, PostgreSQL exits immediately until its old processes are gone, so keep restarting it.
            _server.Start();
            try
            {
                await using var connection = await source.OpenConnectionAsync(cancellation);
                return;
            }
            catch (DbException fault)
            {
                if (clock.Elapsed > Timeout)
                    throw new CommandFailure(ExitCode.Unavailable, $"{fault.Message}: {_server.LogTail}");
            }
        }
    }

    public void Kill() => _server.Kill();

    public void Dispose()
    {
        _server.Dispose();
        source.Dispose();
        RemoveSharedMemory();
    }

    /// <summary>
    /// Removes the shared memory segment that a killed PostgreSQL leaves behind. Line 7 of its lock file has the
    /// segment's key and id.
    /// </summary>
    private void RemoveSharedMemory()
    {
        var lockFile = $"{folder}/postmaster.pid";
        var line = File.Exists(lockFile) ? File.ReadLines(lockFile).ElementAtOrDefault(6) : null;
        if (line?.Split(' ', StringSplitOptions.RemoveEmptyEntries) is not [_, var id]) return;
        using var removal = Process.Start("/bin/sh", ["-c", "ipcrm -m \"$0\" 2> /dev/null", id]);
        removal.WaitForExit();
    }
}
