using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a lack of quorum among nodes that have missed a change of the cluster's nodes or votes, and so still count
/// quorum by the previous configuration.
/// </summary>
/// <remarks>The core is the set of healthy nodes that should form the cluster.</remarks>
internal static class MissedChangeExemption
{
    public static Exemption Definition { get; } = new(
        "missed-change",
        "A change of nodes or votes has not reached all members. Those that run lack quorum by the former votes, and "
        + "stop their resources. Or a removed node has returned to a member that had missed its removal, and that "
        + "member has restarted since. It has no proof that the node is off, and must not fence a machine that may "
        + "have another purpose by now.")
    { AwaitsOperator = true };

    /// <summary>For invariant L1 (converges): whether a missed change excuses the core's lack of quorum.</summary>
    /// <remarks>
    /// <c>Exempts</c> grants the exemption, or returns false if it is not allowed. It comes last because each grant is
    /// counted.
    /// </remarks>
    public static bool Excuses(ITruth truth, NodeSet core) =>
        (MayHaveMissedNodeChange(truth, core) || HasMissedVoteChange(truth, core)) && truth.Exempts(Definition);

    /// <summary>For invariant L1: whether a missed removal excuses that the core has no common view.</summary>
    public static bool ExcusesMissingCommonView(ITruth truth, NodeSet core) =>
        truth is IServiceTruth exact && !core.Where(node => LacksProofOfRemoval(exact, node, core)).IsEmpty
        && truth.Exempts(Definition);

    /// <summary>
    /// For invariant L2 (no-needless-fencing): returns whether an incomplete change of votes explains the node's loss
    /// of quorum.
    /// </summary>
    public static bool CoversLostQuorum(ITruth truth, NodeId node)
    {
        if (truth.ViewOf(node) is not { Level: >= FeatureLevel.VoteChanges } view) return false;

        // Required lists the nodes without which the view has no quorum. It is empty except while the option two-node
        // is being changed.
        if (!view.Nodes.Contains(view.Required)) return true;

        // A view carries a hash of the nodes and votes by which it counts. Compare it with that of the newest file.
        var newestVotesHash = VoteChange.HashOf(ClusterChange.RemoveNodes(truth.RemovedNodes, truth.Cluster));
        return view.Votes != newestVotesHash;
    }

    /// <summary>
    /// Returns whether the member still has a removed node in its file, and remembers a later incarnation of it than
    /// the members that have applied the removal. A member that has seen that node since its own start must fence it.
    /// </summary>
    private static bool LacksProofOfRemoval(IServiceTruth truth, NodeId member, NodeSet core)
    {
        var unseenRemovals = (truth.FileOn(member).MemberNodes & truth.RemovedNodes) - truth.SeenSinceStartOf(member);
        foreach (var removed in unseenRemovals)
        {
            var peersAhead = core.Where(peer => !truth.FileOn(peer).AllNodes.Contains(removed));
            var lastSeen = truth.GetKnownIncarnation(member, removed);
            var peersWithOutdatedProof = peersAhead.Where(peer => truth.GetKnownIncarnation(peer, removed) < lastSeen);
            if (!peersAhead.IsEmpty && peersWithOutdatedProof == peersAhead) return true;
        }

        return false;
    }

    /// <summary>
    /// Returns whether nodes were added or removed, and no node of the core has quorum or has applied the newest
    /// revision. The checker counts the core's majority by the newest list of nodes. The core's nodes still count by an
    /// older list, by which they may be a minority.
    /// </summary>
    private static bool MayHaveMissedNodeChange(ITruth truth, NodeSet core)
    {
        if (truth is not IExactTruth exact || (truth.AddedNodes | truth.RemovedNodes).IsEmpty) return false;
        var newestRevision = (int)truth.Cluster.Agreed.Number;
        foreach (var node in core)
        {
            var appliedRevision = exact.ChangeOn(node);
            if (truth.Quorate(node) || appliedRevision == newestRevision) return false;
        }
        return true;
    }

    /// <summary>
    /// Returns whether no node was added or removed, and no node of the core has a majority by its own cluster file.
    /// </summary>
    /// <remarks>
    /// The change of votes is inferred, not tested. The checker expects the core to have quorum by the newest file. If
    /// the same nodes are no majority by their own files, those files must assign other votes.
    /// </remarks>
    private static bool HasMissedVoteChange(ITruth truth, NodeSet core)
    {
        if (truth is not IExactTruth exact) return false;
        // The inference holds only if votes alone decide quorum. HasQuorumRules means that the cluster has, or has had,
        // zones or a rule besides the majority and two-node, such as a witness.
        var usesPlainMajority = !truth.Cluster.Quorum.TwoNode && !truth.Exemptions.Quorums.HasQuorumRules;
        if (!usesPlainMajority) return false;
        var nodesSeeingMajority =
            core.Where(node => VoteMajority.IsHeldBy(core & exact.FileOn(node).MemberNodes, exact.FileOn(node)));
        var isNodeListUnchanged = (truth.AddedNodes | truth.RemovedNodes).IsEmpty;
        return nodesSeeingMajority.IsEmpty && isNodeListUnchanged;
    }
}
