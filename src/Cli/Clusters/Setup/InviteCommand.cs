using System.CommandLine;
using Ocf.Changes;
using Ocf.Client;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf node add</c> and <c>ocf cluster invite</c>: add a node to the running cluster, like <c>pcs cluster node
/// add</c>, or let configured nodes join.
/// </summary>
/// <remarks>
/// The command serves an <see cref="Invitation"/>, from which each invited machine fetches the cluster file and the
/// keys with a one-time token. A new node gets a file that already includes it. The running cluster is changed only
/// once that node runs: the invitation then calls back to add it.
/// </remarks>
internal static class InviteCommand
{
    private static readonly TimeSpan ChangeTimeout = TimeSpan.FromMinutes(2);

    public static Command Create(string name, Terminal terminal)
    {
        var nodeArgument = NodeArguments.Argument();
        var timeout = Installation.TimeoutOption("Seconds for which the nodes can join");
        var number = NumberOption.CreateOptional(
            "--number", "N", "Of a new node (default: the cluster picks a free one)", min: 0, NodeSet.Capacity - 1);
        var zone = new Option<string>("--zone")
        {
            Description = "Of a new node, in a cluster with zones", HelpName = "ZONE",
        };
        var force = new Option<bool>("--force") { Description = "Add a node although no device can fence it yet" };
        var command = new Command(name, "Add a node to the running cluster, or let configured nodes join")
        {
            nodeArgument, timeout, number, zone, force, new MayExistOption(), Installation.NodeOption(),
        };
        return Installation.ConfigureCommand(command, terminal, async (parsed, installation) =>
        {
            var nodes = NodeArguments.Parse(parsed.GetRequiredValue(nodeArgument));
            var fileBytes = installation.ReadClusterFile();
            var current = ConfigurationApplier.ParseClusterFile(fileBytes, installation.ConfigPath).Cluster;
            var self = installation.FindLocalNode(current);

            // The callback that adds the new node to the cluster. Stays null if all the nodes are configured already.
            var addToCluster = default(Func<Task>);
            if (FindNewNode(nodes, parsed.GetValue(zone) ?? "", current) is { } added)
            {
                var socket = installation.SocketPathOf(current.NameOf(self));
                (fileBytes, addToCluster) = await PrepareNewNodeAsync(
                    added, parsed.GetValue(number), parsed.GetValue(force), socket, fileBytes, current, terminal);
            }

            nodes = SelectNodesToInvite(
                nodes, await installation.TryGetStatusAsync(current.NameOf(self)), parsed, terminal);
            if (nodes is [])
            {
                terminal.Output.WriteLine("no difference");
                return;
            }

            // Serve the cluster file and the keys until the nodes have joined.
            var file = ConfigurationApplier.ParseClusterFile(fileBytes, installation.ConfigPath);
            byte[][] files = [fileBytes, .. installation.KeyPathsOf(file).Select(File.ReadAllBytes)];
            var invitation = new Invitation(file.Cluster, files, terminal)
            {
                AdmitNode = addToCluster, ClusterId = installation.Revision.Evidence.Cluster,
            };
            var endPoint = await installation.ResolveEndPointAsync(file.Cluster, self);
            var invitedNames = nodes.Select(node => NodeName.AsIn(file.Cluster.Names, node.Name)).Distinct();
            var joinOptions = installation.IsService ? " --start --enable" : "";
            await invitation.ServeAsync(
                endPoint, [.. invitedNames], joinOptions, TimeSpan.FromSeconds(parsed.GetValue(timeout)));
        });
    }

    /// <summary>
    /// Returns the cluster file with the new node added, and a callback that adds the node to the running cluster. The
    /// callback runs a procedure: a change in several steps that the cluster carries out itself.
    /// </summary>
    private static async Task<(byte[] File, Func<Task>? Admit)> PrepareNewNodeAsync(
        NodeConfiguration added, int? number, bool isForced, string socket, byte[] fileBytes,
        ClusterConfiguration current, Terminal terminal)
    {
        var addToCluster = default(Func<Task>);
        await RunOnClusterAsync(socket, async cluster =>
        {
            var nodeNumber = number ?? await NextNumberAsync(cluster, current);
            var edit = new AddNode(added, nodeNumber);
            fileBytes = EditCommand.ApplyEdit(edit, (await cluster.ReadAsync()).File);
            var applier = new ConfigurationApplier(cluster, terminal, new());
            var keyFile = ParseAndCheck(fileBytes, added.Name, current, applier).KeyFile;
            var goal = new ProcedureGoal(
                ProcedureKind.AddNode, NodeContact.FromConfiguration(new NodeId((byte)edit.Number), added),
                added.Zone, keyFile);

            // Do a dry run first, so that the node is not given the cluster's key if adding it would be refused.
            await new ProcedureClient(cluster, goal, isForced).RunAsync(isDryRun: true);
            addToCluster = () => RunOnClusterAsync(socket, async laterConnection =>
            {
                var decided = await new ProcedureClient(laterConnection, goal, isForced).RunAsync();
                terminal.Output.WriteLine($"change {decided.Revision} is in force");
            });
        });
        return (fileBytes, addToCluster);
    }

