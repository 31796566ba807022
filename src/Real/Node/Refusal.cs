using System.Net.Sockets;
using System.Text.Json;
using Ocf.Hosting;
using Ocf.Plugins;

namespace Ocf.Real;

/// <summary>
/// Tells a client for which the node has no room why it is refused, in answer to its first request. If the connection
/// were just closed, the client would think that the node had died.
/// </summary>
internal static class Refusal
{
    /// <summary>The number that clients normally give their first call.</summary>
    private const ulong FirstCall = 1;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    /// <summary>Sends the refusal and closes the connection.</summary>
    public static async Task SendAsync(Socket client, string why)
    {
        using var timeout = new CancellationTokenSource(Timeout);
        try
        {
            await using var stream = new NetworkStream(client);
            var header = new byte[ClientFrames.HeaderLength];
            await stream.ReadExactlyAsync(header, timeout.Token).ConfigureAwait(false);
            // A binary frame begins with a zero byte of its length, and a JSON line never does.
            byte[] answer;
            if (header[0] == 0)
            {
                var call = await ReadCallNumberAsync(stream, header, timeout.Token).ConfigureAwait(false);
                answer = ClientFrames.Encode(
                    new ClientTold(call, ClientStatus.TryAgain, why, Standing: default, IsLast: true));
            }
            else
            {
                var json = JsonSerializer.SerializeToUtf8Bytes(new(why), ControlJson.Default.ControlAnswer);
                answer = [.. json, (byte)'\n'];
            }

            await stream.WriteAsync(answer, timeout.Token).ConfigureAwait(false);
        }
        catch (Exception fault) when (fault is IOException or SocketException or OperationCanceledException)
        {
            // The client has disconnected, or sent no request.
        }
        finally
        {
            client.Dispose();
        }
    }

    /// <summary>
    /// Returns the call number of the first request, or <see cref="FirstCall"/> if it is too long or unreadable.
    /// </summary>
    private static async Task<ulong> ReadCallNumberAsync(Stream stream, byte[] header, CancellationToken stop)
    {
        if (ClientFrames.LengthOf(header, ClientFrames.MaxAsk) is not { } length) return FirstCall;
        var frame = new byte[length];
        await stream.ReadExactlyAsync(frame, stop).ConfigureAwait(false);
        return ClientFrames.TryDecode<ClientAsk>(frame, Composition.Codec, out var ask) ? ask.Call : FirstCall;
    }
}
