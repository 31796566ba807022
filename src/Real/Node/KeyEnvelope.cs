using System.Security.Cryptography;

namespace Ocf.Real;

/// <summary>
/// Encrypts a new cluster key for one node, using ECDH with ephemeral key pairs. Otherwise the old key and a recording
/// of the traffic would reveal the new key. An envelope consists of the sender's public key, an authentication tag and
/// the encrypted secret.
/// </summary>
internal static class KeyEnvelope
{
    private const int TagLength = 16;

    /// <summary>A constant nonce is safe, because each envelope is encrypted with its own key.</summary>
    private static readonly byte[] Nonce = new byte[12];

    public static ECDiffieHellman CreatePair() => ECDiffieHellman.Create(ECCurve.NamedCurves.nistP256);

    public static byte[] Seal(byte[] secret, ReadOnlySpan<byte> publicKey)
    {
        using var ownPair = CreatePair();
        using var cipher = DeriveCipher(ownPair, publicKey, out _);
        var tag = new byte[TagLength];
        var encrypted = new byte[secret.Length];
        cipher.Encrypt(Nonce, secret, encrypted, tag);
        return [.. ownPair.ExportSubjectPublicKeyInfo(), .. tag, .. encrypted];
    }

    /// <summary>Decrypts an envelope. Returns null if it is damaged, or was made for another key pair.</summary>
    public static byte[]? TryOpen(ReadOnlySpan<byte> envelope, ECDiffieHellman ownPair)
    {
        try
        {
            using var cipher = DeriveCipher(ownPair, envelope, out var keyLength);
            var secret = new byte[ClusterKey.MinBytes];
            cipher.Decrypt(Nonce, envelope[(keyLength + TagLength)..], envelope.Slice(keyLength, TagLength), secret);
            return secret;
        }
        catch (Exception fault) when (fault is CryptographicException or ArgumentException)
        {
            return null;
        }
    }

    /// <summary>Derives the cipher that both sides share.</summary>
    /// <param name="publicKey">Begins with the other side's public key.</param>
    /// <param name="keyLength">The length of that public key.</param>
    private static AesGcm DeriveCipher(ECDiffieHellman ownPair, ReadOnlySpan<byte> publicKey, out int keyLength)
    {
        using var peer = ECDiffieHellman.Create();
        peer.ImportSubjectPublicKeyInfo(publicKey, out keyLength);
        using var peerKey = peer.PublicKey;
        return new AesGcm(ownPair.DeriveKeyFromHash(peerKey, HashAlgorithmName.SHA256), TagLength);
    }
}
