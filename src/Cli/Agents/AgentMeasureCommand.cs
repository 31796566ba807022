using System.CommandLine;
using Ocf.Real;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf agent measure</c>: measures how long an agent's actions take on this machine. The simulator and
/// <c>ocf rehearse</c> can use the results.
/// </summary>
internal static class AgentMeasureCommand
{
    private const int DefaultRounds = 20;

    public static Command Create(Terminal terminal)
    {
        var agent = AgentArguments.AgentArgument();
        var parameters = AgentArguments.ParametersArgument();
        var root = AgentArguments.RootOption();
        var rounds =
            NumberOption.Create("--times", "N", "How often the resource is started and stopped", DefaultRounds);
        var outputFile = new Option<string?>("--to")
        {
            Description = "Add what was measured to this file, for 'ocf rehearse --agent-times FILE'",
            HelpName = "FILE",
        };
        var promote = new Option<bool>("--promote") { Description = "Promote and demote the resource each time" };
        var command = new Command("measure", "Start and stop a resource of this agent again and again, and time it")
        {
            agent, parameters, rounds, promote, outputFile, root,
        };
        command.SetAction(async parsed =>
        {
            using var bench = new AgentBench(parsed.GetValue(root));
            var described = await AgentArguments.DescribeAsync(bench, parsed.GetRequiredValue(agent));
            var values = AgentArguments.ParseParameters(parsed.GetValue(parameters));
            AgentArguments.CheckParameters(described, values, terminal);
            if (parsed.GetValue(promote) && described.Description is not { IsPromotable: true })
                throw new CommandFailure(ExitCode.Usage, $"{described.Agent} has no roles; leave --promote out");
            var path = parsed.GetValue(outputFile);
            var models = path is not null && File.Exists(path) ? ReadModels(path, terminal) : new AgentModels();
            using var signals = new HeldSignals(terminal, "stopping the resource first");
            var stopwatch = new AgentStopwatch(bench, described, values) { HasRoles = parsed.GetValue(promote) };
            await stopwatch.RunAsync(parsed.GetValue(rounds), signals.FirstInterrupt);
            WriteResults(stopwatch, terminal);
            models.Set($"{described.Agent}", stopwatch.Model);
            if (path is not null) TextFile.Save(path, writer => writer.Write(AgentModelsWriter.Write(models)));
            return signals.FirstInterrupt.IsCancellationRequested ? ExitCode.Interrupted : ExitCode.Success;
        });
        return command;
    }

    /// <exception cref="CommandFailure">The file cannot be read, or has mistakes.</exception>
    public static AgentModels ReadModels(string path, Terminal terminal)
    {
        try
        {
            var read = AgentModels.Read(File.ReadAllText(path), path);
            foreach (var diagnostic in read.Diagnostics) terminal.Error.WriteLine($"{diagnostic}");
            return read.Value ?? throw new CommandFailure(ExitCode.Usage, $"{path} has no times of agents");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure(ExitCode.Usage, exception.Message);
        }
    }

    private static void WriteResults(AgentStopwatch stopwatch, Terminal terminal)
    {
        ActionTimes.WriteTable(stopwatch.All, terminal.Output, withReasons: true);
        if (stopwatch.LongestStartLag > TimeSpan.Zero)
            terminal.Output.WriteLine(
                $"A start ends too early: a monitor did not find the resource for another "
                + $"{HumanFormat.Duration(stopwatch.LongestStartLag)}.");
    }
}
