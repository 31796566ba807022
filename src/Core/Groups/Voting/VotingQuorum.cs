using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The quorum rule of a voting group (paper 4.3.2), as stored in the replicated state. It is evaluated while the log is
/// applied, so a loss of voters and the resulting decision are one atomic step.
/// </summary>
/// <param name="Votes">
/// The votes of each node in <c>Voters</c>, as supplied by the first client or the last proposal; empty if each has one
/// vote.
/// </param>
/// <param name="Own">For the rule <c>Sets</c>, the sets of nodes that each form a quorum; otherwise null.</param>
/// <param name="Last">
/// For dynamic voting, the nodes that last had quorum; empty until the group first has quorum.
/// </param>
/// <param name="HasAllNodes">
/// The group names no nodes, so <c>Voters</c> are the cluster's members as of the last proposal.
/// </param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record VotingQuorum(
    GroupQuorumRule Rule, NodeSet Voters, [Max(NodeSet.Capacity)] IReadOnlyList<int> Votes, QuorumSets? Own,
    NodeSet Last = default, bool HasAllNodes = false)
{
    /// <summary>Creates the stored form of a group's quorum rule.</summary>
    /// <returns>Null for a rule that asks for no more than the quorum of the cluster.</returns>
    internal static VotingQuorum? FromRules(GroupRules rules, ClusterConfiguration configuration)
    {
        if (rules.Quorum is GroupQuorumRule.None or GroupQuorumRule.Cluster) return null;
        var voters = rules.Voters.IsEmpty ? configuration.MemberNodes : rules.Voters;
        Invariant.That(rules.Own is not null == (rules.Quorum == GroupQuorumRule.Sets));
        return new VotingQuorum(rules.Quorum, voters, Votes: [], rules.Own, HasAllNodes: rules.Voters.IsEmpty);
    }

    /// <summary>
    /// Whether the rule that a joining client names is the same as this one, apart from the parts that change while the
    /// group exists.
    /// </summary>
    internal bool IsSameRuleAs(VotingQuorum requested) =>
        requested == this with { Voters = HasAllNodes ? requested.Voters : Voters, Votes = requested.Votes,
            Last = default };

    /// <summary>
    /// Returns the rule with the cluster's current members and votes. A rule that names its voters is unchanged, and
    /// gives each one vote.
    /// </summary>
    internal VotingQuorum WithClusterVotes(NodeSet nodes, IReadOnlyList<int> votes) => HasAllNodes
        ? this with { Voters = nodes, Votes = Rule == GroupQuorumRule.Majority ? votes : [] }
        : this;

    /// <summary>Whether the nodes form a quorum under this rule.</summary>
    /// <param name="nodes">The nodes that have voters.</param>
    internal bool IsMetBy(NodeSet nodes)
    {
        if (Own is not null) return Own.Sets.Any(nodes.Contains);
        Invariant.That(Votes.Count == 0 || (Rule == GroupQuorumRule.Majority && Votes.Count == Voters.Count));

        // The margin is the votes of the given nodes minus those of the others. In dynamic voting the first node breaks
        // a tie.
        var margin = 0L;
        var index = 0;
        var includesFirstNode = default(bool?);
        foreach (var node in Last.IsEmpty ? Voters : Last)
        {
            includesFirstNode ??= nodes.Contains(node);
            var votes = Votes.Count == 0 ? 1 : Votes[index];
            margin += (nodes.Contains(node) ? 1 : -1) * votes;
            index++;
        }

        return margin > 0 || (margin == 0 && Rule == GroupQuorumRule.LastView && includesFirstNode == true);
    }

    /// <summary>Returns the rule with these nodes as the new basis of dynamic voting, if they have quorum.</summary>
    internal VotingQuorum WithLastQuorum(NodeSet nodes) =>
        Rule == GroupQuorumRule.LastView && IsMetBy(nodes) ? this with { Last = nodes & Voters } : this;
}
