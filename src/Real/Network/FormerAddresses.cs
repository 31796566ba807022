using System.Net;
using System.Net.Sockets;

namespace Ocf.Real;

/// <summary>Where the nodes listened before a change, for as long as some of them may not have taken it up.</summary>
/// <param name="Addresses">By node; null where the address has stayed.</param>
/// <param name="Until">In the milliseconds of the network's clock.</param>
internal sealed record FormerAddresses(SocketAddress?[] Addresses, long Until)
{
    /// <summary>At the former address of this node; null if it has none.</summary>
    public (Socket Socket, DatagramBatch Received, PacketSender Sender)? Listener { get; set; }

    /// <summary>As <see cref="Addresses"/>, with a place for each node that there is now.</summary>
    public static SocketAddress?[] Between(SocketAddress?[] last, SocketAddress?[] now) =>
        [.. now.Select((address, i) => i >= last.Length || Equals(last[i], address) ? null : last[i])];

    /// <summary>
    /// Sends to a former address from the former one of this node, since the new one may be of another family or
    /// subnet. False for other addresses, and if this node has not moved.
    /// </summary>
    public bool TrySend(SocketAddress to, ReadOnlySpan<byte> frames)
    {
        if (Listener?.Sender is not { } sender || !Array.Exists(Addresses, each => ReferenceEquals(each, to)))
            return false;
        sender.Add(to, frames);
        sender.Flush();
        return true;
    }

    public void StopListening()
    {
        Listener?.Socket.Dispose();
        Listener = null;
    }
}
