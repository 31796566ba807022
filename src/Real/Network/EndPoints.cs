using System.Net;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>Where the packets of each node go.</summary>
/// <param name="networks">For each network, by the number of the node; null where no address is known.</param>
internal sealed class EndPoints(params IReadOnlyList<IReadOnlyList<IPEndPoint?>> networks)
{
    public IReadOnlyList<IReadOnlyList<IPEndPoint?>> Networks { get; } = networks;

    public NodeSet Nodes { get; init; } = networks[0].Index().Where(each => each.Item is not null)
        .Aggregate(NodeSet.Empty, (nodes, each) => nodes + new NodeId((byte)each.Index));

    /// <summary>Those of one node, by network.</summary>
    /// <exception cref="ConfigurationFault">The node could not reach some other one from there.</exception>
    public IPEndPoint[] Of(NodeId node) => [.. Networks.Select(network => OwnOf(node, network))];

    /// <summary>Those of the node with that number, by network. They end before the first that is not known.</summary>
    public string[] AddressesOf(int number) =>
    [
        .. Networks.Select(network => $"{network.ElementAtOrDefault(number)?.Address}").TakeWhile(each => each != ""),
    ];

    private static IPEndPoint OwnOf(NodeId node, IReadOnlyList<IPEndPoint?> network)
    {
        var own = network[node.Index] ?? throw new ArgumentException("this node has no address", nameof(node));
        foreach (var endPoint in network)
            if (endPoint is not null && endPoint.AddressFamily != own.AddressFamily)
                throw new ConfigurationFault($"{endPoint} and {own}: use IPv4 for all nodes, or IPv6 for all");
        return own;
    }
}
