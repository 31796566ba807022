using System.Buffers.Binary;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Real;

/// <summary>
/// Combines the short messages that a node sends in one turn of its event loop into one packet for each peer. A packet
/// costs far more than its bytes: encryption, the path through the kernel, and a wake-up of its receiver. A bundle fits
/// in one packet, so it needs no reassembly.
/// </summary>
/// <remarks>
/// A bundle is a zero byte, which is not the tag of any message, followed by the messages, each prefixed by its length.
/// </remarks>
internal sealed class MessageBundles(MessageBundles.Sender send)
{
    private const int LengthBytes = sizeof(ushort);

    /// <summary>The length of the zero byte that starts a bundle.</summary>
    private const int MarkerBytes = 1;

    // By peer: the bundle being filled, with its length in bytes and its number of messages.
    private readonly (byte[]? Bytes, int Length, int Count)[] _pending = new (byte[]?, int, int)[NodeSet.Capacity];

    // By peer: the highest stream and sequence number of any Data message that was sent to it.
    private readonly (ulong Stream, ulong Sequence)[] _highestSent = new (ulong, ulong)[NodeSet.Capacity];

    public delegate void Sender(NodeId to, ReadOnlySpan<byte> bytes);

    /// <summary>The peers for which messages wait.</summary>
    public NodeSet Peers { get; private set; }

    public static bool IsBundle(ReadOnlySpan<byte> bytes) => bytes is [0, ..];

    /// <summary>Reads the next message of a bundle, and advances past it. Returns false if it is truncated.</summary>
    /// <param name="rest">The unread part of the bundle, after the zero byte.</param>
    public static bool TryReadMessage(ref ReadOnlySpan<byte> rest, out ReadOnlySpan<byte> message)
    {
        message = default;
        if (!BinaryPrimitives.TryReadUInt16LittleEndian(rest, out var length) || length > rest.Length - LengthBytes)
            return false;
        message = rest.Slice(LengthBytes, length);
        rest = rest[(LengthBytes + length)..];
        return true;
    }

    /// <summary>
    /// Adds a message to the peer's bundle if it is an acknowledgement, or a <c>Data</c> message that is sent for the
    /// first time. A retransmission is sent alone, because the bundle may have been lost on a path that drops large
    /// packets, and a short packet may still get through.
    /// </summary>
    /// <returns>
    /// False if the caller must send the message. The pending bundle has then been sent, so the order is preserved.
    /// </returns>
    public bool TryAdd(NodeId to, Message message, ReadOnlySpan<byte> bytes)
    {
        // Any other message gets the lowest position, so that it never counts as a first transmission.
        var position = message is Data data ? (data.Stream, data.Sequence) : default;
        var isFirstTransmission = position.CompareTo(_highestSent[to.Index]) > 0;
        if (isFirstTransmission) _highestSent[to.Index] = position;
        var fitsInBundle = MarkerBytes + LengthBytes + bytes.Length <= SecureChannel.MaxChunk;
        var canBundle = (isFirstTransmission || message is Acknowledge) && fitsInBundle;
        if (!canBundle)
        {
            Flush(to);
            return false;
        }

        var isFull = _pending[to.Index].Length + LengthBytes + bytes.Length > SecureChannel.MaxChunk;
        if (isFull) Flush(to);
        Add(to, bytes);
        return true;
    }

    public void FlushAll()
    {
        foreach (var peer in Peers) Flush(peer);
    }

    private void Add(NodeId to, ReadOnlySpan<byte> message)
    {
        ref var bundle = ref _pending[to.Index];
        var offset = Math.Max(MarkerBytes, bundle.Length);
        bundle.Bytes ??= new byte[SecureChannel.MaxChunk];
        BinaryPrimitives.WriteUInt16LittleEndian(bundle.Bytes.AsSpan(offset), (ushort)message.Length);
        message.CopyTo(bundle.Bytes.AsSpan(offset + LengthBytes));
        bundle.Length = offset + LengthBytes + message.Length;
        bundle.Count++;
        Peers += to;
    }

    private void Flush(NodeId to)
    {
        var (bytes, length, count) = _pending[to.Index];
        if (count == 0) return;
        _pending[to.Index] = (bytes, 0, 0);
        Peers -= to;
        // A single message is sent bare, without the marker and its length.
        var start = count == 1 ? MarkerBytes + LengthBytes : 0;
        send(to, bytes.AsSpan(start..length));
    }
}
