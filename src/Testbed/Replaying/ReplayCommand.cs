using System.CommandLine;
using Ocf.Cli;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// <c>ocf sim replay</c>: lets the user stop, inspect, rewind and fork a run. With <c>--event</c> or <c>--at</c> it
/// shows the state at that point; otherwise it reads commands interactively. A recorded run is first played to its end,
/// to verify that it reproduces.
/// </summary>
internal static class ReplayCommand
{
    public static Command Create(Terminal terminal)
    {
        var (file, seed) = TraceFiles.CreateRunArguments();
        var eventOption =
            new Option<long?>("--event") { Description = "Show the state after this event", HelpName = "N" };
        var timeOption = new Option<TimeSpan?>("--at")
        {
            Description = "Show the state at this virtual time, such as 31.2s",
            HelpName = "TIME",
            CustomParser = result =>
            {
                if (TimeText.Read(result.Tokens[0].Value, out var span) is { } error) result.AddError(error);
                return span;
            },
        };
        var command = new Command("replay", "Stop a run anywhere, look into every node, go back and on, fork it")
        {
            file, seed, eventOption, timeOption,
        };
        command.Validators.Add(result =>
        {
            if (result.GetResult(eventOption) is not null && result.GetResult(timeOption) is not null)
                result.AddError("--event and --at exclude each other");
        });
        command.SetAction(parsed =>
        {
            var (scenario, machine) = Open(parsed.GetRequiredValue(file), parsed.GetValue(seed), terminal);
            var text = new ReplayText(machine, scenario, terminal);
            if (parsed.GetValue(eventOption) is { } eventNumber) machine.GoTo(eventNumber);
            else if (parsed.GetValue(timeOption) is { } at) machine.GoTo(at);
            else return new ReplaySession(machine, scenario, text, terminal).Run();
            text.ShowPosition();
            text.ShowState(node: null);
            return ExitCode.Success;
        });
        return command;
    }

    private static (Scenario Scenario, TimeMachine Machine) Open(string path, ulong? seed, Terminal terminal)
    {
        if (TraceFiles.IsTrace(path))
        {
            var trace = TraceFiles.Read(path, seed);
            var recorded = new TraceReplay(path, trace, terminal).VerifyAndShow();
            return (recorded.For(trace.Seed), new TimeMachine(recorded, trace.Seed, trace.Options));
        }

        var runSeed = TraceFiles.RequireSeed(path, seed);
        var scenario = ScenarioFiles.Load([path], terminal)[0].For(runSeed);
        return (scenario, new TimeMachine(scenario, runSeed));
    }
}
