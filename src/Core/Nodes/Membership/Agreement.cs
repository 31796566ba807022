using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The protocol by which nodes agree on a view (paper 4.2.3). The proposer, also called the founder, sends
/// <c>Propose</c> with a new epoch. Each member persists a promise to join no older epoch, and replies with
/// <c>Accept</c>. When all have accepted, the founder sends <c>Install</c>. This class implements both roles. A handler
/// returns true if the node must reconsider which view it wants.
/// </summary>
internal sealed class Agreement(MembershipState state, Promise promise)
{
    // The members of the proposal that this node promised last, and all nodes that it names, including remote nodes.
    private NodeSet _promised;
    private NodeSet _named;
    private Instant _promisedAt;

    // The last moment at which no peer was known to have installed the promised view. It counts as late from then on.
    private Instant _viewDueFrom;

    // How long after its promise this node waits for the founder's Install.
    private TimeSpan _timeout;

    // The earliest time at which this node may propose again after a failed proposal.
    private Instant _proposeFrom;

    // How many of this node's proposals were rejected since it last installed a view.
    private int _rejections;

    // The last epoch whose acceptance this node's disk has delayed.
    private ulong _heldEpoch;

    /// <summary>The view that this node has proposed and not yet installed or given up.</summary>
    public Proposal? Proposal { get; private set; }

    /// <summary>
    /// Whether this node would install the promised view. False once any node of that view has been dismissed.
    /// </summary>
    public bool CanInstall => state.Admitted.Contains(_named);

    /// <inheritdoc cref="JoinersPromised"/>
    public NodeSet Joiners => state is { Phase: MembershipPhase.Promised, View: { } view }
        ? _named - view.Nodes - view.Remotes
        : NodeSet.Empty;

    public bool MayProposeAt(Instant now) => now >= _proposeFrom;

    /// <summary>
    /// Abandons this node's proposal, and notifies its members so that they do not wait for the view.
    /// </summary>
    public void GiveUp(Effects effects)
    {
        Invariant.That(Proposal is null || Proposal.Epoch == promise.Epoch, Proposal?.Epoch, promise.Epoch);
        if (Proposal is { } proposal)
            effects.Send(proposal.Propose.Members - state.Self, new Withdraw(proposal.Epoch));
        Proposal = null;
    }

    /// <summary>Proposes a view of these members in a new epoch, and accepts that proposal on this node.</summary>
    public void Begin(NodeSet members, Effects effects)
    {
        Invariant.That(members.Contains(state.Self), members, state.Self);
        Invariant.That(Proposal is null && !state.IsListeningOrDeparted, Proposal?.Epoch, state.Phase);
        var level = Math.Max(promise.HighestLevel, state.CommonLevel(members));
        var votes = level < FeatureLevel.VoteChanges ? 0 : state.Votes.For(members - state.Self, state.Connectivity);
        Proposal = new Proposal(new Propose(promise.NextEpoch, members, state.IncarnationsWith(members), level, votes));
        _promised = members;
        GivePromise(Proposal.Propose, state.Self, effects);
        state.Report(promise.Level, effects);
        SendAccept(NodeSet.Of(state.Self), effects);
        effects.Send(members - state.Self, Proposal.Propose);
        effects.After(state.Timing.Repetition, new RepeatDue(promise.Epoch));
    }

