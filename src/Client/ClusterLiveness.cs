using System.Runtime.CompilerServices;
using Ocf.Nodes;

namespace Ocf.Client;

/// <summary>
/// How the node on this machine judges the other nodes, and why (paper 4.2.1). These are the observations of one node:
/// good for routing requests and for alerts. Only the <see cref="Membership"/> is agreed on.
/// </summary>
public sealed class ClusterLiveness
{
    private readonly Cluster _cluster;

    internal ClusterLiveness(Cluster cluster) => _cluster = cluster;

    /// <summary>The judgement of each other configured node now.</summary>
    /// <exception cref="NodeUnavailableException">No node answers on this machine.</exception>
    public async Task<IReadOnlyList<PeerEvidence>> GetAsync(CancellationToken cancellation = default)
    {
        using var connection = await _cluster.ConnectAsync(cancellation).ConfigureAwait(false);
        await connection.AskAsync(new GetLiveness(), cancellation).ConfigureAwait(false);
        return await connection.ReadAsync(cancellation).ConfigureAwait(false) is { Answer: LivenessTold told }
            ? told.Peers
            : throw new NodeUnavailableException("the node ended before it answered");
    }

    /// <summary>The last judgement of each node that was ever heard, and then each change.</summary>
    /// <exception cref="NodeUnavailableException">
    /// The node on this machine has ended, or this program did not read for so long that changes were lost.
    /// </exception>
    public async IAsyncEnumerable<PeerEvidence> WatchAsync(
        [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        using var connection = await _cluster.ConnectAsync(cancellation).ConfigureAwait(false);
        await connection.AskAsync(new WatchLiveness(), cancellation).ConfigureAwait(false);
        while (await connection.ReadAsync(cancellation).ConfigureAwait(false) is { Answer: LivenessTold told })
            foreach (var peer in told.Peers)
                yield return peer;
        throw new NodeUnavailableException("the node has ended, or changes were lost");
    }
}
