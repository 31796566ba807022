using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The protocol by which nodes agree on a view (paper 4.2.3). The proposer, also called the founder, sends
/// <c>Propose</c> with a new epoch. Each member persists a promise to join no older epoch, and replies with
/// <c>Accept</c>. When all have accepted, the founder sends <c>Install</c>. This class implements both roles. Each
/// <c>On…</c> handler that returns a Boolean returns true if the node must now reconsider which view it wants.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>The founder promises its own proposal, and sends it. It stays in the phase <c>Stable</c>, and has a
/// <see cref="Proposal"/>.</item>
/// <item>A member that accepts enters the phase <c>Promised</c>. One that has already promised this epoch or a later
/// one answers <c>Reject</c>. The founder then sends <c>Withdraw</c>, which returns the others to <c>Stable</c>.</item>
/// <item>With the last <c>Accept</c>, the founder builds the view, enters <c>Promised</c> too, and sends <c>Install</c>
/// to all members, including itself.</item>
/// </list>
/// The timer <c>RepeatDue</c> retransmits lost messages, and <c>LookDue</c> makes membership check its timeouts. A
/// node's <i>group</i> is the set of nodes with which, judging by its contacts, it should be in a view.
/// <para>
/// A <i>joiner</i> is a node that a proposal adds to the current view. <i>Outright quorum</i> is quorum without having
/// to win a tie. The <c>acceptor</c> holds this node's persisted promise: its epoch, founder and protocol level.
/// </para>
/// </remarks>
internal sealed class AgreementProtocol(MembershipState state, AcceptorState acceptor)
{
    // The members of the proposal that this node promised last, and all nodes that it names, including remote nodes.
    private NodeSet _promisedMembers;
    private NodeSet _promisedNodesWithRemotes;
    private Instant _promisedAt;

    // The last moment at which no peer was known to have installed the promised view. Once a peer has installed the
    // view, this node's wait for its own Install is measured from this moment.
    private Instant _viewLateSince;

    // How long after its promise this node waits for the founder's Install.
    private TimeSpan _installTimeout;

    // The earliest time at which this node may propose again after a failed proposal.
    private Instant _nextProposalAt;

    // How many of this node's proposals were rejected since it last installed a view.
    private int _rejectionCount;

    // The last epoch for which this node's slow disk has held back an Accept.
    private ulong _lastDelayedEpoch;

    /// <summary>The view that this node has proposed and not yet installed or given up.</summary>
    public Proposal? Proposal { get; private set; }

    /// <summary>
    /// Whether this node would install the promised view. False once any node of that view has been barred from further
    /// views, because it is being removed from the configuration.
    /// </summary>
    public bool CanInstall => state.EligibleNodes.Contains(_promisedNodesWithRemotes);

    /// <summary>
    /// The nodes that are in the promised view but not in the installed one; empty unless a promised view is awaited.
    /// </summary>
    public NodeSet Joiners => state is { Phase: MembershipPhase.Promised, View: { } view }
        ? _promisedNodesWithRemotes - view.Nodes - view.Remotes
        : NodeSet.Empty;

    public bool MayProposeAt(Instant now) => now >= _nextProposalAt;

    /// <summary>
    /// Abandons this node's proposal, and notifies its members so that they do not wait for the view.
    /// </summary>
    public void WithdrawProposal(Effects effects)
    {
        Invariant.That(Proposal is null || Proposal.Epoch == acceptor.Epoch, Proposal?.Epoch, acceptor.Epoch);
        if (Proposal is { } proposal)
            effects.Send(proposal.Propose.Members - state.Self, new Withdraw(proposal.Epoch));
        Proposal = null;
    }

    /// <summary>Proposes a view of these members in a new epoch, and accepts that proposal on this node.</summary>
    public void BeginProposal(NodeSet members, Effects effects)
    {
        Invariant.That(members.Contains(state.Self), members, state.Self);
        Invariant.That(Proposal is null && !state.IsListeningOrDeparted, Proposal?.Epoch, state.Phase);
        var level = Math.Max(acceptor.HighestSeenLevel, state.GetCommonLevel(members));

        // A proposal names the votes that it assumes by their hash. Older levels cannot change votes, and send zero.
        var votesHash = level < FeatureLevel.VoteChanges
            ? 0
            : state.Votes.GetHashToPropose(members - state.Self, state.Connectivity);
        Proposal =
            new Proposal(
                new Propose(acceptor.NextEpoch, members, state.GetProposalIncarnations(members), level, votesHash));
        _promisedMembers = members;
        GivePromise(Proposal.Propose, state.Self, effects);
        state.PublishBeacon(acceptor.Level, effects);

        // The founder's own Accept is a message too, so that it arrives only when its promise is on disk.
        SendAccept(NodeSet.Of(state.Self), effects);
        effects.Send(members - state.Self, Proposal.Propose);
        effects.After(state.Timing.Repetition, new RepeatDue(acceptor.Epoch));
    }

