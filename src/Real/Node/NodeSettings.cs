using Ocf.Configuration;

namespace Ocf.Real;

/// <summary>
/// What a cluster file came to. A node does not know the language of such files: its caller reads them.
/// </summary>
/// <param name="Cluster">Null if the file is wrong; the remarks say why.</param>
/// <param name="KeyFile">The file with the key that the nodes share, as it is written there.</param>
/// <param name="FormerKeyFile">That with the key before, while it is replaced; else empty.</param>
/// <param name="Access">Which users may talk to the node.</param>
public sealed record NodeSettings(
    ClusterConfiguration? Cluster,
    string KeyFile,
    string FormerKeyFile,
    AccessOptions Access,
    IReadOnlyList<SettingsRemark> Remarks)
{
    /// <inheritdoc cref="Hosting.ParsedFile.HasCommandedModes"/>
    internal bool HasCommandedModes { get; init; }
}

/// <summary>Something to say about a cluster file, with its place in it.</summary>
public sealed record SettingsRemark(bool IsError, string Text);
