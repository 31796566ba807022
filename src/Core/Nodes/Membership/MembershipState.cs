using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The state shared by the parts of membership (paper 4.2.3): the installed view, the configuration, and this node's
/// contacts, with the queries that decide whether a new view is needed.
/// </summary>
/// <remarks>
/// Two nodes are in contact while each hears the other. A group is a set of nodes in contact that could form a view.
/// A beacon is the packed view id that a node's heartbeats announce, and <c>Connectivity.Said</c> holds each node's
/// last heartbeat by node index. A view is "spent" once messages that were sent in it may have been lost, and must then
/// be replaced. A node stays out of this node's views for one of these reasons:
/// <list type="bullet">
/// <item>It is dismissed: about to be removed from the configuration.</item>
/// <item>It is barred: a fence device is fencing it. A barred node that tries to join is kept out.</item>
/// <item>It has not answered in time (<see cref="Refusals"/>), or has sent invalid messages
/// (<see cref="Complaints"/>).</item>
/// </list>
/// </remarks>
internal sealed class MembershipState(NodeId self, ClusterConfiguration configuration)
{
    // The fields of the last BeaconSet that was raised, so that an unchanged beacon is not raised again.
    private (ulong Beacon, int Level, NodeSet RefusedNodes, bool IsMajority) _reportedBeacon;

    // The last snapshot from liveness, which still includes remote and dismissed nodes.
    private Connectivity? _unfilteredConnectivity;

    // The remote nodes that this node should include when it proposes a view.
    private NodeSet _requestedRemotes;

    // A new configuration whose timeouts are not in force yet, or null; see ApplyTimeoutsIfAllHaveThem.
    private ClusterConfiguration? _pendingConfiguration;

    // The nodes of the latest configuration, other than remote nodes, whether or not they are in the view.
    private NodeSet _configuredNonRemoteNodes = configuration.MemberNodes;

    // The nodes that are about to be removed from the configuration.
    private NodeSet _dismissed;

    // The nodes that were added to the configuration, and have not joined yet.
    private NodeSet _addedNotJoined;

    // Whether the barred nodes are admitted after all, because there would be no majority without them.
    private bool _admitsBarredNodes;

    // The members with which this node has had no contact since it installed the view.
    private NodeSet _unreachedMembers;

    public NodeId Self => self;

    /// <summary>The configuration whose timeouts are in force. A newer one may be pending.</summary>
    public ClusterConfiguration Configuration => configuration;

    public VotesInForce Votes { get; } = new(configuration);

    /// <summary>Tracks changes of the configuration to or from a two-node cluster.</summary>
    public PairTransition Pair { get; } = new();

    public ElectorateParticipant Electorates { get; } = new(self, configuration);

    private ClusterConfiguration LatestConfiguration => _pendingConfiguration ?? configuration;

    /// <summary>Whether all members have applied votes that differ from those of the view.</summary>
    private bool AreNewVotesReady => View is { } view && Votes.AreNewVotesApplied(view.Nodes - self, Connectivity);

    /// <summary>The nodes with which this one may agree on a view.</summary>
    public NodeSet EligibleMembers => _configuredNonRemoteNodes - _dismissed;

    public TimingOptions Timing => configuration.Timing;

    public ulong Incarnation { get; set; }

    /// <summary>Members and remote nodes.</summary>
    public NodeSet AllNodes => LatestConfiguration.AllNodes;

    /// <summary>The members and remote nodes that this node's views may include.</summary>
    public NodeSet EligibleNodes => AllNodes - _dismissed;

    /// <summary>The protocol levels that this node speaks.</summary>
    public LevelRange SupportedLevels { get; set; }

    public MembershipPhase Phase { get; set; }

    /// <summary>The installed view; null until the first of this incarnation.</summary>
    public View? View { get; private set; }

    /// <summary>Which nodes hear each other, among the eligible members; null until liveness first reports.</summary>
    public Connectivity? Connectivity { get; private set; }

