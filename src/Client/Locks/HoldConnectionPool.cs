using Ocf.Hosting;

namespace Ocf.Client;

/// <summary>
/// A pool of connections to the node, shared by the <see cref="Hold"/> objects of one <see cref="Cluster"/>, such as
/// election candidates and semaphore permits. The node limits the open calls on a connection, so the pool opens another
/// one when all are full.
/// </summary>
internal sealed class HoldConnectionPool(INodeLink link)
{
    // The number of calls that are reserved on each connection.
    private readonly Dictionary<LockConnection, int> _reservedCalls = [];
    private readonly SemaphoreSlim _connectLock = new(1);

    public INodeLink Link => link;

    /// <summary>Reserves room for one open call on a connection, until <see cref="Return"/>.</summary>
    public Task<LockConnection> ReserveAsync(CancellationToken cancellation) =>
        link.Node.RetryAsync(ReserveOrConnectAsync, link.Node.WaitLimit, cancellation);

    public void Return(LockConnection connection)
    {
        lock (_reservedCalls)
            if (_reservedCalls.TryGetValue(connection, out var calls))
                _reservedCalls[connection] = calls - 1;
    }

    private async Task<LockConnection> ReserveOrConnectAsync(CancellationToken cancellation)
    {
        await _connectLock.WaitAsync(cancellation).ConfigureAwait(false);
        try
        {
            if (TryReserve() is { } existing) return existing;
            var connection = new LockConnection(await link.Node.OpenSessionAsync(cancellation).ConfigureAwait(false));
            lock (_reservedCalls) _reservedCalls.Add(connection, 1);
            return connection;
        }
        finally
        {
            _connectLock.Release();
        }
    }

    /// <summary>Reserves a call on an open connection that has room. Returns null if there is none.</summary>
    private LockConnection? TryReserve()
    {
        lock (_reservedCalls)
            foreach (var (connection, calls) in _reservedCalls)
            {
                if (connection.IsClosed) _reservedCalls.Remove(connection);
            // TryKeepOpen fails for a closed connection, so one that was just removed is skipped too.
                if (calls == ProgramCalls.MaxOpen || !connection.TryKeepOpen()) continue;
                _reservedCalls[connection] = calls + 1;
                return connection;
            }

        return null;
    }
}
