using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Predicts whether some members would keep quorum without the others (paper 4.2.4). A forecast made with
/// <c>default</c> judges by the cluster file alone, and assumes that the configured witness works.
/// </summary>
/// <param name="Rules">The electorates of the view; null if it has none.</param>
/// <param name="MembersReachingWitness">
/// The members that reach the witness, and so could ask for its vote (<see cref="WitnessReached"/>). Null if that is
/// not known here, in which case every member is assumed to reach it.
/// </param>
internal readonly record struct QuorumForecast(ViewQuorum? Rules, NodeSet? MembersReachingWitness)
{
    /// <summary>
    /// Whether the present nodes would lose quorum if the configuration changed from <paramref name="current"/> to
    /// <paramref name="next"/>. Only the nodes of both configurations are counted. An added node has an empty disk, so
    /// its vote counts only if no node is missing, and in that case quorum is safe anyway.
    /// </summary>
    public static bool WouldChangeCostQuorum(
        ClusterConfiguration current, ClusterConfiguration next, ViewQuorum? rules, NodeSet present)
    {
        var stayingNodes = current.MemberNodes & next.MemberNodes;
        var presentStayingNodes = stayingNodes & present;
        // InForce lists the view's electorates, oldest first.
        var newestElectorate = rules?.InForce[^1] ?? Electorate.CreateMajorityOnly(next);
        var isNoNodeMissing = presentStayingNodes == stayingNodes;
        if (isNoNodeMissing) return false;

        // The members must win both under the electorate that they have, and under the one that replaces it.
        if (newestElectorate.Decide(presentStayingNodes, current).IsLost) return true;
        var successor = Electorate.FromConfiguration(next, presentStayingNodes)
            .AsSuccessorOf(newestElectorate, presentStayingNodes);
        return successor.Decide(presentStayingNodes, next).IsLost;
    }

    /// <summary>Whether a view of just these nodes would have quorum, if necessary with the witness's vote.</summary>
    public bool WouldHaveQuorum(ClusterConfiguration cluster, NodeSet nodes)
    {
        // With the two-node option, either node has quorum by itself.
        if (Rules is null && PairRules.HalfHasQuorum(cluster)) return nodes.Overlaps(cluster.MemberNodes);

        // Without electorates, judge by the cluster file. Any nonzero identity makes its witness count as enrolled.
        const ulong anyWitnessIdentity = 1;
        var ruling = Rules?.PredictNextRuling(nodes)
            ?? (Electorate.FromConfiguration(cluster, cluster.MemberNodes) with { Identity = anyWitnessIdentity })
                .Decide(nodes, cluster);
        if (ruling.Outcome == QuorumOutcome.Won) return true;
        if (ruling.IsLost) return false;

        // The vote is neither won nor lost, so the witness decides. One of the nodes must therefore reach the witness.
        return MembersReachingWitness is not { } reachingWitness || reachingWitness.Overlaps(nodes);
    }

    /// <summary>
    /// Whether the staying members would have quorum if the others leave cleanly, and so hand over the tie-breaker or
    /// the witness's vote.
    /// </summary>
    public bool WouldHaveQuorumAfterLeave(ClusterConfiguration cluster, NodeSet staying) =>
        WouldHaveQuorum(cluster, staying) || Rules?.CanHandOverTo(staying) == true;
}