    /// <summary>
    /// Whether messages of this view were lost, because a link dropped its queue when contact with a member broke. Such
    /// a view is called spent: the layers above must start over in a new view, even if the member is back. A takeover
    /// and a change of the remote nodes also set this flag, to force a new view.
    /// </summary>
    public bool HasLostMessages { get; set; }

    /// <summary>
    /// Whether a change, such as one of the configuration, needs a new view. Unlike <see cref="HasLostMessages"/>, this
    /// is no reason to leave out a member with bad links (scenario a-change-evicts-no-member-with-bad-links).
    /// </summary>
    public bool IsViewOutdated { get => field || Electorates.NeedsNewView; private set; }

    /// <summary>
    /// Whether the view must be replaced by one with the same members, because it is spent or outdated, a member has
    /// moved on from it, or the votes have changed. The renewal waits while a broken link may still heal.
    /// </summary>
    public bool NeedsViewRenewal =>
        (HasLostMessages || IsViewOutdated || HasMemberWithNewerBeacon() || AreNewVotesReady)
            && Contacts.MembersWithLinksInGracePeriod.IsEmpty;

    public RefusalTracker Refusals { get; } = new(configuration.AllNodes, configuration.Timing.Consensus);

    public ComplaintTracker Complaints => field ??= new(this);

    /// <summary>The nodes that a fence device is fencing.</summary>
    public NodeSet BarredNodes { get; set; }

    /// <summary>
    /// The barred nodes that would join now, and are refused instead. Empty if the members have no majority: they may
    /// then need the barred nodes for quorum or, in a two-node cluster, be fenced by a barred node themselves.
    /// </summary>
    public NodeSet KeptOutNodes
    {
        get
        {
            // A view below this protocol level does not keep nodes out.
            if (BarredNodes.IsEmpty || View is not { Level: >= FeatureLevel.BadLinks } view) return NodeSet.Empty;
            if (Connectivity is not { } connectivity) return NodeSet.Empty;
            var hasMajority = Contacts.HasOutrightQuorum(view.Nodes & connectivity.Reachable);
            if (!hasMajority || _admitsBarredNodes) return NodeSet.Empty;
            return (BarredNodes & connectivity.HeardBy(view.Nodes)) - view.Nodes;
        }
    }

    /// <summary>The members that must not coordinate the next view, because they do not reach a remote node.</summary>
    public NodeSet NodesYieldingCoordination { get; private set; }

    public ContactGraph Contacts { get; } = new(self, configuration);

    /// <summary>The packed id of the installed view, which heartbeats announce; zero without a view.</summary>
    public ulong Beacon => View?.Id.Packed ?? 0;

    public bool IsListeningOrDeparted => Phase is MembershipPhase.Listening or MembershipPhase.Departed;

    private NodeSet RefusedNodes => Refusals.RefusedNodes | KeptOutNodes | Complaints.ExcludedNodes;

    /// <summary>Requests a new view by setting <see cref="IsViewOutdated"/>, if a view is installed.</summary>
    public void MarkViewOutdated() => IsViewOutdated |= View is not null;

    public void UpdateConnectivity(Connectivity connectivity)
    {
        Invariant.That(connectivity.Self == self, connectivity.Self, self);
        Invariant.That(
            connectivity.Said[self.Index].Incarnation == Incarnation,
            connectivity.Said[self.Index].Incarnation, Incarnation);
        _unfilteredConnectivity = connectivity;

        // Filter out the nodes that cannot be members. Remote nodes must not influence who is a member, and the
        // liveness component may still report a node that has been removed.
        var hasIneligibleNodes = !LatestConfiguration.RemoteNodes.IsEmpty
            || !EligibleMembers.Contains(connectivity.HeardBy(EligibleMembers));

        // Also filter out an added node until the remote nodes have it in their configuration. A remote node would
        // reject a view with an unknown member, and would be fenced for that.
        var unknownToRemotes = _addedNotJoined & FindNodesUnknownTo(View?.Remotes ?? NodeSet.Empty);
        Connectivity = hasIneligibleNodes ? connectivity.Among(EligibleMembers - unknownToRemotes) : connectivity;

        // A link drops its queued messages when contact breaks, so an unreachable member makes the view spent.
        HasLostMessages |= View is { } view && !Connectivity.Reachable.Contains(view.Nodes);
        _unreachedMembers -= Connectivity.Reachable;
        Refusals.UpdateConnectivity(Connectivity);
        if (_pendingConfiguration is not null) ApplyTimeoutsIfAllHaveThem();
    }

