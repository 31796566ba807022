using System.Net.Sockets;
using System.Text.Json;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// Serves one connection to the control socket. The client uses either JSON lines or binary frames
/// (<see cref="ClientSession"/>). Line length is limited, and a client that does not read is disconnected, so no client
/// can make the node use unbounded memory.
/// </summary>
/// <param name="access">The rights of the client's user, or null if it has none.</param>
internal sealed class ControlSession(
    Socket client, PeerUser user, ClientAccess? access, ControlCommands commands, CancellationToken stopping)
{
    public const int MaxLine = 4096;

    /// <summary>The line limit for administrators, whose requests may contain a whole cluster file.</summary>
    private const int MaxAdministratorLine = 2 * StateLimits.Value;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    private readonly CancellationTokenSource _sessionEnd = new();
    private ProgramCalls? _calls;

    public PeerUser User => user;

    public ClientAccess? Access => access;

    /// <summary>Whether the client holds a lock or anything else that it would lose if it were disconnected.</summary>
    public bool IsHolding => _calls?.IsHolding == true;

    /// <summary>When the client last asked for something, in milliseconds of this machine's clock.</summary>
    public long LastRequestAt { get; private set; } = Environment.TickCount64;

    /// <summary>Whether the client is waiting for an answer, and so must not be evicted.</summary>
    public bool IsBusy { get; private set; }

    /// <summary>Serves the client until it disconnects or is evicted.</summary>
    public async Task ServeAsync()
    {
        try
        {
            await using var stopRegistration = stopping.Register(_sessionEnd.Cancel);
            await using var stream = new NetworkStream(client, ownsSocket: true);
            if (await UsesBinaryFramesAsync().ConfigureAwait(false))
            {
                await commands.ServeClientAsync(client, access, OnRequest, _sessionEnd.Token).ConfigureAwait(false);
                return;
            }

            var lines = new LineReader(stream, access >= ClientAccess.Administer ? MaxAdministratorLine : MaxLine);
            while (await ReadAsync(lines).ConfigureAwait(false) is { } line)
                await HandleAsync(stream, Parse(line)).ConfigureAwait(false);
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
        using var watched = commands.Watch(client, _sessionEnd.Token);
        var readable = watched.WhenReadableAsync().WaitAsync(Timeout);
        // The wait completes on the node's thread, which must not be used to serve JSON lines. So first wait without
        // throwing, and then await the completed task again to move to the thread pool and throw any exception.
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

    private async Task HandleAsync(Stream stream, ControlRequest? request)
    {
        OnRequest(calls: null);
        var needed = request?.Do is "status" or "watch" ? ClientAccess.Read : ClientAccess.Administer;
        var isAllowed = access >= needed; // False for a user without rights (null).
        if (!isAllowed)
        {
            await AnswerAsync(stream, new ControlAnswer(ProgramCalls.NotAllowed)).ConfigureAwait(false);
            return;
        }

        if (request?.Do == "watch")
        {
            // Send the status now and after every change, until the client disconnects.
            await foreach (var status in commands.WatchAsync(stopping).ConfigureAwait(false))
                await AnswerAsync(stream, new ControlAnswer(Status: status)).ConfigureAwait(false);
            return;
        }

        IsBusy = true;
        var answer = request is null
            ? new ControlAnswer("not a request: one JSON object a line, with 'do'")
            : await commands.ExecuteAsync(request, PeerAccess.Describe(client)).ConfigureAwait(false);
        await AnswerAsync(stream, answer).ConfigureAwait(false);
        IsBusy = false;
    }

    /// <summary>Returns null if the line is not a JSON object with a verb.</summary>
    private static ControlRequest? Parse(byte[] line)
    {
        try
        {
            var request = JsonSerializer.Deserialize(line, ControlJson.Default.ControlRequest);
            return request?.Do is null ? null : request;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private async Task<byte[]?> ReadAsync(LineReader lines)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        timeout.CancelAfter(Timeout);
        return await lines.ReadAsync(timeout.Token).ConfigureAwait(false);
    }

    private async Task AnswerAsync(Stream stream, ControlAnswer answer)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        timeout.CancelAfter(Timeout);
        var bytes = JsonSerializer.SerializeToUtf8Bytes(answer, ControlJson.Default.ControlAnswer);
        await stream.WriteAsync((byte[])[.. bytes, (byte)'\n'], timeout.Token).ConfigureAwait(false);
    }
}
