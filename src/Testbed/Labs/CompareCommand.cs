using System.CommandLine;
using Ocf.Cli;
using Ocf.Lab;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// <c>ocf real compare</c> runs the same scenarios on a live Pacemaker and on Ocf, and reports the differences.
/// <c>generate</c> writes random scenarios for it.
/// </summary>
internal static class CompareCommand
{
    private const ulong MaxGenerated = 10_000;

    public static Command Create(Terminal terminal)
    {
        var files = ScenarioFiles.CreateArgument("FILE|DIR", "Scenario files, or folders of them");
        var seed = new Option<ulong?>("--seed") { Description = "The seed of the scenario's random choices" };
        var jobs = new Option<int?>("--jobs") { Description = "Labs at once; the default is 2", HelpName = "N" };
        var logs = new Option<string?>("--logs")
        {
            Description = "A folder for the recorded calls and the logs of the nodes",
            HelpName = "DIR",
        };
        var reuse = new Option<string>("--reuse")
        {
            Description = "Use these recordings in --logs again, if their scenario and seed are the same",
        }.AcceptOnlyFromAmong("pacemaker", "both");
        var all = new Option<bool>("--all") { Description = "Also show each known difference, and all actions" };
        var command = new Command("compare", "Play scenarios on Pacemaker and on Ocf, and show what differs for agents")
        {
            files, seed, jobs, logs, reuse, all,
        };
        command.SetAction(async parsed =>
        {
            if (parsed.GetValue(jobs) < 1) throw new CommandFailure(ExitCode.Usage, "--jobs must be at least 1");
            if (parsed.GetValue(reuse) is not null && parsed.GetValue(logs) is null)
                throw new CommandFailure(ExitCode.Usage, "--reuse needs --logs with the folder of an earlier run");
            var scenarios = ScenarioFiles.Load(parsed.GetValue(files) ?? [], terminal);
            var duplicates = scenarios.GroupBy(each => each.Name).FirstOrDefault(same => same.Count() > 1);
            if (duplicates is { Key: var name })
                throw new CommandFailure(ExitCode.Usage, $"two scenarios are named '{name}'; rename one");
            LabStacks.CheckRequirements(
                [.. scenarios.Select(each => each.For(SeedOf(each)))], LabStack.Pacemaker, isComparison: true,
                terminal);
            await using var labs = new RecordingLabs(parsed.GetValue(logs), parsed.GetValue(jobs) ?? 2);
            var reusesPacemaker = parsed.GetValue(reuse) is not null;
            var reusesOcf = parsed.GetValue(reuse) == "both";
            // Queue all recordings at once, and then report them in the order of the scenarios.
            var runs = scenarios.Select(each => (
                Scenario: each,
                Pacemaker: labs.StartRecording(each, SeedOf(each), LabStack.Pacemaker, reusesPacemaker),
                Ocf: labs.StartRecording(each, SeedOf(each), LabStack.Ocf, reusesOcf))).ToList();
            var report = new ComparisonReport(terminal.Output, parsed.GetValue(all));
            foreach (var run in runs) report.Add(run.Scenario.FileName, new(await run.Pacemaker, await run.Ocf));
            return report.Finish();

            ulong SeedOf(Scenario scenario) => parsed.GetValue(seed) ?? scenario.Seeds.All().First();
        });
        return command;
    }

    public static Command CreateGenerateCommand(Terminal terminal)
    {
        var folder = new Argument<string>("DIR") { Description = "The folder for the files, generated-SEED.yaml" };
        var seeds = SeedOptions.CreateSeedsOption();
        seeds.Description = "A scenario for each of these seeds, such as 1..100";
        seeds.Required = true;
        var command = new Command("generate", "Write scenarios with random resources and events, for 'compare'")
        {
            folder, seeds,
        };
        command.SetAction(parsed =>
        {
            if (parsed.GetValue(seeds) is not { Count: <= MaxGenerated } seedSet)
                throw new CommandFailure(ExitCode.Usage, $"--seeds takes at most {MaxGenerated} seeds here");
            var target = RecordingLabs.CreateFolder(parsed.GetRequiredValue(folder));
            foreach (var seed in seedSet.All())
                File.WriteAllText(
                    Path.Combine(target, $"generated-{seed}.yaml"), GeneratedEvents.GenerateScenario(seed));
            terminal.Output.WriteLine($"{HumanFormat.Count((long)seedSet.Count, "scenario")} written to {target}");
        });
        return command;
    }

    /// <summary>Creates the hidden command that <c>compare</c> launches in a lab to record one stack.</summary>
    public static Command CreateRecordCommand()
    {
        var file = new Argument<string>("FILE");
        var target = new Argument<string>("RECORDING");
        var seed = new Argument<ulong>("SEED");
        var folder = new Argument<string>("FOLDER");
        var stack = LabStacks.CreateOption();
        var command = new Command("record", "One lab of a comparison, within its namespaces")
        {
            file, seed, target, folder, stack,
        };
        command.Hidden = true;
        command.SetAction(parsed =>
        {
            var scenario = ScenarioFiles.Read(parsed.GetRequiredValue(file)).Value
                ?? throw new CommandFailure(ExitCode.Usage, "the scenario has changed and has errors now");
            var recordingPath = parsed.GetRequiredValue(target);
            var runSeed = parsed.GetValue(seed);
            var seededScenario = scenario.For(runSeed) with { Text = scenario.Text };
            var recording = RecordedRun.Run(
                seededScenario, runSeed, parsed.GetRequiredValue(folder), LabStacks.Parse(parsed.GetValue(stack)));
            RecordingFile.Write(recordingPath, recording);
        });
        return command;
    }
}
