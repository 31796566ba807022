using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Ocf.Real;

/// <summary>
/// Several packets in one system call. A message of many pieces leaves as one buffer that the kernel cuts into packets
/// (UDP_SEGMENT), and packets that come together arrive as one buffer (UDP_GRO). Most of what a packet costs is the
/// call, so large messages become several times cheaper.
/// </summary>
internal static unsafe partial class PacketTrain
{
    private const int Udp = 17;
    private const int Segment = 103;
    private const int Join = 104;
    private const int ControlLength = 64;

    /// <summary>What the kernel takes in one call: less than a UDP packet could hold.</summary>
    public const int MaxPackets = 52;

    /// <summary>The header of a control message comes before its contents: a length, a level and a type.</summary>
    private static readonly int ControlHeader = sizeof(nint) + 2 * sizeof(int);

    /// <summary>Has the kernel cut what is sent into packets of that length. False if it cannot.</summary>
    public static bool TryEnable(Socket socket, int length)
    {
        try
        {
            socket.SetRawSocketOption(Udp, Join, BitConverter.GetBytes(1));
            socket.SetRawSocketOption(Udp, Segment, BitConverter.GetBytes(length));
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    /// <summary>
    /// Whether the route may be one on which the kernel cuts nothing: it has a small MTU, IPsec, or a card that makes
    /// no checksums. Linux then refuses single packets too. .NET has no name for its error EIO.
    /// </summary>
    public static bool IsRefused(SocketException fault) =>
        fault.SocketErrorCode is SocketError.SocketError or SocketError.InvalidArgument or SocketError.MessageSize;

    public static void Disable(Socket socket) => socket.SetRawSocketOption(Udp, Segment, BitConverter.GetBytes(0));

    /// <summary>Waits for packets.</summary>
    /// <param name="length">The length of each packet in the buffer; the last may be shorter.</param>
    /// <returns>How many bytes came; -1 after an error that an earlier packet caused on its way.</returns>
    public static int Receive(Socket socket, Span<byte> buffer, out int length)
    {
        var control = stackalloc byte[ControlLength];
        fixed (byte* bytes = buffer)
        {
            var part = new Part(bytes, buffer.Length);
            var header = new Header(&part, control, ControlLength);
            var received = (int)Receive(socket.SafeHandle, &header, 0);
            var isJoined = received > 0 && header.Control >= ControlHeader + sizeof(int)
                && *(int*)(control + sizeof(nint)) == Udp && *(int*)(control + sizeof(nint) + sizeof(int)) == Join;
            length = isJoined ? *(int*)(control + ControlHeader) : Math.Max(received, 1);
            return received;
        }
    }

    [LibraryImport("libc", EntryPoint = "recvmsg")]
    private static partial nint Receive(SafeSocketHandle socket, Header* header, int flags);

    /// <summary><c>struct iovec</c>.</summary>
    private readonly struct Part(byte* bytes, nint length)
    {
        private readonly byte* _bytes = bytes;
        private readonly nint _length = length;
    }

    /// <summary><c>struct msghdr</c> of a 64-bit Linux, without an address.</summary>
    [StructLayout(LayoutKind.Explicit, Size = 56)]
    private readonly struct Header(Part* parts, byte* control, nint controlLength)
    {
        [FieldOffset(16)] private readonly Part* _parts = parts;
        [FieldOffset(24)] private readonly nint _count = 1;
        [FieldOffset(32)] private readonly byte* _control = control;
        [FieldOffset(40)] public readonly nint Control = controlLength;
    }
}
