using System.CommandLine;
using Ocf.Client;
using Ocf.Hosting;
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
            var previews = new Previews(Name, path, terminal, stop);
            if (parsed.GetValue(dryRun))
            {
                Previews.Print(Name, await previews.GetAsync(new PreviewStop()), terminal);
                return ExitCode.Success;
            }

            var status = await LocalNode.StatusAsync(path, stop);
            var foreseen = await previews.TryGetAsync(new PreviewStop());
            await StopAsync(path, TimeSpan.FromSeconds(parsed.GetValue(timeout)), stop);
            return Report(status, foreseen?.Steps ?? [], terminal);
        });
        return command;
    }

    /// <summary>No node is left to ask afterwards. An unmanaged resource with a lease is among the stops.</summary>
    private static IEnumerable<(string Id, string Node)> LeftRunning(
        ClusterStatus before, IReadOnlyList<PreviewStep> steps) =>
        from resource in before.Resources
        from node in before.Nodes
        where resource.MayBeOn(node.Name) && (!resource.IsManaged || node.IsInMaintenance || node.IsDetached)
            && !steps.Contains(new PreviewStep(AgentAction.Stop.Word(), resource.Id, node.Name))
        select (resource.Id, node.Name);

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
        catch (Exception fault) when (ExitCode.Of(fault) is { } code)
        {
            throw new CommandFailure(code, code == ExitCode.Indeterminate
                ? $"{Name}: not known to be done: {fault.Message}; see 'ocf status' on each node"
                : $"{Name}: {fault.Message}");
        }
    }

    private static int Report(ClusterStatus before, IReadOnlyList<PreviewStep> steps, Terminal terminal)
    {
        terminal.Output.WriteLine($"{Name}: stopped {Names(node => node.IsMember)}");
        foreach (var (id, node) in LeftRunning(before, steps))
            terminal.Output.WriteLine($"  left running: {id} on {node}");
        if (Names(node => node.IsUnclean) is not "" and var lost)
            throw new CommandFailure(
                ExitCode.Indeterminate, $"{Name}: could not reach {lost}; run 'systemctl stop ocf' there");
        return ExitCode.Success;

        string Names(Func<NodeSummary, bool> isMeant) =>
            string.Join(", ", before.Nodes.Where(isMeant).Select(node => node.Name));
    }
}
