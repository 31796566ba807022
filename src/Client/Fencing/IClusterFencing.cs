namespace Ocf.Client;

/// <inheritdoc cref="ClusterFencing"/>
public interface IClusterFencing
{
    /// <inheritdoc cref="ClusterFencing.LifeOfAsync"/>
    Task<ulong> LifeOfAsync(string node, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterFencing.FenceAsync(string, string, CancellationToken)"/>
    Task FenceAsync(string node, string by, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterFencing.FenceAsync(string, ulong, string, CancellationToken)"/>
    Task FenceAsync(string node, ulong life, string by, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterFencing.ConfirmOffAsync(string, string, CancellationToken)"/>
    Task ConfirmOffAsync(string node, string by, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterFencing.ConfirmOffAsync(string, ulong, string, CancellationToken)"/>
    Task ConfirmOffAsync(string node, ulong life, string by, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterFencing.TestDevicesAsync"/>
    IAsyncEnumerable<DeviceTest> TestDevicesAsync(string? device = null, CancellationToken cancellation = default);
}