    /// <summary>
    /// Retransmits the proposal or the acceptance, which may have been lost. Any node that has installed the promised
    /// view can answer, not only its founder.
    /// </summary>
    public void OnRetransmitTimer(Instant now, RepeatDue timer, Effects effects)
    {
        Invariant.That(timer.Epoch <= acceptor.Epoch, timer.Epoch, acceptor.Epoch);
        if (timer.Epoch != acceptor.Epoch || state.View?.Id == acceptor.PromisedView || state.IsListeningOrDeparted)
            return;
        Invariant.That(state.Phase != MembershipPhase.Promised || Proposal is null, state.Phase, Proposal?.Epoch);

        // A founder waits for the members that have not accepted. Any other node waits for an Install, which it can get
        // from each peer whose heartbeats show the promised view.
        var awaitedNodes =
            Proposal is null ? state.FindPeersInView(acceptor.PromisedView) : Proposal.AwaitedMembers - state.Self;
        if (Proposal is not null)
        {
            effects.Send(awaitedNodes, Proposal.Propose);
        }
        else
        {
            var recipients = state.Phase == MembershipPhase.Promised ? awaitedNodes + acceptor.Founder : awaitedNodes;
            SendAccept(recipients, effects);
        }

        // Nothing is late while no node is awaited. Reporting a stall too early would be harmful: if a member's links
        // lose large packets, a reported stall can get that member fenced.
        if (awaitedNodes.IsEmpty)
        {
            _viewLateSince = now;
        }
        else
        {
            var waitingSince = Proposal?.SentAt ?? _viewLateSince;
            if (now - waitingSince >= state.Timing.Heartbeat) effects.Raise(new DeliveryStalled(awaitedNodes));
        }

        effects.After(state.Timing.Repetition, timer);
    }

    /// <summary>
    /// Returns whether an overdue proposal must be repeated with the same nodes. Normally the nodes that have not
    /// answered are dropped, but that would trade a view with quorum for one without if all of the following hold
    /// (scenario a-first-start-beside-a-stalled-disk-keeps-quorum):
    /// <list type="bullet">
    /// <item>The proposal only adds nodes to a view that has quorum.</item>
    /// <item>The only nodes that have not answered are present members with stalled disks.</item>
    /// <item>The nodes that have answered would lack quorum without those members.</item>
    /// </list>
    /// </summary>
    public bool MustProposeAgain(Instant now)
    {
        if (Proposal is not { Propose.Members: var members } proposal) return false;
        if (state is not { View.Nodes: var currentMembers, HasLostMessages: false }) return false;
        var onlyAddsNodes = members != currentMembers && members.Contains(currentMembers);
        if (!onlyAddsNodes || now - proposal.SentAt < state.GetAgreementTimeout(members)) return false;
        var onlySlowDisksAreMissing = (currentMembers & state.Contacts.SlowDisks).Contains(proposal.AwaitedMembers);

        if (!onlySlowDisksAreMissing || !state.Contacts.HasOutrightQuorum(currentMembers)) return false;
        var voters = proposal.FindVoters();
        if (state.Electorates.Quorum is { } quorum) return quorum.Decide(voters).IsLost;
        return !state.Contacts.HasOutrightQuorum(voters);
    }

    /// <summary>
    /// Returns the nodes that are overdue in the current agreement: those that have not answered our proposal, or the
    /// founder whose view has not arrived.
    /// </summary>
    public NodeSet FindOverdueNodes(Instant now)
    {
        if (Proposal is { } proposal) return FindOverdueAcceptors(now, proposal);

        if (state.Phase != MembershipPhase.Promised || acceptor.Founder == state.Self) return NodeSet.Empty;

        // Wait a heartbeat longer than the founder does, so that it gives up first and proposes again. The founder's
        // timeout grows when a lost member is back, so this node's timeout is recomputed, and may only grow too
        // (scenario a-proposer-that-waits-longer-is-not-refused).
        var timeout = state.GetAgreementTimeout(_promisedMembers) + state.Timing.Heartbeat;
        if (timeout > _installTimeout) _installTimeout = timeout;
        return now - _promisedAt >= _installTimeout ? NodeSet.Of(acceptor.Founder) : NodeSet.Empty;
    }

