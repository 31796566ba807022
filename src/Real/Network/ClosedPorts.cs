using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Ocf.Real;

/// <summary>
/// Reads the ICMP "port unreachable" errors with which other machines report that no process listens for a packet.
/// Linux keeps them in the error queue of a socket, with the address to which the packet was sent.
/// </summary>
internal static unsafe partial class ClosedPorts
{
    public const int ConnectionRefused = 111; // ECONNREFUSED

    private const int ErrorQueue = 0x2000; // MSG_ERRQUEUE
    private const int DoNotWait = 0x40; // MSG_DONTWAIT
    private const int MaxControlLength = 512;
    private const int LevelIPv4 = 0; // IPPROTO_IP
    private const int LevelIPv6 = 41; // IPPROTO_IPV6
    private const int ReceiveErrorsIPv4 = 11; // IP_RECVERR
    private const int ReceiveErrorsIPv6 = 25; // IPV6_RECVERR

    /// <summary>The header of a control message comes before its contents: a length, a level and a type.</summary>
    private static readonly int ControlHeaderLength = sizeof(nint) + 2 * sizeof(int);

    /// <summary>Makes the kernel keep ICMP errors in the socket's error queue.</summary>
    public static void Enable(Socket socket)
    {
        var isIPv6 = socket.AddressFamily == AddressFamily.InterNetworkV6;
        var (level, option) = isIPv6 ? (LevelIPv6, ReceiveErrorsIPv6) : (LevelIPv4, ReceiveErrorsIPv4);
        socket.SetRawSocketOption(level, option, BitConverter.GetBytes(1));
    }

    /// <summary>Dequeues the next error; returns false if there is none.</summary>
    /// <param name="to">Receives the address whose port is closed; unchanged if the error is of another kind.</param>
    public static bool TryDequeueError(Socket socket, SocketAddress to)
    {
        var name = stackalloc byte[to.Buffer.Length];
        var control = stackalloc byte[MaxControlLength];
        var header = new Header(name, to.Buffer.Length, control, MaxControlLength);
        if (Receive((int)socket.Handle, &header, ErrorQueue | DoNotWait) < 0) return false;
        // The control message holds a struct sock_extended_err, whose first field is the error number.
        var isRefused = header.ControlLength >= ControlHeaderLength + sizeof(int)
            && *(int*)(control + ControlHeaderLength) == ConnectionRefused;
        if (isRefused) new ReadOnlySpan<byte>(name, to.Size).CopyTo(to.Buffer.Span);
        return true;
    }

    [LibraryImport("libc", EntryPoint = "recvmsg")]
    private static partial nint Receive(int socket, Header* header, int flags);

    /// <summary><c>struct msghdr</c> of a 64-bit Linux, without the vectors for the packet itself.</summary>
    [StructLayout(LayoutKind.Explicit, Size = 56)]
    private readonly struct Header(byte* name, int nameLength, byte* control, nint controlLength)
    {
        [FieldOffset(0)] private readonly byte* _name = name;
        [FieldOffset(8)] private readonly int _nameLength = nameLength;
        [FieldOffset(32)] private readonly byte* _control = control;
        [FieldOffset(40)] public readonly nint ControlLength = controlLength;
    }
}
