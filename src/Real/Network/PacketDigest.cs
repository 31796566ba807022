using System.Security.Cryptography;

namespace Ocf.Real;

/// <summary>
/// Computes the half of a nonce that depends on the packet's content. A machine that is restored from a memory snapshot
/// repeats its counters, and may repeat its random numbers. With this digest, different packets still get different
/// nonces.
/// </summary>
/// <remarks>
/// The construction is that of AES-GCM-SIV (RFC 8452): compute a universal hash of the packet, and encrypt that hash as
/// one AES block under a second key. The hash is GMAC with a fixed nonce, which is safe because only its encrypted form
/// leaves this class. HMAC-SHA256 would cost several times as much as encrypting the packet. Only the sender computes
/// digests, so both keys are random and are never shared.
/// </remarks>
internal sealed class PacketDigest : IDisposable
{
    private readonly PacketCipher _gmac = new(RandomNumberGenerator.GetBytes(32));
    private readonly ICryptoTransform _blockCipher;
    private readonly byte[] _gmacTag = new byte[PacketCipher.TagLength];
    private readonly byte[] _digest = new byte[PacketCipher.TagLength];

    public PacketDigest()
    {
        using var aes = Aes.Create();
        aes.Mode = CipherMode.ECB;
        aes.Padding = PaddingMode.None;
        _blockCipher = aes.CreateEncryptor();
    }

    /// <summary>Computes the digest of a packet. The result is valid until the next call.</summary>
    public ReadOnlySpan<byte> Compute(ReadOnlySpan<byte> header, ReadOnlySpan<byte> plain)
    {
        Span<byte> packet = stackalloc byte[header.Length + plain.Length];
        header.CopyTo(packet);
        plain.CopyTo(packet[header.Length..]);
        // GMAC is GCM without plaintext: the whole packet is authenticated data, and the tag is the hash.
        _gmac.Seal(counter: 0, header: packet, plain: [], _gmacTag);
        _blockCipher.TransformBlock(_gmacTag, 0, _gmacTag.Length, _digest, 0);
        return _digest.AsSpan(0, PacketCipher.DigestLength);
    }

    public void Dispose()
    {
        _gmac.Dispose();
        _blockCipher.Dispose();
    }
}
