using Ocf.Hosting;

namespace Ocf.Client;

/// <summary>Opens the connections of a <see cref="Cluster"/>, applying the timeouts in its options.</summary>
internal sealed class NodeConnector(ClusterOptions options, Codec? codec, Dialer dial)
{
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan ShortestDefaultSession = TimeSpan.FromSeconds(3);

    private readonly NodeProbe _probe = new(dial);
    private readonly TimeSpan _sessionTimeout =
        options.SessionTimeout ?? Max(options.RequestTimeout, ShortestDefaultSession);

    /// <inheritdoc cref="NodeProbe.Answers"/>
    public long Answers => _probe.Answers;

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
    /// How long a call without its own timeout waits for a missing node. By default there is no limit, so that a client
    /// may start before its node. See <see cref="ClusterOptions.ConnectTimeout"/>.
    /// </summary>
    public TimeSpan WaitLimit =>
        options.ConnectTimeout is null && (IsKnown || !options.HasRequestTimeout) ? TimeSpan.MaxValue : QueryLimit;

    /// <summary>
    /// Whether a node is known to run here or to be installed here, so that the socket path is not simply wrong.
    /// </summary>
    public bool IsKnown => Answers > 0 || (options.Socket is null && NodeSocket.IsOfInstalledNode);

    /// <summary>Returns the next delay of an exponential backoff.</summary>
    public static TimeSpan Longer(TimeSpan pause) => Min(Max(pause * 2, FirstPause), LongestPause);

    /// <summary>
    /// Returns how long a call waits for a missing node, given how long it is willing to wait for other clients.
    /// </summary>
    public TimeSpan LimitOfTry(TimeSpan wait)
    {
        if (options.ConnectTimeout is not null) return QueryLimit;
        // A known node is expected to come back. Otherwise the socket's path may be wrong, so fail sooner.
        return IsKnown ? Max(wait, QueryLimit) : Min(wait, QueryLimit);
    }

    /// <summary>Opens a connection for a query or command.</summary>
    public Task<Connection> OpenAsync(CancellationToken cancellation) =>
        ConnectAsync(options.RequestTimeout, cancellation);

    /// <summary>
    /// Opens a connection for a command that has its own timeout. A running node answers when that expires, with the
    /// reason.
    /// </summary>
    public Task<Connection> OpenAsync(TimeSpan timeout, CancellationToken cancellation) =>
        ConnectAsync(Min(options.RequestTimeout, Max(timeout, ShortestDefaultSession)), cancellation);

    /// <summary>Opens a long-lived connection. A frozen node counts as missing until it answers a probe.</summary>
    public Task<Connection> OpenSessionAsync(CancellationToken cancellation)
    {
        if (!_probe.IsFrozen) return ConnectAsync(_sessionTimeout, cancellation);
        _probe.Begin(Path, _sessionTimeout);
        return Task.FromException<Connection>(new NodeUnavailableException(Connection.WhyFrozen(Path)));
    }

    /// <summary>Repeats an attempt while no node answers, and throws its last error at the limit.</summary>
    public async Task<T> RetryAsync<T>(
        Func<CancellationToken, Task<T>> attempt, TimeSpan limit, CancellationToken cancellation)
    {
        // The node may have resumed, so allow time for a probe to show that.
        if (_probe.IsFrozen) limit = Max(limit, Min(options.RequestTimeout, LongestPause));
        var began = ClientEnvironment.Timestamp;
        for (var pause = FirstPause; ; pause = Longer(pause))
        {
            try
            {
                return await attempt(cancellation).ConfigureAwait(false);
            }
            catch (NodeUnavailableException) when (limit - ClientEnvironment.Since(began) is { Ticks: > 0 } rest)
            {
                await ClientEnvironment.DelayAsync(Min(pause, Max(rest, FirstPause)), cancellation)
                    .ConfigureAwait(false);
            }
        }
    }

    private static TimeSpan Min(TimeSpan one, TimeSpan other) => one < other ? one : other;

    private static TimeSpan Max(TimeSpan one, TimeSpan other) => one > other ? one : other;

    private async Task<Connection> ConnectAsync(TimeSpan timeout, CancellationToken cancellation)
    {
        var path = options.Socket ?? NodeSocket.Find();
        Path = path;
        using var limit = ClientEnvironment.CreateLinkedSource(cancellation);
        limit.CancelAfter(timeout);
        try
        {
            var connection = await Connection.OpenAsync(dial, path, limit.Token, codec).ConfigureAwait(false);
            connection.EndWhenFrozen(_probe, timeout);
            return connection;
        }
        catch (OperationCanceledException)
        {
            cancellation.ThrowIfCancellationRequested();
            // The node's backlog of unaccepted connections stayed full.
            _probe.OnFrozen();
            throw new NodeUnavailableException(Connection.WhyFrozen(path));
        }
    }
}
