using System.CommandLine;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>
/// Defines, parses and checks the command-line arguments that name an agent and the parameters of a resource.
/// </summary>
internal static class AgentArguments
{
    public static Argument<string> AgentArgument() => new("AGENT")
    {
        Description = "As ocf:heartbeat:IPaddr2, or IPaddr2 alone",
    };

    public static Argument<string[]> ParametersArgument() => new("NAME=VALUE")
    {
        Description = "Parameters of the resource",
        Arity = ArgumentArity.ZeroOrMore,
    };

    public static Option<string?> RootOption() => new("--agents")
    {
        Description = "Where resource agents are (OCF_ROOT)",
        HelpName = "DIR",
    };

    /// <summary>Finds an installed agent by its full or short name, and reads its meta-data.</summary>
    public static async Task<DescribedAgent> DescribeAsync(AgentBench bench, string name, TimeSpan? timeout = null)
    {
        var agent = AgentName.TryParse(name);
        if (agent is null && !name.Contains(':'))
        {
            // The name is a short one, such as IPaddr2, so look for an installed agent of that type.
            var matches = bench.Installed().Where(each => each.Type == name).ToArray();
            if (matches.Length > 1)
                throw new CommandFailure(
                    ExitCode.Usage, $"'{name}' may be {string.Join(" or ", matches.Select(each => $"'{each}'"))}");
            agent = matches.FirstOrDefault();
        }
        else if (agent is null)
        {
            throw new CommandFailure(
                ExitCode.Usage,
                $"'{name}' is no agent; write ocf:PROVIDER:TYPE such as ocf:heartbeat:Dummy, systemd:NAME or lsb:NAME");
        }

        if (agent is not null && bench.WhyNotRunnable(agent) is null) return await bench.DescribeAsync(agent, timeout);

        // The agent is unknown, or cannot run here. Report why, and suggest a similar name.
        var suggestion = agent is null
            ? Spelling.Nearest(name, bench.Installed().Select(each => each.Type))
            : Spelling.Nearest(name, bench.Installed().Select(each => each.ToString()));
        var hint = suggestion is null
            ? "; 'ocf agent list' shows those that are installed"
            : $"; did you mean '{suggestion}'?";
        var reason = agent is null ? $"there is no agent '{name}'" : bench.WhyNotRunnable(agent);
        throw new CommandFailure(ExitCode.Unavailable, reason + hint);
    }

    /// <summary>Parses <c>NAME=VALUE</c> arguments, and rejects a name that is given twice.</summary>
    public static KeyValuePair<string, string>[] ParseParameters(string[]? words)
    {
        var parameters = new List<KeyValuePair<string, string>>();
        foreach (var word in words ?? [])
        {
            if (word.Split('=', 2) is not [{ Length: > 0 } name, var value])
                throw new CommandFailure(ExitCode.Usage, $"'{word}' is no parameter; write NAME=VALUE");
            if (parameters.Exists(each => each.Key == name))
                throw new CommandFailure(ExitCode.Usage, $"the parameter '{name}' is given twice");
            parameters.Add(KeyValuePair.Create(name, value));
        }

        return [.. parameters];
    }

    /// <summary>
    /// Rejects parameters that the agent's meta-data rules out, before the agent itself validates them.
    /// </summary>
    public static void CheckParameters(
        DescribedAgent agent, IReadOnlyList<KeyValuePair<string, string>> parameters, Terminal terminal)
    {
        if (agent.Description is not { } description) return;
        var warnings = ParameterCheck.DoubtsOf(description, parameters);
        foreach (var warning in warnings.Concat(ParameterCheck.DeprecatedOf(description, parameters)))
            terminal.Error.WriteLine($"{agent.Agent}: warning: {warning}");
        string[] errors = [.. ParameterCheck.FaultsOf(description, parameters, Spelling.Nearest)];
        if (errors.Length == 0) return;
        throw new CommandFailure(ExitCode.Usage, $"{agent.Agent}: {string.Join($"\nocf: {agent.Agent}: ", errors)}");
    }
}
