using System.Net.Sockets;
using System.Text.Json;
using Ocf.Hosting;
using Ocf.Plugins;

namespace Ocf.Real;

/// <summary>
/// Tells a client for which the node has no room why, as the answer to its first request. A connection that just ended
/// would look like a node that has died.
/// </summary>
internal static class Refusal
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    /// <summary>Closes the connection.</summary>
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
                    default, true))
                : [.. JsonSerializer.SerializeToUtf8Bytes(new(why), ControlJson.Default.ControlAnswer), (byte)'\n'];
            await stream.WriteAsync(answer, limit.Token).ConfigureAwait(false);
        }
        catch (Exception end) when (end is IOException or SocketException or OperationCanceledException)
        {
            // It has gone, or asks nothing.
        }
        finally
        {
            client.Dispose();
        }
    }

    /// <summary>A request that is too long or unreadable is taken for the usual first call.</summary>
    private static async Task<ulong> ReadCallAsync(Stream stream, byte[] header, CancellationToken stop)
    {
        if (ClientFrames.LengthOf(header, ClientFrames.MaxAsk) is not { } length) return 1;
        var frame = new byte[length];
        await stream.ReadExactlyAsync(frame, stop).ConfigureAwait(false);
        return ClientFrames.TryDecode<ClientAsk>(frame, Composition.Codec, out var ask) ? ask.Call : 1;
    }
}
