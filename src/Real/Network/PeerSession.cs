namespace Ocf.Real;

/// <summary>
/// What this life of this node shares with one life of one peer: a key for each direction, made from both sessions, and
/// the counters under them. A packet recorded in an earlier life of either opens under no key of this one.
/// </summary>
internal sealed class PeerSession : IDisposable
{
    public const int TagLength = PacketCipher.TagLength;
    private const int KeyLength = 32;

    private readonly byte[] _outward;
    private readonly byte[] _inward;
    private readonly ReplayWindow _window = new();
    private ClusterKey _key;
    private ClusterKey _sendingKey;
    private PacketCipher _sending;

    // The peer may have been shown another key than it has shown to this node.
    private PacketCipher[] _receiving;
    private ulong _counter;

    /// <param name="key">That of the cluster, with the former one if this node knows it.</param>
    /// <param name="known">Which of them the peer knows for certain.</param>
    public PeerSession(
        ClusterKey key, int known, byte self, byte peer, ReadOnlySpan<byte> own, ReadOnlySpan<byte> theirs)
    {
        Theirs = theirs.ToArray();
        _outward = [self, peer, .. own, .. theirs];
        _inward = [peer, self, .. theirs, .. own];
        (_key, _sendingKey) = (key, key.Known[known]);
        HasShown = [.. key.Known.Select((_, index) => index == known)];
        _sending = CipherOf(_sendingKey, _outward);
        _receiving = [.. key.Known.Select(each => CipherOf(each, _inward))];
    }

    public byte[] Theirs { get; }

    /// <summary>By key: whether this life of the peer has proved that it has the key.</summary>
    public bool[] HasShown { get; private set; }

    public Reassembly Reassembly { get; } = new(SecureChannel.MaxPiece);

    /// <summary>The counter of the next packet; it is also its nonce, so it never repeats under one key.</summary>
    public ulong NextCounter() => ++_counter;

    /// <summary>Encrypts in place behind the header that is already in the frame.</summary>
    public void Seal(Span<byte> frame, ulong counter, ReadOnlySpan<byte> plain) =>
        _sending.Seal(counter, frame[..FrameHeader.Length], plain, frame[FrameHeader.Length..]);

    /// <summary>Decrypts into <paramref name="plain"/>; says what is wrong with the packet, if anything is.</summary>
    public FrameFault TryOpen(ReadOnlySpan<byte> frame, ulong counter, Span<byte> plain)
    {
        // With several networks every packet comes more than once.
        if (_window.HasSeen(counter)) return FrameFault.Replayed;
        foreach (var key in _receiving)
            if (key.TryOpen(counter, frame[..FrameHeader.Length], frame[FrameHeader.Length..], plain))
                return _window.TryAccept(counter) ? FrameFault.None : FrameFault.Replayed;
        return FrameFault.Forged;
    }

    /// <summary>The counter goes on, so no nonce repeats if the session returns to a key.</summary>
    public void SendWith(ClusterKey key)
    {
        if (ReferenceEquals(key, _sendingKey)) return;
        _sending.Dispose();
        (_sendingKey, _sending) = (key, CipherOf(key, _outward));
    }

    /// <summary>From now on the session knows these keys only.</summary>
    public void Replace(ClusterKey key)
    {
        HasShown = [.. key.Known.Select(each => _key.IndexOf(each) is >= 0 and var index && HasShown[index])];
        if (key.IndexOf(_sendingKey) < 0) SendWith(key.Known[^1]);
        foreach (var cipher in _receiving) cipher.Dispose();
        (_key, _receiving) = (key, [.. key.Known.Select(each => CipherOf(each, _inward))]);
    }

    public void Dispose()
    {
        _sending.Dispose();
        foreach (var key in _receiving) key.Dispose();
    }

    private static PacketCipher CipherOf(ClusterKey key, byte[] direction) =>
        new(key.Derive("data", direction, KeyLength));
}
