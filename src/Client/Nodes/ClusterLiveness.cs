using System.Runtime.CompilerServices;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Client;

/// <summary>
/// How the node on this machine judges the other nodes, and why (paper 4.2.1). These are the observations of one node:
/// good for routing requests and for alerts. Only the <see cref="Membership"/> is agreed on.
/// </summary>
public sealed class ClusterLiveness : IClusterLiveness
{
    private readonly INodeLink _link;

    internal ClusterLiveness(INodeLink link) => _link = link;

    /// <summary>The judgement of each other configured node now, and then of each router.</summary>
    /// <exception cref="NodeUnavailableException">No node answers on this machine.</exception>
    public async Task<IReadOnlyList<PeerEvidence>> GetAsync(CancellationToken cancellation = default)
    {
        using var connection = await _link.ConnectAsync(cancellation).ConfigureAwait(false);
        var peers = new List<PeerEvidence>();
        foreach (var (index, request) in new ClientRequest[] { new GetLiveness(), new WatchRouters() }.Index())
        {
            await connection.AskAsync(request, cancellation, 1 + (ulong)index).ConfigureAwait(false);
            peers.AddRange(await ReadAsync(connection, cancellation).ConfigureAwait(false)
                ?? throw new NodeUnavailableException(connection.WhyUnanswered));
        }

        return peers;
    }

    /// <summary>
    /// Returns the last judgement of each router and of each node from which anything was ever received, and then each
    /// change.
    /// </summary>
    /// <exception cref="NodeUnavailableException">
    /// The node on this machine has ended, or this client did not read for so long that changes were lost.
    /// </exception>
    public async IAsyncEnumerable<PeerEvidence> WatchAsync(
        [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        using var connection = await _link.ConnectAsync(cancellation).ConfigureAwait(false);
        await connection.AskAsync(new WatchLiveness(), cancellation).ConfigureAwait(false);
        await connection.AskAsync(new WatchRouters(), cancellation, call: 2).ConfigureAwait(false);
        while (await ReadAsync(connection, cancellation).ConfigureAwait(false) is { } peers)
            foreach (var peer in peers)
                yield return peer;
        throw new NodeUnavailableException(_link.AtNode("the node has ended or is frozen, or changes were lost"));
    }

    private static async Task<IReadOnlyList<PeerEvidence>?> ReadAsync(
        Connection connection, CancellationToken cancellation) =>
        (await connection.ReadAsync(cancellation).ConfigureAwait(false))?.Answer switch
        {
            LivenessTold response => response.Peers,
            RoutersTold response => response.Routers,
            _ => null,
        };
}
