using System.CommandLine;
using Ocf.Cli;
using Ocf.Scenarios;
using Ocf.Sim;
using Spectre.Console;

namespace Ocf.TestbedCli;

/// <summary>
/// <c>ocf demo</c>: shows newcomers how three simulated nodes keep an IP address available when a network cable is
/// pulled.
/// </summary>
internal static class DemoCommand
{
    public static Command Create(Terminal terminal)
    {
        var seed = new Option<ulong>("--seed")
        {
            Description = "Another seed is another run",
            HelpName = "N",
            DefaultValueFactory = _ => 1,
        };
        var image = new Option<string?>("--picture")
        {
            Description = "Draw the run to this file instead (SVG)",
            HelpName = "FILE",
        };
        var command = new Command("demo", "Watch three simulated nodes survive a pulled cable") { seed, image };
        command.SetAction((parsed, stop) =>
            RunAsync(parsed.GetValue(seed), parsed.GetValue(image), terminal, stop));
        return command;
    }

    /// <summary>Runs the demo scenario, and returns the result and the frames to show.</summary>
    public static (RunResult Run, IReadOnlyList<DemoFrame> Frames) RunScenario(ulong seed)
    {
        var scenario = EmbeddedScenario.Read("Demo.demo.yaml");
        var recorder = new DemoRecorder(scenario);
        var run = ScenarioRunner.Run(scenario, seed, RunOptions.Default with { OnKeyEvent = recorder.OnKeyEvent });
        recorder.Finish(run.VirtualTime);
        return (run, recorder.Frames);
    }

    private static async Task<int> RunAsync(ulong seed, string? imagePath, Terminal terminal, CancellationToken stop)
    {
        var (run, frames) = RunScenario(seed);
        if (imagePath is not null)
        {
            SaveTimeline(frames, imagePath);
            return ExitCode.Success;
        }

        if (terminal.IsOutputInteractive) await DemoScreen.PlayAsync(frames, AnsiConsole.Console, stop);
        else DemoText.Write(frames, terminal.Output);
        terminal.Output.WriteLine();
        terminal.Output
            .WriteLine($"seed {seed}, trace hash {SimulatedRun.FormatHash(run.TraceHash)}: the same every time.");
        terminal.Output.WriteLine(
            "The nodes ran the code that runs on real ones, " +
            $"{HumanFormat.Duration(run.VirtualTime)} of it in virtual time. Go on with a split brain:");
        terminal.Output.WriteLine($"    {CommandText.Program} sim run scenarios/two-node-split-brain.yaml");
        return run.Verdict == Verdict.Held ? ExitCode.Success : ExitCode.ClaimFailed;
    }

    private static void SaveTimeline(IReadOnlyList<DemoFrame> frames, string path)
    {
        try
        {
            using var file = File.Create(path);
            DemoTimeline.Write(frames, file);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure(ExitCode.CannotCreate, $"cannot write '{path}': {fault.Message}");
        }
    }
}
