using System.Buffers;
using System.Buffers.Binary;

namespace Ocf.Monitor;

/// <summary>Encodes a payload (RFC 2741, 5) in network byte order.</summary>
internal sealed class PduWriter
{
    private readonly ArrayBufferWriter<byte> _bytes = new();

    public int Length => _bytes.WrittenCount;

    public PduWriter Bytes(params ReadOnlySpan<byte> bytes)
    {
        _bytes.Write(bytes);
        return this;
    }

    public PduWriter UInt16(ushort value) => Bytes((byte)(value >> 8), (byte)(value & 0xff));

    public PduWriter UInt32(uint value)
    {
        BinaryPrimitives.WriteUInt32BigEndian(_bytes.GetSpan(4), value);
        _bytes.Advance(4);
        return this;
    }

    public PduWriter Oid(ReadOnlySpan<uint> name)
    {
        var prefix = name is [1, 3, 6, 1, > 0 and <= byte.MaxValue, _, ..] ? name[4] : 0;
        var rest = prefix == 0 ? name : name[5..];
        Bytes((byte)rest.Length, (byte)prefix, 0, 0);
        foreach (var part in rest) UInt32(part);
        return this;
    }

    public PduWriter Octets(ReadOnlySpan<byte> octets) =>
        UInt32((uint)octets.Length).Bytes(octets).Bytes("\0\0\0"u8[..(-octets.Length & 3)]);

    public PduWriter VarBind(VarBind variable)
    {
        var value = variable.Value;
        UInt16((ushort)value.Type).UInt16(0).Oid(variable.Name);
        return value.Type switch
        {
            SnmpType.Integer or SnmpType.Counter32 or SnmpType.Gauge32 => UInt32(value.Number),
            SnmpType.OctetString => Octets(value.Octets),
            SnmpType.ObjectIdentifier => Oid(value.Oid),
            _ => this,
        };
    }

    /// <summary>The header and this payload.</summary>
    public ReadOnlyMemory<byte> ToPdu(PduType type, uint session, uint transaction, uint packet) => new PduWriter()
        .Bytes(Pdu.Version, (byte)type, Pdu.NetworkByteOrder, 0)
        .UInt32(session).UInt32(transaction).UInt32(packet).UInt32((uint)Length)
        .Bytes(_bytes.WrittenSpan)._bytes.WrittenMemory;
}
