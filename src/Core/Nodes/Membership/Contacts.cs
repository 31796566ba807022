using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Decides which nodes can form a view together, and which of them proposes it (paper 4.2.3). Two nodes are in contact
/// when each hears the other and neither refuses the other. Nodes are split greedily into groups that are all in
/// contact, after excluding those with bad links or that others refuse. Nodes with the same connectivity snapshot
/// compute the same groups. <see cref="MembershipState"/> calls <see cref="Update"/> and then reads the results.
/// </summary>
internal sealed class Contacts(NodeId self, ClusterConfiguration configuration)
{
    // By node index: the nodes with which that node is in contact.
    private NodeSet[] _of = new NodeSet[configuration.AllNodes.IndexLimit];
    private readonly Precedence _precedence = new(configuration.AllNodes);
    private Majorities _votes = new(new Votes(configuration.Nodes), ZoneTree.Of(configuration.Nodes));
    private readonly BrokenLinks _broken = new();
    private NodeSet _nodes = NodeSet.Of(self);

    // This node, and every node that it or one of its contacts hears.
    private NodeSet _heard;

    // The nodes with slow disks that are left out, so that recovery from a lost member need not wait for them.
    private NodeSet _spared;

    // The lossy members that lose large packets, if another member can coordinate.
    private NodeSet _narrow;

    // The nodes found to have a new disk since the view was installed. Their votes do not count yet.
    private NodeSet _newDisks;

    // The nodes that only others hear, and the ends of bad links. Both are empty if there may be a quorum.
    private NodeSet _hearsay;
    private NodeSet _withBadLinks;

    // The installed view and when it was first seen, whether some node runs a release that predates the handling of
    // bad links, and whether this node is excluded from the groups.
    private (ViewId View, Instant Since) _latest;
    private bool _hasEarlierRelease;
    private bool _isExcluded;

    // Since when a majority has been in a newer view without this node.
    private Instant? _replacedAt;

    // The nodes that are left out first if one of their links is broken.
    private NodeSet _lossy;

    /// <summary>The members of the view with quorum, as far as they are heard and known to have it.</summary>
    public NodeSet Members { get; private set; }

    /// <summary>All nodes that may be members of some view now.</summary>
    public NodeSet Nodes => _nodes;

    /// <summary>Members that have lost contact with another one, and may find it again.</summary>
    public NodeSet WithOpenBreaks => _broken.Open;

    /// <summary>Whether a member of the view is gone, or has been out of contact with another for too long.</summary>
    public bool HasLostMember { get; private set; }

    /// <summary>Whether a member of the view is heard by no other, which implies <see cref="HasLostMember"/>.</summary>
    public bool HasGoneMember { get; private set; }

    /// <summary>Nodes that say that their own disk is slow.</summary>
    public NodeSet SlowDisks { get; private set; }

    /// <summary>The nodes with slow disks, if the others have a majority without them; otherwise empty.</summary>
    public NodeSet Dispensable => WinsOutright(_heard - SlowDisks) ? SlowDisks : NodeSet.Empty;

    /// <summary>
    /// Members that the next failover may leave out, for a slow disk or lost large packets. They must not coordinate
    /// then, because a new coordinator does not know what they run.
    /// </summary>
    public NodeSet UnfitToLead => Dispensable | _narrow;

    /// <summary>
    /// Whether the best connected group has a majority, whether or not it includes this node. False if this node is
    /// excluded.
    /// </summary>
    public bool HasMajority => WinsOutright(BestGroupOf(_nodes));

    /// <inheritdoc cref="VotesInForce.DueIn"/>
    public Votes? DueVotes { get; set; }

    private LossyNodes Lossy => field ??= new(_broken);

