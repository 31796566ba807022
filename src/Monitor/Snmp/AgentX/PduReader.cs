using System.Buffers.Binary;

namespace Ocf.Monitor;

/// <summary>Decodes fields (RFC 2741, 5). Invalid ones throw <see cref="InvalidDataException"/>.</summary>
internal sealed class PduReader(byte[] bytes, bool isBigEndian)
{
    private const int MaxSubIdentifiers = 128;

    private int _position;

    public bool IsAtEnd => _position == bytes.Length;

    public ushort UInt16() =>
        isBigEndian ? BinaryPrimitives.ReadUInt16BigEndian(Take(2)) : BinaryPrimitives.ReadUInt16LittleEndian(Take(2));

    public uint UInt32() =>
        isBigEndian ? BinaryPrimitives.ReadUInt32BigEndian(Take(4)) : BinaryPrimitives.ReadUInt32LittleEndian(Take(4));

    public (uint[] Name, bool IsInclusive) Oid()
    {
        var head = Take(4);
        if (head[0] > MaxSubIdentifiers) throw new InvalidDataException($"an OID has {head[0]} sub-identifiers");
        List<uint> name = head[1] == 0 ? [] : [1, 3, 6, 1, head[1]];
        for (var i = 0; i < head[0]; i++) name.Add(UInt32());
        return ([.. name], head[2] != 0);
    }

    public ReadOnlySpan<byte> Octets()
    {
        long length = UInt32();
        return Take((length + 3) & ~3L)[..(int)length];
    }

    private ReadOnlySpan<byte> Take(long count)
    {
        if (count > bytes.Length - _position) throw new InvalidDataException("a PDU ends within a field");
        var taken = bytes.AsSpan(_position, (int)count);
        _position += taken.Length;
        return taken;
    }
}
