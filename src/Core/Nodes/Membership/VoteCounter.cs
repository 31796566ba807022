using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Counts votes for the membership protocol when it chooses among possible views (paper 4.2.3). This only estimates
/// which nodes would have quorum. The quorum component makes the real decision, so safety does not depend on this type.
/// </summary>
/// <param name="Zones">The nodes of each zone; empty if the cluster has no zones.</param>
/// <param name="QuorumRules">
/// The electorates in force in this node's current view: several while one replaces another. Null if the view has no
/// electorates or lacks quorum under them, in which case the configured <paramref name="Votes"/> are counted.
/// </param>
/// <param name="QuorateMembers">The current view's members, once it is known to have quorum; otherwise null.</param>
internal readonly record struct VoteCounter(
    Votes Votes, IReadOnlyList<NodeSet> Zones, ViewQuorum? QuorumRules = null, NodeSet? QuorateMembers = null)
{
    /// <summary>
    /// A copy that uses only the configured votes. Nodes in different views may know different electorates, so they use
    /// this copy to reach the same answer on which of them leads.
    /// </summary>
    public VoteCounter WithoutElectorates => new(Votes, Zones);

    public int CountVotes(NodeSet nodes) => Votes.SumOf(nodes);

    /// <summary>Whether these nodes have quorum without having to win a tie-break.</summary>
    public bool HasOutrightQuorum(NodeSet nodes)
    {
        if (QuorumRules is null)
        {
            if (Zones.Count == 0) return Votes.IsMajority(nodes);

            // Weigh returns 1 for a majority, 0 for a tie, and -1 for a minority.
            var allNodes = NodeSet.FirstNodes(NodeSet.Capacity);
            return ZoneTree.Weigh(Zones, allNodes, nodes, Votes.SumOf) > 0;
        }

        // The current view has quorum, so any superset of its members has quorum too.
        if (QuorateMembers is { } quorateMembers && nodes.Contains(quorateMembers)) return true;

        // Any other set needs more than half of the votes in every electorate.
        for (var i = 0; i < QuorumRules.InForce.Count; i++)
            if (QuorumRules.InForce[i].CompareToHalf(nodes) <= 0)
                return false;
        return true;
    }

    /// <summary>
    /// Returns a rank that is higher for nodes that are more likely to have quorum. With electorates, the rank is the
    /// predicted outcome, in ascending order <c>Lost</c>, <c>NeedsWitness</c> or <c>Won</c>. With zones, the rank is 1
    /// for a quorum and otherwise 0. With neither it is always 0, because the number of votes alone decides.
    /// </summary>
    public int RankQuorumChance(NodeSet nodes)
    {
        if (QuorumRules is not null) return (int)QuorumRules.PredictNextRuling(nodes).Outcome;
        return Zones.Count > 0 && HasOutrightQuorum(nodes) ? 1 : 0;
    }
}
