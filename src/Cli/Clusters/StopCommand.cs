using System.CommandLine;
using Ocf.Client;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary><c>ocf cluster stop</c>: an orderly stop of all nodes.</summary>
internal static class StopCommand
{
    private const string Name = "cluster stop";

    public static Command Create(Terminal terminal)
    {
        var (socket, dryRun) = (LocalNode.SocketOption(), ChangeCommand.DryRunOption());
        var all = new Option<bool>("--all") { Description = "Confirm that every node is meant, not only this one" };
        var timeout = NumberOption.Create(
            "--timeout", "SECONDS", "Seconds to wait", 600, most: (int)OrderGiven.MaxPatience.TotalSeconds);
        var command = new Command("stop", "Stop all managed resources in their order, and then all nodes")
        {
            all, socket, dryRun, timeout,
        };
        command.SetAction(async (parsed, stop) =>
        {
            // 'pcs cluster stop' stops one node, and that habit must not end the service.
            if (!parsed.GetValue(all) && !parsed.GetValue(dryRun))
                throw new CommandFailure(
                    ExitCode.Usage, $"{Name}: add --all to stop every node, or stop one with 'ocf node leave'");
            var path = LocalNode.PathOf(parsed.GetValue(socket));
            var status = await LocalNode.StatusAsync(path, stop);
            if (parsed.GetValue(dryRun)) return await PreviewAsync(status, path, terminal, stop);
            await StopAsync(path, TimeSpan.FromSeconds(parsed.GetValue(timeout)), stop);
            return Report(status, terminal);
        });
        return command;
    }

    private static async Task<int> PreviewAsync(
        ClusterStatus status, string socket, Terminal terminal, CancellationToken stop)
    {
        var tickets = await LocalNode.CallAsync(socket, (node, limit) => node.Tickets.ListAsync(limit), stop);
        PreviewStep[] steps =
        [
            .. from each in InstancesOf(status).Reverse()
               where !each.Stays
               select new PreviewStep("stop", each.Id, each.Node),
            .. from it in status.Nodes where it.IsMember select new PreviewStep(PreviewStep.StopNode, "", it.Name),
        ];
        Consequence[] consequences =
        [
            .. from each in InstancesOf(status)
               where each.Stays
               select new Consequence("node", $"leave {each.Id} on {each.Node} running", false),
            .. from each in tickets
               where each.State == TicketStatus.Granted
               select Consequences.OfLostTickets(each.Ticket),
            Consequences.OfAllClients(),
        ];
        Previews.Print(Name, new Previewed(OperatorOutcome.Done, "", steps, consequences, false, ""), terminal);
        return ExitCode.Success;
    }

    private static IEnumerable<(string Id, string Node, bool Stays)> InstancesOf(ClusterStatus status) =>
        from resource in status.Resources
        from node in status.Nodes
        where resource.MayBeOn(node.Name)
        select (resource.Id, node.Name, !resource.IsManaged || node.IsInMaintenance || node.IsDetached);

    private static async Task StopAsync(string socket, TimeSpan timeout, CancellationToken stop)
    {
        try
        {
            await new Cluster(socket).Orders.StopClusterAsync(timeout, stop);
        }
        catch (OperationCanceledException)
        {
            throw new CommandFailure(ExitCode.Interrupted, $"{Name}: interrupted; the nodes go on leaving");
        }
        catch (Exception fault) when (LocalNode.ExitCodeOf(fault) is { } code)
        {
            throw new CommandFailure(code, code == ExitCode.Indeterminate
                ? $"{Name}: not known to be done: {fault.Message}; see 'ocf status' on each node"
                : $"{Name}: {fault.Message}");
        }
    }

    private static int Report(ClusterStatus before, Terminal terminal)
    {
        terminal.Output.WriteLine($"{Name}: stopped {Names(node => node.IsMember)}");
        foreach (var (id, node, _) in InstancesOf(before).Where(each => each.Stays))
            terminal.Output.WriteLine($"  left running: {id} on {node}");
        if (Names(node => node.IsUnclean) is not "" and var lost)
            throw new CommandFailure(
                ExitCode.Indeterminate, $"{Name}: could not reach {lost}; run 'systemctl stop ocf' there");
        return ExitCode.Success;

        string Names(Func<NodeSummary, bool> isMeant) =>
            string.Join(", ", before.Nodes.Where(isMeant).Select(node => node.Name));
    }
}
