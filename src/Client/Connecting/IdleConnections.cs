namespace Ocf.Client;

/// <summary>
/// Connections without an open call, kept for the next request: to connect costs client and node more than a change
/// does. They are closed soon, because a <see cref="Cluster"/> is never disposed and a node has room for few.
/// </summary>
internal sealed class IdleConnections(TimeProvider time)
{
    private const int Capacity = 64;

    private static readonly TimeSpan Lifetime = TimeSpan.FromMilliseconds(200);

    private readonly Stack<Connection> _idle = new();
    private bool _isTimerSet;

    /// <summary>Skips those that the node has closed: a change that was sent there would be in doubt.</summary>
    public Connection? Take()
    {
        while (Pop() is { } connection)
        {
            if (connection.IsQuiet) return connection;
            connection.Dispose();
        }

        return null;
    }

    /// <returns>False if there is no room, and the caller is to close it.</returns>
    public bool TryKeep(Connection connection)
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
