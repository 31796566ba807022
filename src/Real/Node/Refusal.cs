using System.Net.Sockets;
using System.Text.Json;
using Ocf.Hosting;
using Ocf.Plugins;

namespace Ocf.Real;

/// <summary>
/// Answers the first request of a client for which the node has no room with the reason. If the connection were just
/// closed, the client would think that the node had died.
/// </summary>
internal static class Refusal
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    /// <summary>Sends the refusal and closes the connection.</summary>
    public static async Task SendAsync(Socket client, string why)
    {
        using var limit = new CancellationTokenSource(Timeout);
        try
        {
            await using var stream = new NetworkStream(client);
            var header = new byte[ClientFrames.HeaderLength];
            await stream.ReadExactlyAsync(header, limit.Token).ConfigureAwait(false);
            // The length of a frame begins with a zero, and no line of text does.
            byte[] answer = header[0] == 0
                ? ClientFrames.Encode(new ClientTold(
                    await ReadCallAsync(stream, header, limit.Token).ConfigureAwait(false), ClientStatus.TryAgain, why,
                    Standing: default, IsLast: true))
                : [.. JsonSerializer.SerializeToUtf8Bytes(new(why), ControlJson.Default.ControlAnswer), (byte)'\n'];
            await stream.WriteAsync(answer, limit.Token).ConfigureAwait(false);
        }
        catch (Exception end) when (end is IOException or SocketException or OperationCanceledException)
        {
            // The client has disconnected, or sent no request.
        }
        finally
        {
            client.Dispose();
        }
    }

    /// <summary>
    /// Returns the call number of the first request. If the request is too long or unreadable, assumes the usual 1.
    /// </summary>
    private static async Task<ulong> ReadCallAsync(Stream stream, byte[] header, CancellationToken stop)
    {
        if (ClientFrames.LengthOf(header, ClientFrames.MaxAsk) is not { } length) return 1;
        var frame = new byte[length];
        await stream.ReadExactlyAsync(frame, stop).ConfigureAwait(false);
        return ClientFrames.TryDecode<ClientAsk>(frame, Composition.Codec, out var ask) ? ask.Call : 1;
    }
}
