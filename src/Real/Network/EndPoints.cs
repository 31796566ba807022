using System.Net;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>The IP address and port of each node in each of the cluster's networks.</summary>
/// <param name="networks">For each network, by the number of the node; null where no address is known.</param>
internal sealed class EndPoints(params IReadOnlyList<IReadOnlyList<IPEndPoint?>> networks)
{
    public IReadOnlyList<IReadOnlyList<IPEndPoint?>> Networks { get; } = networks;

    /// <summary>The nodes of the cluster; by default, those with an address in the first network.</summary>
    public NodeSet Nodes { get; init; } = networks[0].Index()
        .Where(each => each.Item is not null)
        .Aggregate(NodeSet.Empty, (nodes, each) => nodes + new NodeId((byte)each.Index));

    /// <summary>Returns the end points of one node, by network.</summary>
    /// <exception cref="ConfigurationFault">
    /// Another node in the same network has a different address family.
    /// </exception>
    public IPEndPoint[] Of(NodeId node) => [.. Networks.Select(network => EndPointIn(node, network))];

    /// <summary>
    /// Returns the addresses of the node with that number, by network, up to the first one that is unknown.
    /// </summary>
    public string[] AddressesOf(int number) =>
    [
        .. Networks.Select(network => $"{network.ElementAtOrDefault(number)?.Address}").TakeWhile(each => each != ""),
    ];

    private static IPEndPoint EndPointIn(NodeId node, IReadOnlyList<IPEndPoint?> network)
    {
        var own = network[node.Index] ?? throw new ArgumentException("this node has no address", nameof(node));
        foreach (var endPoint in network)
            if (endPoint is not null && endPoint.AddressFamily != own.AddressFamily)
                throw new ConfigurationFault($"{endPoint} and {own}: use IPv4 for all nodes, or IPv6 for all");
        return own;
    }
}
