using System.Buffers.Text;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Ocf.Cli;

/// <summary>The one-time token that an administrator copies to a new node, as with kubeadm and Docker Swarm.</summary>
/// <param name="Fingerprint">The SHA-256 of the inviter's certificate, which authenticates the inviter.</param>
/// <param name="Secret">Sent inside TLS, where it authenticates the new node.</param>
internal sealed record JoinToken(byte[] Fingerprint, byte[] Secret)
{
    public const int SecretBytes = 16;

    private const string Prefix = "ocf1.";

    public static JoinToken Generate(X509Certificate certificate) =>
        new(certificate.GetCertHash(HashAlgorithmName.SHA256), RandomNumberGenerator.GetBytes(SecretBytes));

    public static JoinToken Parse(string text)
    {
        if (!text.StartsWith(Prefix, StringComparison.Ordinal)
            || !Base64Url.IsValid(text.AsSpan(Prefix.Length), out var length)
            || length != SHA256.HashSizeInBytes + SecretBytes)
            throw new CommandFailure(
                ExitCode.Usage, "that is no join token; copy the line that 'ocf cluster init' or 'invite' prints");
        var bytes = Base64Url.DecodeFromChars(text.AsSpan(Prefix.Length));
        return new JoinToken(bytes[..^SecretBytes], bytes[^SecretBytes..]);
    }

    public bool MatchesCertificate(X509Certificate? certificate) =>
        certificate is not null && certificate.GetCertHash(HashAlgorithmName.SHA256).SequenceEqual(Fingerprint);

    public override string ToString() => Prefix + Base64Url.EncodeToString([.. Fingerprint, .. Secret]);
}
