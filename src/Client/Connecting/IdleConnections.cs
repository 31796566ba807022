namespace Ocf.Client;

/// <summary>
/// A pool of connections without an open call. It exists because connecting costs the client and the node more than a
/// write request does. Pooled connections are closed after a short time, because a <see cref="Cluster"/> is never
/// disposed and a node has room for only a few connections.
/// </summary>
internal sealed class IdleConnections(TimeProvider time)
{
    private const int Capacity = 64;

    private static readonly TimeSpan Lifetime = TimeSpan.FromMilliseconds(200);

    private readonly Stack<Connection> _idle = new();
    private bool _isTimerSet;

    /// <summary>
    /// Removes and returns a pooled connection, or null if there is none. Discards connections that the node has closed
    /// or that have unread data, because a write request sent on such a connection would have an unknown outcome.
    /// </summary>
    public Connection? Rent()
    {
        while (Pop() is { } connection)
        {
            if (connection.IsQuiet) return connection;
            connection.Dispose();
        }

        return null;
    }

    /// <summary>Adds a connection to the pool. Returns false if the pool is full; the caller must close it.</summary>
    public bool TryReturn(Connection connection)
    {
        lock (_idle)
        {
            if (_idle.Count == Capacity) return false;
            _idle.Push(connection);
            if (_isTimerSet) return true;
            _isTimerSet = true;
        }

        _ = CloseLaterAsync();
        return true;
    }

    private Connection? Pop()
    {
        lock (_idle) return _idle.TryPop(out var connection) ? connection : null;
    }

    private async Task CloseLaterAsync()
    {
        await Task.Delay(Lifetime, time).ConfigureAwait(false);
        lock (_idle)
        {
            while (_idle.TryPop(out var connection)) connection.Dispose();
            _isTimerSet = false;
        }
    }
}
