using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a core whose majority depends on nodes with empty disks, whose votes do not count yet. The core is the set
/// of healthy nodes that should form the cluster.
/// </summary>
/// <remarks>
/// A view's newcomers are the members whose store was empty or rolled back. A newcomer's vote counts only once its
/// store has caught up. For example, in a cluster of three nodes, n1 is down and n2 has a new disk. The core is then n2
/// and n3, which is a majority. But only the vote of n3 counts, so the core rightly has no quorum.
/// </remarks>
internal static class EmptyDisksExemption
{
    public static Exemption Definition { get; } = new(
        "empty-disks",
        "The core is a majority only with stores that have never caught up, whose votes do not count yet: new "
        + "disks, or nodes that have not finished their first join.")
    { AwaitsOperator = true };

    /// <summary>Excuses a core that has formed one view but has no quorum.</summary>
    public static bool Excuses(ITruth truth, NodeSet core) =>
        (LacksQuorumFromNodesWithData(truth, core, countedNodes: core) || NeedsFirstJoin(truth, core))
        && truth.Exempts(Definition);

    /// <summary>Excuses a core that has not formed one view, because some of its nodes wait outside the view.</summary>
    public static bool ExcusesAbsence(ITruth truth, NodeSet core, NodeSet degraded) =>
        MayWaitForDegradedMember(truth, core, degraded) && truth.Exempts(Definition);

    /// <summary>
    /// Returns whether the core lacks quorum when only the nodes that are in <paramref name="countedNodes"/> and have
    /// kept their disks are counted. A node that has lost its disk has forgotten what it agreed to. Its vote does not
    /// count until it has learnt that again from a majority of the other nodes.
    /// </summary>
    private static bool LacksQuorumFromNodesWithData(ITruth truth, NodeSet core, NodeSet countedNodes)
    {
        var nodesWithData = NodeSet.Empty;
        foreach (var node in core)
        {
            // If any node of the core has quorum, there is nothing to excuse.
            if (truth.Quorate(node)) return false;
            // Disk number zero is the disk with which the node began the run.
            if (truth.ViewOf(node) is not { } view || truth.DiskOf(node, view.IncarnationOf(node)) != 0) continue;
            var isNewlyAdded = truth.AddedNodes.Contains(node) && view.Newcomers.Contains(node);
            if (!isNewlyAdded) nodesWithData += node;
        }

        nodesWithData &= countedNodes;
        // ExpectedWinners predicts which nodes get quorum under zones, or under a quorum rule such as a witness. It is
        // null if the cluster has neither.
        var expectedWinners = truth.Exemptions.Quorums.ExpectedWinners;
        if (nodesWithData == core) return false;

        // The nodes with data are enough if they are a majority by every cluster file that may be in force.
        var files = expectedWinners?.Files ?? [truth.Cluster];
        if (files.All(file => VoteMajority.IsHeldBy(nodesWithData, file))) return false;

        // Without a majority, a quorum rule may still demand quorum for the nodes whose disks are well established.
        var winsByQuorumRule = expectedWinners?.MustGetQuorum(expectedWinners.GetNodesWithSettledDisks(core)) == true;
        return !winsByQuorumRule;
    }

    /// <summary>
    /// Returns whether the rest of the core may rightly be waiting outside the quorate view. That is so if the view has
    /// quorum only thanks to a degraded member, and none of the waiting nodes has a vote that could replace that
    /// member's (scenario <c>a-first-start-beside-a-stalled-disk-keeps-quorum</c>).
    /// </summary>
    private static bool MayWaitForDegradedMember(ITruth truth, NodeSet core, NodeSet degraded)
    {
        var quorateNodes = core.Where(truth.Quorate);
        var nodesThatHadQuorum = truth.Exemptions.Quorums.HadQuorum;
        if (truth is not IServiceTruth serviceTruth || degraded.Where(serviceTruth.IsDegraded).IsEmpty
            || quorateNodes.IsEmpty)
            return false;

        // The view consists of the core's quorate nodes and the degraded nodes, and the former alone are no majority.
        var needsDegradedMembers = truth.ViewOf(quorateNodes.Lowest)?.Nodes == (quorateNodes | degraded)
            && !VoteMajority.IsHeldBy(quorateNodes, truth.Cluster);
        var nodesOutsideView = core - quorateNodes;
        var nodesWithVote = nodesThatHadQuorum - serviceTruth.ReplacedDisks;
        return needsDegradedMembers && !nodesOutsideView.Overlaps(nodesWithVote);
    }

    /// <summary>
    /// Returns whether the core needs the vote of a node that has not finished its first join.
    /// </summary>
    private static bool NeedsFirstJoin(ITruth truth, NodeSet core)
    {
        var joiningOrJoined = core.Where(node => HasBegunToJoin(truth, node));
        // A node has begun to join once it has its first log entries, but it votes only when it has caught up.
        var voting = joiningOrJoined - core.Where(node => IsNewcomerCatchingUp(truth, node));
        // If no node has begun to join, all are new, and together they create the cluster.
        if (joiningOrJoined.IsEmpty || voting == core) return false;

        // If all nodes of the cluster are present, every vote counts.
        var areAllNodesPresent = core == truth.Cluster.MemberNodes - truth.RemovedNodes;
        return !areAllNodesPresent && LacksQuorumFromNodesWithData(truth, core, voting);
    }

    /// <summary>
    /// Returns whether the node knows that the cluster exists, from its store or from evidence outside its data
    /// directory. In the lab, and at protocol levels without such evidence, it returns whether the node has had quorum.
    /// </summary>
    private static bool HasBegunToJoin(ITruth truth, NodeId node) =>
        truth.ViewOf(node) is { Level: >= FeatureLevel.Identity } view && truth is IServiceTruth serviceTruth
            ? serviceTruth.HasEvidenceOfCluster(node) || !view.Newcomers.Contains(node)
            : truth.Exemptions.Quorums.HadQuorum.Contains(node);

    /// <summary>
    /// Returns whether the node's store still counts as empty. That is so even if the node has had quorum, if it died
    /// before it had stored that.
    /// </summary>
    private static bool IsNewcomerCatchingUp(ITruth truth, NodeId node) =>
        truth.ViewOf(node)?.Newcomers.Contains(node) == true && truth.Exemptions.ReplicaLag.MayBeBehind(node);
}
