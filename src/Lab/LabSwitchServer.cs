using System.Net.Sockets;
using System.Text;
using Ocf.Kernel;
using Ocf.Real;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>
/// Serves the lab's power switches on a socket that only the lab's fence agent knows. A switch reports success only
/// after the node is really off, unless the scenario makes it lie.
/// </summary>
internal sealed class LabSwitchServer : IDisposable
{
    private readonly Socket _listener;
    private readonly Func<SwitchRequest, CancellationToken, Task<int>> _handler;

    /// <param name="handler">
    /// Carries out a request and returns the fence agent's exit code. Is cancelled when the agent dies, because a node
    /// that loses power while its agent is still talking to the device has not fenced its target.
    /// </param>
    public LabSwitchServer(string path, Func<SwitchRequest, CancellationToken, Task<int>> handler)
    {
        _handler = handler;
        _listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        _listener.Bind(new UnixDomainSocketEndPoint(path));
        _listener.Listen(64);
        _ = Task.Run(AcceptAsync);
    }

    public void Dispose() => _listener.Dispose();

    private async Task AcceptAsync()
    {
        try
        {
            while (true)
            {
                var client = await _listener.AcceptAsync().ConfigureAwait(false);
                _ = Task.Run(() => ServeAsync(client));
            }
        }
        catch (Exception end) when (end is SocketException or ObjectDisposedException)
        {
            // The lab is shutting down.
        }
    }

    private async Task ServeAsync(Socket client)
    {
        try
        {
            await using var stream = new NetworkStream(client, ownsSocket: true);
            var lines = new LineReader(stream, maxLine: 1024);
            if (await lines.ReadAsync(CancellationToken.None).ConfigureAwait(false) is not { } line) return;
            if (Encoding.UTF8.GetString(line).Split(' ') is not [var action, var device, var by, var plug]) return;
            using var agentDisconnected = new CancellationTokenSource();
            _ = CancelOnDisconnectAsync(lines, agentDisconnected);
            var code = await _handler(new SwitchRequest(action, device, by, plug), agentDisconnected.Token)
                .ConfigureAwait(false);
            await stream.WriteAsync(Encoding.ASCII.GetBytes($"{code}\n")).ConfigureAwait(false);
        }
        catch (Exception end) when (end is IOException or OperationCanceledException)
        {
            // The agent was killed, because it timed out or its node went down.
        }
    }

    /// <summary>Cancels the request when the agent disconnects, which ends the read.</summary>
    private static async Task CancelOnDisconnectAsync(LineReader lines, CancellationTokenSource agentDisconnected)
    {
        try
        {
            await lines.ReadAsync(CancellationToken.None).ConfigureAwait(false);
            await agentDisconnected.CancelAsync().ConfigureAwait(false);
        }
        catch (Exception end) when (end is IOException or ObjectDisposedException)
        {
            // The request completed before the agent disconnected.
        }
    }
}

/// <summary>A request from the lab's fence agent to a power switch.</summary>
/// <param name="By">The node on which the fence agent ran.</param>
/// <param name="Plug">The target node.</param>
internal sealed record SwitchRequest(string Action, string Device, string By, string Plug);
