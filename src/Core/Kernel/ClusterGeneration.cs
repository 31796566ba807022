namespace Ocf.Kernel;

/// <summary>
/// A history of the cluster that began with <c>ocf cluster recover</c> or <c>restore</c>. Its quorums need not overlap
/// earlier ones, so nodes of different generations never work together. A node changes its generation by a restart.
/// </summary>
/// <param name="Number">Above the ids of all earlier views, and below those of its own.</param>
/// <param name="Parent">The generation that was recovered; zero for the first one.</param>
/// <param name="Founders">The members that bring its state. Its first quorum needs all of them.</param>
/// <param name="Lost">The members that the operator has declared off. Empty after a restore.</param>
/// <param name="Role">That of the node which stores or sends this.</param>
/// <param name="Ancestors">
/// The numbers of the generations that it descends from, the parent last; zero is the first one. Empty after a restore.
/// </param>
/// <param name="Date">Of the recovery, in seconds since 1970.</param>
[Wire, Since(FeatureLevel.Generations), ReleasedAt(3)]
public sealed partial record ClusterGeneration(
    ulong Number, ulong Parent, NodeSet Founders, NodeSet Lost, GenerationRole Role,
    [Since(FeatureLevel.Ancestry), Max(ClusterGeneration.MaxAncestors)] IReadOnlyList<ulong> Ancestors,
    [Since(FeatureLevel.Ancestry)] long Date = 0)
{
    /// <summary>An older ancestor counts as unrelated.</summary>
    internal const int MaxAncestors = 16;

    /// <summary>Two survivors have got the same command, each by its own clock. The higher number counts.</summary>
    internal bool IsTwinOf(ClusterGeneration? other) =>
        other is { Lost.IsEmpty: false } && (Parent, Founders, Lost) == (other.Parent, other.Founders, other.Lost);
}

/// <summary>How a node stands to a <see cref="ClusterGeneration"/>.</summary>
public enum GenerationRole
{
    Founder,

    /// <summary>It has joined without a history of its own.</summary>
    Joiner,

    /// <summary>Its store is of an earlier generation, so it has no peers and no quorum.</summary>
    StoodDown,
}

/// <summary>What a store says of the views of its node.</summary>
internal interface IViewHistory
{
    ulong Epoch { get; }

    /// <summary>By node index: the last incarnation that was in one of them.</summary>
    IReadOnlyList<ulong> LastSeen { get; }

    /// <summary>None of them had quorum.</summary>
    bool IsNew { get; }
}
