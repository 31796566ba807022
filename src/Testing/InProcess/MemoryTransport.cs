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
    private TaskCompletionSource? _arrival;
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
    public int Unread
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

    public void MakeRoom(int bytes) => ObjectDisposedException.ThrowIf(IsDisposed, this);

    public bool Poll(int microseconds)
    {
        ObjectDisposedException.ThrowIf(IsDisposed, this);
        // A negative timeout waits forever, and one below a millisecond does not wait.
        if (microseconds < 0) Arrival()?.Wait(Timeout.Infinite);
        else if (microseconds >= 1000) Arrival()?.Wait(microseconds / 1000);
        lock (_gate) return IsReadable;
    }

    public bool TryWatch(Action? onReadable)
    {
        lock (_gate)
        {
            _onReadable = onReadable;
            if (IsReadable) Wake();
            return true;
        }
    }

    public async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellation)
    {
        ObjectDisposedException.ThrowIf(IsDisposed, this);
        cancellation.ThrowIfCancellationRequested();
        if (Arrival() is { } arrival) await arrival.WaitAsync(cancellation).ConfigureAwait(false);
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
            const int header = ClientFrames.HeaderLength;
            if (_incoming.Count < header) return null;
            // If the request is too long, discard the input and return an empty frame, which the node cannot decode.
            if (ClientFrames.LengthOf([.. _incoming[..header]], ClientFrames.MaxAsk) is not { } length)
            {
                _incoming.Clear();
                return [];
            }

            if (_incoming.Count < header + length) return null;
            byte[] frame = [.. _incoming[header..(header + length)]];
            _incoming.RemoveRange(0, header + length);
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
            _peer.Wake();
            return true;
        }
    }

    public void Break()
    {
        ObjectDisposedException.ThrowIf(IsDisposed, this);
        End(disposes: false);
    }

    public void Dispose() => End(disposes: true);

    private void End(bool disposes)
    {
        lock (_gate)
        {
            IsDisposed |= disposes;
            _isEnded = true;
            _peer._isEnded = true;
            Wake();
            _peer.Wake();
        }
    }

    /// <summary>Returns a task that completes when this end becomes readable, or null if it already is.</summary>
    private Task? Arrival()
    {
        lock (_gate)
        {
            if (IsReadable) return null;
            _arrival ??= new(TaskCreationOptions.RunContinuationsAsynchronously);
            return _arrival.Task;
        }
    }

    private void Wake()
    {
        var arrival = _arrival;
        var onReadable = _onReadable;
        _arrival = null;
        _onReadable = null;
        arrival?.SetResult();
        if (onReadable is not null) _ = Task.Run(onReadable);
    }
}
