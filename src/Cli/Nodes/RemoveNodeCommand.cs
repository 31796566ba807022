using System.CommandLine;
using Ocf.Changes;
using Ocf.Client;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary><c>ocf node remove</c>: shows what the removal does, and asks the cluster for it.</summary>
internal static class RemoveNodeCommand
{
    public static Command Create(Terminal terminal)
    {
        var node = new Argument<string>("NODE") { Description = "Another node than this one" };
        node.CompleteNodes();
        var socket = LocalNode.SocketOption();
        var dryRun = ChangeCommand.DryRunOption();
        var timeout = SecondsOption.Create("--timeout", "Seconds to wait for the cluster");
        var noWait = ConfigCommand.NoWaitOption();
        var force = ConfigCommand.ForceOption();
        var wiped = new Option<bool>("--wiped")
        {
            Description = "Record that a node which was removed before has lost its key, cluster file and data",
        };
        var command = new Command("remove", "Move the resources off a node, stop it, and take it out of the cluster")
        {
            socket, timeout, dryRun, noWait, force, wiped, node,
        };
        command.Aliases.Add("delete");
        command.SetAction((parsed, stop) => AppliedChange.RunAsync(
            new RunningCluster(parsed.GetValue(socket), TimeSpan.FromSeconds(parsed.GetValue(timeout)), stop),
            cluster => parsed.GetValue(wiped)
                ? MarkWipedAsync(cluster, parsed.GetRequiredValue(node), parsed.GetValue(dryRun), terminal)
                : RemoveAsync(cluster, parsed.GetRequiredValue(node), parsed, terminal)));
        return command;
    }

    /// <summary>
    /// Implements <c>--wiped</c>. The cluster keeps a record (a tombstone) of each removed node, which may still have
    /// the cluster key. This clears that record, on the operator's word that the node has been wiped.
    /// </summary>
    private static async Task MarkWipedAsync(RunningCluster cluster, string name, bool isDryRun, Terminal terminal)
    {
        var decision = await cluster.Client.Configuration.CallAsync<ChangeDecided>(
            new ClearTombstone(name, isDryRun), cluster.RemainingTime, cluster.Stop);
        if (decision.Objections is [var objection, ..])
            throw new CommandFailure(ProcedureClient.ExitCodeOf(decision.Outcome), objection.Why);
        terminal.DryRun.WouldChange = decision.Outcome == ChangeOutcome.Acceptable;
        terminal.Output.WriteLine(decision.Outcome switch
        {
            ChangeOutcome.Acceptable => $"{name}: would count as wiped",
            ChangeOutcome.Unchanged => "no difference",
            _ => $"{name}: counts as wiped, by your word",
        });
    }

    /// <summary>
    /// Removes a node: prints what would change, asks for confirmation, runs the removal, and reports its result. A dry
    /// run ends after the preview.
    /// </summary>
    private static async Task RemoveAsync(
        RunningCluster cluster, string typedName, ParseResult parsed, Terminal terminal)
    {
        var status = await cluster.StatusAsync();
        var runningConfiguration = await cluster.ReadAsync();
        var name = status.NormalizeNodeName(typedName);
        if (name == status.Details.Node)
            throw new CommandFailure(
                ExitCode.Unsatisfied, $"nothing was changed: this is {name}; run the command on a node that stays");

        // Print how the configuration would differ, and the cluster's objections to the removal.
        var editedFile = EditCommand.ApplyEdit(new RemoveNode(name), runningConfiguration.File);
        var difference = new ConfigurationDifference(
            ConfigurationApplier.ParseClusterFile(runningConfiguration.File, "the running configuration").Cluster,
            ConfigurationApplier.ParseClusterFile(editedFile, $"the configuration without {name}").Cluster);
        var options = new ChangeOptions { IsForced = parsed.GetValue<bool>("--force") };
        var removal = new ProcedureClient(cluster, ProcedureGoal.ForRemovalOf(name), options.IsForced);
        var check = await removal.CheckAsync();
        foreach (var line in difference.Lines.Concat(check.Objections.Select(ProcedureClient.Describe)))
            terminal.Output.WriteLine(line);

        // A node that is a member must first leave, so the preview shows what its leave does to the resources. For any
        // other node, the preview shows only the effect of the changed cluster file.
        var leave = new PreviewCommand(OperatorAction.Leave, name, Subject: "");
        var previews = new DryRunRunner($"leave {name}", parsed.GetValue<string?>("--socket"), terminal, cluster.Stop);
        if (parsed.GetValue<bool>("--dry-run"))
        {
            if (status.HasMember(name))
            {
                terminal.DryRun.Refusals.AddRange(check.Objections.Where(removal.IsBlocking).Select(each => each.Why));
                DryRunRunner.Print($"leave {name}", await previews.GetAsync(leave), terminal);
            }
            else
            {
                await ChangePreview.PrintAsync(cluster, editedFile, check, options, terminal);
            }

            return;
        }

        if (check.Objections.Any(removal.IsBlocking))
            throw new CommandFailure(ExitCode.Unsatisfied, "nothing was changed");
        if (status.HasMember(name)) await previews.ConfirmIfHarmfulAsync(leave);
        else if (terminal.MayPrompt)
            await ChangePreview.ConfirmAsync(cluster, editedFile, runningConfiguration.Revision, options, terminal);
        // The time that the operator spent at a prompt must not count against the timeout.
        if (terminal.MayPrompt) cluster.RestartTimeout();

        var revision = (await removal.RunAsync()).Revision;
        var change = new AppliedChange(cluster, revision, difference);
        await change.WaitUntilInForceAsync();
        if (status.HasMember(name))
            terminal.Output.WriteLine($"leave {name}: {DescribeLeave(name, status, await cluster.StatusAsync())}");
        terminal.Output.WriteLine($"change {revision} is in force");
        await FinishRemovalAsync(change, name, parsed, terminal);
    }

    /// <summary>Waits for the removal to be carried out, unless told not to, and prints the next steps.</summary>
    private static async Task FinishRemovalAsync(
        AppliedChange change, string name, ParseResult parsed, Terminal terminal)
    {
        if (!parsed.GetValue<bool>("--no-wait"))
        {
            var shortfall = await change.WaitForOutcomeAsync(subject: null);
            terminal.Output.WriteLine(shortfall is null ? "done" : $"done, but {shortfall}");
        }

        terminal.Output.WriteLine($"{name} still has the key; run 'ocf cluster destroy' there");
        terminal.Output.WriteLine(
            $"then run here: ocf node remove --wiped {name}, or ocf cluster rotate-key if the machine is gone");
    }

    /// <summary>
    /// Describes how the node left. If it failed to stop a resource, or died meanwhile, it was fenced instead.
    /// </summary>
    private static string DescribeLeave(string name, ClusterStatus before, ClusterStatus after)
    {
        var newFencings = after.Details.Fencing.Except(before.Details.Fencing);
        if (newFencings.FirstOrDefault(each => each.Target == name && each.Outcome == "confirmed") is { } fencing)
            return $"it was fenced instead: {fencing.Why}";
        return "done";
    }
}
