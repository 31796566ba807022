using System.Diagnostics;
using System.Globalization;
using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>Measures the advisory locks of a temporary PostgreSQL server with <c>pgbench</c>.</summary>
internal static class PostgreSqlLocks
{
    private const string InstallRoot = "/usr/lib/postgresql";

    /// <summary>Returns one row of results, or none if PostgreSQL is not installed.</summary>
    public static IEnumerable<RequestMeasurement> Measure(int rounds, int locksPerRound)
    {
        if (!Directory.Exists(InstallRoot)) return [];
        var binDirectory = Path.Combine(Directory.GetDirectories(InstallRoot).Order().Last(), "bin");
        var folder = Directory.CreateTempSubdirectory("ocf-postgresql-").FullName;
        // PostgreSQL refuses to run as root.
        string[] runAsPrefix = Environment.UserName == "root"
            ? ["setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"]
            : [];
        if (runAsPrefix.Length > 0) Run(["chown", "-R", "postgres", folder]);
        var data = Path.Combine(folder, "data");
        File.WriteAllText(
            Path.Combine(folder, "lock.sql"), "select pg_advisory_lock(1);\nselect pg_advisory_unlock(1);\n");
        string[] pgCtl = [.. runAsPrefix, $"{binDirectory}/pg_ctl", "-D", data, "-w", "-l", $"{folder}/log"];
        Run([.. runAsPrefix, $"{binDirectory}/initdb", "-D", data, "-A", "trust", "-U", "postgres", "--no-sync"]);
        // The server listens only on a Unix socket in the folder (-k), and on no TCP address (-h '').
        Run([.. pgCtl, "-o", $"-h '' -k {folder}", "start"]);
        try
        {
            var lockingTicks = 0L;
            var measurement = RequestMeasurement.Measure("PostgreSQL: taken and released", rounds, () =>
            {
                var durations = TimeRound(binDirectory, folder, locksPerRound);
                lockingTicks += durations.Sum();
                return durations;
            });
            // The rate must not include the time that pgbench takes to start and to connect.
            return [measurement with { Rate = (long)rounds * locksPerRound * TimeSpan.TicksPerSecond / lockingTicks }];
        }
        finally
        {
            Run([.. pgCtl, "-m", "immediate", "stop"]);
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>
    /// Runs <c>pgbench</c> and returns the duration of each lock and unlock in ticks. The third field of each log line
    /// has it in microseconds.
    /// </summary>
    private static long[] TimeRound(string binDirectory, string folder, int locksPerRound)
    {
        foreach (var old in Directory.GetFiles(folder, "turn.*")) File.Delete(old);
        // Skip the vacuum (-n), run the script (-f) that many times (-t), and log the duration of each run (-l).
        Run([
            $"{binDirectory}/pgbench", "-h", folder, "-U", "postgres", "-n", "-M", "prepared", "-f",
            $"{folder}/lock.sql",
            "-t", locksPerRound.ToString(CultureInfo.InvariantCulture), "-l", $"--log-prefix={folder}/turn", "postgres",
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
        var start = new ProcessStartInfo(Real.Launch.FindExecutable(command[0]), command[1..])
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
