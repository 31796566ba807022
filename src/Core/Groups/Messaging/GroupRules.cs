using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The rules of a process group, set by its first member. Here a member is a client that has joined the group. A client
/// that specifies different rules cannot join, and a client that specifies none accepts the group's rules.
/// </summary>
/// <param name="IsClosed">Only members may send.</param>
/// <param name="AsksMembers">Joining needs approval: a client joins only when a member admits it.</param>
/// <param name="Quorum">The rule that decides when the members in one partition may act for the group.</param>
/// <param name="Voters">The nodes whose votes count for that rule. Empty means all nodes of the cluster.</param>
/// <param name="NeedsCluster">The partition must have the cluster's quorum too.</param>
/// <param name="Own">The custom quorum sets for <see cref="GroupQuorumRule.Sets"/>; null with any other rule.</param>
/// <param name="IsPrimaryOnly">
/// Messages are delivered only in the "primary" partition, which is the one that has the group's quorum.
/// </param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct GroupRules(
    bool IsClosed, bool AsksMembers, GroupQuorumRule Quorum = GroupQuorumRule.None, NodeSet Voters = default,
    bool NeedsCluster = false, QuorumSets? Own = null, bool IsPrimaryOnly = false);

/// <summary>
/// A user-defined quorum rule, as a list of node sets. Any two sets must share a node, so that two partitions can never
/// both contain a complete set.
/// </summary>
/// <param name="Sets">A partition has quorum if, for some set, every node of that set hosts a group member.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record QuorumSets([Max(QuorumSets.MaxSets)] IReadOnlyList<NodeSet> Sets)
{
    public const int MaxSets = 64;
}

/// <summary>When the members of a group in one partition may act for it (paper 4.3.2).</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum GroupQuorumRule
{
    /// <summary>Always: every partition goes on.</summary>
    None,

    /// <summary>When the partition has the cluster's quorum.</summary>
    Cluster,

    /// <summary>When the nodes that host group members together have more than half of the votes.</summary>
    Majority,

    /// <summary>
    /// When the nodes that host group members are a majority of the nodes that last had quorum (dynamic voting).
    /// </summary>
    LastView,

    /// <summary>When the nodes that host group members include all nodes of one <see cref="QuorumSets"/> set.</summary>
    Sets,
}

/// <summary>Whether a member has the shared state of its group.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum MemberState
{
    /// <summary>The member does not keep the state.</summary>
    None,

    /// <summary>The member is waiting for the state.</summary>
    Wanted,

    /// <summary>
    /// The member has received everything that the state depends on, and can provide the state to others.
    /// </summary>
    Kept,
}
