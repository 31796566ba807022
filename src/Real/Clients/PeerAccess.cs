using System.Net.Sockets;
using System.Runtime.InteropServices;
using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// Decides what a local user may do on the node's socket. Root and the node's own user may do everything; other users
/// have the rights of their groups. The kernel identifies the user at the other end.
/// </summary>
internal sealed class PeerAccess
{
    // The socket options SOL_SOCKET, SO_PEERCRED and SO_PEERGROUPS.
    private const int SocketLevel = 1;
    private const int PeerCredentialsOption = 17;
    private const int PeerGroupsOption = 59;

    // The size of struct ucred, and the offsets of the user id and the group id. The process id comes first.
    private const int CredentialsSize = 12, UserIdOffset = 4, GroupIdOffset = 8;

    private const int MaxGroups = 1024;

    /// <summary>The maximum length of a caller's description, which must fit <see cref="StateAuthor.User"/>.</summary>
    public const int MaxCallerLength = 32;

    private readonly uint _nodeUserId = Libc.EffectiveUser();
    private readonly List<(ClientAccess Access, uint Group)> _allowed = [];

    /// <param name="warn">
    /// Receives a warning for each group that this machine lacks. Such a group grants nothing. Rejecting the rules
    /// instead would leave earlier ones in force, which may grant more.
    /// </param>
    public PeerAccess(AccessOptions options, Action<string>? warn = null)
    {
        Options = options;
        // Ordered by decreasing access, so that the first match is the highest.
        (ClientAccess Access, string Group)[] configuredGroups =
        [
            (ClientAccess.Administer, options.Administer), (ClientAccess.Use, options.Use),
            (ClientAccess.Read, options.Read),
        ];
        foreach (var (access, group) in configuredGroups.Where(each => each.Group != ""))
        {
            var account = Accounts.FindGroup(group);
            if (account?.Number is { } number) _allowed.Add((access, number));
            else if (account is null)
                warn?.Invoke($"'access' names the group '{group}', and the directory service does not answer: it "
                    + "grants nothing until it does");
            else
                warn?.Invoke(
                    $"'access' names the group '{group}', which this machine lacks: it grants nothing. Add the group");
            HasUnknownGroup |= account?.Number is null;
        }
    }

    public AccessOptions Options { get; }

    /// <summary>Whether a configured group could not be found. A later lookup may find it.</summary>
    public bool HasUnknownGroup { get; }

    /// <summary>Whether any user besides the node's own may connect.</summary>
    public bool AllowsOtherUsers => _allowed.Count > 0;

    /// <summary>
    /// Returns the access of a user; null if the user may do nothing. If a gateway has connected on behalf of a client
    /// (a delegation), the delegation restricts the access further.
    /// </summary>
    public ClientAccess? GetAccess(PeerUser user)
    {
        var access = GetAccess(user.Id, user.Groups);
        return user.Delegation is { } delegation ? delegation.Restrict(access) : access;
    }

    public static PeerUser GetUser(Socket peer)
    {
        Span<byte> credentials = stackalloc byte[CredentialsSize];
        peer.GetRawSocketOption(SocketLevel, PeerCredentialsOption, credentials);
        var groups = new byte[sizeof(uint) * MaxGroups];
        var length = peer.GetRawSocketOption(SocketLevel, PeerGroupsOption, groups);
        var userId = BitConverter.ToUInt32(credentials[UserIdOffset..]);
        var primaryGroup = BitConverter.ToUInt32(credentials[GroupIdOffset..]);
        return new PeerUser(
            userId, [primaryGroup, .. MemoryMarshal.Cast<byte, uint>(groups.AsSpan(0, length))],
            Delegation.FromPeer(peer));
    }

    /// <summary>Describes the user and process at the other end, in the format of the kernel's audit log.</summary>
    public static string Describe(Socket peer)
    {
        Span<byte> credentials = stackalloc byte[CredentialsSize];
        peer.GetRawSocketOption(SocketLevel, PeerCredentialsOption, credentials);
        var actor =
            Delegation.FromPeer(peer) is { } delegation
                ? $"for={delegation.Name}"
                : $"pid={BitConverter.ToInt32(credentials)}";
        var caller = $"uid={BitConverter.ToUInt32(credentials[UserIdOffset..])} {actor}";
        return caller[..Math.Min(caller.Length, MaxCallerLength)];
    }

    /// <summary>Returns the process at the other end; its id is zero for a connection through a gateway.</summary>
    public static ProgramProcess GetProcess(Socket peer)
    {
        // The process of a gateway is not that of its client.
        if (Delegation.FromPeer(peer) is not null) return new ProgramProcess(Id: 0, Start: 0);
        Span<byte> credentials = stackalloc byte[CredentialsSize];
        peer.GetRawSocketOption(SocketLevel, PeerCredentialsOption, credentials);
        // The start time tells this process from a later one with the same id.
        var processId = BitConverter.ToInt32(credentials);
        return new ProgramProcess(processId, ProcessEntry.Find(processId)?.Start ?? 0);
    }

    internal ClientAccess? GetAccess(uint user, IReadOnlyList<uint> groups)
    {
        if (user == 0 || user == _nodeUserId) return ClientAccess.Administer;
        foreach (var (access, group) in _allowed)
            if (groups.Contains(group))
                return access;
        return null;
    }
}

/// <summary>The user at the other end of a socket, with its groups at the time when it connected.</summary>
internal sealed record PeerUser(uint Id, IReadOnlyList<uint> Groups, Delegation? Delegation = null);