    /// <summary>Returns the nodes outside the view that one of these peers may not have in its configuration.</summary>
    private NodeSet FindNodesUnknownTo(NodeSet peers)
    {
        var unknown = _unfilteredConnectivity?.FindUnknownTo(peers, LatestConfiguration) ?? NodeSet.Empty;
        if (View is not { } view) return unknown;
        return unknown - (view.Nodes | view.Remotes);
    }

    /// <summary>The remote nodes that a view of these members could name.</summary>
    private NodeSet FindEligibleRemotes(NodeSet members) =>
        LatestConfiguration.RemoteNodes.IsEmpty
            ? NodeSet.Empty
            : (LatestConfiguration.RemoteNodes & EligibleNodes) - FindNodesUnknownTo(members);

    public void Apply(NodesDismissed dismissed)
    {
        Invariant.That(!dismissed.Nodes.Contains(self), dismissed.Nodes, self);
        _dismissed = dismissed.Nodes;
        // Filter the last snapshot again, because the eligible members have changed.
        if (_unfilteredConnectivity is { } connectivity) UpdateConnectivity(connectivity);
    }

    public void Apply(ClusterConfiguration next)
    {
        Invariant.That(next.MemberNodes.Contains((View?.Nodes ?? NodeSet.Empty) + self), next.MemberNodes, View, self);
        var previous = LatestConfiguration;
        Pair.OnReconfigured(previous, next);
        _addedNotJoined |= next.AllNodes - previous.AllNodes;

        // Below the level ChangesInView, every change of the configuration needs a new view.
        IsViewOutdated |=
            View is { } view && (view.Level < FeatureLevel.ChangesInView || ChangesMembership(previous, next));
        _pendingConfiguration = next;
        _configuredNonRemoteNodes = next.MemberNodes;
        Votes.ApplyConfiguration(next);
        Refusals.MakeRoomFor(_configuredNonRemoteNodes);
        if (_unfilteredConnectivity is { } connectivity) UpdateConnectivity(connectivity);
        else ApplyTimeoutsIfAllHaveThem();
    }

    private bool ChangesMembership(ClusterConfiguration previous, ClusterConfiguration next) =>
        next.Quorum != previous.Quorum || next.AllNodes != previous.AllNodes || VoteChange.IsBetween(previous, next)
        || Electorates.IsOutdatedBy(next);

    /// <summary>
    /// Puts the pending configuration's timeouts in force, once the heartbeats of all reachable members report that
    /// configuration. Otherwise a member might wait less long for a view than its proposer waits for answers, and would
    /// then refuse the proposer.
    /// </summary>
    private void ApplyTimeoutsIfAllHaveThem()
    {
        Invariant.That(_pendingConfiguration is not null);
        if (View is { } view && Connectivity is { } connectivity)
            foreach (var peer in (view.Nodes & connectivity.Reachable) - self)
                if (connectivity.Said[peer.Index].Configuration != SettingList.Of(_pendingConfiguration).Hash)
                    return;
        Contacts.ApplyConfiguration(_pendingConfiguration);
        configuration = _pendingConfiguration;
        Refusals.InitialDuration = _pendingConfiguration.Timing.Consensus;
        _pendingConfiguration = null;
    }

