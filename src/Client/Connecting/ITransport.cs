using System.Net.Sockets;

namespace Ocf.Client;

/// <summary>Connects to the node at a path.</summary>
/// <exception cref="NodeUnavailableException">No node listens there.</exception>
/// <exception cref="RequestRefusedException">The path is wrong, or this user may not connect.</exception>
internal delegate Task<ITransport> Dialer(string path, CancellationToken cancellation);

/// <summary>
/// The bytes under a <see cref="Connection"/>: a socket, or memory if the node runs in this process. After its
/// disposal each call throws an <see cref="ObjectDisposedException"/>, and a read that waits ends as if the node had.
/// </summary>
internal interface ITransport : IDisposable
{
    /// <summary>The node sees the end only when every process has closed it. Null without a socket.</summary>
    SafeSocketHandle? Descriptor { get; }

    /// <summary>The process id of the node; zero if it is in another process namespace.</summary>
    int ReadProcessId();

    /// <summary>Asks the kernel to take so many bytes of requests, so that the node need not wait for them.</summary>
    void MakeRoom(int bytes);

    /// <summary>Blocks until bytes or the end can be read. False after the timeout, which may be infinite.</summary>
    bool Poll(int microseconds);

    /// <summary>
    /// Has the pool call back once, when bytes or the end can be read or this is disposed. It replaces the callback
    /// before, which still comes if it is on its way. Null only withdraws that one.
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
