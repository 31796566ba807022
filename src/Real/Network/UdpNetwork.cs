using System.Net;
using Ocf.Changes;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Real;

/// <summary>
/// Carries messages between nodes over UDP on IPv4 or IPv6 (paper 4.2.2). Every datagram is encrypted and
/// authenticated. There is deliberately no unencrypted mode, because an attacker or a hurried operator could enable it.
/// </summary>
/// <remarks>
/// Terms used here:
/// <list type="bullet">
/// <item>An outsider is a peer that is not in the configuration: a learner or a removed node.</item>
/// <item>A stranger is a node that this one does not know, but whose greeting proves that it holds the key.</item>
/// <item>A retired key is an old cluster key that a removed node may still use.</item>
/// <item>
/// The link is the component that delivers messages reliably, with <see cref="Data"/> and <see cref="Acknowledge"/>.
/// </item>
/// <item>A turn is one iteration of the node's event loop.</item>
/// </list>
/// </remarks>
internal sealed class UdpNetwork : INetwork, IBatchingPort, IDisposable
{
    /// <summary>
    /// Limits the messages received per turn to about as many as the node handles, so that a flood cannot starve
    /// timers.
    /// </summary>
    private const int MaxMessagesPerTurn = 64;

    /// <summary>
    /// The limit per turn including refused packets. It is higher because packets without the key are cheap to drop,
    /// and must not fill the socket's buffer while the node is busy.
    /// </summary>
    private const int MaxDatagramsPerTurn = 4096;

    // How often, and at what interval, the peers are asked again to prove that they hold a key.
    private const int KeyProofRetries = 30;
    private static readonly TimeSpan KeyProofInterval = TimeSpan.FromMilliseconds(100);

    private readonly object _gate = new();
    private readonly SecureChannel _channel;

    // The separate channels to removed nodes that have only a retired key.
    private readonly RetiredChannels _retired;

    // Delays the link's acknowledgements briefly, so that only the latest one is sent.
    private readonly HeldAcknowledgements _acknowledgements;

    // Combines the short messages of one turn into one packet for each peer.
    private readonly MessageBundles _bundles;
    private readonly WireWriter _writer = new();
    private readonly Codec _codec;
    private readonly Action<NodeId, Message> _deliver;
    private readonly NetworkPaths _paths;
    private NodeSet _recentSenders;

    // The version of the last list of outsiders that was applied.
    private long _outsidersVersion;

    // The nodes of the configuration, without the outsiders.
    private NodeSet _configured;

    // Whether a stranger becomes an outsider when it greets this node.
    private bool _acceptsStrangers;
    private bool _isClosed;

    /// <param name="endPoints">The end points of all nodes. This node binds its own.</param>
    /// <param name="codec">Decodes the messages of the cluster's components.</param>
    /// <param name="deliver">Called on the thread of the poller.</param>
    public UdpNetwork(NodeId self, EndPoints endPoints, ClusterKey key, Codec codec, Action<NodeId, Message> deliver)
    {
        _codec = codec;
        _deliver = deliver;
        _paths = new NetworkPaths(self, endPoints, packets => Counters.CountAsUnsent(packets));
        _channel = new SecureChannel(self, endPoints.Nodes, key, Transmit);
        _retired = new RetiredChannels(self, _channel, Transmit);
        _configured = endPoints.Nodes;
        _bundles = new MessageBundles((peer, bytes) => _channel.Send(peer, bytes));
        _acknowledgements =
            new HeldAcknowledgements((peer, acknowledge) => EncodeAndSend(NodeSet.Of(peer), acknowledge));
    }

    /// <summary>
    /// Raised when a node's machine answers that nothing listens on the node's port. This is only a hint, because the
    /// answer is not authenticated.
    /// </summary>
    public event Action<NodeId>? ClosedPortFound;

    /// <summary>Statistics for display only, because they may change while they are being read.</summary>
    public NetworkCounters Counters => _channel.Counters;

    /// <summary>The protocol level at which outgoing messages are encoded.</summary>
    public int Level
    {
        set
        {
            lock (_gate) _writer.Level = value;
        }
    }

    public int MillisecondsUntilFlush => _acknowledgements.GetMillisecondsUntilDue(NowMs);

    internal RefusedPackets Refused => _channel.Refused;

    internal ClusterKey Key
    {
        get
        {
            lock (_gate) return _channel.Key;
        }
    }

    internal TimeProvider Time { get; init; } = TimeProvider.System;

    private long NowMs => Time.GetTimestamp() / (Time.TimestampFrequency / 1000);

    /// <param name="poller">The poller whose thread reads the sockets.</param>
    public void Start(Poller poller)
    {
        // One callback reads all sockets, so it is registered only with the first.
        poller.WatchPriority(_paths.Sockets[0].Socket.SafeHandle, Receive);
        foreach (var socket in _paths.Sockets[1..]) poller.AddPrioritySocket(socket.Socket.SafeHandle);
        lock (_gate) _channel.GreetAll();
        Flush();
    }