    /// <summary>
    /// Parses the cluster file that includes the new node, and reports the errors that it introduces. The node is added
    /// by a procedure and not through the applier, so the applier's check has to be called explicitly.
    /// </summary>
    private static ClusterFile ParseAndCheck(
        byte[] fileBytes, string node, ClusterConfiguration current, ConfigurationApplier applier)
    {
        var next = ConfigurationApplier.ParseClusterFile(fileBytes, $"the configuration with {node}");
        applier.ReportNewErrors(current, next.Cluster);
        return next;
    }

    /// <summary>
    /// With <c>--may-exist</c>, returns the nodes that are not members yet. Otherwise returns all nodes, and warns of
    /// each member.
    /// </summary>
    private static NodeConfiguration[] SelectNodesToInvite(
        NodeConfiguration[] nodes, ClusterStatus? status, ParseResult parsed, Terminal terminal)
    {
        var members = Array.FindAll(nodes, node => status?.HasMember(node.Name) == true);
        if (MayExistOption.IsGiven(parsed)) return [.. nodes.Except(members)];
        foreach (var member in members)
            terminal.Error.WriteLine($"warning: {member.Name} is a member already, and need not join");
        return nodes;
    }

    /// <summary>
    /// Returns the node that is not configured yet, or null if all are. Throws if a new node is not named alone, or if
    /// the zone or address given for a configured node contradicts the configuration.
    /// </summary>
    private static NodeConfiguration? FindNewNode(NodeConfiguration[] nodes, string zone, ClusterConfiguration cluster)
    {
        foreach (var node in nodes)
        {
            if (cluster.Nodes.FirstOrDefault(each => NodeName.Same(each.Name, node.Name)) is not { } known)
            {
                if (nodes.Length == 1) return node with { Zone = zone };
                throw new CommandFailure(
                    ExitCode.Usage, $"'{node.Name}' is new, and nodes are added one at a time; invite it alone");
            }

            if (zone != "" && zone != known.Zone)
                throw new CommandFailure(
                    ExitCode.Exists, $"'{node.Name}' is configured already; change its zone with 'ocf config apply'");
            // A node that was given by name alone has its name as its address.
            var hasExplicitAddress = node.Address != node.Name;
            if (hasExplicitAddress && (node.Port != known.Port || !node.Addresses.SequenceEqual(known.Addresses)))
                throw new CommandFailure(
                    ExitCode.Exists,
                    $"'{node.Name}' is configured at {known.Address}, port {known.Port}; give only its name, or change "
                    + "that with 'ocf config apply'");
        }

        return null;
    }

    private static Task<int> RunOnClusterAsync(string socket, Func<RunningCluster, Task> run) =>
        AppliedChange.RunAsync(new RunningCluster(socket, ChangeTimeout, CancellationToken.None), run);

    /// <summary>
    /// Asks the cluster for the number of a new node. The number of a removed node should not be used again, but the
    /// cluster may have no record of that removal. So the request has a lower bound: the largest node count of any
    /// revision of the cluster file.
    /// </summary>
    private static async Task<int> NextNumberAsync(RunningCluster cluster, ClusterConfiguration current)
    {
        if (!(await cluster.StatusAsync()).IsQuorate)
            throw new CommandFailure(ExitCode.Unsatisfied, "a cluster needs quorum to grow; see 'ocf status'");
        var lowerBound = (await cluster.ReadHistoryAsync()).Values
            .Select(change => ClusterFileReader.Read(change?.File, fileName: "").Value?.Cluster.Nodes.Count ?? 0)
            .Append(current.Nodes.Count).Max();
        try
        {
            var response = await cluster.Client.Configuration.CallAsync<NodeNumberTold>(
                new GetNodeNumber(lowerBound), cluster.RemainingTime, cluster.Stop);
            if (response.Refusal != "") throw new CommandFailure(ExitCode.Unsatisfied, response.Refusal);
            return response.Number.Index;
        }
        catch (RequestRefusedException refused) when (!refused.IsForbidden)
        {
            // The node still runs an earlier release.
            return lowerBound;
        }
    }
}