    /// <summary>
    /// Retransmits the proposal or the acceptance, which may have been lost. Any node that has installed the promised
    /// view can answer, not only its founder.
    /// </summary>
    public void OnRepeatDue(Instant now, RepeatDue due, Effects effects)
    {
        Invariant.That(due.Epoch <= promise.Epoch, due.Epoch, promise.Epoch);
        if (due.Epoch != promise.Epoch || state.View?.Id == promise.View || state.IsListeningOrDeparted) return;
        Invariant.That(state.Phase != MembershipPhase.Promised || Proposal is null, state.Phase, Proposal?.Epoch);
        var awaited = Proposal is null ? state.PeersIn(promise.View) : Proposal.Missing - state.Self;
        if (Proposal is not null)
        {
            effects.Send(awaited, Proposal.Propose);
        }
        else
        {
            var recipients = state.Phase == MembershipPhase.Promised ? awaited + promise.Founder : awaited;
            SendAccept(recipients, effects);
        }

        // The view is not late until some peer has it. Reporting a stall too early would be harmful, because it can get
        // a member fenced whose links lose large packets.
        if (awaited.IsEmpty) _viewDueFrom = now;
        else if (now - (Proposal?.AskedAt ?? _viewDueFrom) >= state.Timing.Heartbeat)
            effects.Raise(new DeliveryStalled(awaited));
            effects.Raise(new DeliveryStalled(awaited));
        effects.After(state.Timing.Repetition, due);
    }

    /// <summary>
    /// Returns whether an overdue proposal must be repeated without dropping anyone. That is so if only members with
    /// stalled disks have not answered, and the proposal only adds nodes that cannot replace their votes. Continuing
    /// without them would trade a view with quorum for one without
    /// (scenario a-first-start-beside-a-stalled-disk-keeps-quorum).
    /// </summary>
    public bool MustProposeAgain(Instant now)
    {
        if (Proposal is not { Propose.Members: var members } proposal) return false;
        if (state is not { View.Nodes: var present, IsSpent: false }) return false;
        var onlyAddsNodes = members != present && members.Contains(present);
        if (!onlyAddsNodes || now - proposal.AskedAt < state.Deadline(members)) return false;
        var onlySlowDisksAreMissing = (present & state.Contacts.SlowDisks).Contains(proposal.Missing);
        if (!onlySlowDisksAreMissing || !state.Contacts.WinsOutright(present)) return false;
        var voters = proposal.FindVoters();
        if (state.Electorates.Quorum is { } quorum) return quorum.Decide(voters).IsLost;
        return !state.Contacts.WinsOutright(voters);
    }

    /// <summary>
    /// Returns the nodes that are overdue in the current agreement: those that have not answered our proposal, or the
    /// founder whose view has not arrived.
    /// </summary>
    public NodeSet Overdue(Instant now)
    {
        if (Proposal is { } proposal)
        {
            Invariant.That(!proposal.Missing.IsEmpty, proposal.Epoch);
            var elapsed = now - proposal.AskedAt;
            if (elapsed >= state.Deadline(proposal.Propose.Members)) return proposal.Missing - state.Self;
            var members = state.View?.Nodes ?? NodeSet.Empty;
            var newcomers = proposal.Missing - members - state.Self;
            // A newcomer with a slow disk gets more time, unless another newcomer has accepted or appeared since, and
            // would be fenced while it waits (scenario a-newcomer-does-not-wait-for-another-with-a-stalled-disk).
            if (newcomers.Overlaps(state.Contacts.SlowDisks)
                && members.Contains((proposal.Propose.Members | state.Contacts.OwnGroup(out _)) - proposal.Missing))
                newcomers -= state.Contacts.SlowDisks;
            return elapsed >= state.Timing.Consensus ? newcomers : NodeSet.Empty;
        }

        if (state.Phase != MembershipPhase.Promised || promise.Founder == state.Self) return NodeSet.Empty;
        // Wait longer than the founder, which gives up first and proposes again. Its deadline grows when a lost member
        // is back (scenario a-proposer-that-waits-longer-is-not-refused).
        var timeout = state.Deadline(_promised) + state.Timing.Heartbeat;
        if (timeout > _timeout) _timeout = timeout;
        return now - _promisedAt >= _timeout ? NodeSet.Of(promise.Founder) : NodeSet.Empty;
    }

