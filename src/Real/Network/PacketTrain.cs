using System.Net.Sockets;

namespace Ocf.Real;

/// <summary>
/// UDP segmentation offload, which passes several packets (a "train") as one buffer. A message of many fragments leaves
/// as one buffer that the kernel cuts into packets (UDP_SEGMENT), and packets that come together arrive as one buffer
/// (UDP_GRO). Most of a packet's cost is the system call, so large messages become several times cheaper.
/// </summary>
internal static class PacketTrain
{
    private const int UdpLevel = 17; // SOL_UDP
    private const int SegmentOption = 103; // UDP_SEGMENT
    private const int GroOption = 104; // UDP_GRO

    private const int IoError = 5; // EIO
    private const int InvalidArgument = 22; // EINVAL
    private const int MessageTooLong = 90; // EMSGSIZE

    /// <summary>The most packets in one buffer. Together they must fit in a UDP datagram.</summary>
    public const int MaxPackets = 52;

    /// <summary>The header of a control message comes before its contents: a length, a level and a type.</summary>
    private static readonly int ControlHeaderLength = nint.Size + 2 * sizeof(int);

    /// <summary>Enables the offload for packets of that length. Returns false if the kernel lacks it.</summary>
    public static bool TryEnable(Socket socket, int length)
    {
        try
        {
            socket.SetRawSocketOption(UdpLevel, GroOption, BitConverter.GetBytes(1));
            socket.SetRawSocketOption(UdpLevel, SegmentOption, BitConverter.GetBytes(length));
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    /// <summary>
    /// Whether a send error may mean that the route does not support segmentation, because of a small MTU, IPsec, or a
    /// card without checksum offload. Linux then refuses single packets too.
    /// </summary>
    public static bool IsUnsupportedError(int error) => error is IoError or InvalidArgument or MessageTooLong;

    public static void Disable(Socket socket) =>
        socket.SetRawSocketOption(UdpLevel, SegmentOption, BitConverter.GetBytes(0));

    /// <summary>Returns the length of each packet in a received datagram; the last may be shorter.</summary>
    /// <param name="control">The kernel's control message for the datagram.</param>
    /// <returns>Null if it is a single packet.</returns>
    public static int? PacketLength(ReadOnlySpan<byte> control)
    {
        if (control.Length < ControlHeaderLength + sizeof(int)) return null;
        var level = BitConverter.ToInt32(control[nint.Size..]);
        var type = BitConverter.ToInt32(control[(nint.Size + sizeof(int))..]);
        if (level != UdpLevel || type != GroOption) return null;
        return BitConverter.ToInt32(control[ControlHeaderLength..]);
    }
}
