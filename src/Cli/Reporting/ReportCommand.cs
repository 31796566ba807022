using System.CommandLine;
using System.Globalization;

namespace Ocf.Cli;

/// <summary><c>ocf report</c>: writes a support archive of this node or of all nodes, like <c>crm_report</c>.</summary>
internal static class ReportCommand
{
    /// <param name="runCommand">Runs another command of this program.</param>
    public static Command Create(Terminal terminal, Func<IReadOnlyList<string>, Terminal, Task<int>> runCommand)
    {
        var file = new Argument<string?>("FILE")
        {
            Description = "The archive (default: ocf-report-HOST-TIME.tar.gz)", Arity = ArgumentArity.ZeroOrOne,
        };
        var config = new Option<string>("--config")
        {
            Description = "The cluster file", HelpName = "FILE", DefaultValueFactory = _ => "/etc/ocf/cluster.yaml",
        };
        var log = new Option<string?>("--log") { Description = "A log in place of the journal", HelpName = "FILE" };
        var since = new Option<string?>("--since")
        {
            Description = "Start of the journal, as for journalctl (default: yesterday)", HelpName = "TIME",
        };
        var all = new Option<bool>("--all") { Description = "Also the other nodes, by SSH, with one timeline" };
        var ssh = new Option<string?>("--ssh")
        {
            Description = "The login for --all, such as 'ssh admin@{node} sudo' (default: ssh to {address})",
            HelpName = "COMMAND",
        };
        var socket = LocalNode.SocketOption();
        var command = new Command("report", "Collect a support archive of this node or of all, without secrets")
        {
            file, config, log, since, all, ssh, socket,
        };
        command.SetAction((parsed, stop) => ClientCommand.RunAsync(
            async () =>
            {
                var logFile = parsed.GetValue(log);
                var login = parsed.GetValue(ssh);
                var path = parsed.GetValue(file);
                if (logFile is not null && parsed.GetValue(since) is not null)
                    throw new CommandFailure(ExitCode.Usage, "--since applies to the journal only: omit it or --log");
                if (login is not null && !(parsed.GetValue(all) && HasNodePlaceholder(login)))
                    throw new CommandFailure(ExitCode.Usage, "--ssh needs --all, and {node} or {address} in it");
                var clusterFile = parsed.GetRequiredValue(config);
                var start = parsed.GetValue(since) ?? "yesterday";
                var report = new SupportReport(runCommand, stop);
                await report.AddNodeAsync(parsed.GetValue(socket));
                report.AddClusterFile(clusterFile);
                await report.AddLogAsync(logFile, start);
                if (!parsed.GetValue(all))
                    return Save(report.IsEmpty ? null : report.GetFiles(), report.MissingParts, path, terminal);
                // Each other node runs 'ocf report' with these options. Paths are made absolute, because the remote
                // login has a different working directory.
                string[] logOptions = logFile is null ? ["--since", start] : ["--log", ToAbsolutePath(logFile)];
                using var remote = new RemoteReports(
                    login ?? RemoteReports.DefaultLogin, ["--config", ToAbsolutePath(clusterFile), .. logOptions]);
                var clusterReport = new ClusterReport(report, terminal.Error);
                await clusterReport.GatherAsync(remote, stop);
                return Save(clusterReport.IsEmpty ? null : clusterReport.GetFiles(), clusterReport.MissingParts, path,
                    terminal);
            },
            stop));
        return command;
    }

    private static bool HasNodePlaceholder(string login) => login.Contains("{node}") || login.Contains("{address}");

    private static string ToAbsolutePath(string path) => Path.Combine(Environment.CurrentDirectory, path);

    /// <summary>
    /// Writes the archive, readable only by its owner, and prints its path. Null <paramref name="files"/> means that
    /// nothing could be collected.
    /// </summary>
    private static int Save(IEnumerable<ReportFile>? files, List<string> missingParts, string? path, Terminal terminal)
    {
        foreach (var gap in missingParts) terminal.Error.WriteLine($"warning: the report lacks {gap}");
        if (files is null) throw new CommandFailure(ExitCode.NotConnected, "there is nothing to report");
        var name = string.Create(
            CultureInfo.InvariantCulture, $"ocf-report-{Environment.MachineName}-{DateTime.UtcNow:yyyyMMdd-HHmmss}");
        path ??= $"{name}.tar.gz";
        if (File.Exists(path)) throw new CommandFailure(ExitCode.Exists, $"'{path}' exists; name another file");
        AtomicOutputFile.Write(path, stream =>
        {
            if (stream is FileStream created && !OperatingSystem.IsWindows())
                File.SetUnixFileMode(created.SafeFileHandle, UnixFileMode.UserRead | UnixFileMode.UserWrite);
            ReportArchive.Write(stream, name, files);
        });
        terminal.Output.WriteLine(path);
        return ExitCode.Success;
    }
}
