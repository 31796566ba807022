using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The state shared by the parts of membership (paper 4.2.3): the installed view, the configuration, and this node's
/// contacts, with the queries that decide whether a new view is needed.
/// </summary>
internal sealed class MembershipState(NodeId self, ClusterConfiguration configuration)
{
    // The fields of the last BeaconSet that was raised.
    private (ulong, int, NodeSet, bool) _reportedBeacon;

    // The last snapshot from liveness, which still includes remote and dismissed nodes.
    private Connectivity? _withRemotes;

    // The remote nodes that this node should include when it proposes a view.
    private NodeSet _remotes;

    // A new configuration whose timeouts are not in force yet; see ApplyTimeouts.
    private ClusterConfiguration? _next;
    private NodeSet _members = configuration.MemberNodes;

    // The nodes that are about to be removed from the configuration, and those added to it that have not joined yet.
    private NodeSet _dismissed;
    private NodeSet _added;

    // Whether the barred nodes are admitted after all, because there would be no majority without them.
    private bool _needsBarred;

    // The members with which this node has had no contact since it installed the view.
    private NodeSet _unreached;

    public NodeId Self => self;

    public ClusterConfiguration Configuration => configuration;

    public VotesInForce Votes { get; } = new(configuration);

    public PairTransition Pair { get; } = new();

    public ElectorateChange Electorates { get; } = new(self, configuration);

    private ClusterConfiguration Latest => _next ?? configuration;

    /// <summary>Whether all members have applied votes that differ from those of the view.</summary>
    private bool AreVotesDue => View is { } view && Votes.AreDue(view.Nodes - self, Connectivity);

    /// <summary>The nodes with which this one may agree on a view.</summary>
    public NodeSet Configured => _members - _dismissed;

    public TimingOptions Timing => configuration.Timing;

    public ulong Incarnation { get; set; }

    /// <summary>Members and remote nodes.</summary>
    public NodeSet AllNodes => Latest.AllNodes;

    /// <summary>The members and remote nodes that this node's views may include.</summary>
    public NodeSet Admitted => AllNodes - _dismissed;

    /// <summary>The protocol levels that this node speaks.</summary>
    public LevelRange Speaks { get; set; }

    public MembershipPhase Phase { get; set; }

    /// <summary>The installed view; null until the first of this incarnation.</summary>
    public View? View { get; private set; }

    public Connectivity? Connectivity { get; private set; }

    /// <summary>
    /// Whether messages of this view were lost, because a link dropped its queue when contact with a member broke. Such
    /// a view is called spent: the layers above must start over in a new view, even if the member is back. A takeover
    /// and a change of the remote nodes also set this flag, to force a new view.
    /// </summary>
    public bool IsSpent { get; set; }

    /// <summary>
    /// Whether a change, such as one of the configuration, needs a new view. Unlike <see cref="IsSpent"/>, this is no
    /// reason to leave out a member with bad links (scenario a-change-evicts-no-member-with-bad-links).
    /// </summary>
    public bool IsOutdated { get => field || Electorates.NeedsNewView; private set; }

    /// <summary>
    /// Whether the view must be replaced by one with the same members: it is spent or outdated, and all members can
    /// reach each other.
    /// </summary>
    public bool IsRenewalDue =>
        (IsSpent || IsOutdated || HasMemberAhead() || AreVotesDue) && Contacts.WithOpenBreaks.IsEmpty;

    public Refusals Refusals { get; } = new(configuration.AllNodes, configuration.Timing.Consensus);

    public Complaints Complaints => field ??= new(this);

    /// <summary>The nodes that a fence device is fencing.</summary>
    public NodeSet Barred { get; set; }

    /// <summary>
    /// The barred nodes that would join now, and are refused instead. Empty if the members have no majority, because
    /// they may then need those nodes or, in a two-node cluster, be fenced by them in turn.
    /// </summary>
    public NodeSet KeptOut
    {
        get
        {
            if (Barred.IsEmpty || View is not { Level: >= FeatureLevel.BadLinks } view) return NodeSet.Empty;
            if (Connectivity is not { } connectivity) return NodeSet.Empty;
            var hasMajority = Contacts.WinsOutright(view.Nodes & connectivity.Reachable);
            if (!hasMajority || _needsBarred) return NodeSet.Empty;
            return (Barred & connectivity.HeardBy(view.Nodes)) - view.Nodes;
        }
    }

    /// <inheritdoc cref="RemotesWanted.Yielding"/>
    public NodeSet Yielding { get; private set; }