    public void Apply(RemotesWanted wanted)
    {
        Invariant.That(
            LatestConfiguration.RemoteNodes.Contains(wanted.Nodes), LatestConfiguration.RemoteNodes, wanted.Nodes);
        // Yielding lists the members that must not coordinate the next view. Only a coordinator that wants to give up
        // its role fills the list, so the list includes this node.
        Invariant.That(wanted.Yielding.IsEmpty || wanted.Yielding.Contains(self), wanted.Yielding, self);
        _requestedRemotes = wanted.Nodes;
        NodesYieldingCoordination = wanted.Yielding;
        // Outdated is the id of a view that must be replaced because of its remote nodes.
        var requestsNewView = wanted.Outdated == View?.Id;
        HasLostMessages |= requestsNewView;
    }

    /// <summary>
    /// By node index: the incarnations of these members, and of the remote nodes that could work for them.
    /// </summary>
    public ulong[] GetProposalIncarnations(NodeSet members)
    {
        var incarnations = new ulong[AllNodes.IndexLimit];
        foreach (var member in members)
        {
            incarnations[member.Index] = IncarnationOf(member);
            Invariant.That(incarnations[member.Index] > 0, member); // Zero stands for a node that is no member.
        }

        // Only a view that may get quorum lists remote nodes: as half of a two-node cluster, by a majority, as the
        // founders of a cluster, or under the electorates (possibly with a witness's vote).
        var mayHaveQuorum = PairRules.HalfHasQuorum(LatestConfiguration) || Contacts.HasOutrightQuorum(members)
            || Contacts.CanFoundCluster(members) || Electorates.Quorum?.Decide(members) is { IsLost: false };
        if (mayHaveQuorum)
            foreach (var remote in _requestedRemotes & FindEligibleRemotes(members))
                incarnations[remote.Index] = _unfilteredConnectivity?.Said[remote.Index].Incarnation ?? 0;
        return incarnations;
    }

    /// <summary>Passes the current electorates to <see cref="Contacts"/>, which ranks groups by their votes.</summary>
    /// <returns>True if that changes how the votes are counted.</returns>
    public bool UpdateVoteCounting() =>
        Contacts.UseVotes(Electorates.Quorum, Electorates.HasWonQuorum ? View?.Nodes : null);

    public void InstallView(View view)
    {
        Invariant.That(!IsListeningOrDeparted, Phase);
        Invariant.That(
            view.Contains(self) && view.IncarnationOf(self) == Incarnation,
            view, self, view.LastLifeOf(self), Incarnation);
        Invariant.That(View is null || view.Id.CompareTo(View.Id) > 0, view, View);
        View = view;
        Phase = MembershipPhase.Stable;

        // The new view is outdated at once if the two-node option or the electorate's settings changed while it formed.
        IsViewOutdated = Votes.HasTwoNodeChangedSincePromise || Electorates.IsOutdatedBy(LatestConfiguration);
        Electorates.OnInstalled(view);
        UpdateVoteCounting();
        _addedNotJoined -= view.Nodes;
        _unreachedMembers = view.Nodes - (Connectivity?.Reachable ?? view.Nodes);
        HasLostMessages = !_unreachedMembers.IsEmpty;
        Refusals.Reset(view.Nodes);
    }

    /// <summary>Recomputes the contacts, and returns the nodes with which this one should be in a view.</summary>
    /// <param name="isOutsideBestGroup">True if better connected nodes form a group without this one.</param>
    public NodeSet ComputeGroup(Instant now, Effects effects, out bool isOutsideBestGroup)
    {
        Refusals.RemoveExpired(now);
        _admitsBarredNodes = false;
        var group = UpdateContactsAndFindGroup(now, effects, out isOutsideBestGroup);
        // Try again with the barred nodes if there is no majority without them. That can be so even if this node
        // reaches a majority, because the others may have lost a member
        // (scenario a-kept-out-node-joins-to-save-the-quorum).
        _admitsBarredNodes = !KeptOutNodes.IsEmpty && !Contacts.HasMajority;
        return _admitsBarredNodes ? UpdateContactsAndFindGroup(now, effects, out isOutsideBestGroup) : group;
    }