    /// <summary>
    /// Returns the nodes whose answer to this node's proposal is overdue. Present members get the full agreement
    /// timeout. Joiners, the nodes that are not in the current view, get only the <c>consensus</c> time.
    /// </summary>
    private NodeSet FindOverdueAcceptors(Instant now, Proposal proposal)
    {
        Invariant.That(!proposal.AwaitedMembers.IsEmpty, proposal.Epoch);
        var elapsed = now - proposal.SentAt;
        if (elapsed >= state.GetAgreementTimeout(proposal.Propose.Members)) return proposal.AwaitedMembers - state.Self;
        var members = state.View?.Nodes ?? NodeSet.Empty;
        var joiners = proposal.AwaitedMembers - members - state.Self;

        // A joiner with a slow disk gets the full timeout too, unless another joiner is ready, because it has accepted
        // or has since appeared in this node's group. The ready joiner would be fenced while it waits
        // (scenario a-newcomer-does-not-wait-for-another-with-a-stalled-disk).
        if (joiners.Overlaps(state.Contacts.SlowDisks))
        {
            var readyNodes = (proposal.Propose.Members | state.Contacts.FindOwnGroup(out _)) - proposal.AwaitedMembers;
            var isAnotherJoinerWaiting = !members.Contains(readyNodes);
            if (!isAnotherJoinerWaiting) joiners -= state.Contacts.SlowDisks;
        }

        return elapsed >= state.Timing.Consensus ? joiners : NodeSet.Empty;
    }

    /// <summary>Ignores or rejects another node's proposal, or persists a promise and accepts it.</summary>
    public void OnPropose(Instant now, NodeId from, Propose propose, Effects effects)
    {
        if (state.IsListeningOrDeparted) return;
        if (!propose.Members.Contains(state.Self) || !propose.Members.Contains(from)) return;
        if (!state.EligibleMembers.Contains(propose.Members) || !state.SupportedLevels.Contains(propose.Level)) return;
        // If the votes or the nodes differ, one of the two nodes is about to apply a configuration change. The proposer
        // will retry soon.
        if (!state.Votes.CanAccept(propose) || !state.EligibleNodes.Contains(propose.GetNodesWithRemotes())) return;
        Invariant.That(from != state.Self, from, state.Self);
        acceptor.ObserveEpoch(propose.Epoch);
        if (acceptor.IsPromisedTo(propose, from) && state.Phase == MembershipPhase.Promised)
        {
            // This is a retransmission, so the first Accept may have been lost.
            SendAccept(NodeSet.Of(from), effects);
            return;
        }

        // Ignore a proposer outside this node's group, because this node would soon leave that view again. The
        // exception is a node that the best connected group leaves out, which has no better view to wait for.
        var group = state.ComputeGroup(now, effects, out var isOutsideBestGroup);
        if (!group.Contains(from) && !isOutsideBestGroup) return;

        // If this node has just promised a view with quorum, that view's Install may be on its way. A proposer that the
        // view leaves out must not break it up by drawing this node into a newer epoch.
        var hasJustPromised = state.Phase == MembershipPhase.Promised && now - _promisedAt < state.Timing.Heartbeat;
        if (hasJustPromised && !_promisedMembers.Contains(from) && state.Contacts.HasOutrightQuorum(_promisedMembers))
            return;
        // Wait until this node is in contact with every node that the view would add, because the links would drop its
        // messages to them. The proposer will retry soon.
        var joiners = propose.Members - (state.View?.Nodes ?? NodeSet.Empty) - state.Self;
        if (state.Connectivity is { } connectivity && !connectivity.Reachable.Contains(joiners)) return;
        if (propose.Epoch <= acceptor.Epoch)
        {
            effects.Send(from, new Reject(propose.Epoch, acceptor.Epoch));
            return;
        }

        // This node may have been refusing views with the proposer because it did not respond. It responds after all,
        // and a lasting refusal would break up the view that this node is about to join.
        state.Refusals.EndRefusal(from);
        Proposal = null;
        GivePromise(propose, from, effects);
        // Otherwise a retransmission of this proposal would be rejected.
        Invariant.That(acceptor.IsPromisedTo(propose, from), propose.Epoch, from, acceptor.Epoch, acceptor.Founder);
        state.PublishBeacon(acceptor.Level, effects);
        state.Phase = MembershipPhase.Promised;
        _promisedMembers = propose.Members;
        _promisedAt = now;
        _viewLateSince = now;
        _installTimeout = state.GetAgreementTimeout(propose.Members) + state.Timing.Heartbeat;
        SendAccept(NodeSet.Of(from), effects);
        effects.After(state.Timing.Repetition, new RepeatDue(acceptor.Epoch));
        effects.After(_installTimeout, LookDue.Instance);
    }

