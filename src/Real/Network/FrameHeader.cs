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

/// <summary>The unencrypted but authenticated header of every packet (also called a frame).</summary>
/// <remarks>
/// The fields, with their sizes in bytes: magic (4), version (1), kind (1), sender (1), recipient (1), cluster id (8),
/// sender's session (16), counter (8) and "bound" (16). Numbers are little endian. The "bound" field ties the packet to
/// one incarnation of the recipient: it holds the challenge that the packet answers, or else the recipient's session.
/// The constants whose names end in <c>At</c> are the offsets of the fields.
/// </remarks>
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
    public bool IsBoundTo(ReadOnlySpan<byte> frame, ReadOnlySpan<byte> session)
    {
        var boundWithoutDigest = Bound(frame)[..^Digest(frame).Length];
        return session.StartsWith(boundWithoutDigest);
    }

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
        // An unknown kind is treated like an unknown version.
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

    /// <summary>The packet is too short or lacks Ocf's magic number.</summary>
    NotOurs,

    /// <summary>The packet has an unknown version or kind.</summary>
    Version,
    OtherCluster,
    UnknownNode,

    /// <summary>The packet fails authentication.</summary>
    Forged,
    Replayed,
    OldSession,
    Undecodable,
    Oversized,
}
