using System.CommandLine;
using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>Defines the output options of all commands that run scenarios, and prints their report.</summary>
internal static class RunOutput
{
    public const string Strict = "--strict";

    public static Option<bool> StrictOption() => new(Strict)
    {
        Description = "Fail on every remark, such as a step that never ran or a limit without a value",
    };

    public static Option<string?> ResultsOption() => new("--results")
    {
        Description = "Leave reports below this folder: timeline, JUnit, SARIF, JSON, Markdown, events, metrics, plots",
        HelpName = "DIR",
    };

    public static void Write(RunReport report, string? format, Terminal terminal)
    {
        if (format == "json") terminal.WriteBytes(stream => JsonReport.Write(report, stream));
        else new ConsoleReport(terminal).Write(report);
        GitHubReport.ForCurrentProcess.Write(report, format == "json" ? terminal.Error : terminal.Output);
    }
}