    /// <summary>
    /// Records a member's acceptance of this node's proposal, and completes the agreement once all have accepted.
    /// Returns true if the proposal had to be abandoned.
    /// </summary>
    public bool OnAccept(Instant now, NodeId from, Accept accept, Effects effects)
    {
        // An Accept for the view that is already installed means that the sender's Install was lost.
        if (state.View is { } installed && installed.Id.Epoch == accept.Epoch
            && installed.IncarnationOf(from) == accept.Incarnation)
        {
            effects.Send(from, new Install(installed));
            return false;
        }

        if (Proposal is not { } proposal || accept.Epoch != proposal.Epoch)
        {
            // The sender waits for a view that this node no longer proposes. Release it, unless that view is on its
            // way.
            var isInstalling = state.Phase == MembershipPhase.Promised && accept.Epoch == acceptor.Epoch;
            if (!isInstalling) effects.Send(from, new Withdraw(accept.Epoch));
            return false;
        }

        if (!proposal.AwaitedMembers.Contains(from)) return false;
        if (proposal.Propose.LifeOf(from) != accept.Incarnation)
        {
            // The node has restarted: its incarnation differs from the one that the proposal names (LifeOf).
            WithdrawProposal(effects);
            return true;
        }

        // An Accept with a lower protocol level cannot be an answer to this proposal. It answers an earlier incarnation
        // of this node, which had another disk and proposed the same epoch.
        if (accept.Level < proposal.Propose.Level) return false;
        if (accept.Level > proposal.Propose.Level)
        {
            // The node promised a higher level to a proposer that is gone. All members must promise the view's level.
            if (state.SupportedLevels.Contains(accept.Level)) acceptor.ObserveLevel(accept.Level);
            WithdrawProposal(effects);
            return true;
        }

        // A member with a new disk has no vote yet, so the view may need a node that was left out for its slow disk.
        if (accept.IsNew && state.Contacts.RecordNewDisk(from))
        {
            WithdrawProposal(effects);
            return true;
        }

        proposal.AddAcceptance(from, accept);
        if (from == state.Self)
        {
            // Both the Propose and this node's own Accept are held back until its promise is on disk. So the Propose
            // is leaving only now, and the timeouts start now. Until then, SentAt lies in the future.
            Invariant.That(now < proposal.SentAt, now, proposal.SentAt);
            proposal.SentAt = now;
            effects.After(state.Timing.Consensus, LookDue.Instance);
            effects.After(state.GetAgreementTimeout(proposal.Propose.Members), LookDue.Instance);
        }

        if (!proposal.AwaitedMembers.IsEmpty) return false;
        var isComplete = TryComplete(now, proposal, effects);
        return !isComplete;
    }

    /// <summary>
    /// Resends an acceptance that was held back for too long by this node's slow disk, which also delayed the view for
    /// all others. <paramref name="to"/> has the founder and each other node that has installed the promised view. The
    /// layers above get <c>AgreementHeldUp</c>, so that they do not blame a node outside the view for this disk's
    /// delay.
    /// </summary>
    public void OnAcceptDelayed(Accept accept, NodeSet to, Effects effects)
    {
        Invariant.That(accept.Epoch <= acceptor.Epoch, accept.Epoch, acceptor.Epoch);
        if (accept.Epoch != acceptor.Epoch || accept.Epoch == _lastDelayedEpoch) return; // Handle only one per epoch.
        _lastDelayedEpoch = accept.Epoch;
        if (state.Phase == MembershipPhase.Promised || Proposal is not null) effects.Send(to, CreateAccept());
        effects.Raise(new AgreementHeldUp());
    }

