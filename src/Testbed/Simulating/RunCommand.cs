using System.CommandLine;
using System.Diagnostics;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary><c>ocf sim run</c>: runs scenarios with all their seeds and says which claims held.</summary>
internal static class RunCommand
{
    private const string KeepGoing = ReproText.KeepGoing;

    public static Command Create(Terminal terminal)
    {
        var files = ScenarioFiles.CreateArgument("FILE|DIR", "Scenario files, or folders of them");
        var seed = SeedOptions.CreateSeedOption();
        var seeds = SeedOptions.CreateSeedsOption();
        var jobs = NumberOption.CreateJobsOption();
        var coverage = new Option<bool>("--coverage")
        {
            Description = "Also list the faults and states reached, and the features that never met",
        };
        var keepGoing = new Option<bool>(KeepGoing)
        {
            Description = "Let a run go on after a broken claim, and print the measured times, such as the outage",
        };
        var strict = RunOutput.StrictOption();
        var record = TraceFiles.RecordOption();
        var results = RunOutput.ResultsOption();
        var format = FormatOption.Create("text", "json");
        var command = new Command("run", "Run scenarios in the simulator")
        {
            files, seed, seeds, jobs, coverage, keepGoing, strict, record, results, format,
        };
        SeedOptions.RefuseBoth(command, seed, seeds);
        command.SetAction((parsed, stop) =>
        {
            var scenarios = ScenarioFiles.Load(parsed.GetValue(files) ?? [], terminal);
            var chosenSeeds = parsed.GetValue(seed) ?? parsed.GetValue(seeds);
            var folder = parsed.GetValue(results);
            var tracePath = parsed.GetValue(record);
            if (tracePath is not null) RequireSingleRun(scenarios, chosenSeeds);
            // The second argument says whether a results folder will be written.
            var runner = new SeedRunner(parsed.GetValue(jobs), folder is not null, parsed.GetValue(keepGoing));
            if (tracePath is not null && runner.KeepsGoing)
                throw new CommandFailure(ExitCode.Usage, $"a trace ends with the first failure: leave out {KeepGoing}");
            var report = Run(scenarios, chosenSeeds, runner, terminal, stop);
            if (parsed.GetValue(strict)) report = report.ApplyStrictMode();
            if (folder is not null)
            {
                report = LastRun.AttachMetrics(report, folder, terminal.Error);
                ResultsFolder.Write(folder, scenarios, report, terminal.Error, BenchPlot.HasFonts);
            }

            if (tracePath is not null)
                TraceFiles.Record(tracePath, scenarios[0], report.Scenarios[0].ShownSeed, terminal);
            RunOutput.Write(report, parsed.GetValue(format), terminal);
            if (parsed.GetValue(coverage) && parsed.GetValue(format) != "json")
                CoverageTable.Write(report, terminal.Output);
            return Task.FromResult(report.ExitCode);
        });
        return command;
    }

    private static void RequireSingleRun(IReadOnlyList<Scenario> scenarios, SeedSet? chosenSeeds)
    {
        if (scenarios.Count == 1 && (chosenSeeds ?? scenarios[0].Seeds).Count == 1) return;
        throw new CommandFailure(ExitCode.Usage, "--record writes down one run: name one scenario and one --seed");
    }

    private static RunReport Run(
        IReadOnlyList<Scenario> scenarios, SeedSet? chosenSeeds, SeedRunner runner, Terminal terminal,
        CancellationToken stop)
    {
        var startedAt = DateTimeOffset.UtcNow;
        var clock = Stopwatch.StartNew();
        var totalRuns = scenarios.Sum(scenario => (long)(chosenSeeds ?? scenario.Seeds).Count);
        var reports = new List<ScenarioReport>();
        using (var progress = new ProgressLine(terminal, totalRuns))
        {
            var resultNames = ResultNames.MakeUnique(scenarios.Select(each => each.Name));
            foreach (var (scenario, name) in scenarios.Zip(resultNames))
            {
                var report = runner.Run(scenario, chosenSeeds ?? scenario.Seeds, progress, stop);
                reports.Add(report with { ResultName = name });
            }
        }

        return new RunReport(startedAt, clock.Elapsed, reports);
    }
}
