using System.Buffers.Binary;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Threading.Channels;

namespace Ocf.Real;

/// <summary>Either end of a connection between a node and an arbiter: length-prefixed frames over TLS 1.3.</summary>
internal sealed class ArbiterConnection(Socket socket, TimeProvider time) : IDisposable
{
    public const int MaxFrameBytes = 64 << 10;

    /// <summary>Frames that may wait for a peer that does not read. One more closes the connection.</summary>
    public const int MaxQueuedFrames = 256;

    public static readonly TimeSpan HandshakeTimeout = TimeSpan.FromSeconds(15);

    private static readonly TimeSpan KeepAliveInterval = TimeSpan.FromSeconds(1);

    private readonly SslStream _stream = new(new NetworkStream(socket, ownsSocket: true));
    private readonly Channel<byte[]> _sendQueue = Channel.CreateBounded<byte[]>(MaxQueuedFrames);
    private readonly CancellationTokenSource _closed = new();
    private string? _closeReason;

    public CancellationToken Closed => _closed.Token;

    /// <summary>
    /// A chain policy without network access. By default a peer's certificate could make this process fetch a URL.
    /// </summary>
    private static X509ChainPolicy OfflineChainPolicy => new()
    {
        TrustMode = X509ChainTrustMode.CustomRootTrust,
        RevocationMode = X509RevocationMode.NoCheck,
        DisableCertificateDownloads = true,
    };

    /// <summary>Whether a peer or the network can cause this exception.</summary>
    public static bool IsConnectionError(Exception fault) =>
        fault is IOException or SocketException or AuthenticationException
            or CryptographicException or OperationCanceledException;

    /// <summary>Performs the TLS handshake as the server, which is the arbiter's side.</summary>
    /// <returns>The fingerprint of the key that the peer has proved to hold. The caller authorises it.</returns>
    public async Task<string> AcceptAsync(TlsIdentity identity)
    {
        socket.NoDelay = true;
        var options = new SslServerAuthenticationOptions
        {
            ServerCertificateContext = identity.Certificate,
            EnabledSslProtocols = SslProtocols.Tls13,
            AllowTlsResume = false,
            ClientCertificateRequired = true,
            CertificateChainPolicy = OfflineChainPolicy,
            RemoteCertificateValidationCallback = (_, certificate, _, _) =>
                certificate is not null || RejectCertificate("it has no certificate"),
        };
        await _stream.AuthenticateAsServerAsync(options, _closed.Token).ConfigureAwait(false);
        return TlsIdentity.ComputeFingerprint(_stream.RemoteCertificate);
    }

    /// <summary>Performs the TLS handshake as the client, which is the node's side.</summary>
    /// <param name="pinnedFingerprint">The fingerprint that the arbiter must have.</param>
    public Task ConnectAsync(TlsIdentity identity, string pinnedFingerprint)
    {
        socket.NoDelay = true;
        var options = new SslClientAuthenticationOptions
        {
            ClientCertificateContext = identity.Certificate,
            EnabledSslProtocols = SslProtocols.Tls13,
            AllowTlsResume = false,
            CertificateChainPolicy = OfflineChainPolicy,
            RemoteCertificateValidationCallback = (_, certificate, _, _) =>
                TlsIdentity.ComputeFingerprint(certificate) == pinnedFingerprint
                || RejectCertificate(
                    "its fingerprint is not that of the cluster file; compare with 'ocf arbiter status' there"),
        };
        return _stream.AuthenticateAsClientAsync(options, _closed.Token);
    }

    /// <summary>Starts a timer that closes the connection, unless the caller disposes of the timer in time.</summary>
    public ITimer StartTimeout(TimeSpan timeout) => time.CreateTimer(
        _ => Close($"no answer for {timeout.TotalSeconds} s"), null, timeout, Timeout.InfiniteTimeSpan);

    /// <summary>Reads one frame, and returns its content without the length prefix.</summary>
    public async Task<byte[]> ReadAsync()
    {
        var header = new byte[sizeof(uint)];
        await _stream.ReadExactlyAsync(header, _closed.Token).ConfigureAwait(false);
        var length = BinaryPrimitives.ReadUInt32BigEndian(header);
        if (length > MaxFrameBytes)
            throw new IOException($"a frame of {length} bytes, and the limit is {MaxFrameBytes}");
        var content = new byte[length];
        await _stream.ReadExactlyAsync(content, _closed.Token).ConfigureAwait(false);
        return content;
    }

    /// <summary>Writes a frame directly, for the handshake. Later frames go through <see cref="Send"/>.</summary>
    public ValueTask WriteAsync(byte[] content)
    {
        byte[] frame = [0, 0, 0, 0, .. content];
        BinaryPrimitives.WriteInt32BigEndian(frame, content.Length);
        return _stream.WriteAsync(frame, _closed.Token);
    }

    /// <summary>Queues a frame without blocking. May be called on any thread.</summary>
    public void Send(byte[] content)
    {
        if (!_sendQueue.Writer.TryWrite(content)) Close($"the peer has not read {MaxQueuedFrames} messages");
    }

    /// <summary>Exchanges frames until the connection ends, and returns why. Empty frames keep it alive.</summary>
    /// <param name="receive">
    /// Handles a frame. The next frame is read only after it completes, so TCP slows down a peer that floods.
    /// </param>
    public async Task<string> RunAsync(TimeSpan maxSilence, Func<byte[], Task> receive)
    {
        using var keepAlive = time.CreateTimer(_ => Send([]), null, KeepAliveInterval, KeepAliveInterval);
        var writing = WriteQueuedFramesAsync();
        try
        {
            while (true)
            {
                byte[] frame;
                using (StartTimeout(maxSilence)) frame = await ReadAsync().ConfigureAwait(false);
                if (frame.Length > 0) await receive(frame).ConfigureAwait(false);
            }
        }
        catch (Exception fault) when (IsConnectionError(fault))
        {
            Close(GetCloseReason(fault));
            await writing.ConfigureAwait(false);
            return GetCloseReason(fault);
        }
    }

    /// <summary>
    /// Closes the connection without blocking, which makes reads and writes throw. May be called on any thread.
    /// </summary>
    public void Close(string reason)
    {
        // Only the first reason counts.
        var isFirstClose = Interlocked.CompareExchange(ref _closeReason, reason, null) is null;
        if (isFirstClose) _ = _closed.CancelAsync();
    }

    /// <summary>Returns the reason given to <see cref="Close"/>, or else a description of the exception.</summary>
    public string GetCloseReason(Exception fault) =>
        _closeReason
            ?? (fault is EndOfStreamException ? "the connection was closed" : fault.GetBaseException().Message);

    public void Dispose() => _stream.Dispose();

    /// <summary>
    /// Rejects a certificate and records the reason, which the handshake's exception would not contain.
    /// </summary>
    private bool RejectCertificate(string reason)
    {
        Close(reason);
        return false;
    }

    private async Task WriteQueuedFramesAsync()
    {
        try
        {
            await foreach (var frame in _sendQueue.Reader.ReadAllAsync(_closed.Token).ConfigureAwait(false))
                await WriteAsync(frame).ConfigureAwait(false);
        }
        catch (Exception fault) when (IsConnectionError(fault))
        {
            Close(GetCloseReason(fault));
        }
    }
}
