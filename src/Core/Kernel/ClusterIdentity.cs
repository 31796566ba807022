using System.Globalization;

namespace Ocf.Kernel;

/// <summary>
/// Tells a cluster from every other one with the same name and key. It is the first thing that the log commits at
/// protocol level 4. A recovery keeps it; a restore, and a cluster that is founded again, get another one.
/// </summary>
/// <param name="Id">Random, and never zero.</param>
/// <param name="Date">When it was made, in seconds since 1970.</param>
/// <param name="IsOriginal">The cluster was founded with it, so no member has a history from an earlier level.</param>
/// <param name="Epoch">That of the view in which it was made.</param>
[Wire, Since(FeatureLevel.Identity)]
public sealed partial record ClusterIdentity([Fixed64] ulong Id, long Date, bool IsOriginal, ulong Epoch = 0)
{
    internal static string TextOf(ulong id) => id.ToString("x16", CultureInfo.InvariantCulture);
}

/// <summary>The store of this node has learnt which cluster it belongs to.</summary>
internal sealed record ClusterIdentified(ClusterIdentity Cluster) : Event;

/// <summary>
/// The history that a machine has noted outside its data directory, and to which its cluster file belongs. The default
/// stands for none.
/// </summary>
/// <param name="Cluster">See <see cref="ClusterIdentity.Id"/>.</param>
/// <param name="Generation">See <see cref="ClusterGeneration.Number"/>.</param>
internal readonly record struct Evidence(ulong Cluster, ulong Generation = 0);
