using Ocf.Groups;

namespace Ocf.Client;

/// <inheritdoc cref="QueueWorker"/>
public interface IQueueWorker : IAsyncDisposable
{
    /// <inheritdoc cref="QueueWorker.TakeAsync"/>
    Task<QueuedMessage> TakeAsync(CancellationToken cancellation = default);

    /// <inheritdoc cref="QueueWorker.FinishAsync"/>
    Task FinishAsync(QueuedMessage message, CancellationToken cancellation = default);
}