    public Contacts Contacts { get; } = new(self, configuration);

    /// <summary>The packed id of the installed view, which heartbeats announce; zero without a view.</summary>
    public ulong Beacon => View?.Id.Packed ?? 0;

    public bool IsListeningOrDeparted => Phase is MembershipPhase.Listening or MembershipPhase.Departed;

    private NodeSet Refused => Refusals.Nodes | KeptOut | Complaints.Excluded;

    /// <summary>Requests a new view by setting <see cref="IsOutdated"/>, if a view is installed.</summary>
    public void Outdate() => IsOutdated |= View is not null;

    public void UpdateConnectivity(Connectivity connectivity)
    {
        Invariant.That(connectivity.Self == self, connectivity.Self, self);
        Invariant.That(
            connectivity.Said[self.Index].Incarnation == Incarnation,
            connectivity.Said[self.Index].Incarnation, Incarnation);
        _withRemotes = connectivity;
        // Remote nodes must not influence who is a member, and liveness may not know of a removal yet.
        var hasOthers = !Latest.RemoteNodes.IsEmpty || !Configured.Contains(connectivity.HeardBy(Configured));
        // A remote node rejects a view with a member that it has not added yet, and would be fenced for that.
        var early = _added & UnknownTo(View?.Remotes ?? NodeSet.Empty);
        Connectivity = hasOthers ? connectivity.Among(Configured - early) : connectivity;
        IsSpent |= View is { } view && !Connectivity.Reachable.Contains(view.Nodes);
        _unreached -= Connectivity.Reachable;
        Refusals.UpdateConnectivity(Connectivity);
        if (_next is not null) ApplyTimeouts();
    }

    /// <summary>Returns the nodes outside the view that one of these peers may not have in its configuration.</summary>
    private NodeSet UnknownTo(NodeSet peers)
    {
        var unknown = _withRemotes?.UnknownTo(peers, Latest) ?? NodeSet.Empty;
        var inView = (View?.Nodes | View?.Remotes) ?? NodeSet.Empty;
        return unknown - inView;
    }

    /// <summary>The remote nodes that a view of these members could name.</summary>
    private NodeSet RemotesFor(NodeSet members) =>
        Latest.RemoteNodes.IsEmpty ? NodeSet.Empty : (Latest.RemoteNodes & Admitted) - UnknownTo(members);

    public void Apply(NodesDismissed dismissed)
    {
        Invariant.That(!dismissed.Nodes.Contains(self), dismissed.Nodes, self);
        _dismissed = dismissed.Nodes;
        if (_withRemotes is { } connectivity) UpdateConnectivity(connectivity);
    }

    public void Apply(ClusterConfiguration next)
    {
        Invariant.That(next.MemberNodes.Contains((View?.Nodes ?? NodeSet.Empty) + self), next.MemberNodes, View, self);
        var last = Latest;
        Pair.OnReconfigured(last, next);
        _added |= next.AllNodes - last.AllNodes;
        IsOutdated |= View is { } view && (view.Level < FeatureLevel.ChangesInView || ChangesMembership(last, next));
        _next = next;
        _members = next.MemberNodes;
        Votes.ApplyConfiguration(next);
        Refusals.MakeRoomFor(_members);
        if (_withRemotes is { } seen) UpdateConnectivity(seen);
        else ApplyTimeouts();
    }

    private bool ChangesMembership(ClusterConfiguration last, ClusterConfiguration next) =>
        next.Quorum != last.Quorum || next.AllNodes != last.AllNodes || VoteChange.IsBetween(last, next)
        || Electorates.IsOutdatedBy(next);

    /// <summary>
    /// Applies the new timeouts once all reachable members have them. A member whose timeout for the view is shorter
    /// than the proposer's timeout for answers would refuse that proposer.
    /// </summary>
    private void ApplyTimeouts()
    {
        Invariant.That(_next is not null);
        if (View is { } view && Connectivity is { } connectivity)
            foreach (var peer in (view.Nodes & connectivity.Reachable) - self)
                if (connectivity.Said[peer.Index].Configuration != SettingList.Of(_next).Hash)
                    return;
        Contacts.ApplyConfiguration(_next);
        configuration = _next;
        Refusals.First = _next.Timing.Consensus;
        _next = null;
    }

