using System.Net.Sockets;
using Ocf.Hosting;

namespace Ocf.Real;

/// <summary>
/// Reads the length-prefixed frames that a client sends. Each read from the socket gets as many of the available bytes
/// as fit into the buffer.
/// </summary>
internal sealed class FrameReader(Socket socket, WatchedSocket watched, int maxLength)
{
    private const int InitialBufferBytes = 512;

    private byte[] _buffer = new byte[InitialBufferBytes];
    private int _begin;
    private int _end;

    /// <summary>Whether the client has announced a frame that is longer than the limit.</summary>
    public bool IsFrameTooLong { get; private set; }

    /// <summary>
    /// Returns the content of the next frame, which is valid until the next call. Returns null if the client has
    /// disconnected or the frame is too long.
    /// </summary>
    public async ValueTask<ReadOnlyMemory<byte>?> ReadAsync()
    {
        if (!await TryFillAsync(ClientFrames.HeaderLength).ConfigureAwait(false)) return null;
        var length = ClientFrames.LengthOf(_buffer.AsSpan(_begin), maxLength);
        IsFrameTooLong = length is null;
        if (length is not { } contentLength) return null;
        if (!await TryFillAsync(ClientFrames.HeaderLength + contentLength).ConfigureAwait(false)) return null;
        var frame = _buffer.AsMemory(_begin + ClientFrames.HeaderLength, contentLength);
        _begin += ClientFrames.HeaderLength + contentLength;
        return frame;
    }

    /// <summary>Reads until that many bytes are buffered. Returns false if the client disconnects first.</summary>
    private async ValueTask<bool> TryFillAsync(int needed)
    {
        while (_end - _begin < needed)
        {
            MakeRoom(needed);
            // Wait even if more data is available, so that each client gets one read per turn of the node.
            await watched.WhenReadableAsync().ConfigureAwait(false);
            var count = socket.Receive(_buffer.AsSpan(_end), SocketFlags.None, out var error);
            if (error == SocketError.WouldBlock) continue;
            if (count <= 0) return false;
            _end += count;
        }

        return true;
    }

    /// <summary>Moves the unread bytes to the start of the buffer, and grows the buffer if it is too small.</summary>
    private void MakeRoom(int needed)
    {
        // A larger buffer gets spare room for the frames that follow, up to the length of one maximal request.
        var target = needed <= _buffer.Length ? _buffer : new byte[needed + Math.Min(needed, ClientFrames.MaxAsk)];
        _buffer.AsSpan(_begin, _end - _begin).CopyTo(target);
        _buffer = target;
        _end -= _begin;
        _begin = 0;
    }
}
