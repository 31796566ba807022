using System.CommandLine;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf agent</c>: lists, describes and runs the resource agents of this machine (paper 4.4.4), in the same
/// environment as a node would.
/// </summary>
internal static class AgentCommand
{
    public static Command Create(Terminal terminal) => new("agent", "See and try the resource agents of this machine")
    {
        CreateList(terminal),
        CreateInfo("info", terminal),
        CreateValidate(terminal),
        AgentTestCommand.Create(terminal),
        AgentMeasureCommand.Create(terminal),
        LinkCommand.Create(terminal),
    };

    private static Command CreateList(Terminal terminal)
    {
        var root = AgentArguments.RootOption();
        var format = CreateFormatOption();
        var command = new Command("list", "List the agents that are installed") { root, format };
        command.SetAction(async parsed =>
        {
            using var bench = new AgentBench(parsed.GetValue(root));
            var agents = await Task.WhenAll(bench.Installed().Select(each => bench.DescribeAsync(each)));
            if (parsed.GetValue(format) == "json")
                terminal.WriteBytes(stream => AgentJson.WriteAll(agents, stream));
            else
                AgentText.WriteList(agents, terminal.Output);
        });
        return command;
    }

    public static Command CreateInfo(string name, Terminal terminal)
    {
        var agent = AgentArguments.AgentArgument();
        var root = AgentArguments.RootOption();
        var format = CreateFormatOption();
        var full = new Option<bool>("--full") { Description = "Explain every parameter" };
        var command = new Command(name, "Show the meta-data of an agent: its parameters and actions")
        {
            agent, root, format, full,
        };
        command.SetAction(async parsed =>
        {
            using var bench = new AgentBench(parsed.GetValue(root));
            var described = await AgentArguments.DescribeAsync(bench, parsed.GetRequiredValue(agent));
            if (parsed.GetValue(format) == "json")
                terminal.WriteBytes(stream => AgentJson.WriteOne(described, stream));
            else
                AgentText.Write(described, parsed.GetValue(full), terminal.Output);
            foreach (var fault in described.Faults)
                await terminal.Error.WriteLineAsync($"{described.Agent}: warning: {fault}");
            return described.Description is null ? ExitCode.ClaimFailed : ExitCode.Success;
        });
        return command;
    }

    private static Command CreateValidate(Terminal terminal)
    {
        var agent = AgentArguments.AgentArgument();
        var root = AgentArguments.RootOption();
        var parameters = AgentArguments.ParametersArgument();
        var command = new Command("validate", "Check the parameters of a resource, and let its agent check them")
        {
            agent, parameters, root,
        };
        command.SetAction(async parsed =>
        {
            using var bench = new AgentBench(parsed.GetValue(root));
            var described = await AgentArguments.DescribeAsync(bench, parsed.GetRequiredValue(agent));
            var values = AgentArguments.ParseParameters(parsed.GetValue(parameters));
            AgentArguments.CheckParameters(described, values, terminal);
            if (described.Description?.Offers("validate-all") == false)
            {
                terminal.Output.WriteLine($"{described.Agent}: these parameters exist; the agent does not check more");
                return ExitCode.Success;
            }

            var timeout = described.Description?.TimeoutOf("validate-all") ?? AgentBench.UsualTimeout;
            var run = await bench.RunAsync(
                new AgentInvocation(described.Agent, "ocf-test", "validate-all", timeout) { Parameters = values });
            if (!run.HasExited(0)) throw new CommandFailure(ExitCode.ClaimFailed, $"{described.Agent} refuses: {run}");
            terminal.Output.WriteLine($"{described.Agent}: {terminal.ColorSuccess("good")}");
            return ExitCode.Success;
        });
        return command;
    }

    private static Option<string> CreateFormatOption()
    {
        var format = new Option<string>("--output-as", "-o")
        {
            Description = "text or json",
            HelpName = "FORMAT",
            DefaultValueFactory = _ => "text",
        };
        format.AcceptOnlyFromAmong("text", "json");
        return format;
    }
}
