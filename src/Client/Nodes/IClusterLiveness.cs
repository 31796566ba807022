using Ocf.Nodes;

namespace Ocf.Client;

/// <inheritdoc cref="ClusterLiveness"/>
public interface IClusterLiveness
{
    /// <inheritdoc cref="ClusterLiveness.GetAsync"/>
    Task<IReadOnlyList<PeerEvidence>> GetAsync(CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterLiveness.WatchAsync"/>
    IAsyncEnumerable<PeerEvidence> WatchAsync(CancellationToken cancellation = default);
}
