using System.CommandLine;
using Ocf.Real;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary><c>ocf resource create</c>, <c>update</c> and <c>delete</c>, in the words of <c>pcs</c>.</summary>
internal static class ConfiguredResource
{
    public static IEnumerable<Command> Commands(Terminal terminal)
    {
        var id = new Argument<string>("ID") { Description = "The name of the new resource" };
        var agent = AgentArguments.Agent();
        var settings = new Argument<string[]>("SETTING")
        {
            Description = "NAME=VALUE of the agent; then: op ACTION NAME=VALUE | meta NAME=VALUE | "
                + "clone [NAME=VALUE] | promotable [NAME=VALUE] | group ID",
            Arity = ArgumentArity.ZeroOrMore,
        };
        var agents = AgentArguments.Root();
        var anyAgent = new Option<bool>("--unchecked")
        {
            Description = "Do not ask the agent of this machine whether the parameters are right",
        };
        var group = new Option<string?>("--group")
        {
            Description = "Make it the last member of this group, which may be new",
            HelpName = "ID",
        };
        var disabled = new Option<bool>("--disabled") { Description = "Do not start it until 'ocf resource enable'" };
        var create = EditCommand.Create(
            "create", "Add a resource to the cluster, and start it", [id, agent, settings], terminal, async parsed =>
            {
                var (name, words) = (parsed.GetRequiredValue(agent), parsed.GetValue(settings) ?? []);
                if (!parsed.GetValue(anyAgent))
                {
                    name = await CheckAsync(
                        name, parsed.GetValue<bool>("--force") ? null : words, parsed.GetValue(agents), terminal);
                    if (parsed.GetValue<bool>("--dry-run")) terminal.MayAsk = false;
                    await ConfirmServiceAsync(parsed.GetRequiredValue(id), name, terminal);
                }

                if (parsed.GetValue(disabled)) words = [.. words, "meta", "target-role=Stopped"];
                if (parsed.GetValue(group) is { } groupId) words = [.. words, "group", groupId];
                return (new CreateResource(parsed.GetRequiredValue(id), name, words), parsed.GetValue(id));
            },
            anyAgent);
        yield return create.With(agents, anyAgent, group, disabled, new MayExistOption());

        var known = new Argument<string>("RESOURCE") { Description = "Its id" };
        known.CompleteResources();
        yield return EditCommand.Create(
            "update", "Change settings of a resource; an empty value resets one", [known, settings], terminal,
            parsed => new((
                new UpdateResource(parsed.GetRequiredValue(known), parsed.GetValue(settings) ?? []),
                parsed.GetValue(known))));
        yield return Meta(known, terminal);
        var next = new Argument<string>("NEW-ID") { Description = "Its new id" };
        yield return EditCommand.Create(
            "rename", "Give a resource or group another id; it restarts only if its agent knows it by the id",
            [known, next], terminal,
            parsed => new((
                new RenameResource(parsed.GetRequiredValue(known), parsed.GetRequiredValue(next)),
                parsed.GetValue(next))));
        yield return EditCommand.Create(
            "delete", "Stop a resource or group, and take it out of the cluster with its constraints", [known],
            terminal, parsed => new((new DeleteResource(parsed.GetRequiredValue(known)), null)));
    }

    private static Command Meta(Argument<string> id, Terminal terminal)
    {
        var words = new Argument<string[]>("NAME=VALUE")
        {
            Description = "Such as migration-threshold=3; or as for crm: set NAME VALUE | delete NAME",
            Arity = ArgumentArity.OneOrMore,
        };
        return EditCommand.Create("meta", "Set meta attributes of a resource", [id, words], terminal, parsed =>
        {
            string[] settings = parsed.GetRequiredValue(words) switch
            {
                ["set", var name, var value] => [$"{name}={value}"],
                ["delete", var name] => [$"{name}="],
                var given => given,
            };
            return new((new UpdateResource(parsed.GetRequiredValue(id), ["meta", .. settings]), parsed.GetValue(id)));
        });
    }

    /// <summary>
    /// A mistyped unit would stop the group that it joins. It is not refused, because it may be meant for other nodes.
    /// </summary>
    private static async Task ConfirmServiceAsync(string id, string agent, Terminal terminal)
    {
        if (AgentName.TryParse(agent) is not { IsService: true } service) return;
        using var bench = new AgentBench();
        var run = await bench.RunAsync(new AgentInvocation(service, id, "validate-all", AgentBench.UsualTimeout));
        if (!run.HasExited(AgentVerdict.NotInstalled)) return;
        var harm = $"not start it on this node ({run}), and stop its group if no other node can";
        Previews.Confirm($"create {id}", [new Consequence(Consequence.Outage, harm, IsHarmful: true)], terminal);
    }

    /// <summary>Refuses what the agent would refuse when it is to start. Returns its whole name.</summary>
    /// <param name="words">Null if only the name is wanted.</param>
    private static async Task<string> CheckAsync(string agent, string[]? words, string? agents, Terminal terminal)
    {
        if (AgentName.TryParse(agent) is { } whole && (whole.IsService || words is null)) return agent;
        using var bench = new AgentBench(agents);
        var described = await AgentArguments.DescribeAsync(bench, agent);
        if (words?.TakeWhile(each => each.Contains('=')) is { } parameters)
            AgentArguments.Check(described, AgentArguments.Read([.. parameters]), terminal);
        return described.Agent.ToString();
    }
}
