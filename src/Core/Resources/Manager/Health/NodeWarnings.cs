using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>The warnings of nodes, as sentences that begin with the name of the node.</summary>
internal static class NodeWarnings
{
    /// <summary>Those of the node that has answered, and then those of the other members.</summary>
    public static IEnumerable<string> OfAll(StatusDetails details, HealthFacts facts) =>
        Of(details).Concat(facts.Warnings).DistinctBy(Gist);

    /// <summary>What this node reports to other members.</summary>
    public static IEnumerable<string> Of(HostFacts host, NodeSet members)
    {
        var (stack, machine) = (host.Stack, host.Machine);
        var own = StatusDetails.Empty with
        {
            Node = stack.Context.Configuration.NameOf(stack.Context.Self), Components = stack.Status,
            Missing = machine.Missing, Mismatches = [.. Mismatches(host)], Concerns = machine.Concerns,
        };
        return Of(own).Concat(AboutPeers(stack, members));
    }

    public static IEnumerable<string> Mismatches(HostFacts host) => host.Stack.Of<IConfigurationComparison>()
        .Differences.Select(each => each.Describe(host.Stack.Context.Configuration)).Concat(host.Machine.Refused);

    /// <summary>
    /// Of members with a bad link, disk or processor. A dead one counts too, because the view without it may be long in
    /// coming (fencing-waits-no-longer-than-a-token-for-a-slow-member).
    /// </summary>
    public static IEnumerable<string> AboutPeers(Stack stack, NodeSet members) =>
        from watch in stack.Components.OfType<LivenessWatch>()
        from peer in watch.Peers
        let cluster = stack.Context.Configuration
        // The last heartbeat of a peer may predate this node's start. A link that is one-way leaves the peer silent.
        where peer with { IsOneWay = false } is { Condition: PeerCondition.Alive or PeerCondition.Dead, IsWell: false }
            && cluster.FindNode(peer.Node) is { } node && members.Contains(node)
        select $"{cluster.NameOf(stack.Context.Self)} finds {peer.Node} "
            + $"{(peer.IsHeard ? "impaired but " : "")}{peer.Verdict}";

    private static IEnumerable<string> Of(StatusDetails details) =>
    [
        .. details.Components.SelectMany(each => each.Warnings).Select(warning => $"{details.Node} {warning}"),
        .. details.Missing.Select(agent => $"{details.Node} cannot run {agent}"),
        .. details.Mismatches.Concat(details.Concerns).Select(clause => $"{details.Node}: {clause}"),
    ];

    /// <summary>What several members know about the cluster is listed once.</summary>
    private static string Gist(string warning) =>
        warning.Split(' ', 2) is [_, var rest] && rest.StartsWith("knows that ", StringComparison.Ordinal)
            ? rest
            : warning;
}
