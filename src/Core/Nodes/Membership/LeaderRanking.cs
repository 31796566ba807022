using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Orders nodes by their right to lead (paper 4.2.3). Members of a view with a majority come first, then those of the
/// larger view. Within a view, older members come first and members with slow disks last. Of a view that this node is
/// not in, it knows only the founder (the node that proposed the view), and takes the founder to be the oldest.
/// </summary>
internal sealed class LeaderRanking(NodeSet configured)
{
    private Place[] _ranks = new Place[configured.IndexLimit];

    /// <summary>
    /// The ranked nodes that are in a view with a majority of the votes; empty if there is no such view.
    /// </summary>
    public NodeSet MajorityMembers { get; private set; }

    /// <summary>Recomputes the order of <paramref name="nodes"/> from a connectivity snapshot.</summary>
    /// <param name="isViewRecent">
    /// True if this node has only just installed <paramref name="view"/>. A member that still announces an older view
    /// is then expected to install the new one shortly.
    /// </param>
    public void Update(
        NodeSet nodes, Connectivity connectivity, View? view, bool isViewRecent, NodeSet slowDisks, VoteCounter votes)
    {
        Invariant.That(nodes.Contains(connectivity.Self), nodes, connectivity.Self);
        nodes.MakeRoomIn(ref _ranks);
        MajorityMembers = NodeSet.Empty;
        foreach (var node in nodes)
        {
            var nodeView = InferViewOf(node, connectivity, view, isViewRecent);
            // This node's own view lists its members by age. In any other view, only the founder's age is assumed.
            int olderMemberCount;
            if (nodeView == view?.Id) olderMemberCount = view.PlaceOf(node);
            else olderMemberCount = nodeView.Founder == node ? 0 : 1;
            _ranks[node.Index] = new Place(nodeView, NodeSet.Empty, slowDisks.Contains(node), olderMemberCount);
        }

        // Group the nodes by view, visiting each view once.
        foreach (var node in nodes)
        {
            var nodeView = ViewOf(node);
            var isAlreadyGrouped = !GetNodesInSameView(node).IsEmpty;
            if (nodeView == ViewId.None || isAlreadyGrouped) continue;
            var members = NodeSet.Empty;
            foreach (var other in nodes)
                if (ViewOf(other) == nodeView)
                    members += other;
            foreach (var member in members) _ranks[member.Index].Members = members;
            if (votes.HasOutrightQuorum(members)) MajorityMembers = members;
        }
    }

    /// <summary>The last view that a node is known to be in.</summary>
    public ViewId ViewOf(NodeId node) => _ranks[node.Index].View;

    /// <summary>The nodes known to be in the same view, itself included; none if it is in no view.</summary>
    public NodeSet GetNodesInSameView(NodeId node) => _ranks[node.Index].Members;

    /// <summary>Whether the first node has a better right to lead than the second.</summary>
    public bool RanksBefore(NodeId node, NodeId other)
    {
        ref readonly var nodeRank = ref _ranks[node.Index];
        ref readonly var otherRank = ref _ranks[other.Index];
        if (nodeRank.View == otherRank.View)
        {
            if (nodeRank.HasSlowDisk != otherRank.HasSlowDisk) return otherRank.HasSlowDisk;
            return nodeRank.OlderMemberCount != otherRank.OlderMemberCount
                ? nodeRank.OlderMemberCount < otherRank.OlderMemberCount
                : node.Index < other.Index;
        }
        if (MajorityMembers.Contains(node) != MajorityMembers.Contains(other)) return MajorityMembers.Contains(node);
        if (nodeRank.Members.Count != otherRank.Members.Count) return nodeRank.Members.Count > otherRank.Members.Count;

        // The views are equally good. Break the tie by their ids, so that all nodes arrive at the same order.
        return nodeRank.View.Founder == otherRank.View.Founder
            ? nodeRank.View.Epoch < otherRank.View.Epoch
            : nodeRank.View.Founder.Index < otherRank.View.Founder.Index;
    }

    /// <summary>Returns the view that a node is assumed to be in.</summary>
    /// <remarks>
    /// Normally that is the view that the node's last heartbeat announces (its <c>Beacon</c>). A member of this node's
    /// view that announces an older view is assumed to be in this node's view in two cases: the view is recent, so the
    /// member is about to install it; or the member is no longer heard, so its heartbeat is out of date. In any other
    /// case the member has accepted a different proposal. The other nodes then do not count it as a member, so this
    /// node must not wait for it to lead.
    /// </remarks>
    private static ViewId InferViewOf(NodeId node, Connectivity connectivity, View? view, bool isViewRecent)
    {
        // Said holds the last heartbeat of each node.
        var heartbeat = connectivity.Said[node.Index];
        var nodeView = ViewId.FromPacked(heartbeat.Beacon);
        if (view is null || nodeView.CompareTo(view.Id) > 0) return nodeView;
        if (node == connectivity.Self) return view.Id;
        var mayHaveInstalled = isViewRecent || !connectivity.Hears.Contains(node);

        // The incarnation is zero both for a node outside the view and for one that was never heard
        // (scenario a-cut-link-beside-slow-disks-ends-in-one-view).
        var isMember = view.Contains(node) && view.IncarnationOf(node) == heartbeat.Incarnation;
        return mayHaveInstalled && isMember ? view.Id : nodeView;
    }

    /// <summary>The facts by which one node is ranked.</summary>
    /// <param name="OlderMemberCount">How many members of its view are older, as far as known.</param>
    private record struct Place(ViewId View, NodeSet Members, bool HasSlowDisk, int OlderMemberCount);
}
