using System.Net.Sockets;
using System.Net;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// Datagrams between nodes over UDP on IPv4 or IPv6 (paper 4.2.2), each encrypted and authenticated. There is no
/// unencrypted mode: a switch for one is a switch that an attacker, or a hurried operator, turns.
/// </summary>
public sealed class UdpNetwork : INetwork, IDisposable
{
    private const int BufferSize = 4 << 20;

    private readonly object _gate = new();
    private readonly SecureChannel _channel;
    private readonly Socket _socket;
    private readonly Thread _thread;
    private readonly WireWriter _writer = new();
    private readonly Codec _codec;
    private readonly Action<NodeId, Message> _deliver;
    private readonly SocketAddress?[] _addresses;
    private bool _hasTrains;
    private volatile bool _closed;

    /// <param name="endPoints">By node; the node's own is bound.</param>
    /// <param name="codec">Reads what the components of the cluster say.</param>
    /// <param name="deliver">Called on the network's thread.</param>
    public UdpNetwork(
        NodeId self,
        IReadOnlyList<IPEndPoint?> endPoints,
        ClusterKey key,
        Codec codec,
        Action<NodeId, Message> deliver)
    {
        var own = endPoints[self.Index] ?? throw new ArgumentException("this node has no address", nameof(endPoints));
        foreach (var endPoint in endPoints)
            if (endPoint is not null && endPoint.AddressFamily != own.AddressFamily)
                throw new ConfigurationFault($"{endPoint} and {own}: use IPv4 for all nodes, or IPv6 for all");
        _codec = codec;
        _deliver = deliver;
        _addresses = [.. endPoints.Select(endPoint => endPoint?.Serialize())];
        _channel = new SecureChannel(self, endPoints, key, Transmit);
        _socket = Bind(own);
        _hasTrains = PacketTrain.TryEnable(_socket, FrameHeader.MaxFrame);
        _thread = new Thread(ReceiveLoop) { Name = "udp", IsBackground = true };
    }

    /// <summary>
    /// The machine of a node answers that no program listens there. Called on any thread, and only a hint: the answer
    /// is not authenticated.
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

    internal RefusedPackets Refused => _channel.Refused;

    public void Start()
    {
        _thread.Start();
        lock (_gate) _channel.GreetAll();
    }

    public void Send(NodeSet to, Message message)
    {
        lock (_gate)
        {
            if (_closed) return;
            _writer.Clear();
            Codec.Encode(message, _writer);
            Invariant.That(_writer.Length <= WireWriter.MaxLength);
            foreach (var node in to) _channel.Send(node, _writer.Written);
        }
    }

    /// <summary>The nodes that do not prove within three seconds that they have a key of this node.</summary>
    internal async Task<NodeSet> FindWithoutKeyAsync(bool isFormer)
    {
        for (var tries = 30; ; tries--)
        {
            NodeSet lacking;
            lock (_gate) lacking = _channel.AskForKey(isFormer);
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

    public void Dispose()
    {
        lock (_gate)
        {
            if (_closed) return;
            _closed = true;
        }

        _socket.Dispose();
        if (_thread.IsAlive && Thread.CurrentThread != _thread) _thread.Join();
        _channel.Dispose();
    }

    private static Socket Bind(IPEndPoint own)
    {
        var socket = new Socket(own.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
        try
        {
            if (own.AddressFamily == AddressFamily.InterNetworkV6) socket.DualMode = false;
            SetBuffers(socket);
            socket.Bind(own);
            ClosedPorts.Enable(socket);
            return socket;
        }
        catch (SocketException fault)
        {
            socket.Dispose();
            throw new ConfigurationFault($"cannot listen on {own}: {fault.Message}; is it this node's own address?");
        }
    }

    /// <summary>
    /// Makes room for what comes while this thread does not run. The system's limit is a fraction of it, and only root
    /// may exceed that.
    /// </summary>
    private static void SetBuffers(Socket socket)
    {
        const int level = 1;
        const int forcedSend = 32;
        const int forcedReceive = 33;
        socket.ReceiveBufferSize = socket.SendBufferSize = BufferSize;
        try
        {
            socket.SetRawSocketOption(level, forcedReceive, BitConverter.GetBytes(BufferSize));
            socket.SetRawSocketOption(level, forcedSend, BitConverter.GetBytes(BufferSize));
        }
        catch (SocketException)
        {
            // Not root: more is lost under load, and sent again.
        }
    }

    private bool Transmit(SocketAddress to, ReadOnlySpan<byte> frames)
    {
        var isSent = true;
        while (!frames.IsEmpty)
        {
            var length = Math.Min(frames.Length, (_hasTrains ? PacketTrain.MaxPackets : 1) * FrameHeader.MaxFrame);
            isSent &= TransmitTrain(to, frames[..length]);
            frames = frames[length..];
        }

        return isSent;
    }

    private bool TransmitTrain(SocketAddress to, ReadOnlySpan<byte> frames)
    {
        try
        {
            _socket.SendTo(frames, SocketFlags.None, to);
            return true;
        }
        catch (SocketException fault) when (fault.SocketErrorCode == SocketError.ConnectionRefused)
        {
            // That was about an earlier packet, perhaps to another node; these were not sent.
            TellClosed();
            return TransmitAgain(to, frames);
        }
        catch (SocketException fault) when (_hasTrains && PacketTrain.IsRefused(fault))
        {
            _hasTrains = false;
            PacketTrain.Disable(_socket);
            return Transmit(to, frames);
        }
        catch (Exception fault) when (fault is SocketException or ObjectDisposedException)
        {
            // No route, a firewall, a full buffer: to the protocols it is one more lost datagram.
            return false;
        }
    }

    private bool TransmitAgain(SocketAddress to, ReadOnlySpan<byte> frames)
    {
        try
        {
            _socket.SendTo(frames, SocketFlags.None, to);
            return true;
        }
        catch (Exception fault) when (fault is SocketException or ObjectDisposedException)
        {
            return false;
        }
    }

    private void TellClosed()
    {
        var to = new SocketAddress(_socket.AddressFamily);
        while (!_closed && ClosedPorts.TryTake(_socket, to))
        {
            var node = Array.IndexOf(_addresses, to);
            if (node >= 0) FoundClosed?.Invoke(new NodeId((byte)node));
        }
    }

    private void ReceiveLoop()
    {
        Scheduling.TryRaise();
        var buffer = new byte[64 << 10];
        while (!_closed)
        {
            try
            {
                var received = PacketTrain.Receive(_socket, buffer, out var length);
                // An error that an earlier packet of ours caused on its way; the socket goes on.
                if (received < 0) TellClosed();
                for (var at = 0; at < received; at += length)
                    Accept(buffer.AsSpan(at, Math.Min(length, received - at)));
            }
            catch (ObjectDisposedException)
            {
                return;
            }
        }
    }

    private void Accept(ReadOnlySpan<byte> frame)
    {
        Message? message;
        NodeId sender;
        lock (_gate)
        {
            if (_closed || _channel.Accept(frame, out sender) is not { } bytes) return;
            message = _codec.DecodeMessage(bytes.Span);
            if (message is null) _channel.Refuse(FrameFault.Undecodable, sender);
        }

        if (message is not null) _deliver(sender, message);
    }
}
