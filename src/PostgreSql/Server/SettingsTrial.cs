using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;

namespace Ocf.PostgreSql;

/// <summary>What a <see cref="SettingsTrial"/> starts a server with.</summary>
/// <param name="HbaRules">Lines of <c>pg_hba.conf</c>.</param>
internal sealed record TrialSetup(string Settings, string[] HbaRules)
{
    /// <summary>The node's own <c>postgresql.conf</c>, which is read before the settings.</summary>
    public string? NodeConfig { get; init; }

    /// <summary>The files and folders that relative paths in the settings and the rules can name.</summary>
    public string[] Files { get; init; } = [];

    /// <summary>Whether the TLS files are not on this node yet, so that the trial must run without TLS.</summary>
    public bool LacksCertificates { get; init; }

    /// <summary>
    /// Whether error messages give line numbers. False if the lines were put together from several files, so that
    /// their numbers mean nothing.
    /// </summary>
    public bool ReportsLineNumbers { get; init; } = true;
}

/// <summary>
/// Has PostgreSQL itself validate settings and authentication rules before any copy gets them. Only a real start loads
/// libraries and certificates and binds addresses, so this creates a small temporary database and starts a server on it
/// at a free port.
/// </summary>
internal sealed partial class SettingsTrial(ServerPaths paths, CancellationToken cancellation = default)
{
    private const string InvalidRuleQuery =
        "select line_number, error from pg_hba_file_rules where type is null and error is not null limit 1";

    /// <summary>Starts a temporary server with the settings, checks it, and removes it again.</summary>
    /// <returns>An error message; null if the settings and rules are valid.</returns>
    public string? Run(TrialSetup setup)
    {
        var folder = Directory.CreateTempSubdirectory("ocf-trial-").FullName;
        var trialPaths = paths with { Data = $"{folder}/data" };
        try
        {
            var config = CreateDatabase(trialPaths, setup, folder);
            var serverLog = new List<string>();
            var serverTask = Background.Run(() => RunServer(trialPaths, config, setup, serverLog));
            try
            {
                var postmaster = new Postmaster(trialPaths);
                Postmaster.WaitFor(() => serverTask.IsCompleted || postmaster.IsReady, ManagedServer.Timeout);
                cancellation.ThrowIfCancellationRequested();
                // A server that has ended already has failed to start.
                if (serverTask.IsCompleted) return ExplainStartFailure(serverLog, setup);
                if (CheckInSession(trialPaths, setup) is { } error) return error;
            }
            finally
            {
                new Postmaster(trialPaths).Stop(TimeSpan.Zero);
                Task.WaitAny([serverTask], Postmaster.KillTimeout);
            }

            // The trial cannot test the memory and the log folder, which the real server is using, so check them here.
            return new MachineLimits(paths, config, name => ReadSetting(trialPaths, config, name)).FindStartObstacle();
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>Creates the temporary database and its configuration file.</summary>
    /// <returns>The path of that configuration file.</returns>
    private string CreateDatabase(ServerPaths trialPaths, TrialSetup setup, string folder)
    {
        new ServerPrograms(paths, cancellation)
            .Run("initdb", "--no-sync", "--wal-segsize=1", "--auth=peer", "-D", trialPaths.Data);
        // Link the files into the trial's data directory, so that relative paths find them. The file of ALTER SYSTEM,
        // postgresql.auto.conf, is copied instead, because RemoveNote changes it below: it removes the limits that the
        // agent has recorded there.
        foreach (var entry in setup.Files)
        {
            var link = trialPaths.InData(Path.GetFileName(entry));
            if (Path.GetFileName(entry) == "postgresql.auto.conf") File.Copy(entry, link, overwrite: true);
            else if (!Path.Exists(link)) File.CreateSymbolicLink(link, entry);
        }

        ServerLimits.RemoveNote(trialPaths);

        // The configuration consists of the agent's defaults, then the node's own file, then the settings under test.
        File.WriteAllText($"{folder}/settings", setup.Settings + "\n");
        string[] included =
            setup.NodeConfig is { } nodeConfig ? [nodeConfig, $"{folder}/settings"] : [$"{folder}/settings"];
        File.WriteAllLines(
            $"{folder}/trial.conf",
            [ServerSettings.Defaults, .. included.Select(each => $"include {ServerSettings.Quote(each)}")]);
        return $"{folder}/trial.conf";
    }

    /// <summary>
    /// Runs the trial server until it ends, and collects its output. The arguments keep it from competing with the real
    /// server for the port, the memory, the huge pages, the archive or the log. Only the agent can log in, since the
    /// rules under test are not loaded.
    /// </summary>
    private void RunServer(ServerPaths trialPaths, string config, TrialSetup setup, List<string> serverLog) =>
        new ServerPrograms(paths, cancellation).Run(
            line =>
            {
                serverLog.Add(line);
                return true;
            },
            [
                "postgres", .. GetPathArguments(trialPaths, config), $"--port={FindFreePort()}",
                "--shared_buffers=16MB",
                "--huge_pages=off", "--archive_mode=off", "--logging_collector=off", "--log_destination=stderr",
                "--log_min_messages=warning", "--lc_messages=C", "--autovacuum=off",
                .. setup.LacksCertificates ? ["--ssl=off"] : Array.Empty<string>(),
            ]);

    private string ReadSetting(ServerPaths trialPaths, string config, string name) =>
        new ServerPrograms(paths, cancellation)
            .Run(["postgres", "-C", name, .. GetPathArguments(trialPaths, config)])[^1];

    /// <summary>Returns the arguments that point the server at the trial's files instead of the real ones.</summary>
    private static string[] GetPathArguments(ServerPaths trialPaths, string config) =>
    [
        "-D", trialPaths.Data, $"--config_file={config}", $"--data_directory={trialPaths.Data}",
        $"--hba_file={trialPaths.InData("pg_hba.conf")}", $"--ident_file={trialPaths.InData("pg_ident.conf")}",
        $"--external_pid_file={trialPaths.InData("external.pid")}",
    ];

    private static int FindFreePort()
    {
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Any, 0));
        return (socket.LocalEndPoint as IPEndPoint)?.Port ?? 0;
    }

