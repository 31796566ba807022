using System.Buffers.Binary;

namespace Ocf.Monitor;

/// <summary>
/// Reads the fields of one AgentX message (PDU) in order, as an SNMP subagent receives it (RFC 2741, 5). An invalid
/// field throws <see cref="InvalidDataException"/>.
/// </summary>
internal sealed class PduReader(byte[] bytes, bool isBigEndian)
{
    private const int MaxSubIdentifiers = 128;

    private int _position;

    public bool IsAtEnd => _position == bytes.Length;

    public ushort ReadUInt16() => isBigEndian
        ? BinaryPrimitives.ReadUInt16BigEndian(ReadBytes(2))
        : BinaryPrimitives.ReadUInt16LittleEndian(ReadBytes(2));

    public uint ReadUInt32() => isBigEndian
        ? BinaryPrimitives.ReadUInt32BigEndian(ReadBytes(4))
        : BinaryPrimitives.ReadUInt32LittleEndian(ReadBytes(4));

    /// <summary>Reads an object identifier and its "include" flag (RFC 2741, 5.1).</summary>
    public (uint[] Name, bool IsInclusive) ReadOid()
    {
        var head = ReadBytes(4);
        var count = head[0];
        var prefix = head[1];
        var isInclusive = head[2] != 0;
        if (count > MaxSubIdentifiers) throw new InvalidDataException($"an OID has {count} sub-identifiers");
        // A prefix other than zero abbreviates 1.3.6.1.prefix.
        List<uint> name = prefix == 0 ? [] : [1, 3, 6, 1, prefix];
        for (var i = 0; i < count; i++) name.Add(ReadUInt32());
        return ([.. name], isInclusive);
    }

    public ReadOnlySpan<byte> ReadOctets()
    {
        long length = ReadUInt32();
        var paddedLength = (length + 3) & ~3L; // Octet strings are padded to a multiple of four bytes.
        return ReadBytes(paddedLength)[..(int)length];
    }

    private ReadOnlySpan<byte> ReadBytes(long count)
    {
        if (count > bytes.Length - _position) throw new InvalidDataException("a PDU ends within a field");
        var slice = bytes.AsSpan(_position, (int)count);
        _position += slice.Length;
        return slice;
    }
}
