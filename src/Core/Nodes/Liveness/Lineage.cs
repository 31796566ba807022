using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>How another node's history is related to this node's.</summary>
internal enum Kinship
{
    Same,
    Ancestor,
    Descendant,

    /// <summary>The history comes from another recovery or restore of the same cluster, as far as is known.</summary>
    Sibling,

    /// <summary>The history belongs to another cluster.</summary>
    Foreign,
}

/// <summary>
/// Identifies a node's history and its ancestry, so that <see cref="HistoryFilter"/> can compare two nodes. Histories
/// are ordered by ancestry and not by generation number, because the later of two independent recoveries may have the
/// lower number.
/// </summary>
/// <param name="Cluster">The cluster's id, or zero while the node knows none.</param>
/// <param name="Generation">Null if the cluster was never recovered or restored.</param>
/// <param name="Level">The protocol level in force at the node.</param>
internal readonly record struct Lineage(ulong Cluster, ClusterGeneration? Generation, int Level)
{
    private ulong Number => Generation?.Number ?? 0;

    /// <summary>
    /// Whether the ancestors are known. Nodes below protocol level 4 send none, and an empty store has none.
    /// </summary>
    private bool HasAncestry => Level >= FeatureLevel.Ancestry && (Cluster != 0 || Generation is not null);

    public static Lineage Of(Heartbeat beat) => new(beat.History?.Cluster ?? 0, beat.Generation, beat.Level);

    /// <summary>
    /// Returns how the other history is related to this one. The generation numbers decide only if ancestry cannot.
    /// </summary>
    public Kinship To(Lineage other)
    {
        if (Cluster != 0 && other.Cluster != 0 && Cluster != other.Cluster) return Kinship.Foreign;
        if (Number == other.Number) return Kinship.Same;

        // Twins come from the same recovery command, run on two survivors. The one with the higher number wins.
        var comparesByNumber = !HasAncestry || !other.HasAncestry || Generation?.IsTwinOf(other.Generation) == true;
        if (comparesByNumber) return other.Number > Number ? Kinship.Descendant : Kinship.Ancestor;
        if (other.Generation?.Ancestors.Contains(Number) == true) return Kinship.Descendant;
        if (Generation?.Ancestors.Contains(other.Number) == true) return Kinship.Ancestor;
        return Kinship.Sibling;
    }
}
