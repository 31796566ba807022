using System.CommandLine;
using Ocf.Cli;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// One of the two processes that <see cref="DeterminismCommand"/> compares: prints the trace hash of every run, or
/// every event of one.
/// </summary>
internal static class HashCommand
{
    public static Command Create(Terminal terminal)
    {
        var file = new Argument<string>("FILE");
        var seeds = SeedOptions.CreateSeedsOption();
        var backwards = new Option<bool>("--backwards");
        var trace = new Option<bool>("--trace");
        var jobs = NumberOption.CreateJobsOption();
        var command = new Command("hash", "Print the trace hash of every run") { file, seeds, backwards, trace, jobs };
        command.Hidden = true;
        command.SetAction((parsed, stop) =>
        {
            var scenario = ScenarioFiles.Load([parsed.GetRequiredValue(file)], terminal)[0];
            var seedsToRun = (parsed.GetValue(seeds) ?? scenario.Seeds).All();
            if (parsed.GetValue(backwards)) seedsToRun = seedsToRun.Reverse();
            if (parsed.GetValue(trace)) PrintEvents(scenario, seedsToRun.First(), terminal.Output);
            else PrintHashes(scenario, seedsToRun, parsed.GetValue(jobs), terminal.Output, stop);
            return Task.FromResult(ExitCode.Success);
        });
        return command;
    }

    private static void PrintHashes(
        Scenario scenario, IEnumerable<ulong> seeds, int jobs, TextWriter writer, CancellationToken stop)
    {
        OrderedWork<ulong, string>.Run(seeds, RunAndFormatHash, Print, jobs, stop);

        string RunAndFormatHash(ulong seed) =>
            $"{seed} {SimulatedRun.FormatHash(ScenarioRunner.Run(scenario, seed).TraceHash)}";

        // Flush each line, because the parent process reads them to show progress.
        void Print(string line)
        {
            writer.WriteLine(line);
            writer.Flush();
        }
    }

    private static void PrintEvents(Scenario scenario, ulong seed, TextWriter writer)
    {
        ScenarioRunner.Run(scenario, seed, RunOptions.Default with { Window = new StreamingTraceWriter(writer) });
        writer.Flush();
    }
}
