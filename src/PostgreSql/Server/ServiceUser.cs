using System.Net.Sockets;
using System.Runtime.InteropServices;
using Ocf.Client;
using Ocf.Real;

namespace Ocf.PostgreSql;

/// <summary>
/// Switches the agent to the system user that owns the database, before it touches any file. That user can replace any
/// file by a link and write any number into the PID file, so root must not open those files or signal the processes
/// that they name.
/// </summary>
/// <remarks>
/// Root stays the saved user id, so that the agent can still connect to the node's socket. The kernel drops the saved
/// id in every program that is started.
/// </remarks>
internal sealed partial class ServiceUser : IDisposable
{
    /// <summary>Tells <c>setresuid</c> to leave an id as it is.</summary>
    private const uint Unchanged = uint.MaxValue;

    private readonly uint _originalUserId = Libc.EffectiveUser();
    private readonly uint _serviceUserId;

    private ServiceUser(uint id) => _serviceUserId = id;

    /// <summary>Switches the process to the named user. Disposing the result switches back.</summary>
    public static ServiceUser SwitchTo(string name)
    {
        const int userIdOffset = 16, groupIdOffset = 20; // The offsets of pw_uid and pw_gid in struct passwd.
        const uint ownerOnlyMask = 0b000_111_111;
        var entry = Libc.FindUser(name);
        if (entry == 0)
            throw new AgentException(
                AgentError.NotInstalled, $"there is no user '{name}': correct 'user', or install PostgreSQL");
        var id = unchecked((uint)Marshal.ReadInt32(entry, userIdOffset));
        var group = unchecked((uint)Marshal.ReadInt32(entry, groupIdOffset));
        if (id == 0) throw new AgentException(AgentError.NotConfigured, "'user' is root, which PostgreSQL refuses");
        var user = new ServiceUser(id);
        _ = SetUmask(ownerOnlyMask);
        Environment.CurrentDirectory = "/";
        if (user._originalUserId == id) return user;
        var hasSwitched =
            InitGroups(name, group) == 0 && SetGroupIds(group, group, group) == 0 && SetUserIds(id, id, saved: 0) == 0;
        if (!hasSwitched)
            throw new AgentException(
                AgentError.NoPermission, $"the agent cannot become '{name}': run the node as root, or as that user");
        return user;
    }

    /// <summary>
    /// Connects to the node's socket as the user who started the agent, normally root. Only this thread switches to
    /// that user, and only for one system call.
    /// </summary>
    public Task<ITransport> DialAsync(string path, CancellationToken cancellation)
    {
        const int unixFamily = 1, streamType = 1;
        cancellation.ThrowIfCancellationRequested();
        var address = new UnixDomainSocketEndPoint(path).Serialize();
        var socket = OpenSocket(unixFamily, streamType | Libc.NonBlocking | Libc.CloseOnExec, protocol: 0);
        SetThreadUser(_originalUserId);
        var result = Connect(socket, address.Buffer.Span, address.Size);
        SetThreadUser(_serviceUserId);
        // Clearing the status flags makes the connected socket blocking.
        var isConnected = result == 0 && Libc.SetFlags(socket, Libc.SetStatusFlags, flags: 0) == 0;
        if (isConnected)
            return Task.FromResult<ITransport>(new SocketTransport(new Socket(new SafeSocketHandle(socket, true))));
        _ = Libc.Close(socket);
        return Task.FromException<ITransport>(new NodeUnavailableException($"{path}: no node answers there"));
    }

    public void Dispose() => _ = SetUserIds(_originalUserId, _originalUserId, _originalUserId);

    /// <summary>
    /// Sets the effective user of this thread by a raw system call. The C library's function would change all threads.
    /// </summary>
    private static void SetThreadUser(uint effective)
    {
        // The number of the system call on x86-64, or else on ARM64.
        var setresuid = RuntimeInformation.ProcessArchitecture == Architecture.X64 ? 117 : 147;
        if (SystemCall(setresuid, Unchanged, effective, Unchanged) != 0)
            Environment.FailFast($"cannot become user {effective}");
    }

    [LibraryImport("libc", EntryPoint = "syscall")]
    public static partial nint SystemCall(nint number, nuint first, nuint second, nuint third);

    [LibraryImport("libc", EntryPoint = "socket")]
    private static partial int OpenSocket(int family, int type, int protocol);

    [LibraryImport("libc", EntryPoint = "connect")]
    private static partial int Connect(int socket, ReadOnlySpan<byte> address, int length);

    [LibraryImport("libc", EntryPoint = "setresuid")]
    private static partial int SetUserIds(uint real, uint effective, uint saved);

    [LibraryImport("libc", EntryPoint = "setresgid")]
    private static partial int SetGroupIds(uint real, uint effective, uint saved);

    [LibraryImport("libc", EntryPoint = "initgroups", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int InitGroups(string user, uint group);

    [LibraryImport("libc", EntryPoint = "umask")]
    private static partial uint SetUmask(uint mask);
}
