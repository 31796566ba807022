using System.CommandLine;
using Ocf.Client;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary><c>ocf fence</c>: fences nodes, and looks after the devices that do it (paper 4.4.3).</summary>
internal static class FenceCommand
{
    public static Command Create(Terminal terminal)
    {
        var node = new Argument<string?>("NODE")
        {
            Description = "The node to fence",
            Arity = ArgumentArity.ZeroOrOne,
        };
        node.CompleteNodes();
        var dryRun = ChangeCommand.DryRunOption();
        var command = ClientCommand.Create(
            "fence", "Fence a node (STONITH), and manage fence devices", [node], async (parsed, cluster, stop) =>
            {
                var target = parsed.GetValue(node)
                    ?? throw new CommandFailure(ExitCode.Usage, "name the node to fence, or a command");
                if (parsed.GetValue(dryRun))
                {
                    await FenceDryRun.ReportAsync(target, parsed.GetValue<string?>("--socket"), terminal, stop);
                    return;
                }

                await FenceAsync(cluster, target, TimeSpan.FromSeconds(parsed.GetValue<int>("--timeout")), stop);
                terminal.Output.WriteLine($"{target}: off");
            },
            confirm: (parsed, stop) =>
            {
                if (parsed.GetValue(node) is not { } target || parsed.GetValue(dryRun)) return Task.CompletedTask;
                var previews =
                    new DryRunRunner($"fence {target}", parsed.GetValue<string?>("--socket"), terminal, stop);
                return previews.ConfirmIfHarmfulAsync(new PreviewLoss(target));
            });
        command.Add(dryRun);
        command.Add(ConfirmCommand.Create(terminal));
        command.Add(CreateHistoryCommand(terminal));
        command.Add(ArmingCommands.Disarm(terminal));
        command.Add(ArmingCommands.Arm(terminal));
        command.Add(StorageCommand.Create(terminal));
        var edits = new DeviceEditCommands(terminal);
        command.Add(new Command("device", "Configure, show and test the fence devices")
        {
            CreateListCommand(terminal), DeviceTestCommand.Create(terminal), DeviceMeasureCommand.Create(terminal),
            edits.Add(), edits.Update(), edits.Delete(),
        });
        return command;
    }

    /// <summary>
    /// Fences a node and waits for the result. The cluster retries a failing device for as long as this command waits.
    /// </summary>
    private static async Task FenceAsync(Cluster cluster, string target, TimeSpan timeout, CancellationToken stop)
    {
        var cappedTimeout = timeout < FenceNode.MaxPatience ? timeout : FenceNode.MaxPatience;
        try
        {
            await new ClusterFencing(cluster) { Patience = cappedTimeout }
                .FenceAsync(target, LocalNode.DescribeOperator(), stop);
        }
        catch (OperationCanceledException)
        {
            throw new CommandFailure(
                ExitCode.Timeout,
                $"no device has confirmed that {target} is off; an attempt may still succeed: see 'ocf fence history'");
        }
    }

    private static Command CreateHistoryCommand(Terminal terminal) => ClientCommand.Create(
        "history", "Print which nodes were fenced, when, by whom and why", arguments: [],
        async (_, cluster, stop) =>
        {
            var state = cluster.State;
            var prefix = FenceHistoryLine.Prefix;
            var isQuorate = (await cluster.GetMembershipAsync(stop)).IsQuorate;
            if (!isQuorate)
                terminal.Error.WriteLine(
                    "warning: this node has no quorum, or has yet to fence the other node of its pair, so it may lack "
                    + "newer entries; 'ocf status' shows a fencing that fails");
            // ListAsync needs quorum. ListKnownAsync returns what this node knows without it.
            var entries = isQuorate ? state.ListAsync(prefix, stop) : state.ListKnownAsync(prefix, stop);
            foreach (var entry in await entries)
                FenceHistoryLine.Write(entry.Value, terminal);
        });

    private static Command CreateListCommand(Terminal terminal)
    {
        var socket = LocalNode.SocketOption();
        var node = new Argument<string?>("NODE")
        {
            Description = "Print only devices that can fence this node",
            Arity = ArgumentArity.ZeroOrOne,
        };
        node.CompleteNodes();
        var command = new Command("list", "Print the fence devices, and when they last answered") { node, socket };
        command.SetAction(parsed =>
        {
            var status = LocalNode.Status(parsed.GetValue(socket));
            if (status.IsOfEarlierRelease) throw new CommandFailure(ExitCode.Unsatisfied, status.Warnings.First());
            var target = parsed.GetValue(node);
            foreach (var device in status.Details.Devices)
                if (target is null || device.Targets.Contains(status.NormalizeNodeName(target)))
                    terminal.Output.WriteLine(StatusText.Format(device));
            return ExitCode.Success;
        });
        return command;
    }
}