    /// <summary>
    /// Sends a message. The link's data and acknowledgements wait for the next <see cref="Flush"/>. Other messages
    /// leave at once, so that a heartbeat never waits for a step to finish.
    /// </summary>
    public void Send(NodeSet to, Message message)
    {
        lock (_gate)
        {
            if (_isClosed) return;
            if (message is Acknowledge acknowledge)
            {
                foreach (var peer in to) _acknowledgements.Hold(peer, acknowledge, NowMs);
            }
            else
            {
                EncodeAndSend(to, message);
            }

            if (message is not (Data or Acknowledge)) _paths.Flush();
        }
    }

    public void Flush()
    {
        lock (_gate)
        {
            if (_isClosed) return;
            var now = NowMs;
            _acknowledgements.ReleaseIfDue(now);
            // A peer that gets a bundle now gets its acknowledgement early, because that costs no further packet.
            _acknowledgements.ReleaseTo(_bundles.Peers);
            _bundles.FlushAll();
            _paths.Flush();
            // After an address change, stop using the previous addresses once their overlap has ended.
            _paths.ForgetPrevious(now);
        }
    }

    /// <summary>The nodes from which a message has come since the last call.</summary>
    internal NodeSet DrainRecentSenders()
    {
        lock (_gate)
        {
            var senders = _recentSenders;
            _recentSenders = NodeSet.Empty;
            return senders;
        }
    }

    /// <summary>
    /// Returns the nodes that do not prove within three seconds that they hold this node's current key, or its former
    /// key if <c>isPrevious</c> is set.
    /// </summary>
    internal async Task<NodeSet> FindWithoutKeyAsync(bool isPrevious)
    {
        for (var retriesLeft = KeyProofRetries; ; retriesLeft--)
        {
            NodeSet lacking;
            lock (_gate)
            {
                lacking = _channel.GreetPeersWithoutKeyProof(isPrevious);
                _paths.Flush();
            }

            if (lacking.IsEmpty || retriesLeft == 0) return lacking;
            await Task.Delay(KeyProofInterval).ConfigureAwait(false);
        }
    }

    /// <inheritdoc cref="SecureChannel.PrepareFor"/>
    internal bool PrepareFor(ClusterKey next)
    {
        lock (_gate) return !_isClosed && _channel.PrepareFor(next);
    }

    /// <inheritdoc cref="SecureChannel.SharesKeyWith"/>
    internal bool SharesKeyWith(ClusterKey key)
    {
        lock (_gate) return _channel.SharesKeyWith(key);
    }

    /// <inheritdoc cref="SecureChannel.ReplaceKey"/>
    internal void ReplaceKey(ClusterKey key)
    {
        lock (_gate)
            if (!_isClosed)
                _channel.ReplaceKey(key);
    }

    /// <inheritdoc cref="NetworkPaths.PrepareFor"/>
    internal NodeAddresses? PrepareFor(EndPoints endPoints)
    {
        lock (_gate) return _paths.PrepareFor(endPoints);
    }

    /// <summary>
    /// Sets the nodes outside the configuration that this node also talks to, replacing the previous list.
    /// </summary>
    /// <param name="version">
    /// Orders the calls, so that a list delayed by slow lookups does not replace a later one.
    /// </param>
    /// <param name="acceptsStrangers">See <see cref="ReachOutsiders.AcceptsStrangers"/>.</param>
    /// <param name="retiredKeys">See <see cref="ReachOutsiders.Keys"/>.</param>
    internal void SetOutsiders(
        long version, bool acceptsStrangers, IReadOnlyList<(NodeId Node, ClusterKey Key)> retiredKeys,
        IReadOnlyList<OutsiderAddress> outsiders)
    {
        lock (_gate)
        {
            if (_isClosed || version < _outsidersVersion) return;
            _outsidersVersion = version;
            _paths.Outsiders = outsiders;
            _acceptsStrangers = acceptsStrangers;
            _channel.SetPeers(_paths.Peers);
            _retired.Replace(retiredKeys);
            Refused.ForgetUnknownNodes();
        }
    }

    /// <summary>Switches to new addresses, and keeps the existing sessions.</summary>
    /// <param name="overlap">How long this node also keeps using the previous addresses.</param>
    /// <param name="poller">The poller on whose thread this method is called.</param>
    internal void SwitchAddresses(NodeAddresses next, TimeSpan overlap, Poller poller)
    {
        lock (_gate)
        {
            _paths.Flush();
            _paths.SwitchTo(next, NowMs + (long)overlap.TotalMilliseconds);
            _channel.SetPeers(_paths.Peers);
            _configured = next.EndPoints.Nodes;
            foreach (var bound in next.Bound) poller.AddPrioritySocket(bound.Socket.SafeHandle);
        }
    }

    /// <summary>Closes the sockets and channels. The poller's thread must already have ended.</summary>
    public void Dispose()
    {
        lock (_gate)
        {
            if (_isClosed) return;
            _isClosed = true;
            _paths.Dispose();
        }

        _channel.Dispose();
        _retired.Dispose();
    }

