using System.Collections.Concurrent;
using Ocf.Client;
using Ocf.Nodes;

namespace Ocf.Native;

/// <summary>
/// What <c>ocf_open</c> returns. Unlike a <see cref="Client.Cluster"/> it ends with its node, so that a C program gets
/// an error instead of a wait.
/// </summary>
internal sealed class Session : IDisposable
{
    public static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(10);

    /// <summary>A program may exit right after a close, which must therefore reach a node that answers.</summary>
    public static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(5);

    private readonly CancellationTokenSource _ended = new();
    private readonly CancellationTokenSource _closed = new();
    private readonly ConcurrentBag<Task> _closing = [];
    private readonly string _socket;
    private readonly Cluster? _cluster;
    private volatile bool _lacksQuorum;

    public Session(string? socket)
    {
        _socket = socket ?? NodeSocket.Find();
        Mailbox = new Mailbox();
        try
        {
            if (_socket == CorosyncStack.Address)
            {
                Stack = ConnectToCorosync();
                return;
            }

            Stack = new OcfStack(_cluster = new Cluster(_socket));
            _ = EndAfterAsync(WatchNodeAsync(Wait(_cluster.ConnectAsync, ConnectTimeout)));
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    public Cluster Cluster => _cluster ?? throw new ErrnoException(
        Errno.ENOTSUP, "this call needs an Ocf node; Corosync serves only membership, quorum and groups");

    public IStack Stack { get; }

    public Mailbox Mailbox { get; }

    /// <summary>The node is lost, or the session closed. What is registered here can still post a callback.</summary>
    public CancellationToken Ended => _ended.Token;

    /// <summary>The program has closed the session, so the handles that were opened through it go.</summary>
    public CancellationToken Closed => _closed.Token;

    /// <summary>Blocks the program's thread for a call, which the timeout or the session's end cancels.</summary>
    /// <param name="awaited">What a timeout names, if the call waits for more than the node and quorum.</param>
    public T Wait<T>(Func<CancellationToken, Task<T>> call, TimeSpan timeout, string? awaited = null)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(Ended);
        limit.CancelAfter(timeout);
        try
        {
            Ended.ThrowIfCancellationRequested();
            return call(limit.Token).GetAwaiter().GetResult();
        }
        catch (OperationCanceledException) when (limit.IsCancellationRequested)
        {
            awaited ??= _lacksQuorum ? "quorum; see 'ocf status'" : $"an answer from {_socket}";
            throw Ended.IsCancellationRequested
                ? EndedFault()
                : new TimeoutException($"timed out after {timeout.TotalMilliseconds} ms waiting for {awaited}");
        }
    }

    /// <summary>While the session closes: lets a release reach the node before the program can exit.</summary>
    public void DelayClose(Task release)
    {
        if (Closed.IsCancellationRequested) _closing.Add(release);
    }

    public void Dispose()
    {
        Mailbox.Dispose();
        _closed.Cancel();
        _ended.Cancel();
        Task.WaitAny([Task.WhenAll(_closing)], CloseTimeout);
    }

    public ErrnoException EndedFault() => Closed.IsCancellationRequested
        ? new(Errno.EBADF, "the session was closed")
        : new(Errno.ENOTCONN, $"{_socket}: the node has ended or is frozen; close this session and open another");

    private CorosyncStack ConnectToCorosync()
    {
        var corosync = new CorosyncStack();
        corosync.Start(Ended);
        Wait(corosync.AwaitConnectedAsync, ConnectTimeout);
        Closed.Register(() => DelayClose(corosync.Ended));
        _ = EndAfterAsync(corosync.Ended);
        return corosync;
    }

    private async Task WatchNodeAsync(Connection connection)
    {
        using (connection)
        {
            await LastingConnection.WatchAsync(connection, Ended);
            while (await connection.ReadAnyAsync(Ended) is { } told)
                if (told.Answer is MembershipTold view)
                    _lacksQuorum = !view.IsQuorate;
        }
    }

    private async Task EndAfterAsync(Task loss)
    {
        await loss.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _ended.CancelAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Mailbox.Fail(EndedFault());
    }
}
