using System.CommandLine;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary><c>ocf agent test</c>: checks that an agent keeps its contract with the resource manager.</summary>
internal static class AgentTestCommand
{
    public static Command Create(Terminal terminal)
    {
        var agent = AgentArguments.Agent();
        var parameters = AgentArguments.Parameters();
        var root = AgentArguments.Root();
        var other = new Option<string[]>("--other")
        {
            Description = "What a second resource beside the first one has instead",
            HelpName = "NAME=VALUE",
        };
        var timeout = NumberOption.Optional(
            "--timeout", "SECONDS", "Seconds that each action may take (default: from the meta-data)");
        var plain = new Option<bool>("--without-roles") { Description = "Promote nothing, although the agent can" };
        var junit = new Option<string?>("--junit") { Description = "Write a JUnit report", HelpName = "FILE" };
        var command = new Command("test", "Start, stop and disturb a resource of this agent, and judge the agent")
        {
            agent, parameters, other, plain, timeout, junit, root,
        };
        command.SetAction(async parsed =>
        {
            using var bench = new AgentBench(parsed.GetValue(root));
            TimeSpan? limit = parsed.GetValue(timeout) is { } seconds ? TimeSpan.FromSeconds(seconds) : null;
            var described = await AgentArguments.DescribeAsync(bench, parsed.GetRequiredValue(agent), limit);
            var resource = new TestedResource(AgentArguments.Read(parsed.GetValue(parameters)))
            {
                Other = AgentArguments.Read(parsed.GetValue(other)),
                MayHaveRoles = !parsed.GetValue(plain),
                Timeout = limit,
            };
            AgentArguments.Check(described, resource.Parameters, terminal);
            await using var file = parsed.GetValue(junit) is { } path ? Open(path) : null;
            var report = new ContractReport(terminal);
            await terminal.Output.WriteLineAsync($"{described.Agent}");
            const string warning = "stopping the resource first; Ctrl-C once more leaves it as it is";
            using var signals = new HeldSignals(terminal, warning);
            try
            {
                var rules = await ContractTest.RunAsync(bench, described, resource, report.WriteRule, signals.First);
                if (file is not null) ContractReport.WriteJUnit(described.Agent, rules, file);
                return report.WriteEnd(rules);
            }
            catch (OperationCanceledException) when (signals.First.IsCancellationRequested)
            {
                return ExitCode.Interrupted;
            }
        });
        return command;
    }

    /// <summary>
    /// Creates the report file. This is done before the test, which may take minutes, so that a bad path fails early.
    /// </summary>
    private static FileStream Open(string path)
    {
        try
        {
            return File.Create(path);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure(ExitCode.CannotCreate, fault.Message);
        }
    }
}
