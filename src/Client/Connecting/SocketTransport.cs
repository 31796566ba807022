using System.Net.Sockets;
using System.Text;

namespace Ocf.Client;

/// <summary>The Unix socket of the node on this machine.</summary>
internal sealed class SocketTransport : ITransport
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(10);

    private readonly NetworkStream _stream;
    private readonly SocketWatch _watch;

    public SocketTransport(Socket socket)
    {
        _stream = new NetworkStream(socket, ownsSocket: true);
        _watch = new SocketWatch(socket.SafeHandle);
    }

    public SafeSocketHandle Descriptor => _stream.Socket.SafeHandle;

    /// <inheritdoc cref="Dialer"/>
    public static Task<ITransport> ConnectAsync(string path, CancellationToken cancellation) =>
        ConnectAsync(path, localEndPoint: null, cancellation);

    /// <summary>Connects to the node, optionally from a bound address that the node can read.</summary>
    public static async Task<ITransport> ConnectAsync(
        string path, UnixDomainSocketEndPoint? localEndPoint, CancellationToken cancellation)
    {
        // Report a bad path as a refusal. Callers would keep retrying if it were reported as an unavailable node.
        if (Encoding.UTF8.GetByteCount(path) is 0 or > Connection.MaxPathBytes)
            throw new RequestRefusedException(
                $"'{path}': the path of a socket has 1 to {Connection.MaxPathBytes} bytes; name the node's, or a link "
                + "to it");
        while (true)
        {
            var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
            try
            {
                if (localEndPoint is not null) socket.Bind(localEndPoint);
                await socket.ConnectAsync(new UnixDomainSocketEndPoint(path), cancellation).ConfigureAwait(false);
                return new SocketTransport(socket);
            }
            catch (SocketException fault)
            {
                socket.Dispose();
                if (fault.SocketErrorCode == SocketError.AccessDenied)
                    throw new RequestRefusedException(
                        $"{path}: this user may not; 'access' in the cluster file of the node says which groups may")
                    {
                        IsForbidden = true,
                    };
                if (fault.SocketErrorCode == SocketError.AddressNotAvailable)
                    throw new NodeUnavailableException($"{path}: no node answers there: the socket does not exist");
                // WouldBlock means that the backlog of a healthy node is full. Only that error is retried.
                if (fault.SocketErrorCode != SocketError.WouldBlock)
                    throw new NodeUnavailableException($"{path}: no node answers there: {fault.Message}");
            }
            catch (OperationCanceledException)
            {
                socket.Dispose();
                throw;
            }

            await Task.Delay(RetryDelay, cancellation).ConfigureAwait(false);
        }
    }

    public int ReadProcessId()
    {
        // SOL_SOCKET and SO_PEERCRED. The result is a struct ucred, whose first field is the process id.
        const int socketLevel = 1, peerCredentials = 17;
        Span<byte> credentials = stackalloc byte[12];
        _stream.Socket.GetRawSocketOption(socketLevel, peerCredentials, credentials);
        return BitConverter.ToInt32(credentials);
    }

    public void SetSendBufferSize(int bytes) => _stream.Socket.SendBufferSize = bytes;

    /// <summary>
    /// Waits until the socket is readable. Short waits bypass the runtime, which rounds timeouts down to milliseconds.
    /// </summary>
    public bool Poll(int microseconds) => microseconds is > 0 and < 1000
        ? _watch.Poll(microseconds)
        : _stream.Socket.Poll(microseconds, SelectMode.SelectRead);

    public bool TryWatch(Action? onReadable) => _watch.TrySet(onReadable);

    public ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellation) =>
        _stream.ReadAtLeastAsync(buffer, 1, throwOnEndOfStream: true, cancellation);

    public ValueTask WriteAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellation) =>
        _stream.WriteAsync(bytes, cancellation);

    public Task WriteAsync(IList<ArraySegment<byte>> buffers) => _stream.Socket.SendAsync(buffers);

    public void Break() => _stream.Socket.Shutdown(SocketShutdown.Both);

    public void Dispose()
    {
        _watch.Dispose();
        _stream.Dispose();
    }
}