    /// <summary>
    /// Recomputes the contacts from a connectivity snapshot. Also called with the same snapshot as time passes.
    /// </summary>
    /// <param name="refused">The nodes that this node refuses.</param>
    /// <param name="isSpent">True if contact with a member was lost since the view was installed.</param>
    public void Update(
        Instant now, Connectivity connectivity, View? view, NodeSet refused, bool isSpent, Effects effects)
    {
        _nodes = connectivity.HeardBy(connectivity.Reachable) + self;
        _heard = _nodes;
        _nodes.MakeRoomIn(ref _of);
        SlowDisks = view?.Level >= FeatureLevel.BadLinks ? connectivity.SlowDisks : NodeSet.Empty;
        var isViewRecent = IsNew(now, view, effects);
        _precedence.Update(_nodes, connectivity, view, isViewRecent, SlowDisks, RankingVotes(view));
        var own = _precedence.MembersWith(self);
        Members = _votes.Quorum is not null && WinsOutright(own) ? own : _precedence.Majority;
        var mayHaveQuorum = !Members.IsEmpty || WinsOutright(view?.Nodes ?? NodeSet.Empty);
        _hearsay = mayHaveQuorum ? NodeSet.Empty : _nodes - connectivity.Hears - self;
        _hasEarlierRelease = false;
        foreach (var node in _nodes)
            _hasEarlierRelease |= connectivity.Said[node.Index].Newest is > 0 and < FeatureLevel.BadLinks;
        var links = new BadLinks(connectivity, _heard, _votes);
        _withBadLinks = mayHaveQuorum ? NodeSet.Empty : links.Ends;

        // If a majority is in a view without this node, our view is obsolete and the members of that view decide.
        var excluded = NodeSet.Empty;
        if (view is { Level: >= FeatureLevel.BadLinks } && (Members.IsEmpty || Members.Contains(self)))
            excluded = links.ExcludedFrom(view, isSpent);

        // Ignore the refusals of a non-member with a stalled disk, because it cannot withdraw them
        // (scenario a-deposed-coordinator-keeps-no-node-out).
        var slowOutsiders = SlowDisks - Members - self;
        excluded |= Refused(connectivity, refused, connectivity.Reachable - excluded - slowOutsiders);
        if (HasBeenReplaced(now, view, effects)) excluded += self;
        _isExcluded = excluded.Contains(self);

        // Ignore what excluded nodes report to hear, because that may be long out of date.
        var others = connectivity.HeardBy(connectivity.Reachable - excluded) - excluded;
        _nodes = (_isExcluded ? NodeSet.Empty : others) + self;
        FindMutualContacts(connectivity);
        if (view is not null) KeepOpenBreaks(now, connectivity, view, effects);
        _lossy = view?.Level >= FeatureLevel.BadLinks
            ? Lossy.Find(now, links, Members, view.InSameLifeAs(connectivity), configuration.Timing.Token)
            : NodeSet.Empty;
        var hasSuccessor = WithOpenBreaks.IsEmpty && !(Members - _lossy - SlowDisks).IsEmpty;
        _narrow = hasSuccessor && !_lossy.IsEmpty ? _lossy & connectivity.NarrowAmong(Members) : NodeSet.Empty;
        LeaveOutSlowDisks();
        Invariant.That(_nodes.Contains(self) && _heard.Contains(_nodes), _nodes, self, _heard);
    }

    /// <summary>Computes each node's contacts: the nodes that it hears and that hear it.</summary>
    private void FindMutualContacts(Connectivity connectivity)
    {
        // A node that only others hear is first assumed to hear everyone. The last loop removes the one-way contacts.
        foreach (var node in _nodes)
        {
            var heardByNode = connectivity.Hears.Contains(node) ? connectivity.Said[node.Index].Hears : _nodes - node;
            _of[node.Index] = _nodes & heardByNode;
        }

        _of[self.Index] = connectivity.Hears & _nodes;
        foreach (var node in _nodes)
            foreach (var other in _of[node.Index])
                if (!_of[other.Index].Contains(node))
                    _of[node.Index] -= other;
    }

    /// <summary>
    /// Leaves out the nodes with slow disks when a member is lost, so that recovery does not wait for their promises.
    /// </summary>
    private void LeaveOutSlowDisks()
    {
        _spared = HasLostMember && !Dispensable.Contains(self) ? Dispensable & _nodes : NodeSet.Empty;
        _nodes -= _spared;
        if (_spared.IsEmpty) return;

        // Take them back if the rest lack a majority, because a node that is heard may not be ready to join
        // (scenario a-slow-disk-is-kept-while-a-rebooted-member-cannot-vote).
        var group = OwnGroup(out var isLeftOver);
        if (WinsOutright(group - _newDisks) || isLeftOver) return;
        _nodes |= _spared;
        _spared = NodeSet.Empty;
    }

    /// <summary>
    /// Returns the group that contains this node. A group is built from the best connected member, then each member
    /// that is in contact with all those already chosen, then non-members in the same way. A node that sees both sides
    /// of a broken link thus stays with the better connected side, instead of pulling two halves into views that cannot
    /// last.
    /// </summary>
    /// <param name="isLeftOver">True if better connected nodes form a group without this node, or exclude it.</param>
    public NodeSet OwnGroup(out bool isLeftOver)
    {
        isLeftOver = _isExcluded;
        var rest = _nodes;
        while (true)
        {
            var group = BestGroupOf(rest);
            if (group.Contains(self)) return group;
            rest -= group;
            isLeftOver = true;
        }
    }

