using System.Net.Sockets;
using System.Security.Cryptography;
using Ocf.Client;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Grpc;

/// <summary>The owner of a certificate.</summary>
internal sealed record RemoteClient(string Name, ClientAccess Access)
{
    private const string Prefix = "\0ocf/";

    /// <summary>The addresses of probes are too short to be unique among many.</summary>
    private static readonly SemaphoreSlim Probing = new(1);

    /// <summary>The socket that passed the probes last. A node makes a new one with each start.</summary>
    private static (string Path, DateTime Made)? _probed;

    public static string NameOf(ClientAccess access) => access.ToString().ToLowerInvariant();

    /// <summary>The node gives this connection at most the client's right, and audits it by its name.</summary>
    public async Task<ITransport> DialAsync(string node, CancellationToken cancellation)
    {
        await EnsureDelegationAsync(node, cancellation);
        return await SocketTransport.ConnectAsync(
            node, new($"{Prefix}{NameOf(Access)}/{Name}/{Guid.NewGuid():N}"), cancellation);
    }

    public override string ToString() => $"{Name} ({NameOf(Access)})";

    /// <summary>
    /// A node of an earlier release ignores the address, and crashes if that is longer than its own. So a short one
    /// that names no right comes first, which only a node with delegation refuses.
    /// </summary>
    private static async Task EnsureDelegationAsync(string node, CancellationToken cancellation)
    {
        await Probing.WaitAsync(cancellation);
        try
        {
            var file = new FileInfo(node);
            var target = file.LinkTarget is null ? file : file.ResolveLinkTarget(returnFinalTarget: true);
            (string, DateTime)? socket = target is { Exists: true } ? (node, target.LastWriteTimeUtc) : null;
            if (socket is not null && socket == _probed) return;
            if (!await MayReadAsync(node, from: null, cancellation))
                throw new RequestRefusedException("'access' in the cluster file gives the gateway's user no right")
                {
                    IsForbidden = true,
                };
            if (await MayReadAsync(node, new(Prefix + RandomNumberGenerator.GetHexString(3)), cancellation))
                throw new NodeUnavailableException("the node is too old for remote clients; upgrade and restart it");
            _probed = socket;
        }
        finally
        {
            Probing.Release();
        }
    }

    private static async Task<bool> MayReadAsync(
        string node, UnixDomainSocketEndPoint? from, CancellationToken cancellation)
    {
        using var probe = await Connection.OpenAsync(node, cancellation, from: from);
        await probe.AskAsync(new WatchMembership(), cancellation);
        return await probe.ReadAnyAsync(cancellation) is { } told
            ? told.Status != ClientStatus.Forbidden
            : throw new NodeUnavailableException($"{node}: the node has closed the connection");
    }
}
