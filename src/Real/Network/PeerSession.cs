namespace Ocf.Real;

/// <summary>
/// What this life of this node shares with one life of one peer: a key for each direction, made from both sessions, and
/// the counters under them. A packet recorded in an earlier life of either opens under no key of this one.
/// </summary>
internal sealed class PeerSession : IDisposable
{
    public const int TagLength = PacketCipher.TagLength;
    private const int KeyLength = 32;

    private readonly PacketCipher _sending;

    // The peer may have been shown another key than it has shown to this node.
    private readonly PacketCipher[] _receiving;
    private readonly ReplayWindow _window = new();
    private ulong _counter;

    /// <param name="keys">Those of the cluster that this node knows.</param>
    /// <param name="known">Which of them the peer knows for certain.</param>
    public PeerSession(
        ClusterKey[] keys, int known, byte self, byte peer, ReadOnlySpan<byte> own, ReadOnlySpan<byte> theirs)
    {
        Theirs = theirs.ToArray();
        HasShown = new bool[keys.Length];
        HasShown[known] = true;
        _sending = new PacketCipher(DirectionKey(keys[known], self, peer, own, theirs));
        _receiving = new PacketCipher[keys.Length];
        for (var i = 0; i < keys.Length; i++)
            _receiving[i] = new PacketCipher(DirectionKey(keys[i], peer, self, theirs, own));
    }

    public byte[] Theirs { get; }

    /// <summary>By key: whether this life of the peer has proved that it has the key.</summary>
    public bool[] HasShown { get; }

    public Reassembly Reassembly { get; } = new(SecureChannel.MaxPiece);

    /// <summary>The counter of the next packet; it is also its nonce, so it never repeats under one key.</summary>
    public ulong NextCounter() => ++_counter;

    /// <summary>Encrypts in place behind the header that is already in the frame.</summary>
    public void Seal(Span<byte> frame, ulong counter, ReadOnlySpan<byte> plain) =>
        _sending.Seal(counter, frame[..FrameHeader.Length], plain, frame[FrameHeader.Length..]);

    /// <summary>Decrypts into <paramref name="plain"/>; says what is wrong with the packet, if anything is.</summary>
    public FrameFault TryOpen(ReadOnlySpan<byte> frame, ulong counter, Span<byte> plain)
    {
        foreach (var key in _receiving)
            if (key.TryOpen(counter, frame[..FrameHeader.Length], frame[FrameHeader.Length..], plain))
                return _window.TryAccept(counter) ? FrameFault.None : FrameFault.Replayed;
        return FrameFault.Forged;
    }

    public void Dispose()
    {
        _sending.Dispose();
        foreach (var key in _receiving) key.Dispose();
    }

    private static byte[] DirectionKey(
        ClusterKey key, byte from, byte to, ReadOnlySpan<byte> fromSession, ReadOnlySpan<byte> toSession) =>
        key.Derive("data", [from, to, .. fromSession, .. toSession], KeyLength);
}
