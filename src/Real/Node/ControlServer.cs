using System.Net.Sockets;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// Accepts connections on the node's local control socket, from the node's own user and from users with
/// <see cref="PeerAccess"/>. When there is no room, a new client evicts the one that has been idle longest, so that
/// clients which never disconnect cannot keep others out.
/// </summary>
internal sealed class ControlServer : IDisposable
{
    /// <summary>The kernel's limit for the path of a Unix socket, in bytes, without the terminating zero.</summary>
    private const int MaxPath = 107;

    /// <summary>
    /// The limit, for each access level, on clients that hold nothing (no lock or similar state). It exceeds the number
    /// of commands that can be waiting for an answer.
    /// </summary>
    public const int MaxNonHoldingClients = 2 * OperatorCommand.MaxWaiting;

    /// <summary>
    /// The number of clients that each access level may have, including those that hold something. Only administrators
    /// may exceed it. A client that holds something is never evicted.
    /// </summary>
    private const int GuaranteedClientsPerLevel = 1024;

    /// <summary>
    /// The total number of clients up to which further administrators are admitted. It is high because a .NET client
    /// opens a connection for each barrier at which it waits. Other users do not get this limit: with so many
    /// connections they could open a million calls, and stall the node by ending them all at once.
    /// </summary>
    private const int MaxTotalClients = 16_384;

    /// <summary>
    /// How many refused clients can stay connected while they are sent the reason. Each uses a reserved descriptor.
    /// </summary>
    private const int MaxRefusals = 32;

    /// <summary>How often a stopping node checks for unanswered requests before it gives up.</summary>
    private const int MaxAnswerChecks = 20;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan GroupLookupInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan WarningInterval = TimeSpan.FromMinutes(1);

    private readonly string _path;
    private readonly RealNode _node;
    private readonly ControlCommands _commands;
    private readonly UnixListener _listener;
    private readonly Action<string>? _warn;
    private readonly CancellationTokenSource _stopping = new();
    private readonly List<ControlSession> _sessions = [];
    private volatile PeerAccess _access;
    private int _pendingRefusals;
    private long _nextWarningAt;

    /// <param name="warn">Receives warnings about refused clients, and about a socket file that was removed.</param>
    public ControlServer(
        string path, RealNode node, ControlCommands commands, PeerAccess access, Action<string>? warn = null)
    {
        if (System.Text.Encoding.UTF8.GetByteCount(path) > MaxPath)
            throw new ConfigurationFault(
                $"{path}: a socket's path has at most {MaxPath} bytes; name a shorter one with --socket");
        _path = path;
        _node = node;
        _commands = commands;
        _access = access;
        _warn = warn;
        try
        {
            // The lock on the data directory guarantees that no other process of this node is running.
            _listener = new UnixListener(path, ModeFor(access), createsFolder: true) { Warn = warn };
        }
        catch (Exception fault) when (UnixListener.IsBindError(fault))
        {
            throw new ConfigurationFault($"{path}: cannot make the control socket: {fault.Message}");
        }

        _ = Task.Run(AcceptAsync);
        _ = RetryGroupLookupsAsync();
    }

    /// <summary>
    /// Applies new access rules. A client whose rights are reduced is disconnected. Other clients keep their connection
    /// and the rights that it already has.
    /// </summary>
    /// <returns>Why the mode of the socket's file could not be set; null if it was.</returns>
    public string? ApplyAccess(PeerAccess access)
    {
        lock (_sessions)
        {
            _access = access;
            foreach (var session in _sessions.Where(each => each.Access is not null).ToArray())
            {
                // Null stands for no rights, and makes the comparison false.
                var keepsRights = access.GetAccess(session.User) >= session.Access;
                if (!keepsRights) session.Disconnect();
            }

            try
            {
                _listener.SetMode(ModeFor(access));
                return null;
            }
            catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
            {
                return $"{_path}: cannot set the mode of the control socket: {fault.Message}";
            }
        }
    }

    /// <summary>Waits until each client that has asked for something has its answer, for two seconds at most.</summary>
    public async Task WaitForAnswersAsync()
    {
        for (var tries = 0; tries < MaxAnswerChecks; tries++)
        {
            lock (_sessions)
                if (!_sessions.Exists(each => each.IsBusy))
                    return;
            await Task.Delay(RetryDelay).ConfigureAwait(false);
        }
    }

    public void Dispose()
    {
        _stopping.Cancel();
        _listener.Dispose();
    }

