using System.Net.Sockets;
using System.Text.RegularExpressions;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// The restricted rights of a connection that a gateway makes on behalf of someone else. The gateway binds its end to
/// the abstract address <c>ocf/RIGHT/NAME/UNIQUE</c>, as systemd does to fetch a unit's credentials. So the right is
/// known when the connection is admitted, and no forwarded request can change it. Any user may do this, because it only
/// removes rights.
/// </summary>
/// <param name="Limit">The highest access that the connection may have; null for none at all.</param>
/// <param name="Name">On whose behalf the gateway connects.</param>
internal sealed partial record Delegation(ClientAccess? Limit, string Name)
{
    private const string Prefix = "@ocf/";

    /// <summary>Parses the address of a peer. Returns null for a peer that acts for itself.</summary>
    public static Delegation? FromPeer(Socket peer)
    {
        var address = peer.RemoteEndPoint?.ToString() ?? "";
        if (!address.StartsWith(Prefix, StringComparison.Ordinal)) return null;

        // The groups are the right and the name. Both are empty for a malformed address, which so gets no access.
        var parts = AddressPattern().Match(address).Groups;
        ClientAccess? limit = Enum.TryParse<ClientAccess>(parts[1].Value, ignoreCase: true, out var parsed)
            ? parsed
            : null;
        return new(limit, parts[2].Value);
    }

    /// <summary>Returns the lower of <paramref name="access"/> and the limit. Null means no access.</summary>
    public ClientAccess? Restrict(ClientAccess? access) => access is null || access < Limit ? access : Limit;

    [GeneratedRegex($"^{Prefix}(read|use|administer)/([A-Za-z0-9._-]+)/")]
    private static partial Regex AddressPattern();
}
