using System.Buffers;
using System.Net.Sockets;
using Ocf.Client;
using Ocf.Hosting;
using Ocf.Plugins;

namespace Ocf.Native;

/// <summary>
/// A connection to the node whose descriptor the client polls. The descriptor must be the socket itself, because
/// Pacemaker checks the credentials of its peer. The descriptor must also stay readable while answers that were already
/// read still wait for their callbacks. So the last byte of each read is only peeked at. This "held" byte stays in the
/// kernel until <see cref="Release"/>.
/// </summary>
internal sealed class PolledSocket : IDisposable
{
    private const int TimeoutMilliseconds = 30_000, MaxReadBytes = 256 << 10;

    private readonly Socket _socket = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
    private readonly ArrayBufferWriter<byte> _outgoing = new();

    // The receive buffer. The bytes from _begin to _end are read but not yet decoded.
    private byte[] _buffer = new byte[4096];
    private int _begin;
    private int _end;

    public PolledSocket(string path)
    {
        try
        {
            // Connect synchronously. After an asynchronous call, each answer would wake a thread of the .NET runtime.
            _socket.SendTimeout = TimeoutMilliseconds;
            _socket.Connect(new UnixDomainSocketEndPoint(path));
            _socket.Blocking = false;
        }
        catch (SocketException fault)
        {
            _socket.Dispose();
            var error = fault.SocketErrorCode == SocketError.AccessDenied ? CsError.Access : CsError.Library;
            throw new CsException(error, $"{path}: {fault.Message}");
        }
    }

    public int Fd => (int)_socket.Handle;

    /// <summary>
    /// Whether a byte is held in the kernel, so that the descriptor is readable even if nothing new has arrived.
    /// </summary>
    public bool IsHeld { get; private set; }

    public void Send(ClientAsk ask)
    {
        Span<byte> header = stackalloc byte[ClientFrames.HeaderLength];
        var content = ClientFrames.EncodeForNow(ask, header);
        _outgoing.ResetWrittenCount();
        _outgoing.Write(header);
        _outgoing.Write(content);
        var frame = _outgoing.WrittenSpan;
        while (!frame.IsEmpty)
        {
            var sent = _socket.Send(frame, SocketFlags.None, out var error);
            if (error == SocketError.Success)
            {
                frame = frame[sent..];
                continue;
            }

            if (error != SocketError.WouldBlock) throw ConnectionEndedError();
            var isWritable = Poll(TimeoutMilliseconds, SelectMode.SelectWrite);
            if (!isWritable) throw ConnectionEndedError();
        }
    }

    /// <summary>Reads into the buffer without waiting. Returns false if nothing new has arrived.</summary>
    public bool Fill()
    {
        MakeRoom();
        // A held byte is already in the buffer, and is peeked at again into the same position.
        var heldCount = IsHeld ? 1 : 0;
        var freeSpace = _buffer.AsSpan(_end - heldCount);
        var count = _socket.Receive(freeSpace, SocketFlags.Peek, out var error);
        if (error == SocketError.WouldBlock) return false;
        if (count <= 0) throw ConnectionEndedError();
        // While a byte is held, a read never reports the end of the stream. So if nothing new has arrived, send zero
        // bytes, which fails if the node has closed the connection.
        if (count == heldCount) _socket.Send(ReadOnlySpan<byte>.Empty, SocketFlags.None, out error);
        if (error is not (SocketError.Success or SocketError.WouldBlock)) throw ConnectionEndedError();
        // Consume everything that was peeked at, except for the last byte.
        var consumed = 0;
        while (consumed < count - 1) consumed += _socket.Receive(freeSpace[consumed..(count - 1)]);
        _end = _end + count - heldCount;
        IsHeld = true;
        return count > heldCount;
    }

    /// <summary>Decodes the next answer from the buffer. Returns null if no complete one is there.</summary>
    public ClientTold? DecodeNext()
    {
        var buffered = _buffer.AsSpan(_begin.._end);
        if (buffered.Length < ClientFrames.HeaderLength) return null;
        var contentLength = ClientFrames.LengthOf(buffered, ClientFrames.MaxTold) ?? throw ConnectionEndedError();
        var frameLength = ClientFrames.HeaderLength + contentLength;
        if (buffered.Length < frameLength) return null;
        _begin += frameLength;
        var content = buffered[ClientFrames.HeaderLength..frameLength];
        return ClientFrames.TryDecode<ClientTold>(content, Composition.Codec, out var response)
            ? response
            : throw ConnectionEndedError();
    }

    /// <summary>Consumes the held byte, so that the descriptor is readable only when new data arrives.</summary>
    public void Release()
    {
        if (IsHeld) _socket.Receive(stackalloc byte[1], SocketFlags.None, out _);
        IsHeld = false;
    }

    /// <summary>
    /// Waits until the socket is ready, and returns false on a timeout. May be called from any thread.
    /// </summary>
    public bool Poll(int milliseconds, SelectMode mode = SelectMode.SelectRead)
    {
        try
        {
            return _socket.Poll(TimeSpan.FromMilliseconds(milliseconds), mode);
        }
        catch (Exception closed) when (closed is ObjectDisposedException or SocketException)
        {
            // Report a closed socket as ready, so that the caller stops waiting.
            return true;
        }
    }

    /// <summary>Ends the connection, which leaves the descriptor open and readable.</summary>
    public void Shutdown() => _socket.Shutdown(SocketShutdown.Both);

    public void Dispose() => _socket.Dispose();

    private static NodeUnavailableException ConnectionEndedError() => new("the connection to the node has ended");

    /// <summary>
    /// Moves the undecoded bytes to index 1 of the buffer, and grows the buffer if it is full. Index 0 stays free so
    /// that <see cref="Fill"/> can read the held byte again, just before the new ones, even if nothing is undecoded.
    /// </summary>
    private void MakeRoom()
    {
        var isFull = _end == _buffer.Length;
        var isAlreadyCompact = _begin == 1;
        var mustGrow = isFull && (isAlreadyCompact || _buffer.Length < MaxReadBytes);
        var target = mustGrow ? new byte[2 * _buffer.Length] : _buffer;
        _buffer.AsSpan(_begin.._end).CopyTo(target.AsSpan(1));
        _buffer = target;
        _end = 1 + _end - _begin;
        _begin = 1;
    }
}
