using System.Diagnostics;
using System.Globalization;

namespace Ocf.Cli;

/// <summary>Measures the advisory locks of a temporary PostgreSQL server with <c>pgbench</c>.</summary>
internal static class PostgreSqlLocks
{
    private const string Home = "/usr/lib/postgresql";

    /// <summary>Returns one row of results, or none if PostgreSQL is not installed.</summary>
    public static IEnumerable<RequestsRow> Measure(int rounds, int turns)
    {
        if (!Directory.Exists(Home)) return [];
        var programs = Path.Combine(Directory.GetDirectories(Home).Order().Last(), "bin");
        var folder = Directory.CreateTempSubdirectory("ocf-postgresql-").FullName;
        // PostgreSQL refuses to run as root.
        string[] user = Environment.UserName == "root"
            ? ["setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"]
            : [];
        if (user.Length > 0) Run(["chown", "-R", "postgres", folder]);
        var data = Path.Combine(folder, "data");
        File.WriteAllText(
            Path.Combine(folder, "lock.sql"), "select pg_advisory_lock(1);\nselect pg_advisory_unlock(1);\n");
        string[] server = [.. user, $"{programs}/pg_ctl", "-D", data, "-w", "-l", $"{folder}/log"];
        Run([.. user, $"{programs}/initdb", "-D", data, "-A", "trust", "-U", "postgres", "--no-sync"]);
        Run([.. server, "-o", $"-h '' -k {folder}", "start"]);
        try
        {
            return [RequestsRow.Of("PostgreSQL: taken and released", rounds, () => Turn(programs, folder, turns))];
        }
        finally
        {
            Run([.. server, "-m", "immediate", "stop"]);
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>
    /// Runs <c>pgbench</c> and returns the duration of each lock and unlock in ticks. The third field of each log line
    /// has it in microseconds.
    /// </summary>
    private static long[] Turn(string programs, string folder, int turns)
    {
        foreach (var old in Directory.GetFiles(folder, "turn.*")) File.Delete(old);
        Run([
            $"{programs}/pgbench", "-h", folder, "-U", "postgres", "-n", "-M", "prepared", "-f", $"{folder}/lock.sql",
            "-t", turns.ToString(CultureInfo.InvariantCulture), "-l", $"--log-prefix={folder}/turn", "postgres",
        ]);
        return
        [
            .. File.ReadLines(Directory.GetFiles(folder, "turn.*").Single())
                .Select(line => long.Parse(line.Split(' ')[2], CultureInfo.InvariantCulture))
                .Select(microseconds => microseconds * TimeSpan.TicksPerMicrosecond),
        ];
    }

    private static void Run(string[] command)
    {
        var start = new ProcessStartInfo(Real.Launch.Find(command[0]), command[1..])
        {
            RedirectStandardOutput = true, RedirectStandardError = true, WorkingDirectory = "/",
        };
        using var process = Process.Start(start)
            ?? throw new CommandFailure(ExitCode.Unavailable, $"'{command[0]}' does not start");
        var error = process.StandardError.ReadToEndAsync();
        process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        if (process.ExitCode != 0)
            throw new CommandFailure(ExitCode.Unavailable, $"'{string.Join(' ', command)}' failed: {error.Result}");
    }
}
