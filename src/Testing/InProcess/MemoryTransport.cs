using System.Net.Sockets;
using Ocf.Client;
using Ocf.Hosting;

namespace Ocf.Testing;

/// <summary>
/// One end of an in-memory connection between a client and a simulated node. It fails as a Unix socket does, but a
/// write never waits.
/// </summary>
internal sealed class MemoryTransport : ITransport
{
    private readonly object _gate;
    private readonly MemoryTransport _peer;
    private readonly List<byte> _incoming = [];
    private TaskCompletionSource? _becameReadable;
    private Action? _onReadable;
    private bool _isEnded;

    /// <summary>Creates a connection. Its other end is <see cref="Peer"/>.</summary>
    public MemoryTransport()
    {
        _gate = new object();
        _peer = new MemoryTransport(this);
    }

    private MemoryTransport(MemoryTransport peer)
    {
        _gate = peer._gate;
        _peer = peer;
    }

    public MemoryTransport Peer => _peer;

    public bool IsDisposed { get; private set; }

    public SafeSocketHandle? Descriptor => null;

    /// <summary>How many bytes wait to be read at this end.</summary>
    public int UnreadBytes
    {
        get
        {
            lock (_gate) return _incoming.Count;
        }
    }

    public bool HasEnded
    {
        get
        {
            lock (_gate) return _isEnded;
        }
    }

    private bool IsReadable => _incoming.Count > 0 || _isEnded;

    public int ReadProcessId() => 0;

    public void SetSendBufferSize(int bytes) => ObjectDisposedException.ThrowIf(IsDisposed, this);

    public bool Poll(int microseconds)
    {
        ObjectDisposedException.ThrowIf(IsDisposed, this);
        // A negative timeout waits forever, and one below a millisecond does not wait.
        if (microseconds < 0) GetReadableTask()?.Wait(Timeout.Infinite);
        else if (microseconds >= 1000) GetReadableTask()?.Wait(microseconds / 1000);
        lock (_gate) return IsReadable;
    }

    public bool TryWatch(Action? onReadable)
    {
        lock (_gate)
        {
            _onReadable = onReadable;
            if (IsReadable) NotifyReaders();
            return true;
        }
    }

    public async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellation)
    {
        ObjectDisposedException.ThrowIf(IsDisposed, this);
        cancellation.ThrowIfCancellationRequested();
        if (GetReadableTask() is { } becameReadable) await becameReadable.WaitAsync(cancellation).ConfigureAwait(false);
        lock (_gate)
        {
            if (IsDisposed || _incoming.Count == 0) throw new EndOfStreamException();
            var count = Math.Min(buffer.Length, _incoming.Count);
            _incoming[..count].CopyTo(buffer.Span);
            _incoming.RemoveRange(0, count);
            return count;
        }
    }

    /// <summary>Returns the next request without its header, or null if it has not arrived completely.</summary>
    public byte[]? TryReadFrame()
    {
        lock (_gate)
        {
            const int headerLength = ClientFrames.HeaderLength;
            if (_incoming.Count < headerLength) return null;
            // If the request is too long, discard the input and return an empty frame, which the node cannot decode.
            if (ClientFrames.LengthOf([.. _incoming[..headerLength]], ClientFrames.MaxAsk) is not { } length)
            {
                _incoming.Clear();
                return [];
            }

            if (_incoming.Count < headerLength + length) return null;
            byte[] frame = [.. _incoming[headerLength..(headerLength + length)]];
            _incoming.RemoveRange(0, headerLength + length);
            return frame;
        }
    }

    /// <exception cref="IOException">The connection ended before that many bytes arrived.</exception>
    public async ValueTask<byte[]> ReadExactlyAsync(int length)
    {
        var bytes = new byte[length];
        for (var read = 0; read < length;)
            read += await ReadAsync(bytes.AsMemory(read), cancellation: default).ConfigureAwait(false);
        return bytes;
    }

    public ValueTask WriteAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellation)
    {
        if (cancellation.IsCancellationRequested) return ValueTask.FromCanceled(cancellation);
        if (TryWrite(bytes.Span)) return ValueTask.CompletedTask;
        return ValueTask.FromException(new IOException("the connection has ended"));
    }

    public Task WriteAsync(IList<ArraySegment<byte>> buffers) => TryWrite([.. buffers.SelectMany(buffer => buffer)])
        ? Task.CompletedTask
        : Task.FromException(new SocketException((int)SocketError.Shutdown));

    /// <returns>False if the connection has ended.</returns>
    public bool TryWrite(ReadOnlySpan<byte> bytes)
    {
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(IsDisposed, this);
            if (_isEnded) return false;
            _peer._incoming.AddRange(bytes);
            _peer.NotifyReaders();
            return true;
        }
    }

    public void Break()
    {
        ObjectDisposedException.ThrowIf(IsDisposed, this);
        EndConnection(disposes: false);
    }

    public void Dispose() => EndConnection(disposes: true);

    private void EndConnection(bool disposes)
    {
        lock (_gate)
        {
            IsDisposed |= disposes;
            _isEnded = true;
            _peer._isEnded = true;
            NotifyReaders();
            _peer.NotifyReaders();
        }
    }

    /// <summary>Returns a task that completes when this end becomes readable, or null if it already is.</summary>
    private Task? GetReadableTask()
    {
        lock (_gate)
        {
            if (IsReadable) return null;
            _becameReadable ??= new(TaskCreationOptions.RunContinuationsAsynchronously);
            return _becameReadable.Task;
        }
    }

    private void NotifyReaders()
    {
        var becameReadable = _becameReadable;
        var onReadable = _onReadable;
        _becameReadable = null;
        _onReadable = null;
        becameReadable?.SetResult();
        if (onReadable is not null) _ = Task.Run(onReadable);
    }
}
