using System.Globalization;
using System.Net.Sockets;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// The node's local control socket, for the node's own user and for those with <see cref="PeerAccess"/>. A new client
/// takes the place of the one that has been silent for longest: programs that never hang up must not keep others out.
/// </summary>
internal sealed class ControlServer : IDisposable
{
    /// <summary>What the kernel takes as the address of a Unix socket, without its last zero.</summary>
    private const int MaxPath = 107;

    /// <summary>More than there can be commands that wait for their answer.</summary>
    public const int MaxClients = 2 * OperatorCommand.MaxWaiting;

    /// <summary>
    /// So many clients with the same rights always have room, with those that hold something. These are never sent away
    /// to make room.
    /// </summary>
    private const int MinPrograms = 1024;

    /// <summary>
    /// Administrators have room up to so many in all, because a .NET program has a connection for each barrier. With
    /// so many connections another user could open a million calls, and stall the node by ending them at once.
    /// </summary>
    private const int MaxPrograms = 16_384;

    /// <summary>Those further clients leave so many descriptors to other users, to the store and to agents.</summary>
    private const int SpareDescriptors = 4096;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    private readonly string _path;
    private readonly ControlCommands _commands;
    private readonly Socket _listener;
    private readonly CancellationTokenSource _stopping = new();
    private readonly List<ControlSession> _sessions = [];
    private readonly long _room = Math.Min(MaxPrograms, DescriptorLimit() - SpareDescriptors);
    private PeerAccess _access;

    public ControlServer(string path, ControlCommands commands, PeerAccess access)
    {
        if (System.Text.Encoding.UTF8.GetByteCount(path) > MaxPath)
            throw new ConfigurationFault(
                $"{path}: a socket's path has at most {MaxPath} bytes; name a shorter one with --socket");
        _path = path;
        _commands = commands;
        _access = access;
        _listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            Directory.CreateDirectory(Path.GetDirectoryName(path) ?? "/");

            // Left by a crash: the data directory's lock says that no other process of this node is alive.
            File.Delete(path);
            UnixListenerAddress.Bind(_listener, path);
            SetMode();
            _listener.Listen(MaxClients);
        }
        catch (Exception fault) when (
            fault is SocketException or IOException or UnauthorizedAccessException or ArgumentException)
        {
            _listener.Dispose();
            throw new ConfigurationFault($"{path}: cannot make the control socket: {fault.Message}");
        }

        _ = Task.Run(AcceptAsync);
    }

    /// <summary>
    /// Takes other rules. A client that may do less by them is sent away. The others keep their connection, with the
    /// rights that it has.
    /// </summary>
    /// <returns>Why the mode of the socket's file could not be set; null if it was.</returns>
    public string? Take(PeerAccess access)
    {
        lock (_sessions)
        {
            _access = access;
            foreach (var session in _sessions.Where(each => each.Access is not null).ToArray())
                if (!(access.Of(session.User) >= session.Access))
                    session.SendAway();
            try
            {
                SetMode();
                return null;
            }
            catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
            {
                return $"{_path}: cannot set the mode of the control socket: {fault.Message}";
            }
        }
    }

    /// <summary>Waits until each client that has asked for something has its answer, for two seconds at most.</summary>
    public async Task UntilAnsweredAsync()
    {
        for (var tries = 0; tries < 20; tries++)
        {
            lock (_sessions)
                if (!_sessions.Exists(each => each.IsBusy))
                    return;
            await Task.Delay(Pause).ConfigureAwait(false);
        }
    }

    public void Dispose()
    {
        _stopping.Cancel();
        _listener.Dispose();
        File.Delete(_path);
    }

    /// <param name="alike">How many clients have these rights.</param>
    /// <param name="spare">For how many more clients the node has room.</param>
    internal static bool IsFull(ClientAccess? access, int alike, long spare) =>
        alike >= MinPrograms && (spare <= 0 || access != ClientAccess.Administer);

    private static long DescriptorLimit() => long.Parse(
        File.ReadLines("/proc/self/limits").First(line => line.StartsWith("Max open files", StringComparison.Ordinal))
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)[3],
        CultureInfo.InvariantCulture);

    private void SetMode()
    {
        if (OperatingSystem.IsWindows()) throw new PlatformNotSupportedException();
        const UnixFileMode own = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        const UnixFileMode others = UnixFileMode.GroupRead | UnixFileMode.GroupWrite | UnixFileMode.OtherRead
            | UnixFileMode.OtherWrite;
        File.SetUnixFileMode(_path, _access.IsForOthers ? own | others : own);
    }

    private async Task AcceptAsync()
    {
        while (!_stopping.IsCancellationRequested)
        {
            try
            {
                var client = await _listener.AcceptAsync(_stopping.Token).ConfigureAwait(false);
                var user = PeerAccess.UserOf(client);
                lock (_sessions)
                {
                    var session = new ControlSession(client, user, _access.Of(user), _commands, _stopping.Token);
                    if (Admit(session)) _ = Task.Run(() => ServeAsync(session));
                    else session.SendAway();
                }
            }
            catch (SocketException) when (!_stopping.IsCancellationRequested)
            {
                // Too many open files, or a client that was gone at once: neither is a reason to be deaf for ever.
                await Task.Delay(Pause).ConfigureAwait(false);
            }
            catch (Exception end) when (end is OperationCanceledException or SocketException or ObjectDisposedException)
            {
                return;
            }
        }
    }

    /// <summary>
    /// False if every client is waiting for an answer. Administrators do not compete with other users for a place.
    /// </summary>
    private bool Admit(ControlSession session)
    {
        lock (_sessions)
        {
            var alike = _sessions.Count(each => each.Access == session.Access);
            var isFull = IsFull(session.Access, alike, spare: _room - _sessions.Count);
            var rivals = _sessions.FindAll(each => each.Access == session.Access && !each.IsHolding);
            if (isFull || rivals.Count >= MaxClients)
            {
                var silent = rivals.Where(each => !each.IsBusy).MinBy(each => each.LastAsked);
                if (silent is null) return false;
                _sessions.Remove(silent);
                silent.SendAway();
            }

            _sessions.Add(session);
            return true;
        }
    }

    private async Task ServeAsync(ControlSession session)
    {
        await session.ServeAsync().ConfigureAwait(false);
        lock (_sessions) _sessions.Remove(session);
    }
}