    /// <summary>
    /// Queues the encrypted frames of one message, each as a packet of its own. A null <paramref name="network"/> means
    /// all networks.
    /// </summary>
    private void Transmit(NodeId to, int? network, ReadOnlySpan<byte> frames)
    {
        var packetCount = (frames.Length - 1) / FrameHeader.MaxFrame + 1; // The division rounds up.
        Counters.Sent += _paths.QueuePackets(to, network, frames) * packetCount;
    }

    private void EncodeAndSend(NodeSet to, Message message)
    {
        _writer.Clear();
        Codec.Encode(message, _writer);
        Invariant.That(_writer.Length <= WireWriter.MaxLength);
        foreach (var node in to)
        {
            // This does nothing unless the node is known to use a retired key.
            _retired.Send(node, message, _writer.Written);
            if (_channel.SupportsBundles(node) && _bundles.TryAdd(node, message, _writer.Written)) continue;
            // A NetworkBeat tests one network, and travels only on that. Any other message travels on all networks.
            _channel.Send(node, _writer.Written, (message as NetworkBeat)?.Network);
        }
    }

    /// <summary>Reads the socket's ICMP "port unreachable" errors, and raises <see cref="ClosedPortFound"/>.</summary>
    private void ReportClosedPorts(NodeSocket socket)
    {
        var destination = new SocketAddress(socket.LocalEndPoint.AddressFamily);
        var closed = NodeSet.Empty;
        // Limit the work, because anyone can forge these errors. The poller reports the socket again if more remain.
        for (var errorCount = 0; errorCount < MaxMessagesPerTurn; errorCount++)
        {
            // This fills in the address to which the refused packet was sent.
            if (!ClosedPorts.TryDequeueError(socket.Socket, destination)) break;
            if (_paths.RecordClosedPort(destination) is { } node) closed += node;
        }

        foreach (var node in closed) ClosedPortFound?.Invoke(node);
    }

    private void Receive()
    {
        lock (_gate)
            foreach (var socket in _paths.Sockets)
                Receive(socket);
    }

    private void Receive(NodeSocket socket)
    {
        var batch = socket.ReceiveBatch;
        var delivered = 0;
        var datagramCount = 0;
        while (delivered < MaxMessagesPerTurn && datagramCount < MaxDatagramsPerTurn)
        {
            var count = batch.Receive();
            // A negative count means an ICMP error about a packet that was sent earlier. The socket remains usable.
            if (count < 0) ReportClosedPorts(socket);
            for (var i = 0; i < count; i++)
                if (HandleDatagram(socket, i))
                    delivered++;

            // A batch that is not full has emptied the socket.
            if (count != NodeSocket.BatchSize) return;
            datagramCount += count;
        }
    }

    /// <summary>Handles one datagram of the socket's batch. It may hold several packets back to back.</summary>
    /// <returns>True if any of its packets completes a message.</returns>
    private bool HandleDatagram(NodeSocket socket, int index)
    {
        var batch = socket.ReceiveBatch;
        var datagram = batch.GetReceived(index, out var control);
        // If the kernel has merged several packets into this buffer, its control data give the length of each.
        var packetLength = PacketTrain.PacketLength(control) ?? datagram.Length;
        if (_acceptsStrangers
            && _channel.FindUnknownSender(datagram[..Math.Min(packetLength, datagram.Length)]) is { } stranger)
            AddStranger(stranger, socket, batch.SourceOf(index));
        var hasMessage = false;
        for (var offset = 0; offset < datagram.Length; offset += packetLength)
            hasMessage |= TryDeliver(datagram.Slice(offset, Math.Min(packetLength, datagram.Length - offset)));
        return hasMessage;
    }

    /// <summary>Makes a peer of a node that holds the cluster key but is not in the configuration.</summary>
    private void AddStranger(NodeId stranger, NodeSocket socket, SocketAddress source)
    {
        _paths.AddOutsider(stranger, socket, source);
        _channel.SetPeers(_paths.Peers);
    }

    /// <returns>True if the packet completes a message or bundle from a peer.</returns>
    private bool TryDeliver(ReadOnlySpan<byte> frame)
    {
        // A packet from a removed node that uses a retired key has a channel of its own.
        var channel = _retired.Find(frame, _configured) ?? _channel;
        if (channel.Accept(frame, out var sender) is not { } bytes) return false;
        _paths.ClearClosed(sender);
        _recentSenders += sender;
        if (!MessageBundles.IsBundle(bytes.Span))
        {
            Deliver(channel, sender, bytes.Span);
            return true;
        }

        var rest = bytes.Span[1..]; // Skips the zero byte that marks a bundle.
        while (MessageBundles.TryReadMessage(ref rest, out var each)) Deliver(channel, sender, each);
        if (!rest.IsEmpty) channel.Refuse(FrameFault.Undecodable, sender);
        return true;
    }

    private void Deliver(SecureChannel channel, NodeId sender, ReadOnlySpan<byte> bytes)
    {
        if (_codec.DecodeMessage(bytes) is not { } message) channel.Refuse(FrameFault.Undecodable, sender);
        // A message under a retired key is delivered only if it is of a kind that a removed node may still send.
        else if (channel == _channel || RetiredKeyMessageFilter.MayReceive(message)) _deliver(sender, message);
    }
}
