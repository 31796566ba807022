using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Decides which nodes can form a view together, and which of them proposes it (paper 4.2.3). Two nodes are in contact
/// when each hears the other and neither refuses the other. The nodes are split greedily into groups, within which all
/// are in contact. Nodes with the same connectivity snapshot compute the same groups.
/// <see cref="MembershipState"/> calls <see cref="Update"/> and then reads the results.
/// </summary>
/// <remarks>
/// For example, the link between n1 and n3 breaks, and n2 still hears both. For a grace period n1 and n3 count as in
/// contact, because the link may heal. After that the nodes split into two groups, such as {n1, n2} and {n3}.
/// <para>Terms:</para>
/// <list type="bullet">
/// <item>A node <i>refuses</i> a peer that has not responded to it.</item>
/// <item>A <i>broken</i> link carries no heartbeats, and a <i>bad</i> link loses many. The link's <i>ends</i> are its
/// two nodes. A <i>lossy</i> node is one that is blamed for broken or bad links.</item>
/// <item>An <i>excluded</i> node may join no group, because it has bad links or because other nodes refuse it.</item>
/// <item>The <i>leader</i> is the node that proposes a group's view. A node's <i>rank</i> is its right to lead. Members
/// that joined earlier ("older" ones) rank higher.</item>
/// <item>An <i>outright</i> quorum needs no tie-break.</item>
/// </list>
/// </remarks>
internal sealed class ContactGraph(NodeId self, ClusterConfiguration configuration)
{
    // By node index: the nodes with which that node is in contact.
    private NodeSet[] _contactsOf = new NodeSet[configuration.AllNodes.IndexLimit];

    // Orders the nodes by their right to lead, and knows which view each is in.
    private readonly LeaderRanking _ranking = new(configuration.AllNodes);
    private VoteCounter _votes = new(new Votes(configuration.Nodes), ZoneTree.GetZoneNodeSets(configuration.Nodes));
    private readonly BrokenLinkTracker _brokenLinks = new();

    // The heard nodes that are neither excluded nor left out for a slow disk, and always this node.
    private NodeSet _candidates = NodeSet.Of(self);

    // This node, and every node that it or one of its contacts hears.
    private NodeSet _heardNodes;

    // The nodes with slow disks that are left out, so that recovery from a lost member need not wait for them.
    private NodeSet _omittedSlowNodes;

    // The lossy members that lose large packets, if another member can coordinate.
    private NodeSet _membersLosingLargePackets;

    // The nodes found to have a new disk since the view was installed. Their votes do not count yet.
    private NodeSet _nodesWithNewDisks;

    // The nodes that only other nodes hear. They lose ties in IsPreferred. Empty while some view may have quorum.
    private NodeSet _indirectlyHeardNodes;

    // The ends of bad links. They lose ties in IsPreferred. Empty while some view may have quorum.
    private NodeSet _badLinkEnds;

    // The installed view, and when it was first seen.
    private (ViewId View, Instant Since) _currentView;

    // Whether some heard node runs a release that predates the handling of bad links.
    private bool _hasEarlierRelease;

    // Whether this node is excluded. It then forms a group by itself, so _candidates contains only this node.
    private bool _isExcluded;

    // Since when a majority has been in a newer view without this node; null while that is not so.
    private Instant? _supersededSince;

    // The nodes that are left out first if one of their links is broken.
    private NodeSet _lossyNodes;

    /// <summary>
    /// The heard nodes that are known to be in a view with quorum, which need not be this node's view. Empty if no such
    /// view is known.
    /// </summary>
    public NodeSet QuorateMembers { get; private set; }

    /// <summary>All nodes that may be members of some view now.</summary>
    public NodeSet Candidates => _candidates;

    /// <summary>The ends of the broken links that are still in their grace period, and so may heal.</summary>
    public NodeSet MembersWithLinksInGracePeriod => _brokenLinks.EndsInGracePeriod;

    /// <summary>Whether a member of the view is gone, or has been out of contact with another for too long.</summary>
    public bool HasLostMember { get; private set; }

    /// <summary>Whether a member of the view is heard by no other, which implies <see cref="HasLostMember"/>.</summary>
    public bool HasSilentMember { get; private set; }

    /// <summary>Nodes that say that their own disk is slow.</summary>
    public NodeSet SlowDisks { get; private set; }

