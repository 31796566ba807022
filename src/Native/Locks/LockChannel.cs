using Ocf.Client;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Native;

/// <summary>
/// The connection to the node that one lockspace handle of the C API uses. Unlike <see cref="LockConnection"/>, it
/// numbers and queues a request without waiting. A C call can therefore send while it holds the monitor of
/// <paramref name="gate"/>. The answers are handled under that monitor too, so both can safely update a lock's state.
/// </summary>
internal sealed class LockChannel(Connection connection, object gate) : IDisposable
{
    private readonly Dictionary<ulong, Action<ClientTold>> _listeners = [];
    private Task _lastWrite = Task.CompletedTask;
    private ulong _lastCall;

    /// <summary>
    /// Sends a request and returns the number of the call. The listener gets each answer under the monitor.
    /// </summary>
    public ulong SendRequest(ClientRequest request, Action<ClientTold>? listener = null)
    {
        _lastCall++;
        EnqueueWrite(new ClientAsk(_lastCall, request));
        if (listener is not null) _listeners[_lastCall] = listener;
        return _lastCall;
    }

    /// <summary>Ends a call, and asks the node to treat it as if the client had died.</summary>
    public void Abandon(ulong call)
    {
        if (_listeners.Remove(call)) EnqueueWrite(new ClientAsk(call, HasFailed: true));
    }

    /// <summary>Passes answers to their listeners until the connection ends.</summary>
    public async Task ListenAsync()
    {
        while (await connection.ReadAnyAsync(default).ConfigureAwait(false) is { } response)
        {
            lock (gate)
            {
                if (!_listeners.TryGetValue(response.Call, out var listener)) continue;
                if (response.IsLast) _listeners.Remove(response.Call);
                listener(response);
            }
        }
    }

    public void Dispose() => connection.Dispose();

    /// <summary>Chains the write after the previous one, so that requests reach the node in order.</summary>
    private void EnqueueWrite(ClientAsk message)
    {
        _lastWrite = WriteAsync(_lastWrite, ClientFrames.Encode(message));
    }

    private async Task WriteAsync(Task previous, byte[] frame)
    {
        await previous.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await connection.SendAsync([frame]).ConfigureAwait(false);
    }
}
