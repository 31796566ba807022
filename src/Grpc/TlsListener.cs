using System.Net;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Ocf.Client;

namespace Ocf.Grpc;

/// <summary>Admits TCP clients by mutual TLS, for as long as they answer and their certificates are valid.</summary>
internal sealed class TlsListener(
    IPEndPoint address, SslStreamCertificateContext serverCertificate, ClientCertificates clients, TimeSpan timeout)
{
    /// <summary>
    /// The limit of connections for each access level (read, use or administer), which messages call a "right". The
    /// node allows 128 watching clients for each level, and local clients need some of those.
    /// </summary>
    private const int MaxPerAccessLevel = 96;

    private const int MaxPerCertificate = 32;
    private const int MaxHandshakes = 128;

    /// <summary>Linux's <c>IPPROTO_TCP</c> and <c>TCP_USER_TIMEOUT</c>, for <c>setsockopt</c>.</summary>
    private const int TcpLevel = 6, TcpUserTimeout = 18;

    private static readonly TimeSpan ReloadInterval = TimeSpan.FromSeconds(2);

    private readonly Lock _gate = new();
    private readonly List<ConnectionContext> _handshakes = [];
    private readonly Dictionary<ClientConnection, (RemoteClient Client, X509Certificate2? Certificate)> _admitted = [];
    private volatile ClientCertificates _clients = clients;

    public IPEndPoint Address => address;

    public void Listen(KestrelServerOptions kestrel, ClusterOptions nodeOptions)
    {
        // Kestrel pings an idle client, but up to two seconds late, so the delay is well below the timeout. Kestrel's
        // own ping timeout is off, because WatchedTransport detects a client that does not answer.
        kestrel.Limits.Http2.KeepAlivePingDelay = timeout / 4;
        kestrel.Limits.Http2.KeepAlivePingTimeout = Timeout.InfiniteTimeSpan;
        kestrel.Listen(address, listener =>
        {
            listener.Use(next => connection => AcceptAsync(connection, next));
            listener.UseHttps(new TlsHandshakeCallbackOptions
            {
                HandshakeTimeout = timeout,
                OnConnection = context => ValueTask.FromResult(CreateTlsOptions(context.Connection)),
            });
            listener.Use(next => connection => ServeAsync(connection, nodeOptions, next));
        });
    }

    /// <summary>Rereads the certificates, and disconnects the clients for which something has changed.</summary>
    public async Task ReloadAsync(CancellationToken stop)
    {
        using var timer = new PeriodicTimer(ReloadInterval);
        await using var stopping = stop.Register(timer.Dispose);
        while (await timer.WaitForNextTickAsync(CancellationToken.None))
        {
            var reloaded = new ClientCertificates(_clients.Folder);
            foreach (var problem in reloaded.Problems.Except(_clients.Problems))
                Console.WriteLine($"ignored {problem}");
            lock (_gate)
            {
                _clients = reloaded;
                foreach (var (connection, (client, certificate)) in _admitted.ToArray())
                {
                    var currentIdentity = reloaded.Identify(certificate, out var refusal);
                    if (currentIdentity == client) continue;
                    connection.Abort();
                    Console.WriteLine(
                        $"revoked {client}: {(currentIdentity is null ? refusal : $"it is now {currentIdentity}")}");
                }
            }
        }
    }

    /// <summary>Handles a new TCP connection before its TLS handshake, and limits the pending handshakes.</summary>
    private async Task AcceptAsync(ConnectionContext connection, ConnectionDelegate next)
    {
        // Set TCP_USER_TIMEOUT, because Kestrel may stop reading while it cannot write, and silence would then go
        // undetected.
        connection.Features.GetRequiredFeature<IConnectionSocketFeature>().Socket
            .SetRawSocketOption(TcpLevel, TcpUserTimeout, BitConverter.GetBytes((int)timeout.TotalMilliseconds));
        lock (_gate)
        {
            _handshakes.Add(connection);
            // Abort the oldest handshake, or idle connections could lock everybody out.
            if (_handshakes.Count > MaxHandshakes)
            {
                var oldest = _handshakes[0];
                _handshakes.RemoveAt(0);
                oldest.Abort();
            }
        }

        try
        {
            await next(connection);
        }
        finally
        {
            lock (_gate) _handshakes.Remove(connection);
        }
    }

    private SslServerAuthenticationOptions CreateTlsOptions(ConnectionContext connection) => new()
    {
        ServerCertificateContext = serverCertificate,
        EnabledSslProtocols = SslProtocols.Tls12 | SslProtocols.Tls13,
        ClientCertificateRequired = true,
        AllowTlsResume = false,
        // By default a stranger's certificate could make the gateway fetch any URL.
        CertificateChainPolicy = new X509ChainPolicy
        {
            DisableCertificateDownloads = true,
            RevocationMode = X509RevocationMode.NoCheck,
            TrustMode = X509ChainTrustMode.CustomRootTrust,
        },
        RemoteCertificateValidationCallback = (_, clientCertificate, _, _) =>
            Identify(connection, clientCertificate as X509Certificate2) is not null,
    };

    private RemoteClient? Identify(ConnectionContext connection, X509Certificate2? certificate)
    {
        var client = _clients.Identify(certificate, out var refusal);
        if (client is null) Console.WriteLine($"refused {connection.RemoteEndPoint}: {refusal}");
        return client;
    }

    /// <summary>Serves a connection after its TLS handshake, if the client is known and within its limits.</summary>
    private async Task ServeAsync(ConnectionContext transport, ClusterOptions nodeOptions, ConnectionDelegate next)
    {
        var certificate = transport.Features.GetRequiredFeature<ITlsConnectionFeature>().ClientCertificate;
        if (Identify(transport, certificate) is not { } client) return;
        var connection = new ClientConnection(nodeOptions, transport, client);
        var clientDescription = $"{client} at {transport.RemoteEndPoint}";
        string? refusal;
        lock (_gate)
        {
            _handshakes.Remove(transport);
            refusal = GetLimitRefusal(client);
            if (refusal is null) _admitted.Add(connection, (client, certificate));
        }

        Console.WriteLine(
            refusal is null ? $"accepted {clientDescription}" : $"refused {clientDescription}: {refusal}");
        if (refusal is not null) return;
        try
        {
            await connection.ServeAsync(next, timeout);
        }
        finally
        {
            lock (_gate) _admitted.Remove(connection);
            Console.WriteLine($"closed {clientDescription}");
        }
    }

    /// <summary>Returns why a connection limit keeps the client out, or null if there is room for it.</summary>
    private string? GetLimitRefusal(RemoteClient client)
    {
        if (_admitted.Values.Count(each => each.Client == client) >= MaxPerCertificate)
            return $"its certificate has {MaxPerCertificate} connections already";
        if (_admitted.Values.Count(each => each.Client.Access == client.Access) >= MaxPerAccessLevel)
            return $"clients with this right have {MaxPerAccessLevel} connections already";
        return null;
    }
}
