using System.Net.Sockets;
using Grpc.Core;
using Ocf.Client;
using Ocf.Kernel;

namespace Ocf.Grpc;

/// <summary>
/// Represents the client of one gRPC connection as a <see cref="Client.Cluster"/> with that client's rights. Retries
/// and the resumption of watches therefore work as in the .NET library.
/// </summary>
internal sealed class Caller
{
    private readonly RemoteClient? _remote;
    private readonly CallLimits _limits;
    private readonly List<ITransport> _transports = [];
    private bool _isAborted;

    /// <param name="options">The options for connecting to the node.</param>
    /// <param name="remote">The TCP client, or null for a client of the Unix socket.</param>
    public Caller(ClusterOptions options, RemoteClient? remote)
    {
        _remote = remote;
        _limits = new CallLimits(remote?.Access ?? ClientAccess.Administer);
        Cluster = new Cluster(options) { Dial = DialAsync };
    }

    public Cluster Cluster { get; }

    /// <summary>The locks, permits, leads, keys and jobs that this client holds.</summary>
    public OpenHolds Holds { get; } = new();

    /// <summary>This client's pending <c>Take</c> calls, which wait for a job from a queue.</summary>
    public OpenTakes Takes { get; } = new();

    /// <summary>The name under which other clients and operators see this client.</summary>
    public string Name => _remote?.Name ?? "ocf-grpc";

    /// <summary>
    /// Throws if the client lacks the right. The node checks it too, but the node's refusal cannot name the
    /// certificate.
    /// </summary>
    public void RequireAccess(ClientAccess right)
    {
        // A client of the Unix socket has no certificate, so for it the comparison with null is false.
        if (_remote?.Access < right)
            throw Statuses.ToRpcException(
                StatusCode.PermissionDenied,
                $"this needs the right '{RemoteClient.NameOf(right)}', and the certificate is of {_remote}");
    }

    /// <summary>
    /// Runs a call within the connection's limits and the request timeout, and maps its exceptions to gRPC statuses.
    /// </summary>
    public async Task<T> ServeAsync<T>(
        CallKind kind, Func<CancellationToken, Task<T>> serve, CancellationToken callCancellation)
    {
        if (kind is CallKind.Change or CallKind.Hold) RequireAccess(ClientAccess.Use);
        var timeout = Cluster.Options.RequestTimeout;
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(callCancellation);
        if (!CallLimits.IsLongLived(kind)) deadline.CancelAfter(timeout);
        try
        {
            return await _limits.RunAsync(kind, () => serve(deadline.Token), deadline.Token);
        }
        catch (Exception) when (callCancellation.IsCancellationRequested)
        {
            throw Statuses.ToRpcException(StatusCode.Cancelled, "the client has ended the call");
        }
        catch (OperationCanceledException) when (deadline.IsCancellationRequested)
        {
            var message = $"no node with quorum has answered in {timeout.TotalSeconds} s; see 'ocf status'";
            // A read that timed out has changed nothing, whereas a write may still take effect.
            throw kind == CallKind.Read ? Statuses.UnavailableWithoutChange(message) : Statuses.ToRpcException(
                StatusCode.DeadlineExceeded, message);
        }
        catch (Exception fault) when (Statuses.ToRpcException(fault) is { } status)
        {
            throw status;
        }
    }

    /// <summary>
    /// Breaks all connections to the node. The node treats that as the client's death, and marks the data that is
    /// stored with the client's locks (their value blocks) as stale.
    /// </summary>
    public void Abort()
    {
        lock (_transports)
        {
            _isAborted = true;
            _transports.ForEach(BreakTransport);
            _transports.Clear();
        }
    }

    private static void BreakTransport(ITransport transport)
    {
        try
        {
            transport.Break();
        }
        catch (Exception end) when (end is ObjectDisposedException or SocketException)
        {
            // The transport is already closed.
        }
    }

    /// <summary>Opens a connection to the node, and records it so that <see cref="Abort"/> can break it.</summary>
    private async Task<ITransport> DialAsync(string path, CancellationToken stop)
    {
        var transport = await (_remote?.DialAsync(path, stop) ?? SocketTransport.ConnectAsync(path, stop));
        lock (_transports)
        {
            _transports.RemoveAll(each => each.Descriptor is { IsClosed: true });
            if (_isAborted) BreakTransport(transport);
            else _transports.Add(transport);
        }

        return transport;
    }
}