    /// <summary>The nodes with slow disks, if the others have a majority without them; otherwise empty.</summary>
    public NodeSet DispensableSlowNodes => HasOutrightQuorum(_heardNodes - SlowDisks) ? SlowDisks : NodeSet.Empty;

    /// <summary>
    /// The members that the next failover may leave out, for a slow disk or lost large packets. Such a member must not
    /// be the coordinator: if it were left out, its successor would not know which resources it runs.
    /// </summary>
    public NodeSet UnfitToLead => DispensableSlowNodes | _membersLosingLargePackets;

    /// <summary>
    /// Whether the best connected group has a majority, whether or not it includes this node. False if this node is
    /// excluded.
    /// </summary>
    public bool HasMajority => HasOutrightQuorum(FindBestGroup(_candidates));

    /// <summary>
    /// The new votes of a configuration change, if all nodes in contact have applied them but this node has no view
    /// with those votes yet; otherwise null.
    /// </summary>
    public Votes? PendingVotes { get; set; }

    private LossyNodeSelector LossySelector => field ??= new(_brokenLinks);

    /// <summary>
    /// Recomputes the contacts from a connectivity snapshot. It is also called with an unchanged snapshot when the
    /// timer <c>LookDue</c> expires, because some results depend on the time.
    /// </summary>
    /// <param name="refused">The nodes that this node refuses.</param>
    /// <param name="hasLostContact">True if contact with a member was lost since the view was installed.</param>
    public void Update(
        Instant now, Connectivity connectivity, View? view, NodeSet refused, bool hasLostContact, Effects effects)
    {
        // Step 1: start with all heard nodes as candidates, rank them, and find the view that has quorum.
        _candidates = connectivity.HeardBy(connectivity.Reachable) + self;
        _heardNodes = _candidates;
        _candidates.MakeRoomIn(ref _contactsOf);
        SlowDisks = view?.Level >= FeatureLevel.BadLinks ? connectivity.SlowDisks : NodeSet.Empty;
        RankNodes(now, connectivity, view, effects);

        // Collect the facts by which ChooseLeader and IsPreferred later choose between nodes.
        var mayHaveQuorum = !QuorateMembers.IsEmpty || HasOutrightQuorum(view?.Nodes ?? NodeSet.Empty);
        _indirectlyHeardNodes = mayHaveQuorum ? NodeSet.Empty : _candidates - connectivity.Hears - self;
        _hasEarlierRelease = HasCandidateWithEarlierRelease(connectivity);
        var badLinkAnalyzer = new BadLinkAnalyzer(connectivity, _heardNodes, _votes);
        _badLinkEnds = mayHaveQuorum ? NodeSet.Empty : badLinkAnalyzer.BadLinkEnds;

        // Step 2: exclude nodes. If another view has the quorum, its members judge the bad links, not this node.
        var excluded = NodeSet.Empty;
        var isQuorumElsewhere = !QuorateMembers.IsEmpty && !QuorateMembers.Contains(self);
        if (view is { Level: >= FeatureLevel.BadLinks } && !isQuorumElsewhere)
            excluded = badLinkAnalyzer.FindNodesToExclude(view, hasLostContact);

        // Exclude the refused nodes too. The refusals of a non-member with a slow disk do not count, because that node
        // cannot withdraw them (scenario a-deposed-coordinator-keeps-no-node-out).
        var slowOutsiders = SlowDisks - QuorateMembers - self;
        var refusers = connectivity.Reachable - excluded - slowOutsiders;
        excluded |= FindRefusedNodes(connectivity, refused, refusers);
        if (HasBeenReplaced(now, view, effects)) excluded += self;
        _isExcluded = excluded.Contains(self);

        // Step 3: compute the contacts among the remaining nodes. Ignore whom the excluded nodes claim to hear, because
        // their reports may be long out of date.
        var others = connectivity.HeardBy(connectivity.Reachable - excluded) - excluded;
        _candidates = (_isExcluded ? NodeSet.Empty : others) + self;
        FindMutualContacts(connectivity);

        // Step 4: choose the nodes that give way if links are broken or disks are slow.
        if (view is not null) UpdateBrokenLinks(now, connectivity, view, effects);
        // InSameLifeAs returns the members that have not restarted since the view was installed.
        _lossyNodes = view?.Level >= FeatureLevel.BadLinks
            ? LossySelector.SelectNodesToDrop(
                now, badLinkAnalyzer, QuorateMembers, view.InSameLifeAs(connectivity), configuration.Timing.Token)
            : NodeSet.Empty;
        _membersLosingLargePackets = FindMembersLosingLargePackets(connectivity);
        LeaveOutSlowDisks();
        Invariant.That(_candidates.Contains(self) && _heardNodes.Contains(_candidates), _candidates, self, _heardNodes);
    }

