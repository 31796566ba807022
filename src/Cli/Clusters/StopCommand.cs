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
            if (parsed.GetValue(dryRun)) return ChangeCommand.Foretell(Name, [.. StepsOf(status)], terminal);
            await StopAsync(path, TimeSpan.FromSeconds(parsed.GetValue(timeout)), stop);
            return Report(status, terminal);
        });
        return command;
    }

    private static IEnumerable<string> StepsOf(ClusterStatus status) =>
    [
        .. from each in InstancesOf(status) select each.Stays ? $"leave {each.Name} running" : $"stop {each.Name}",
        .. from node in status.Nodes where node.IsMember select $"stop node {node.Name}",
    ];

    private static IEnumerable<(string Name, bool Stays)> InstancesOf(ClusterStatus status) =>
        from resource in status.Resources
        from node in status.Nodes
        where resource.MayBeOn(node.Name)
        select ($"{resource.Id} on {node.Name}", !resource.IsManaged || node.IsInMaintenance || node.IsDetached);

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
        foreach (var (instance, _) in InstancesOf(before).Where(each => each.Stays))
            terminal.Output.WriteLine($"  left running: {instance}");
        if (Names(node => node.IsUnclean) is not "" and var lost)
            throw new CommandFailure(
                ExitCode.Indeterminate, $"{Name}: could not reach {lost}; run 'systemctl stop ocf' there");
        return ExitCode.Success;

        string Names(Func<NodeSummary, bool> isMeant) =>
            string.Join(", ", before.Nodes.Where(isMeant).Select(node => node.Name));
    }
}
