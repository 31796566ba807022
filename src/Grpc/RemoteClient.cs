using System.Net.Sockets;
using System.Security.Cryptography;
using Ocf.Client;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Grpc;

/// <summary>
/// A TCP client, identified by its certificate. The gateway connects to the node on its behalf, and passes the client's
/// name and right in the abstract address to which it binds the connection.
/// </summary>
/// <remarks>
/// This is called delegation. A connection for the client alice is bound to <c>\0ocf/RIGHT/alice/GUID</c>, and the node
/// reads that address to learn for whom the gateway acts. Before it relies on this, the gateway opens two test
/// connections, called probes here, to check that the node supports delegation.
/// </remarks>
internal sealed record RemoteClient(string Name, ClientAccess Access)
{
    /// <summary>The leading NUL puts a Unix socket address in Linux's abstract namespace, so it has no file.</summary>
    private const string AddressPrefix = "\0ocf/";

    /// <summary>
    /// Allows only one probe at a time. A probe's address has just three random digits, so concurrent ones may collide.
    /// </summary>
    private static readonly SemaphoreSlim ProbeLock = new(1);

    /// <summary>The last socket that passed the probes. A node creates a new socket each time it starts.</summary>
    private static (string Path, DateTime Made)? _lastProbedSocket;

    public static string NameOf(ClientAccess access) => access.ToString().ToLowerInvariant();

    /// <summary>
    /// Connects to the node on behalf of this client. The node gives the connection at most the client's right, and
    /// audits it under the client's name.
    /// </summary>
    public async Task<ITransport> DialAsync(string nodeSocketPath, CancellationToken cancellation)
    {
        await EnsureDelegationAsync(nodeSocketPath, cancellation);
        return await SocketTransport.ConnectAsync(
            nodeSocketPath, new($"{AddressPrefix}{NameOf(Access)}/{Name}/{Guid.NewGuid():N}"), cancellation);
    }

    public override string ToString() => $"{Name} ({NameOf(Access)})";

    /// <summary>
    /// Throws unless the node supports delegation. A node of an earlier release ignores the client's address, and
    /// crashes if that address is longer than the node's own, so a real client's address cannot be used for the test.
    /// </summary>
    private static async Task EnsureDelegationAsync(string nodeSocketPath, CancellationToken cancellation)
    {
        await ProbeLock.WaitAsync(cancellation);
        try
        {
            // The path and the modification time together identify one run of the node.
            var file = new FileInfo(nodeSocketPath);
            var target = file.LinkTarget is null ? file : file.ResolveLinkTarget(returnFinalTarget: true);
            (string, DateTime)? socketIdentity =
                target is { Exists: true } ? (nodeSocketPath, target.LastWriteTimeUtc) : null;
            if (socketIdentity is not null && socketIdentity == _lastProbedSocket) return;

            // First probe: without an address, the node must grant the gateway's own user access.
            var gatewayHasAccess = await MayReadAsync(nodeSocketPath, localAddress: null, cancellation);
            if (!gatewayHasAccess)
                throw new RequestRefusedException("'access' in the cluster file gives the gateway's user no right")
                {
                    IsForbidden = true,
                };

            // Second probe: a short address that names no right. Only a node that supports delegation refuses it.
            var addressWithoutRight =
                new UnixDomainSocketEndPoint(AddressPrefix + RandomNumberGenerator.GetHexString(3));
            var nodeIgnoresAddress = await MayReadAsync(nodeSocketPath, addressWithoutRight, cancellation);
            if (nodeIgnoresAddress)
                throw new NodeUnavailableException("the node is too old for remote clients; upgrade and restart it");
            _lastProbedSocket = socketIdentity;
        }
        finally
        {
            ProbeLock.Release();
        }
    }

    /// <summary>
    /// Returns whether the node permits a read on a connection bound to <paramref name="localAddress"/>.
    /// </summary>
    private static async Task<bool> MayReadAsync(
        string nodeSocketPath, UnixDomainSocketEndPoint? localAddress, CancellationToken cancellation)
    {
        using var probe = await Connection.OpenAsync(nodeSocketPath, cancellation, localEndPoint: localAddress);
        await probe.SendAsync(new WatchMembership(), cancellation);
        return await probe.ReadAnyAsync(cancellation) is { } response
            ? response.Status != ClientStatus.Forbidden
            : throw new NodeUnavailableException($"{nodeSocketPath}: the node has closed the connection");
    }
}
