using System.Net.Sockets;
using System.Text.Json;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// Serves a client that sends one JSON request per line, as the command lines of earlier releases do. Line length is
/// limited, and a client that does not read is disconnected, so no client can make the node use unbounded memory.
/// </summary>
/// <remarks>
/// This folder keeps the JSON line protocol working. <c>ControlCommands</c> translates each JSON request into a request
/// of the current protocol, and <c>ControlClient</c> is the client side.
/// </remarks>
/// <param name="access">The rights of the client's user, or null if it has none.</param>
/// <param name="onRequest">Called for each line that the client sends.</param>
internal sealed class JsonLineSession(
    Socket client, ClientAccess? access, ControlCommands commands, Action onRequest, CancellationToken stopping)
{
    public const int MaxLine = 4096;

    /// <summary>The line limit for administrators, whose requests may contain a whole cluster file.</summary>
    private const int MaxAdministratorLine = 2 * StateLimits.Value;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    /// <summary>Whether the client is waiting for an answer.</summary>
    public bool IsBusy { get; private set; }

    public async Task ServeAsync(Stream stream)
    {
        var lines = new LineReader(stream, access >= ClientAccess.Administer ? MaxAdministratorLine : MaxLine);
        while (await ReadAsync(lines).ConfigureAwait(false) is { } line)
            await HandleAsync(stream, Parse(line)).ConfigureAwait(false);
    }

    private async Task HandleAsync(Stream stream, ControlRequest? request)
    {
        onRequest();
        // The field Do holds the verb of the request.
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
