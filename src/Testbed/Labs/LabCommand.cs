using System.CommandLine;
using Ocf.Cli;
using Ocf.Lab;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// <c>ocf real</c>: runs the simulator's scenarios on real processes, networks, agents and power switches.
/// </summary>
internal static class LabCommand
{
    public static Command Create(Terminal terminal) => new("real", "Run scenarios on real nodes in a lab of namespaces")
    {
        CreateRunCommand(terminal),
        CompareCommand.Create(terminal),
        CompareCommand.CreateGenerateCommand(terminal),
        CompareCommand.CreateRecordCommand(),
        FailoverCommand.Create(terminal),
        RecoverySpeedCommand.Create(terminal),
        RequestsCommand.Create(terminal),
        LockSpeedCommand.Create(terminal),
        WritesCommand.Create(terminal),
        AgingCommand.Create(terminal),
        AgingCommand.CreateBackupCommand(),
        CreateInsideCommand(terminal),
        CreateCleanCommand(terminal),
    };

    private static Command CreateRunCommand(Terminal terminal)
    {
        var files = ScenarioFiles.CreateArgument("FILE|DIR", "Scenario files, or folders of them");
        var seed = new Option<ulong?>("--seed") { Description = "The seed of the scenario's random choices" };
        var logs = new Option<string?>("--logs") { Description = "A folder for the logs of the nodes" };
        var results = new Option<string?>("--results")
        {
            Description = "Leave reports below this folder: JUnit, SARIF, JSON, Markdown, events, metrics",
            HelpName = "DIR",
        };
        var strict = RunOutput.StrictOption();
        var stack = LabStacks.CreateOption();
        var command = new Command("run", "Build a lab for each scenario, run it there, and judge its claims")
        {
            files, seed, logs, results, strict, stack,
        };
        command.SetAction(parsed =>
        {
            var reportOptions = new List<string>();
            if (parsed.GetValue(results) is { } folder) reportOptions.AddRange("--results", Path.GetFullPath(folder));
            if (parsed.GetValue(strict)) reportOptions.Add(RunOutput.Strict);
            return RunAsync(
                parsed.GetValue(files) ?? [], parsed.GetValue(seed), parsed.GetValue(logs), reportOptions,
                LabStacks.Parse(parsed.GetValue(stack)), terminal);
        });
        return command;
    }

    /// <summary>Runs each scenario in a lab of its own, one after another, and returns the worst exit code.</summary>
    /// <param name="reportOptions">The options that are passed on to each lab.</param>
    private static async Task<int> RunAsync(
        string[] files, ulong? seed, string? logs, IReadOnlyList<string> reportOptions, LabStack stack,
        Terminal terminal)
    {
        var scenarios = ScenarioFiles.Load(files, terminal);
        LabStacks.CheckRequirements(
            [.. scenarios.Select(each => each.For(GetSeed(each)))], stack, isComparison: false, terminal);
        // A scenario may need an earlier release of Ocf, which must be built first.
        foreach (var scenario in scenarios)
        {
            if (EarlierRelease.Of(scenario) is not { } release) continue;
            var buildError = await release.BuildAsync();
            if (buildError is not null) throw new CommandFailure(ExitCode.Unavailable, buildError);
        }

        var worst = ExitCode.Success;
        foreach (var (scenario, name) in scenarios.Zip(ResultNames.MakeUnique(scenarios.Select(each => each.Name))))
        {
            var path = Path.GetFullPath(scenario.FileName);
            var logFolder = logs is null ? null : Path.Combine(logs, name);
            // Launch the hidden command 'ocf real inside' (see CreateInsideCommand).
            var code = await LabLauncher.RunAsync(
                [
                    "real", "inside", .. reportOptions, "--result-name", name, "--stack", stack.ToArgument(), path,
                    scenario.FileName, $"{GetSeed(scenario)}",
                ],
                logFolder);
            if (code == ExitCode.Interrupted) return code;
            // Success and an undecided run never replace an earlier problem.
            var isFailure = code is not (ExitCode.Success or ExitCode.Undecided);
            if (worst == ExitCode.Success || isFailure) worst = code;
        }

        return worst;

        ulong GetSeed(Scenario scenario) => seed ?? scenario.Seeds.All().First();
    }

    /// <summary>Creates the hidden command that <c>run</c> launches in the namespaces of each lab.</summary>
    private static Command CreateInsideCommand(Terminal terminal)
    {
        var file = new Argument<string>("FILE");
        // The scenario's path as the user typed it, for the report. FILE is its full path.
        var displayPath = new Argument<string>("SHOWN");
        var seed = new Argument<ulong>("SEED");
        var folder = new Argument<string>("FOLDER");
        var results = new Option<string?>("--results");
        var resultName = new Option<string?>("--result-name");
        var strict = RunOutput.StrictOption();
        var stack = LabStacks.CreateOption();
        var command = new Command("inside", "The lab itself, within its namespaces")
        {
            file, displayPath, seed, folder, results, resultName, strict, stack,
        };
        command.Hidden = true;
        command.SetAction(parsed =>
        {
            var template = ScenarioFiles.Read(parsed.GetRequiredValue(file)).Value
                ?? throw new CommandFailure(ExitCode.Usage, "the scenario has changed and has errors now");
            var runSeed = parsed.GetValue(seed);
            var scenario = template.For(runSeed) with { FileName = parsed.GetRequiredValue(displayPath) };
            var started = DateTimeOffset.UtcNow;
            var showsProgress = terminal.IsErrorInteractive;
            var chosenStack = LabStacks.Parse(parsed.GetValue(stack));
            var result = LabRun.Run(
                scenario, runSeed, parsed.GetRequiredValue(folder), PrintProgress, Real.LogFormat.Text, chosenStack);
            var name = parsed.GetValue(resultName) ?? scenario.Name;
            var report = new RunReport(
                started, result.Took, [LabReport.Create(scenario, result, chosenStack) with { ResultName = name }]);
            if (parsed.GetValue(strict)) report = report.ApplyStrictMode();
            if (parsed.GetValue(results) is { } target)
            {
                report = LastRun.AttachMetrics(report, target, terminal.Error);
                ResultsFolder.Write(target, [scenario], report, terminal.Error, hasFonts: true);
            }

            new ConsoleReport(terminal).Write(report);
            return report.ExitCode;

            void PrintProgress(KeyEvent keyEvent)
            {
                var line = StoryLine.FromKeyEvent(keyEvent, scenario.Cluster);
                if (showsProgress)
                    terminal.Error.WriteLine($"{HumanFormat.RunTime(line.At),11}  {line.Node}  {line.Text}");
            }
        });
        return command;
    }

    private static Command CreateCleanCommand(Terminal terminal)
    {
        var command = new Command("clean", "Remove what labs left behind whose process was killed");
        command.SetAction(_ => terminal.Output.WriteLine($"{HumanFormat.Count(LabFolder.Clean(), "lab")} removed"));
        return command;
    }
}