    /// <summary>Orders the candidates by their right to lead, and sets <see cref="QuorateMembers"/>.</summary>
    private void RankNodes(Instant now, Connectivity connectivity, View? view, Effects effects)
    {
        var isViewRecent = TrackViewAge(now, view, effects);
        _ranking.Update(_candidates, connectivity, view, isViewRecent, SlowDisks, GetRankingVotes(view));

        // The ranking counts only the configured votes, but this node's own view may have quorum by its electorates.
        var ownViewMembers = _ranking.GetNodesInSameView(self);
        var hasQuorumByElectorates = _votes.QuorumRules is not null && HasOutrightQuorum(ownViewMembers);
        QuorateMembers = hasQuorumByElectorates ? ownViewMembers : _ranking.MajorityMembers;
    }

    private bool HasCandidateWithEarlierRelease(Connectivity connectivity)
    {
        var isFound = false;
        foreach (var node in _candidates)
        {
            // Said holds each node's last heartbeat. Its newest protocol level is zero if none has ever arrived.
            var newestLevel = connectivity.Said[node.Index].Newest;
            isFound |= newestLevel is > 0 and < FeatureLevel.BadLinks;
        }

        return isFound;
    }

    /// <summary>Returns the lossy members that lose large packets, or none if no other member can coordinate.</summary>
    private NodeSet FindMembersLosingLargePackets(Connectivity connectivity)
    {
        var fitMembers = QuorateMembers - _lossyNodes - SlowDisks;
        var hasSuccessor = MembersWithLinksInGracePeriod.IsEmpty && !fitMembers.IsEmpty;
        if (!hasSuccessor || _lossyNodes.IsEmpty) return NodeSet.Empty;

        // NarrowAmong returns the members whose links to a majority of the members lose large packets.
        return _lossyNodes & connectivity.NarrowAmong(QuorateMembers);
    }

    /// <summary>Computes each node's contacts: the nodes that it hears and that hear it.</summary>
    private void FindMutualContacts(Connectivity connectivity)
    {
        // A node's heartbeat says whom it hears. Without its heartbeat, assume that the node hears everyone.
        foreach (var node in _candidates)
        {
            var heardByNode =
                connectivity.Hears.Contains(node) ? connectivity.Said[node.Index].Hears : _candidates - node;
            _contactsOf[node.Index] = _candidates & heardByNode;
        }

        _contactsOf[self.Index] = connectivity.Hears & _candidates;

        // Remove the one-way contacts.
        foreach (var node in _candidates)
            foreach (var other in _contactsOf[node.Index])
                if (!_contactsOf[other.Index].Contains(node))
                    _contactsOf[node.Index] -= other;
    }

    /// <summary>
    /// Leaves out the nodes with slow disks when a member is lost. Each member of a new view must first write to its
    /// disk, so a slow disk would delay the recovery.
    /// </summary>
    private void LeaveOutSlowDisks()
    {
        var shouldOmit = HasLostMember && !DispensableSlowNodes.Contains(self);
        _omittedSlowNodes = shouldOmit ? DispensableSlowNodes & _candidates : NodeSet.Empty;
        _candidates -= _omittedSlowNodes;
        if (_omittedSlowNodes.IsEmpty) return;

        // Take them back if the rest lack a majority, because a node that is heard may not be ready to join
        // (scenario a-slow-disk-is-kept-while-a-rebooted-member-cannot-vote).
        var group = FindOwnGroup(out var isOutsideBestGroup);
        if (HasOutrightQuorum(group - _nodesWithNewDisks) || isOutsideBestGroup) return;
        _candidates |= _omittedSlowNodes;
        _omittedSlowNodes = NodeSet.Empty;
    }

