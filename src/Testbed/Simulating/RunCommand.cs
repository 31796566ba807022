using System.CommandLine;
using System.Diagnostics;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary><c>ocf sim run</c>: runs scenarios with all their seeds and says which claims held.</summary>
internal static class RunCommand
{
    private const string KeepGoing = ReproText.KeepGoing;

    public static Command Create(Terminal terminal)
    {
        var files = ScenarioFiles.Argument("FILE|DIR", "Scenario files, or folders of them");
        var seed = SeedOptions.One();
        var seeds = SeedOptions.Many();
        var jobs = NumberOption.Jobs();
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
            var asked = parsed.GetValue(seed) ?? parsed.GetValue(seeds);
            var folder = parsed.GetValue(results);
            var trace = parsed.GetValue(record);
            if (trace is not null) RefuseMany(scenarios, asked);
            var how = new SimulatedSeeds(parsed.GetValue(jobs), folder is not null, parsed.GetValue(keepGoing));
            if (trace is not null && how.KeepsGoing)
                throw new CommandFailure(ExitCode.Usage, $"a trace ends with the first failure: leave out {KeepGoing}");
            var report = Run(scenarios, asked, how, terminal, stop);
            if (parsed.GetValue(strict)) report = report.Strictly();
            if (folder is not null)
            {
                report = LastRun.Beside(report, folder, terminal.Error);
                ResultsFolder.Write(folder, scenarios, report, terminal.Error, BenchPlot.HasFonts);
            }

            if (trace is not null) TraceFiles.Record(trace, scenarios[0], report.Scenarios[0].ShownSeed, terminal);
            RunOutput.Write(report, parsed.GetValue(format), terminal);
            if (parsed.GetValue(coverage) && parsed.GetValue(format) != "json")
                CoverageTable.Write(report, terminal.Output);
            return Task.FromResult(report.ExitCode);
        });
        return command;
    }

    private static void RefuseMany(IReadOnlyList<Scenario> scenarios, SeedSet? asked)
    {
        if (scenarios.Count == 1 && (asked ?? scenarios[0].Seeds).Count == 1) return;
        throw new CommandFailure(ExitCode.Usage, "--record writes down one run: name one scenario and one --seed");
    }

    private static RunReport Run(
        IReadOnlyList<Scenario> scenarios, SeedSet? asked, SimulatedSeeds how, Terminal terminal,
        CancellationToken stop)
    {
        var startedAt = DateTimeOffset.UtcNow;
        var clock = Stopwatch.StartNew();
        var total = scenarios.Sum(scenario => (long)(asked ?? scenario.Seeds).Count);
        var reports = new List<ScenarioReport>();
        using (var progress = new ProgressLine(terminal, total))
        {
            var resultNames = ResultNames.Of(scenarios.Select(each => each.Name));
            foreach (var (scenario, name) in scenarios.Zip(resultNames))
            {
                var report = how.Run(scenario, asked ?? scenario.Seeds, progress, stop);
                reports.Add(report with { ResultName = name });
            }
        }

        return new RunReport(startedAt, clock.Elapsed, reports);
    }
}
