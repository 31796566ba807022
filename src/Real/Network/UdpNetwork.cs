using System.Diagnostics;
using System.Net.Sockets;
using System.Net;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Real;

/// <summary>
/// Datagrams between nodes over UDP on IPv4 or IPv6 (paper 4.2.2), each encrypted and authenticated. There is no
/// unencrypted mode: a switch for one is a switch that an attacker, or a hurried operator, turns.
/// </summary>
internal sealed class UdpNetwork : INetwork, IGathering, IDisposable
{
    private const int MaxDatagram = 64 << 10;

    /// <summary>Datagrams that one system call takes.</summary>
    private const int BatchSize = 8;

    /// <summary>About as many as the node acts on in one turn, so that a flood cannot starve an alarm.</summary>
    private const int MaxInTurn = 64;

    /// <summary>Packets without the key cost little, and must not fill the socket while the node is busy.</summary>
    private const int MaxWithRefused = 4096;

    private readonly object _gate = new();
    private readonly SecureChannel _channel;
    private readonly HeldAcknowledgements _acknowledgements;
    private readonly WireWriter _writer = new();
    private readonly Codec _codec;
    private readonly Action<NodeId, Message> _deliver;
    private readonly NodeId _self;
    private SocketAddress?[] _addresses;
    private Socket _socket;
    private DatagramBatch _received;
    private PacketSender _sender;
    private FormerAddresses? _former;
    private bool _closed;

    /// <param name="endPoints">By node; the node's own is bound.</param>
    /// <param name="codec">Reads what the components of the cluster say.</param>
    /// <param name="deliver">Called on the thread of the poller.</param>
    public UdpNetwork(
        NodeId self,
        IReadOnlyList<IPEndPoint?> endPoints,
        ClusterKey key,
        Codec codec,
        Action<NodeId, Message> deliver)
    {
        (_self, _codec) = (self, codec);
        _deliver = deliver;
        _addresses = [.. endPoints.Select(endPoint => endPoint?.Serialize())];
        (_socket, _received, _sender) = Use(NodeSocket.Bind(OwnOf(endPoints)));
        _channel = new SecureChannel(self, endPoints, key, Transmit);
        _acknowledgements = new HeldAcknowledgements((peer, acknowledge) => Seal(NodeSet.Of(peer), acknowledge));
    }

    /// <summary>
    /// The machine of a node answers that no program listens there. This is only a hint: the answer is not
    /// authenticated.
    /// </summary>
    public event Action<NodeId>? FoundClosed;

    /// <summary>Read it for people; it changes while one reads.</summary>
    public NetworkCounters Counters => _channel.Counters;

    public int Level
    {
        set
        {
            lock (_gate) _writer.Level = value;
        }
    }

    public int UntilDue => _acknowledgements.UntilDue(Now);

    internal RefusedPackets Refused => _channel.Refused;

    private static long Now => Stopwatch.GetTimestamp() / (Stopwatch.Frequency / 1000);

    /// <param name="poller">Its thread reads the socket.</param>
    public void Start(Poller poller)
    {
        poller.WatchFirst(_socket.SafeHandle, Receive);
        lock (_gate) _channel.GreetAll();
        Flush();
    }

    /// <summary>What the link sends leaves at the next <see cref="Flush"/>. A heartbeat waits for no step.</summary>
    public void Send(NodeSet to, Message message)
    {
        lock (_gate)
        {
            if (_closed) return;
            if (message is Acknowledge acknowledge)
                foreach (var peer in to) _acknowledgements.Hold(peer, acknowledge, Now);
            else Seal(to, message);
            if (message is not (Data or Acknowledge)) _sender.Flush();
        }
    }

    public void Flush()
    {
        lock (_gate)
        {
            if (_closed) return;
            var now = Now;
            if (now >= _former?.Until) Remember(null);
            _acknowledgements.ReleaseDue(now);
            _sender.Flush();
        }
    }

    /// <summary>The nodes that do not prove within three seconds that they have a key of this node.</summary>
    internal async Task<NodeSet> FindWithoutKeyAsync(bool isFormer)
    {
        for (var tries = 30; ; tries--)
        {
            NodeSet lacking;
            lock (_gate)
            {
                lacking = _channel.AskForKey(isFormer);
                if (!_closed) _sender.Flush();
            }

            if (lacking.IsEmpty || tries == 0) return lacking;
            await Task.Delay(TimeSpan.FromMilliseconds(100)).ConfigureAwait(false);
        }
    }

    /// <inheritdoc cref="SecureChannel.PrepareFor"/>
    internal bool PrepareFor(ClusterKey next)
    {
        lock (_gate) return !_closed && _channel.PrepareFor(next);
    }

    /// <inheritdoc cref="SecureChannel.Replace"/>
    internal void Replace(ClusterKey key)
    {
        lock (_gate)
            if (!_closed)
                _channel.Replace(key);
    }