    /// <summary>
    /// Returns the node that proposes a view of this group: the oldest member of the largest earlier view that is in
    /// contact with all of them. While some node runs an earlier release, returns the lowest node, because that release
    /// waits for it.
    /// </summary>
    public NodeId Leader(NodeSet group)
    {
        Invariant.That(_nodes.Contains(group), _nodes, group);
        if (_hasEarlierRelease) return group.Lowest;
        var oldest = First(group);
        var connected = group & (_precedence.MembersWith(oldest) - WithOpenBreaks);

        // If the older end of a broken link is the lossy one, the other end may not have seen the evidence, and would
        // never propose. So pass over both ends (scenario the-end-of-a-cut-that-stays-need-not-know-why). If this node
        // is an end itself, it has seen the evidence, and the others may be waiting for it to lead
        // (scenario the-end-of-a-cut-that-knows-why-leads).
        if (_broken.IsOverdue && _lossy.Contains(First(_broken.GivenUp))) connected -= _broken.GivenUp - self;
        return connected.IsEmpty ? oldest : First(connected);
    }

    /// <summary>
    /// Returns the votes by which nodes are ranked. Peers may already have a view under the new votes. If only the old
    /// votes make that view a majority, a node that ranked by them would wait for that view to lead, while its members
    /// wait for this node.
    /// </summary>
    private Majorities RankingVotes(View? view) =>
        DueVotes is { } due && !_votes.ByFile.WinsOutright(view?.Nodes ?? NodeSet.Empty)
            ? new Majorities(due, _votes.Zones)
            : _votes.ByFile;

    private NodeId First(NodeSet group)
    {
        var leader = group.Lowest;
        foreach (var node in group)
            if (_precedence.IsBefore(node, leader))
                leader = node;
        return leader;
    }

    /// <summary>
    /// Records when the view was first seen, and returns whether that was less than the consensus timeout ago.
    /// </summary>
    private bool IsNew(Instant now, View? view, Effects effects)
    {
        if (view is null) return false;
        if (view.Id != _latest.View)
        {
            _latest = (view.Id, now);
            _newDisks = NodeSet.Empty;
            effects.After(configuration.Timing.Consensus, LookDue.Instance);
        }

        return now - _latest.Since < configuration.Timing.Consensus;
    }

    /// <summary>
    /// Returns whether a majority has been in a newer view for a token without admitting this node. This node's own
    /// view would otherwise keep claiming quorum (scenario a-node-that-is-kept-out-gives-up-its-quorum).
    /// </summary>
    private bool HasBeenReplaced(Instant now, View? view, Effects effects)
    {
        Invariant.That(_heard.Contains(Members), _heard, Members);
        var isSuperseded = view is { Level: >= FeatureLevel.BadLinks } && !Members.IsEmpty && WinsOutright(view.Nodes)
            && _precedence.ViewOf(Members.Lowest).CompareTo(view.Id) > 0;
        if (!isSuperseded)
        {
            _replacedAt = null;
            return false;
        }

        if (_replacedAt is null) effects.After(configuration.Timing.Token, LookDue.Instance);
        _replacedAt ??= now;
        return now - _replacedAt.Value >= configuration.Timing.Token;
    }

    /// <summary>
    /// Records that a node has a new disk, so that its vote does not count yet. Returns true if this is new information
    /// and a node with a slow disk is being left out, because the view may need that node after all
    /// (scenario a-slow-disk-is-kept-beside-a-new-disk).
    /// </summary>
    public bool LearnOfNewDisk(NodeId node)
    {
        Invariant.That(!_spared.Overlaps(_nodes), _spared, _nodes);
        var isNew = !_newDisks.Contains(node);
        _newDisks += node;
        return isNew && !_spared.IsEmpty;
    }

    public void ApplyConfiguration(ClusterConfiguration next)
    {
        configuration = next;
        _votes = _votes with { Zones = ZoneTree.Of(next.Nodes) };
    }

    /// <summary>Weighs nodes by the votes of the given configuration from now on.</summary>
    public void CountBy(ClusterConfiguration votes) => _votes = _votes with { Votes = new Votes(votes.Nodes) };

    /// <summary>Weighs nodes by the view's electorates from now on. Returns true if that is a change.</summary>
    /// <param name="winners">See <see cref="Majorities.Winners"/>.</param>
    public bool CountBy(ViewQuorum? quorum, NodeSet? winners)
    {
        var before = (_votes.Quorum, _votes.Winners);
        _votes = _votes with { Quorum = quorum?.Ruling.IsLost == false ? quorum : null, Winners = winners };
        return before != (_votes.Quorum, _votes.Winners);
    }

