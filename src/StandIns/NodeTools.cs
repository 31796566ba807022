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
    public static AttributeOwner NodeNamed(this AttributesListed view, string? name)
    {
        if (Find(name is null or "" ? view.Node : name) is { } found) return found;
        var isHostName = name?.Split('.')[0] == Environment.MachineName;
        if (isHostName && Find(view.Node) is { } localNode) return localNode;
        throw new CommandFailure(ExitCode.NoSuchObject, $"there is no node '{name ?? view.Node}'");

        AttributeOwner? Find(string wanted) =>
            view.Nodes.FirstOrDefault(node => node.Name.Equals(wanted, StringComparison.OrdinalIgnoreCase));
    }

    public static async Task RunCrmNodeAsync(ToolCall call, ICibStore store, AgentCaller caller, TextWriter output)
    {
        // An agent's environment names its node, so that query needs no request.
        if (call.Has("name") && caller.Node is { } own) output.WriteLine(own);
        else output.WriteLine(Answer(call, await store.ReadAttributesAsync("")));
    }

    /// <summary>
    /// Runs <c>crmadmin --status</c>, with which DRBD's handler checks whether its peer is really alive and not merely
    /// still a member.
    /// </summary>
    public static async Task RunCrmadminAsync(
        ToolCall call, ICibStore store, TextWriter output, CancellationToken limit)
    {
        var view = await store.ReadAttributesAsync("");
        var name = view.NodeNamed(call.Require("status")).Name;
        var status = await store.Cluster.GetStatusAsync(GetStatus.InteractiveTimeout, explain: null, limit);
        // Check liveness too, because the coordinator answers from its stored reports, however old they are.
        var liveness = await store.Cluster.Liveness.GetAsync(limit);
        var isSilent = liveness.Any(at => at.Node == name && at.Suspicion > 0);
        if (isSilent || !status.Nodes.Any(node => node.Name == name && node.HasReported))
            throw new CommandFailure(ExitCode.NotConnected, $"{name} does not answer");
        output.WriteLine($"Controller on {name} in state {(name == status.Coordinator ? "S_IDLE" : "S_NOT_DC")}: ok");
    }

    /// <summary>
    /// Runs <c>stonith_admin</c> to fence a node. The device's <c>action</c> decides whether the node is rebooted or
    /// stays off.
    /// </summary>
    public static async Task RunStonithAdminAsync(ToolCall call, ICibStore store, CancellationToken limit)
    {
        var view = await store.ReadAttributesAsync("");
        var name = view.NodeNamed(call.Require(call.Has("reboot") ? "reboot" : "fence")).Name;
        await FenceAsync(name, call["tag"] ?? call.Tool, store, limit);
        // Never return success for the local node, because that would claim that it is off.
        if (name == view.Node) await Task.Delay(Timeout.Infinite, limit);
    }

    /// <summary>
    /// Fences a node. For another node, it returns when that node is off. For the caller's own node, it returns when
    /// the request is accepted, because DRBD's handler then schedules a reboot in case fencing fails.
    /// </summary>
    public static async Task FenceAsync(string node, string by, ICibStore store, CancellationToken limit)
    {
        var view = await store.ReadAttributesAsync("");
        if (node != view.Node)
        {
            await store.Cluster.Fencing.FenceAsync(node, by, limit);
            return;
        }

        // The first request only learns the node's incarnation. The second asks for that incarnation to be fenced.
        var fenced = await TerminateAsync(incarnation: null);
        if (fenced.Life is not null) fenced = await TerminateAsync(fenced.Life);
        if (fenced.Outcome == FenceOutcome.Failed) throw new CommandFailure(ExitCode.Unsatisfied, fenced.Why);

        async Task<NodeFenced> TerminateAsync(ulong? incarnation) =>
            (await store.Cluster.CallAsync<NodeFenced>(new TerminateNode(by, incarnation), limit)).Parts[0];
    }

    private static string Answer(ToolCall call, AttributesListed view)
    {
        var nodes = view.Nodes.Where(node => !node.IsRemote);
        if (call.Has("name")) return view.Node;
        if (call.Has("quorum")) return view.IsQuorate ? "1" : "0";
        if (call.Has("cluster-id")) return $"{view.NodeNamed(name: null).Id}";
        if (call.Has("partition")) return string.Concat(nodes.Where(at => at.IsMember).Select(at => at.Name + " "));
        if (call.Has("list"))
            return string.Join('\n', nodes.Select(at => $"{at.Id} {at.Name} {(at.IsMember ? "member" : "lost")}"));
        var id = call["name-for-id"] ?? throw new CommandFailure(ExitCode.Usage, "give a command, such as --name");
        return nodes.FirstOrDefault(node => $"{node.Id}" == id)?.Name
            ?? throw new CommandFailure(ExitCode.NoSuchObject, $"no node has the id {id}");
    }
}
