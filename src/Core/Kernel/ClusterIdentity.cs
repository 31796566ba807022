using System.Globalization;

namespace Ocf.Kernel;

/// <summary>
/// Distinguishes a cluster from every other one with the same name and key. It is the first thing that the log commits
/// at protocol level 4. A recovery keeps it; a restore or a new founding creates a new one.
/// </summary>
/// <param name="Id">A random number, which is never zero.</param>
/// <param name="Date">When the identity was created, in seconds since 1970.</param>
/// <param name="IsOriginal">The cluster was founded with it, so no member has a history from an earlier level.</param>
/// <param name="Epoch">The epoch of the view in which the identity was created.</param>
[Wire, Since(FeatureLevel.Identity)]
public sealed partial record ClusterIdentity([Fixed64] ulong Id, long Date, bool IsOriginal, ulong Epoch = 0)
{
    internal static string FormatId(ulong id) => id.ToString("x16", CultureInfo.InvariantCulture);
}

/// <summary>Raised when this node's store has recorded which cluster it belongs to.</summary>
internal sealed record ClusterIdentified(ClusterIdentity Cluster) : Event;

/// <summary>
/// Identifies the history to which a machine's cluster file belongs. The machine records it outside its data directory.
/// The default value means none.
/// </summary>
/// <param name="Cluster">See <see cref="ClusterIdentity.Id"/>.</param>
/// <param name="Generation">See <see cref="ClusterGeneration.Number"/>.</param>
internal readonly record struct Evidence(ulong Cluster, ulong Generation = 0);