    /// <summary>
    /// Abandons the proposal, because another proposer was first. The first retry is immediate, and later ones wait for
    /// a heartbeat, which reports whom the others hear. Each attempt is a disk write, and two proposers would otherwise
    /// outbid each other as fast as their packets travel.
    /// </summary>
    public bool OnReject(Instant now, NodeId from, Reject reject, Effects effects)
    {
        if (Proposal is not { } proposal || reject.Epoch != proposal.Epoch) return false;
        if (!proposal.Propose.Members.Contains(from)) return false;
        Invariant.That(state.Phase == MembershipPhase.Stable, state.Phase);
        acceptor.ObserveEpoch(reject.Promised);
        WithdrawProposal(effects);
        var isFirstRejection = _rejectionCount == 0;
        _rejectionCount++;
        if (isFirstRejection) return true;
        _nextProposalAt = now + state.Timing.Heartbeat;
        effects.After(state.Timing.Heartbeat, LookDue.Instance);
        return false;
    }

    /// <summary>Stops waiting for the promised view if its founder has given it up.</summary>
    public bool OnWithdraw(NodeId from, Withdraw withdraw)
    {
        if (state.Phase != MembershipPhase.Promised || withdraw.Epoch != acceptor.Epoch || from != acceptor.Founder)
            return false;
        Invariant.That(Proposal is null, Proposal?.Epoch);
        state.Phase = MembershipPhase.Stable;
        return true;
    }

    /// <summary>Whether a view has the id of the promised view but differs from what was proposed.</summary>
    public bool ContradictsPromise(View view)
    {
        var isPendingView = view.Id == acceptor.PromisedView && view.Id != state.View?.Id;
        if (!isPendingView || view.IncarnationOf(state.Self) != state.Incarnation) return false;
        var proposedRemotes = _promisedNodesWithRemotes - _promisedMembers;
        return view.Nodes != _promisedMembers || view.Level != acceptor.Level
            || !proposedRemotes.Contains(view.Remotes);
    }

    /// <summary>
    /// Installs a view if it results from the proposal that this node promised last. Any other view is late or not
    /// meant for this node.
    /// </summary>
    public bool OnInstall(View view, Effects effects)
    {
        if (state.IsListeningOrDeparted || view.Id == state.View?.Id) return false;
        if (view.Id != acceptor.PromisedView) return false;
        if (view.IncarnationOf(state.Self) != state.Incarnation) return false;
        if (!state.EligibleMembers.Contains(view.Nodes) || !state.EligibleNodes.Contains(view.Remotes)) return false;
        state.InstallView(view);
        acceptor.MergeFrom(view, state.Self, effects);
        state.Pair.OnInstalled(view, effects);
        ReportIncarnations(view.LastSeen, effects);
        Invariant.That(Proposal is null, Proposal?.Epoch);
        _rejectionCount = 0;

        // The result is null unless the votes that were promised with this view differ from the previous ones.
        if (state.Votes.InstallPromised() is { } votes)
        {
            state.Contacts.UseVotes(votes);
            effects.Raise(new VotesChanged(votes));
        }

        state.PublishBeacon(acceptor.Level, effects);
        effects.Raise(new ViewInstalled(view));
        return true;
    }

    /// <summary>
    /// Sends <c>Install</c> once all have accepted. Returns false if the view must be proposed again, for example with
    /// a newer protocol level. Nodes that were never part of the cluster do not hold the level back, but only the
    /// answers show which nodes these are (scenario a-new-cluster-that-lacks-a-node-gets-a-primary).
    /// </summary>
    private bool TryComplete(Instant now, Proposal proposal, Effects effects)
    {
        Invariant.That(
            proposal.Epoch == acceptor.Epoch && acceptor.Founder == state.Self,
            proposal.Epoch, acceptor.Epoch, acceptor.Founder, state.Self);
        var contacts = state.Contacts;

        // The oldest member of a view coordinates, so the view lists poor coordinators as its youngest members: those
        // with a slow disk, a bad link or a broken link, and those that have asked to hand over coordination.
        var poorCoordinators =
            contacts.UnfitToLead | (contacts.MembersWithLinksInGracePeriod - state.Self)
                | state.NodesYieldingCoordination;
        poorCoordinators |= state.Complaints.DemotedNodes;
        var quorateView = state.Electorates.HasWonQuorum ? state.View : null;
        var view =
            proposal.BuildView(state.Self, poorCoordinators, state.Electorates.PromisedConfiguration, quorateView);

        // An answer may show that a member once had a higher incarnation (LastLifeOf) than its present one. Liveness
        // must reject such a member, but does not know the higher number yet. So pass that number to liveness, and
        // propose again after a heartbeat.
        if (view.Members.Any(member => member.Incarnation < view.LastLifeOf(member.Node)))
        {
            acceptor.MergeFrom(view.LastSeen);
            ReportIncarnations(view.LastSeen, effects);
            WithdrawProposal(effects);
            _nextProposalAt = now + state.Timing.Heartbeat;
            effects.After(state.Timing.Heartbeat, LookDue.Instance);
            return false;
        }

        // If all nodes that matter support a newer protocol level, propose again at that level.
        var supportsNewerLevel = view.Level < state.SupportedLevels.Newest;
        var level = supportsNewerLevel ? state.GetCommonLevel(view.Nodes, FindNeverJoinedNodes(view)) : view.Level;
        if (supportsNewerLevel && level > view.Level)
        {
            acceptor.ObserveLevel(level);
            WithdrawProposal(effects);
            return false;
        }

        // The level in force must be persisted, so that it survives each member's crash.
        Invariant.That(view.Level == acceptor.Level, view.Level, acceptor.Level);
        Proposal = null;
        state.Phase = MembershipPhase.Promised;
        // Install through a message on this node too, because a message waits until the promise is on disk. A founder
        // that is alone could otherwise use the view before that, crash, and then give the same id to another view.
        effects.Send(view.Nodes, new Install(view));
        return true;
    }

