using System.CommandLine;
using System.Net;
using System.Net.Sockets;
using Ocf.Client;
using Ocf.Configuration;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary><c>ocf cluster destroy</c>: removes the cluster from this machine.</summary>
internal static class DestroyCommand
{
    public static Command Create(Terminal terminal)
    {
        var yes = new Option<bool>("--yes") { Description = "Do not ask for confirmation" };
        var dryRun = new Option<bool>("--dry-run") { Description = "Print what would be deleted" };
        var timeout = Installation.TimeoutOption("Seconds that the node may take to stop");
        var command = new Command("destroy", "Stop this machine's node, and delete its cluster file, key and data")
        {
            yes, dryRun, timeout, Installation.NodeOption(),
        };
        return Installation.ConfigureCommand(command, terminal, async (parsed, installation) =>
        {
            var file = ConfigurationApplier.ParseClusterFile(installation.ReadClusterFile(), installation.ConfigPath);
            var cluster = file.Cluster.Name;
            var node = file.Cluster.Nodes[installation.FindLocalNode(file.Cluster).Index];
            var dataDirectory = installation.DataDirectoryOf(cluster, node.Name);
            CheckOwner(dataDirectory, node.Name);
            // The cluster file goes last, so that an interrupted command can be repeated.
            string[] paths = [dataDirectory, .. installation.KeyPathsOf(file), installation.ConfigPath + ".revision",
                installation.ConfigPath];
            terminal.Output.WriteLine($"This stops node {node.Name} of cluster {cluster}, and deletes:");
            foreach (var path in paths.Where(Path.Exists)) terminal.Output.WriteLine($"  {path}");
            if (parsed.GetValue(dryRun))
            {
                // Also preview the effects of leaving, if the node has quorum and runs a release that can preview them.
                if (await installation.TryGetStatusAsync(node.Name) is { IsQuorate: true, IsOfEarlierRelease: false })
                    await ChangeCommand.SendAsync(
                        new(OperatorAction.Leave), installation.SocketPathOf(node.Name), isDryRun: true, terminal,
                        stop: default);
                return;
            }

            if (!parsed.GetValue(yes)) Confirm(cluster, terminal);
            await StopAsync(installation, cluster, node, TimeSpan.FromSeconds(parsed.GetValue(timeout)), terminal);
            if (installation.IsService) await DisableServiceAsync(terminal);
            if (Directory.Exists(dataDirectory)) await DeleteDataAsync(dataDirectory);
            var filePaths = paths[1..]; // All but the data directory.
            foreach (var path in filePaths) DurableFile.Delete(path);
            terminal.Output.WriteLine(file.Cluster.AllNodes.Count == 1
                ? "destroyed"
                : $"destroyed here; if other nodes still list {node.Name}, use 'ocf node add' or 'remove' there");
        });
    }

    /// <summary>Refuses to delete a data directory that has content, unless it is marked as this node's.</summary>
    private static void CheckOwner(string dataDirectory, string node)
    {
        if (!Directory.Exists(dataDirectory)) return;
        var hasOnlyLockFile = Directory.GetFileSystemEntries(dataDirectory).All(each => each.EndsWith("/lock"));
        if (hasOnlyLockFile) return;
        var ownerFile = Path.Combine(dataDirectory, "agents", "node");
        if (!File.Exists(ownerFile) || File.ReadAllText(ownerFile).Trim() != node)
            throw new CommandFailure(
                ExitCode.Usage,
                $"{dataDirectory} is not the data directory of {node}; correct --data, or remove it by hand");
    }

    private static void Confirm(string cluster, Terminal terminal)
    {
        terminal.Error.Write("Type the name of the cluster to confirm: ");
        if (terminal.Input.ReadLine()?.Trim() != cluster)
            throw new CommandFailure(ExitCode.Usage, "not confirmed, nothing was changed; a script needs --yes");
    }

    /// <summary>
    /// Makes the node leave the cluster, which stops its resources. Refuses if the node runs but does not answer, if
    /// the socket belongs to another node, or if a resource would keep running.
    /// </summary>
    private static async Task StopAsync(
        Installation installation, string cluster, NodeConfiguration node, TimeSpan timeout, Terminal terminal)
    {
        var socket = installation.SocketPathOf(node.Name);
        if (await installation.TryGetStatusAsync(node.Name) is not { } status)
        {
            // The node does not answer. If its cluster port is in use, it is probably running nevertheless.
            var addresses = new HostNames(installation.DataDirectoryOf(cluster, node.Name)).AddressesOf(node.Address);
            if (addresses.Any(address => IsBound(new IPEndPoint(address, node.Port))))
                throw CreateRefusal(
                    $"{node.Name} seems to run, and does not answer at {socket}; stop it, or give --socket");
            terminal.Error.WriteLine("warning: the node does not run; what it has left running is not stopped");
            return;
        }

        if ((status.Details.Cluster, status.Details.Node) != (cluster, node.Name))
            throw CreateRefusal($"{socket} is node {status.Details.Node} of cluster {status.Details.Cluster}");
        var inMaintenance = status.Nodes.Any(each => each.Name == node.Name && each.IsInMaintenance);
        var unmanaged = status.Resources.FirstOrDefault(each =>
            each.RunsOn.Contains(node.Name) && (inMaintenance || !each.IsManaged));
        if (unmanaged is not null)
            throw CreateRefusal($"{unmanaged.Id} is unmanaged or in maintenance and would run on; end that first");
        var leave = new ClusterCommand(OperatorAction.Leave) { Timeout = timeout, Force = true };
        await ChangeCommand.SendAsync(leave, socket, isDryRun: false, terminal, CancellationToken.None);
    }

    private static async Task DisableServiceAsync(Terminal terminal)
    {
        try
        {
            await Installation.ControlServiceAsync("disable", "--now");
        }
        catch (CommandFailure failure)
        {
            terminal.Error.WriteLine($"warning: {failure.Message}"); // The unit may not be installed.
        }
    }

    /// <summary>
    /// Deletes the contents of the data directory. Retries while it is locked, because a node that has left holds the
    /// lock until its process exits.
    /// </summary>
    private static async Task DeleteDataAsync(string dataDirectory)
    {
        var retryDelay = TimeSpan.FromMilliseconds(100);
        for (var retriesLeft = 300; ; retriesLeft--)
        {
            try
            {
                using var locked = new DataDirectory(dataDirectory);
                // The directory itself stays: it may be a mount point or a link. The folder "agents" is deleted last,
                // because it names the owner, which a repeated command checks.
                var entries =
                    new DirectoryInfo(dataDirectory).GetFileSystemInfos().OrderBy(item => item.Name == "agents");
                foreach (var entry in entries)
                    if (entry is DirectoryInfo folder) folder.Delete(recursive: true);
                    else entry.Delete();
                // Sync the data directory, which contains this path, so that the deletions survive a power cut.
                DurableFile.SyncEntry(Path.Combine(dataDirectory, "lock"));
                return;
            }
            catch (ConfigurationFault) when (retriesLeft > 0)
            {
                await Task.Delay(retryDelay);
            }
        }
    }

    private static bool IsBound(IPEndPoint endPoint)
    {
        try
        {
            using var probe = new UdpClient(endPoint);
            return false;
        }
        catch (SocketException exception)
        {
            return exception.SocketErrorCode == SocketError.AddressAlreadyInUse;
        }
    }

    private static CommandFailure CreateRefusal(string reason) =>
        new(ExitCode.Unsatisfied, $"nothing was changed: {reason}");
}