    public void Apply(RemotesWanted wanted)
    {
        Invariant.That(Latest.RemoteNodes.Contains(wanted.Nodes), Latest.RemoteNodes, wanted.Nodes);
        // This node is the coordinator that requests the handover, so it is among the members that must not coordinate.
        Invariant.That(wanted.Yielding.IsEmpty || wanted.Yielding.Contains(self), wanted.Yielding, self);
        _remotes = wanted.Nodes;
        Yielding = wanted.Yielding;
        IsSpent |= wanted.Outdated == View?.Id;
    }

    /// <summary>
    /// By node index: the incarnations of these members, and of the remote nodes that could work for them.
    /// </summary>
    public ulong[] IncarnationsWith(NodeSet members)
    {
        var incarnations = new ulong[AllNodes.IndexLimit];
        foreach (var member in members)
        {
            incarnations[member.Index] = IncarnationOf(member);
            Invariant.That(incarnations[member.Index] > 0, member); // Zero stands for a node that is no member.
        }

        var mayHaveQuorum = PairRules.HalfHasQuorum(Latest) || Contacts.WinsOutright(members)
            || Contacts.CanFound(members) || Electorates.Quorum?.Decide(members).IsLost == false;
        if (mayHaveQuorum)
            foreach (var remote in _remotes & RemotesFor(members))
                incarnations[remote.Index] = _withRemotes?.Said[remote.Index].Incarnation ?? 0;
        return incarnations;
    }

    /// <summary>Makes the choice of groups use the current electorates.</summary>
    /// <returns>True if that changes how nodes are weighed.</returns>
    public bool CountByElectorates() => Contacts.CountBy(Electorates.Quorum, Electorates.HasWon ? View?.Nodes : null);

    public void Adopt(View view)
    {
        Invariant.That(!IsListeningOrDeparted, Phase);
        Invariant.That(
            view.Contains(self) && view.IncarnationOf(self) == Incarnation,
            view, self, view.LastLifeOf(self), Incarnation);
        Invariant.That(View is null || view.Id.CompareTo(View.Id) > 0, view, View);
        View = view;
        Phase = MembershipPhase.Stable;
        IsOutdated = Votes.IsPromiseOutdated || Electorates.IsOutdatedBy(Latest);
        Electorates.OnInstalled(view);
        CountByElectorates();
        _added -= view.Nodes;
        _unreached = view.Nodes - (Connectivity?.Reachable ?? view.Nodes);
        IsSpent = !_unreached.IsEmpty;
        Refusals.Forgive(view.Nodes);
    }

    /// <summary>Recomputes the contacts, and returns the nodes with which this one should be in a view.</summary>
    /// <param name="isLeftOver">True if better connected nodes form a group without this one.</param>
    public NodeSet Group(Instant now, Effects effects, out bool isLeftOver)
    {
        Refusals.Expire(now);
        _needsBarred = false;
        var group = Check(now, effects, out isLeftOver);
        // Try again with the barred nodes if there is no majority without them. That can be so even if this node
        // reaches a majority, because the others may have lost a member
        // (scenario a-kept-out-node-joins-to-save-the-quorum).
        _needsBarred = !KeptOut.IsEmpty && !Contacts.HasMajority;
        return _needsBarred ? Check(now, effects, out isLeftOver) : group;
    }

    private NodeSet Check(Instant now, Effects effects, out bool isLeftOver)
    {
        if (Connectivity is { } connectivity)
        {
            Contacts.DueVotes = Votes.DueIn(connectivity);
            Contacts.Update(now, connectivity, View, Refused, IsSpent, effects);
        }

        var group = Contacts.OwnGroup(out isLeftOver);
        Invariant.That(group.Contains(self) && Configured.Contains(group), group, self, Configured);
        return group;
    }

    /// <summary>The incarnation of a node that is heard now; zero if none was ever heard.</summary>
    public ulong IncarnationOf(NodeId node) => node == self ? Incarnation : Connectivity?.LifeOf(node) ?? 0;

    /// <summary>
    /// Whether a proposal names the current incarnation of each member, no unknown node, and votes that each member can
    /// accept. A newcomer may have skipped votes that have since been replaced. It would then not answer, and be
    /// refused and fenced (scenario a-burst-of-changes-keeps-no-restarted-node-out).
    /// </summary>
    public bool AreCurrent(Propose propose)
    {
        foreach (var member in propose.Members)
            if (propose.LifeOf(member) != IncarnationOf(member))
                return false;
        var addsNodes = View?.Nodes.Contains(propose.Members) != true;
        if (propose.Votes != 0 && addsNodes && propose.Votes != Votes.For(propose.Members - self, Connectivity))
            return false;
        return RemotesFor(propose.Members).Contains(propose.Named() - propose.Members);
    }

