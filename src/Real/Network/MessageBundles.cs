using System.Buffers.Binary;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// Joins the short messages of one turn for each peer. A packet costs far more than its bytes: a seal, the way through
/// the kernel, and a wake-up of its receiver. A bundle fits one packet, so it is no more likely to be lost than one
/// message is.
/// </summary>
/// <remarks>A bundle is a zero, which is the tag of no message, and then each message behind its length.</remarks>
internal sealed class MessageBundles(MessageBundles.Sender send)
{
    private const int LengthBytes = sizeof(ushort);

    private readonly (byte[]? Bytes, int Length, int Count)[] _open = new (byte[]?, int, int)[NodeSet.Capacity];

    public delegate void Sender(NodeId to, ReadOnlySpan<byte> bytes);

    /// <summary>The peers for which messages wait.</summary>
    public NodeSet Peers { get; private set; }

    public static bool IsBundle(ReadOnlySpan<byte> bytes) => bytes is [0, ..];

    /// <summary>Takes the next message from what follows the zero. False if the rest is cut short.</summary>
    public static bool TryTake(ref ReadOnlySpan<byte> rest, out ReadOnlySpan<byte> message)
    {
        message = default;
        if (!BinaryPrimitives.TryReadUInt16LittleEndian(rest, out var length) || length > rest.Length - LengthBytes)
            return false;
        message = rest.Slice(LengthBytes, length);
        rest = rest[(LengthBytes + length)..];
        return true;
    }

    /// <summary>A message that is too long for a bundle leaves at once, behind those that wait.</summary>
    public void Add(NodeId to, ReadOnlySpan<byte> message)
    {
        ref var open = ref _open[to.Index];
        if (open.Length + LengthBytes + message.Length > SecureChannel.MaxPiece) Release(to);
        if (1 + LengthBytes + message.Length > SecureChannel.MaxPiece)
        {
            send(to, message);
            return;
        }

        var at = Math.Max(1, open.Length);
        open.Bytes ??= new byte[SecureChannel.MaxPiece];
        BinaryPrimitives.WriteUInt16LittleEndian(open.Bytes.AsSpan(at), (ushort)message.Length);
        message.CopyTo(open.Bytes.AsSpan(at + LengthBytes));
        (open.Length, open.Count, Peers) = (at + LengthBytes + message.Length, open.Count + 1, Peers + to);
    }

    public void ReleaseAll()
    {
        foreach (var peer in Peers) Release(peer);
    }

    private void Release(NodeId to)
    {
        var (bytes, length, count) = _open[to.Index];
        if (count == 0) return;
        (_open[to.Index], Peers) = ((bytes, 0, 0), Peers - to);
        send(to, bytes.AsSpan((count == 1 ? 1 + LengthBytes : 0)..length));
    }
}
