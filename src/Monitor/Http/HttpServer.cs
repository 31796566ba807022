using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Ocf.Monitor;

/// <summary>The monitor's HTTP server, which runs Kestrel on one address.</summary>
internal sealed class HttpServer(WebApplication application) : IAsyncDisposable
{
    /// <summary>The server's address, with the port that was actually bound.</summary>
    public Uri Address { get; } = new(application.Urls.Single());

    public static async Task<HttpServer> StartAsync(HttpSettings settings, Routes routes, TextWriter log)
    {
        // The empty builder reads no variable and no settings file, either of which could add an address.
        var builder = WebApplication.CreateEmptyBuilder(new() { ContentRootPath = AppContext.BaseDirectory });
        var connections = new ConnectionTable();
        builder.Services.AddSingleton<IHostLifetime>(new SignalFreeLifetime());
        builder.WebHost.UseKestrelCore()
            .UseSockets(sockets => sockets.MaxReadBufferSize = HttpLimits.BufferBytes)
            .ConfigureKestrel(kestrel => Configure(kestrel, settings, connections));
        var application = builder.Build();
        var guard = new RequestGuard(settings, routes, connections, log, application.Lifetime.ApplicationStopping);
        application.Run(guard.HandleAsync);
        try
        {
            await application.StartAsync();
            return new HttpServer(application);
        }
        catch (Exception fault) when (fault is IOException or SocketException)
        {
            await application.DisposeAsync();
            throw new MonitorFailure(
                $"cannot listen on {settings.Listen}: {fault.GetBaseException().Message}; choose another with --listen",
                MonitorFailure.Unavailable);
        }
    }

    public async ValueTask DisposeAsync()
    {
        // Do not wait for running requests, because they are all read-only.
        await application.StopAsync(new CancellationToken(canceled: true));
        await application.DisposeAsync();
    }

    private static void Configure(KestrelServerOptions kestrel, HttpSettings settings, ConnectionTable connections)
    {
        kestrel.AddServerHeader = false;
        var limits = kestrel.Limits;
        limits.MaxRequestLineSize = HttpLimits.RequestLineBytes;
        limits.MaxRequestHeadersTotalSize = HttpLimits.HeaderBytes;
        limits.MaxRequestHeaderCount = HttpLimits.Headers;
        limits.MaxRequestBodySize = 0;
        limits.KeepAliveTimeout = limits.RequestHeadersTimeout = settings.Limits.RequestTimeout;
        kestrel.Listen(settings.Listen, listener =>
        {
            listener.Protocols = HttpProtocols.Http1;
            listener.Use(serve => connection => connections.AdmitAsync(connection, serve));
            if (settings.Certificate is null) return;
            listener.UseHttps(new TlsHandshakeCallbackOptions
            {
                HandshakeTimeout = settings.Limits.RequestTimeout,
                OnConnection = _ => ValueTask.FromResult(new SslServerAuthenticationOptions
                {
                    ServerCertificateContext = settings.Certificate,
                    EnabledSslProtocols = SslProtocols.Tls12 | SslProtocols.Tls13,
                }),
            });
        });
    }

    /// <summary>
    /// A host lifetime that leaves the process's signals alone. The default one would intercept them.
    /// </summary>
    private sealed class SignalFreeLifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
