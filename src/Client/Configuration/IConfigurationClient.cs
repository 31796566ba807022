using Ocf.Changes;
using Ocf.Resources;

namespace Ocf.Client;

/// <inheritdoc cref="ConfigurationClient"/>
public interface IConfigurationClient
{
    /// <inheritdoc cref="ConfigurationClient.GetAsync"/>
    Task<ConfigurationRevision> GetAsync(CancellationToken cancellation = default);

    /// <inheritdoc cref="ConfigurationClient.ChangeAsync"/>
    Task<ChangeDecided> ChangeAsync(
        ReadOnlyMemory<byte> file, ulong? expected, ChangeOptions? options = null,
        CancellationToken cancellation = default);

    /// <inheritdoc cref="ConfigurationClient.WaitForAsync"/>
    Task<ConfigurationRevision> WaitForAsync(
        ulong revision, TimeSpan timeout, CancellationToken cancellation = default);

    /// <inheritdoc cref="ConfigurationClient.PreviewAsync"/>
    Task<IReadOnlyList<PreviewStep>> PreviewAsync(
        ReadOnlyMemory<byte> file, ChangeDecided dryRun, CancellationToken cancellation = default);
}