    /// <summary>
    /// Whether an access level has no room for another client. Beyond the guaranteed number, only administrators are
    /// admitted, and only while the node has room.
    /// </summary>
    /// <param name="sameAccessCount">How many clients have these rights.</param>
    /// <param name="freeSlots">How many more clients the node has room for.</param>
    internal static bool IsFull(ClientAccess? access, int sameAccessCount, long freeSlots) =>
        sameAccessCount >= GuaranteedClientsPerLevel && (freeSlots <= 0 || access != ClientAccess.Administer);

    private static UnixFileMode ModeFor(PeerAccess access)
    {
        const UnixFileMode ownerAccess = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        const UnixFileMode otherAccess = UnixFileMode.GroupRead | UnixFileMode.GroupWrite | UnixFileMode.OtherRead
            | UnixFileMode.OtherWrite;
        return access.AllowsOtherUsers ? ownerAccess | otherAccess : ownerAccess;
    }

    /// <summary>
    /// Periodically retries the lookup of unknown user groups, because a directory service may start after the node or
    /// answer late.
    /// </summary>
    private async Task RetryGroupLookupsAsync()
    {
        while (true)
        {
            await Task.Delay(GroupLookupInterval, _stopping.Token)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (_stopping.IsCancellationRequested) return;
            if (_access is not { HasUnknownGroup: true } current) continue;
            var next = new PeerAccess(current.Options);
            lock (_sessions)
            {
                // The rules may have been replaced during the lookup. Do not overwrite the newer rules.
                if (_access != current) continue;
                if (ApplyAccess(next) is { } why) _warn?.Invoke(why);
            }
        }
    }

    private async Task AcceptAsync()
    {
        while (!_stopping.IsCancellationRequested)
        {
            try
            {
                var client = await _listener.AcceptAsync(_stopping.Token).ConfigureAwait(false);
                var user = PeerAccess.GetUser(client);
                lock (_sessions)
                {
                    var session =
                        new ControlSession(client, user, _access.GetAccess(user), _node, _commands, _stopping.Token);
                    var refusalReason = Admit(session, client);
                    if (refusalReason is null) _ = Task.Run(() => ServeAsync(session));
                    else Refuse(client, refusalReason);
                }
            }
            catch (SocketException) when (!_stopping.IsCancellationRequested)
            {
                // Too many open files, or a client that disconnected at once. Neither is a reason to stop accepting.
                await Task.Delay(RetryDelay).ConfigureAwait(false);
            }
            catch (Exception fault)
                when (fault is OperationCanceledException or SocketException or ObjectDisposedException)
            {
                return;
            }
        }
    }

    /// <summary>
    /// Admits a client, evicting an idle one if necessary. Only clients with the same rights compete, so other users
    /// cannot crowd out administrators.
    /// </summary>
    /// <returns>Why there is no room; null if the client is admitted.</returns>
    private string? Admit(ControlSession session, Socket client)
    {
        if (!DescriptorLimit.HasRoomFor(client, session.Access == ClientAccess.Administer))
            return $"the node has {_sessions.Count} connections, and keeps the rest of its {DescriptorLimit.Current} "
                + "descriptors for agents and fencing; close connections, or raise LimitNOFILE of its unit";
        var sameAccessCount = _sessions.Count(each => each.Access == session.Access);
        var isFull = IsFull(session.Access, sameAccessCount, freeSlots: MaxTotalClients - _sessions.Count);
        var nonHolders = _sessions.FindAll(each => each.Access == session.Access && !each.IsHolding);
        if (isFull || nonHolders.Count >= MaxNonHoldingClients)
        {
            if (nonHolders.Where(each => !each.IsBusy).MinBy(each => each.LastRequestAt) is not { } longestIdle)
                return $"the node has {sameAccessCount} connections of clients with the same rights, and each "
                    + $"holds something "
                    + "or waits for an answer; close some, or try again later";
            _sessions.Remove(longestIdle);
            longestIdle.Disconnect();
        }

        _sessions.Add(session);
        return null;
    }

    private void Refuse(Socket client, string why)
    {
        if (Environment.TickCount64 >= _nextWarningAt)
        {
            _nextWarningAt = Environment.TickCount64 + (long)WarningInterval.TotalMilliseconds;
            _warn?.Invoke($"refused a client ({PeerAccess.Describe(client)}): {why}");
        }

        if (Volatile.Read(ref _pendingRefusals) >= MaxRefusals)
        {
            client.Dispose();
            return;
        }

        Interlocked.Increment(ref _pendingRefusals);
        _ = Task.Run(async () =>
        {
            await Refusal.SendAsync(client, why).ConfigureAwait(false);
            Interlocked.Decrement(ref _pendingRefusals);
        });
    }

    private async Task ServeAsync(ControlSession session)
    {
        await session.ServeAsync().ConfigureAwait(false);
        lock (_sessions) _sessions.Remove(session);
    }
}
