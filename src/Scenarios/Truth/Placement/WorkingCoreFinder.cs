using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Finds the working core: the healthy, fully connected nodes that should have quorum, and that
/// <see cref="ConvergenceChecker"/> therefore requires to work together.
/// </summary>
/// <remarks>
/// Two nodes are "in contact" if their links are good, and "cut for good" if they cannot communicate until a fault is
/// repaired. A lossy or slow link is neither. A clique is a set of nodes that are all in contact with each other.
/// </remarks>
internal sealed class WorkingCoreFinder(ITruth truth)
{
    /// <summary>Why some nodes should have quorum, the weakest reason first.</summary>
    private enum Claim
    {
        /// <summary>The nodes need not have quorum.</summary>
        None,

        /// <summary>The nodes have a majority of the votes.</summary>
        Votes,

        /// <summary>The cluster's quorum rules make the nodes the winners.</summary>
        Rule,

        /// <summary>The cluster has quorum rules, and the nodes already share a view with quorum.</summary>
        Quorate,
    }

    /// <summary>
    /// Predicts which nodes the quorum rules favour. Null with <c>two-node</c>, or if only the majority counts.
    /// </summary>
    private QuorumOracle? ExpectedWinners =>
        truth.Cluster.Quorum.TwoNode ? null : truth.Exemptions.Quorums.ExpectedWinners;

    /// <summary>
    /// Returns whether some running node can have quorum together with the nodes that it is not disconnected from.
    /// </summary>
    public bool IsQuorumPossible()
    {
        var runningNodes = (truth.Cluster.MemberNodes - truth.RemovedNodes).Where(truth.IsUp);
        foreach (var node in runningNodes)
        {
            var reachableNodes = runningNodes.Where(other => other == node || !truth.AreCutForGood(node, other));
            if (GetQuorumBasis(reachableNodes) != Claim.None) return true;
        }

        // The core can be entitled to quorum where the larger sets above are not, such as by sharing a quorate view.
        return !Find().IsEmpty;
    }

    /// <summary>Returns the working core, or the empty set if there is none or it is ambiguous.</summary>
    public NodeSet Find()
    {
        var healthy = NodeSet.Empty;
        foreach (var node in truth.Cluster.MemberNodes - truth.RemovedNodes)
            if (truth.IsWell(node))
                healthy += node;

        // Each healthy node yields a candidate for the core: the node and the healthy nodes in contact with it.
        var core = NodeSet.Empty;
        foreach (var node in healthy)
        {
            var nodes = NodeSet.Of(node);
            foreach (var other in healthy)
                if (other != node && truth.AreInContact(node, other))
                    nodes += other;
            if (!IsClique(nodes) || GetQuorumBasis(nodes) == Claim.None) continue;
            // A second candidate normally makes the core ambiguous. The exception is two disjoint candidates in a
            // cluster with quorum rules, because the rules must let one of them win. The candidate with the stronger
            // basis then becomes the core, so that the checker reports a run in which neither side wins.
            var isSecondCandidate = !core.IsEmpty && core != nodes;
            if (isSecondCandidate && (ExpectedWinners is null || core.Overlaps(nodes))) return NodeSet.Empty;
            var hasStrongerBasis = GetQuorumBasis(nodes) > GetQuorumBasis(core);
            if (hasStrongerBasis) core = nodes;
        }

        if (core.IsEmpty) return core;

        // Add the remote nodes that reach all members. They need not be in contact with each other.
        var members = core;
        foreach (var remote in truth.Cluster.RemoteNodes - truth.RemovedNodes)
            if (truth.IsWell(remote) && IsClique(members + remote))
                core += remote;
        return core;
    }