    /// <summary>
    /// Returns the group that contains this node. A group is built from the best connected member, then each member
    /// that is in contact with all those already chosen, then non-members in the same way. A node that sees both sides
    /// of a broken link thus stays with the better connected side, instead of pulling two halves into views that cannot
    /// last.
    /// </summary>
    /// <param name="isOutsideBestGroup">
    /// True if better connected nodes form a group without this node, or exclude it.
    /// </param>
    public NodeSet FindOwnGroup(out bool isOutsideBestGroup)
    {
        isOutsideBestGroup = _isExcluded;
        var rest = _candidates;
        while (true)
        {
            var group = FindBestGroup(rest);
            if (group.Contains(self)) return group;
            rest -= group;
            isOutsideBestGroup = true;
        }
    }

    /// <summary>
    /// Returns the node that proposes a view of this group. That is the highest-ranked node: the oldest member of the
    /// largest earlier view. If that node is the end of a broken link, another member of its view is preferred. While
    /// some node runs an earlier release, the lowest-numbered node leads, because that release waits for it.
    /// </summary>
    public NodeId ChooseLeader(NodeSet group)
    {
        Invariant.That(_candidates.Contains(group), _candidates, group);
        if (_hasEarlierRelease) return group.Lowest;
        var highestRanked = FindHighestRanked(group);
        var eligibleLeaders = group & (_ranking.GetNodesInSameView(highestRanked) - MembersWithLinksInGracePeriod);

        // Of the two ends of a broken link, the older would normally lead. But if the older end is lossy, the younger
        // end may not know that, and would wait for the older one instead of proposing. So neither end is chosen
        // (scenario the-end-of-a-cut-that-stays-need-not-know-why). The exception is this node itself: it does know
        // which end is lossy, and the others may be waiting for it (scenario the-end-of-a-cut-that-knows-why-leads).
        if (_brokenLinks.IsOverdue && _lossyNodes.Contains(FindHighestRanked(_brokenLinks.ExpiredEnds)))
            eligibleLeaders -= _brokenLinks.ExpiredEnds - self;
        return eligibleLeaders.IsEmpty ? highestRanked : FindHighestRanked(eligibleLeaders);
    }

    /// <summary>
    /// Returns the votes by which nodes are ranked: the pending new votes if this node's view lacks a majority, and
    /// otherwise those in force.
    /// </summary>
    /// <remarks>
    /// During a change of votes, some peers may already have formed a view under the new votes, although they are a
    /// majority only under the old votes. Those peers rank by the new votes, and so wait for this node to propose. If
    /// this node ranked by the old votes, it would wait for those peers, and nobody would propose.
    /// </remarks>
    private VoteCounter GetRankingVotes(View? view)
    {
        var votesInForce = _votes.WithoutElectorates;
        if (PendingVotes is not { } pending) return votesInForce;
        var hasMajority = votesInForce.HasOutrightQuorum(view?.Nodes ?? NodeSet.Empty);
        return hasMajority ? votesInForce : new VoteCounter(pending, _votes.Zones);
    }

    private NodeId FindHighestRanked(NodeSet group)
    {
        var highestRanked = group.Lowest;
        foreach (var node in group)
            if (_ranking.RanksBefore(node, highestRanked))
                highestRanked = node;
        return highestRanked;
    }

    /// <summary>
    /// Records when the view was first seen, and returns whether that was less than the consensus timeout ago.
    /// </summary>
    private bool TrackViewAge(Instant now, View? view, Effects effects)
    {
        if (view is null) return false;
        if (view.Id != _currentView.View)
        {
            _currentView = (view.Id, now);
            _nodesWithNewDisks = NodeSet.Empty;
            effects.After(configuration.Timing.Consensus, LookDue.Instance);
        }

        return now - _currentView.Since < configuration.Timing.Consensus;
    }

    /// <summary>
    /// Returns whether a majority has been in a newer view for a token without admitting this node. This node's own
    /// view would otherwise keep claiming quorum (scenario a-node-that-is-kept-out-gives-up-its-quorum).
    /// </summary>
    private bool HasBeenReplaced(Instant now, View? view, Effects effects)
    {
        Invariant.That(_heardNodes.Contains(QuorateMembers), _heardNodes, QuorateMembers);

        // This node's view has the votes for quorum, but the members with quorum are in a newer view.
        var isSuperseded =
            view is { Level: >= FeatureLevel.BadLinks } && !QuorateMembers.IsEmpty && HasOutrightQuorum(view.Nodes)
            && _ranking.ViewOf(QuorateMembers.Lowest).CompareTo(view.Id) > 0;
        if (!isSuperseded)
        {
            _supersededSince = null;
            return false;
        }

        if (_supersededSince is null) effects.After(configuration.Timing.Token, LookDue.Instance);
        _supersededSince ??= now;
        return now - _supersededSince.Value >= configuration.Timing.Token;
    }