    /// <summary>Whether these are the nodes of the view, in their present incarnations.</summary>
    public bool IsView(NodeSet group)
    {
        Invariant.That(group.Contains(self), group, self);
        if (View is not { } view || view.Nodes != group) return false;
        for (var i = 0; i < view.Members.Count; i++)
            if (view.Members[i].Incarnation != IncarnationOf(view.Members[i].Node))
                return false;
        return true;
    }

    /// <summary>
    /// Returns how long others may take to agree on a view of the group: ten times longer if nothing is urgent. If
    /// nodes are only being added, keeping a member whose disk stalls matters more than adding them. A node that
    /// reports a slow disk is in the group only if it is needed, or if nothing is urgent.
    /// </summary>
    public TimeSpan Deadline(NodeSet group)
    {
        var members = View?.Nodes ?? Contacts.Members;
        var onlyAdds = !members.IsEmpty && group != members && group.Contains(members) && !IsSpent;
        // While no member is gone nothing is urgent either: members notice a broken link one after the other, and the
        // leader may be the last.
        var isUrgent = !onlyAdds && !Contacts.SlowDisks.Overlaps(group) && Contacts.HasGoneMember;
        return isUrgent ? Timing.Consensus : 10 * Timing.Consensus;
    }

    /// <summary>Whether a member reports a newer view, or reports that this one is spent.</summary>
    private bool HasMemberAhead() => HasMember(static (its, own) => its > own);

    /// <summary>Whether a member reports an older view.</summary>
    public bool HasMemberBehind() => HasMember(static (its, own) => its < own);

    /// <summary>The peers in contact that say that they have installed this view.</summary>
    public NodeSet PeersIn(ViewId view)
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
    private bool HasMember(Func<ulong, ulong, bool> isSo)
    {
        if (View is not { } view || Connectivity is not { } connectivity) return false;
        foreach (var node in view.Nodes - self)
            if (isSo(connectivity.Said[node.Index].Beacon, Beacon))
                return true;
        return false;
    }

    /// <summary>
    /// Returns the newest protocol level that all these members speak, if they include every configured node. Otherwise
    /// returns the oldest, because an absent node may come back with its old release.
    /// </summary>
    /// <param name="strangers">
    /// Nodes that were never part of this cluster. Their absence does not hold the level back.
    /// </param>
    public int CommonLevel(NodeSet members, NodeSet strangers = default)
    {
        // A configuration with remote nodes implies their protocol level, because no earlier release can read it.
        var least = Latest.RemoteNodes.IsEmpty ? Speaks.Oldest : Math.Max(Speaks.Oldest, FeatureLevel.RemoteNodes);
        if (!(members | strangers).Contains(_members)) return Math.Min(least, Speaks.Newest);
        var newest = Speaks.Newest;
        foreach (var remote in Latest.RemoteNodes - strangers)
        {
            var remoteNewest = _withRemotes?.Said.ElementAtOrDefault(remote.Index)?.Newest ?? 0;
            newest = Math.Min(newest, Math.Max(least, remoteNewest));
        }

        foreach (var peer in members - self) newest = Math.Min(newest, Connectivity?.Said[peer.Index].Newest ?? 0);
        return Math.Max(newest, Speaks.Oldest);
    }

    /// <summary>
    /// Updates what this node's heartbeats report: its view, whether that is spent, the protocol level, and the refused
    /// nodes.
    /// </summary>
    public void Report(int level, Effects effects)
    {
        Invariant.That(Speaks.Contains(level), Speaks, level);
        Invariant.That((Beacon & ViewId.Spent) == 0, Beacon); // No founder's index uses that bit.
        // Ask for no view while a link is broken. A leader that has not learned of the break would renew it in vain at
        // every round trip (scenario a-member-that-loses-packets-is-excluded-alone,
        // a-view-is-not-renewed-again-while-a-link-stays-broken).
        var asksForView = (IsSpent && (Contacts.WithOpenBreaks | _unreached).IsEmpty) || IsOutdated;
        var isMajority = View is not null && Contacts.WinsOutright(View.Nodes);
        var beacon = Beacon | (asksForView ? ViewId.Spent : 0);
        var telling = (beacon, level, Refused, isMajority);
        if (telling == _reportedBeacon) return;
        _reportedBeacon = telling;
        effects.Raise(new BeaconSet(beacon, level, Refused, isMajority));
        if (!KeptOut.IsEmpty) effects.Raise(new NodesKeptOut(KeptOut));
    }
}
