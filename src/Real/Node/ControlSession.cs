using System.Net.Sockets;
using System.Text.Json;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// One user of the control socket: a line of JSON in, a line of JSON out, or the frames of a client
/// (<see cref="ClientSession"/>). Lines are short, and a client that does not read is cut off, so no client can make
/// the node use memory without bound.
/// </summary>
/// <param name="access">What its user may do; null for nothing.</param>
internal sealed class ControlSession(
    Socket client, PeerUser user, ClientAccess? access, ControlCommands commands, CancellationToken stopping)
{
    public const int MaxLine = 4096;

    /// <summary>An administrator may ask about a whole cluster file.</summary>
    private const int MaxAdministratorLine = 2 * StateLimits.Value;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    private readonly CancellationTokenSource _ending = new();
    private ProgramCalls? _calls;

    public PeerUser User => user;

    public ClientAccess? Access => access;

    /// <summary>To send the client away would take a lock from it, or whatever else it holds.</summary>
    public bool IsHolding => _calls?.IsHolding == true;

    /// <summary>When the client last asked for something, in milliseconds of this machine's clock.</summary>
    public long LastAsked { get; private set; } = Environment.TickCount64;

    /// <summary>It has asked for something and has yet to be answered: no moment to send it away.</summary>
    public bool IsBusy { get; private set; }

    /// <summary>Talks with the client until it goes, or is sent away.</summary>
    public async Task ServeAsync()
    {
        try
        {
            await using var stops = stopping.Register(_ending.Cancel);
            await using var stream = new NetworkStream(client, ownsSocket: true);
            if (await TalksInFramesAsync().ConfigureAwait(false))
            {
                await commands.ServeClientAsync(client, access, OnAsked, _ending.Token).ConfigureAwait(false);
                return;
            }

            var lines = new LineReader(stream, access >= ClientAccess.Administer ? MaxAdministratorLine : MaxLine);
            while (await ReadAsync(lines).ConfigureAwait(false) is { } line)
                await HandleAsync(stream, Parse(line)).ConfigureAwait(false);
        }
        catch (Exception end) when (
            end is IOException or SocketException or OperationCanceledException or ObjectDisposedException
                or TimeoutException)
        {
            // The client went away, was sent away, said nothing for too long, or wrote an endless line.
        }
    }

    public void SendAway()
    {
        client.Dispose();
        _ = _ending.CancelAsync();
    }

    /// <summary>The length of a frame begins with a zero, and no line of text does.</summary>
    private async Task<bool> TalksInFramesAsync()
    {
        using var watched = commands.Watch(client, _ending.Token);
        var readable = watched.WhenReadableAsync().WaitAsync(Timeout);
        // Lines are no work for the node's thread.
        await readable.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await readable.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        // A byte that is sent out of band makes the socket readable, and a blocking read would wait for ever.
        client.Blocking = false;
        var first = new byte[1];
        return client.Receive(first, SocketFlags.Peek) == 1 && first[0] == 0;
    }

    private void OnAsked(ProgramCalls? calls) => (_calls, LastAsked) = (calls, Environment.TickCount64);

    private async Task HandleAsync(Stream stream, ControlRequest? request)
    {
        OnAsked(null);
        var needed = request?.Do is "status" or "watch" ? ClientAccess.Read : ClientAccess.Administer;
        if (!(access >= needed))
        {
            await AnswerAsync(stream, new ControlAnswer(ProgramCalls.NotAllowed)).ConfigureAwait(false);
            return;
        }

        if (request?.Do == "watch")
        {
            // A status now, and another whenever something changed, until the client goes.
            await foreach (var status in commands.WatchAsync(stopping).ConfigureAwait(false))
                await AnswerAsync(stream, new ControlAnswer(Status: status)).ConfigureAwait(false);
            return;
        }

        IsBusy = true;
        var answer = request is null
            ? new ControlAnswer("not a request: one JSON object a line, with 'do'")
            : await commands.DoAsync(request, PeerAccess.Describe(client)).ConfigureAwait(false);
        await AnswerAsync(stream, answer).ConfigureAwait(false);
        IsBusy = false;
    }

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
