using System.Buffers.Binary;
using System.Runtime.InteropServices;

namespace Ocf.Native;

/// <summary>
/// How many nodes a membership event lists (<c>oc_member_eventtype_t</c>). <c>Full</c> also lists the unchanged nodes.
/// </summary>
internal enum MembershipDetail
{
    None,
    Full,
    Incremental,
}

/// <summary>
/// An id in the "draft API", which is the C API of the Open Cluster Framework's draft standard (<c>oc_node_id_t</c>).
/// Its 16 bytes are in network order: a view number or zero (8 bytes), zeros (4), and a node's id (4).
/// </summary>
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

/// <summary>
/// Identifies a view in the draft API (<c>oc_member_uniqueid_t</c>). <paramref name="Instance"/> is the low 32 bits of
/// the view's number, and <paramref name="Unique"/> tells apart the views of different partitions.
/// </summary>
internal readonly record struct DraftViewId(uint Instance, DraftId Unique);

/// <summary>
/// The header of a membership event's data, as C clients of the draft API receive it. <paramref name="Joined"/>,
/// <paramref name="Gone"/> and <paramref name="Constant"/> count the nodes that joined, left and stayed. The ids of
/// these nodes follow the header, in that order.
/// </summary>
internal readonly record struct MembershipBody(
    uint Magic, MembershipDetail Detail, int Event, DraftViewId View, ushort Joined, ushort Gone, ushort Constant)
{
    private const uint Signature = 0x4d46434f; // "OCFM" in little-endian order.

    /// <summary>Returns the bytes of an event: the header, followed by the node ids.</summary>
    public static byte[] Encode(ViewDelta delta, MembershipDetail detail)
    {
        var (_, view, joined, gone) = delta;
        ViewNode[] unchangedNodes = detail == MembershipDetail.Full ? [.. view.Members.Except(joined)] : [];
        // The unique part of a view's id is normally made from its founder (the node that proposed it) and its number.
        // A node that has left the cluster is in no view, so it uses its own id, with the number of its last view.
        var hasLeftCluster = view.Members is [];
        var unique = hasLeftCluster ? DraftId.Create(view.Local) : DraftId.Create(view.Founder, view.Number);
        var viewId = new DraftViewId(unchecked((uint)view.Number), unique);
        var body = new MembershipBody(
            Signature, detail, delta.Code, viewId,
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
