using System.Net.Sockets;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Ocf.Real;

/// <summary>
/// The socket by which an arbiter is administered, with one line of JSON each way. It lies in the data directory, which
/// only root and the arbiter's user can enter.
/// </summary>
internal static class ArbiterControl
{
    private const int MaxClients = 8;
    private const int MaxRequestBytes = 4096;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);

    /// <summary>
    /// Creates the socket. The caller has locked the directory, so an existing socket was left by a dead arbiter.
    /// </summary>
    public static UnixListener Listen(string directory, NodeLog log) =>
        new($"{GetEndPoint(directory)}") { Warn = why => log.Warning("admin", why) };

    /// <summary>Answers requests until it is cancelled, for up to <see cref="MaxClients"/> clients at once.</summary>
    public static Task ServeAsync(
        UnixListener listener, Func<AdminRequest, Task<AdminAnswer>> handleRequest, CancellationToken stop)
    {
        var workers = Enumerable.Range(0, MaxClients).Select(_ => AcceptClientsAsync(listener, handleRequest, stop));

        // A worker ends only by cancellation or an unexpected exception, which the first one to end passes on.
        return Task.WhenAny(workers).Unwrap();
    }

    private static async Task AcceptClientsAsync(
        UnixListener listener, Func<AdminRequest, Task<AdminAnswer>> handleRequest, CancellationToken stop)
    {
        const int retryDelayMilliseconds = 100;
        while (true)
        {
            try
            {
                var client = await listener.AcceptAsync(stop).ConfigureAwait(false);
                await AnswerAsync(client, handleRequest).ConfigureAwait(false);
            }
            catch (Exception fault) when (fault is JsonException || ArbiterConnection.IsConnectionError(fault))
            {
                // The client learns of the failure when its connection closes.
                await Task.Delay(retryDelayMilliseconds, stop).ConfigureAwait(false);
            }
        }
    }

    /// <summary>Sends a request to the arbiter that runs in that directory, and returns its answer.</summary>
    /// <returns>Null if the arbiter has ended or hangs, so that the outcome is unknown.</returns>
    /// <exception cref="SocketException">No arbiter runs there, or this user may not reach it.</exception>
    public static async Task<AdminAnswer?> SendRequestAsync(string directory, AdminRequest request)
    {
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await socket.ConnectAsync(GetEndPoint(directory)).ConfigureAwait(false);
        using var stream = new NetworkStream(socket);
        using var deadline = new CancellationTokenSource(Timeout);
        try
        {
            byte[] line = [.. JsonSerializer.SerializeToUtf8Bytes(request, AdminJson.Default.AdminRequest), (byte)'\n'];
            await stream.WriteAsync(line, deadline.Token).ConfigureAwait(false);
            return await JsonSerializer.DeserializeAsync(stream, AdminJson.Default.AdminAnswer, deadline.Token)
                .ConfigureAwait(false);
        }
        catch (Exception fault) when (fault is JsonException or IOException or OperationCanceledException)
        {
            return null;
        }
    }

    private static async Task AnswerAsync(Socket client, Func<AdminRequest, Task<AdminAnswer>> handleRequest)
    {
        using var stream = new NetworkStream(client, ownsSocket: true);
        using var deadline = new CancellationTokenSource(Timeout);
        var line = await new LineReader(stream, MaxRequestBytes).ReadAsync(deadline.Token).ConfigureAwait(false);
        if (line is null) return;
        if (JsonSerializer.Deserialize(line, AdminJson.Default.AdminRequest) is not { } request) return;
        var answer = await handleRequest(request).ConfigureAwait(false);
        await JsonSerializer.SerializeAsync(stream, answer, AdminJson.Default.AdminAnswer, deadline.Token)
            .ConfigureAwait(false);
    }

    private static UnixDomainSocketEndPoint GetEndPoint(string directory)
    {
        try
        {
            return new UnixDomainSocketEndPoint(Path.Combine(directory, "control.sock"));
        }
        catch (ArgumentOutOfRangeException)
        {
            throw new ConfigurationFault($"{directory}: this path is too long for a socket; give a shorter --data");
        }
    }
}

/// <summary>An administrator's request to a running arbiter.</summary>
/// <param name="Verb">status, admit or remove.</param>
internal sealed record AdminRequest(string Verb, string Cluster = "", string Fingerprint = "", bool Force = false);

/// <summary>The arbiter's response to an <see cref="AdminRequest"/>.</summary>
/// <param name="Refusal">Why the request was refused; null if it was carried out.</param>
internal sealed record AdminAnswer(string? Refusal, ArbiterStatus Status);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, RespectNullableAnnotations = true)]
[JsonSerializable(typeof(AdminRequest))]
[JsonSerializable(typeof(AdminAnswer))]
internal sealed partial class AdminJson : JsonSerializerContext;
