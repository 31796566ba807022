using System.Security.Cryptography;

namespace Ocf.Real;

/// <summary>
/// The challenge-response handshake that establishes which incarnation of a peer is running. Each side sends a random
/// challenge in a greeting and trusts only an answer to it, so no recorded packet can open a session after either side
/// restarts. It takes one round trip, or at most two during a key rotation, because greetings use each key in turn.
/// </summary>
/// <param name="ownSession">This node's session id, which identifies its incarnation.</param>
internal sealed class Handshake(ClusterKey key, byte self, byte peer, byte[] ownSession)
{
    public const int FrameLength = FrameHeader.Length + MacLength;

    /// <summary>
    /// A flag that says that the sender can decrypt <see cref="FrameKind.DigestData"/>. A greeting carries its flags in
    /// the counter field of its header. Earlier releases leave that field at zero and ignore it.
    /// </summary>
    public const ulong SupportsDigests = 1;

    /// <summary>A second flag in that counter: the sender can unpack <see cref="MessageBundles"/>.</summary>
    public const ulong SupportsBundles = 2;

    private const int MacLength = 32;

    private readonly byte[][] _macKeys =
        [.. key.AcceptedKeys.Select(each => each.Derive("hello", context: [], MacLength))];
    private byte[]? _challenge;
    private int _greetingCount;

    /// <summary>
    /// Writes a greeting. The challenge stays the same until it is answered: on a link slower than our timeout the
    /// answer to a greeting would otherwise always come too late.
    /// </summary>
    public void WriteHello(Span<byte> frame)
    {
        _challenge ??= RandomNumberGenerator.GetBytes(FrameHeader.SessionLength);
        var keyIndexToTry = _greetingCount % _macKeys.Length;
        _greetingCount++;
        Write(frame, FrameKind.Hello, _challenge, keyIndexToTry);
    }

    /// <summary>Writes the answer to a peer's greeting.</summary>
    /// <param name="keyIndex">The index of the key with which the greeting was made.</param>
    public void WriteAnswer(Span<byte> frame, ReadOnlySpan<byte> challenge, int keyIndex) =>
        Write(frame, FrameKind.Answer, challenge, keyIndex);

    /// <summary>Authenticates a greeting or an answer.</summary>
    /// <returns>The index of the key with which it was made; -1 if no key matches.</returns>
    public int FindKey(ReadOnlySpan<byte> frame)
    {
        if (frame.Length != FrameLength) return -1;
        Span<byte> mac = stackalloc byte[MacLength];
        for (var i = 0; i < _macKeys.Length; i++)
        {
            HMACSHA256.HashData(_macKeys[i], frame[..FrameHeader.Length], mac);
            if (CryptographicOperations.FixedTimeEquals(mac, frame[FrameHeader.Length..])) return i;
        }

        return -1;
    }

    /// <summary>
    /// Whether the answer matches the pending challenge. True only once for each challenge, because a replayed answer
    /// proves nothing.
    /// </summary>
    public bool TryAcceptAnswer(ReadOnlySpan<byte> answer)
    {
        if (_challenge is null || !FrameHeader.Bound(answer).SequenceEqual(_challenge)) return false;
        _challenge = null;
        return true;
    }

    /// <summary>
    /// Writes a frame's header, followed by its MAC. <paramref name="challenge"/> is the challenge, which the header
    /// carries in its <c>Bound</c> field.
    /// </summary>
    private void Write(Span<byte> frame, FrameKind kind, ReadOnlySpan<byte> challenge, int keyIndex)
    {
        new FrameHeader(kind, self, peer, SupportsDigests | SupportsBundles)
            .Write(frame, key.Id, ownSession, challenge);
        HMACSHA256.HashData(
            _macKeys[keyIndex], frame[..FrameHeader.Length], frame.Slice(FrameHeader.Length, MacLength));
    }
}
