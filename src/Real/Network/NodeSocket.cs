using System.Net;
using System.Net.Sockets;

namespace Ocf.Real;

/// <summary>A UDP socket of a node, with its batches for sending and receiving.</summary>
internal sealed class NodeSocket : IDisposable
{
    /// <summary>The most datagrams that one system call receives.</summary>
    public const int BatchSize = 8;

    private const int MaxDatagram = 64 << 10;
    private const int LevelIP = 0; // IPPROTO_IP
    private const int FreeBind = 15; // IP_FREEBIND: permits binding to an address that the machine lacks.

    /// <summary>Creates the socket and binds it to <paramref name="localEndPoint"/>.</summary>
    /// <param name="onRefused">Called with the number of packets that the kernel has refused to send.</param>
    /// <param name="mayBeAbsent">If true, the socket is bound even if the machine lacks the address so far.</param>
    /// <exception cref="ConfigurationFault">This node cannot listen there.</exception>
    public NodeSocket(IPEndPoint localEndPoint, Action<int> onRefused, bool mayBeAbsent)
    {
        LocalEndPoint = localEndPoint;
        try
        {
            Socket = new Socket(localEndPoint.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
            if (localEndPoint.AddressFamily == AddressFamily.InterNetworkV6) Socket.DualMode = false;
            if (mayBeAbsent) Socket.SetRawSocketOption(LevelIP, FreeBind, BitConverter.GetBytes(1));
            SocketBuffers.Enlarge(Socket);
            Socket.Bind(localEndPoint);
            // Collect ICMP "port unreachable" errors, which show that no process listens on a peer's port.
            ClosedPorts.Enable(Socket);
        }
        catch (SocketException fault)
        {
            Socket?.Dispose();
            throw new ConfigurationFault(
                $"cannot listen on {localEndPoint}: {fault.Message}; is it this node's own address?");
        }

        ReceiveBatch = new DatagramBatch(Socket, BatchSize, BatchSize * MaxDatagram);
        Sender = new PacketSender(Socket, onRefused);
    }

    public IPEndPoint LocalEndPoint { get; }

    public Socket Socket { get; }

    public DatagramBatch ReceiveBatch { get; }

    public PacketSender Sender { get; }

    /// <summary>Whether this machine has the address now.</summary>
    public static bool IsLocal(IPAddress address) => TryBind(address) == SocketError.Success;

    /// <summary>Whether this machine lacks the address now, and might get it.</summary>
    public static bool IsAbsent(IPAddress address) => TryBind(address) == SocketError.AddressNotAvailable;

    public void Dispose() => Socket.Dispose();

    private static SocketError TryBind(IPAddress address)
    {
        try
        {
            using var trial = new Socket(address.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
            trial.Bind(new IPEndPoint(address, 0));
            return SocketError.Success;
        }
        catch (SocketException fault)
        {
            return fault.SocketErrorCode;
        }
    }
}
