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
        if (Get(name, service: 0, &hints, out var first) != 0) return [];
        var found = new List<IPAddress>();
        for (var each = first; each is not null; each = each->Next)
        {
            // The address is at offset 4 of struct sockaddr_in, and at offset 8 of struct sockaddr_in6.
            if (each->Family == Internet) found.Add(new IPAddress(new ReadOnlySpan<byte>(each->Address + 4, 4)));
            if (each->Family == Internet6) found.Add(new IPAddress(new ReadOnlySpan<byte>(each->Address + 8, 16)));
        }

        Free(first);
        return [.. found];
    }

    [LibraryImport("libc", EntryPoint = "getaddrinfo", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Get(string name, nint service, Entry* hints, out Entry* first);

    [LibraryImport("libc", EntryPoint = "freeaddrinfo")]
    private static partial void Free(Entry* first);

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
