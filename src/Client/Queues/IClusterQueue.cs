using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using Ocf.Groups;

namespace Ocf.Client;

/// <inheritdoc cref="ClusterQueue"/>
public interface IClusterQueue
{
    /// <inheritdoc cref="ClusterQueue.PutAsync(string, int, CancellationToken)"/>
    Task<ulong> PutAsync(
        string text, int priority = PutInQueue.LowestPriority, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterQueue.JoinAsync"/>
    Task<IQueueWorker> JoinAsync(CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterQueue.PutAsync(string, int, int, CancellationToken)"/>
    [OverloadResolutionPriority(-1),
        SuppressMessage("ApiDesign", "RS0026", Justification = ApiCompatibility.OverloadJustification)]
    Task<ulong> PutAsync(string text, int priority, int maxAttempts, CancellationToken cancellation = default) =>
        throw ApiCompatibility.NotImplementedBy(this);

    /// <inheritdoc cref="ClusterQueue.PutAsync(string, QueueOrder, int, int?, CancellationToken)"/>
    [OverloadResolutionPriority(-2),
        SuppressMessage("ApiDesign", "RS0026", Justification = ApiCompatibility.OverloadJustification)]
    Task<ulong> PutAsync(
        string text, QueueOrder order, int priority = PutInQueue.LowestPriority, int? maxAttempts = null,
        CancellationToken cancellation = default) => throw ApiCompatibility.NotImplementedBy(this);

    /// <inheritdoc cref="ClusterQueue.ListAsync"/>
    Task<IReadOnlyList<QueueItem>> ListAsync(CancellationToken cancellation = default) =>
        throw ApiCompatibility.NotImplementedBy(this);

    /// <inheritdoc cref="ClusterQueue.RemoveAsync"/>
    Task<bool> RemoveAsync(ulong number, CancellationToken cancellation = default) =>
        throw ApiCompatibility.NotImplementedBy(this);

    /// <inheritdoc cref="ClusterQueue.RetryAsync"/>
    Task<bool> RetryAsync(ulong number, CancellationToken cancellation = default) =>
        throw ApiCompatibility.NotImplementedBy(this);
}
