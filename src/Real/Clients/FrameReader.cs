using System.Net.Sockets;
using Ocf.Hosting;

namespace Ocf.Real;

/// <summary>The frames that a client sends. All that has come is taken from the socket at once.</summary>
internal sealed class FrameReader(Socket socket, WatchedSocket watched, int maxLength)
{
    private const int FirstLength = 512;

    private byte[] _bytes = new byte[FirstLength];
    private int _begin;
    private int _end;

    /// <summary>The client has begun a longer frame than a request can have.</summary>
    public bool IsOverrun { get; private set; }

    /// <summary>
    /// The content of the next frame, until the next call; null when the client has gone, or is not listened to.
    /// </summary>
    public async ValueTask<ReadOnlyMemory<byte>?> ReadAsync()
    {
        if (!await TryFillAsync(ClientFrames.HeaderLength).ConfigureAwait(false)) return null;
        var length = ClientFrames.LengthOf(_bytes.AsSpan(_begin), maxLength);
        IsOverrun = length is null;
        if (length is not { } content) return null;
        if (!await TryFillAsync(ClientFrames.HeaderLength + content).ConfigureAwait(false)) return null;
        var frame = _bytes.AsMemory(_begin + ClientFrames.HeaderLength, content);
        _begin += ClientFrames.HeaderLength + content;
        return frame;
    }

    /// <summary>False if the client goes before it has said so much.</summary>
    private async ValueTask<bool> TryFillAsync(int needed)
    {
        while (_end - _begin < needed)
        {
            MakeRoom(needed);
            // Also if more has come: each client has one read in a turn of the node.
            await watched.WhenReadableAsync().ConfigureAwait(false);
            var count = socket.Receive(_bytes.AsSpan(_end), SocketFlags.None, out var error);
            if (error == SocketError.WouldBlock) continue;
            if (count <= 0) return false;
            _end += count;
        }

        return true;
    }

    private void MakeRoom(int needed)
    {
        var target = needed <= _bytes.Length ? _bytes : new byte[needed + Math.Min(needed, ClientFrames.MaxAsk)];
        _bytes.AsSpan(_begin, _end - _begin).CopyTo(target);
        (_bytes, _begin, _end) = (target, 0, _end - _begin);
    }
}
