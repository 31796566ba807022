namespace Ocf.Kernel;

/// <summary>
/// A history of the cluster that began with <c>ocf cluster recover</c> or <c>restore</c>. Its quorums need not overlap
/// earlier ones, so nodes of different generations never work together. A node changes its generation by a restart.
/// </summary>
/// <param name="Number">
/// The generation's number. It is greater than the epochs of all earlier views, and less than those of its own views.
/// </param>
/// <param name="Parent">The number of the generation that was recovered. A cluster is founded as generation 0.</param>
/// <param name="Founders">The members that supply the initial state. The first quorum needs all of them.</param>
/// <param name="Lost">The members that the operator has declared off. Empty after a restore.</param>
/// <param name="Role">The role of the node that stores or sends this record.</param>
/// <param name="Ancestors">
/// The numbers of the generations that this one descends from, oldest first. Empty after a restore.
/// </param>
/// <param name="Date">The time of the recovery, in seconds since 1970.</param>
[Wire, Since(FeatureLevel.Generations), ReleasedAt(3)]
public sealed partial record ClusterGeneration(
    ulong Number, ulong Parent, NodeSet Founders, NodeSet Lost, GenerationRole Role,
    [Since(FeatureLevel.Ancestry), Max(ClusterGeneration.MaxAncestors)] IReadOnlyList<ulong> Ancestors,
    [Since(FeatureLevel.Ancestry)] long Date = 0)
{
    /// <summary>The most ancestors that are recorded. An older ancestor counts as unrelated.</summary>
    internal const int MaxAncestors = 16;

    /// <summary>
    /// Whether both generations come from the same recovery command, run on two survivors. Each survivor numbers the
    /// generation by its own clock, so the numbers may differ, and the higher one then wins. A restore, whose
    /// <see cref="Lost"/> is empty, never matches.
    /// </summary>
    internal bool IsFromSameRecoveryAs(ClusterGeneration? other) =>
        other is { Lost.IsEmpty: false } && (Parent, Founders, Lost) == (other.Parent, other.Founders, other.Lost);
}

/// <summary>A node's role in a <see cref="ClusterGeneration"/>.</summary>
public enum GenerationRole
{
    /// <summary>The node is one of the <see cref="ClusterGeneration.Founders"/>.</summary>
    Founder,

    /// <summary>The node has joined without a history of its own.</summary>
    Joiner,

    /// <summary>The node's store is of an earlier generation, so it has no peers and no quorum.</summary>
    StoodDown,
}

/// <summary>What a store has recorded about the views that its node was in.</summary>
internal interface IViewHistory
{
    ulong Epoch { get; }

    /// <summary>By node index: the last incarnation that was in one of these views.</summary>
    IReadOnlyList<ulong> LastSeen { get; }

    /// <summary>Whether none of these views had quorum.</summary>
    bool IsNew { get; }
}