    private NodeSet UpdateContactsAndFindGroup(Instant now, Effects effects, out bool isOutsideBestGroup)
    {
        if (Connectivity is { } connectivity)
        {
            Contacts.PendingVotes = Votes.GetPendingVotes(connectivity);
            Contacts.Update(now, connectivity, View, RefusedNodes, HasLostMessages, effects);
        }

        var group = Contacts.FindOwnGroup(out isOutsideBestGroup);
        Invariant.That(group.Contains(self) && EligibleMembers.Contains(group), group, self, EligibleMembers);
        return group;
    }

    /// <summary>The incarnation of a node that is heard now; zero if none was ever heard.</summary>
    public ulong IncarnationOf(NodeId node) => node == self ? Incarnation : Connectivity?.LifeOf(node) ?? 0;

    /// <summary>
    /// Whether a proposal names the current incarnation of each member, votes that each member can accept, and only
    /// remote nodes that are still eligible.
    /// </summary>
    /// <remarks>
    /// The votes matter if the proposal adds a node. After several quick changes, that node may never have had the
    /// votes that the proposal names. It would then not answer, and be refused and fenced
    /// (scenario a-burst-of-changes-keeps-no-restarted-node-out).
    /// </remarks>
    public bool IsProposalCurrent(Propose propose)
    {
        foreach (var member in propose.Members)
            if (propose.LifeOf(member) != IncarnationOf(member))
                return false;
        var addsNodes = View is null || !View.Nodes.Contains(propose.Members);
        var namesVotes = propose.Votes != 0; // A hash of the votes, which the oldest protocol level does not send.
        if (namesVotes && addsNodes && propose.Votes != Votes.GetHashToPropose(propose.Members - self, Connectivity))
            return false;
        var proposedRemotes = propose.GetNodesWithRemotes() - propose.Members;
        return FindEligibleRemotes(propose.Members).Contains(proposedRemotes);
    }

    /// <summary>Whether these are the nodes of the view, in their present incarnations.</summary>
    public bool MatchesView(NodeSet group)
    {
        Invariant.That(group.Contains(self), group, self);
        if (View is not { } view || view.Nodes != group) return false;
        for (var i = 0; i < view.Members.Count; i++)
            if (view.Members[i].Incarnation != IncarnationOf(view.Members[i].Node))
                return false;
        return true;
    }

    /// <summary>
    /// Returns how long others may take to agree on a view of the group: the consensus timeout if the view is urgent,
    /// and otherwise ten times that.
    /// </summary>
    /// <remarks>
    /// A view that only adds nodes is not urgent, because keeping a member whose disk stalls matters more than adding
    /// them. A group with a slow disk also gets the long timeout, because it includes that node only if the node is
    /// needed or nothing is urgent.
    /// </remarks>
    public TimeSpan GetAgreementTimeout(NodeSet group)
    {
        var members = View?.Nodes ?? Contacts.QuorateMembers;
        var onlyAddsNodes = !members.IsEmpty && group != members && group.Contains(members) && !HasLostMessages;
        // A view is urgent only once some member is heard by no other member. A single broken link is not urgent: the
        // members notice it one after the other, and the node that must propose the view may be the last to notice.
        var isUrgent = !onlyAddsNodes && !Contacts.SlowDisks.Overlaps(group) && Contacts.HasSilentMember;
        return isUrgent ? Timing.Consensus : 10 * Timing.Consensus;
    }

    /// <summary>
    /// Whether a member reports a newer view, or reports that this one is spent. The spent flag is a bit of the beacon,
    /// so both cases give a larger number.
    /// </summary>
    private bool HasMemberWithNewerBeacon() =>
        AnyMemberBeacon(static (peerBeacon, ownBeacon) => peerBeacon > ownBeacon);

    /// <summary>Whether a member reports an older view.</summary>
    public bool HasMemberWithOlderBeacon() => AnyMemberBeacon(static (peerBeacon, ownBeacon) => peerBeacon < ownBeacon);

