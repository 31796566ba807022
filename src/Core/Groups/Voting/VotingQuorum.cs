using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The quorum rule of a voting group (paper 4.3.2), as stored in the replicated state. It is evaluated while the log is
/// applied, so a loss of voters and the resulting decision are one atomic step.
/// </summary>
/// <param name="Rule">
/// The kind of rule. <c>LastView</c> is dynamic voting: a quorum is a majority of the nodes that last had one.
/// </param>
/// <param name="Voters">The nodes that count for the rule. These are nodes, and not the clients that vote.</param>
/// <param name="Votes">
/// The quorum votes of each node in <c>Voters</c>, as the first client or the last proposal supplied them; empty if
/// each node has one vote.
/// </param>
/// <param name="Own">
/// The group's own quorum sets: for the rule <c>Sets</c>, the sets of nodes that each form a quorum; otherwise null.
/// </param>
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
        // Quorum sets exist exactly if the rule is Sets.
        Invariant.That(rules.Own is not null == (rules.Quorum == GroupQuorumRule.Sets));
        return new VotingQuorum(rules.Quorum, voters, Votes: [], rules.Own, HasAllNodes: rules.Voters.IsEmpty);
    }

    /// <summary>
    /// Whether the rule that a joining client names is the same as this one, apart from the parts that change while the
    /// group exists.
    /// </summary>
    internal bool IsSameRuleAs(VotingQuorum requested)
    {
        // Copy the changing parts from the request, so that they compare as equal. Last is empty in every request.
        var comparable = this with
        {
            Voters = HasAllNodes ? requested.Voters : Voters, Votes = requested.Votes, Last = default,
        };
        return requested == comparable;
    }

    /// <summary>
    /// Returns the rule with the cluster's current member nodes and their votes. A rule that names its own nodes is
    /// returned unchanged, and gives each node one vote.
    /// </summary>
    internal VotingQuorum WithClusterVotes(NodeSet nodes, IReadOnlyList<int> votes) => HasAllNodes
        ? this with { Voters = nodes, Votes = Rule == GroupQuorumRule.Majority ? votes : [] }
        : this;

    /// <summary>Whether the nodes form a quorum under this rule.</summary>
    /// <param name="nodes">The nodes on which a voting client of the group runs.</param>
    internal bool IsMetBy(NodeSet nodes)
    {
        // The rule Sets: the nodes must include one of the quorum sets completely.
        if (Own is not null) return Own.Sets.Any(quorumSet => nodes.Contains(quorumSet));
        // Only the rule Majority has weighted votes, and then one entry for each node of Voters.
        Invariant.That(Votes.Count == 0 || (Rule == GroupQuorumRule.Majority && Votes.Count == Voters.Count));

        // Once dynamic voting has had a quorum, only the nodes of the last one count.
        var countedNodes = Last.IsEmpty ? Voters : Last;

        // The margin is the votes of the given nodes minus those of the other counted nodes.
        var margin = 0L;
        var index = 0;
        var includesFirstNode = false;
        foreach (var node in countedNodes)
        {
            var isIncluded = nodes.Contains(node);
            if (index == 0) includesFirstNode = isIncluded;
            var votes = Votes.Count == 0 ? 1 : Votes[index];
            margin += isIncluded ? votes : -votes;
            index++;
        }

        // Only dynamic voting breaks a tie, in favour of the side with the first node.
        var winsTie = Rule == GroupQuorumRule.LastView && includesFirstNode;
        return margin > 0 || (margin == 0 && winsTie);
    }

    /// <summary>Returns the rule with these nodes as the new basis of dynamic voting, if they have quorum.</summary>
    internal VotingQuorum WithLastQuorum(NodeSet nodes) =>
        Rule == GroupQuorumRule.LastView && IsMetBy(nodes) ? this with { Last = nodes & Voters } : this;
}
