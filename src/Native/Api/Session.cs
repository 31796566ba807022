using System.Collections.Concurrent;
using Ocf.Client;
using Ocf.Nodes;

namespace Ocf.Native;

/// <summary>
/// A C client's connection to its node, as returned by <c>ocf_open</c>. Unlike a <see cref="Client.Cluster"/> it ends
/// when the node ends, so that the client gets an error instead of waiting.
/// </summary>
internal sealed class Session : IDisposable
{
    public static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How long a close waits for the node to confirm it. It must wait, because the client may exit right afterwards.
    /// </summary>
    public static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(5);

    private readonly CancellationTokenSource _ended = new();
    private readonly CancellationTokenSource _closed = new();
    private readonly ConcurrentBag<Task> _pendingReleases = [];
    private readonly string _socket;
    private readonly Cluster? _cluster;
    private volatile bool _lacksQuorum;

    public Session(string? socket)
    {
        _socket = socket ?? NodeSocket.Find();
        Mailbox = new Mailbox();
        try
        {
            // A special address selects a running Corosync instead of an Ocf node.
            if (_socket == CorosyncStack.Address)
            {
                Stack = ConnectToCorosync();
                return;
            }

            _cluster = new Cluster(_socket);
            Stack = new OcfStack(_cluster);
            var connection = Wait(_cluster.ConnectAsync, ConnectTimeout);
            _ = EndSessionAfterAsync(WatchNodeAsync(connection));
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    public Cluster Cluster => _cluster ?? throw new ErrnoException(
        Errno.ENOTSUP, "this call needs an Ocf node; Corosync serves only membership, quorum and groups");

    /// <summary>The cluster stack, Ocf or Corosync, that serves membership, quorum and groups.</summary>
    public IClusterStack Stack { get; }

    /// <summary>The queue of callbacks that <c>ocf_dispatch</c> runs.</summary>
    public Mailbox Mailbox { get; }

    /// <summary>
    /// Is cancelled when the node is lost or the session is closed. A handler registered here can still post a
    /// callback.
    /// </summary>
    public CancellationToken Ended => _ended.Token;

    /// <summary>
    /// Is cancelled when the client closes the session, which also closes the handles that were opened through it.
    /// </summary>
    public CancellationToken Closed => _closed.Token;

    /// <summary>
    /// Blocks the calling thread until the call completes. The timeout or the end of the session cancels the call.
    /// </summary>
    /// <remarks>
    /// <paramref name="awaited"/> names in the timeout message what the call waits for, if that is more than the node
    /// and quorum.
    /// </remarks>
    public T Wait<T>(Func<CancellationToken, Task<T>> call, TimeSpan timeout, string? awaited = null)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(Ended);
        deadline.CancelAfter(timeout);
        try
        {
            Ended.ThrowIfCancellationRequested();
            return call(deadline.Token).GetAwaiter().GetResult();
        }
        catch (OperationCanceledException) when (deadline.IsCancellationRequested)
        {
            awaited ??= _lacksQuorum ? "quorum; see 'ocf status'" : $"an answer from {_socket}";
            throw Ended.IsCancellationRequested
                ? CreateEndedError()
                : new TimeoutException($"timed out after {timeout.TotalMilliseconds} ms waiting for {awaited}");
        }
    }

    /// <summary>
    /// If the session is closing, makes <see cref="Dispose"/> wait for a task that releases something, such as a lock.
    /// The release then reaches the node before the client can exit.
    /// </summary>
    public void DelayClose(Task release)
    {
        if (Closed.IsCancellationRequested) _pendingReleases.Add(release);
    }

    public void Dispose()
    {
        Mailbox.Dispose();
        // Cancelling runs the handlers of the open handles, which add their releases through DelayClose.
        _closed.Cancel();
        _ended.Cancel();
        Task.WaitAny([Task.WhenAll(_pendingReleases)], CloseTimeout);
    }

    public ErrnoException CreateEndedError() => Closed.IsCancellationRequested
        ? new(Errno.EBADF, "the session was closed")
        : new(Errno.ENOTCONN, $"{_socket}: the node has ended or is frozen; close this session and open another");

    private CorosyncStack ConnectToCorosync()
    {
        var corosync = new CorosyncStack();
        corosync.Start(Ended);
        Wait(corosync.AwaitConnectedAsync, ConnectTimeout);
        Closed.Register(() => DelayClose(corosync.Ended));
        _ = EndSessionAfterAsync(corosync.Ended);
        return corosync;
    }

    /// <summary>Tracks whether the node has quorum, for timeout messages. Completes when the connection ends.</summary>
    private async Task WatchNodeAsync(Connection connection)
    {
        using (connection)
        {
            await ConnectionKeepAlive.StartMembershipWatchAsync(connection, Ended);
            while (await connection.ReadAnyAsync(Ended) is { } response)
                if (response.Answer is MembershipTold view)
                    _lacksQuorum = !view.IsQuorate;
        }
    }

    private async Task EndSessionAfterAsync(Task connectionEnded)
    {
        await connectionEnded.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _ended.CancelAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Mailbox.Fail(CreateEndedError());
    }
}
