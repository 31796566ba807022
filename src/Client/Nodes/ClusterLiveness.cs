using System.Runtime.CompilerServices;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Client;

/// <summary>
/// Reports what the failure detector of the local node concludes about the other nodes, and why (paper 4.2.1). These
/// are the observations of one node, suitable for routing and alerts. Only the <see cref="Membership"/> is agreed on.
/// </summary>
public sealed class ClusterLiveness : IClusterLiveness
{
    private readonly INodeLink _link;

    internal ClusterLiveness(INodeLink link) => _link = link;

    /// <summary>Returns the current liveness of each other configured node, followed by that of each router.</summary>
    /// <exception cref="NodeUnavailableException">No node answers on this machine.</exception>
    public async Task<IReadOnlyList<PeerEvidence>> GetAsync(CancellationToken cancellation = default)
    {
        using var connection = await _link.ConnectAsync(cancellation).ConfigureAwait(false);
        var peers = new List<PeerEvidence>();
        ClientRequest[] requests = [new GetLiveness(), new WatchRouters()];
        // Each request on a connection has its own call number, counted from 1.
        foreach (var (index, request) in requests.Index())
        {
            await connection.SendAsync(request, cancellation, call: 1 + (ulong)index).ConfigureAwait(false);
            var evidence = await ReadEvidenceAsync(connection, cancellation).ConfigureAwait(false)
                ?? throw new NodeUnavailableException(connection.WhyUnanswered);
            peers.AddRange(evidence);
        }

        return peers;
    }

    /// <summary>
    /// Returns the current liveness of each router and of each node from which anything was ever received, and then
    /// each change.
    /// </summary>
    /// <exception cref="NodeUnavailableException">
    /// The node on this machine has ended, or this client did not read for so long that changes were lost.
    /// </exception>
    public async IAsyncEnumerable<PeerEvidence> WatchAsync(
        [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        using var connection = await _link.ConnectAsync(cancellation).ConfigureAwait(false);
        await connection.SendAsync(new WatchLiveness(), cancellation).ConfigureAwait(false);
        // The first request has the default call number 1, so the second needs another.
        await connection.SendAsync(new WatchRouters(), cancellation, call: 2).ConfigureAwait(false);
        while (await ReadEvidenceAsync(connection, cancellation).ConfigureAwait(false) is { } peers)
            foreach (var peer in peers)
                yield return peer;
        throw new NodeUnavailableException(
            _link.WithSocketPath("the node has ended or is frozen, or changes were lost"));
    }

    /// <summary>Reads the next answer about nodes or routers. Returns null if there is none.</summary>
    private static async Task<IReadOnlyList<PeerEvidence>?> ReadEvidenceAsync(
        Connection connection, CancellationToken cancellation)
    {
        var response = await connection.ReadAsync(cancellation).ConfigureAwait(false);
        return response?.Answer switch
        {
            LivenessTold liveness => liveness.Peers,
            RoutersTold routers => routers.Routers,
            _ => null,
        };
    }
}
