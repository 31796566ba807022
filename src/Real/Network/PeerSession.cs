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

    private readonly byte[] _ownSessionId;

    // The key derivation contexts of the two directions.
    private readonly byte[] _sendContext;
    private readonly byte[] _receiveContext;
    private readonly ReplayWindow _window = new();
    private readonly PacketDigest _digests = new();

    private ClusterKey _key;
    private ClusterKey _sendingKey;
    private PacketCipher _sendCipher;

    // One cipher for each known cluster key, because the peer may send with another key than it used in the handshake.
    private PacketCipher[] _receiveCiphers;
    private FrameHeader _lastSentHeader;

    /// <param name="key">The cluster key, with the previous one if this node knows it.</param>
    /// <param name="keyIndex">The index of the key that the peer certainly knows.</param>
    /// <param name="kind">The kind of data packet that the peer can decrypt.</param>
    public PeerSession(
        ClusterKey key, int keyIndex, byte self, byte peer, byte[] ownSessionId, ReadOnlySpan<byte> peerSessionId,
        FrameKind kind)
    {
        _ownSessionId = ownSessionId;
        PeerSessionId = peerSessionId.ToArray();
        _lastSentHeader = new FrameHeader(kind, self, peer, Counter: 0);
        _sendContext = [self, peer, .. ownSessionId, .. peerSessionId];
        _receiveContext = [peer, self, .. peerSessionId, .. ownSessionId];
        _key = key;
        _sendingKey = key.AcceptedKeys[keyIndex];
        HasProvedKey = [.. key.AcceptedKeys.Select((_, index) => index == keyIndex)];
        _sendCipher = CreateCipher(_sendingKey, _sendContext);
        _receiveCiphers = [.. key.AcceptedKeys.Select(each => CreateCipher(each, _receiveContext))];
    }

    public byte[] PeerSessionId { get; }

    /// <summary>By key: whether this incarnation of the peer has proved that it has the key.</summary>
    public bool[] HasProvedKey { get; private set; }

    public Reassembly Reassembly { get; } = new(SecureChannel.MaxChunk);

    /// <summary>Writes the next packet. Its counter is part of its nonce.</summary>
    public void Seal(Span<byte> frame, ReadOnlySpan<byte> plain)
    {
        Invariant.That(_lastSentHeader.Counter < PacketCipher.MaxCounter);
        _lastSentHeader = _lastSentHeader with { Counter = _lastSentHeader.Counter + 1 };
        _lastSentHeader.Write(frame, _key.Id, _ownSessionId, PeerSessionId);
        var header = frame[..FrameHeader.Length];
        if (_lastSentHeader.Kind == FrameKind.DigestData)
            _digests.Compute(header, plain).CopyTo(header[FrameHeader.DigestAt..]);
        _sendCipher.Seal(
            _lastSentHeader.Counter, header, plain, frame[FrameHeader.Length..], _lastSentHeader.Digest(header));
    }

    /// <summary>Decrypts a packet into <paramref name="plain"/>.</summary>
    /// <returns>Why the packet must be dropped, or <see cref="FrameFault.None"/>.</returns>
    public FrameFault TryOpen(ReadOnlySpan<byte> frame, in FrameHeader header, Span<byte> plain)
    {
        var counter = header.Counter;
        var digest = header.Digest(frame);
        // With several networks every packet comes more than once.
        if (_window.HasSeen(counter)) return FrameFault.Replayed;
        foreach (var cipher in _receiveCiphers)
            if (cipher.TryOpen(counter, frame[..FrameHeader.Length], frame[FrameHeader.Length..], plain, digest))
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
        _sendCipher.Dispose();
        _sendingKey = key;
        _sendCipher = CreateCipher(key, _sendContext);
    }

    /// <summary>
    /// Replaces the accepted keys. If the key for sending is not among them, the oldest of them is used instead.
    /// </summary>
    public void ReplaceKey(ClusterKey key)
    {
        HasProvedKey = [.. key.AcceptedKeys.Select(WasProved)];
        if (key.IndexOf(_sendingKey) < 0) SendWith(key.AcceptedKeys[^1]);
        foreach (var cipher in _receiveCiphers) cipher.Dispose();
        _key = key;
        _receiveCiphers = [.. key.AcceptedKeys.Select(each => CreateCipher(each, _receiveContext))];
    }

    public void Dispose()
    {
        _digests.Dispose();
        _sendCipher.Dispose();
        foreach (var cipher in _receiveCiphers) cipher.Dispose();
    }

    private bool WasProved(ClusterKey candidate)
    {
        var index = _key.IndexOf(candidate);
        return index >= 0 && HasProvedKey[index];
    }

    private static PacketCipher CreateCipher(ClusterKey key, byte[] direction) =>
        new(key.Derive("data", direction, KeyLength));
}
