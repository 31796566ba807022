using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Decides, for <see cref="ContactGraph"/>, which end of a bad link is at fault (paper 4.2.3). A bad link is one that
/// loses many heartbeats, unlike a broken link, which carries none.
/// </summary>
/// <remarks>
/// <c>connectivity.Said</c> holds the last heartbeat of each node, by node index. A narrow link is a bad link that
/// loses large packets. An outright quorum is one that needs no tie-break.
/// </remarks>
/// <param name="heardNodes">This node, and the nodes that it or its contacts hear.</param>
internal readonly struct BadLinkAnalyzer(Connectivity connectivity, NodeSet heardNodes, VoteCounter votes)
{
    /// <summary>The ends of all bad links. Usually empty, in which case no pair of nodes needs to be checked.</summary>
    public NodeSet BadLinkEnds { get; } = FindBadLinkEnds(connectivity);

    /// <summary>
    /// Returns the nodes that have bad links to more than one peer, if the remaining nodes have a majority. This also
    /// applies in a view without quorum (scenario a-lossy-node-with-many-votes-displaces-no-well-node).
    /// </summary>
    /// <param name="members">The peers to consider. If empty, all heard nodes are considered.</param>
    public NodeSet FindLossyNodes(NodeSet members)
    {
        Invariant.That(heardNodes.Contains(members), heardNodes, members);
        var peers = members.IsEmpty ? heardNodes : members;
        var lossy = NodeSet.Empty;
        foreach (var node in heardNodes & BadLinkEnds)
        {
            var badPeers = connectivity.BadLinksOf(node, peers, peers & connectivity.Reachable);
            if (badPeers.Count > 1) lossy += node;
        }
        return lossy.IsEmpty || HasQuorumWithout(lossy) ? lossy : NodeSet.Empty;
    }

    /// <summary>Whether the heard nodes still have an outright quorum without the given ones.</summary>
    public bool HasQuorumWithout(NodeSet nodes) => votes.HasOutrightQuorum(heardNodes - nodes);

    /// <summary>Whether these are two nodes with the same votes.</summary>
    public bool AreEqualPair(NodeSet nodes)
    {
        if (nodes.Count != 2) return false;
        var secondNodeVotes = votes.CountVotes(nodes - nodes.Lowest);
        return 2 * secondNodeVotes == votes.CountVotes(nodes);
    }

    /// <summary>
    /// Returns the nodes to exclude because their links to most members lose many heartbeats, in either direction. Such
    /// nodes would leave and rejoin with every burst of losses, and delay each agreement on a view.
    /// </summary>
    /// <param name="hasLostContact">True if contact with a member was lost since the view was installed.</param>
    public NodeSet FindNodesToExclude(View view, bool hasLostContact)
    {
        Invariant.That(view.Contains(connectivity.Self), view, connectivity.Self);
        var members = view.Nodes;
        if (BadLinkEnds.IsEmpty || !votes.HasOutrightQuorum(members)) return NodeSet.Empty;
        // Only members that have not restarted since they joined the view count as evidence, because a new incarnation
        // does not hear its peers yet (scenario a-restarted-member-is-no-witness-against-a-well-node).
        var notRestarted = view.InSameLifeAs(connectivity);

        // Find the faulty nodes. If the other members lack a quorum, the members' links alone are no proof.
        var faulty = NodeSet.Empty;
        foreach (var node in connectivity.Reachable | members)
            if (IsAtFault(node, members, notRestarted))
                faulty += node;
        var healthy = (notRestarted & heardNodes) - faulty;
        if (!votes.HasOutrightQuorum(healthy)) return FindFaultyUsingJoiners(faulty & members, members);

        // Spare a faulty node that is still in contact with all healthy members, in two cases: it is a member and no
        // contact has been lost, or its links lose only large packets.
        foreach (var node in faulty)
        {
            var isTolerable = (members.Contains(node) && !hasLostContact) || LosesOnlyLargePackets(node, healthy);
            if (isTolerable && IsInContactWithAll(node, healthy)) faulty -= node;
        }
        return faulty;
    }

    /// <summary>
    /// Returns the end of a broken link that hears fewer nodes outside the view than the other end, or none. Only a
    /// node that hears both ends can compare them
    /// (scenario a-node-outside-the-view-tells-which-end-of-a-cut-is-at-fault).
    /// </summary>
    public NodeSet FindWorseEnd(NodeSet ends, NodeSet members)
    {
        Invariant.That(heardNodes.Contains(ends), heardNodes, ends);
        var audibleMembers = members & (connectivity.Hears + connectivity.Self);
        if (ends.Count != 2 || !audibleMembers.Contains(ends)) return NodeSet.Empty;
        var first = ends.Lowest;
        var second = (ends - ends.Lowest).Lowest;
        var outsidersHeardByFirst = (connectivity.Said[first.Index].Hears - members).Count;
        var outsidersHeardBySecond = (connectivity.Said[second.Index].Hears - members).Count;
        if (outsidersHeardByFirst == outsidersHeardBySecond) return NodeSet.Empty;
        return NodeSet.Of(outsidersHeardByFirst > outsidersHeardBySecond ? second : first);
    }

    /// <summary>
    /// Returns the members to exclude when the links among the members do not show which end is at fault. The links to
    /// joiners, the nodes that want to join the view, then count as evidence too. A member is excluded if it has bad
    /// links to several nodes, and the rest have a majority and no bad link
    /// (scenario a-degraded-coordinator-spares-a-node-that-has-just-booted).
    /// </summary>
    private NodeSet FindFaultyUsingJoiners(NodeSet suspects, NodeSet members)
    {
        var blamed = FindLossyNodes(NodeSet.Empty); // The empty set stands for all heard nodes, joiners included.

        // The joiners' links help only if they clear at least one suspect, and blame no other node.
        var reducesSuspects = suspects.Contains(blamed) && suspects != blamed;
        if (!reducesSuspects) return NodeSet.Empty;
        var rest = connectivity.Reachable - blamed;
        foreach (var node in rest)
            if (!connectivity.BadLinksOf(node, rest, rest).IsEmpty)
                return NodeSet.Empty;
        return rest.Overlaps(members) && votes.HasOutrightQuorum(rest) ? blamed : NodeSet.Empty;
    }

    private static NodeSet FindBadLinkEnds(Connectivity connectivity)
    {
        Invariant.That(connectivity.Said.Length <= NodeSet.Capacity, connectivity.Said.Length);
        var ends = NodeSet.Empty;
        // A heartbeat's Doubts are the peers from which its sender misses many heartbeats. They contain the sender
        // itself if its disk is slow, which says nothing about a link.
        foreach (var node in NodeSet.FirstNodes(connectivity.Said.Length))
            if (connectivity.Said[node.Index].Doubts - node is { IsEmpty: false } lossyPeers)
                ends |= lossyPeers + node;
        return ends;
    }

    /// <summary>Whether a node has bad links to at least half of the members, and is the end at fault.</summary>
    private bool IsAtFault(NodeId node, NodeSet members, NodeSet notRestarted)
    {
        Invariant.That(members.Contains(notRestarted), members, notRestarted);
        var badPeers = connectivity.BadLinksOf(node, members, members & connectivity.Reachable);
        if (badPeers.IsEmpty) return false;
        // Silence alone is no evidence, because it may be brief. But the examined node is already known to have a bad
        // link, so each member that does not hear it at all counts as another bad link.
        badPeers |= connectivity.DeafTo(NodeSet.Of(node), notRestarted & (connectivity.Reachable - node));
        var hasBadLinksToHalfOfMembers = 2 * badPeers.Count >= members.Count;
        if (!hasBadLinksToHalfOfMembers) return false;

        // A node is at fault unless it has a quorum together with the members to which it has good links
        // (scenario good-links-to-most-votes-keep-a-member).
        var withGoodLinks = (members & heardNodes) - badPeers + node;
        if (!votes.HasOutrightQuorum(withGoodLinks)) return true;

        // With such a quorum, a member is not at fault. A joiner would delay the agreement on a view, so two bad links
        // still keep it out, although one does not (scenario one-bad-link-keeps-no-node-out).
        return !members.Contains(node) && badPeers.Count > 1;
    }

    /// <summary>
    /// Whether a node's bad links lose only large packets. All messages may still fit through such links
    /// (scenario a-narrow-tunnel-costs-no-member-in-a-restart).
    /// </summary>
    private bool LosesOnlyLargePackets(NodeId node, NodeSet peers) =>
        connectivity.NarrowLinksOf(node, peers) is { IsEmpty: false } narrowPeers
        && narrowPeers.Contains(connectivity.BadLinksOf(node, peers, peers & connectivity.Reachable));

    /// <summary>Whether the node hears all the others, and each of them hears the node.</summary>
    private bool IsInContactWithAll(NodeId node, NodeSet others)
    {
        Invariant.That(!others.Contains(node), others, node);
        if (!GetFullyHeardPeers(node).Contains(others)) return false;
        foreach (var other in others)
            if (!GetFullyHeardPeers(other).Contains(node))
                return false;
        return true;
    }

    /// <summary>
    /// Returns the peers that a node hears. If the node's heartbeat reports that message delivery has stalled, the
    /// peers behind narrow links do not count.
    /// </summary>
    private NodeSet GetFullyHeardPeers(NodeId node)
    {
        var heartbeat = connectivity.Said[node.Index];
        return heartbeat.HasStalled ? heartbeat.Hears - heartbeat.Narrow : heartbeat.Hears;
    }
}