    /// <summary>Ignores or rejects another node's proposal, or persists a promise and accepts it.</summary>
    public void OnPropose(Instant now, NodeId from, Propose propose, Effects effects)
    {
        if (state.IsListeningOrDeparted) return;
        if (!propose.Members.Contains(state.Self) || !propose.Members.Contains(from)) return;
        if (!state.Configured.Contains(propose.Members) || !state.Speaks.Contains(propose.Level)) return;
        // One of the two nodes is about to apply a configuration change. The proposer will retry soon.
        if (!state.Votes.Knows(propose) || !state.Admitted.Contains(propose.Named())) return;
        Invariant.That(from != state.Self, from, state.Self);
        promise.Note(propose.Epoch);
        if (promise.IsFor(propose, from) && state.Phase == MembershipPhase.Promised)
        {
            SendAccept(NodeSet.Of(from), effects);
            return;
        }

        // Ignore the proposal if this node sees a better partition, because it would not stay for long.
        var group = state.Group(now, effects, out var isLeftOver);
        if (!group.Contains(from) && !isLeftOver) return;

        // The promised view may be on its way, and a node that it leaves out must not draw its members away.
        var hasJustPromised = state.Phase == MembershipPhase.Promised && now - _promisedAt < state.Timing.Heartbeat;
        if (hasJustPromised && !_promised.Contains(from) && state.Contacts.WinsOutright(_promised)) return;
        // Links drop messages between nodes that are not yet in contact, so wait. The proposer will retry soon.
        var newcomers = propose.Members - (state.View?.Nodes ?? NodeSet.Empty) - state.Self;
        if (state.Connectivity?.Reachable.Contains(newcomers) == false) return;
        if (propose.Epoch <= promise.Epoch)
        {
            effects.Send(from, new Reject(propose.Epoch, promise.Epoch));
            return;
        }

        // The proposer is responding after all. Refusing it would break up the view that this node is about to join.
        state.Refusals.End(from);
        Proposal = null;
        GivePromise(propose, from, effects);
        // Otherwise a retransmission of this proposal would be rejected.
        Invariant.That(promise.IsFor(propose, from), propose.Epoch, from, promise.Epoch, promise.Founder);
        state.Report(promise.Level, effects);
        state.Phase = MembershipPhase.Promised;
        _promised = propose.Members;
        _promisedAt = now;
        _viewDueFrom = now;
        _timeout = state.Deadline(propose.Members) + state.Timing.Heartbeat;
        SendAccept(NodeSet.Of(from), effects);
        effects.After(state.Timing.Repetition, new RepeatDue(promise.Epoch));
        effects.After(_timeout, LookDue.Instance);
    }

    /// <summary>
    /// Records a member's acceptance of this node's proposal, and completes the agreement once all have accepted.
    /// Returns true if the proposal had to be abandoned.
    /// </summary>
    public bool OnAccept(Instant now, NodeId from, Accept accept, Effects effects)
    {
        if (state.View is { } installed && installed.Id.Epoch == accept.Epoch
            && installed.IncarnationOf(from) == accept.Incarnation)
        {
            effects.Send(from, new Install(installed)); // The first Install was lost.
            return false;
        }

        if (Proposal is not { } proposal || accept.Epoch != proposal.Epoch)
        {
            var isInstalling = state.Phase == MembershipPhase.Promised && accept.Epoch == promise.Epoch;
            if (!isInstalling) effects.Send(from, new Withdraw(accept.Epoch));
            return false;
        }

        if (!proposal.Missing.Contains(from)) return false;
        if (proposal.Propose.LifeOf(from) != accept.Incarnation)
        {
            GiveUp(effects); // The node has restarted since we proposed.
            return true;
        }

        // This answers an earlier incarnation of this node, which proposed the same epoch from another disk.
        if (accept.Level < proposal.Propose.Level) return false;
        if (accept.Level > proposal.Propose.Level)
        {
            // The node promised a higher level to a proposer that is gone. All members must promise the view's level.
            if (state.Speaks.Contains(accept.Level)) promise.NoteLevel(accept.Level);
            GiveUp(effects);
            return true;
        }

        if (accept.IsNew && state.Contacts.LearnOfNewDisk(from))
        {
            GiveUp(effects);
            return true;
        }

        proposal.Add(from, accept);
        if (from == state.Self)
        {
            // Our own Accept waited for our disk, as the proposal did. Start the timeouts only now that it is sent.
            Invariant.That(now < proposal.AskedAt, now, proposal.AskedAt); // The timeouts start only once.
            proposal.AskedAt = now;
            effects.After(state.Timing.Consensus, LookDue.Instance);
            effects.After(state.Deadline(proposal.Propose.Members), LookDue.Instance);
        }

        if (!proposal.Missing.IsEmpty) return false;
        var isComplete = TryComplete(now, proposal, effects);
        return !isComplete;
    }

