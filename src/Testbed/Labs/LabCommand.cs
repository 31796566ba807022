using System.CommandLine;
using Ocf.Lab;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf real</c>: runs the simulator's scenarios on real processes, networks, agents and power switches.
/// </summary>
internal static class LabCommand
{
    public static Command Create(Terminal terminal) => new("real", "Run scenarios on real nodes in a lab of namespaces")
    {
        Run(terminal),
        CompareCommand.Create(terminal),
        CompareCommand.Generate(terminal),
        CompareCommand.Record(),
        FailoverCommand.Create(terminal),
        RecoverySpeedCommand.Create(terminal),
        RequestsCommand.Create(terminal),
        LockSpeedCommand.Create(terminal),
        WritesCommand.Create(terminal),
        AgingCommand.Create(terminal),
        AgingCommand.Backup(),
        Inside(terminal),
        Clean(terminal),
    };

    private static Command Run(Terminal terminal)
    {
        var files = ScenarioFiles.Argument("FILE|DIR", "Scenario files, or folders of them");
        var seed = new Option<ulong?>("--seed") { Description = "The seed of the scenario's random choices" };
        var logs = new Option<string?>("--logs") { Description = "A folder for the logs of the nodes" };
        var results = new Option<string?>("--results")
        {
            Description = "Leave reports below this folder: JUnit, SARIF, JSON, Markdown, events, metrics",
            HelpName = "DIR",
        };
        var strict = RunOutput.StrictOption();
        var stack = LabStacks.Option();
        var command = new Command("run", "Build a lab for each scenario, run it there, and judge its claims")
        {
            files, seed, logs, results, strict, stack,
        };
        command.SetAction(parsed =>
        {
            var reporting = new List<string>();
            if (parsed.GetValue(results) is { } folder) reporting.AddRange("--results", Path.GetFullPath(folder));
            if (parsed.GetValue(strict)) reporting.Add(RunOutput.Strict);
            return RunAsync(
                parsed.GetValue(files) ?? [], parsed.GetValue(seed), parsed.GetValue(logs), reporting,
                LabStacks.Of(parsed.GetValue(stack)), terminal);
        });
        return command;
    }

    /// <summary>Runs each scenario in a lab of its own, one after another, and returns the worst exit code.</summary>
    /// <param name="reporting">The options that are passed on to each lab.</param>
    private static async Task<int> RunAsync(
        string[] files, ulong? seed, string? logs, IReadOnlyList<string> reporting, LabStack stack, Terminal terminal)
    {
        var scenarios = ScenarioFiles.Load(files, terminal);
        LabStacks.Require([.. scenarios.Select(each => each.For(SeedOf(each)))], stack, compares: false, terminal);
        // A scenario may need an earlier release of Ocf. Building it returns an error message, or null on success.
        foreach (var scenario in scenarios)
            if (EarlierRelease.Of(scenario) is { } release && await release.BuildAsync() is { } lacking)
                throw new CommandFailure(ExitCode.Unavailable, lacking);
        var worst = ExitCode.Success;
        foreach (var (scenario, name) in scenarios.Zip(ResultNames.Of(scenarios.Select(each => each.Name))))
        {
            var path = Path.GetFullPath(scenario.FileName);
            var kept = logs is null ? null : Path.Combine(logs, name);
            var code = await LabLauncher.RunAsync(
                [
                    "real", "inside", .. reporting, "--result-name", name, "--stack", stack.Word(), path,
                    scenario.FileName, $"{SeedOf(scenario)}",
                ],
                kept);
            if (code == ExitCode.Interrupted) return code;
            // Success and an undecided run never replace an earlier problem.
            var isFailure = code is not (ExitCode.Success or ExitCode.Undecided);
            if (worst == ExitCode.Success || isFailure) worst = code;
        }

        return worst;

        ulong SeedOf(Scenario scenario) => seed ?? scenario.Seeds.All().First();
    }

    /// <summary>Creates the hidden command that <c>run</c> launches in the namespaces of each lab.</summary>
    private static Command Inside(Terminal terminal)
    {
        var file = new Argument<string>("FILE");
        // The scenario's path as the user typed it, for the report. FILE is its full path.
        var shown = new Argument<string>("SHOWN");
        var seed = new Argument<ulong>("SEED");
        var folder = new Argument<string>("FOLDER");
        var results = new Option<string?>("--results");
        var resultName = new Option<string?>("--result-name");
        var strict = RunOutput.StrictOption();
        var stack = LabStacks.Option();
        var command = new Command("inside", "The lab itself, within its namespaces")
        {
            file, shown, seed, folder, results, resultName, strict, stack,
        };
        command.Hidden = true;
        command.SetAction(parsed =>
        {
            var read = ScenarioFiles.Read(parsed.GetRequiredValue(file)).Value
                ?? throw new CommandFailure(ExitCode.Usage, "the scenario has changed and has errors now");
            var seeded = parsed.GetValue(seed);
            var scenario = read.For(seeded) with { FileName = parsed.GetRequiredValue(shown) };
            var started = DateTimeOffset.UtcNow;
            var progress = terminal.ErrorIsLive;
            var chosen = LabStacks.Of(parsed.GetValue(stack));
            var result = LabRun.Run(
                scenario, seeded, parsed.GetRequiredValue(folder), PrintProgress, Real.LogFormat.Text, chosen);
            var name = parsed.GetValue(resultName) ?? scenario.Name;
            var report = new RunReport(
                started, result.Took, [LabReport.Of(scenario, result, chosen) with { ResultName = name }]);
            if (parsed.GetValue(strict)) report = report.Strictly();
            if (parsed.GetValue(results) is { } target)
            {
                report = LastRun.Beside(report, target, terminal.Error);
                ResultsFolder.Write(target, [scenario], report, terminal.Error, hasFonts: true);
            }

            new ConsoleReport(terminal).Write(report);
            return report.ExitCode;

            void PrintProgress(KeyEvent change)
            {
                var line = StoryLine.Of(change, scenario.Cluster);
                if (progress) terminal.Error.WriteLine($"{Words.Moment(line.At),11}  {line.Node}  {line.Text}");
            }
        });
        return command;
    }

    private static Command Clean(Terminal terminal)
    {
        var command = new Command("clean", "Remove what labs left behind whose process was killed");
        command.SetAction(_ => terminal.Output.WriteLine($"{Words.Count(LabFolder.Clean(), "lab")} removed"));
        return command;
    }
}
