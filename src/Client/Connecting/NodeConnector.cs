using Ocf.Hosting;

namespace Ocf.Client;

/// <summary>Opens the connections of a <see cref="Cluster"/>, applying the timeouts in its options.</summary>
/// <remarks>
/// A node is missing if nothing accepts connections on its socket. It is frozen if it does not answer in time, as when
/// its process is stopped. A probe is a small request that tests whether it answers. Here a "limit" is how long a call
/// keeps trying to reach a missing node, and a "timeout" is how long a node may be silent before it counts as frozen.
/// </remarks>
internal sealed class NodeConnector(ClusterOptions options, Codec? codec, Dialer dial)
{
    private static readonly TimeSpan MinRetryDelay = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MinDefaultSessionTimeout = TimeSpan.FromSeconds(3);

    private readonly NodeProbe _probe = new(dial);

    /// <summary>The timeout of long-lived connections.</summary>
    private readonly TimeSpan _sessionTimeout =
        options.SessionTimeout ?? Max(options.RequestTimeout, MinDefaultSessionTimeout);

    /// <inheritdoc cref="NodeProbe.AnswerCount"/>
    public long AnswerCount => _probe.AnswerCount;

    /// <summary>The socket that was tried last, for messages.</summary>
    public string Path { get; private set; } = ClientFrames.SocketFolder;

    /// <summary>How long a query waits for a missing node.</summary>
    public TimeSpan QueryLimit
    {
        get
        {
            if (options.ConnectTimeout == Timeout.InfiniteTimeSpan) return TimeSpan.MaxValue;
            return options.ConnectTimeout ?? options.RequestTimeout;
        }
    }

    /// <summary>
    /// How long a call without its own timeout waits for a missing node. The first case that applies decides:
    /// <list type="number">
    /// <item>If <see cref="ClusterOptions.ConnectTimeout"/> is set, it is the limit.</item>
    /// <item>
    /// If the user has set a request timeout and the node is not known, the request timeout is the limit, because the
    /// socket path may be wrong.
    /// </item>
    /// <item>Otherwise there is no limit, so that a client may start before its node.</item>
    /// </list>
    /// </summary>
    public TimeSpan WaitLimit
    {
        get
        {
            if (options.ConnectTimeout is not null) return QueryLimit;
            var shouldGiveUp = !IsNodeKnown && options.HasRequestTimeout;
            return shouldGiveUp ? QueryLimit : TimeSpan.MaxValue;
        }
    }

    /// <summary>
    /// Whether a node is known to run here or to be installed here, so that the socket path is not simply wrong.
    /// </summary>
    public bool IsNodeKnown => AnswerCount > 0 || (options.Socket is null && NodeSocket.BelongsToInstalledNode);

    /// <summary>Returns the next delay of an exponential backoff.</summary>
    public static TimeSpan NextRetryDelay(TimeSpan delay) => Min(Max(delay * 2, MinRetryDelay), MaxRetryDelay);

    /// <summary>
    /// Returns how long a call waits for a missing node. <paramref name="wait"/> is the call's own timeout, such as how
    /// long it waits for another client to release a lock.
    /// </summary>
    public TimeSpan GetConnectLimit(TimeSpan wait)
    {
        if (options.ConnectTimeout is not null) return QueryLimit;
        // A known node is expected to come back. Otherwise the socket's path may be wrong, so fail sooner.
        return IsNodeKnown ? Max(wait, QueryLimit) : Min(wait, QueryLimit);
    }

    /// <summary>Opens a connection for a query or command.</summary>
    public Task<Connection> OpenAsync(CancellationToken cancellation) =>
        ConnectAsync(options.RequestTimeout, cancellation);

    /// <summary>
    /// Opens a connection for a command that has its own timeout. When the command times out, a running node answers
    /// with the reason. A longer silence therefore means that the node is frozen. So the connection gets the command's
    /// timeout, but at least <see cref="MinDefaultSessionTimeout"/>, and never more than the request timeout.
    /// </summary>
    public Task<Connection> OpenAsync(TimeSpan timeout, CancellationToken cancellation) =>
        ConnectAsync(Min(options.RequestTimeout, Max(timeout, MinDefaultSessionTimeout)), cancellation);

    /// <summary>Opens a long-lived connection. A frozen node counts as missing until it answers a probe.</summary>
    public Task<Connection> OpenSessionAsync(CancellationToken cancellation)
    {
        if (!_probe.IsFrozen) return ConnectAsync(_sessionTimeout, cancellation);
        _probe.StartProbe(Path, _sessionTimeout);
        return Task.FromException<Connection>(new NodeUnavailableException(Connection.DescribeFreeze(Path)));
    }

    /// <summary>Repeats an attempt while no node answers, and throws its last error at the limit.</summary>
    public async Task<T> RetryAsync<T>(
        Func<CancellationToken, Task<T>> attempt, TimeSpan limit, CancellationToken cancellation)
    {
        // The node may have resumed, so allow time for a probe to show that.
        if (_probe.IsFrozen) limit = Max(limit, Min(options.RequestTimeout, MaxRetryDelay));
        var startedAt = ClientEnvironment.Timestamp;
        for (var delay = MinRetryDelay; ; delay = NextRetryDelay(delay))
        {
            try
            {
                return await attempt(cancellation).ConfigureAwait(false);
            }
            catch (NodeUnavailableException)
                when (limit - ClientEnvironment.ElapsedSince(startedAt) is { Ticks: > 0 } remaining)
            {
                // Some of the limit remains, so try again. Shorten the delay to what remains, down to the minimum.
                await ClientEnvironment.DelayAsync(Min(delay, Max(remaining, MinRetryDelay)), cancellation)
                    .ConfigureAwait(false);
            }
        }
    }

    private static TimeSpan Min(TimeSpan left, TimeSpan right) => left < right ? left : right;

    private static TimeSpan Max(TimeSpan left, TimeSpan right) => left > right ? left : right;

    private async Task<Connection> ConnectAsync(TimeSpan timeout, CancellationToken cancellation)
    {
        var path = options.Socket ?? NodeSocket.Find();
        Path = path;
        using var deadline = ClientEnvironment.CreateLinkedSource(cancellation);
        deadline.CancelAfter(timeout);
        try
        {
            var connection = await Connection.OpenAsync(dial, path, deadline.Token, codec).ConfigureAwait(false);
            connection.BreakWhenFrozen(_probe, timeout);
            return connection;
        }
        catch (OperationCanceledException)
        {
            cancellation.ThrowIfCancellationRequested();
            // The timeout has expired while connecting: the node's backlog of unaccepted connections stayed full, so
            // the node exists but is frozen.
            _probe.OnFrozen();
            throw new NodeUnavailableException(Connection.DescribeFreeze(path));
        }
    }
}
