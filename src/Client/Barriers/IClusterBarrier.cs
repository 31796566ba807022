namespace Ocf.Client;

/// <inheritdoc cref="ClusterBarrier"/>
public interface IClusterBarrier : IAsyncDisposable
{
    /// <inheritdoc cref="ClusterBarrier.EnterAsync"/>
    Task<BarrierPass> EnterAsync(string text = "", CancellationToken cancellation = default);
}