    /// <summary>The peers in contact that say that they have installed this view.</summary>
    public NodeSet FindPeersInView(ViewId view)
    {
        Invariant.That(view != ViewId.None, view);
        var peers = NodeSet.Empty;
        if (Connectivity is { } connectivity)
            foreach (var node in connectivity.Reachable - self)
                if (ViewId.FromPacked(connectivity.Said[node.Index].Beacon) == view)
                    peers += node;
        return peers;
    }

    /// <summary>Whether the condition holds for some other member's beacon and this node's, in that order.</summary>
    private bool AnyMemberBeacon(Func<ulong, ulong, bool> condition)
    {
        if (View is not { } view || Connectivity is not { } connectivity) return false;
        foreach (var node in view.Nodes - self)
            if (condition(connectivity.Said[node.Index].Beacon, Beacon))
                return true;
        return false;
    }

    /// <summary>
    /// Returns the newest protocol level that all these members speak, if they include every configured node. Otherwise
    /// returns the oldest, because an absent node may come back with its old release.
    /// </summary>
    /// <param name="neverJoined">
    /// Nodes that were never part of this cluster. Their absence does not hold the level back.
    /// </param>
    public int GetCommonLevel(NodeSet members, NodeSet neverJoined = default)
    {
        // A configuration with remote nodes implies their protocol level, because no earlier release can read it.
        var minLevel = LatestConfiguration.RemoteNodes.IsEmpty
            ? SupportedLevels.Oldest
            : Math.Max(SupportedLevels.Oldest, FeatureLevel.RemoteNodes);
        var areAllPresent = (members | neverJoined).Contains(_configuredNonRemoteNodes);
        if (!areAllPresent) return Math.Min(minLevel, SupportedLevels.Newest);
        var newest = SupportedLevels.Newest;
        foreach (var remote in LatestConfiguration.RemoteNodes - neverJoined)
        {
            // A remote node that was never heard reports zero, and so holds the level at the minimum.
            var remoteNewest = _unfilteredConnectivity?.Said.ElementAtOrDefault(remote.Index)?.Newest ?? 0;
            newest = Math.Min(newest, Math.Max(minLevel, remoteNewest));
        }

        foreach (var peer in members - self) newest = Math.Min(newest, Connectivity?.Said[peer.Index].Newest ?? 0);
        return Math.Max(newest, SupportedLevels.Oldest);
    }

    /// <summary>
    /// Updates what this node's heartbeats report: its view, whether that is spent, the protocol level, and the refused
    /// nodes.
    /// </summary>
    public void PublishBeacon(int level, Effects effects)
    {
        Invariant.That(SupportedLevels.Contains(level), SupportedLevels, level);
        // The Spent flag is added below, so the packed view id itself must leave that bit free.
        Invariant.That((Beacon & ViewId.Spent) == 0, Beacon);
        // Lost messages are not reported while a link is broken. Otherwise a proposer that has not learned of the break
        // would form a new view at every round trip, and each would be spent at once (scenarios
        // a-member-that-loses-packets-is-excluded-alone and a-view-is-not-renewed-again-while-a-link-stays-broken).
        var hasBrokenLink = !(Contacts.MembersWithLinksInGracePeriod | _unreachedMembers).IsEmpty;
        var asksForView = (HasLostMessages && !hasBrokenLink) || IsViewOutdated;
        var isMajority = View is not null && Contacts.HasOutrightQuorum(View.Nodes);
        var beacon = Beacon | (asksForView ? ViewId.Spent : 0);
        var announcement = (beacon, level, RefusedNodes, isMajority);
        if (announcement == _reportedBeacon) return;
        _reportedBeacon = announcement;
        effects.Raise(new BeaconSet(beacon, level, RefusedNodes, isMajority));
        if (!KeptOutNodes.IsEmpty) effects.Raise(new NodesKeptOut(KeptOutNodes));
    }
}
