using Ocf.Resources;

namespace Ocf.Client;

/// <inheritdoc cref="HealthReporter"/>
public interface IHealthReporter
{
    /// <inheritdoc cref="HealthReporter.BeatAsync"/>
    Task BeatAsync(CancellationToken cancellation = default);

    /// <inheritdoc cref="HealthReporter.ReportAsync"/>
    Task<bool> ReportAsync(
        ResourceHealth health, string reason = "", string evidence = "", CancellationToken cancellation = default);

    /// <inheritdoc cref="HealthReporter.PinAsync"/>
    Task<IHealthReporter> PinAsync(CancellationToken cancellation = default);
}
