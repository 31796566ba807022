using Ocf.Client;

namespace Ocf.Native;

/// <summary>
/// What <c>ocf_open</c> returns. Unlike a <see cref="Client.Cluster"/> it ends with its node, so that a C program gets
/// an error instead of a wait.
/// </summary>
internal sealed class Session : IDisposable
{
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(10);

    private readonly CancellationTokenSource _ended = new();
    private readonly CancellationTokenSource _closed = new();
    private readonly string _socket;

    public Session(string? socket)
    {
        _socket = socket ?? NodeSocket.Find();
        Cluster = new Cluster(_socket);
        try
        {
            _ = WatchNodeAsync(Wait(cancellation => Connection.OpenAsync(_socket, cancellation), ConnectTimeout));
        }
        catch
        {
            Mailbox.Dispose();
            throw;
        }
    }

    public Cluster Cluster { get; }

    public Mailbox Mailbox { get; } = new();

    /// <summary>The node is lost, or the session closed. What is registered here can still post a callback.</summary>
    public CancellationToken Ended => _ended.Token;

    /// <summary>The program has closed the session, so the handles that were opened through it go.</summary>
    public CancellationToken Closed => _closed.Token;

    /// <summary>Blocks the program's thread for a call, which is cancelled by the timeout or the session's end.</summary>
    public T Wait<T>(Func<CancellationToken, Task<T>> call, TimeSpan timeout)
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
            throw Ended.IsCancellationRequested
                ? EndedFault()
                : new TimeoutException($"{_socket}: no answer within {timeout.TotalMilliseconds} ms");
        }
    }

    public void Dispose()
    {
        Mailbox.Dispose();
        _closed.Cancel();
        _ended.Cancel();
    }

    private ErrnoException EndedFault() => Closed.IsCancellationRequested
        ? new(Errno.EBADF, "the session was closed")
        : new(Errno.ENOTCONN, $"{_socket}: the node has ended; close this session and open another");

    private async Task WatchNodeAsync(Connection idle)
    {
        using (idle) await ((Task)idle.ReadAnyAsync(Ended)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _ended.Cancel();
        Mailbox.Fail(EndedFault());
    }
}
