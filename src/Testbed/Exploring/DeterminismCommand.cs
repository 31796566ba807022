using System.CommandLine;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// <c>ocf sim check-determinism</c>: checks that the simulator is deterministic (invariant D1). It executes every run
/// in two independent processes, whose trace hashes must be equal. One process runs the seeds in reverse order and
/// without tiered compilation.
/// </summary>
internal static class DeterminismCommand
{
    private const int DefaultRuns = 100;

    /// <summary>Hashes of this many runs fit into memory easily.</summary>
    private const int MaxRuns = 10_000_000;

    public static Command Create(Terminal terminal)
    {
        var files = ScenarioFiles.CreateArgument("FILE|DIR", "Scenario files, or folders of them");
        var runs = NumberOption.Create(
            "--runs",
            "N",
            $"Take the seeds 1..N of each scenario (default: {DefaultRuns})",
            DefaultRuns,
            max: MaxRuns);
        var jobs = NumberOption.CreateJobsOption();
        var command = new Command("check-determinism", "Make every run in two processes and compare them")
        {
            files, runs, jobs,
        };
        command.SetAction((parsed, stop) =>
        {
            var scenarios = ScenarioFiles.Load(parsed.GetValue(files) ?? [], terminal);
            return CheckAsync(scenarios, parsed.GetValue(runs), parsed.GetValue(jobs), terminal, stop);
        });
        return command;
    }

    private static async Task<int> CheckAsync(
        IReadOnlyList<Scenario> scenarios, int runs, int jobs, Terminal terminal, CancellationToken stop)
    {
        var differenceCount = 0L;
        using (var progress = new ProgressLine(terminal, 2L * runs * scenarios.Count))
        {
            foreach (var scenario in scenarios)
            {
                var comparer = new TwoProcessComparer(scenario.FileName, Math.Max(1, jobs / 2));
                var differingSeeds = await comparer.CompareAsync(runs, () => progress.Advance(scenario.Name), stop);
                differenceCount += differingSeeds.Count;
                if (differingSeeds.Count > 0) await ExplainAsync(scenario, differingSeeds, comparer, terminal, stop);
            }
        }

        var totalRuns = (long)runs * scenarios.Count;
        terminal.Output.WriteLine(
            $"{HumanFormat.Count(totalRuns, "double run")} of {HumanFormat.Count(scenarios.Count, "scenario")} in two "
            + $"processes: " +
            $"{HumanFormat.Number(differenceCount)} different");
        return differenceCount == 0 ? ExitCode.Success : ExitCode.Nondeterministic;
    }

    private static async Task ExplainAsync(
        Scenario scenario, IReadOnlyList<ulong> seeds, TwoProcessComparer comparer, Terminal terminal,
        CancellationToken stop)
    {
        var writer = terminal.Output;
        writer.WriteLine($"{scenario.Name}: {HumanFormat.Count(seeds.Count, "seed")} gave two different runs");
        var (equalEvents, left, right) = await comparer.FindFirstDifferenceAsync(seeds[0], stop);
        if (left == right)
        {
            // The difference did not recur, so the nondeterminism is intermittent.
            writer.WriteLine($"  seed {seeds[0]} gave the same run when it was made again: not every time, then");
            return;
        }

        writer.WriteLine($"  seed {seeds[0]}: the first {HumanFormat.Number(equalEvents)} events are the same; then");
        writer.WriteLine($"    one process:   {(left == "" ? "(the run has ended)" : left)}");
        writer.WriteLine($"    the other one: {(right == "" ? "(the run has ended)" : right)}");
    }
}
