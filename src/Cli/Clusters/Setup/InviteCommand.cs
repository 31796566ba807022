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
internal static class InviteCommand
{
    private static readonly TimeSpan ChangeTimeout = TimeSpan.FromMinutes(2);

    public static Command Create(string name, Terminal terminal)
    {
        var words = NodeWords.Argument();
        var timeout = Installation.TimeoutOption("Seconds for which the nodes can join");
        var number = NumberOption.Optional(
            "--number", "N", "Of a new node (default: the cluster picks a free one)", least: 0, NodeSet.Capacity - 1);
        var zone = new Option<string>("--zone")
        {
            Description = "Of a new node, in a cluster with zones", HelpName = "ZONE",
        };
        var force = new Option<bool>("--force") { Description = "Add a node although no device can fence it yet" };
        var command = new Command(name, "Add a node to the running cluster, or let configured nodes join")
        {
            words, timeout, number, zone, force, new MayExistOption(), Installation.NodeOption(),
        };
        return Installation.Complete(command, terminal, async (parsed, here) =>
        {
            var nodes = NodeWords.Read(parsed.GetRequiredValue(words));
            var text = here.Read();
            var now = ConfigurationApplier.Read(text, here.Config).Cluster;
            var self = here.SelfIn(now);

            // For a new node, prepare the file that includes it, and the request that adds it once it has joined.
            var admit = default(Func<Task>);
            if (NewAmong(nodes, parsed.GetValue(zone) ?? "", now) is { } added)
            {
                var socket = here.SocketOf(now.NameOf(self));
                var isForced = parsed.GetValue(force);
                await RunAsync(socket, async cluster =>
                {
                    var nodeNumber = parsed.GetValue(number) ?? await NextNumberAsync(cluster, now);
                    var edit = new AddNode(added, nodeNumber);
                    text = EditCommand.Change(edit, (await cluster.ReadAsync()).File);
                    var applier = new ConfigurationApplier(cluster, terminal, new());
                    var key = ReadChecked(text, added.Name, now, applier).KeyFile;
                    var goal = new ProcedureGoal(
                        ProcedureKind.AddNode, NodeContact.Of(new NodeId((byte)edit.Number), added), added.Zone, key);

                    // Do a dry run first, so that the key is not handed out for a change that would be refused.
                    await new ProcedureClient(cluster, goal, isForced).RunAsync(isDryRun: true);
                    admit = () => RunAsync(socket, async later =>
                    {
                        var decided = await new ProcedureClient(later, goal, isForced).RunAsync();
                        terminal.Output.WriteLine($"change {decided.Revision} is in force");
                    });
                });
            }

            nodes = ToInvite(nodes, await here.StatusOfAsync(now.NameOf(self)), parsed, terminal);
            if (nodes is [])
            {
                terminal.Output.WriteLine("no difference");
                return;
            }

            var file = ConfigurationApplier.Read(text, here.Config);
            byte[][] files = [text, .. here.KeysOf(file).Select(File.ReadAllBytes)];
            var invitation = new Invitation(file.Cluster, files, terminal)
            {
                Admit = admit, ClusterId = here.Revision.Evidence.Cluster,
            };
            await invitation.ServeAsync(
                await here.EndPointOfAsync(file.Cluster, self),
                [.. nodes.Select(node => NodeName.AsIn(file.Cluster.Names, node.Name)).Distinct()],
                here.IsService ? " --start --enable" : "", TimeSpan.FromSeconds(parsed.GetValue(timeout)));
        });
    }

    /// <summary>
    /// Parses the cluster file that includes the new node, and reports the errors that it introduces. The node is added
    /// by a procedure and not through the applier, so the applier's check has to be called explicitly.
    /// </summary>
    private static ClusterFile ReadChecked(
        byte[] text, string node, ClusterConfiguration now, ConfigurationApplier applier)
    {
        var next = ConfigurationApplier.Read(text, $"the configuration with {node}");
        applier.ReportNewErrors(now, next.Cluster);
        return next;
    }

    /// <summary>
    /// With <c>--may-exist</c>, returns the nodes that are not members yet. Otherwise returns all nodes, and warns of
    /// each member.
    /// </summary>
    private static NodeConfiguration[] ToInvite(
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
    private static NodeConfiguration? NewAmong(NodeConfiguration[] nodes, string zone, ClusterConfiguration cluster)
    {
        foreach (var node in nodes)
        {
            if (cluster.Nodes.FirstOrDefault(each => NodeName.Same(each.Name, node.Name)) is not { } known)
                return nodes.Length == 1 ? node with { Zone = zone } : throw new CommandFailure(
                    ExitCode.Usage, $"'{node.Name}' is new, and nodes are added one at a time; invite it alone");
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

    private static Task<int> RunAsync(string socket, Func<RunningCluster, Task> run) =>
        AppliedChange.RunAsync(new RunningCluster(socket, ChangeTimeout, CancellationToken.None), run);

    /// <summary>
    /// Returns the number for a new node. The configuration history supplies a lower bound, because it shows nodes
    /// whose removal left no tombstone.
    /// </summary>
    private static async Task<int> NextNumberAsync(RunningCluster cluster, ClusterConfiguration now)
    {
        if (!(await cluster.StatusAsync()).IsQuorate)
            throw new CommandFailure(ExitCode.Unsatisfied, "a cluster needs quorum to grow; see 'ocf status'");
        var atLeast = (await cluster.ReadHistoryAsync()).Values
            .Select(change => ClusterFileReader.Read(change?.File, fileName: "").Value?.Cluster.Nodes.Count ?? 0)
            .Append(now.Nodes.Count).Max();
        try
        {
            var response = await cluster.Client.Configuration.CallAsync<NodeNumberTold>(
                new GetNodeNumber(atLeast), cluster.RemainingTime, cluster.Stop);
            if (response.Refusal != "") throw new CommandFailure(ExitCode.Unsatisfied, response.Refusal);
            return response.Number.Index;
        }
        catch (RequestRefusedException refused) when (!refused.IsForbidden)
        {
            // The node still runs an earlier release.
            return atLeast;
        }
    }
}
