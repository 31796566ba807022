using System.Net;
using System.Net.Sockets;

namespace Ocf.Real;

/// <summary>Where the nodes listened before a change, for as long as some of them may not have taken it up.</summary>
/// <param name="Addresses">By node; null where the address has stayed.</param>
/// <param name="Until">In the milliseconds of the network's clock.</param>
internal sealed record FormerAddresses(SocketAddress?[] Addresses, long Until)
{
    /// <summary>At the former address of this node; null if it has none.</summary>
    public (Socket Socket, DatagramBatch Received)? Listener { get; set; }

    public void StopListening()
    {
        Listener?.Socket.Dispose();
        Listener = null;
    }
}
