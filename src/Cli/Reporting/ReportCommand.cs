using System.CommandLine;
using System.Globalization;

namespace Ocf.Cli;

/// <summary><c>ocf report</c>: a support archive of this node, as <c>crm_report</c> makes one.</summary>
internal static class ReportCommand
{
    /// <param name="run">Runs another command of this program.</param>
    public static Command Create(Terminal terminal, Func<IReadOnlyList<string>, Terminal, Task<int>> run)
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
        var socket = LocalNode.SocketOption();
        var command = new Command("report", "Collect a support archive of this node, without secrets")
        {
            file, config, log, since, socket,
        };
        command.SetAction((parsed, stop) => ClientCommand.RunAsync(
            async () =>
            {
                if (parsed.GetValue(log) is not null && parsed.GetValue(since) is not null)
                    throw new CommandFailure(ExitCode.Usage, "--since applies to the journal only: omit it or --log");
                var report = new SupportReport(run, stop);
                await report.AddNodeAsync(parsed.GetValue(socket));
                report.AddClusterFile(parsed.GetRequiredValue(config));
                await report.AddLogAsync(parsed.GetValue(log), parsed.GetValue(since) ?? "yesterday");
                Save(report, parsed.GetValue(file), terminal);
                return ExitCode.Success;
            },
            stop));
        return command;
    }

    private static void Save(SupportReport report, string? path, Terminal terminal)
    {
        foreach (var gap in report.Gaps) terminal.Error.WriteLine($"warning: the report lacks {gap}");
        if (report.IsEmpty) throw new CommandFailure(ExitCode.NotConnected, "there is nothing to report");
        var name = string.Create(
            CultureInfo.InvariantCulture, $"ocf-report-{Environment.MachineName}-{DateTime.UtcNow:yyyyMMdd-HHmmss}");
        path ??= $"{name}.tar.gz";
        if (File.Exists(path)) throw new CommandFailure(ExitCode.Exists, $"'{path}' exists; name another file");
        WholeFile.Write(path, stream =>
        {
            if (stream is FileStream created && !OperatingSystem.IsWindows())
                File.SetUnixFileMode(created.SafeFileHandle, UnixFileMode.UserRead | UnixFileMode.UserWrite);
            report.Write(stream, name);
        });
        terminal.Output.WriteLine(path);
    }
}
