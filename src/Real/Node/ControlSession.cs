using System.Net.Sockets;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// Serves one connection to the control socket. The client uses either binary frames
/// (<see cref="ClientSession"/>) or the JSON lines of earlier releases (<see cref="JsonLineSession"/>).
/// </summary>
/// <param name="access">The rights of the client's user, or null if it has none.</param>
internal sealed class ControlSession(
    Socket client, PeerUser user, ClientAccess? access, RealNode node, ControlCommands commands,
    CancellationToken stopping)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    private readonly CancellationTokenSource _sessionEnd = new();
    // The open calls of a client that uses binary frames; null before its first request, and for JSON lines.
    private ProgramCalls? _calls;
    private JsonLineSession? _jsonLines;

    public PeerUser User => user;

    public ClientAccess? Access => access;

    /// <summary>Whether the client holds a lock or anything else that it would lose if it were disconnected.</summary>
    public bool IsHolding => _calls?.IsHolding == true;

    /// <summary>When the client last asked for something, in milliseconds of this machine's clock.</summary>
    public long LastRequestAt { get; private set; } = Environment.TickCount64;

    /// <summary>Whether the client is waiting for an answer, and so must not be evicted.</summary>
    public bool IsBusy => _jsonLines?.IsBusy == true;

    /// <summary>Serves the client until it disconnects or is evicted.</summary>
    public async Task ServeAsync()
    {
        try
        {
            await using var stopRegistration = stopping.Register(_sessionEnd.Cancel);
            await using var stream = new NetworkStream(client, ownsSocket: true);
            if (await UsesBinaryFramesAsync().ConfigureAwait(false))
            {
                await node.Clients.ServeAsync(client, access, OnRequest, _sessionEnd.Token).ConfigureAwait(false);
                return;
            }

            _jsonLines = new JsonLineSession(client, access, commands, () => OnRequest(calls: null), stopping);
            await _jsonLines.ServeAsync(stream).ConfigureAwait(false);
        }
        catch (Exception fault) when (
            fault is IOException or SocketException or OperationCanceledException or ObjectDisposedException
                or TimeoutException)
        {
            // The client disconnected, was evicted, was idle for too long, or sent too long a line.
        }
    }

    public void Disconnect()
    {
        client.Dispose();
        _ = _sessionEnd.CancelAsync();
    }

    /// <summary>
    /// Detects the protocol from the first byte: a frame's length begins with a zero byte, and a line of text never
    /// does.
    /// </summary>
    private async Task<bool> UsesBinaryFramesAsync()
    {
        using var watched = new WatchedSocket(node.Pump.Poller, client, _sessionEnd.Token);
        var readable = watched.WhenReadableAsync().WaitAsync(Timeout);
        // The wait completes on the node's thread, which must not be used to serve JSON lines. So await the task twice:
        // the first await only waits, and the second moves to the thread pool and throws any exception.
        await readable.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await readable.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        // A byte that is sent out of band makes the socket readable, and a blocking read would wait for ever.
        client.Blocking = false;
        var first = new byte[1];
        return client.Receive(first, SocketFlags.Peek) == 1 && first[0] == 0;
    }

    private void OnRequest(ProgramCalls? calls)
    {
        _calls = calls;
        LastRequestAt = Environment.TickCount64;
    }
}
