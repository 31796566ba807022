using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>What another node's history is to this node's.</summary>
internal enum Kinship
{
    Same,
    Ancestor,
    Descendant,

    /// <summary>It comes from another recovery or restore of the same cluster, as far as is known.</summary>
    Sibling,

    /// <summary>It is that of another cluster.</summary>
    Foreign,
}

/// <summary>
/// Where a history comes from. Histories are ordered by ancestry: of two recoveries that know nothing of each other,
/// the later one may have the lower number.
/// </summary>
/// <param name="Cluster">Its id; zero while the node knows none.</param>
/// <param name="Level">The protocol level in force at the node.</param>
internal readonly record struct Lineage(ulong Cluster, ClusterGeneration? Generation, int Level)
{
    private ulong Number => Generation?.Number ?? 0;

    /// <summary>Nodes below level 4 send no ancestors, and an empty store has none.</summary>
    private bool HasAncestry => Level >= FeatureLevel.Ancestry && (Cluster != 0 || Generation is not null);

    public static Lineage Of(Heartbeat beat) => new(beat.History?.Cluster ?? 0, beat.Generation, beat.Level);

    public Kinship To(Lineage other)
    {
        if (Cluster != 0 && other.Cluster != 0 && Cluster != other.Cluster) return Kinship.Foreign;
        if (Number == other.Number) return Kinship.Same;
        if (!HasAncestry || !other.HasAncestry || Generation?.IsTwinOf(other.Generation) == true)
            return other.Number > Number ? Kinship.Descendant : Kinship.Ancestor;
        return other.Generation?.Ancestors.Contains(Number) == true ? Kinship.Descendant
            : Generation?.Ancestors.Contains(other.Number) == true ? Kinship.Ancestor
            : Kinship.Sibling;
    }
}
