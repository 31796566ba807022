using System.CommandLine;
using System.Diagnostics;
using Ocf.Cli;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// <c>ocf sim shrink</c>: reduces a failing run to the smallest scenario that still breaks the same invariant. If a
/// search found the failure by reordering events, the default order is tried first, because the result then reproduces
/// without the search.
/// </summary>
internal static class ShrinkCommand
{
    public static Command Create(Terminal terminal)
    {
        var (file, seed) = TraceFiles.CreateRunArguments();
        var target = new Option<string?>("--out")
        {
            Description = "Where to write the small scenario (default: standard output)", HelpName = "FILE",
        };
        var seconds = NumberOption.Create(
            "--seconds", "S", "Stop after so long, with the smallest found until then", defaultValue: 60);
        var runs = NumberOption.Create("--runs", "N", "Stop after so many runs", defaultValue: 5_000);
        var command = new Command("shrink", "Make a failing run as small as it can be")
        {
            file, seed, target, seconds, runs,
        };
        var search = SearchOptions.AddOptionsTo(command);
        command.SetAction((parsed, stop) =>
        {
            var run = LoadRun(parsed.GetRequiredValue(file), parsed.GetValue(seed), search(parsed), terminal);
            var clock = Stopwatch.StartNew();
            var timeout = TimeSpan.FromSeconds(parsed.GetValue(seconds));
            using var progress = new ProgressLine(terminal, parsed.GetValue(runs));
            var reportedRuns = 0;
            var budget = new ShrinkBudget
            {
                Runs = parsed.GetValue(runs),
                IsTimeUp = () => clock.Elapsed >= timeout || stop.IsCancellationRequested,
                Progress = status =>
                {
                    progress.Advance($"runs, {HumanFormat.Count(status.Steps, "step")}", status.Runs - reportedRuns);
                    reportedRuns = status.Runs;
                },
            };
            return Task.FromResult(Run(run, budget, parsed.GetValue(target), terminal));
        });
        return command;
    }

    /// <summary>Loads the run to shrink, either from a trace file or from a scenario file and a seed.</summary>
    private static FailingRun LoadRun(string path, ulong? seed, SearchOptions search, Terminal terminal)
    {
        if (!TraceFiles.IsTrace(path))
            return new FailingRun(ScenarioFiles.Load([path], terminal)[0], TraceFiles.RequireSeed(path, seed), search);
        var trace = TraceFiles.Read(path, seed);
        if (search != SearchOptions.Default)
            throw new CommandFailure(ExitCode.Usage, $"'{path}' tells how it was searched for: leave out the search");
        try
        {
            var recorded = SearchOptions.Parse(trace.Search);
            var scenario = new TraceReplay(path, trace, terminal).Verify(out _);
            return new FailingRun(scenario, trace.Seed, recorded);
        }
        catch (FormatException exception)
        {
            throw new CommandFailure(
                ExitCode.Usage,
                $"{path}: it was found by '{trace.Search}', which is no search here: {exception.Message}");
        }
    }

    private static int Run(FailingRun run, ShrinkBudget budget, string? target, Terminal terminal)
    {
        var (scenario, seed, search) = run;
        var shrinkSearch = search.IsRandom ? null : new ShrinkSearch(search.CreateStrategy, $"{search}");
        if (Shrinker.Shrink(scenario, seed, RunOptions.Default, budget, shrinkSearch) is not { } result)
        {
            terminal.Error.WriteLine(
                $"ocf: seed {seed} of {scenario.FileName} breaks nothing, so there is nothing to shrink; "
                + $"'{CommandText.Program} sim {(search.IsRandom ? "run" : "explore")}' tells which seeds fail");
            if (scenario.Expect.Limits.Count > 0)
                terminal.Error.WriteLine("ocf: a limit is about all seeds, and cannot be shrunk; state it as a claim");
            return ExitCode.Undecided;
        }

        if (target is null) terminal.Output.Write(result.Text);
        else Write(target, result.Text);
        // If the scenario went to standard output, keep the summary out of it.
        var summary = target is null ? terminal.Error : terminal.Output;
        summary.WriteLine($"seed {seed} breaks {result.Failure.Id}: {result.Failure.Explanation}");
        summary.WriteLine($"  before: {FormatSize(result.Before)}");
        summary.WriteLine($"  after:  {FormatSize(result.After)}");
        summary.WriteLine(
            result.IsMinimal
                ? $"  {HumanFormat.Count(result.Runs, "run")}; nothing more can be taken out"
                : $"  {HumanFormat.Count(result.Runs, "run")}; the bound was reached, more time may make it smaller");
        if (result.NeedsSearch)
            summary.WriteLine("  only in an order that the search makes: in the usual one it holds");
        if (target is not null)
            summary.WriteLine(result.NeedsSearch
                ? $"  {search.GetReproduceCommand(target, result.Seed)}"
                : $"  {CommandText.Program} sim run {CommandText.QuoteForShell(target)}");
        return ExitCode.Success;
    }

    private static void Write(string target, string text)
    {
        try
        {
            File.WriteAllText(target, text);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure(ExitCode.CannotCreate, $"cannot write '{target}': {exception.Message}");
        }
    }

    private static string FormatSize(ShrinkSize size) =>
        $"{HumanFormat.Count(size.Faults, "fault")}, {HumanFormat.Count(size.Nodes, "node")}, "
        + $"{HumanFormat.Count(size.Resources, "resource")}, {size.VirtualTime.TotalSeconds:0.#} s of virtual time";

    /// <summary>The run to shrink, with the search that found it.</summary>
    private sealed record FailingRun(Scenario Scenario, ulong Seed, SearchOptions Search);
}
