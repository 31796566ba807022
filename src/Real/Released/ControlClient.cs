using System.Net.Sockets;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Ocf.Hosting;

namespace Ocf.Real;

/// <summary>Talks to a node of this machine through its control socket.</summary>
public sealed class ControlClient : IDisposable
{
    /// <summary>Where nodes put their sockets, each under its own name.</summary>
    public const string DefaultDirectory = ClientFrames.SocketFolder;

    private const int MaxAnswerBytes = 16 << 20;

    private static readonly TimeSpan ConnectRetryDelay = TimeSpan.FromMilliseconds(10);

    private readonly NetworkStream _stream;
    private readonly LineReader _lines;

    private ControlClient(Socket socket)
    {
        _stream = new NetworkStream(socket, ownsSocket: true);
        _lines = new LineReader(_stream, MaxAnswerBytes);
    }

    /// <summary>
    /// Returns the socket path of the named node, or else of the first node on this machine by name. Returns null if no
    /// node is named and there is no socket.
    /// </summary>
    public static string? Find(string? node = null)
    {
        if (node is not null) return Path.Combine(DefaultDirectory, node + ".sock");
        return Directory.Exists(DefaultDirectory)
            ? Directory.GetFiles(DefaultDirectory, "*.sock").Order(StringComparer.Ordinal).FirstOrDefault()
            : null;
    }

    /// <summary>
    /// Connects to a node, or returns null if none listens at the path. Retries while the node's backlog of new
    /// connections is full, as happens under load: the kernel then refuses at once although the node is healthy.
    /// </summary>
    public static async Task<ControlClient?> ConnectAsync(string path, CancellationToken cancellation)
    {
        while (true)
        {
            var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
            try
            {
                await socket.ConnectAsync(new UnixDomainSocketEndPoint(path), cancellation).ConfigureAwait(false);
                return new ControlClient(socket);
            }
            catch (SocketException fault)
            {
                socket.Dispose();
                if (fault.SocketErrorCode != SocketError.WouldBlock) return null;
            }
            catch (OperationCanceledException)
            {
                socket.Dispose();
                throw;
            }

            await Task.Delay(ConnectRetryDelay, cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Sends a request that the node answers immediately, and blocks for the answer. Starting threads for asynchronous
    /// I/O would take longer than the answer does.
    /// </summary>
    /// <returns>Null if no node listens there.</returns>
    public static ControlAnswer? Ask(string path, ControlRequest question, TimeSpan patience)
    {
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        var timeoutMs = (int)patience.TotalMilliseconds;
        socket.ReceiveTimeout = timeoutMs;
        socket.SendTimeout = timeoutMs;
        try
        {
            socket.Connect(new UnixDomainSocketEndPoint(path));
        }
        catch (SocketException fault) when (fault.SocketErrorCode != SocketError.WouldBlock)
        {
            return null;
        }

        using var stream = new NetworkStream(socket);
        stream.Write(ToJsonLine(question));
        // Closing our side makes the node close the connection after its answer.
        socket.Shutdown(SocketShutdown.Send);
        return JsonSerializer.Deserialize(stream, ControlJson.Default.ControlAnswer);
    }

    public async Task<ControlAnswer> AskAsync(ControlRequest request, CancellationToken cancellation = default)
    {
        await WriteAsync(request, cancellation).ConfigureAwait(false);
        return await ReadAsync(cancellation).ConfigureAwait(false)
            ?? throw new IOException("the node closed the connection without an answer");
    }

    /// <summary>The node's status now, and again whenever it changes. Ends when the node does.</summary>
    public async IAsyncEnumerable<NodeStatus> WatchAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        await WriteAsync(new ControlRequest("watch"), cancellation).ConfigureAwait(false);
        while (await ReadAsync(cancellation).ConfigureAwait(false) is { } answer)
            if (answer.Status is { } status)
                yield return status;
    }

    public void Dispose() => _stream.Dispose();

    private static byte[] ToJsonLine(ControlRequest request) =>
        [.. JsonSerializer.SerializeToUtf8Bytes(request, ControlJson.Default.ControlRequest), (byte)'\n'];

    private async Task WriteAsync(ControlRequest request, CancellationToken cancellation) =>
        await _stream.WriteAsync(ToJsonLine(request), cancellation).ConfigureAwait(false);

    private async Task<ControlAnswer?> ReadAsync(CancellationToken cancellation)
    {
        var line = await _lines.ReadAsync(cancellation).ConfigureAwait(false);
        return line is null ? null : JsonSerializer.Deserialize(line, ControlJson.Default.ControlAnswer);
    }
}
