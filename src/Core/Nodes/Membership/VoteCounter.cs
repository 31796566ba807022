using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Counts votes for membership when it chooses among possible views (paper 4.2.3). This only estimates which nodes
/// would have quorum. The quorum component makes the real decision, so safety does not depend on this type.
/// </summary>
/// <param name="Zones">The nodes of each zone; empty if the cluster has no zones.</param>
/// <param name="QuorumRules">
/// The electorates of this node's view; null if it has none, or lacks quorum under them.
/// </param>
/// <param name="QuorateMembers">The members of that view, once it is known to have quorum; otherwise null.</param>
internal readonly record struct VoteCounter(
    Votes Votes, IReadOnlyList<NodeSet> Zones, ViewQuorum? QuorumRules = null, NodeSet? QuorateMembers = null)
{
    /// <summary>
    /// A copy that uses only the configured votes, without electorates. Nodes in different views need it to agree on
    /// which of them leads.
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

        // Nodes that include a whole view with quorum have quorum too. Others need a majority in every electorate.
        if (QuorateMembers is { } quorateMembers && nodes.Contains(quorateMembers)) return true;
        for (var i = 0; i < QuorumRules.InForce.Count; i++)
            if (QuorumRules.InForce[i].CompareToHalf(nodes) <= 0)
                return false;
        return true;
    }

    /// <summary>
    /// Returns a rank that is higher for nodes that are more likely to have quorum. With electorates, the rank is the
    /// predicted outcome. With zones, it is 1 for a quorum and otherwise 0. With neither it is always 0, because the
    /// number of votes alone decides.
    /// </summary>
    public int RankQuorumChance(NodeSet nodes)
    {
        if (QuorumRules is not null) return (int)QuorumRules.PredictNextRuling(nodes).Outcome;
        return Zones.Count > 0 && HasOutrightQuorum(nodes) ? 1 : 0;
    }
}