    /// <inheritdoc cref="Majorities.WinsOutright"/>
    public bool WinsOutright(NodeSet nodes) => _votes.WinsOutright(nodes);

    /// <summary>
    /// Whether these nodes have enough votes to found a cluster. Zones count only once they are established
    /// (scenario one-large-site-founds-a-cluster-that-commits).
    /// </summary>
    public bool CanFound(NodeSet nodes) => _votes.Votes.IsMajority(nodes);

    private NodeSet BestGroupOf(NodeSet nodes)
    {
        var group = NodeSet.Empty;
        Choose(nodes & Members, ref group);
        Choose(nodes - Members, ref group);
        Invariant.That(!group.IsEmpty);
        return group;
    }

    /// <summary>
    /// Adds nodes to the group, the best connected first, as long as all of the group stay in contact.
    /// </summary>
    private void Choose(NodeSet among, ref NodeSet group)
    {
        var candidates = among;
        foreach (var chosen in group) candidates &= _of[chosen.Index];
        while (!AreAllInContact(candidates))
        {
            var best = candidates.Lowest;
            var most = -1L;
            var sound = candidates - _lossy;
            foreach (var node in sound.IsEmpty ? candidates : sound)
            {
                // The score compares the chance of quorum first, then the votes, then the number of nodes.
                var contacts = (_of[node.Index] & among) + node;
                long count = _votes.Of(contacts) * (among.Count + 1) + contacts.Count;
                count += (long)_votes.RankOf(contacts | group) * int.MaxValue;
                if (count > most || (count == most && IsPreferred(node, best)))
                {
                    best = node;
                    most = count;
                }
            }

            group += best;
            candidates &= _of[best.Index];
        }

        group |= candidates;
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
        if (_hearsay.Contains(node) != _hearsay.Contains(other)) return _hearsay.Contains(other);
        if (_withBadLinks.Contains(node) != _withBadLinks.Contains(other)) return _withBadLinks.Contains(other);
        return _precedence.IsBefore(node, other);
    }

    private bool AreAllInContact(NodeSet nodes)
    {
        foreach (var node in nodes)
            if (!(_of[node.Index] + node).Contains(nodes))
                return false;
        return true;
    }

    /// <summary>
    /// Treats the ends of a link that may still heal as in contact. A member that is completely silent, or is in
    /// another view by now, gets no such grace period.
    /// </summary>
    private void KeepOpenBreaks(Instant now, Connectivity connectivity, View view, Effects effects)
    {
        var members = NodeSet.Empty;
        foreach (var node in _nodes & view.Nodes)
            if (_precedence.ViewOf(node) == view.Id)
                members += node;
        _broken.Update(now, connectivity, members, _of, configuration.Timing, effects);
        HasGoneMember = !_heard.Contains(view.Nodes);
        HasLostMember = members != view.Nodes || !_broken.GivenUp.IsEmpty;
        Invariant.That(HasLostMember || !HasGoneMember, Members, _nodes, _heard);
    }

    /// <summary>
    /// Returns the nodes that others refuse as unresponsive. Only members can refuse a member. One refusal is enough
    /// against a node of lower precedence. Against a node of higher precedence, half of the others must agree, or a
    /// single node with outdated information could depose a leader.
    /// </summary>
    private NodeSet Refused(Connectivity connectivity, NodeSet own, NodeSet judges)
    {
        var named = own;
        var refused = NodeSet.Empty;
        foreach (var judge in judges) named |= connectivity.Said[judge.Index].Refuses;
        foreach (var node in _nodes & named)
        {
            var count = 0;
            var peers = (Members.Contains(node) ? judges & Members : judges) - node;
            foreach (var peer in peers)
            {
                var refusals = peer == self ? own : connectivity.Said[peer.Index].Refuses;
                if (!refusals.Contains(node)) continue;
                if (peer != self && IsForgiven(connectivity, peer, node)) continue;

                // The refusal of a peer with higher precedence weighs as much as that of all peers.
                count += _precedence.IsBefore(peer, node) ? peers.Count : 1;
            }

            if (count > 0 && 2 * count >= peers.Count) refused += node;
        }

        return refused;
    }

    /// <summary>
    /// Returns whether a peer's refusal of a node is obsolete: its last heartbeat predates the view that both share,
    /// and that view ends its refusals. Otherwise a newcomer would depose the leader for which it has waited
    /// (scenario a-healed-node-does-not-depose-the-leader).
    /// </summary>
    private bool IsForgiven(Connectivity connectivity, NodeId peer, NodeId node) =>
        _precedence.MembersWith(peer).Contains(node)
        && ViewId.FromPacked(connectivity.Said[peer.Index].Beacon) != _precedence.ViewOf(peer);
}