    /// <summary>
    /// Resends an acceptance that this node's slow disk has delayed, which also delayed the view for all others.
    /// <paramref name="to"/> has the founder and each other node that has installed the promised view. The layers above
    /// are notified, because a delay for which they blame a node outside the view may be this disk's fault.
    /// </summary>
    public void OnAcceptHeld(Accept accept, NodeSet to, Effects effects)
    {
        Invariant.That(accept.Epoch <= promise.Epoch, accept.Epoch, promise.Epoch);
        if (accept.Epoch != promise.Epoch || accept.Epoch == _heldEpoch) return; // Handle only one per epoch.
        _heldEpoch = accept.Epoch;
        if (state.Phase == MembershipPhase.Promised || Proposal is not null) effects.Send(to, OwnAccept());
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
        promise.Note(reject.Promised);
        GiveUp(effects);
        var isFirstRejection = _rejections == 0;
        _rejections++;
        if (isFirstRejection) return true;
        _proposeFrom = now + state.Timing.Heartbeat;
        effects.After(state.Timing.Heartbeat, LookDue.Instance);
        return false;
    }

    public bool OnWithdraw(NodeId from, Withdraw withdraw)
    {
        if (state.Phase != MembershipPhase.Promised || withdraw.Epoch != promise.Epoch || from != promise.Founder)
            return false;
        Invariant.That(Proposal is null, Proposal?.Epoch);
        state.Phase = MembershipPhase.Stable;
        return true;
    }

    /// <summary>Whether a view has the id of the promised view but differs from what was proposed.</summary>
    public bool Contradicts(View view)
    {
        var isPendingView = view.Id == promise.View && view.Id != state.View?.Id;
        if (!isPendingView || view.IncarnationOf(state.Self) != state.Incarnation) return false;
        var proposedRemotes = _named - _promised;
        return view.Nodes != _promised || view.Level != promise.Level || !proposedRemotes.Contains(view.Remotes);
    }

    /// <summary>
    /// Installs a view if it results from the proposal that this node promised last. Any other view is late or not
    /// meant for this node.
    /// </summary>
    public bool OnInstall(View view, Effects effects)
    {
        if (state.IsListeningOrDeparted || view.Id == state.View?.Id) return false;
        if (view.Id != promise.View) return false;
        if (view.IncarnationOf(state.Self) != state.Incarnation) return false;
        if (!state.Configured.Contains(view.Nodes) || !state.Admitted.Contains(view.Remotes)) return false;
        state.Adopt(view);
        promise.Learn(view, state.Self, effects);
        state.Pair.OnInstalled(view, effects);
        ReportIncarnations(view.LastSeen, effects);
        Invariant.That(Proposal is null, Proposal?.Epoch);
        _rejections = 0;
        if (state.Votes.Install() is { } votes)
        {
            state.Contacts.CountBy(votes);
            effects.Raise(new VotesChanged(votes));
        }

        state.Report(promise.Level, effects);
        effects.Raise(new ViewInstalled(view));
        return true;
    }

