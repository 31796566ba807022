using System.CommandLine;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary><c>ocf agent test</c>: checks that an agent keeps its contract with the resource manager.</summary>
internal static class AgentTestCommand
{
    public static Command Create(Terminal terminal)
    {
        var agent = AgentArguments.AgentArgument();
        var parameters = AgentArguments.ParametersArgument();
        var root = AgentArguments.RootOption();
        var other = new Option<string[]>("--other")
        {
            Description = "What a second resource beside the first one has instead",
            HelpName = "NAME=VALUE",
        };
        var timeout = NumberOption.CreateOptional(
            "--timeout", "SECONDS", "Seconds that each action may take (default: from the meta-data)");
        var withoutRoles =
            new Option<bool>("--without-roles") { Description = "Promote nothing, although the agent can" };
        var junit = new Option<string?>("--junit") { Description = "Write a JUnit report", HelpName = "FILE" };
        var command = new Command("test", "Start, stop and disturb a resource of this agent, and judge the agent")
        {
            agent, parameters, other, withoutRoles, timeout, junit, root,
        };
        command.SetAction(async parsed =>
        {
            using var bench = new AgentBench(parsed.GetValue(root));
            TimeSpan? actionTimeout = parsed.GetValue(timeout) is { } seconds ? TimeSpan.FromSeconds(seconds) : null;
            var described = await AgentArguments.DescribeAsync(bench, parsed.GetRequiredValue(agent), actionTimeout);
            var resource = new TestedResource(AgentArguments.ParseParameters(parsed.GetValue(parameters)))
            {
                Other = AgentArguments.ParseParameters(parsed.GetValue(other)),
                MayHaveRoles = !parsed.GetValue(withoutRoles),
                Timeout = actionTimeout,
            };
            AgentArguments.CheckParameters(described, resource.Parameters, terminal);
            await using var junitFile = parsed.GetValue(junit) is { } path ? CreateReportFile(path) : null;
            var report = new ContractReport(terminal);
            await terminal.Output.WriteLineAsync($"{described.Agent}");
            const string warning = "stopping the resource first; Ctrl-C once more leaves it as it is";
            using var signals = new HeldSignals(terminal, warning);
            try
            {
                var rules =
                    await ContractTest.RunAsync(bench, described, resource, report.WriteRule, signals.FirstInterrupt);
                if (junitFile is not null) ContractReport.WriteJUnit(described.Agent, rules, junitFile);
                return report.WriteSummary(rules);
            }
            catch (OperationCanceledException) when (signals.FirstInterrupt.IsCancellationRequested)
            {
                return ExitCode.Interrupted;
            }
        });
        return command;
    }

    /// <summary>
    /// Creates the report file. This is done before the test, which may take minutes, so that a bad path fails early.
    /// </summary>
    private static FileStream CreateReportFile(string path)
    {
        try
        {
            return File.Create(path);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure(ExitCode.CannotCreate, exception.Message);
        }
    }
}