    /// <summary>
    /// Records that a node has a new disk, so that its vote does not count yet. Returns true if this is new information
    /// and a node with a slow disk is being left out, because the view may need that node after all
    /// (scenario a-slow-disk-is-kept-beside-a-new-disk).
    /// </summary>
    public bool RecordNewDisk(NodeId node)
    {
        Invariant.That(!_omittedSlowNodes.Overlaps(_candidates), _omittedSlowNodes, _candidates);
        var isNew = !_nodesWithNewDisks.Contains(node);
        _nodesWithNewDisks += node;
        return isNew && !_omittedSlowNodes.IsEmpty;
    }

    public void ApplyConfiguration(ClusterConfiguration next)
    {
        configuration = next;
        _votes = _votes with { Zones = ZoneTree.GetZoneNodeSets(next.Nodes) };
    }

    /// <summary>Weighs nodes by the votes of the given configuration from now on.</summary>
    public void UseVotes(ClusterConfiguration votes) => _votes = _votes with { Votes = new Votes(votes.Nodes) };

    /// <summary>Weighs nodes by the view's electorates from now on. Returns true if that is a change.</summary>
    /// <remarks>If the electorates deny the view its quorum, they are ignored and the configured votes count.</remarks>
    /// <param name="quorateMembers">The members of the view, once it is known to have quorum; otherwise null.</param>
    public bool UseVotes(ViewQuorum? quorum, NodeSet? quorateMembers)
    {
        var before = (_votes.QuorumRules, _votes.QuorateMembers);
        _votes = _votes with { QuorumRules = quorum?.Ruling.IsLost == false ? quorum : null,
            QuorateMembers = quorateMembers };
        return before != (_votes.QuorumRules, _votes.QuorateMembers);
    }

    /// <summary>Whether these nodes have quorum without having to win a tie.</summary>
    public bool HasOutrightQuorum(NodeSet nodes) => _votes.HasOutrightQuorum(nodes);

    /// <summary>
    /// Whether these nodes have enough votes to found a cluster. Zones count only once they are established
    /// (scenario one-large-site-founds-a-cluster-that-commits).
    /// </summary>
    public bool CanFoundCluster(NodeSet nodes) => _votes.Votes.IsMajority(nodes);

    /// <summary>Builds one group from these nodes. The members of the view with quorum are chosen first.</summary>
    private NodeSet FindBestGroup(NodeSet nodes)
    {
        var group = NodeSet.Empty;
        ExtendGroup(nodes & QuorateMembers, ref group);
        ExtendGroup(nodes - QuorateMembers, ref group);
        Invariant.That(!group.IsEmpty);
        return group;
    }

    /// <summary>
    /// Adds nodes to the group, the best connected first, as long as all of the group stay in contact.
    /// </summary>
    private void ExtendGroup(NodeSet pool, ref NodeSet group)
    {
        var addable = pool;
        foreach (var chosen in group) addable &= _contactsOf[chosen.Index];
        while (!AreAllInContact(addable))
        {
            var best = addable.Lowest;
            var bestScore = -1L;
            var nonLossy = addable - _lossyNodes;
            foreach (var node in nonLossy.IsEmpty ? addable : nonLossy)
            {
                // Score the group that the node and its contacts would form. The chance of quorum counts first, then
                // the votes, then the number of nodes. Each weight exceeds anything that the later criteria can add.
                const long quorumChanceWeight = int.MaxValue;
                var voteWeight = pool.Count + 1;
                var contacts = (_contactsOf[node.Index] & pool) + node;
                long score = _votes.CountVotes(contacts) * voteWeight + contacts.Count;
                score += (long)_votes.RankQuorumChance(contacts | group) * quorumChanceWeight;
                if (score > bestScore || (score == bestScore && IsPreferred(node, best)))
                {
                    best = node;
                    bestScore = score;
                }
            }

            group += best;
            addable &= _contactsOf[best.Index];
        }

        group |= addable;
    }

