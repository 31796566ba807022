using System.Buffers.Binary;

namespace Ocf.Real;

internal enum FrameKind : byte
{
    /// <summary>Asks a node to prove which incarnation it is in; carries a challenge.</summary>
    Hello = 1,

    /// <summary>Answers a challenge.</summary>
    Answer = 2,

    /// <summary>A message or fragment whose nonce is the counter alone. Used with releases before 0.2.</summary>
    Data = 3,

    /// <summary>
    /// Like <c>Data</c>, but with a digest of the packet in its nonce. The digest replaces the end of the "bound"
    /// field.
    /// </summary>
    DigestData = 4,
}

/// <summary>
/// The unencrypted but authenticated header of every packet. Its fields, little endian and in bytes: magic 4, version
/// 1, kind 1, sender 1, recipient 1, cluster 8, sender's session 16, counter 8, bound 16. "Bound" ties the packet to
/// something that only this incarnation of the recipient knows: the challenge that it answers, or the recipient's
/// session.
/// </summary>
internal readonly record struct FrameHeader(FrameKind Kind, byte Sender, byte Recipient, ulong Counter)
{
    public const uint Magic = 0x3146434f; // "OCF1" in little endian.
    public const byte Version = 1;
    public const int ClusterIdLength = 8;
    public const int SessionLength = 16;
    public const int SessionAt = 16;
    public const int BoundAt = 40;
    public const int Length = 56;
    public const int DigestAt = Length - PacketCipher.DigestLength;

    /// <summary>A packet of this size crosses every IPv6 link whole (1280 bytes less the IP and UDP headers).</summary>
    public const int MaxFrame = 1232;

    private const int VersionAt = 4;
    private const int KindAt = 5;
    private const int SenderAt = 6;
    private const int RecipientAt = 7;
    private const int ClusterAt = 8;
    private const int CounterAt = 32;

    public static ReadOnlySpan<byte> Session(ReadOnlySpan<byte> frame) => frame.Slice(SessionAt, SessionLength);

    public static ReadOnlySpan<byte> Bound(ReadOnlySpan<byte> frame) => frame.Slice(BoundAt, SessionLength);

    /// <summary>Returns the digest of a <see cref="FrameKind.DigestData"/> packet; empty for other kinds.</summary>
    public ReadOnlySpan<byte> Digest(ReadOnlySpan<byte> frame) =>
        Kind == FrameKind.DigestData ? frame[DigestAt..Length] : [];

    /// <summary>Whether the "bound" field matches the session, except where a digest has replaced it.</summary>
    public bool IsBoundTo(ReadOnlySpan<byte> frame, ReadOnlySpan<byte> session) =>
        session.StartsWith(Bound(frame)[..^Digest(frame).Length]);

    public void Write(
        Span<byte> frame, ReadOnlySpan<byte> cluster, ReadOnlySpan<byte> session, ReadOnlySpan<byte> bound)
    {
        BinaryPrimitives.WriteUInt32LittleEndian(frame, Magic);
        frame[VersionAt] = Version;
        frame[KindAt] = (byte)Kind;
        frame[SenderAt] = Sender;
        frame[RecipientAt] = Recipient;
        cluster.CopyTo(frame.Slice(ClusterAt, ClusterIdLength));
        session.CopyTo(frame.Slice(SessionAt, SessionLength));
        BinaryPrimitives.WriteUInt64LittleEndian(frame[CounterAt..], Counter);
        bound.CopyTo(frame.Slice(BoundAt, SessionLength));
    }

    /// <summary>Parses the header of a packet, without authenticating it.</summary>
    /// <returns>Why the packet must be dropped, or <see cref="FrameFault.None"/>.</returns>
    public static FrameFault Read(ReadOnlySpan<byte> frame, ReadOnlySpan<byte> cluster, out FrameHeader header)
    {
        header = default;
        if (frame.Length < Length || BinaryPrimitives.ReadUInt32LittleEndian(frame) != Magic) return FrameFault.NotOurs;
        if (frame[VersionAt] != Version) return FrameFault.Version;
        if (!frame.Slice(ClusterAt, ClusterIdLength).SequenceEqual(cluster)) return FrameFault.OtherCluster;
        if (frame[KindAt] is < (byte)FrameKind.Hello or > (byte)FrameKind.DigestData) return FrameFault.Version;
        var counter = BinaryPrimitives.ReadUInt64LittleEndian(frame[CounterAt..]);
        header = new FrameHeader((FrameKind)frame[KindAt], frame[SenderAt], frame[RecipientAt], counter);
        return FrameFault.None;
    }
}

/// <summary>
/// Why a packet was dropped. Drops are counted by kind and not logged one by one, so that a flood cannot fill a disk.
/// </summary>
public enum FrameFault
{
    None,
    NotOurs,
    Version,
    OtherCluster,
    UnknownNode,
    Forged,
    Replayed,
    OldSession,
    Undecodable,
    Oversized,
}
