using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Ocf.Real;

/// <summary>
/// Reports when every interface with an address of this node has lost its carrier or that address, and when one has
/// both again. Linux announces such changes over netlink. Where netlink is forbidden, a loss is detected only by the
/// silence of the peers.
/// </summary>
internal sealed partial class CarrierWatch(IReadOnlyList<IPAddress> addresses, Action<bool> onChanged) : IDisposable
{
    private const int Netlink = 16; // AF_NETLINK
    private const int Raw = 3; // SOCK_RAW
    private const uint LowerUp = 0x10000; // IFF_LOWER_UP: the interface has a carrier.
    private const int FamilyIPv4 = 2; // AF_INET
    private const int FamilyIPv6 = 10; // AF_INET6

    // Where the address is in struct sockaddr_in and struct sockaddr_in6.
    private const int OffsetIPv4 = 4;
    private const int OffsetIPv6 = 8;

    // struct sockaddr_nl: the family, any port, and RTMGRP_LINK, RTMGRP_IPV4_IFADDR and RTMGRP_IPV6_IFADDR.
    private static readonly int[] SubscriptionAddress = [Netlink, 0, 0x1 | 0x10 | 0x100];

    // The addresses that some interface has had at some time.
    private readonly HashSet<IPAddress> _seenAddresses = [];
    private Socket? _socket;

    public IReadOnlyList<IPAddress> Addresses => addresses;

    public void Start()
    {
        var descriptor = OpenSocket(Netlink, Raw | Libc.CloseOnExec, protocol: 0);
        if (descriptor < 0) return;
        _socket = new Socket(new SafeSocketHandle(descriptor, ownsHandle: true));
        if (Bind(descriptor, SubscriptionAddress, SubscriptionAddress.Length * sizeof(int)) == 0)
            _ = WatchAsync(_socket);
    }

    public void Dispose() => _socket?.Dispose();

    private async Task WatchAsync(Socket socket)
    {
        // Leave the node's thread first, because listing the interfaces waits for a kernel lock.
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        // A netlink message only triggers the next check, so its content is not needed.
        var ignored = new byte[1];
        var hadCarrier = true;
        while (true)
        {
            // Count, unlike Any, checks every address. That records each as seen, so that its later loss is recognised.
            var hasCarrier = addresses.Count(HasCarrier) > 0;
            if (hasCarrier != hadCarrier) onChanged(hasCarrier);
            hadCarrier = hasCarrier;
            try
            {
                await socket.ReceiveAsync(ignored).ConfigureAwait(false);
            }
            catch (SocketException fault) when (fault.SocketErrorCode == SocketError.NoBufferSpaceAvailable)
            {
                // Too many changes at once: the next check finds their result.
            }
            catch (Exception fault) when (fault is SocketException or ObjectDisposedException)
            {
                return;
            }
        }
    }

    /// <summary>
    /// Whether an interface with that address has a carrier. Also true if no interface has ever had the address, as
    /// with most of 127.0.0.0/8.
    /// </summary>
    private unsafe bool HasCarrier(IPAddress own)
    {
        if (GetIfAddrs(out var first) != 0) return true;
        var isIPv6 = own.AddressFamily == AddressFamily.InterNetworkV6;
        var (family, offset) = isIPv6 ? (FamilyIPv6, OffsetIPv6) : (FamilyIPv4, OffsetIPv4);
        var ownBytes = own.GetAddressBytes();
        var isFound = false;
        var isUp = false;
        for (var entry = first; entry is not null; entry = entry->Next)
        {
            if (entry->Address is null || *(ushort*)entry->Address != family) continue;
            if (!new ReadOnlySpan<byte>(entry->Address + offset, ownBytes.Length).SequenceEqual(ownBytes)) continue;
            isFound = true;
            isUp |= (entry->Flags & LowerUp) != 0;
        }

        FreeIfAddrs(first);
        if (isFound) _seenAddresses.Add(own);
        return isUp || !_seenAddresses.Contains(own);
    }

    [LibraryImport("libc", EntryPoint = "socket")]
    private static partial int OpenSocket(int family, int type, int protocol);

    [LibraryImport("libc", EntryPoint = "bind")]
    private static partial int Bind(int socket, ReadOnlySpan<int> address, int length);

    [LibraryImport("libc", EntryPoint = "getifaddrs")]
    private static unsafe partial int GetIfAddrs(out Entry* first);

    [LibraryImport("libc", EntryPoint = "freeifaddrs")]
    private static unsafe partial void FreeIfAddrs(Entry* first);

    /// <summary>The beginning of <c>struct ifaddrs</c> of a 64-bit Linux.</summary>
    [StructLayout(LayoutKind.Explicit)]
    private readonly unsafe struct Entry
    {
        [FieldOffset(0)] public readonly Entry* Next;
        [FieldOffset(16)] public readonly uint Flags;
        [FieldOffset(24)] public readonly byte* Address;
    }
}
