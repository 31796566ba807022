using Ocf.Resources;

namespace Ocf.Client;

/// <inheritdoc cref="ClusterHealth"/>
public interface IClusterHealth
{
    /// <inheritdoc cref="ClusterHealth.Of(string)"/>
    IHealthReporter Of(string? resource = null);

    /// <inheritdoc cref="ClusterHealth.Of(string, ulong)"/>
    IHealthReporter Of(string resource, ulong token);

    /// <inheritdoc cref="ClusterHealth.TraceAsync"/>
    IAsyncEnumerable<TraceEntry> TraceAsync(
        string resource, bool follow = false, CancellationToken cancellation = default);
}
