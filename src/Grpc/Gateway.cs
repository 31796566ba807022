using System.Net.Sockets;
using Grpc.AspNetCore.Server.Model;
using Grpc.Reflection;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Ocf.Client;
using Ocf.Hosting;
using Ocf.Monitor;

namespace Ocf.Grpc;

/// <summary>
/// Hosts the gRPC server for the services of <c>ocf_v1.proto</c> and <c>ocf.proto</c> (paper 3.3.2). The gateway is an
/// ordinary client of the node, so nobody can do more through it than the user it runs as may do.
/// </summary>
internal static class Gateway
{
    /// <summary>
    /// The size limit of a request. The gateway forwards a request to the node in one frame, and the node closes a
    /// connection whose frame is too long. 64 bytes are left for the rest of the frame, such as the call's number.
    /// </summary>
    private const int MaxRequestBytes = ClientFrames.MaxAsk - 64;

    /// <summary>The limit of open calls on a connection. Each lock that a client holds is an open call.</summary>
    private const int MaxCalls = 1024;

    /// <summary>
    /// Serves until stopped. <paramref name="tls"/> is null if <paramref name="listen"/> is the path of a Unix socket.
    /// </summary>
    public static async Task RunAsync(
        string listen, TlsListener? tls, ClusterOptions nodeOptions, CancellationToken stop)
    {
        if (tls is not null && !await ListenerArguments.WaitForAddressAsync(tls.Address, Console.Out, stop)) return;
        await using var server = await StartAsync(listen, tls, nodeOptions);
        Console.WriteLine($"listening on {(tls is null ? listen : server.Urls.Single())}");
        await using var stopRegistration = stop.Register(server.Lifetime.StopApplication);
        // ReloadAsync loops until shutdown. Awaiting it makes its failure end the gateway, which must not go on serving
        // when it can no longer learn of revoked certificates.
        if (tls is not null) await tls.ReloadAsync(server.Lifetime.ApplicationStopping);
        await server.WaitForShutdownAsync(stop);
    }

    private static async Task<WebApplication> StartAsync(string listen, TlsListener? tls, ClusterOptions nodeOptions)
    {
        // The empty builder reads no variable and no settings file, either of which could add a plaintext address.
        var builder = WebApplication.CreateEmptyBuilder(new() { ContentRootPath = AppContext.BaseDirectory });
        builder.Logging.AddSimpleConsole().SetMinimumLevel(LogLevel.Warning)
            .AddFilter("Microsoft.Extensions.Hosting", LogLevel.None);
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
        {
            kestrel.AddServerHeader = false;
            kestrel.Limits.Http2.MaxStreamsPerConnection = MaxCalls;
            kestrel.ConfigureEndpointDefaults(listener => listener.Protocols = HttpProtocols.Http2);
            if (tls is null) ListenOnUnixSocket(kestrel, Path.GetFullPath(listen), nodeOptions);
            else tls.Listen(kestrel, nodeOptions);
        });
        if (tls is null) builder.Services.AddSingleton<IConnectionListenerFactory, LocalTransport>();
        builder.Services.AddGrpc(options => options.MaxReceiveMessageSize = MaxRequestBytes);
        builder.Services.AddSingleton<IServiceMethodProvider<NodeCalls>, NodeMethods>();
        builder.Services.AddSingleton(new CoordinationService());
        builder.Services.AddSingleton(new ReflectionServiceImpl(Descriptors.Coordination, Descriptors.Node));
        try
        {
            var server = builder.Build();
            server.MapGrpcService<CoordinationService>();
            server.MapGrpcService<NodeCalls>();
            server.MapGrpcService<ReflectionServiceImpl>();
            await server.StartAsync();
            return server;
        }
        catch (Exception fault) when (
            fault is IOException or SocketException or UnauthorizedAccessException or ArgumentException)
        {
            throw new GatewayFailure(
                $"cannot listen on {listen}: {fault.GetBaseException().Message}; choose another with --listen",
                GatewayFailure.Unavailable);
        }
    }

    private static void ListenOnUnixSocket(KestrelServerOptions kestrel, string path, ClusterOptions nodeOptions)
    {
        // Clients find the node by looking for a .sock file in the nodes' socket folder, and so does the gateway unless
        // it was given --socket. They would mistake a gateway socket there for the node's.
        var looksLikeNodeSocket = Path.GetDirectoryName(path) == ClientFrames.SocketFolder && path.EndsWith(".sock");
        if (nodeOptions.Socket is null && looksLikeNodeSocket)
            throw new IOException("clients would take it for the socket of a node");
        // Remove a stale socket that a killed gateway has left behind.
        if (new FileInfo(path) is { Exists: true, Length: 0 }) File.Delete(path);
        kestrel.ListenUnixSocket(path, listener => listener.Use(next => transport =>
            new ClientConnection(nodeOptions, transport, remote: null).ServeAsync(next, Timeout.InfiniteTimeSpan)));
    }
}
