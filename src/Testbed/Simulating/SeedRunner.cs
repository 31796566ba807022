using System.Diagnostics;
using Ocf.Cli;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>Runs a scenario in the simulator with many seeds, and builds its report.</summary>
/// <param name="Jobs">The number of runs that execute in parallel.</param>
/// <param name="CollectsMetrics">Whether the report must include every measured value.</param>
/// <param name="KeepsGoing">Whether a run continues after a claim has failed.</param>
internal sealed record SeedRunner(int Jobs, bool CollectsMetrics, bool KeepsGoing = false)
{
    private RunOptions Options => RunOptions.Default with { StopAtBrokenClaim = !KeepsGoing };

    public ScenarioReport Run(Scenario scenario, SeedSet seeds, ProgressLine progress, CancellationToken stop)
    {
        var clock = Stopwatch.StartNew();
        var command = new CommandText(KeepsGoing ? $"sim run {ReproText.KeepGoing}" : "sim run", scenario.FileName);
        var builder = new ReportBuilder(scenario, ScenarioReport.Simulated, seeds, command);
        var metrics = new MetricTable(scenario.Testbed);
        var failureGroups = new FailureGroups();

        // The progress callback reads this count from any thread.
        var failedRuns = 0L;
        ulong? firstFailedSeed = null;
        var sweep = SeedSweep.Run(
            scenario,
            seeds.All(),
            Options,
            Jobs,
            run =>
            {
                builder.Add(SimulatedRun.ToOutcome(scenario, run));
                if (run.Verdict == Verdict.Failed) firstFailedSeed ??= run.Seed;
                if (CollectsMetrics || KeepsGoing) metrics.Add(run.Seed, run.Metrics);
                failureGroups.Add(run);
                // Show a failure at once, unless the scenario is not expected to pass.
                if (scenario.Outcome != Outcome.Pass) return;
                if (FailureGroups.FormatProgressLine(run) is not { } line) return;
                Interlocked.Increment(ref failedRuns);
                progress.NoteFailure($"{scenario.Name}, {line}");
            },
            () => progress.Advance($"{scenario.Name}, {HumanFormat.Number(Interlocked.Read(ref failedRuns))} failed"),
            stop);

        var determinismFailure = sweep.First is { } first ? CheckDeterminism(scenario, first) : "";
        var report = builder.Finish(clock.Elapsed, sweep.Limits, determinismFailure);
        var shownSeed = ChooseShownSeed(sweep, firstFailedSeed);
        // Story is the timeline of the shown run. The builder has kept the timeline of only one run, so if another seed
        // is to be shown, that seed is run again.
        report = report with
        {
            ShownSeed = shownSeed,
            Story = shownSeed == report.ShownSeed
                ? report.Story
                : SimulatedRun.ToOutcome(scenario, ScenarioRunner.Run(scenario, shownSeed, Options)).Story,
            Metrics = metrics,
            Groups = failureGroups,
            Options = Options,
            Coverage = sweep.Coverage,
        };
        return FailureExplainer.Explain(scenario, report);
    }

    /// <summary>
    /// Chooses the seed of the run that best shows what is wrong. Prefers a bug in Ocf, then a failed claim, then the
    /// worst run of a failed limit, then any other run that did not hold, and finally the first run.
    /// </summary>
    private static ulong ChooseShownSeed(SweepResult sweep, ulong? firstFailedSeed) =>
        sweep.Bug?.Seed
        ?? firstFailedSeed
        ?? sweep.Limits.FirstOrDefault(limit => limit.Verdict == Verdict.Failed)?.WorstSeed
        ?? (sweep.Failures.FirstOrDefault() ?? sweep.First)?.Seed
        ?? 0;

    /// <summary>
    /// Checks determinism (D1) by repeating the first seed: the same build, scenario and seed must give the same run.
    /// Returns a description of the difference, or an empty string.
    /// </summary>
    private string CheckDeterminism(Scenario scenario, RunResult first)
    {
        var repeated = ScenarioRunner.Run(scenario, first.Seed, Options);
        if (repeated.TraceHash == first.TraceHash) return "";
        var file = CommandText.QuoteForShell(scenario.FileName);
        var diff = $"{CommandText.Program} sim diff {file} --seed {first.Seed} --twice";
        return $"seed {first.Seed} gave two different runs, {SimulatedRun.FormatHash(first.TraceHash)} and " +
            $"{SimulatedRun.FormatHash(repeated.TraceHash)}: {diff}";
    }
}
