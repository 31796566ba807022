using System.Net;
using System.Runtime.InteropServices;

namespace Ocf.Real;

/// <summary>
/// Resolves a host name by <c>getaddrinfo</c> alone. For the machine's own name .NET adds the addresses of all
/// interfaces, so a node would listen on a container bridge or a service's address, where no peer looks for it.
/// </summary>
internal static unsafe partial class AddressInfo
{
    private const int Internet = 2; // AF_INET
    private const int Internet6 = 10; // AF_INET6
    private const int Datagram = 2; // SOCK_DGRAM

    /// <summary>Returns the name's addresses, or none if it does not resolve. It may block indefinitely.</summary>
    public static IPAddress[] Resolve(string name)
    {
        var hints = new Entry { SocketType = Datagram };
        if (GetAddrInfo(name, service: 0, &hints, out var first) != 0) return [];
        var found = new List<IPAddress>();
        for (var entry = first; entry is not null; entry = entry->Next)
        {
            // The address is at offset 4 of struct sockaddr_in, and at offset 8 of struct sockaddr_in6.
            if (entry->Family == Internet) found.Add(new IPAddress(new ReadOnlySpan<byte>(entry->Address + 4, 4)));
            if (entry->Family == Internet6) found.Add(new IPAddress(new ReadOnlySpan<byte>(entry->Address + 8, 16)));
        }

        FreeAddrInfo(first);
        return [.. found];
    }

    [LibraryImport("libc", EntryPoint = "getaddrinfo", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int GetAddrInfo(string name, nint service, Entry* hints, out Entry* first);

    [LibraryImport("libc", EntryPoint = "freeaddrinfo")]
    private static partial void FreeAddrInfo(Entry* first);

    /// <summary><c>struct addrinfo</c> of a 64-bit Linux.</summary>
    [StructLayout(LayoutKind.Explicit, Size = 48)]
    private struct Entry
    {
        [FieldOffset(4)] public int Family;
        [FieldOffset(8)] public int SocketType;
        [FieldOffset(24)] public byte* Address;
        [FieldOffset(40)] public Entry* Next;
    }
}
