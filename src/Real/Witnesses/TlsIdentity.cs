using System.Net.Security;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Ocf.Real;

/// <summary>
/// The P-256 key pair of an arbiter or of a cluster. Peers pin the public key and ignore the rest of the certificate,
/// so there is no authority, nothing expires, and a wrong clock does no harm.
/// </summary>
internal sealed class TlsIdentity
{
    public const int SecretBytes = 32;

    /// <summary>Caches the identity of each key, because a node whose arbiter is down reconnects repeatedly.</summary>
    private static readonly ConditionalWeakTable<ClusterKey, TlsIdentity> Cache = [];

    public TlsIdentity(byte[] secret)
    {
        // Without its top bit the number is below the order of the curve.
        byte[] scalar = [(byte)(secret[0] & 0x7f), .. secret[1..]];
        using var key = ECDsa.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = scalar });
        var certificate = new CertificateRequest("CN=ocf", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(1000));
        Fingerprint = ComputeFingerprint(certificate);
        Certificate = SslStreamCertificateContext.Create(certificate, null, offline: true);
    }

    /// <summary>The SHA-256 of the public key, in lower-case hex.</summary>
    public string Fingerprint { get; }

    public SslStreamCertificateContext Certificate { get; }

    /// <summary>
    /// Derives the cluster's identity from the cluster key. It is the same on every node, so there is no second secret
    /// to distribute.
    /// </summary>
    public static TlsIdentity FromClusterKey(ClusterKey key) =>
        Cache.GetValue(key, _ => new(key.Derive("arbiter client", context: [], SecretBytes)));

    /// <returns>Empty if there is no certificate.</returns>
    public static string ComputeFingerprint(X509Certificate? certificate) => certificate is X509Certificate2 x509
        ? Convert.ToHexStringLower(SHA256.HashData(x509.PublicKey.ExportSubjectPublicKeyInfo()))
        : "";

    public static bool IsFingerprint(string text) =>
        text.Length == 2 * SHA256.HashSizeInBytes && text.All(char.IsAsciiHexDigitLower);
}
