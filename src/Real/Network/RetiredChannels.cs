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
    private readonly Dictionary<NodeId, SecureChannel> _channels = [];

    /// <summary>Sets the removed nodes and their keys. A node whose key is unchanged keeps its session.</summary>
    public void Replace(IReadOnlyDictionary<NodeId, ClusterKey> keys)
    {
        foreach (var (node, channel) in _channels.ToArray())
        {
            if (keys.TryGetValue(node, out var key) && channel.SharesKeyWith(key)) continue;
            _channels.Remove(node);
            channel.Dispose();
        }

        foreach (var (node, key) in keys)
            if (!_channels.ContainsKey(node))
                _channels[node] = new SecureChannel(self, NodeSet.Of(node), key, transmit);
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
        if (RetiredKeyMessageFilter.MaySend(message) && _channels.TryGetValue(to, out var channel)
            && channel.HasSession(to))
            channel.Send(to, encoded);
    }

    public void Dispose()
    {
        foreach (var channel in _channels.Values) channel.Dispose();
    }
}
