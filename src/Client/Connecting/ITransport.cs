using System.Net.Sockets;

namespace Ocf.Client;

/// <summary>Connects to the node at a path.</summary>
/// <exception cref="NodeUnavailableException">No node listens there.</exception>
/// <exception cref="RequestRefusedException">The path is wrong, or this user may not connect.</exception>
internal delegate Task<ITransport> Dialer(string path, CancellationToken cancellation);

/// <summary>
/// The byte stream under a <see cref="Connection"/>: a socket, or memory if the node runs in this process. After
/// disposal every call throws an <see cref="ObjectDisposedException"/>, and a pending read ends as if the node had
/// closed the connection.
/// </summary>
internal interface ITransport : IDisposable
{
    /// <summary>
    /// The socket, or null if there is none. The node sees the connection end only when every process has closed it.
    /// </summary>
    SafeSocketHandle? Descriptor { get; }

    /// <summary>The process id of the node; zero if it is in another process namespace.</summary>
    int ReadProcessId();

    /// <summary>
    /// Sets the size of the kernel's send buffer, so that the node does not have to wait for the rest of the requests.
    /// </summary>
    void SetSendBufferSize(int bytes);

    /// <summary>
    /// Blocks until data or the end of the stream can be read. Returns false after the timeout, which may be infinite.
    /// </summary>
    bool Poll(int microseconds);

    /// <summary>
    /// Registers a callback that runs once on the thread pool when data or the end of the stream can be read, or the
    /// transport is disposed. It replaces the previous callback, which still runs if it is already scheduled. Null only
    /// removes the previous callback.
    /// </summary>
    /// <returns>False, and no exception, if it cannot watch.</returns>
    bool TryWatch(Action? onReadable);

    /// <summary>Reads at least one byte.</summary>
    /// <exception cref="IOException">The connection has ended.</exception>
    ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellation);

    /// <exception cref="IOException">The connection has ended.</exception>
    ValueTask WriteAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellation);

    /// <exception cref="SocketException">The connection has ended.</exception>
    Task WriteAsync(IList<ArraySegment<byte>> buffers);

    /// <summary>Ends both directions. What has been written can still be read.</summary>
    void Break();
}
