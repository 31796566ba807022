using Microsoft.Extensions.Hosting;

namespace Ocf.Client.Hosting;

/// <summary>A service of the host that works only while this node's members have quorum.</summary>
public abstract class QuorumService(ICluster cluster) : BackgroundService
{
    /// <summary>Works on that cluster.</summary>
    protected QuorumService(Cluster cluster) : this((ICluster)cluster)
    {
    }

    /// <inheritdoc/>
    protected sealed override Task ExecuteAsync(CancellationToken stoppingToken) =>
        cluster.WhileQuorateAsync(WorkAsync, stoppingToken);

    /// <summary>The work. It is begun again when quorum comes back.</summary>
    /// <param name="lost">Cancelled when quorum is lost, and when the host stops.</param>
    protected abstract Task WorkAsync(CancellationToken lost);
}
