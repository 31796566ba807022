using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The node membership component (paper 4.2.3), which gives the nodes of a partition an agreed view.
/// </summary>
/// <remarks>
/// A view is formed in three steps:
/// <list type="number">
/// <item>Each node computes its <em>group</em>: the nodes with which it should be in a view.</item>
/// <item>The oldest member of the group is the <em>leader</em>, and proposes the group in a new epoch. The leader that
/// proposed a view is called that view's <em>founder</em>.</item>
/// <item>Each node persists a <em>promise</em> to join nothing older, and accepts. When all have accepted, the leader
/// installs the view.</item>
/// </list>
/// A node accepts only once per epoch and a founder proposes only once per epoch, and both facts survive a crash. So
/// two different member lists never share a view id, even if messages are lost, delayed or duplicated.
/// <para>
/// A node starts in the phase <c>Listening</c>, in which it only collects heartbeats. It is then <c>Stable</c>, except
/// that it is <c>Promised</c> between accepting another node's proposal and installing that view. It ends as
/// <c>Departed</c>. A node's <em>beacon</em> is the view id that its heartbeats announce. To <em>refuse</em> a node is
/// to keep it out of the group for a while.
/// </para>
/// <para>
/// <see cref="ContactGraph"/> decides which nodes can form a view, <see cref="ViewChangeGracePeriod"/> decides when,
/// and <see cref="AgreementProtocol"/> exchanges the messages.
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Membership : IMembership, IDescribed, IFindingSource
{
    private static readonly FindingKind LevelHeldBackFinding = new(
        "protocol-level-held-back",
        "stays at protocol level {level} until all nodes are members at once, because an absent node may have an "
        + "earlier release{missing}",
        "start or remove the absent nodes");

    public static ComponentKind Kind { get; } = new("membership", "agreed-views", Family: 3)
    {
        Interface = typeof(IMembership),
        Create = node => new Membership(node.Self, node.Configuration),
        Messages =
        [
            Propose.Wire, Accept.Wire, Reject.Wire, Install.Wire, Renew.Wire, Withdraw.Wire, VoterReady.Wire,
            ElectorateProposed.Wire, ElectorateCommitted.Wire, PeerAccused.Wire, HandoverStored.Wire,
        ],
        Records = [PromiseRecord.Wire, LevelRecord.Wire, PairRecord.Wire, ElectorateRecord.Wire],
        Hears =
        [
            typeof(ConnectivityChanged), typeof(PeerStuck), typeof(PastIsKnown), typeof(Departing), typeof(DiskAsked),
            typeof(RemotesWanted), typeof(NodesBarred), typeof(RestartAnnounced), typeof(Reconfigured),
            typeof(NodesDismissed), typeof(LogCaughtUp), typeof(TakeoverBegun), typeof(WitnessSeen),
            typeof(VoteGranted), typeof(PeerDiffers), typeof(PeerMisbehaved), typeof(HandoverWanted),
            typeof(LostEpochFound),
        ],
        Raises =
        [
            typeof(BeaconSet), typeof(ViewInstalled), typeof(AgreementHeldUp), typeof(DiskAnswered),
            typeof(NodesKeptOut), typeof(VotesChanged), typeof(DeliveryStalled), typeof(JoinersPromised),
            typeof(ElectorateEstablished), typeof(WitnessReached), typeof(LevelAdopted), typeof(IncarnationsKnown),
            typeof(HandoverDone),
        ],
        Commands = [typeof(RestartAnnounced), typeof(NodesDismissed)],
    };

    private readonly MembershipState _state;

    // What this node has promised, which is persisted.
    private readonly AcceptorState _acceptor;
    private readonly AgreementProtocol _agreement;
    private readonly ViewChangeGracePeriod _gracePeriod;
    private readonly RollingRestartWindow _restartWindow = new();

    // This node's wait for a leader's proposal; null if it waits for no leader. Since is when the wait began. Deadline
    // is a duration: how long after Since the current timer fires.
    private (NodeId Leader, Instant Since, TimeSpan Deadline)? _leaderWait;

    // The value of AgreementProtocol.Joiners that was last reported with JoinersPromised.
    private NodeSet _reportedJoiners;

    public Membership(NodeId self, ClusterConfiguration configuration)
    {
        _state = new MembershipState(self, configuration);
        _acceptor = new AcceptorState(configuration.AllNodes);
        _agreement = new AgreementProtocol(_state, _acceptor);
        _gracePeriod = new ViewChangeGracePeriod(_state);
    }

    public MembershipPhase Phase => _state.Phase;

    public View? View => _state.View;

    public IEnumerable<string> Warnings => this.GetFindingTexts();

    IEnumerable<Finding> IFindingSource.Findings => _state.Complaints.Findings.Concat(LevelFindings);

    /// <summary>A warning if absent nodes keep the view below the newest protocol level of this release.</summary>
    private IEnumerable<Finding> LevelFindings
    {
        get
        {
            if (View is not { } view) return [];
            if (view.Level >= _state.SupportedLevels.Newest) return [];
            // If no node is absent, something else holds the level back.
            if (view.Nodes == _state.EligibleMembers) return [];
            var missingFeatures = view.Level < FeatureLevel.ReplicatedState
                ? "; locks, groups and the replicated state need level 2"
                : "";
            return [LevelHeldBackFinding.Of($"{view.Level}", missingFeatures)];
        }
    }

    public void Step(in Input input, Effects effects)
    {
        var mustReconsider = StepEvent(input, effects);
        if (mustReconsider) ReconsiderView(input.Now, effects);

        // The wait for a leader is over once this node has accepted a proposal, or has made its own.
        if (Phase == MembershipPhase.Promised || _agreement.Proposal is not null) _leaderWait = null;
        if (Phase == MembershipPhase.Promised) _gracePeriod.OnProposalAccepted();
        if (_agreement.Joiners != _reportedJoiners)
        {
            _reportedJoiners = _agreement.Joiners;
            effects.Raise(new JoinersPromised(_reportedJoiners, View?.Id ?? ViewId.None));
        }

        // Only a stable node has a proposal of its own, and no view is newer than what this node has promised.
        Invariant.That(
            _agreement.Proposal is null || Phase == MembershipPhase.Stable, _agreement.Proposal?.Epoch, Phase);
        Invariant.That(View is null || View.Id.Epoch <= _acceptor.Epoch, View, _acceptor.Epoch);
    }

    public void Describe(StateText state)
    {
        state.Add("phase", Phase.ToString());
        state.Add("view", View?.ToString() ?? "none");
        state.Add("promised epoch", _acceptor.Epoch);
        state.Add("protocol level", _acceptor.Level);
        state.Add("may have forgotten older promises", _acceptor.HasNewStore);
        state.Add("highest epoch", Math.Max(_acceptor.Epoch, _acceptor.HighestSeenEpoch));
        if (!_state.Refusals.RefusedNodes.IsEmpty) state.Add("refuses for a while", _state.Refusals.RefusedNodes);
        if (!_state.KeptOutNodes.IsEmpty) state.Add("keeps out until fencing is over", _state.KeptOutNodes);
        if (_leaderWait is { } wait) state.Add("awaits a view from", wait.Leader);
        if (_agreement.Proposal is { } proposal)
        {
            state.Add("proposal", proposal.Propose.Members);
            state.Add("not accepted by", proposal.AwaitedMembers);
        }

        foreach (var node in _state.EligibleMembers)
            state.Add($"last life of {state.NameOf(node)}", _acceptor.LastSeen[node.Index]);
    }

    /// <summary>Handles one input. Returns true if the node must reconsider which view it wants.</summary>
    private bool StepEvent(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case ConnectivityChanged changed:
                return OnConnectivityChanged(changed);
            case PeerDiffers peer:
                return TryAdoptLevel(peer.Level, effects);
            case PeerStuck stuck:
                // The link has dropped its queued messages, as when contact is lost.
                _state.HasLostMessages |= View?.Contains(stuck.Node) == true;
                return true;
            case PeerMisbehaved misbehavior:
                _state.Complaints.Handle(input.Now, misbehavior, effects);
                return true;
            case RemotesWanted wanted:
                _state.Apply(wanted);
                return true;
            case NodesBarred barred:
                return OnNodesBarred(barred);
            case RestartAnnounced:
                _restartWindow.OnRestartAnnounced(input.Now, _state.Timing, effects);
                return false;
            case NodesDismissed dismissed:
                _state.Apply(dismissed);
                return true;
            case Reconfigured changed:
                _acceptor.MakeRoomFor(changed.Next.AllNodes);
                _state.Apply(changed.Next);
                return true;
            case TakeoverBegun takeover:
                RequestViewAfter(takeover.Epoch);
                return true;
            case LostEpochFound lost:
                RequestViewAfter(lost.Epoch);
                return true;
            case LookDue:
                // A timer has fired so that ReconsiderView checks the timeouts.
                return true;
            case PastIsKnown or LogCaughtUp or ElectorateMessage or WitnessSeen or VoteGranted or ShrinkDue:
            case HandoverWanted:
                return OnQuorumEvent(input, effects);
            case Message or HeldTooLong:
                return StepMessage(input, effects);
            case RepeatDue or MemoryDue or ListenDue:
                return StepTimer(input, effects);
            case DiskAsked:
                // The liveness component measures the disk's speed with this test write.
                _acceptor.WriteDiskProbe(effects);
                return false;
            case Departing:
                _agreement.WithdrawProposal(effects);
                _state.Phase = MembershipPhase.Departed;
                return false;
            case Started started:
                OnStarted(input.Now, started, effects);
                return false;
            default:
                Invariant.UnknownEvent(input.Event);
                return false;
        }
    }

    /// <summary>Handles a timer. Returns true if the node must reconsider which view it wants.</summary>
    private bool StepTimer(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case RepeatDue due:
                _agreement.OnRetransmitTimer(input.Now, due, effects);
                // Check for overdue members here too, because their timeout may have grown since its timer was set.
                return !_agreement.FindOverdueNodes(input.Now).IsEmpty;
            case MemoryDue:
                // A timer has fired for persisting what the installed view has shown about the peers.
                _acceptor.Persist(effects);
                return false;
            case ListenDue when Phase == MembershipPhase.Listening:
                _state.Phase = MembershipPhase.Stable;
                return true;
            default:
                // Only ListenDue remains. The node has already stopped listening, so the timer is outdated.
                return false;
        }
    }

    /// <summary>Asks for a view in a higher epoch, as when one node of a pair continues without its peer.</summary>
    private void RequestViewAfter(ulong epoch)
    {
        _acceptor.ObserveEpoch(epoch);
        // No messages were lost, but this flag forces a new view.
        _state.HasLostMessages = true;
    }

    /// <summary>Records which nodes are being fenced. Returns true if that changes which nodes are kept out.</summary>
    private bool OnNodesBarred(NodesBarred barred)
    {
        var keptOut = _state.KeptOutNodes;
        _state.BarredNodes = barred.Nodes;
        return _state.KeptOutNodes != keptOut;
    }

    /// <summary>Handles an event about quorum. Returns true if the node must reconsider which view it wants.</summary>
    private bool OnQuorumEvent(in Input input, Effects effects)
    {
        var needsView = StepQuorum(input, effects);
        var hasVoteCountingChanged = _state.UpdateVoteCounting();
        return hasVoteCountingChanged || needsView;
    }

    /// <summary>Handles an event about quorum or electorates. Returns true if a new view is needed.</summary>
    private bool StepQuorum(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            // PastIsKnown means that a view with new nodes (nodes with empty stores) has gained quorum. A new node
            // normally gets its vote only once its log has caught up. It gets the vote now in two cases:
            // - The protocol level is below NewDisks. At such a level, the new node stores no evidence that its
            //   cluster exists, so while it has no vote it could help to found a second cluster.
            // - All members are new, so they are founding the cluster and have nothing to catch up with.
            case PastIsKnown known when known.View == View?.Id && _acceptor.HasNewStore
                && (View.Level < FeatureLevel.NewDisks || View.Newcomers == View.Nodes):
                _state.Electorates.OnQuorumConfirmed(effects);
                _acceptor.MarkCaughtUp(effects);
                return false;
            case LogCaughtUp done when done.View == View?.Id:
                // This node has received the replicated log of its current view.
                if (done.View == _acceptor.PromisedView) _state.Pair.OnCaughtUp(View, effects);
                if (View.Electorates is not null)
                {
                    // Persist the incarnations seen so far. After a change of electorates, a later quorum may share no
                    // node with an earlier quorum, and learns the earlier incarnations only from these records.
                    _acceptor.Persist(effects);
                    _state.Electorates.OnCaughtUp(effects);
                }

                if (_acceptor.HasNewStore) _acceptor.MarkCaughtUp(effects);
                return false;
            default:
                _state.Electorates.Step(input, effects);
                return _state.Electorates.NeedsNewView;
        }
    }

    /// <summary>Handles a peer's message. Returns true if the node must reconsider which view it wants.</summary>
    private bool StepMessage(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Propose propose:
                _agreement.OnPropose(input.Now, input.From, propose, effects);
                return false;
            case Accept accept:
                return _agreement.OnAccept(input.Now, input.From, accept, effects);
            case HeldTooLong { Held: Accept accept } held:
                // The disk stalled for so long that this node's acceptance came back unsent.
                _agreement.OnAcceptDelayed(accept, held.To, effects);
                return false;
            case Reject reject:
                return _agreement.OnReject(input.Now, input.From, reject, effects);
            case Install install when _agreement.ContradictsPromise(install.View):
                // Only the founder is provably at fault. Any other member merely repeats the view that it has
                // installed, and the founder may have misled either that member or this node.
                if (input.From == install.View.Id.Founder) effects.ReportInvalid(input.From, install);
                else effects.ReportInconsistent(input.From, install);
                return false;
            case Install install:
                if (!_agreement.OnInstall(install.View, effects)) return false;
                _gracePeriod.Reset();
                return true;
            case PeerAccused accused:
                _state.Complaints.Handle(input.Now, input.From, accused, effects);
                return true;
            case Withdraw withdraw:
                return _agreement.OnWithdraw(input.From, withdraw);
            case Renew renew when renew.View == _state.Beacon:
                // A member has lost messages, and asks for the installed view to be replaced.
                _state.HasLostMessages = true;
                return true;
            default:
                return false;
        }
    }

    /// <summary>
    /// Adopts a peer's higher protocol level, if this node has an empty store and is alone. Returns true if it did.
    /// An empty store has the oldest level, at which the node cannot record which resources run on it. The node must
    /// record them before the peer's configuration replaces its own
    /// (scenario a-node-on-a-new-disk-remembers-what-it-found-running).
    /// </summary>
    private bool TryAdoptLevel(int level, Effects effects)
    {
        var isAlone = View is null ? Phase == MembershipPhase.Listening : View.Members.Count == 1;
        if (!_acceptor.HasNewStore || !isAlone || level <= _acceptor.Level || !_state.SupportedLevels.Contains(level))
            return false;
        // Keep the level while a promise is pending, because the promise includes it.
        if (View is not null && View.Id != _acceptor.PromisedView) return false;
        _acceptor.RaiseLevel(level, effects);
        effects.Raise(new LevelAdopted(level));
        return true;
    }

    /// <summary>Records which peers are reachable. Always returns true, so that the view is reconsidered.</summary>
    private bool OnConnectivityChanged(ConnectivityChanged changed)
    {
        _state.UpdateConnectivity(changed.Connectivity);

        // Note the epoch of the view in each peer's last heartbeat, so that the next proposal uses a higher one.
        foreach (var peer in changed.Connectivity.Reachable - _state.Self)
            _acceptor.ObserveEpoch(ViewId.FromPacked(changed.Connectivity.Said[peer.Index].Beacon).Epoch);
        return true;
    }

    private void OnStarted(Instant now, Started started, Effects effects)
    {
        Invariant.That(View is null, View);
        _state.Incarnation = started.Incarnation;
        _state.SupportedLevels = started.Speaks;
        _acceptor.Restore(started, _state.Configuration.Properties.IsFounded);

        // A node with an empty store may have evidence that its cluster exists. It must then tell its peers not to
        // found another cluster, which needs the protocol level Identity. Raising the level is safe, because the
        // evidence also shows that the cluster already has that level.
        if (_acceptor is { MustNotFoundCluster: true, Level: < FeatureLevel.Identity }
            && started.Speaks.Contains(FeatureLevel.Identity))
        {
            _acceptor.RaiseLevel(FeatureLevel.Identity, effects);
            effects.Raise(new LevelAdopted(FeatureLevel.Identity));
        }

        _state.Pair.Restore(started, _state.Configuration);
        _state.Electorates.Restore(started);
        effects.After(_state.Timing.Heartbeat + _state.Timing.Join, ListenDue.Instance);
        _restartWindow.OnStarted(now, _state.Configuration, effects);
    }

    /// <summary>
    /// Compares the group that this node should be in with its view, and proposes or awaits a new view if one is
    /// needed.
    /// </summary>
    private void ReconsiderView(Instant now, Effects effects)
    {
        if (_state.IsListeningOrDeparted) return;

        // Drop what has timed out, and compute the group from the remaining contacts.
        _state.Complaints.CheckTimeouts(now, effects);
        if (_agreement.MustProposeAgain(now)) _agreement.WithdrawProposal(effects);
        Refuse(_agreement.FindOverdueNodes(now), now, effects);
        var group = _state.ComputeGroup(now, effects, out var isOutsideBestGroup);
        _state.PublishBeacon(_acceptor.Level, effects);

        // If this node has a proposal under way, keep waiting for its acceptances or withdraw it.
        if (_agreement.Proposal is { } proposal)
        {
            // A proposal cannot complete if one of its nodes is gone or has restarted. An extra node joins the next
            // view.
            var canComplete = group.Contains(proposal.Propose.Members) && _state.IsProposalCurrent(proposal.Propose);
            if (canComplete && _state.Contacts.ChooseLeader(group) == _state.Self) return;
            _agreement.WithdrawProposal(effects);
        }

        // If this node has accepted another node's proposal, keep waiting for that view or give it up.
        if (Phase == MembershipPhase.Promised)
        {
            if (ShouldWaitForFounder(group, isOutsideBestGroup)) return;
            _state.Phase = MembershipPhase.Stable;
        }

        // During a rolling restart, do not form a view that lacks quorum.
        var shouldFormView =
            IsNewViewNeeded(group) && (!_restartWindow.IsUnderWay(now) || _state.Contacts.HasOutrightQuorum(group));
        if (!shouldFormView)
        {
            _leaderWait = null;
            _gracePeriod.Reset();
        }
        else if (_gracePeriod.CheckExpired(now, group, isOutsideBestGroup, effects))
        {
            ProposeOrAwaitLeader(now, group, effects);
        }
    }

    private void ProposeOrAwaitLeader(Instant now, NodeSet group, Effects effects)
    {
        var leader = _state.Contacts.ChooseLeader(group);
        if (leader != _state.Self) AwaitLeader(leader, group, now, effects);
        else if (_agreement.MayProposeAt(now) && !ShouldWaitForBrokenLink(group))
            _agreement.BeginProposal(group & ReachableNodes, effects);
    }

    /// <summary>
    /// Whether the view that this node has promised can still be expected from its founder.
    /// <paramref name="isOutsideBestGroup"/> is true if better connected nodes form a group without this node.
    /// </summary>
    private bool ShouldWaitForFounder(NodeSet group, bool isOutsideBestGroup)
    {
        var founder = _acceptor.Founder;
        var isViewExpected = _agreement.CanInstall && (ReachableNodes - _state.Refusals.RefusedNodes).Contains(founder);

        // Do not wait for a founder that is outside the group and whose links lose large packets, because its view
        // would not arrive (scenario a-node-that-loses-large-packets-stays-out-after-a-reboot).
        var isFounderLossy = !isOutsideBestGroup && !group.Contains(founder) && LosesLargePackets(founder, group);
        if (!isViewExpected || isFounderLossy) return false;

        // A founder that has restarted has forgotten its proposal.
        return _state.IncarnationOf(founder) == _acceptor.FounderIncarnation;
    }

    /// <summary>Whether the node's links to most nodes of the group lose large packets.</summary>
    private bool LosesLargePackets(NodeId node, NodeSet group) =>
        _state.Connectivity is { } connectivity && connectivity.NarrowAmong(group + node).Contains(node);

    private NodeSet ReachableNodes => (_state.Connectivity?.Reachable ?? NodeSet.Empty) + _state.Self;

    /// <summary>
    /// Whether to delay a proposal because part of the group is behind a broken link that may heal. The proposal waits
    /// if no member is lost, so that it would only admit new nodes. It also waits if quorum needs the votes of the
    /// unreachable nodes (scenario a-slow-disk-is-kept-when-two-members-are-lost).
    /// </summary>
    private bool ShouldWaitForBrokenLink(NodeSet group)
    {
        if (ReachableNodes.Contains(group)) return false;
        if (!_state.Contacts.HasLostMember) return true;
        return _state.Contacts.HasOutrightQuorum(group) && !_state.Contacts.HasOutrightQuorum(group & ReachableNodes);
    }

    private bool IsNewViewNeeded(NodeSet group) =>
        !_state.MatchesView(group) || _state.NeedsViewRenewal || _state.HasMemberWithOlderBeacon()
            || IsCoordinatorChangeNeeded;

    /// <summary>
    /// Whether an unfit coordinator should hand over, by becoming the youngest member of the next view. This requires a
    /// fit successor, or each view would call for another (scenario a-slow-disk-without-a-successor-keeps-its-view).
    /// </summary>
    private bool IsCoordinatorChangeNeeded
    {
        get
        {
            if (View is not { } view) return false;
            var unfit = _state.Contacts.UnfitToLead;
            var hasFitMember = !unfit.Contains(view.Nodes);
            return unfit.Contains(view.Coordinator) && hasFitMember;
        }
    }

    /// <summary>
    /// Waits for the leader's proposal. A leader that does not propose in time is refused, and the next oldest member
    /// leads.
    /// </summary>
    private void AwaitLeader(NodeId leader, NodeSet group, Instant now, Effects effects)
    {
        Invariant.That(leader != _state.Self && group.Contains(leader), leader, _state.Self, group);

        // Wait longer, by the grace period of a broken link (Timing.Patience), in two cases:
        // - The agreement is not urgent. The leader may first wait for a broken link, and then spend its whole timeout
        //   on a proposal that fails (scenario a-leader-that-waits-for-a-stalled-disk-is-not-refused).
        // - Part of the group is behind a broken link. The leader may be waiting for a member that this node has lost.
        var timeout = _state.GetAgreementTimeout(group);
        var isUrgent = timeout <= _state.Timing.Consensus; // A view that is not urgent gets a multiple of Consensus.
        var reachesWholeGroup = ReachableNodes.Contains(group);
        if (!isUrgent || !reachesWholeGroup) timeout += _state.Timing.Patience;

        // Start the wait, or restart it for a new leader. Also restart it if the timeout has shrunk: the view has only
        // now become urgent, and the leader may have had no reason to propose before.
        if (_leaderWait is not { } wait || wait.Leader != leader || timeout < wait.Deadline)
        {
            _leaderWait = (leader, now, timeout);
            effects.After(timeout, LookDue.Instance);
        }
        else if (now - wait.Since >= timeout)
        {
            // The leader has not proposed in time. Refuse it, so that another member leads.
            _leaderWait = null;
            Refuse(NodeSet.Of(leader), now, effects);
            ReconsiderView(now, effects);
        }
        else if (now - wait.Since >= wait.Deadline)
        {
            // The timer has fired, but the timeout has grown since it was set. Set another for the remainder.
            _leaderWait = wait with { Deadline = timeout };
            effects.After(wait.Since + timeout - now, LookDue.Instance);
        }
    }

    private void Refuse(NodeSet nodes, Instant now, Effects effects)
    {
        Invariant.That(!nodes.Contains(_state.Self), nodes, _state.Self);
        foreach (var node in nodes) _state.Refusals.Refuse(node, now, effects);
    }
}
