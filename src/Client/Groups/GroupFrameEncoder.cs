using System.Buffers;
using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.InteropServices;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Client;

/// <summary>
/// Encodes the frame of a <see cref="SayInGroup"/> as a list of buffers for one scatter-gather write, so that the
/// kernel reads the messages directly from the client's memory. Protocol Buffers allow fields in any order, so the
/// messages come last.
/// </summary>
internal sealed class GroupFrameEncoder
{
    /// <summary>Shorter buffers are copied, which is cheaper than pinning them.</summary>
    private const int MinZeroCopyLength = 2048;

    // Protocol Buffers field keys: the field number shifted left by three bits, plus the wire type (0 for a varint,
    // 2 for length-delimited data). The first two are fields of the frame, and the third is a field of the request.
    private const byte CallKey = 1 << 3;
    private const byte RequestKey = 2 << 3 | 2;
    private const byte MessageKey = 3 << 3 | 2;

    private readonly WireWriter _writer = new();
    private readonly List<ArraySegment<byte>> _buffers = [];

    // Holds the headers and the copied buffers. The bytes between the two offsets are not yet in the buffer list.
    private byte[] _scratch = new byte[512];
    private int _segmentStart;
    private int _segmentEnd;

    /// <summary>Encodes one frame.</summary>
    /// <param name="call">The number of the call.</param>
    /// <param name="request">The request, without its messages.</param>
    /// <param name="messages">The messages, which must not be modified until the frame is sent.</param>
    /// <returns>The buffers, which are valid until the next call.</returns>
    public IList<ArraySegment<byte>> Encode(
        ulong call, SayInGroup request, IReadOnlyList<ReadOnlySequence<byte>> messages)
    {
        _writer.Clear();
        Codec.Encode(request, _writer);
        var requestLength = _writer.Length;
        foreach (var message in messages) requestLength += GetFieldLength((ulong)message.Length) + (int)message.Length;
        var frameLength = GetFieldLength(call) + GetFieldLength((ulong)requestLength) + requestLength;
        if (_scratch.Length < ClientFrames.HeaderLength + frameLength) _scratch = new byte[2 * frameLength];
        BinaryPrimitives.WriteInt32BigEndian(_scratch, frameLength);
        _segmentStart = 0;
        _segmentEnd = ClientFrames.HeaderLength;
        _buffers.Clear();
        WriteField(CallKey, call);
        WriteField(RequestKey, (ulong)requestLength);
        Copy(_writer.Written);
        foreach (var message in messages)
        {
            WriteField(MessageKey, (ulong)message.Length);
            foreach (var buffer in message) Add(buffer);
        }

        FlushScratchSegment();
        return _buffers;
    }

    /// <summary>The encoded size of a one-byte key and a varint, which holds seven bits in each byte.</summary>
    private static int GetFieldLength(ulong number) => 2 + BitOperations.Log2(number) / 7;

    /// <summary>Writes a key and a varint: seven bits at a time, with the high bit set if more bytes follow.</summary>
    private void WriteField(byte key, ulong number)
    {
        _scratch[_segmentEnd++] = key;
        for (; number >= 0x80; number >>= 7) _scratch[_segmentEnd++] = (byte)(number & 0x7f | 0x80);
        _scratch[_segmentEnd++] = (byte)number;
    }

    private void Add(ReadOnlyMemory<byte> buffer)
    {
        if (buffer.Length < MinZeroCopyLength || !MemoryMarshal.TryGetArray(buffer, out var borrowed))
        {
            Copy(buffer.Span);
            return;
        }

        FlushScratchSegment();
        _buffers.Add(borrowed);
    }

    private void Copy(ReadOnlySpan<byte> bytes)
    {
        bytes.CopyTo(_scratch.AsSpan(_segmentEnd));
        _segmentEnd += bytes.Length;
    }

    /// <summary>Adds the bytes that were copied since the last call to the buffer list.</summary>
    private void FlushScratchSegment()
    {
        if (_segmentEnd > _segmentStart)
            _buffers.Add(new ArraySegment<byte>(_scratch, _segmentStart, _segmentEnd - _segmentStart));
        _segmentStart = _segmentEnd;
    }
}
