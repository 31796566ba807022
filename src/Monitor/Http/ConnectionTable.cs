using Microsoft.AspNetCore.Connections;

namespace Ocf.Monitor;

/// <summary>
/// Limits the connections by closing the one that has been idle longest. Kestrel's own limit refuses the newest, so
/// silent connections would lock out the health checks, and a load balancer would drop a healthy service.
/// </summary>
internal sealed class ConnectionTable
{
    private readonly Lock _gate = new();

    // The open connections, with the one that has been idle longest first.
    private readonly List<ConnectionContext> _open = [];
    private readonly HashSet<string> _busyIds = [];

    public async Task AdmitAsync(ConnectionContext connection, ConnectionDelegate serve)
    {
        ConnectionContext? evicted = null;
        lock (_gate)
        {
            _open.Add(connection);
            if (_open.Count > HttpLimits.Connections)
            {
                evicted = _open.First(each => !_busyIds.Contains(each.ConnectionId));
                _open.Remove(evicted);
            }
        }

        try
        {
            evicted?.Abort();
            await serve(connection);
        }
        finally
        {
            lock (_gate) _open.Remove(connection);
        }
    }

    /// <summary>Handles a request, and protects its connection from eviction meanwhile.</summary>
    public async Task HoldAsync(HttpContext context, RequestDelegate handle)
    {
        var id = context.Connection.Id;
        lock (_gate) _busyIds.Add(id);
        try
        {
            await handle(context);
        }
        finally
        {
            lock (_gate)
            {
                _busyIds.Remove(id);
                if (_open.Find(each => each.ConnectionId == id) is { } used)
                {
                    // Move it to the end, so that it is evicted last.
                    _open.Remove(used);
                    _open.Add(used);
                }
            }
        }
    }
}
