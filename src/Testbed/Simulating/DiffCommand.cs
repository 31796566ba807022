using System.CommandLine;
using Ocf.Cli;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// <c>ocf sim diff</c>: shows the first event in which two runs differ. With two seeds, it shows where the random
/// choices diverged. With one seed run twice, it proves that the run is deterministic, or shows where it is not.
/// </summary>
internal static class DiffCommand
{
    public static Command Create(Terminal terminal)
    {
        var file = new Argument<string>("FILE") { Description = "A scenario file" };
        var seed = new Option<ulong>("--seed") { Description = "The one seed", HelpName = "A", Required = true };
        var other = new Option<ulong?>("--with-seed") { Description = "The other seed", HelpName = "B" };
        var twice = new Option<bool>("--twice") { Description = "The same seed again, which must give the same run" };
        var command = new Command("diff", "Show the first event in which two runs differ") { file, seed, other, twice };
        command.Validators.Add(result =>
        {
            var hasOtherSeed = result.GetResult(other) is not null;
            var hasTwice = result.GetResult(twice) is not null;
            if (hasOtherSeed == hasTwice) result.AddError("say either --with-seed B or --twice");
        });
        command.SetAction(parsed =>
        {
            var scenario = ScenarioFiles.Load([parsed.GetRequiredValue(file)], terminal)[0];
            var leftSeed = parsed.GetValue(seed);
            return Run(scenario, leftSeed, parsed.GetValue(other) ?? leftSeed, parsed.GetValue(twice), terminal);
        });
        return command;
    }

    private static int Run(Scenario scenario, ulong leftSeed, ulong rightSeed, bool twice, Terminal terminal)
    {
        // TraceDiff may repeat each run, and passes the window of events that the run is to record.
        var difference = TraceDiff.Find(
            window => ScenarioRunner.Run(scenario, leftSeed, RunOptions.Default with { Window = window }),
            window => ScenarioRunner.Run(scenario, rightSeed, RunOptions.Default with { Window = window }));
        if (difference is null)
        {
            var hash = SimulatedRun.FormatHash(ScenarioRunner.Run(scenario, leftSeed).TraceHash);
            terminal.Output.WriteLine($"the same run, trace hash {hash}");
            return ExitCode.Success;
        }

        terminal.Output.WriteLine($"the first {HumanFormat.Number(difference.Entry)} events are the same; then");
        terminal.Output.WriteLine($"  seed {leftSeed}: {DescribeEvent(difference.Left)}");
        terminal.Output.WriteLine($"  seed {rightSeed}: {DescribeEvent(difference.Right)}");
        return twice ? ExitCode.Nondeterministic : ExitCode.Success;
    }

    private static string DescribeEvent(string line) => line == "" ? "(the run has ended)" : line;
}