    /// <summary>
    /// Sends <c>Install</c> once all have accepted. Returns false if the view must be proposed again. Only the answers
    /// show which nodes were never part of the cluster, so a view that could use a newer protocol level is proposed
    /// again (scenario a-new-cluster-that-lacks-a-node-gets-a-primary).
    /// </summary>
    private bool TryComplete(Instant now, Proposal proposal, Effects effects)
    {
        Invariant.That(
            proposal.Epoch == promise.Epoch && promise.Founder == state.Self,
            proposal.Epoch, promise.Epoch, promise.Founder, state.Self);
        var contacts = state.Contacts;

        // These members would be poor coordinators, so the view lists them as its youngest.
        var yielding = contacts.UnfitToLead | (contacts.WithOpenBreaks - state.Self) | state.Yielding;
        yielding |= state.Complaints.Yielding;
        var quorateView = state.Electorates.HasWon ? state.View : null;
        var view = proposal.ToView(state.Self, yielding, state.Electorates.Votes, quorateView);

        // Liveness rejects an incarnation below a remembered one, but we may only now have learned of the higher one.
        if (view.Members.Any(member => member.Incarnation < view.LastLifeOf(member.Node)))
        {
            promise.Learn(view.LastSeen);
            ReportIncarnations(view.LastSeen, effects);
            GiveUp(effects);
            _proposeFrom = now + state.Timing.Heartbeat;
            effects.After(state.Timing.Heartbeat, LookDue.Instance);
            return false;
        }

        var speaksNewerLevel = view.Level < state.Speaks.Newest;
        var level = speaksNewerLevel ? state.CommonLevel(view.Nodes, StrangersTo(view)) : view.Level;
        if (speaksNewerLevel && level > view.Level)
        {
            promise.NoteLevel(level);
            GiveUp(effects);
            return false;
        }

        // The level in force must be persisted, so that it survives each member's crash.
        Invariant.That(view.Level == promise.Level, view.Level, promise.Level);
        Proposal = null;
        state.Phase = MembershipPhase.Promised;
        // Send to this node too. A founder that is alone has sent nothing that waited for its promise to be durable, so
        // after a crash it could give the same id to another view.
        effects.Send(view.Nodes, new Install(view));
        return true;
    }

    private void ReportIncarnations(IReadOnlyList<ulong> lastSeen, Effects effects)
    {
        var hasNewerIncarnation = lastSeen.Index()
            .Any(each => each.Item > state.IncarnationOf(new NodeId((byte)each.Index)));
        if (hasNewerIncarnation) effects.Raise(new IncarnationsKnown(lastSeen));
    }

    /// <summary>
    /// Returns the nodes that were never part of the cluster: all nodes missing from a founding majority or, later,
    /// those that a majority has never seen.
    /// </summary>
    private NodeSet StrangersTo(View view)
    {
        var remembering = view.Nodes - view.Newcomers;
        var voters = remembering.IsEmpty ? view.Nodes : remembering;
        if (!state.Contacts.CanFound(voters)) return NodeSet.Empty;
        var absent = state.AllNodes - view.Nodes - view.Remotes;
        return absent.Where(node => remembering.IsEmpty || view.LastLifeOf(node) == 0);
    }

    private void GivePromise(Propose propose, NodeId founder, Effects effects)
    {
        _named = propose.Named();
        promise.Give(propose, founder, effects);
        var votes = state.Votes.Promise(propose);
        state.Pair.OnPromised(votes, promise.Level, effects);
        state.Electorates.OnPromised(promise.View, propose.Members, votes, promise.Level);
    }

    private void SendAccept(NodeSet to, Effects effects)
    {
        Invariant.That(promise.Epoch > 0 && state.Configured.Contains(to), promise.Epoch, state.Configured, to);
        if (!to.IsEmpty) effects.Send(to, OwnAccept(), state.Timing.Heartbeat);
    }

    private Accept OwnAccept()
    {
        var born = state.View?.BornOf(state.Self) ?? 0;
        Invariant.That(born <= promise.Epoch, born, promise.Epoch);
        return new Accept(
            promise.Epoch, state.Incarnation, born, state.Beacon, promise.LastSeen, promise.IsNew, promise.Level,
            promise.Before.Packed, state.Pair.Required, state.Electorates.Report, promise.Memory,
            promise.OnlyJoins && promise.Level >= FeatureLevel.Identity, state.Pair.LastPairView,
            state.Pair.EndedAfter);
    }
}
