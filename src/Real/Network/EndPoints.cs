using System.Net;
using System.Net.Sockets;
using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>Where the packets of each node go.</summary>
/// <param name="networks">For each network, by the number of the node; null for a number that no node has.</param>
internal sealed class EndPoints(params IReadOnlyList<IReadOnlyList<IPEndPoint?>> networks)
{
    public IReadOnlyList<IReadOnlyList<IPEndPoint?>> Networks => networks;

    public NodeSet Nodes => networks[0].Index().Where(each => each.Item is not null)
        .Aggregate(NodeSet.Empty, (nodes, each) => nodes + new NodeId((byte)each.Index));

    public static EndPoints Of(ClusterConfiguration configuration) => new(
    [
        .. Enumerable.Range(0, configuration.NetworkCount).Select(network => configuration.Nodes.Select(node =>
            node == NodeConfiguration.Gap
                ? null
                : new IPEndPoint(AddressOf(node, network), node.Port == 0 ? NodeConfiguration.DefaultPort : node.Port))
            .ToArray()),
    ]);

    /// <summary>Those of one node, by network.</summary>
    /// <exception cref="ConfigurationFault">The node could not reach some other one from there.</exception>
    public IPEndPoint[] Of(NodeId node) => [.. networks.Select(network => OwnOf(node, network))];

    private static IPEndPoint OwnOf(NodeId node, IReadOnlyList<IPEndPoint?> network)
    {
        var own = network[node.Index] ?? throw new ArgumentException("this node has no address", nameof(node));
        foreach (var endPoint in network)
            if (endPoint is not null && endPoint.AddressFamily != own.AddressFamily)
                throw new ConfigurationFault($"{endPoint} and {own}: use IPv4 for all nodes, or IPv6 for all");
        return own;
    }

    /// <summary>
    /// The node's address. A name is looked up once, at the start: a name service that fails later moves no node.
    /// </summary>
    private static IPAddress AddressOf(NodeConfiguration node, int network)
    {
        var host = node.Addresses.ElementAtOrDefault(network) ?? node.Name;
        if (IPAddress.TryParse(host, out var literal)) return literal;
        try
        {
            foreach (var address in Dns.GetHostAddresses(host))
                if (!IPAddress.IsLoopback(address))
                    return address;
        }
        catch (SocketException)
        {
            // Said below, with the cure.
        }

        throw new ConfigurationFault(
            $"node {node.Name}: '{host}' has no network address; give it one with 'address:' in the cluster file");
    }
}
