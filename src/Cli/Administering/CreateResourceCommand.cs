using System.CommandLine;
using Ocf.Pacemaker;
using Ocf.Real;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf resource create</c>: adds a resource. The agent on this machine is used to check the parameters and to
/// suggest the timeouts.
/// </summary>
internal sealed class CreateResourceCommand(Argument<string[]> settings, Terminal terminal)
{
    private readonly Argument<string> _id = new("ID") { Description = "The name of the new resource" };
    private readonly Argument<string> _agent = AgentArguments.AgentArgument();
    private readonly Option<string?> _agentRoot = AgentArguments.RootOption();

    private readonly Option<bool> _unchecked = new("--unchecked")
    {
        Description = "Do not ask the agent of this machine whether the parameters are right",
    };

    private readonly Option<string?> _group = new("--group")
    {
        Description = "Make it the last member of this group, which may be new",
        HelpName = "ID",
    };

    private readonly Option<bool> _disabled = new("--disabled")
    {
        Description = "Do not start it until 'ocf resource enable'",
    };

    private readonly GroupPosition _position = new();

    public Command Create() => EditCommand
        .Create(
            "create", "Add a resource to the cluster, and start it", [_id, _agent, settings], terminal, BuildEditAsync,
            _unchecked)
        .With(_agentRoot, _unchecked, _group, _disabled, new MayExistOption())
        .With(_position.Options);

    /// <summary>Checks the command line and builds the edit. The subject is the id of the new resource.</summary>
    private async ValueTask<(FileEdit Edit, string? Subject)> BuildEditAsync(ParseResult parsed)
    {
        var id = parsed.GetRequiredValue(_id);
        var words = parsed.GetValue(settings) ?? [];
        var isUnchecked = parsed.GetValue(_unchecked);
        var checksParameters = !isUnchecked && !parsed.GetValue<bool>("--force");
        using var bench = new AgentBench(parsed.GetValue(_agentRoot));
        var describedAgent = await DescribeAsync(bench, parsed.GetRequiredValue(_agent), checksParameters, isUnchecked);
        var agent = describedAgent?.Agent.ToString() ?? parsed.GetRequiredValue(_agent);
        if (checksParameters && describedAgent is { Agent.IsService: false })
        {
            // The agent's parameters come first, before keywords such as 'op' and 'meta'.
            var parameters = AgentArguments.ParseParameters([.. words.TakeWhile(each => each.Contains('='))]);
            AgentArguments.CheckParameters(describedAgent, parameters, terminal);
        }

        if (parsed.GetValue<bool>("--dry-run")) terminal.MayPrompt = false;
        if (!isUnchecked) await ConfirmServiceAsync(bench, id, agent);
        // The edit is expressed as the words of a 'pcs resource create' command.
        if (parsed.GetValue(_disabled)) words = [.. words, "--disabled"];
        if (parsed.GetValue(_group) is { } group) words = [.. words, "--group", group];
        words = ["create", id, agent, .. words, .. _position.ToArguments(parsed)];
        var timeouts = describedAgent is { Description: { } description }
            ? AdvisedTimeouts.ForNewResource(describedAgent.Agent, description)
            : [];
        return (new PcsResourceEdit(words) { AdvisedTimeouts = [.. timeouts] }, id);
    }

    /// <summary>
    /// Asks for confirmation if the service is not installed here, because a mistyped unit would stop the group that it
    /// joins. It is not refused, because it may be meant for other nodes.
    /// </summary>
    private async Task ConfirmServiceAsync(AgentBench bench, string id, string agent)
    {
        if (AgentName.TryParse(agent) is not { IsService: true } service) return;
        var run = await bench.RunAsync(new AgentInvocation(service, id, "validate-all", AgentBench.UsualTimeout));
        if (!run.HasExited(AgentVerdict.NotInstalled)) return;
        var harm = $"not start it on this node ({run}), and stop its group if no other node can";
        DryRunRunner.Confirm($"create {id}", [new Consequence(Consequence.Outage, harm, IsHarmful: true)], terminal);
    }

    /// <summary>
    /// Reads the meta-data of the agent on this machine. The agent must be installed if the parameters are checked, or
    /// if its short name has to be resolved. Otherwise returns null if it is missing.
    /// </summary>
    private static async Task<DescribedAgent?> DescribeAsync(
        AgentBench bench, string agent, bool checksParameters, bool isUnchecked)
    {
        var fullName = AgentName.TryParse(agent);
        if (checksParameters || (fullName is null && !isUnchecked))
            return await AgentArguments.DescribeAsync(bench, agent);
        if (fullName is null || bench.WhyNotRunnable(fullName) is not null) return null;
        return await bench.DescribeAsync(fullName);
    }
}
