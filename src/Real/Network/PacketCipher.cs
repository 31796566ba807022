using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>Encrypts and decrypts packets with AES-256-GCM under one key. Not thread-safe.</summary>
/// <remarks>
/// <see cref="AesGcm"/> calls OpenSSL too, but clears its error queue before each of five steps, which for a packet
/// takes longer than the encryption itself. So OpenSSL 3 is called directly where the system has it.
/// </remarks>
internal sealed partial class PacketCipher : IDisposable
{
    public const int TagLength = 16;

    /// <summary>The length of a packet's optional digest, which forms half of the nonce.</summary>
    public const int DigestLength = 6;

    /// <summary>The counter fills 6 bytes of the nonce, enough for eight years at a million packets a second.</summary>
    public const ulong MaxCounter = (1UL << 48) - 1;

    private const string OpenSsl = "libcrypto.so.3";
    private const int NonceLength = 12;
    private const int KeyLength = 32;
    private const int GetTag = 0x10; // EVP_CTRL_GCM_GET_TAG
    private const int SetTag = 0x11; // EVP_CTRL_GCM_SET_TAG
    private const int Success = 1; // The result of an OpenSSL function that has succeeded.

    private static readonly bool HasOpenSsl = NativeLibrary.TryLoad(OpenSsl, out _);

    private readonly AesGcm? _aesGcm;
    private nint _context;

    /// <param name="isPortable">Forces the use of the runtime's class, even if OpenSSL 3 is available.</param>
    public PacketCipher(byte[] key, bool isPortable = false)
    {
        Invariant.That(key.Length == KeyLength);
        if (isPortable || !HasOpenSsl)
        {
            _aesGcm = new AesGcm(key, TagLength);
            return;
        }

        _context = NewContext();
        Invariant.That(_context != 0);
        var result = CipherInit(_context, Aes256Gcm(), engine: 0, key, nonce: null, encrypts: 1);
        Invariant.That(result == Success);
    }

    /// <summary>Encrypts and authenticates a packet.</summary>
    /// <param name="counter">Forms half of the nonce, so it must never repeat under this key.</param>
    /// <param name="header">Authenticated, and not encrypted.</param>
    /// <param name="sealedBytes">Receives the encrypted bytes, followed by the tag.</param>
    /// <param name="digest">A digest of the packet, as the other half of the nonce. If empty, zeros are used.</param>
    public void Seal(
        ulong counter, ReadOnlySpan<byte> header, ReadOnlySpan<byte> plain, Span<byte> sealedBytes,
        ReadOnlySpan<byte> digest = default)
    {
        var nonce = BuildNonce(counter, digest, stackalloc byte[NonceLength]);
        var ciphertext = sealedBytes[..plain.Length];
        var tag = sealedBytes.Slice(plain.Length, TagLength);
        if (_aesGcm is not null)
        {
            _aesGcm.Encrypt(nonce, plain, ciphertext, tag, header);
            return;
        }

        Transform(nonce, header, plain, ciphertext, encrypts: 1);
        Invariant.That(CipherFinal(_context, tag, out _) == Success);
        Invariant.That(CipherControl(_context, GetTag, TagLength, tag) == Success);
    }

    /// <summary>Verifies and decrypts a packet.</summary>
    /// <returns>False if the bytes were not sealed with this key, counter and header.</returns>
    public bool TryOpen(
        ulong counter, ReadOnlySpan<byte> header, ReadOnlySpan<byte> sealedBytes, Span<byte> plain,
        ReadOnlySpan<byte> digest = default)
    {
        var nonce = BuildNonce(counter, digest, stackalloc byte[NonceLength]);
        Span<byte> tag = stackalloc byte[TagLength];
        sealedBytes[^TagLength..].CopyTo(tag);
        var ciphertext = sealedBytes[..^TagLength];
        plain = plain[..ciphertext.Length];
        if (_aesGcm is null)
        {
            Transform(nonce, header, ciphertext, plain, encrypts: 0);
            var isAuthentic = CipherControl(_context, SetTag, TagLength, tag) == Success
                && CipherFinal(_context, tag, out _) == Success;
            if (isAuthentic) return true;
            plain.Clear();
            return false;
        }

        try
        {
            _aesGcm.Decrypt(nonce, ciphertext, tag, plain, header);
            return true;
        }
        catch (AuthenticationTagMismatchException)
        {
            return false;
        }
    }

    public void Dispose()
    {
        _aesGcm?.Dispose();
        if (_context != 0) FreeContext(_context);
        _context = 0;
    }

    /// <summary>Fills the nonce: 4 bytes of the digest, 6 of the counter, and the last 2 of the digest.</summary>
    private static Span<byte> BuildNonce(ulong counter, ReadOnlySpan<byte> digest, Span<byte> nonce)
    {
        nonce.Clear();
        // The counter is written as 8 bytes, but its top 2 are zero (see MaxCounter), so the digest may overwrite them.
        BinaryPrimitives.WriteUInt64LittleEndian(nonce[4..], counter);
        if (digest.IsEmpty) return nonce;
        digest[..4].CopyTo(nonce);
        digest[4..].CopyTo(nonce[^2..]);
        return nonce;
    }

    private void Transform(
        ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> header, ReadOnlySpan<byte> from, Span<byte> to, int encrypts)
    {
        ObjectDisposedException.ThrowIf(_context == 0, this);
        Invariant.That(CipherInit(_context, cipher: 0, engine: 0, key: null, nonce, encrypts) == Success);
        // Input without an output buffer is authenticated, but not encrypted.
        Invariant.That(CipherUpdate(_context, to: null, out _, header, header.Length) == Success);
        var result = CipherUpdate(_context, to, out var written, from, from.Length);
        Invariant.That(result == Success && written == to.Length);
    }

    [LibraryImport(OpenSsl, EntryPoint = "EVP_CIPHER_CTX_new")]
    private static partial nint NewContext();

    [LibraryImport(OpenSsl, EntryPoint = "EVP_CIPHER_CTX_free")]
    private static partial void FreeContext(nint context);

    [LibraryImport(OpenSsl, EntryPoint = "EVP_aes_256_gcm")]
    private static partial nint Aes256Gcm();

    [LibraryImport(OpenSsl, EntryPoint = "EVP_CipherInit_ex")]
    private static partial int CipherInit(
        nint context, nint cipher, nint engine, ReadOnlySpan<byte> key, ReadOnlySpan<byte> nonce, int encrypts);

    [LibraryImport(OpenSsl, EntryPoint = "EVP_CipherUpdate")]
    private static partial int CipherUpdate(
        nint context, Span<byte> to, out int done, ReadOnlySpan<byte> from, int count);

    [LibraryImport(OpenSsl, EntryPoint = "EVP_CipherFinal_ex")]
    private static partial int CipherFinal(nint context, Span<byte> unused, out int written);

    [LibraryImport(OpenSsl, EntryPoint = "EVP_CIPHER_CTX_ctrl")]
    private static partial int CipherControl(nint context, int what, int length, Span<byte> tag);
}
