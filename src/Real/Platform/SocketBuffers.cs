using System.Net.Sockets;

namespace Ocf.Real;

/// <summary>Sizes a socket's kernel buffers, which hold data while the reader is busy.</summary>
internal static class SocketBuffers
{
    private const int BufferBytes = 4 << 20;

    // SOL_SOCKET, SO_SNDBUFFORCE and SO_RCVBUFFORCE. The last two set a size regardless of the system's limit.
    private const int SocketLevel = 1;
    private const int ForceSendBufferOption = 32;
    private const int ForceReceiveBufferOption = 33;

    /// <summary>
    /// Enlarges both buffers. The system's limit is often a fraction of the wanted size, and only root may exceed it.
    /// </summary>
    public static void Enlarge(Socket socket)
    {
        socket.ReceiveBufferSize = socket.SendBufferSize = BufferBytes;
        try
        {
            socket.SetRawSocketOption(SocketLevel, ForceReceiveBufferOption, BitConverter.GetBytes(BufferBytes));
            socket.SetRawSocketOption(SocketLevel, ForceSendBufferOption, BitConverter.GetBytes(BufferBytes));
        }
        catch (SocketException)
        {
            // Not root, so the buffers stay smaller. Under load more data is lost and resent, or is queued in the node.
        }
    }
}