    /// <summary>Runs the checks that need a session to the trial server. Returns the first error, or null.</summary>
    private static string? CheckInSession(ServerPaths trialPaths, TrialSetup setup)
    {
        try
        {
            using var session =
                SqlSession.Open(new Postmaster(trialPaths).Socket, Environment.UserName, ManagedServer.Timeout);
            return FindInvalidRule(session, trialPaths, setup) ?? CheckArchiveLibrary(session);
        }
        catch (IOException fault)
        {
            return $"with these settings the server admits no session: {fault.Message}";
        }
    }

    /// <summary>
    /// Returns the first invalid rule, or null. The view <c>pg_hba_file_rules</c> parses the file on disk, so the
    /// server never has to load the rules.
    /// </summary>
    private static string? FindInvalidRule(SqlSession session, ServerPaths trialPaths, TrialSetup setup)
    {
        File.WriteAllLines(trialPaths.InData("pg_hba.conf"), setup.HbaRules);
        if (session.Query(InvalidRuleQuery) is not [[var line, var error]]) return null;
        return setup.ReportsLineNumbers ? $"line {line} of 'pg_hba': {error}" : $"pg_hba.conf: {error}";
    }

    /// <summary>
    /// Loads the <c>archive_library</c> in a session, and returns the error if that fails. Normally only the archiver
    /// loads it, and the trial must not run an archiver.
    /// </summary>
    private static string? CheckArchiveLibrary(SqlSession session)
    {
        // The result is the library's name as a quoted literal, or empty if none is set.
        var rows = session.Query("select quote_literal(nullif(current_setting('archive_library'), ''))");
        if (rows is not [[var library]] || library == "") return null;
        try
        {
            session.Query($"load {library}");
            return null;
        }
        catch (IOException fault)
        {
            return $"archive_library: {fault.Message}";
        }
    }

    /// <summary>
    /// Extracts from the server's output why it did not start. If a file has errors, the fatal message only names the
    /// file, and an earlier message has the reason.
    /// </summary>
    private static string ExplainStartFailure(List<string> serverLog, TrialSetup setup)
    {
        var messages = serverLog.Select(line => LogMessagePattern().Match(line)).Where(each => each.Success).ToList();
        var fatal = messages.Find(each => each.Groups[1].Value == "FATAL");
        var hasFileErrors = fatal is not null && fatal.Value.Contains("contains errors");
        var cause = hasFileErrors ? messages[0] : fatal;
        var reason = cause?.Groups[2].Value ?? serverLog.LastOrDefault("the server does not start");
        return setup.ReportsLineNumbers
            ? $"'settings': {FileLocationPattern().Replace(reason, " in line $1")}"
            : FileLocationPattern().Replace(reason, "");
    }

    /// <summary>Captures the level and the text of a message in the server's log.</summary>
    [GeneratedRegex(@"(LOG|FATAL):  (.*)")]
    private static partial Regex LogMessagePattern();

    /// <summary>Matches the location in a message about a configuration file, and captures the line number.</summary>
    [GeneratedRegex(" in file \"[^\"]*\" line (\\d+)")]
    private static partial Regex FileLocationPattern();
}
