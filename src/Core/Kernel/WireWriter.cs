using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Text;

namespace Ocf.Kernel;

/// <summary>
/// Writes messages and records in the encoding of Protocol Buffers: each field is a key and a value, and a field whose
/// value is zero, false or empty is left out. The buffer is reused; <see cref="Written"/> is valid until
/// <see cref="Clear"/>.
/// </summary>
/// <param name="capacity">The initial size of the buffer, which grows as needed.</param>
public sealed class WireWriter(int capacity = 256)
{
    /// <summary>The maximum size of an encoded message in bytes. With its envelope it fits in a datagram.</summary>
    public const int MaxLength = 60_000;

    private const int PredictionSlots = 64;

    // A nested field (a "part") is written as a key, a length prefix and a body. The prefix is a varint, whose width is
    // known only once the body has been written. So Begin guesses that the prefix is as wide as it was the last time
    // for this field, and EndAlways moves the body if the guess was wrong. This table holds the guesses, each as the
    // prefix's width minus one.
    private PrefixWidthTable _extraPrefixBytes;
    private byte[] _buffer = new byte[Math.Max(1, capacity)];

    // How many parts have been begun and not ended yet.
    private uint _depth;

    /// <summary>The protocol level in force: fields that are newer are left out.</summary>
    public int Level { get; set; } = ProtocolLevel.Newest;

    public int Length { get; private set; }

    public ReadOnlySpan<byte> Written => _buffer.AsSpan(0, Length);

    public void Clear()
    {
        Length = 0;
        _depth = 0;
    }

    /// <summary>Writes a varint: an unsigned number in groups of seven bits, lowest first.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void UInt(ulong value)
    {
        // Most numbers are small.
        if (value < 0x80 && Length < _buffer.Length) _buffer[Length++] = (byte)value;
        else WriteMultiByteVarint(value);
    }

    /// <summary>Writes a field that holds a number, unless the number is zero.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void UInt(uint key, ulong value)
    {
        if (value == 0) return;
        UInt(key);
        UInt(value);
    }

    /// <summary>
    /// Writes a field of eight bytes, unless the number is zero. For a hash this is shorter than
    /// <see cref="UInt(uint, ulong)"/>.
    /// </summary>
    public void Fixed64(uint key, ulong value)
    {
        if (value == 0) return;
        UInt(key);
        BinaryPrimitives.WriteUInt64LittleEndian(Reserve(sizeof(ulong)), value);
    }

    /// <summary>Maps a signed number to an unsigned one, so that a small magnitude gives a short varint.</summary>
    public static ulong ZigZag(long value) => unchecked((ulong)(value << 1 ^ value >> 63));

    /// <summary>Writes the length of a text in bytes, followed by the text in UTF-8.</summary>
    public void Text(string value)
    {
        var length = Encoding.UTF8.GetByteCount(value);
        UInt((ulong)length);
        Encoding.UTF8.GetBytes(value, Reserve(length));
    }

    /// <summary>Writes a text, truncated to the whole characters that fit in <paramref name="max"/> bytes.</summary>
    public void Text(string value, int max) => Text(TruncateToBytes(value, max));

    /// <summary>Writes a field that holds a text, unless the text is empty.</summary>
    public void Text(uint key, string value, int max)
    {
        if (value.Length == 0) return;
        UInt(key);
        Text(value, max);
    }

    /// <summary>Writes the length of a payload, followed by its bytes.</summary>
    public void Payload(Payload value, int max)
    {
        Invariant.That(value.Bytes.Length <= max);
        UInt((ulong)value.Bytes.Length);
        value.Bytes.Span.CopyTo(Reserve(value.Bytes.Length));
    }

    /// <summary>Writes a field that holds a payload, unless the payload is empty.</summary>
    public void Payload(uint key, Payload value, int max)
    {
        if (value.Bytes.IsEmpty) return;
        UInt(key);
        Payload(value, max);
    }

    /// <summary>
    /// Begins a field whose length is known only at its end: a message within this one, or a list of numbers.
    /// </summary>
    public WirePart Begin(uint key)
    {
        var start = Length;
        // Hash the field number and the nesting depth to a slot of the prediction table. A collision only costs time.
        var fieldNumber = key / 8; // The three low bits of a key are its wire type.
        var slot = (int)((fieldNumber + 11 * _depth) % PredictionSlots);
        _depth++;
        UInt(key);
        var prefixOffset = Length;
        Reserve(1 + _extraPrefixBytes[slot]);
        return new WirePart(start, prefixOffset, Length, slot);
    }

    /// <summary>Ends a field that is left out if nothing was written into it.</summary>
    public void End(WirePart part)
    {
        if (Length == part.Body)
        {
            Length = part.Start;
            _depth--;
        }
        else EndAlways(part);
    }

    /// <summary>Ends a field that is written even if it is empty, such as one element of a list.</summary>
    public void EndAlways(WirePart part)
    {
        var length = Length - part.Body;
        var hasOneBytePrefix = part.Body == part.Prefix + 1;
        if (length < 0x80 && hasOneBytePrefix)
        {
            // Fast path: most parts are so short that their length fits in the one byte that was reserved.
            _buffer[part.Prefix] = (byte)length;
            _depth--;
            return;
        }

        // Each byte of the prefix holds seven bits of the length. Move the body if the prediction was wrong.
        var extraPrefixBytes = BitOperations.Log2((uint)length) / 7;
        var bodyOffset = part.Prefix + 1 + extraPrefixBytes;
        if (bodyOffset != part.Body)
        {
            Reserve(Math.Max(0, bodyOffset - part.Body));
            _buffer.AsSpan(part.Body, length).CopyTo(_buffer.AsSpan(bodyOffset));
            _extraPrefixBytes[part.Place] = (byte)extraPrefixBytes;
        }

        // Go back to write the prefix, and then continue after the body.
        Length = part.Prefix;
        UInt((ulong)length);
        Length = bodyOffset + length;
        _depth--;
    }

    private static string TruncateToBytes(string value, int max)
    {
        // A UTF-16 character takes at most three bytes, so a short text need not be measured.
        if (value.Length * 3L <= max || Encoding.UTF8.GetByteCount(value) <= max) return value;
        var keptLength = 0;
        var bytes = 0;
        foreach (var rune in value.EnumerateRunes())
        {
            bytes += rune.Utf8SequenceLength;
            if (bytes > max) break;
            keptLength += rune.Utf16SequenceLength;
        }

        return value[..keptLength];
    }

    private void WriteMultiByteVarint(ulong value)
    {
        var bytes = Reserve(BitOperations.Log2(value) / 7 + 1);
        for (var i = 0; i < bytes.Length - 1; i++, value >>= 7) bytes[i] = (byte)(value & 0x7f | 0x80);
        bytes[^1] = (byte)value;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Span<byte> Reserve(int count)
    {
        var needed = Length + count;
        if (needed > _buffer.Length) Array.Resize(ref _buffer, Math.Max(needed, _buffer.Length * 2));
        var span = _buffer.AsSpan(Length, count);
        Length = needed;
        return span;
    }

    /// <summary>An inline array with one byte for each slot of the prediction table.</summary>
    [InlineArray(PredictionSlots)]
    private struct PrefixWidthTable
    {
        private byte _first;
    }
}

/// <summary>The offsets of an open length-delimited field: its start, its length prefix and its body.</summary>
/// <param name="Place">The slot in which the writer predicts the width of this field's length prefix.</param>
public readonly record struct WirePart(int Start, int Prefix, int Body, int Place);
