using Ocf.Groups;
using Ocf.Resources;

namespace Ocf.Client;

/// <inheritdoc cref="ClusterPreview"/>
public interface IClusterPreview
{
    /// <inheritdoc cref="ClusterPreview.CommandAsync"/>
    Task<IReadOnlyList<PreviewStep>> CommandAsync(ClusterCommand command, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterPreview.LossAsync"/>
    Task<IReadOnlyList<PreviewStep>> LossAsync(string node, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterPreview.AttributeAsync"/>
    Task<IReadOnlyList<PreviewStep>> AttributeAsync(
        AttributeName name, string? value, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterPreview.GetCibAsync"/>
    Task<string> GetCibAsync(CancellationToken cancellation = default);
}
