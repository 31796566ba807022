using System.CommandLine;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>
/// Defines, parses and checks the command-line arguments that name an agent and the parameters of a resource.
/// </summary>
internal static class AgentArguments
{
    public static Argument<string> Agent() => new("AGENT")
    {
        Description = "As ocf:heartbeat:IPaddr2, or IPaddr2 alone",
    };

    public static Argument<string[]> Parameters() => new("NAME=VALUE")
    {
        Description = "Parameters of the resource",
        Arity = ArgumentArity.ZeroOrMore,
    };

    public static Option<string?> Root() => new("--agents")
    {
        Description = "Where resource agents are (OCF_ROOT)",
        HelpName = "DIR",
    };

    /// <summary>Finds an installed agent by its full or short name, and reads its meta-data.</summary>
    public static async Task<DescribedAgent> DescribeAsync(AgentBench bench, string word, TimeSpan? timeout = null)
    {
        var agent = AgentName.TryParse(word);
        if (agent is null && !word.Contains(':'))
        {
            var named = bench.Installed().Where(each => each.Type == word).ToArray();
            if (named.Length > 1)
                throw new CommandFailure(
                    ExitCode.Usage, $"'{word}' may be {string.Join(" or ", named.Select(each => $"'{each}'"))}");
            agent = named.FirstOrDefault();
        }
        else if (agent is null)
        {
            throw new CommandFailure(
                ExitCode.Usage,
                $"'{word}' is no agent; write ocf:PROVIDER:TYPE such as ocf:heartbeat:Dummy, systemd:NAME or lsb:NAME");
        }

        if (agent is not null && bench.WhyNotRunnable(agent) is null) return await bench.DescribeAsync(agent, timeout);
        var near = agent is null
            ? Spelling.Nearest(word, bench.Installed().Select(each => each.Type))
            : Spelling.Nearest(word, bench.Installed().Select(each => each.ToString()));
        var hint = near is null ? "; 'ocf agent list' shows those that are installed" : $"; did you mean '{near}'?";
        var why = agent is null ? $"there is no agent '{word}'" : bench.WhyNotRunnable(agent);
        throw new CommandFailure(ExitCode.Unavailable, why + hint);
    }

    /// <summary>Parses <c>NAME=VALUE</c> arguments, and rejects a name that is given twice.</summary>
    public static KeyValuePair<string, string>[] Read(string[]? words)
    {
        var read = new List<KeyValuePair<string, string>>();
        foreach (var word in words ?? [])
        {
            if (word.Split('=', 2) is not [{ Length: > 0 } name, var value])
                throw new CommandFailure(ExitCode.Usage, $"'{word}' is no parameter; write NAME=VALUE");
            if (read.Exists(each => each.Key == name))
                throw new CommandFailure(ExitCode.Usage, $"the parameter '{name}' is given twice");
            read.Add(KeyValuePair.Create(name, value));
        }

        return [.. read];
    }

    /// <summary>
    /// Rejects parameters that the agent's meta-data rules out, before the agent itself validates them.
    /// </summary>
    public static void Check(
        DescribedAgent agent, IReadOnlyList<KeyValuePair<string, string>> given, Terminal terminal)
    {
        if (agent.Description is not { } description) return;
        var doubts = ParameterCheck.DoubtsOf(description, given);
        foreach (var doubt in doubts.Concat(ParameterCheck.DeprecatedOf(description, given)))
            terminal.Error.WriteLine($"{agent.Agent}: warning: {doubt}");
        string[] faults = [.. ParameterCheck.FaultsOf(description, given, Spelling.Nearest)];
        if (faults.Length == 0) return;
        throw new CommandFailure(ExitCode.Usage, $"{agent.Agent}: {string.Join($"\nocf: {agent.Agent}: ", faults)}");
    }
}
