using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Unicode;

namespace Ocf.Kernel;

/// <summary>
/// Reads what <see cref="WireWriter"/> wrote. The bytes are untrusted, so nothing here throws: after the first error
/// every value is zero and <see cref="Failed"/> stays set. The caller checks once, at the end.
/// </summary>
/// <remarks>
/// The format is that of Protocol Buffers. A "part" is an embedded record, stored as a length-delimited field. The
/// methods that read a value are named after its type.
/// </remarks>
/// <param name="messages">Reads a nested message; null where nested messages are not allowed.</param>
public ref struct WireReader(ReadOnlySpan<byte> bytes, IMessageReader? messages = null)
{
    // As in Protocol Buffers, the low bits of a field's key give its wire type, and the other bits its number.
    private const int WireTypeBits = 3;
    private const uint WireTypeMask = 7;

    // The wire types.
    private const int VarintType = 0;
    private const int Fixed64Type = 1;
    private const int LengthDelimitedType = 2;
    private const int Fixed32Type = 5;

    /// <summary>The most bytes of a varint. The last one carries only the 64th bit.</summary>
    private const int MaxVarintBytes = 10;

    private ReadOnlySpan<byte> _remaining = bytes;

    // Null where no nested message is allowed, which includes the inside of a nested message.
    private IMessageReader? _messageReader = messages;

    /// <summary>True once the input has proved invalid. The values read since then are meaningless.</summary>
    public bool Failed { get; private set; }

    /// <summary>Whether the message, or the part of it that is being read, has no more bytes.</summary>
    public readonly bool IsAtEnd => _remaining.IsEmpty;

    /// <summary>Whether the input was read to its end without an error.</summary>
    public readonly bool IsComplete => !Failed && IsAtEnd;

    /// <summary>
    /// Reads the key of the next field, which has its number and its wire type. Returns zero at the end.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public uint Key()
    {
        if (_remaining.IsEmpty) return 0;
        var key = UInt();

        // Field numbers start at 1.
        if (key is >= 1 << WireTypeBits and <= uint.MaxValue) return (uint)key;
        Fail();
        return 0;
    }

    /// <summary>Skips the value of a field that this program does not know.</summary>
    public void Skip(uint key)
    {
        switch (key & WireTypeMask)
        {
            case VarintType:
                UInt();
                break;
            case Fixed64Type:
                ReadBytes(sizeof(ulong));
                break;
            case LengthDelimitedType:
                ReadLengthDelimited();
                break;
            case Fixed32Type:
                ReadBytes(sizeof(uint));
                break;
            default:
                Fail();
                break;
        }
    }

    /// <summary>
    /// Reads a varint: seven bits in each byte, lowest first, with the high bit set in all but the last byte.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ulong UInt()
    {
        // Fast path: most numbers fit in one byte, whose high bit is then clear.
        if (_remaining is not [< 0x80 and var small, ..]) return ReadMultiByteVarint();
        _remaining = _remaining[1..];
        return small;
    }

    private ulong ReadMultiByteVarint()
    {
        ulong value = 0;
        var rest = _remaining;
        for (var i = 0; i < rest.Length && i < MaxVarintBytes; i++)
        {
            var nextByte = rest[i];
            var overflows = i == MaxVarintBytes - 1 && nextByte > 1;
            if (overflows) break;
            value |= (ulong)(nextByte & 0x7f) << (7 * i);
            var hasMoreBytes = nextByte >= 0x80;
            if (hasMoreBytes) continue;
            _remaining = rest[(i + 1)..];
            return value;
        }

        Fail();
        return 0;
    }

    /// <summary>
    /// Reads a number such as an index or the value of an enumeration, and fails if it exceeds <paramref name="max"/>.
    /// </summary>
    public ulong UpTo(ulong max)
    {
        var value = UInt();
        if (value <= max) return value;
        Fail();
        return 0;
    }

    /// <summary>Reads a signed number; see <see cref="WireWriter.ZigZag"/>.</summary>
    public long Int()
    {
        var value = UInt();
        return unchecked((long)(value >> 1) ^ -(long)(value & 1));
    }

    public int Int32()
    {
        var value = Int();
        if (value is >= int.MinValue and <= int.MaxValue) return (int)value;
        Fail();
        return 0;
    }

    public ulong Fixed64()
    {
        var span = ReadBytes(sizeof(ulong));
        return span.IsEmpty ? 0 : BinaryPrimitives.ReadUInt64LittleEndian(span);
    }

    /// <summary>Reads a value that is encoded as a single varint, and fails if its type rejects the number.</summary>
    public T Packed<T>()
        where T : struct, IPacked<T>
    {
        if (T.TryUnpack(UInt(), out var value)) return value;
        Fail();
        return default;
    }

    /// <summary>Reads a text, and fails if it is not UTF-8 or has more than <paramref name="max"/> bytes.</summary>
    public string Text(int max)
    {
        var span = ReadLengthDelimited();
        if (span.Length <= max && Utf8.IsValid(span)) return Encoding.UTF8.GetString(span);
        Fail();
        return "";
    }

    /// <summary>Reads a copy of a byte string, and fails if it has more than <paramref name="max"/> bytes.</summary>
    public Payload Payload(int max)
    {
        var span = ReadLengthDelimited();
        if (span.Length > max) Fail();
        if (Failed || span.IsEmpty) return default;
        var bytes = GC.AllocateUninitializedArray<byte>(span.Length);
        span.CopyTo(bytes);
        return new Payload(bytes);
    }

    /// <summary>Reads an embedded part of that type.</summary>
    public T Part<T>()
        where T : IWirePart<T>
    {
        var rest = Enter();
        var part = T.Decode(ref this);
        Leave(rest);
        return part;
    }

    /// <summary>Returns the value of a part that was omitted because all its fields are zero or empty.</summary>
    public T EmptyPart<T>()
        where T : IWirePart<T>
    {
        var emptyReader = default(WireReader);
        var part = T.Decode(ref emptyReader);
        if (emptyReader.Failed) Fail();
        return part;
    }

    /// <summary>Restricts reading to the next length-delimited field, until <see cref="Leave"/>.</summary>
    /// <returns>The bytes after the field, which must be passed to <see cref="Leave"/>.</returns>
    public ReadOnlySpan<byte> Enter()
    {
        var part = ReadLengthDelimited();
        var rest = _remaining;
        _remaining = part;
        return rest;
    }

    /// <summary>Continues after the field that <see cref="Enter"/> began.</summary>
    public void Leave(ReadOnlySpan<byte> rest)
    {
        if (!Failed) _remaining = rest;
    }

    /// <summary>
    /// Allocates the array for a repeated field, unless it exists already. The decoder calls this at each element. At
    /// the first, the elements ahead are counted, so the array is allocated once, and is no larger than the input
    /// justifies. Returns false if there are more than <paramref name="max"/>, or the bytes are invalid.
    /// </summary>
    /// <param name="numbers">The elements are numbers, many of which may be packed in one field.</param>
    public bool MakeRoom<T>([NotNullWhen(true)] ref T[]? list, uint key, int max, bool numbers)
    {
        if (list is not null) return true;
        var count = CountElements(key, numbers);
        if (count > max) Fail();
        if (Failed) return false;
        list = count == 0 ? [] : new T[count];
        return true;
    }

    /// <summary>
    /// Reads a nested message. It may contain no further message, so untrusted bytes cannot control the recursion
    /// depth.
    /// </summary>
    public Message? Message()
    {
        var rest = Enter();
        if (_messageReader is not { } messageReader)
        {
            Fail();
            return null;
        }

        _messageReader = null;
        var message = messageReader.ReadMessage(ref this);
        _messageReader = messageReader;
        if (message is null) Fail();
        Leave(rest);
        return message;
    }

    /// <summary>Marks the input as invalid, and discards the rest of it.</summary>
    public void Fail()
    {
        Failed = true;
        _remaining = default;
    }

    /// <summary>
    /// Counts the elements of the list field whose key has just been read, without consuming any bytes.
    /// </summary>
    private int CountElements(uint firstKey, bool hasNumericElements)
    {
        // The reader is a struct, so reading from this copy leaves the position of the original unchanged.
        var lookahead = this;

        // Numbers come either one in each field, or many packed in a length-delimited field with the same number.
        var packedKey = (firstKey & ~WireTypeMask) | LengthDelimitedType;
        var elementType = hasNumericElements ? VarintType : LengthDelimitedType;
        var count = 0;
        for (var key = firstKey; key != 0; key = lookahead.Key())
        {
            if (hasNumericElements && key == packedKey)
            {
                count += lookahead.CountPackedNumbers();
                continue;
            }

            var isSameField = key >> WireTypeBits == firstKey >> WireTypeBits;
            if (isSameField && (key & WireTypeMask) == elementType) count++;
            lookahead.Skip(key);
        }

        if (lookahead.Failed) Fail();
        return count;
    }

    /// <summary>Counts the numbers in a packed field. Each ends with a byte below 0x80.</summary>
    private int CountPackedNumbers()
    {
        var bytes = ReadLengthDelimited();

        // The last number must be complete.
        if (bytes is [.., >= 0x80]) Fail();
        var count = 0;
        foreach (var value in bytes)
            if (value < 0x80)
                count++;
        return count;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ReadOnlySpan<byte> ReadLengthDelimited() => ReadBytes(UInt());

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ReadOnlySpan<byte> ReadBytes(ulong count)
    {
        var rest = _remaining;
        if (count > (ulong)rest.Length)
        {
            Fail();
            return default;
        }

        _remaining = rest[(int)count..];
        return rest[..(int)count];
    }
}
