namespace Ocf.Client;

/// <summary>
/// An operator's commands for nodes and resources. <see cref="Orders"/> implements this interface, and documents it.
/// </summary>
public interface IOrders
{
    /// <inheritdoc cref="Orders.StandbyAsync"/>
    Task<bool> StandbyAsync(string? node = null, CancellationToken cancellation = default);

    /// <inheritdoc cref="Orders.UnstandbyAsync"/>
    Task<bool> UnstandbyAsync(string? node = null, CancellationToken cancellation = default);

    /// <inheritdoc cref="Orders.LockNodeAsync"/>
    Task<bool> LockNodeAsync(string node, CancellationToken cancellation = default);

    /// <inheritdoc cref="Orders.UnlockNodeAsync"/>
    Task<bool> UnlockNodeAsync(string node, CancellationToken cancellation = default);

    /// <inheritdoc cref="Orders.EnableAsync"/>
    Task<bool> EnableAsync(string resource, CancellationToken cancellation = default);

    /// <inheritdoc cref="Orders.DisableAsync"/>
    Task<bool> DisableAsync(string resource, CancellationToken cancellation = default);

    /// <inheritdoc cref="Orders.MoveAsync"/>
    Task<bool> MoveAsync(string resource, string node, CancellationToken cancellation = default);

    /// <inheritdoc cref="Orders.BanAsync"/>
    Task<bool> BanAsync(string resource, string node, CancellationToken cancellation = default);

    /// <inheritdoc cref="Orders.UnmoveAsync"/>
    Task<bool> UnmoveAsync(string resource, CancellationToken cancellation = default);

    /// <inheritdoc cref="Orders.CleanupAsync"/>
    Task CleanupAsync(string resource, CancellationToken cancellation = default);

    /// <inheritdoc cref="Orders.RefreshAsync"/>
    Task RefreshAsync(string resource, CancellationToken cancellation = default);

    /// <inheritdoc cref="Orders.RestartAsync"/>
    Task RestartAsync(string resource, CancellationToken cancellation = default);

    /// <inheritdoc cref="Orders.ReloadAsync"/>
    Task ReloadAsync(string resource, CancellationToken cancellation = default);

    /// <inheritdoc cref="Orders.RunAsync"/>
    Task<CommandOutcome> RunAsync(ClusterCommand command, CancellationToken cancellation = default);

    /// <inheritdoc cref="Orders.SettleAsync"/>
    Task SettleAsync(TimeSpan timeout, CancellationToken cancellation = default);

    /// <inheritdoc cref="Orders.StopClusterAsync"/>
    Task StopClusterAsync(TimeSpan timeout, CancellationToken cancellation = default);
}