    /// <summary>Breaks a tie between two equally well connected nodes. Returns true if the first one wins.</summary>
    /// <remarks>
    /// A node that is heard directly comes first. For a node that only others hear, the known view dates from before
    /// the link broke. If it were ranked by that view, each end of the link could wait for the other, or for a node
    /// that has chosen the other, and no view would ever have quorum
    /// (scenario a-node-between-the-ends-of-a-cut-link-restores-quorum).
    /// <para>
    /// So both ends propose, and the nodes that hear both decide. These prefer the end without a bad link. A quorum
    /// with the other end would break at the next burst of losses, and each change of sides gets a node fenced
    /// (scenario a-node-without-quorum-prefers-the-peer-with-good-links).
    /// </para>
    /// </remarks>
    private bool IsPreferred(NodeId node, NodeId other)
    {
        if (_indirectlyHeardNodes.Contains(node) != _indirectlyHeardNodes.Contains(other))
            return _indirectlyHeardNodes.Contains(other);
        if (_badLinkEnds.Contains(node) != _badLinkEnds.Contains(other)) return _badLinkEnds.Contains(other);
        return _ranking.RanksBefore(node, other);
    }

    private bool AreAllInContact(NodeSet nodes)
    {
        foreach (var node in nodes)
            if (!(_contactsOf[node.Index] + node).Contains(nodes))
                return false;
        return true;
    }

    /// <summary>
    /// Treats the ends of a link that may still heal as in contact. A member that is completely silent, or is in
    /// another view by now, gets no such grace period.
    /// </summary>
    private void UpdateBrokenLinks(Instant now, Connectivity connectivity, View view, Effects effects)
    {
        var members = NodeSet.Empty;
        foreach (var node in _candidates & view.Nodes)
            if (_ranking.ViewOf(node) == view.Id)
                members += node;
        _brokenLinks.Update(now, connectivity, members, _contactsOf, configuration.Timing, effects);
        HasSilentMember = !_heardNodes.Contains(view.Nodes);
        HasLostMember = members != view.Nodes || !_brokenLinks.ExpiredEnds.IsEmpty;
        Invariant.That(HasLostMember || !HasSilentMember, QuorateMembers, _candidates, _heardNodes);
    }

    /// <summary>
    /// Returns the nodes that others refuse as unresponsive. A member of the view with quorum can be refused only by
    /// other members of that view. One refusal is enough if the refuser has the higher rank. Otherwise half of the
    /// others must agree, so that a single node with outdated information cannot depose a leader.
    /// </summary>
    private NodeSet FindRefusedNodes(Connectivity connectivity, NodeSet ownRefusals, NodeSet refusers)
    {
        var refusedByAny = ownRefusals;
        var refused = NodeSet.Empty;
        foreach (var refuser in refusers) refusedByAny |= connectivity.Said[refuser.Index].Refuses;
        foreach (var node in _candidates & refusedByAny)
        {
            var refusalWeight = 0;
            var peers = (QuorateMembers.Contains(node) ? refusers & QuorateMembers : refusers) - node;
            foreach (var peer in peers)
            {
                var refusals = peer == self ? ownRefusals : connectivity.Said[peer.Index].Refuses;
                if (!refusals.Contains(node)) continue;
                if (peer != self && IsRefusalObsolete(connectivity, peer, node)) continue;

                // The refusal of a peer with a higher rank weighs as much as the refusals of all peers together.
                refusalWeight += _ranking.RanksBefore(peer, node) ? peers.Count : 1;
            }

            // The node is refused if the weight of the refusals is at least half of the number of peers.
            if (refusalWeight > 0 && 2 * refusalWeight >= peers.Count) refused += node;
        }

        return refused;
    }

    /// <summary>
    /// Returns whether a peer's refusal of a node is obsolete. That is so if the ranking places both in the same view,
    /// but the peer's last heartbeat still names another view (its <c>Beacon</c>). The peer will end the refusal when
    /// it installs the shared view. If the refusal counted, a joining node would depose the leader that it waited for
    /// (scenario a-healed-node-does-not-depose-the-leader).
    /// </summary>
    private bool IsRefusalObsolete(Connectivity connectivity, NodeId peer, NodeId node) =>
        _ranking.GetNodesInSameView(peer).Contains(node)
        && ViewId.FromPacked(connectivity.Said[peer.Index].Beacon) != _ranking.ViewOf(peer);
}
