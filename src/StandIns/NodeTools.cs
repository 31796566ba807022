using Ocf.Client;
using Ocf.Groups;
using Ocf.Resources;

namespace Ocf.StandIns;

/// <summary>The stand-ins for <c>crm_node</c>, <c>crmadmin</c> and <c>stonith_admin</c>.</summary>
internal static class NodeTools
{
    /// <summary>
    /// Returns the named node, or the local node if no name is given. The machine's host name also means the local
    /// node, because some agents use it.
    /// </summary>
    public static AttributeOwner ResolveNode(this AttributesListed listing, string? name)
    {
        if (Find(name is null or "" ? listing.Node : name) is { } found) return found;
        var isHostName = name?.Split('.')[0] == Environment.MachineName;
        if (isHostName && Find(listing.Node) is { } localNode) return localNode;
        throw new CommandFailure(ExitCode.NoSuchObject, $"there is no node '{name ?? listing.Node}'");

        AttributeOwner? Find(string nodeName) =>
            listing.Nodes.FirstOrDefault(node => node.Name.Equals(nodeName, StringComparison.OrdinalIgnoreCase));
    }

    public static async Task RunCrmNodeAsync(ToolCall call, ICibStore store, AgentCaller caller, TextWriter output)
    {
        // An agent's environment names its node, so that query needs no request.
        if (call.Has("name") && caller.Node is { } agentNode) output.WriteLine(agentNode);
        else output.WriteLine(AnswerCrmNodeQuery(call, await ReadNodesAsync(store)));
    }

    /// <summary>
    /// Runs <c>crmadmin --status</c>, with which DRBD's handler checks whether its peer is really alive and not merely
    /// still a member.
    /// </summary>
    public static async Task RunCrmadminAsync(
        ToolCall call, ICibStore store, TextWriter output, CancellationToken cancellation)
    {
        var listing = await ReadNodesAsync(store);
        var name = listing.ResolveNode(call.Require("status")).Name;
        var status = await store.Cluster.GetStatusAsync(GetStatus.InteractiveTimeout, explain: null, cancellation);
        // The status alone is not enough: the coordinator answers from the stored reports of the nodes, however old
        // they are. So also check the peer's heartbeats. Its suspicion is above zero once a heartbeat is overdue.
        var liveness = await store.Cluster.Liveness.GetAsync(cancellation);
        var isSilent = liveness.Any(entry => entry.Node == name && entry.Suspicion > 0);
        var hasReported = status.Nodes.Any(node => node.Name == name && node.HasReported);
        if (isSilent || !hasReported)
            throw new CommandFailure(ExitCode.NotConnected, $"{name} does not answer");
        output.WriteLine($"Controller on {name} in state {(name == status.Coordinator ? "S_IDLE" : "S_NOT_DC")}: ok");
    }

    /// <summary>
    /// Runs <c>stonith_admin</c> to fence a node. The device's <c>action</c> decides whether the node is rebooted or
    /// stays off.
    /// </summary>
    public static async Task RunStonithAdminAsync(ToolCall call, ICibStore store, CancellationToken cancellation)
    {
        var listing = await ReadNodesAsync(store);
        var name = listing.ResolveNode(call.Require(call.Has("reboot") ? "reboot" : "fence")).Name;
        await FenceAsync(name, call["tag"] ?? call.Tool, store, cancellation);
        // Never return success for the local node, because that would claim that it is off.
        if (name == listing.Node) await Task.Delay(Timeout.Infinite, cancellation);
    }

    /// <summary>
    /// Fences a node. For another node, it returns when that node is off. For the caller's own node, it returns when
    /// the request is accepted, because DRBD's handler then schedules a reboot in case fencing fails.
    /// </summary>
    public static async Task FenceAsync(string node, string requester, ICibStore store, CancellationToken cancellation)
    {
        var listing = await ReadNodesAsync(store);
        if (node != listing.Node)
        {
            await store.Cluster.Fencing.FenceAsync(node, requester, cancellation);
            return;
        }

        // The first request fences nothing, and only returns this node's incarnation (Life). The second asks for that
        // incarnation to be fenced.
        var response = await TerminateAsync(incarnation: null);
        if (response.Life is { } currentIncarnation) response = await TerminateAsync(currentIncarnation);
        if (response.Outcome == FenceOutcome.Failed) throw new CommandFailure(ExitCode.Unsatisfied, response.Why);

        async Task<NodeFenced> TerminateAsync(ulong? incarnation) =>
            (await store.Cluster
                .CallAsync<NodeFenced>(new TerminateNode(requester, incarnation), cancellation)).Parts[0];
    }

    /// <summary>
    /// Reads the list of nodes, the quorum, and the local node's name (<c>Node</c>). The empty name selects no
    /// attributes.
    /// </summary>
    private static Task<AttributesListed> ReadNodesAsync(ICibStore store) => store.ReadAttributesAsync("");

    private static string AnswerCrmNodeQuery(ToolCall call, AttributesListed listing)
    {
        var nodes = listing.Nodes.Where(node => !node.IsRemote);
        if (call.Has("name")) return listing.Node;
        if (call.Has("quorum")) return listing.IsQuorate ? "1" : "0";
        if (call.Has("cluster-id")) return $"{listing.ResolveNode(name: null).Id}";
        if (call.Has("partition"))
            return string.Concat(nodes.Where(entry => entry.IsMember).Select(entry => entry.Name + " "));
        if (call.Has("list"))
            return string.Join(
                '\n', nodes.Select(entry => $"{entry.Id} {entry.Name} {(entry.IsMember ? "member" : "lost")}"));
        var id = call["name-for-id"] ?? throw new CommandFailure(ExitCode.Usage, "give a command, such as --name");
        return nodes.FirstOrDefault(node => $"{node.Id}" == id)?.Name
            ?? throw new CommandFailure(ExitCode.NoSuchObject, $"no node has the id {id}");
    }
}
