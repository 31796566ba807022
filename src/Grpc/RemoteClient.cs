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
internal sealed record RemoteClient(string Name, ClientAccess Access)
{
    /// <summary>The leading NUL puts a Unix socket address in Linux's abstract namespace, so it has no file.</summary>
    private const string Prefix = "\0ocf/";

    /// <summary>
    /// Allows only one probe at a time, because the addresses of probes are too short to be unique among many.
    /// </summary>
    private static readonly SemaphoreSlim Probing = new(1);

    /// <summary>The last socket that passed the probes. A node creates a new socket each time it starts.</summary>
    private static (string Path, DateTime Made)? _probed;

    public static string NameOf(ClientAccess access) => access.ToString().ToLowerInvariant();

    /// <summary>
    /// Connects to the node on behalf of this client. The node gives the connection at most the client's right, and
    /// audits it under the client's name.
    /// </summary>
    public async Task<ITransport> DialAsync(string node, CancellationToken cancellation)
    {
        await EnsureDelegationAsync(node, cancellation);
        return await SocketTransport.ConnectAsync(
            node, new($"{Prefix}{NameOf(Access)}/{Name}/{Guid.NewGuid():N}"), cancellation);
    }

    public override string ToString() => $"{Name} ({NameOf(Access)})";

    /// <summary>
    /// Checks that the node supports delegation. A node of an earlier release ignores the client's address, and crashes
    /// if it is longer than the node's own. So the probe uses a short address that names no right, which only a node
    /// with delegation refuses.
    /// </summary>
    private static async Task EnsureDelegationAsync(string node, CancellationToken cancellation)
    {
        await Probing.WaitAsync(cancellation);
        try
        {
            // The path and the modification time together identify one run of the node.
            var file = new FileInfo(node);
            var target = file.LinkTarget is null ? file : file.ResolveLinkTarget(returnFinalTarget: true);
            (string, DateTime)? socket = target is { Exists: true } ? (node, target.LastWriteTimeUtc) : null;
            if (socket is not null && socket == _probed) return;
            var gatewayHasAccess = await MayReadAsync(node, from: null, cancellation);
            if (!gatewayHasAccess)
                throw new RequestRefusedException("'access' in the cluster file gives the gateway's user no right")
                {
                    IsForbidden = true,
                };
            var addressWithoutRight = new UnixDomainSocketEndPoint(Prefix + RandomNumberGenerator.GetHexString(3));
            var nodeIgnoresAddress = await MayReadAsync(node, addressWithoutRight, cancellation);
            if (nodeIgnoresAddress)
                throw new NodeUnavailableException("the node is too old for remote clients; upgrade and restart it");
            _probed = socket;
        }
        finally
        {
            Probing.Release();
        }
    }

    /// <summary>Returns whether the node permits a read on a connection bound to <paramref name="from"/>.</summary>
    private static async Task<bool> MayReadAsync(
        string node, UnixDomainSocketEndPoint? from, CancellationToken cancellation)
    {
        using var probe = await Connection.OpenAsync(node, cancellation, from: from);
        await probe.AskAsync(new WatchMembership(), cancellation);
        return await probe.ReadAnyAsync(cancellation) is { } response
            ? response.Status != ClientStatus.Forbidden
            : throw new NodeUnavailableException($"{node}: the node has closed the connection");
    }
}
