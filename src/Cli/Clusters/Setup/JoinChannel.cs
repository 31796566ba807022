using System.Buffers.Binary;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>
/// The connection between an inviter and a joining node: length-prefixed frames over TLS 1.3. The new node sends its
/// secret and receives an offer. If it accepts, which spends the token, it receives the cluster file and the keys. It
/// then reports that it is ready, and the inviter confirms that the join is complete.
/// </summary>
internal sealed class JoinChannel(Socket socket, CancellationToken stop) : IDisposable
{
    private static readonly TimeSpan HandshakeTimeout = TimeSpan.FromSeconds(60);

    private readonly SslStream _stream = new(new NetworkStream(socket, ownsSocket: true));

    /// <summary>Performs the TLS handshake as the inviter.</summary>
    /// <returns>The secret that the peer presents.</returns>
    public async Task<byte[]> AcceptAsync(X509Certificate2 certificate)
    {
        using var limit = ClientCommand.CreateTimeoutSource(HandshakeTimeout, stop);
        var options = new SslServerAuthenticationOptions
        {
            ServerCertificateContext = SslStreamCertificateContext.Create(certificate, null, offline: true),
            EnabledSslProtocols = SslProtocols.Tls13,
        };
        await _stream.AuthenticateAsServerAsync(options, limit.Token);
        var secret = new byte[JoinToken.SecretBytes];
        await _stream.ReadExactlyAsync(secret, limit.Token);
        return secret;
    }

    /// <summary>
    /// Connects as the joining node: verifies the inviter's certificate against the token, then sends the secret.
    /// </summary>
    /// <exception cref="AuthenticationException">The peer is not the inviter. The secret was not sent.</exception>
    public async Task PresentTokenAsync(JoinToken token)
    {
        using var limit = ClientCommand.CreateTimeoutSource(HandshakeTimeout, stop);
        var options = new SslClientAuthenticationOptions
        {
            EnabledSslProtocols = SslProtocols.Tls13,
            RemoteCertificateValidationCallback = (_, certificate, _, _) => token.MatchesCertificate(certificate),
            CertificateChainPolicy = new X509ChainPolicy
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                RevocationMode = X509RevocationMode.NoCheck,
                DisableCertificateDownloads = true,
            },
        };
        await _stream.AuthenticateAsClientAsync(options, limit.Token);
        await _stream.WriteAsync(token.Secret, limit.Token);
    }

    public Task SendAsync(byte[] content) => WriteAsync(content.Length, content);

    /// <summary>
    /// Sends a refusal, marked by a negative length. The peer's next <see cref="ReceiveAsync"/> throws with this
    /// reason.
    /// </summary>
    public Task RefuseAsync(string reason) =>
        WriteAsync(-Encoding.UTF8.GetByteCount(reason), Encoding.UTF8.GetBytes(reason));

    /// <summary>Returns the content of the next frame.</summary>
    /// <exception cref="CommandFailure">The frame is a refusal.</exception>
    public async Task<byte[]> ReceiveAsync()
    {
        var header = new byte[sizeof(int)];
        await _stream.ReadExactlyAsync(header, stop);
        long length = BinaryPrimitives.ReadInt32BigEndian(header);
        if (Math.Abs(length) > ConfigurationChange.MaxFile) throw new IOException("the peer has sent too long a frame");
        var content = new byte[Math.Abs(length)];
        await _stream.ReadExactlyAsync(content, stop);
        return length >= 0 ? content : throw new CommandFailure(ExitCode.Unsatisfied, Encoding.UTF8.GetString(content));
    }

    public void Dispose() => _stream.Dispose();

    private async Task WriteAsync(int length, byte[] content)
    {
        byte[] frame = [0, 0, 0, 0, .. content];
        BinaryPrimitives.WriteInt32BigEndian(frame, length);
        await _stream.WriteAsync(frame, stop);
    }
}

/// <summary>The inviter's offer, which the joining machine checks before it spends its token.</summary>
/// <param name="IsNew">Whether the node is not configured yet, so that the cluster adds it once it runs.</param>
/// <param name="Id">
/// The cluster's id. Zero before the cluster is founded, or if the inviter runs an earlier release.
/// </param>
internal sealed record JoinOffer(string Cluster, string Node, string Address, bool IsNew, ulong Id = 0)
{
    public static JoinOffer Parse(byte[] frame) =>
        Encoding.UTF8.GetString(frame).Split(' ') is [var cluster, var node, var address, var isNew, .. var rest]
            ? new(cluster, node, address, isNew == bool.TrueString, RevisionFile.ParseId(rest.FirstOrDefault("")))
            : throw new IOException("the inviter has sent no offer");

    public byte[] ToFrame() => Encoding.UTF8.GetBytes($"{Cluster} {Node} {Address} {IsNew} {Id:x16}");
}
