using System.CommandLine;
using System.Security.Cryptography;
using System.Text;
using Ocf.Configuration;
using Ocf.Real;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf cluster init</c>: creates a cluster on this machine and invites its other nodes, like <c>pcs cluster
/// setup</c>.
/// </summary>
internal static class InitCommand
{
    public static Command Create(Terminal terminal)
    {
        var name = new Argument<string>("NAME") { Description = "The name of the cluster" };
        var nodes = NodeArguments.Argument();
        var timeout = Installation.TimeoutOption("Seconds for which the other nodes can join");
        var noWait = new Option<bool>("--no-wait") { Description = "Invite no node; copy the files, or invite later" };
        var dryRun = new Option<bool>("--dry-run") { Description = "Print the cluster file, and write nothing" };
        var command = new Command("init", "Create a cluster on this machine, and wait for its other nodes to join")
        {
            name, nodes, timeout, noWait, dryRun, Installation.NodeOption(),
        };
        return Installation.ConfigureCommand(
            command.With(Installation.StartOptions()), terminal, async (parsed, installation) =>
        {
            var clusterFileBytes =
                BuildClusterFile(parsed.GetRequiredValue(name), NodeArguments.Parse(parsed.GetRequiredValue(nodes)));
            var file = ConfigurationApplier.ParseClusterFile(clusterFileBytes, "the new configuration");
            if (parsed.GetValue(dryRun))
            {
                terminal.Output.Write(Encoding.UTF8.GetString(clusterFileBytes));
                return;
            }

            // Set up and start the node on this machine.
            var cluster = file.Cluster;
            var self = installation.FindLocalNode(file.Cluster);
            var localNode = cluster.Nodes[self.Index];
            var key = RandomNumberGenerator.GetBytes(ClusterKey.MinBytes);
            await installation.CheckCanBecomeNodeAsync(cluster.Name, localNode.Name, localNode.Address);
            var endPoint = await installation.ResolveEndPointAsync(cluster, self);
            installation.Write(clusterFileBytes, installation.KeyPathsOf(file).Zip([key]));
            await installation.StartAsync(localNode.Name);

            // Hand the cluster file and the key to each other node that joins.
            string[] otherNodeNames = [.. cluster.Names.Except([localNode.Name])];
            if (otherNodeNames.Length == 0 || parsed.GetValue(noWait)) return;
            await new Invitation(cluster, [clusterFileBytes, key], terminal)
                .ServeAsync(
                    endPoint, otherNodeNames, installation.StartFlags, TimeSpan.FromSeconds(parsed.GetValue(timeout)));
            terminal.Output.WriteLine("Nothing fails over without fencing. Next: ocf fence device add --help");
        });
    }

    private static byte[] BuildClusterFile(string name, NodeConfiguration[] nodes)
    {
        var networks = nodes[0].Addresses.Select((_, index) => $"link{index}").ToList();
        var file = new MappingBuilder().Add("name", name).Add("key-file", "cluster.key")
            .Add("networks", networks.Count > 1 ? MappingBuilder.CreateSequence(networks) : null).Mapping;
        // Give each node an explicit number, so that removing one later does not renumber the others.
        foreach (var (number, node) in nodes.Index())
            if (new AddNode(node, number).Change(ref file) is { } fault)
                throw new CommandFailure(ExitCode.Usage, fault.Text);
        return Encoding.UTF8.GetBytes(YamlWriter.Write(file));
    }
}
