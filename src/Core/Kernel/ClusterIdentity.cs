using System.Globalization;

namespace Ocf.Kernel;

/// <summary>
/// Distinguishes a cluster from every other one with the same name and key. It is the first thing that the log commits
/// at protocol level 4. A recovery keeps it; a restore or a new founding creates a new one.
/// </summary>
/// <param name="Id">A random number, which is never zero.</param>
/// <param name="Date">When the identity was created, in seconds since 1970.</param>
/// <param name="IsOriginal">
/// True if the cluster has had this identity since its founding. False if it was founded at an earlier protocol level,
/// and got the identity after an upgrade.
/// </param>
/// <param name="Epoch">The epoch of the view in which the identity was created.</param>
[Wire, Since(FeatureLevel.Identity)]
public sealed partial record ClusterIdentity([Fixed64] ulong Id, long Date, bool IsOriginal, ulong Epoch = 0)
{
    internal static string FormatId(ulong id) => id.ToString("x16", CultureInfo.InvariantCulture);
}

/// <summary>Raised when this node's store has recorded which cluster it belongs to.</summary>
internal sealed record ClusterIdentified(ClusterIdentity Cluster) : Event;

/// <summary>
/// Identifies the history to which a machine's cluster file belongs. The machine records this outside its data
/// directory, so the record outlasts a loss of that directory. The default value means that nothing is recorded.
/// </summary>
/// <param name="Cluster">The cluster's <see cref="ClusterIdentity.Id"/>.</param>
/// <param name="Generation">The <see cref="ClusterGeneration.Number"/> of the cluster's generation.</param>
internal readonly record struct Evidence(ulong Cluster, ulong Generation = 0);