    /// <summary>Binds the new address of this node, if it has one. Null if no node has another address.</summary>
    /// <exception cref="ConfigurationFault">This node cannot listen there.</exception>
    internal NodeAddresses? PrepareFor(IReadOnlyList<IPEndPoint?> endPoints)
    {
        var own = OwnOf(endPoints);
        lock (_gate)
        {
            if (endPoints.Select(each => each?.Serialize()).SequenceEqual(_addresses)) return null;
            if (own.Serialize().Equals(_addresses[_self.Index])) return new NodeAddresses(endPoints, null);
            // The last change is being undone.
            if (own.Serialize().Equals(_former?.Addresses[_self.Index])) _former?.StopListening();
            return new NodeAddresses(endPoints, NodeSocket.Bind(own));
        }
    }

    /// <summary>The sessions go on.</summary>
    /// <param name="overlap">
    /// For so long this node listens and sends at the former addresses too, because each node moves at its own moment.
    /// </param>
    /// <param name="poller">Its thread calls this.</param>
    internal void Move(NodeAddresses next, TimeSpan overlap, Poller poller)
    {
        lock (_gate)
        {
            _sender.Flush();
            var last = _addresses;
            _addresses = [.. next.EndPoints.Select(endPoint => endPoint?.Serialize())];
            var former = FormerAddresses.Between(last, _addresses);
            Remember(new FormerAddresses(former, Now + (long)overlap.TotalMilliseconds)
            {
                Listener = next.Socket is null ? null : (_socket, _received, _sender),
            });
            if (next.Socket is null) return;
            poller.JoinFirst(next.Socket.SafeHandle);
            (_socket, _received, _sender) = Use(next.Socket);
        }
    }

    /// <summary>The thread of the poller has ended before.</summary>
    public void Dispose()
    {
        lock (_gate)
        {
            if (_closed) return;
            _closed = true;
            _former?.StopListening();
        }

        _socket.Dispose();
        _channel.Dispose();
    }

    private void Remember(FormerAddresses? former)
    {
        _former?.StopListening();
        _former = former;
        _channel.Move(_addresses, former?.Addresses);
    }

    private IPEndPoint OwnOf(IReadOnlyList<IPEndPoint?> endPoints)
    {
        var own = endPoints[_self.Index] ?? throw new ArgumentException("this node has no address", nameof(endPoints));
        foreach (var endPoint in endPoints)
            if (endPoint is not null && endPoint.AddressFamily != own.AddressFamily)
                throw new ConfigurationFault($"{endPoint} and {own}: use IPv4 for all nodes, or IPv6 for all");
        return own;
    }

    private (Socket, DatagramBatch, PacketSender) Use(Socket socket) => (
        socket, new DatagramBatch(socket, BatchSize, BatchSize * MaxDatagram),
        new PacketSender(socket, packets => Counters.TakeBack(packets)));

    private void Transmit(SocketAddress to, ReadOnlySpan<byte> frames)
    {
        if (_former?.TrySend(to, frames) != true) _sender.Add(to, frames);
    }

    private void Seal(NodeSet to, Message message)
    {
        _writer.Clear();
        Codec.Encode(message, _writer);
        Invariant.That(_writer.Length <= WireWriter.MaxLength);
        foreach (var node in to) _channel.Send(node, _writer.Written);
    }

    private void TellClosed(Socket socket)
    {
        var to = new SocketAddress(socket.AddressFamily);
        var closed = NodeSet.Empty;
        // Anyone can forge such answers. The poller names the socket again for the rest.
        for (var taken = 0; taken < MaxInTurn && ClosedPorts.TryTake(socket, to); taken++)
            // A node that is to move may not listen at its new address yet.
            if (Array.IndexOf(_addresses, to) is >= 0 and var node && _former?.Addresses[node] is null)
                closed += new NodeId((byte)node);
        foreach (var node in closed) FoundClosed?.Invoke(node);
    }

    private void Receive()
    {
        lock (_gate)
        {
            if (_former?.Listener is var (socket, received, _)) Receive(socket, received);
            Receive(_socket, _received);
        }
    }

    private void Receive(Socket socket, DatagramBatch received)
    {
        var (delivered, count) = (0, BatchSize);
        for (var taken = 0; count == BatchSize && delivered < MaxInTurn && taken < MaxWithRefused; taken += count)
        {
            count = received.Receive();
            // An error that an earlier packet of ours caused on its way; the socket goes on.
            if (count < 0) TellClosed(socket);
            for (var i = 0; i < count; i++)
            {
                var train = received.Received(i, out var control);
                var length = PacketTrain.PacketLength(control) ?? train.Length;
                var hasMessage = false;
                for (var at = 0; at < train.Length; at += length)
                    hasMessage |= TryDeliver(train.Slice(at, Math.Min(length, train.Length - at)));
                if (hasMessage) delivered++;
            }
        }
    }

    /// <returns>False unless the packet completes what a peer has sent.</returns>
    private bool TryDeliver(ReadOnlySpan<byte> frame)
    {
        if (_channel.Accept(frame, out var sender) is not { } bytes) return false;
        if (_codec.DecodeMessage(bytes.Span) is { } message) _deliver(sender, message);
        else _channel.Refuse(FrameFault.Undecodable, sender);
        return true;
    }
}
