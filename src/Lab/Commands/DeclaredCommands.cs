using System.Net.Sockets;
using Ocf.Hosting;
using Ocf.Plugins;
using Ocf.Resources;

namespace Ocf.Lab;

/// <summary>Sends an operator's command to a lab node over the node's client socket, as <c>ocf</c> does.</summary>
internal static class DeclaredCommands
{
    // The call numbers of the two requests. Each request on a connection has its own number.
    private const ulong OrderCall = 1;
    private const ulong StatusCall = 2;

    private static readonly TimeSpan ConnectRetryDelay = TimeSpan.FromMilliseconds(10);

    /// <summary>
    /// Sends the command and returns its result, or null if no node listens on the socket. After a successful command
    /// it also reads the node's status, to report whether the command had its intended effect.
    /// </summary>
    /// <exception cref="IOException">The node ended before it answered.</exception>
    public static async Task<CommandResult?> SendAsync(string socket, OrderGiven order, CancellationToken cancellation)
    {
        await using var stream = await ConnectAsync(socket, cancellation).ConfigureAwait(false);
        if (stream is null) return null;
        var responses = await CallAsync(stream, new ClientAsk(OrderCall, order), cancellation).ConfigureAwait(false);
        if (responses[0].Answer is not OrderAnswered answer) return new(OperatorOutcome.Refused, responses[0].Why);
        var result = new CommandResult(answer.Outcome, answer.Why, answer.WasSoAlready);
        if (answer.Outcome != OperatorOutcome.Done || order.Action == OperatorAction.Leave) return result;

        // The shortfall describes how the status differs from the command's intent, such as a resource that cannot
        // start. A long status arrives in several parts.
        var getStatus = new ClientAsk(StatusCall, new GetStatus(IsDetailed: true, GetStatus.InteractiveTimeout));
        var parts = await CallAsync(stream, getStatus, cancellation).ConfigureAwait(false);
        if (parts[0].Answer is not StatusTold) return new(OperatorOutcome.Unknown, parts[0].Why);
        var status = StatusTold.Join([.. parts.Select(part => part.Answer).OfType<StatusTold>()]);
        return result with { Shortfall = status.ShortfallOf(order) };
    }

    /// <summary>Retries while the backlog of a busy node is full, because the kernel then refuses at once.</summary>
    private static async Task<NetworkStream?> ConnectAsync(string path, CancellationToken cancellation)
    {
        while (true)
        {
            var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
            try
            {
                await socket.ConnectAsync(new UnixDomainSocketEndPoint(path)).ConfigureAwait(false);
                return new NetworkStream(socket, ownsSocket: true);
            }
            catch (SocketException fault)
            {
                socket.Dispose();
                if (fault.SocketErrorCode != SocketError.WouldBlock) return null;
            }

            await Task.Delay(ConnectRetryDelay, cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>Sends a request, and returns all the responses to it.</summary>
    private static async Task<List<ClientTold>> CallAsync(Stream stream, ClientAsk ask, CancellationToken cancellation)
    {
        await stream.WriteAsync(ClientFrames.Encode(ask), cancellation).ConfigureAwait(false);
        var responses = new List<ClientTold>();
        while (responses is not [.., { IsLast: true }])
            responses.Add(await ReadAsync(stream, cancellation).ConfigureAwait(false));
        return responses;
    }

    private static async Task<ClientTold> ReadAsync(Stream stream, CancellationToken cancellation)
    {
        var header = new byte[ClientFrames.HeaderLength];
        await stream.ReadExactlyAsync(header, cancellation).ConfigureAwait(false);
        var length = ClientFrames.LengthOf(header, ClientFrames.MaxTold)
            ?? throw new IOException("the node sent a frame that is too long");
        var body = new byte[length];
        await stream.ReadExactlyAsync(body, cancellation).ConfigureAwait(false);
        return ClientFrames.TryDecode<ClientTold>(body, Composition.Codec, out var response)
            ? response
            : throw new IOException("the node sent bytes that are no answer");
    }
}
