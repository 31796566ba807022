using Ocf.Changes;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// Keeps a secure channel to each removed node that still has a retired key, which is a cluster key that has since been
/// replaced. The members use it to tell such a node of its removal. These channels are separate from the members'
/// channel, so a retired key permits only the messages that <see cref="RetiredKeyMessageFilter"/> allows, and only with
/// that one node. Not thread-safe.
/// </summary>
/// <param name="memberChannel">
/// The members' channel. It carries a removed node's packets for as long as it still has that node's key.
/// </param>
internal sealed class RetiredChannels(NodeId self, SecureChannel memberChannel, SecureChannel.Transmit transmit)
    : IDisposable
{
    // A node has one channel for each key that it may have.
    private readonly List<(NodeId Node, SecureChannel Channel)> _channels = [];

    /// <summary>Sets the removed nodes and their keys. A channel whose key remains keeps its session.</summary>
    public void Replace(IReadOnlyList<(NodeId Node, ClusterKey Key)> keys)
    {
        foreach (var (node, channel) in _channels.ToArray())
        {
            if (keys.Any(each => each.Node == node && channel.SharesKeyWith(each.Key))) continue;
            _channels.Remove((node, channel));
            channel.Dispose();
        }

        foreach (var (node, key) in keys)
            if (!_channels.Exists(each => each.Node == node && each.Channel.SharesKeyWith(key)))
                _channels.Add((node, new SecureChannel(self, NodeSet.Of(node), key, transmit)));
    }

    /// <summary>
    /// Returns the channel that a packet belongs to, or null if the packet does not use a retired key.
    /// </summary>
    /// <param name="configured">The configured nodes, for which a retired key is never accepted.</param>
    public SecureChannel? Find(ReadOnlySpan<byte> frame, NodeSet configured)
    {
        // While the members' channel still has the same key, the key is not retired yet, and that channel is used.
        foreach (var (node, channel) in _channels)
            if (!configured.Contains(node) && channel.Recognises(frame) && !memberChannel.SharesKeyWith(channel.Key))
                return channel;
        return null;
    }

    /// <summary>
    /// Sends a message on a retired channel, but only to a node that has proved that it has the retired key. Any other
    /// node would report a wrong key.
    /// </summary>
    public void Send(NodeId to, Message message, ReadOnlySpan<byte> encoded)
    {
        if (!RetiredKeyMessageFilter.MaySend(message)) return;
        foreach (var (node, channel) in _channels)
            if (node == to && channel.HasSession(to))
                channel.Send(to, encoded);
    }

    public void Dispose()
    {
        foreach (var (_, channel) in _channels) channel.Dispose();
    }
}
