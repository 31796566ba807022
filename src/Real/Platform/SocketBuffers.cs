using System.Net.Sockets;

namespace Ocf.Real;

/// <summary>How much the kernel keeps for a socket while its reader is busy.</summary>
internal static class SocketBuffers
{
    private const int Size = 4 << 20;
    private const int Level = 1;
    private const int ForcedSend = 32;
    private const int ForcedReceive = 33;

    /// <summary>The system's limit is often a fraction of what is wanted, and only root may exceed that.</summary>
    public static void Enlarge(Socket socket)
    {
        socket.ReceiveBufferSize = socket.SendBufferSize = Size;
        try
        {
            socket.SetRawSocketOption(Level, ForcedReceive, BitConverter.GetBytes(Size));
            socket.SetRawSocketOption(Level, ForcedSend, BitConverter.GetBytes(Size));
        }
        catch (SocketException)
        {
            // Not root: under load more is lost and sent again, or waits in the node.
        }
    }
}