    /// <summary>
    /// Returns whether the nodes outside the core leave no doubt about the correct view. There are two such cases:
    /// either no outsider is poorly connected to any member of the core, or exactly one outsider is poorly connected to
    /// all of them. In the second case, <paramref name="degraded"/> receives that outsider.
    /// </summary>
    public bool IsDegradedSetUnambiguous(NodeSet core, out NodeSet degraded)
    {
        degraded = NodeSet.Empty;
        foreach (var outsider in truth.Cluster.AllNodes - truth.RemovedNodes - core)
        {
            var coreMembers = core - truth.RemoteNodes;
            var poorlyConnected = NodeSet.Empty;
            foreach (var node in coreMembers)
                if (IsPoorlyConnected(outsider, node))
                    poorlyConnected += node;
            if (poorlyConnected.IsEmpty) continue;
            var isSecondDegradedNode = !degraded.IsEmpty;
            if (poorlyConnected != coreMembers || isSecondDegradedNode) return false;
            degraded += outsider;
        }

        return true;
    }

    /// <summary>
    /// Returns whether the outsider is running and can reach the member, but is unhealthy or has a lossy or slow link.
    /// </summary>
    private bool IsPoorlyConnected(NodeId outsider, NodeId member)
    {
        if (!truth.IsUp(outsider) || truth.AreCutForGood(outsider, member)) return false;
        return !truth.IsWell(outsider) || !truth.AreInContact(outsider, member);
    }

    /// <summary>
    /// Returns whether a view with a majority should exist, but does not. Such a view should exist if the running nodes
    /// are healthy, each link between them is either good or cut, and some clique has a majority.
    /// </summary>
    public bool LacksExpectedMajorityView()
    {
        NodeId[] runningNodes =
            [.. (truth.Cluster.MemberNodes - truth.RemovedNodes).Where(truth.IsUp).Select(node => node)];
        var isUnambiguous =
            runningNodes.All(
                node => truth.IsWell(node) && runningNodes.All(other => other == node || IsLinkGoodOrCut(node, other)));
        return isUnambiguous
            && runningNodes.Any(node => HasMajority(GrowClique(node)))
            && !runningNodes.Any(node => truth.ViewOf(node) is { } view && HasMajority(view.Nodes));

        NodeSet GrowClique(NodeId first) =>
            runningNodes.Aggregate(
                NodeSet.Of(first), (nodes, other) => IsClique(nodes + other) ? nodes + other : nodes);

        bool IsLinkGoodOrCut(NodeId one, NodeId other) =>
            truth.AreInContact(one, other) || truth.AreCutForGood(one, other);
    }

    /// <summary>Returns the strongest reason why these nodes should have quorum.</summary>
    private Claim GetQuorumBasis(NodeSet nodes)
    {
        if (nodes.IsEmpty) return Claim.None;
        if (ExpectedWinners is not null && truth.Quorate(nodes.Lowest) && truth.HaveOneView(nodes))
            return Claim.Quorate;
        if (ExpectedWinners?.MustGetQuorum(nodes) == true) return Claim.Rule;
        return HasMajority(nodes) ? Claim.Votes : Claim.None;
    }

    private bool IsClique(NodeSet nodes)
    {
        foreach (var left in nodes)
        foreach (var right in nodes)
            if (left.Index < right.Index && !truth.AreInContact(left, right))
                return false;
        return true;
    }

    /// <summary>
    /// Returns whether the nodes have a majority of the votes. With <c>two-node</c>, one node is enough if the other is
    /// off, or if it has quorum already.
    /// </summary>
    public bool HasMajority(NodeSet nodes)
    {
        nodes -= truth.RemoteNodes;
        if (nodes.IsEmpty) return false;
        if (truth.Cluster.Quorum.TwoNode)
            return nodes.Count == 2 || AreAllOthersOff(nodes) || truth.Quorate(nodes.Lowest);
        return VoteMajority.IsHeldBy(nodes, truth.Cluster);
    }

    private bool AreAllOthersOff(NodeSet nodes)
    {
        foreach (var node in truth.Cluster.MemberNodes - truth.RemovedNodes - nodes)
            if (truth.HasPower(node))
                return false;
        return true;
    }
}
