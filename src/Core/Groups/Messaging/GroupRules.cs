using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// What the first member of a group decides for it. A client that names other rules cannot join; one that names none
/// accepts them.
/// </summary>
/// <param name="IsClosed">Only members speak.</param>
/// <param name="AsksMembers">A client joins only when a member lets it in.</param>
/// <param name="Quorum">When the members in one partition may act for the group.</param>
/// <param name="Voters">The nodes whose votes count for that; none for all nodes of the cluster.</param>
/// <param name="NeedsCluster">The nodes of the partition must have quorum too.</param>
/// <param name="Own">The rule <see cref="GroupQuorumRule.Sets"/>; absent with any other.</param>
/// <param name="IsPrimaryOnly">Every message needs quorum, so the members in other partitions receive none.</param>
[Wire]
public readonly partial record struct GroupRules(
    bool IsClosed, bool AsksMembers, GroupQuorumRule Quorum = GroupQuorumRule.None, NodeSet Voters = default,
    bool NeedsCluster = false, QuorumSets? Own = null, bool IsPrimaryOnly = false);

/// <summary>A quorum rule of the user's own. Any two sets share a node, so no two partitions have one.</summary>
/// <param name="Sets">The members may act when each node of one of these sets has a member.</param>
[Wire]
public sealed partial record QuorumSets([Max(QuorumSets.MaxSets)] IReadOnlyList<NodeSet> Sets)
{
    public const int MaxSets = 64;
}

/// <summary>When the members of a group in one partition may act for it (paper 4.3.2).</summary>
public enum GroupQuorumRule
{
    /// <summary>Always: every partition goes on.</summary>
    None,

    /// <summary>When the nodes there have quorum.</summary>
    Cluster,

    /// <summary>When the nodes that have members have more than half of the votes.</summary>
    Majority,

    /// <summary>When they are most of the nodes whose members could act last (dynamic voting).</summary>
    LastView,

    /// <summary>When the nodes that have members include one of the <see cref="QuorumSets"/>.</summary>
    Sets,
}

/// <summary>What a member has of the state that the members of a group keep in common.</summary>
public enum MemberState
{
    /// <summary>It keeps none.</summary>
    None,

    /// <summary>It waits for it.</summary>
    Wanted,

    /// <summary>It has received everything that the state depends on, and can give it to others.</summary>
    Kept,
}
