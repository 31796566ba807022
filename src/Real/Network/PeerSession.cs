using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// The encrypted session between this incarnation of this node and one incarnation of a peer: a key for each direction,
/// derived from both session ids, and the packet counters. A packet recorded in an earlier incarnation of either node
/// cannot be decrypted with these keys.
/// </summary>
internal sealed class PeerSession : IDisposable
{
    public const int TagLength = PacketCipher.TagLength;
    private const int KeyLength = 32;

    private readonly byte[] _own;

    // The key derivation contexts of the two directions.
    private readonly byte[] _outward;
    private readonly byte[] _inward;
    private readonly ReplayWindow _window = new();
    private readonly PacketDigest _digests = new();

    private ClusterKey _key;
    private ClusterKey _sendingKey;
    private PacketCipher _sending;

    // One cipher for each known cluster key, because the peer may send with another key than it used in the handshake.
    private PacketCipher[] _receiving;
    private FrameHeader _last;

    /// <param name="key">The cluster key, with the previous one if this node knows it.</param>
    /// <param name="known">The index of the key that the peer certainly knows.</param>
    /// <param name="kind">The kind of data packet that the peer can decrypt.</param>
    public PeerSession(
        ClusterKey key, int known, byte self, byte peer, byte[] own, ReadOnlySpan<byte> theirs, FrameKind kind)
    {
        _own = own;
        Theirs = theirs.ToArray();
        _last = new FrameHeader(kind, self, peer, Counter: 0);
        _outward = [self, peer, .. own, .. theirs];
        _inward = [peer, self, .. theirs, .. own];
        _key = key;
        _sendingKey = key.Known[known];
        HasShown = [.. key.Known.Select((_, index) => index == known)];
        _sending = CipherOf(_sendingKey, _outward);
        _receiving = [.. key.Known.Select(each => CipherOf(each, _inward))];
    }

    public byte[] Theirs { get; }

    /// <summary>By key: whether this incarnation of the peer has proved that it has the key.</summary>
    public bool[] HasShown { get; private set; }

    public Reassembly Reassembly { get; } = new(SecureChannel.MaxChunk);

    /// <summary>Writes the next packet. Its counter is part of its nonce.</summary>
    public void Seal(Span<byte> frame, ReadOnlySpan<byte> plain)
    {
        Invariant.That(_last.Counter < PacketCipher.MaxCounter);
        _last = _last with { Counter = _last.Counter + 1 };
        _last.Write(frame, _key.Id, _own, Theirs);
        var header = frame[..FrameHeader.Length];
        if (_last.Kind == FrameKind.DigestData) _digests.Of(header, plain).CopyTo(header[FrameHeader.DigestAt..]);
        _sending.Seal(_last.Counter, header, plain, frame[FrameHeader.Length..], _last.Digest(header));
    }

    /// <summary>Decrypts a packet into <paramref name="plain"/>.</summary>
    /// <returns>Why the packet must be dropped, or <see cref="FrameFault.None"/>.</returns>
    public FrameFault TryOpen(ReadOnlySpan<byte> frame, in FrameHeader header, Span<byte> plain)
    {
        var counter = header.Counter;
        var digest = header.Digest(frame);
        // With several networks every packet comes more than once.
        if (_window.HasSeen(counter)) return FrameFault.Replayed;
        foreach (var key in _receiving)
            if (key.TryOpen(counter, frame[..FrameHeader.Length], frame[FrameHeader.Length..], plain, digest))
                return _window.TryAccept(counter) ? FrameFault.None : FrameFault.Replayed;
        return FrameFault.Forged;
    }

    /// <summary>
    /// Switches the key for sending. The counter continues, so no nonce repeats if the session returns to an earlier
    /// key.
    /// </summary>
    public void SendWith(ClusterKey key)
    {
        if (ReferenceEquals(key, _sendingKey)) return;
        _sending.Dispose();
        _sendingKey = key;
        _sending = CipherOf(key, _outward);
    }

    /// <summary>
    /// Replaces the accepted keys. If the key for sending is not among them, the oldest of them is used instead.
    /// </summary>
    public void Replace(ClusterKey key)
    {
        HasShown = [.. key.Known.Select(WasProved)];
        if (key.IndexOf(_sendingKey) < 0) SendWith(key.Known[^1]);
        foreach (var cipher in _receiving) cipher.Dispose();
        _key = key;
        _receiving = [.. key.Known.Select(each => CipherOf(each, _inward))];
    }

    public void Dispose()
    {
        _digests.Dispose();
        _sending.Dispose();
        foreach (var key in _receiving) key.Dispose();
    }

    private bool WasProved(ClusterKey candidate)
    {
        var index = _key.IndexOf(candidate);
        return index >= 0 && HasShown[index];
    }

    private static PacketCipher CipherOf(ClusterKey key, byte[] direction) =>
        new(key.Derive("data", direction, KeyLength));
}
