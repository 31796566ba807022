using System.Net;
using System.Net.Sockets;

namespace Ocf.Real;

/// <summary>
/// Chooses one address for each node whose host name has several. A container bridge often adds an address that reaches
/// no peer and is the same on all machines.
/// </summary>
/// <param name="IsLocal">Whether this machine has an address.</param>
/// <param name="SourceFor">The address from which this machine would send to another; null without a route.</param>
internal sealed record AddressSelector(Func<IPAddress, bool> IsLocal, Func<IPAddress, IPAddress?> SourceFor)
{
    /// <summary>An arbitrary port for the route lookup. Nothing is sent to it.</summary>
    private const int AnyPort = 9;

    public static AddressSelector OfThisMachine { get; } = new(NodeSocket.IsLocal, FindSourceAddress);

    /// <summary>Chooses an address for this node, and for each peer the one that is nearest to it.</summary>
    /// <param name="candidates">The addresses of each node, in the order of preference that all nodes share.</param>
    /// <param name="self">The index of this node.</param>
    /// <returns>The address of each node; null for a node without a candidate.</returns>
    public IPAddress?[] Choose(IPAddress[][] candidates, int self)
    {
        if (candidates.All(each => each.Length <= 1))
            return Array.ConvertAll(candidates, each => each.FirstOrDefault());

        // An address that this machine has itself cannot lead to a peer.
        var remote = Array.ConvertAll(candidates, each => Array.FindAll(each, address => !IsLocal(address)));
        var peerAddresses = remote.Where((_, node) => node != self).SelectMany(each => each);
        var sources = peerAddresses.Select(SourceFor).ToList();

        // For this node, prefer an address from which the kernel would send to a peer, and then any local address.
        var own = candidates[self].FirstOrDefault(sources.Contains)
            ?? candidates[self].FirstOrDefault(IsLocal)
            ?? candidates[self].FirstOrDefault();
        IPAddress?[] chosen = [.. candidates.Select((all, node) => Nearest(remote[node], own) ?? all.FirstOrDefault())];
        chosen[self] = own;
        return chosen;
    }

    /// <summary>
    /// Returns the candidate closest to this node's own address. A default route reaches every address, so among the
    /// routed ones the longest common prefix decides.
    /// </summary>
    private IPAddress? Nearest(IPAddress[] addresses, IPAddress? own) => addresses
        .OrderByDescending(each => own?.Equals(SourceFor(each)) == true)
        .ThenByDescending(each => own is null ? 0 : CommonPrefixBits(each, own))
        .FirstOrDefault();

    private static int CommonPrefixBits(IPAddress first, IPAddress second)
    {
        var bits = 0;
        foreach (var (left, right) in first.GetAddressBytes().Zip(second.GetAddressBytes()))
        {
            bits += byte.LeadingZeroCount((byte)(left ^ right));
            if (left != right) break;
        }

        return bits;
    }

    /// <summary>
    /// Returns the source address that the kernel would use for that peer. Connecting a datagram socket sends nothing.
    /// </summary>
    private static IPAddress? FindSourceAddress(IPAddress peer)
    {
        try
        {
            using var socket = new Socket(peer.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
            socket.Connect(peer, AnyPort);
            return (socket.LocalEndPoint as IPEndPoint)?.Address;
        }
        catch (SocketException)
        {
            return null;
        }
    }
}
