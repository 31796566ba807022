using Ocf.Groups;

namespace Ocf.Client;

/// <inheritdoc cref="ClusterQueue"/>
public interface IClusterQueue
{
    /// <inheritdoc cref="ClusterQueue.PutAsync"/>
    Task<ulong> PutAsync(
        string text, int priority = PutInQueue.LowestPriority, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterQueue.JoinAsync"/>
    Task<IQueueWorker> JoinAsync(CancellationToken cancellation = default);
}
