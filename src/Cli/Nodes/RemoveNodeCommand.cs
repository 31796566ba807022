using System.CommandLine;
using Ocf.Changes;
using Ocf.Client;
using Ocf.Nodes;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf node remove</c>: a leave, and then a change. No command can start the node again, so whatever would stop the
/// change, the quorum or a service is looked for before the leave.
/// </summary>
internal static class RemoveNodeCommand
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    public static Command Create(Terminal terminal)
    {
        var node = new Argument<string>("NODE") { Description = "Another node than this one" };
        node.CompleteNodes();
        var command = EditCommand.Create(
            "remove", "Move the resources off a node, stop it, and take it out of the cluster", [node], terminal,
            parsed => new((new RemoveNode(parsed.GetRequiredValue(node)), null)));
        command.Aliases.Add("delete");
        return command.Within(async (parsed, change, stop) =>
        {
            var socket = LocalNode.PathOf(parsed.GetValue<string?>("--socket"));
            var cluster = new RunningCluster(socket, TimeSpan.FromSeconds(parsed.GetValue<int>("--timeout")), stop);
            var (status, isDryRun) = (await cluster.StatusAsync(), parsed.GetValue<bool>("--dry-run"));
            var name = status.Spell(parsed.GetRequiredValue(node));
            if (name == status.Details.Node)
                throw new CommandFailure(
                    ExitCode.Unsatisfied, $"nothing was changed: this is {name}; run the command on a node that stays");
            if (status.HasMember(name))
            {
                await AppliedChange.RunAsync(cluster, _ => LeaveAsync(cluster, socket, name, parsed, terminal));
                if (isDryRun) return ExitCode.Success;
            }

            var code = await change();
            if (!isDryRun) terminal.Output.WriteLine($"{name} still has the key; run 'ocf cluster destroy' there");
            return code;
        });
    }

    private static async Task LeaveAsync(
        RunningCluster cluster, string socket, string node, ParseResult parsed, Terminal terminal)
    {
        var (isDryRun, isForced) = (parsed.GetValue<bool>("--dry-run"), parsed.GetValue<bool>("--force"));
        var running = await cluster.ReadAsync();
        var file = EditCommand.Change(new RemoveNode(node), running.File);
        var difference = new ConfigurationDifference(
            ConfigurationApplier.Read(running.File, "the running configuration").Cluster,
            ConfigurationApplier.Read(file, $"the configuration without {node}").Cluster);
        var decided = await cluster.Client.Configuration.ChangeAsync(
            file, running.Revision, new ChangeOptions { IsDryRun = true, Timeout = cluster.Rest }, cluster.Stop);
        var leave = new ClusterCommand(OperatorAction.Leave, null, node) { Timeout = cluster.Rest, Force = isForced };
        var objections = decided.Objections.Except([ChangeRules.StillMember(node)]).ToList();
        if (objections.TrueForAll(each => each.CanBeForced)) objections.AddRange(await JudgeAsync(cluster, leave));
        foreach (var line in isDryRun ? difference.Lines : []) terminal.Output.WriteLine(line);
        foreach (var each in objections)
            terminal.Output.WriteLine($"{(each.CanBeForced ? "only with --force" : "refused")}: {each.Why}");
        terminal.DryRun.Refusals.AddRange(from each in objections where !each.CanBeForced || !isForced select each.Why);
        if (!isDryRun && objections.Exists(each => !each.CanBeForced || !isForced))
            throw new CommandFailure(ExitCode.Unsatisfied, "nothing was changed");
        await ChangeCommand.SendAsync(leave, socket, isDryRun, terminal, cluster.Stop);
        // The others may need the vote of their witness now.
        while (!isDryRun && !cluster.IsOverdue && await cluster.StatusAsync() is var status
            && (!status.IsQuorate || status.HasMember(node)))
            await Task.Delay(PollInterval, cluster.Stop);
    }

    private static async Task<IEnumerable<Objection>> JudgeAsync(RunningCluster cluster, ClusterCommand leave)
    {
        var quorum = await cluster.CallAsync(QuorumCommand.AskAsync);
        var loss = quorum.Nodes.FirstOrDefault(each => each.Name == leave.Node)?.Loss;
        if (loss == LossEffect.LosesQuorum || (loss == LossEffect.NeedsWitness && quorum.Witness?.IsEnrolled != true))
            return
            [
                new($"the others would have no quorum without {leave.Node}; bring back what 'ocf quorum' shows as "
                    + $"missing, or first run: ocf node votes {leave.Node} 0"),
            ];
        var steps = await cluster.CallAsync((local, end) => local.Preview.CommandAsync(leave, end));
        return from each in (await cluster.StatusAsync()).Resources
               where each.RunsOn.ToList() is [var only] && only == leave.Node
               where !steps.Any(step => step.Resource == each.Id && step.Node != leave.Node)
               select new Objection($"no other node would run '{each.Id}'; see 'ocf why {each.Id}'", CanBeForced: true);
    }
}
