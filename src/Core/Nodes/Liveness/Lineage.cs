using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>How another node's history is related to this node's.</summary>
internal enum HistoryRelation
{
    Same,

    /// <summary>The other history is older: this node's comes from a recovery or restore of it.</summary>
    Ancestor,

    /// <summary>The other history is newer: it comes from a recovery or restore of this node's.</summary>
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
/// <param name="ClusterId">The cluster's id, or zero while the node knows none.</param>
/// <param name="Generation">Null if the cluster was never recovered or restored.</param>
/// <param name="Level">The protocol level in force at the node.</param>
internal readonly record struct Lineage(ulong ClusterId, ClusterGeneration? Generation, int Level)
{
    /// <summary>The generation's number; zero for the history that began with the cluster's founding.</summary>
    private ulong GenerationNumber => Generation?.Number ?? 0;

    /// <summary>
    /// Whether the ancestors are known. Nodes below protocol level 4 send none, and an empty store has none.
    /// </summary>
    private bool HasAncestry => Level >= FeatureLevel.Ancestry && (ClusterId != 0 || Generation is not null);

    public static Lineage FromHeartbeat(Heartbeat heartbeat) =>
        new(heartbeat.History?.Cluster ?? 0, heartbeat.Generation, heartbeat.Level);

    /// <summary>
    /// Returns how the other history is related to this one. The generation numbers decide only if ancestry cannot.
    /// </summary>
    public HistoryRelation GetRelationOf(Lineage other)
    {
        if (ClusterId != 0 && other.ClusterId != 0 && ClusterId != other.ClusterId) return HistoryRelation.Foreign;
        if (GenerationNumber == other.GenerationNumber) return HistoryRelation.Same;

        // Normally the lists of ancestors decide. In two cases the history with the higher number counts as the newer
        // one instead. First, a side may not know its ancestors. Second, the same recovery command may have been run on
        // two survivors. Each then numbered the new generation by its own clock, and neither descends from the other.
        var comparesByNumber =
            !HasAncestry || !other.HasAncestry || Generation?.IsFromSameRecoveryAs(other.Generation) == true;
        if (comparesByNumber)
            return other.GenerationNumber > GenerationNumber ? HistoryRelation.Descendant : HistoryRelation.Ancestor;
        var descendsFromThis = other.Generation?.Ancestors.Contains(GenerationNumber) == true;
        if (descendsFromThis) return HistoryRelation.Descendant;
        var isAncestorOfThis = Generation?.Ancestors.Contains(other.GenerationNumber) == true;
        if (isAncestorOfThis) return HistoryRelation.Ancestor;
        return HistoryRelation.Sibling;
    }
}
