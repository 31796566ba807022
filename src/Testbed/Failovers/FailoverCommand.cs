using System.CommandLine;
using Ocf.Cli;
using Ocf.Lab;

namespace Ocf.TestbedCli;

/// <summary><c>ocf real failover</c>: measures how long each phase of a failover takes on real nodes.</summary>
internal static class FailoverCommand
{
    public static Command Create(Terminal terminal)
    {
        var times = NumberOption.Create("--times", "N", "How often a node dies", defaultValue: 100);
        var outputFolder = new Option<string>("--to")
        {
            Description = "Where failover.csv, failover.md and failover.png go",
            HelpName = "DIR",
            DefaultValueFactory = _ => "reports",
        };
        var inside = new Option<string?>("--inside") { Description = "The folder of this lab", Hidden = true };
        var command = new Command("failover", "Measure the phases of a failover on real nodes")
        {
            times, outputFolder, inside,
        };
        command.SetAction(async parsed =>
        {
            var folder = Path.GetFullPath(parsed.GetValue(outputFolder) ?? ".");
            // The command runs twice: it launches itself with --inside in a lab's namespaces, and measures there.
            if (parsed.GetValue(inside) is { } labFolder)
                return Measure(parsed.GetValue(times), labFolder, folder, terminal);
            if (LabLauncher.Missing() is { } missingPrerequisite)
                throw new CommandFailure(ExitCode.Unavailable, missingPrerequisite);
            if (!BenchPlot.HasFonts) throw new CommandFailure(ExitCode.Unavailable, Plots.NoFontsWarning);
            return await LabLauncher.RunAsync(
                ["real", "failover", "--times", $"{parsed.GetValue(times)}", "--to", folder, "--inside"]);
        });
        return command;
    }

    private static int Measure(int times, string labFolder, string folder, Terminal terminal)
    {
        IReadOnlyList<Failover> failovers;
        using (var progress = new ProgressLine(terminal, times))
            failovers = FailoverLab.Run(times, labFolder, progress);
        if (failovers.Count < times)
            terminal.Error
                .WriteLine($"only {failovers.Count} of {HumanFormat.Count(times, "failover")} came to their end");
        if (failovers.Count == 0) return ExitCode.ClaimFailed;
        WriteReports(failovers, folder);
        FailoverReport.WriteTable(failovers, terminal.Output);
        terminal.Error.WriteLine($"wrote failover.csv, failover.md and failover.png to {folder}");
        return failovers.Count == times ? ExitCode.Success : ExitCode.ClaimFailed;
    }

    private static void WriteReports(IReadOnlyList<Failover> failovers, string folder)
    {
        try
        {
            Directory.CreateDirectory(folder);
            using (var table = new StreamWriter(Path.Combine(folder, "failover.csv")))
                FailoverReport.WriteCsv(failovers, table);
            using (var page = new StreamWriter(Path.Combine(folder, "failover.md")))
                FailoverReport.WritePage(failovers, page);
            FailoverPlot.Save(failovers, Path.Combine(folder, "failover.png"));
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure(ExitCode.CannotCreate, $"cannot write to '{folder}': {fault.Message}");
        }
    }
}
