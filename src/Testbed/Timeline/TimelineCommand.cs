using System.CommandLine;
using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary><c>ocf sim timeline</c>: writes an HTML page that shows one run, event by event.</summary>
internal static class TimelineCommand
{
    public static Command Create(Terminal terminal)
    {
        var (file, seed) = TraceFiles.CreateRunArguments();
        var path = new Option<string>("--out")
        {
            Description = "Where to write it",
            HelpName = "PAGE",
            DefaultValueFactory = _ => "timeline.html",
        };
        var command = new Command("timeline", "Show one run, event by event, on a page for the browser")
        {
            file, seed, path,
        };
        command.SetAction(parsed =>
        {
            var run = RecordRun(parsed.GetRequiredValue(file), parsed.GetValue(seed), terminal);
            var pagePath = parsed.GetRequiredValue(path);
            TimelineFile.WriteTo(pagePath, run);
            terminal.Output.WriteLine($"{pagePath}: seed {run.Result.Seed}, {TimelineText.FormatVerdict(run)}");
            return ExitCode.Success;
        });
        return command;
    }

    /// <summary>Runs a scenario file with the seed, or replays a trace file, and records every event.</summary>
    private static TimelineRun RecordRun(string path, ulong? seed, Terminal terminal)
    {
        if (!TraceFiles.IsTrace(path))
            return TimelineRun.Record(ScenarioFiles.Load([path], terminal)[0], TraceFiles.RequireSeed(path, seed));

        // Check that the trace still replays as it was recorded, and then run it again for the page.
        var trace = TraceFiles.Read(path, seed);
        var scenario = new TraceReplay(path, trace, terminal).VerifyAndShow();
        return TimelineRun.Record(scenario, trace.Seed, trace.OptionsAndOn) with
        {
            Repeat = $"{CommandText.Program} sim replay {CommandText.QuoteForShell(path)}",
        };
    }
}
