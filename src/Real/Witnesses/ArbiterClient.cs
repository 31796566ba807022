using System.Net;
using System.Net.Sockets;
using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// A node's connection to one arbiter. A request opens it if necessary, and the arbiter answers in the order of the
/// requests. This class does not retry a failed request; the components that send requests decide when to.
/// </summary>
/// <remarks>
/// One background task (<see cref="RunAsync"/>) runs a connection through these steps:
/// <list type="number">
/// <item>Connect by TCP, and authenticate by TLS with an identity that is derived from the cluster key.</item>
/// <item>Send a hello, which names the node and announces the current key. The arbiter accepts or refuses it.</item>
/// <item>Send all pending requests, and match each answer with the oldest pending request.</item>
/// <item>When the connection ends, fail the pending requests, unless <see cref="_mustReconnect"/> is set.</item>
/// </list>
/// </remarks>
/// <param name="getKey">Returns the cluster's current key.</param>
/// <param name="addressStore">
/// Persists the arbiter's address, for a start during which the name service is down.
/// </param>
internal sealed class ArbiterClient(
    ArbiterAddress arbiter, NodeId self, Func<ClusterKey> getKey, TimeProvider time,
    HostNames addressStore) : IDisposable
{
    public const int MaxPending = 128;

    /// <summary>
    /// The silence after which the connection is dropped. After a longer outage, reconnecting is faster than waiting
    /// for TCP's next retransmission.
    /// </summary>
    public static readonly TimeSpan MaxSilence = TimeSpan.FromSeconds(5);

    /// <summary>
    /// An unused connection is closed after this time, because the arbiter may have been removed from the
    /// configuration.
    /// </summary>
    private static readonly TimeSpan MaxIdle = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private readonly CancellationTokenSource _disposed = new();

    // The requests that have no answer yet, oldest first, whether or not they have been sent.
    private readonly Queue<(byte[] Frame, TaskCompletionSource<byte[]> Answer)> _pending = new();

    // Looks up the arbiter's host name. Unlike addressStore it persists nothing, so that only an address which has
    // passed authentication is written to disk.
    private readonly HostNames _resolvedNames = new(dataDirectory: null) { Resolver = addressStore.Resolver };

    // Whether the task that connects and exchanges frames is running. There is at most one.
    private bool _isRunning;

    // The authenticated connection, the key that it uses, and its idle timer. Null while there is no connection.
    private (ArbiterConnection Connection, ClusterKey Key, ITimer Idle)? _session;

    // Set if the connection was closed because of a new key, and no pending request had been sent on it. These requests
    // go to the next connection, because failing them would report a lost arbiter at each key rotation.
    private bool _mustReconnect;

    // The remaining fields are written only by the single running connection task.

    // The address at which the arbiter last passed authentication; null if none is known.
    private IPAddress? _lastGoodAddress = addressStore.LastAddressOf(arbiter);

    // The address of the latest TCP connection, which may not have passed authentication yet.
    private IPAddress? _connectedAddress;

    // The TLS identity that the arbiter last accepted from this node.
    private TlsIdentity? _acceptedIdentity;

    // Set if the last handshake failed. The last good address is then tried last, as another machine may have it now.
    private bool _hasHandshakeFailed;

    // The cluster key that the last accepted hello announced.
    private volatile ClusterKey? _announcedKey;

    /// <summary>
    /// Whether the arbiter has accepted a hello that announced the current key. The hello also tells it whether a
    /// previous key is still in use.
    /// </summary>
    public bool HasCurrentKey => ReferenceEquals(_announcedKey, getKey());

    /// <summary>Sends a request, and connects first if necessary.</summary>
    /// <returns>The answer and an empty text, or null and the reason why there is no answer.</returns>
    public async Task<(Message? Message, string Fault)> SendRequestAsync(Message request)
    {
        var answer = new TaskCompletionSource<byte[]>(TaskCreationOptions.RunContinuationsAsynchronously);
        var frame = ArbiterFrames.Encode(request);
        lock (_lock)
        {
            if (_pending.Count == MaxPending) return (null, $"{MaxPending} requests have no answer");
            _pending.Enqueue((frame, answer));
            _session?.Idle.Change(MaxIdle, Timeout.InfiniteTimeSpan);
            if (_session is { } session && !ReferenceEquals(session.Key, getKey()))
            {
                // The session uses an outdated key. If the new request is the only pending one, closing the session
                // loses no answer, and the request can wait for the next connection.
                _session = null;
                _mustReconnect = _pending.Count == 1;
                session.Connection.Close("the cluster key has changed");
            }

            // Without a session, the connection task sends the request once it has connected.
            _session?.Connection.Send(frame);
            if (!_isRunning) _ = Task.Run(RunAsync);
            _isRunning = true;
        }

        return ArbiterFrames.Decode(await answer.Task.ConfigureAwait(false));
    }

    public void Dispose() => _disposed.Cancel();

    /// <summary>Runs one connection until it ends. Then either reconnects, or fails all pending requests.</summary>
    private async Task RunAsync()
    {
        string reason;
        try
        {
            reason = await ExchangeAsync(getKey()).ConfigureAwait(false);
        }
        catch (Exception fault)
        {
            // Losing an arbiter must not stop the node, so neither may a bug here. The status shows the error.
            reason = ArbiterConnection.IsConnectionError(fault) ? fault.Message : $"a bug of ours: {fault.Message}";
        }

        lock (_lock)
        {
            _session = null;
            if (_mustReconnect)
            {
                _mustReconnect = false;
                _isRunning = true;
                _ = Task.Run(RunAsync);
                return;
            }

            _isRunning = false;
            while (_pending.TryDequeue(out var unanswered))
                unanswered.Answer.SetResult(ArbiterFrames.Encode(message: null, reason));
        }
    }

    /// <summary>Connects, sends the pending requests, and receives answers. Returns why the connection ended.</summary>
    private async Task<string> ExchangeAsync(ClusterKey currentKey)
    {
        using var connection = await AuthenticateAsync(currentKey).ConfigureAwait(false);
        using var closeOnDispose = _disposed.Token.Register(() => connection.Close("the node has stopped"));
        using var idleTimer = connection.StartTimeout(MaxIdle);
        lock (_lock)
        {
            _session = (connection, currentKey, idleTimer);
            foreach (var (frame, _) in _pending) connection.Send(frame);
        }

        return await connection.RunAsync(MaxSilence, OnAnswer).ConfigureAwait(false);
    }

    private Task OnAnswer(byte[] frame)
    {
        lock (_lock)
        {
            if (!_pending.TryDequeue(out var request)) throw new IOException("it has answered without a request");
            request.Answer.SetResult(frame);
        }

        return Task.CompletedTask;
    }

    /// <summary>
    /// Connects and authenticates with the current key. If the arbiter does not know that key yet, first introduces it
    /// over a connection authenticated with an earlier key.
    /// </summary>
    private async Task<ArbiterConnection> AuthenticateAsync(ClusterKey currentKey)
    {
        var identity = TlsIdentity.FromClusterKey(currentKey);
        var hello = new ArbiterHello(currentKey.Name, self, identity.Fingerprint, currentKey.Former is not null);
        var (connection, refusal) = await SendHelloAsync(identity, hello).ConfigureAwait(false);
        // If the current key was refused, try the previous key and the last accepted one. A hello over such a
        // connection introduces the current key, which is then tried again.
        var previousIdentity = currentKey.Former is { } previous ? TlsIdentity.FromClusterKey(previous) : null;
        foreach (var olderIdentity in new[] { previousIdentity, _acceptedIdentity })
        {
            var isAccepted = connection is not null;
            if (isAccepted || olderIdentity is null || olderIdentity.Fingerprint == identity.Fingerprint) continue;
            var introduction = await SendHelloAsync(olderIdentity, hello).ConfigureAwait(false);
            introduction.Connection?.Dispose();
            (connection, refusal) = await SendHelloAsync(identity, hello).ConfigureAwait(false);
        }

        if (connection is null) throw new IOException(refusal);
        _acceptedIdentity = identity;
        _announcedKey = currentKey;
        _lastGoodAddress = _connectedAddress;
        if (_lastGoodAddress is { } address) _ = Task.Run(() => addressStore.Remember(arbiter, address));
        return connection;
    }

    /// <summary>Connects and sends the hello. Returns the connection, or null and why the arbiter refused.</summary>
    private async Task<(ArbiterConnection? Connection, string Refusal)> SendHelloAsync(
        TlsIdentity identity, ArbiterHello hello)
    {
        var connection = new ArbiterConnection(await ConnectAsync().ConfigureAwait(false), time);
        try
        {
            using var timeout = connection.StartTimeout(ArbiterConnection.HandshakeTimeout);
            await connection.ConnectAsync(identity, arbiter.Fingerprint).ConfigureAwait(false);
            _hasHandshakeFailed = false;
            await connection.WriteAsync(hello.ToFrame()).ConfigureAwait(false);
            var refusal = await connection.ReadAsync().ConfigureAwait(false);
            // The arbiter accepts a hello with an empty frame. Any other frame holds the reason for its refusal.
            if (refusal is []) return (connection, "");
            connection.Dispose();
            return (null, ArbiterFrames.DecodeText(refusal));
        }
        catch (Exception fault) when (ArbiterConnection.IsConnectionError(fault))
        {
            _hasHandshakeFailed = true;
            connection.Dispose();
            throw new IOException(connection.GetCloseReason(fault), fault);
        }
    }

    /// <summary>
    /// Opens a TCP connection. Tries the last good address first, because the name server may be across a network
    /// split.
    /// </summary>
    private async Task<Socket> ConnectAsync()
    {
        var reason = HostNames.DescribeUnresolved(arbiter.Host);
        await foreach (var address in GetAddressesAsync().Distinct().ConfigureAwait(false))
        {
            Socket? socket = null;
            try
            {
                socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
                using var timeout = new CancellationTokenSource(ConnectTimeout, time);
                await socket.ConnectAsync(address, arbiter.Port, timeout.Token).ConfigureAwait(false);
                _connectedAddress = address;
                return socket;
            }
            catch (Exception fault) when (fault is SocketException or OperationCanceledException)
            {
                socket?.Dispose();
                reason = fault is SocketException ? fault.Message : $"no answer at TCP port {arbiter.Port}";
            }
        }

        throw new IOException(reason);
    }

    /// <summary>
    /// Yields the addresses to try. The last good one comes first, or last if its handshake has just failed.
    /// </summary>
    private async IAsyncEnumerable<IPAddress> GetAddressesAsync()
    {
        if (_lastGoodAddress is not null && !_hasHandshakeFailed) yield return _lastGoodAddress;
        if (!IPAddress.TryParse(arbiter.Host, out _))
            await _resolvedNames.LookUpAsync([arbiter.Host]).ConfigureAwait(false);
        foreach (var address in _resolvedNames.AddressesOf(arbiter.Host)) yield return address;
        if (_lastGoodAddress is not null) yield return _lastGoodAddress;
    }
}
