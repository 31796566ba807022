using System.Net;
using System.Net.Sockets;
using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// A node's connection to one arbiter. A request opens it if necessary, and the arbiter answers in the order of the
/// requests. Core decides when to try again.
/// </summary>
/// <param name="key">Returns the cluster's current key.</param>
/// <param name="memory">Persists the arbiter's address, for a start during which the name service is down.</param>
internal sealed class ArbiterClient(
    ArbiterAddress arbiter, NodeId self, Func<ClusterKey> key, TimeProvider time, HostNames memory) : IDisposable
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
    private readonly CancellationTokenSource _ended = new();
    private readonly Queue<(byte[] Frame, TaskCompletionSource<byte[]> Answer)> _pending = new();
    private readonly HostNames _names = new(dataDirectory: null) { Resolver = memory.Resolver };

    // Whether the task that connects and exchanges frames is running. There is at most one.
    private bool _isRunning;

    // The authenticated connection, the key that it uses, and its idle timer. Null while there is no connection.
    private (ArbiterConnection Connection, ClusterKey Key, ITimer Idle)? _open;

    // Set if the connection was closed because of a new key, and no pending request had been sent on it. These requests
    // go to the next connection, because failing them would report a lost arbiter at each key rotation.
    private bool _reconnects;

    // The remaining fields are written only by the single running connection task.
    // The address at which the arbiter last passed authentication, and the address of the latest TCP connection.
    private IPAddress? _proven = memory.LastOf(arbiter);
    private IPAddress? _connected;

    // The TLS identity that the arbiter last accepted from this node.
    private TlsIdentity? _accepted;

    // Set if the last handshake failed, because the last good address may now belong to another machine.
    private bool _isDoubted;

    // The cluster key that the last accepted hello announced.
    private volatile ClusterKey? _introduced;

    /// <summary>
    /// Whether the arbiter has accepted a hello that announced the current key. The hello also tells it whether a
    /// previous key is still in use.
    /// </summary>
    public bool HasPresentKey => ReferenceEquals(_introduced, key());

    /// <summary>Sends a request, and connects first if necessary.</summary>
    /// <returns>The answer and an empty text, or null and the reason why there is no answer.</returns>
    public async Task<(Message? Message, string Fault)> AskAsync(Message request)
    {
        var answer = new TaskCompletionSource<byte[]>(TaskCreationOptions.RunContinuationsAsynchronously);
        var frame = ArbiterFrames.Encode(request);
        lock (_lock)
        {
            if (_pending.Count == MaxPending) return (null, $"{MaxPending} requests have no answer");
            _pending.Enqueue((frame, answer));
            _open?.Idle.Change(MaxIdle, Timeout.InfiniteTimeSpan);
            if (_open is { } open && !ReferenceEquals(open.Key, key()))
            {
                _open = null;
                _reconnects = _pending.Count == 1;
                open.Connection.Close("the cluster key has changed");
            }

            _open?.Connection.Send(frame);
            if (!_isRunning) _ = Task.Run(RunAsync);
            _isRunning = true;
        }

        return ArbiterFrames.Decode(await answer.Task.ConfigureAwait(false));
    }

    public void Dispose() => _ended.Cancel();

    /// <summary>Runs one connection until it ends. Then either reconnects, or fails all pending requests.</summary>
    private async Task RunAsync()
    {
        string reason;
        try
        {
            reason = await ExchangeAsync(key()).ConfigureAwait(false);
        }
        catch (Exception fault)
        {
            // Losing an arbiter must not stop the node, so neither may a bug here. The status shows the error.
            reason = ArbiterConnection.IsFault(fault) ? fault.Message : $"a bug of ours: {fault.Message}";
        }

        lock (_lock)
        {
            _open = null;
            _isRunning = _reconnects;
            _reconnects = false;
            if (_isRunning)
            {
                _ = Task.Run(RunAsync);
                return;
            }

            while (_pending.TryDequeue(out var lost))
                lost.Answer.SetResult(ArbiterFrames.Encode(message: null, reason));
        }
    }

    /// <summary>Connects, sends the pending requests, and receives answers. Returns why the connection ended.</summary>
    private async Task<string> ExchangeAsync(ClusterKey present)
    {
        using var connection = await AuthenticateAsync(present).ConfigureAwait(false);
        using var ending = _ended.Token.Register(() => connection.Close("the node has stopped"));
        using var idle = connection.Limit(MaxIdle);
        lock (_lock)
        {
            _open = (connection, present, idle);
            foreach (var (frame, _) in _pending) connection.Send(frame);
        }

        return await connection.RunAsync(MaxSilence, OnAnswer).ConfigureAwait(false);
    }

    private Task OnAnswer(byte[] frame)
    {
        lock (_lock)
        {
            if (!_pending.TryDequeue(out var asked)) throw new IOException("it has answered without a request");
            asked.Answer.SetResult(frame);
        }

        return Task.CompletedTask;
    }

    /// <summary>
    /// Connects and authenticates with the current key. If the arbiter does not know that key yet, first introduces it
    /// over a connection authenticated with an earlier key.
    /// </summary>
    private async Task<ArbiterConnection> AuthenticateAsync(ClusterKey present)
    {
        var own = TlsIdentity.Of(present);
        var hello = new ArbiterHello(present.Name, self, own.Fingerprint, present.Former is not null);
        var (connection, refusal) = await GreetAsync(own, hello).ConfigureAwait(false);
        // If the current key was refused, try the previous key and the last accepted one. A hello over such a
        // connection introduces the current key, which is then tried again.
        var previousIdentity = present.Former is { } previous ? TlsIdentity.Of(previous) : null;
        foreach (var earlier in new[] { previousIdentity, _accepted })
        {
            if (connection is not null || earlier is null || earlier.Fingerprint == own.Fingerprint) continue;
            var introduction = await GreetAsync(earlier, hello).ConfigureAwait(false);
            introduction.Connection?.Dispose();
            (connection, refusal) = await GreetAsync(own, hello).ConfigureAwait(false);
        }

        if (connection is null) throw new IOException(refusal);
        _accepted = own;
        _introduced = present;
        _proven = _connected;
        if (_proven is { } address) _ = Task.Run(() => memory.Remember(arbiter, address));
        return connection;
    }

    /// <summary>Connects and sends the hello. Returns the connection, or null and why the arbiter refused.</summary>
    private async Task<(ArbiterConnection? Connection, string Refusal)> GreetAsync(TlsIdentity own, ArbiterHello hello)
    {
        var connection = new ArbiterConnection(await ConnectAsync().ConfigureAwait(false), time);
        try
        {
            using var limit = connection.Limit(ArbiterConnection.HandshakeTimeout);
            await connection.ConnectAsync(own, arbiter.Fingerprint).ConfigureAwait(false);
            _isDoubted = false;
            await connection.WriteAsync(hello.ToFrame()).ConfigureAwait(false);
            var refusal = await connection.ReadAsync().ConfigureAwait(false);
            if (refusal is []) return (connection, "");
            connection.Dispose();
            return (null, ArbiterFrames.TextOf(refusal));
        }
        catch (Exception fault) when (ArbiterConnection.IsFault(fault))
        {
            _isDoubted = true;
            connection.Dispose();
            throw new IOException(connection.ReasonOf(fault), fault);
        }
    }

    /// <summary>
    /// Opens a TCP connection. Tries the last good address first, because the name server may be across a network
    /// split.
    /// </summary>
    private async Task<Socket> ConnectAsync()
    {
        var reason = HostNames.NotResolved(arbiter.Host);
        await foreach (var address in AddressesAsync().Distinct().ConfigureAwait(false))
        {
            Socket? socket = null;
            try
            {
                socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
                using var limit = new CancellationTokenSource(ConnectTimeout, time);
                await socket.ConnectAsync(address, arbiter.Port, limit.Token).ConfigureAwait(false);
                _connected = address;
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
    private async IAsyncEnumerable<IPAddress> AddressesAsync()
    {
        if (_proven is not null && !_isDoubted) yield return _proven;
        if (!IPAddress.TryParse(arbiter.Host, out _)) await _names.LookUpAsync([arbiter.Host]).ConfigureAwait(false);
        foreach (var address in _names.AddressesOf(arbiter.Host)) yield return address;
        if (_proven is not null) yield return _proven;
    }
}
