using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>The identity and network addresses of a node, usable even if the cluster file does not list it.</summary>
[Wire, Since(FeatureLevel.Stages)]
internal sealed partial record NodeContact(
    NodeId Id,
    [Max(255)] string Name,
    [Max(ClusterConfiguration.MaxNetworks, 255)] IReadOnlyList<string> Addresses,
    [Max(ushort.MaxValue)] int Port)
{
    public static NodeContact FromConfiguration(NodeId id, NodeConfiguration node) =>
        new(id, node.Name, node.Addresses, node.Port);
}

/// <summary>
/// Asks the network to also carry, from now on, the packets of these outsiders: learners and removed nodes, which are
/// not in the configuration. There is no reply.
/// </summary>
internal sealed record ReachOutsiders(long Id, IReadOnlyList<NodeContact> Nodes) : ConfigurationCall(Id)
{
    /// <summary>
    /// Whether the network also accepts packets from any other node that has the cluster key, and replies to their
    /// source address.
    /// </summary>
    public bool AcceptsStrangers { get; init; }

    /// <summary>The old cluster keys of removed nodes that may not have learnt of their removal.</summary>
    public IReadOnlyList<RemovedNodeKey> Keys { get; init; } = [];
}

/// <summary>
/// A cluster key that a removed node may have. The cluster keeps it after a rotation, because the members could
/// otherwise neither report the removal to that node nor notice that the node is still active.
/// </summary>
internal sealed record RemovedNodeKey(NodeId Node, Payload Key);

/// <summary>
/// Wraps a message from a node that is not in the configuration, because the message's usual component could not handle
/// it.
/// </summary>
internal sealed record OutsiderHeard(NodeId Node, Message Message) : Event;