    /// <summary>Informs liveness if the list, by node index, has a newer incarnation than this node knows.</summary>
    private void ReportIncarnations(IReadOnlyList<ulong> lastSeen, Effects effects)
    {
        var hasNewerIncarnation = lastSeen.Index()
            .Any(each => each.Item > state.IncarnationOf(new NodeId((byte)each.Index)));
        if (hasNewerIncarnation) effects.Raise(new IncarnationsKnown(lastSeen));
    }

    /// <summary>
    /// Returns the absent nodes that were never part of the cluster. If all members have new stores, the view founds
    /// the cluster, and that is true of every absent node. Otherwise it is true of those that no member has ever seen.
    /// The result is empty if too few nodes are present to be sure, that is, too few to found a cluster.
    /// </summary>
    private NodeSet FindNeverJoinedNodes(View view)
    {
        // A view's Newcomers are its members with new stores.
        var membersWithData = view.Nodes - view.Newcomers;
        var voters = membersWithData.IsEmpty ? view.Nodes : membersWithData;
        if (!state.Contacts.CanFoundCluster(voters)) return NodeSet.Empty;
        var absent = state.AllNodes - view.Nodes - view.Remotes;
        return absent.Where(node => membersWithData.IsEmpty || view.LastLifeOf(node) == 0);
    }

    /// <summary>
    /// Persists the promise, and records it in the state that depends on it: the votes, the transition from or to a
    /// two-node cluster (the pair), and the electorates.
    /// </summary>
    private void GivePromise(Propose propose, NodeId founder, Effects effects)
    {
        _promisedNodesWithRemotes = propose.GetNodesWithRemotes();
        acceptor.RecordPromise(propose, founder, effects);
        var votes = state.Votes.RecordPromise(propose);
        state.Pair.OnPromised(votes, acceptor.Level, effects);
        state.Electorates.OnPromised(acceptor.PromisedView, propose.Members, votes, acceptor.Level);
    }

    private void SendAccept(NodeSet to, Effects effects)
    {
        Invariant.That(
            acceptor.Epoch > 0 && state.EligibleMembers.Contains(to), acceptor.Epoch, state.EligibleMembers, to);
        // If the disk holds the message back for longer than a heartbeat, OnAcceptDelayed is called instead.
        if (!to.IsEmpty) effects.Send(to, CreateAccept(), staleAfter: state.Timing.Heartbeat);
    }

    private Accept CreateAccept()
    {
        // The epoch in which this node became a member; zero without a view.
        var joinedEpoch = state.View?.BornOf(state.Self) ?? 0;
        Invariant.That(joinedEpoch <= acceptor.Epoch, joinedEpoch, acceptor.Epoch);
        return new Accept(
            acceptor.Epoch, state.Incarnation, joinedEpoch, state.Beacon, acceptor.LastSeen, acceptor.HasNewStore,
            acceptor.Level,
            acceptor.PreviousPromisedView.Packed, state.Pair.RequiredNodes, state.Electorates.Report,
            acceptor.RecentPromises,
            acceptor.MustNotFoundCluster && acceptor.Level >= FeatureLevel.Identity, state.Pair.LastPairView,
            state.Pair.PairEndedAfterView);
    }
}
