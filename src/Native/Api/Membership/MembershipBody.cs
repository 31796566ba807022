using System.Buffers.Binary;
using System.Runtime.InteropServices;

namespace Ocf.Native;

/// <summary><c>oc_member_eventtype_t</c>.</summary>
internal enum MembershipDetail
{
    None,
    Full,
    Incremental,
}

/// <summary><c>oc_node_id_t</c>: 16 bytes, of which the last four are the id in network order.</summary>
[StructLayout(LayoutKind.Sequential, Pack = 1)]
internal readonly record struct DraftId(ulong High, ulong Low)
{
    public static DraftId Create(uint node, ulong view = 0)
    {
        Span<byte> bytes = stackalloc byte[16];
        BinaryPrimitives.WriteUInt128BigEndian(bytes, new UInt128(view, node));
        return MemoryMarshal.Read<DraftId>(bytes);
    }
}

/// <summary><c>oc_member_uniqueid_t</c>.</summary>
internal readonly record struct DraftViewId(uint Instance, DraftId Unique);

/// <summary>The start of a membership event's data. The ids of joined, gone and constant nodes follow.</summary>
internal readonly record struct MembershipBody(
    uint Magic, MembershipDetail Detail, int Event, DraftViewId View, ushort Joined, ushort Gone, ushort Constant)
{
    private const uint Signature = 0x4d46434f; // "OCFM" in little-endian order.

    public static byte[] Encode(ViewDelta delta, MembershipDetail detail)
    {
        var (_, view, joined, gone) = delta;
        ViewNode[] unchangedNodes = detail == MembershipDetail.Full ? [.. view.Members.Except(joined)] : [];
        // A node that has left the cluster keeps the number of its last view. It is in no partition, so the unique part
        // is made from its own id.
        var unique = view.Members is [] ? DraftId.Create(view.Local) : DraftId.Create(view.Founder, view.Number);
        var body = new MembershipBody(
            Signature, detail, delta.Code, new(unchecked((uint)view.Number), unique),
            (ushort)joined.Length, (ushort)gone.Length, (ushort)unchangedNodes.Length);
        var ids = joined.Concat(gone).Concat(unchangedNodes).Select(node => DraftId.Create(node.Id)).ToArray();
        return [.. MemoryMarshal.AsBytes([body]), .. MemoryMarshal.AsBytes(ids.AsSpan())];
    }

    /// <summary>Reads the body from a client's buffer, and throws unless its signature and size are right.</summary>
    public static unsafe MembershipBody Decode(void* data, nuint size)
    {
        if (data is null || size > int.MaxValue) throw InvalidData();
        if (!MemoryMarshal.TryRead<MembershipBody>(new(data, (int)size), out var body)) throw InvalidData();
        var idCount = body.Joined + body.Gone + body.Constant;
        var expectedSize = sizeof(MembershipBody) + idCount * sizeof(DraftId);
        if (body.Magic != Signature || (int)size != expectedSize) throw InvalidData();
        return body;
    }

    private static ErrnoException InvalidData() =>
        new(Errno.EINVAL, "edata and esize are not the data of a membership event");
}
