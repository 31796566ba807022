using System.Buffers;
using System.Buffers.Binary;

namespace Ocf.Monitor;

/// <summary>
/// Encodes a PDU (a message) of AgentX, the protocol between an SNMP subagent and its master agent. Fields are written
/// in network byte order (RFC 2741, section 5).
/// </summary>
internal sealed class PduWriter
{
    private readonly ArrayBufferWriter<byte> _bytes = new();

    public int Length => _bytes.WrittenCount;

    public PduWriter WriteBytes(params ReadOnlySpan<byte> bytes)
    {
        _bytes.Write(bytes);
        return this;
    }

    public PduWriter WriteUInt16(ushort value) => WriteBytes((byte)(value >> 8), (byte)(value & 0xff));

    public PduWriter WriteUInt32(uint value)
    {
        BinaryPrimitives.WriteUInt32BigEndian(_bytes.GetSpan(4), value);
        _bytes.Advance(4);
        return this;
    }

    public PduWriter WriteOid(ReadOnlySpan<uint> name)
    {
        // A leading 1.3.6.1.x is abbreviated to the single prefix byte x (RFC 2741, 5.1).
        var prefix = name is [1, 3, 6, 1, > 0 and <= byte.MaxValue, _, ..] ? name[4] : 0;
        var rest = prefix == 0 ? name : name[5..];
        // The header: the number of parts, the prefix, the "include" flag, and a reserved byte.
        WriteBytes((byte)rest.Length, (byte)prefix, 0, 0);
        foreach (var part in rest) WriteUInt32(part);
        return this;
    }

    public PduWriter WriteOctets(ReadOnlySpan<byte> octets)
    {
        var padding = -octets.Length & 3; // Octet strings are padded to a multiple of four bytes.
        return WriteUInt32((uint)octets.Length).WriteBytes(octets).WriteBytes("\0\0\0"u8[..padding]);
    }

    public PduWriter WriteVarBind(VarBind variable)
    {
        var value = variable.Value;
        // The type is followed by two reserved bytes.
        WriteUInt16((ushort)value.Type).WriteUInt16(0).WriteOid(variable.Name);
        return value.Type switch
        {
            SnmpType.Integer or SnmpType.Counter32 or SnmpType.Gauge32 => WriteUInt32(value.Number),
            SnmpType.OctetString => WriteOctets(value.Octets),
            SnmpType.ObjectIdentifier => WriteOid(value.Oid),
            _ => this,
        };
    }

    /// <summary>Returns a complete PDU: the header, followed by this payload.</summary>
    public ReadOnlyMemory<byte> ToPdu(PduType type, uint session, uint transaction, uint packet)
    {
        var pdu = new PduWriter()
            .WriteBytes(Pdu.Version, (byte)type, Pdu.NetworkByteOrder, 0)
            .WriteUInt32(session).WriteUInt32(transaction).WriteUInt32(packet).WriteUInt32((uint)Length)
            .WriteBytes(_bytes.WrittenSpan);
        return pdu._bytes.WrittenMemory;
    }
}
