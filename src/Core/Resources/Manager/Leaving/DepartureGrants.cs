using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Decides on the coordinator when each leaving member may go. Its state lasts for one view. A member whose vote is
/// needed for quorum waits for the other leaving members. Otherwise they would lose quorum while they are still
/// stopping their resources: the resources would stop in the wrong order, and watchdogs would reset the nodes
/// (scenario <c>a-shutdown-of-all-nodes-lets-a-slow-stop-end</c>).
/// </summary>
/// <remarks>
/// A leaving member is "drained" once it runs nothing. A member that leaves its resources running is first "detaching",
/// and is "detached" once it is ready to exit. A drained or detached member passes through three stages:
/// <list type="number">
/// <item>Detected: <see cref="Advance"/> finds it drained or detached, and sets a timer for one token timeout.</item>
/// <item>Ready: that timer has fired.</item>
/// <item>Granted: <see cref="MustWait"/> finds nothing left to wait for, and the permission to go is sent.</item>
/// </list>
/// </remarks>
internal sealed class DepartureGrants(
    ManagerView view, MemberReports reports, PendingActionTracker actions, LockedNodeEvictor lockedNodeEvictor)
{
    /// <summary>
    /// How long to wait for a member that makes no progress. Its clients may delay its leave by 30 s.
    /// </summary>
    private static readonly TimeSpan StuckTimeout = TimeSpan.FromSeconds(40);

    // If a leaving member has the vote that breaks a tie, hands that vote to the members that stay.
    private VoteHandover _handover = new(view);

    // The progress of the leaving members that run nothing, and of those that leave resources running.
    private LeaveProgress _drained;
    private LeaveProgress _detached;

    // The members that were sent a QuorumEnding, and so will leave too.
    private NodeSet _warnedOfQuorumEnd;

    // Whether the timer for StuckTimeout has been set in this view.
    private bool _isStuckTimerSet;

    // Whether StuckTimeout has expired in this view.
    private bool _hasStuckTimeoutExpired;

    /// <summary>The helper that makes a member leave if an operator has locked it out of the cluster.</summary>
    public LockedNodeEvictor LockedNodeEvictor => lockedNodeEvictor;

    /// <summary>Tracks the members that leave only because the quorum ends, and that restart at once.</summary>
    public ReturningNodeTracker Returning { get; } = new(view);

    /// <summary>
    /// Called before granting a leave that ends the quorum. It returns false while the site's tickets are being
    /// released; <see cref="SiteClosed"/> then follows, and the grant is tried again.
    /// </summary>
    public Func<Effects, bool> MayEndQuorum { get; set; } = _ => true;

    /// <summary>The members whose progress currently delays the leave of another member.</summary>
    public NodeSet AwaitedNodes { get; private set; }

    /// <summary>The members at the ready stage. A detached one counts only while it still reports that state.</summary>
    private NodeSet ReadyToGo => _drained.Ready | (_detached.Ready & reports.Detached);

    /// <summary>Clears the state. A new view starts from its members' reports.</summary>
    public void Reset()
    {
        _drained = default;
        _detached = default;
        _warnedOfQuorumEnd = NodeSet.Empty;
        AwaitedNodes = NodeSet.Empty;
        _isStuckTimerSet = false;
        _hasStuckTimeoutExpired = false;
        _handover = new VoteHandover(view);
        lockedNodeEvictor.Reset();
    }

    /// <summary>
    /// Asks the drained locked members to leave, reports each drained leaving member to fencing, and grants the leaves
    /// that are due.
    /// </summary>
    public void Advance(Effects effects)
    {
        if (view.Current is null || !reports.AreComplete) return;
        Invariant.That(view.IsCoordinator);
        foreach (var node in lockedNodeEvictor.PendingNodes)
            if (IsDrained(node))
                lockedNodeEvictor.OnDrained(node, effects);
        var drainCandidates = reports.Leaving - reports.Detaching - _drained.Detected;
        foreach (var node in drainCandidates)
        {
            if (!IsDrained(node)) continue;
            _drained.Detected += node;
            // NodeDeparted informs fencing. DepartureKnown is the timer after which the node is ready.
            effects.Raise(new NodeDeparted(node));
            effects.After(view.Configuration.Timing.Token, new DepartureKnown(view.Id, node));
        }

        var newlyDetached = reports.Detached - _detached.Detected - _drained.Detected;
        foreach (var node in newlyDetached)
        {
            _detached.Detected += node;
            effects.After(view.Configuration.Timing.Token, new DetachDue(view.Id, node));
        }

        Invariant.That(reports.Leaving.Contains(_drained.Detected));
        GrantDueLeaves(effects);
    }

    /// <summary>
    /// Handles a timer of this class, or <see cref="SiteClosed"/>. Events of other views are ignored.
    /// </summary>
    public void OnTimer(Event timer, Effects effects)
    {
        switch (timer)
        {
            case DepartureKnown known when known.View == view.Id:
                _drained.Ready += known.Node;
                break;
            case DetachDue due when due.View == view.Id:
                _detached.Ready += due.Node;
                break;
            case DeparturesOverdue overdue when overdue.View == view.Id:
                _hasStuckTimeoutExpired = true;
                break;
            case SiteClosed closed when closed.View == view.Id:
                break; // The release of the tickets no longer holds up the last leave.
            default:
                return;
        }

        // IsHead: this node is the view's oldest member, which it stays even without quorum.
        Invariant.That(view.IsHead && _drained.Detected.Contains(_drained.Ready));
        GrantDueLeaves(effects);
    }

    public void OnHandoverEvent(Event @event, Effects effects)
    {
        if (_handover.TryEndWait(@event)) GrantDueLeaves(effects);
    }

    private void GrantDueLeaves(Effects effects)
    {
        AwaitedNodes = NodeSet.Empty;
        foreach (var node in ReadyToGo)
        {
            var isDrained = _drained.Ready.Contains(node);
            ref var progress = ref isDrained ? ref _drained : ref _detached;
            if (progress.Granted.Contains(node) || MustWait(node, effects)) continue;
            progress.Granted += node;
            effects.Send(node, isDrained ? new DepartGranted(view.Id) : new DetachGranted(view.Id));
        }
    }

    /// <summary>
    /// Whether a node that is ready to go must still wait. As a side effect it starts what the node waits for: the
    /// handover of votes, the warnings that the quorum is ending, or the release of the tickets.
    /// </summary>
    private bool MustWait(NodeId node, Effects effects)
    {
        // The other members that have no permission to go yet.
        var remaining = view.Members - _drained.Granted - _detached.Granted - node;
        if (MustWaitForReturn(node, remaining, effects) is { } mustWait) return mustWait;

        // No drained member counts as staying, so that all drained members go together. Otherwise the first to go could
        // restart and be back before the last has gone. The restarted members would then lose quorum, and have to leave
        // again before their watchdogs reset them (scenario a-restart-of-most-watchdog-nodes-ends).
        var staying = (remaining - _drained.Detected) & view.Configuration.MemberNodes;
        var voteRecipients = staying - reports.Leaving - _warnedOfQuorumEnd;
        if (_handover.MustDelayLeave(staying, voteRecipients, effects)) return true;
        var endsQuorum =
            view.LastQuorumDecision is { Quorate: true }
                && !view.QuorumForecast.WouldHaveQuorum(view.Configuration, staying);
        if (!endsQuorum)
        {
            // Wait only for the nodes that are detaching, because they need a majority to store their detach. In a
            // two-node cluster, one node alone has quorum but is no majority.
            return TryWaitFor(reports.Detaching & remaining, effects);
        }

        // Keep the quorum until every member that leaves, or must leave with the quorum, is ready to go too.
        WarnOfQuorumEnd(remaining - reports.Leaving - _warnedOfQuorumEnd, effects);
        var notYetReady = ((reports.Leaving | _warnedOfQuorumEnd) & remaining) - ReadyToGo;
        if (notYetReady.IsEmpty) return !MayEndQuorum(effects);
        return TryWaitFor(notYetReady, effects);
    }

    /// <summary>
    /// Whether the node must wait for the returning members: those that restart after a <c>QuorumEnding</c> warning.
    /// Suppose that a new member has joined since the warning, and has quorum together with the returning members. If
    /// everyone left at once, the new member would lose the quorum and have to leave too. So the returning members go
    /// first, while the members that leave for longer still provide their votes
    /// (scenario <c>a-returning-node-ends-the-need-to-leave-with-the-quorum</c>).
    /// </summary>
    /// <returns>
    /// True if the node must wait, and false if it may go at once. Null leaves the decision to the caller's other
    /// rules: this ordering is not needed, would not preserve the quorum, or has no node left to wait for.
    /// </returns>
    private bool? MustWaitForReturn(NodeId node, NodeSet remaining, Effects effects)
    {
        var returning = Returning.Nodes;
        var staying =
            (view.Members & view.Configuration.MemberNodes) - reports.Leaving - _warnedOfQuorumEnd - returning;
        if (returning.IsEmpty || staying.IsEmpty) return null;
        var quorumDependsOnReturn = !HasQuorum(staying) && HasQuorum(staying | returning);
        if (!quorumDependsOnReturn) return null;
        var isReturning = returning.Contains(node);
        // A returning node goes at once if the others keep the quorum.
        if (isReturning && HasQuorum(remaining & view.Configuration.MemberNodes)) return false;
        // Otherwise a returning node waits until the returning nodes that have already gone are back. A node that does
        // not return waits for all returning nodes.
        var awaited = isReturning ? returning - remaining - node : returning;
        return TryWaitFor(awaited, effects) ? true : null;

        bool HasQuorum(NodeSet nodes) => view.QuorumForecast.WouldHaveQuorum(view.Configuration, nodes);
    }

    /// <summary>
    /// Records that the nodes are awaited, and starts the timeout. Returns false if there are none, or they are stuck.
    /// </summary>
    private bool TryWaitFor(NodeSet awaited, Effects effects)
    {
        if (awaited.IsEmpty || (_hasStuckTimeoutExpired && !IsProgressing(awaited))) return false;
        if (!_isStuckTimerSet) effects.After(StuckTimeout, new DeparturesOverdue(view.Id));
        _isStuckTimerSet = true;
        AwaitedNodes |= awaited;
        return true;
    }

    /// <summary>
    /// Warns the staying nodes with a watchdog that the quorum is ending, because without quorum their watchdogs would
    /// reset them. A node with a poison pill needs no warning, because reading its disk feeds its watchdog.
    /// </summary>
    private void WarnOfQuorumEnd(NodeSet staying, Effects effects)
    {
        if (view.Current is not { Level: >= FeatureLevel.Detaching }) return;
        foreach (var node in staying)
        {
            if (view.Configuration.FindWatchdog(node) is not { IsPoisonPill: false }) continue;
            _warnedOfQuorumEnd += node;
            effects.Send(node, new QuorumEnding(view.Id));
        }
    }

    /// <summary>
    /// Whether the wait for the nodes should continue: one of them is already drained or detached, or an action is in
    /// progress. An action on any node counts, because a stop on one node may wait for an action on another. Every
    /// action has a timeout, so the wait still ends.
    /// </summary>
    private bool IsProgressing(NodeSet nodes)
    {
        if (actions.Count > 0 || nodes.Overlaps(_drained.Detected | reports.Detached)) return true;
        for (var i = 0; i < view.Configuration.Resources.Count; i++)
            if (!reports.Table.ChangingOn(i).IsEmpty)
                return true;
        return false;
    }

    /// <summary>Whether the node runs nothing: no resource, no pending action, and no deleted resource.</summary>
    private bool IsDrained(NodeId node)
    {
        Invariant.That(reports.Reported.Contains(node));
        for (var i = 0; i < view.Configuration.Resources.Count; i++)
            if (!reports.Table.In(i, ResourceState.Stopped).Contains(node) || actions.HasPendingAction(i, node))
                return false;
        return !reports.Orphans.HasAnyOn(node);
    }

    /// <summary>The leaving nodes that have reached each stage.</summary>
    /// <param name="Detected">The coordinator has found them drained or detached.</param>
    /// <param name="Ready">
    /// One token timeout has passed since they were detected. By then, other nodes that were told to stop at the same
    /// time have reported that they leave too.
    /// </param>
    /// <param name="Granted">They have been sent the permission to go.</param>
    private record struct LeaveProgress(NodeSet Detected, NodeSet Ready, NodeSet Granted);
}

/// <summary>Sent by the coordinator to a node that has announced its detach: no other node needs it any more.</summary>
[Wire(7, 55), Since(FeatureLevel.Detaching)]
internal sealed partial record DetachGranted(ViewId View) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// Sent by the coordinator to a node whose watchdog would reset it once the leaving members are gone. The node leaves
/// with them, and waits for quorum in a new incarnation, whose watchdog does not run until then.
/// </summary>
[Wire(7, 56), Since(FeatureLevel.Detaching)]
internal sealed partial record QuorumEnding(ViewId View) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>The timer that fires one token after the coordinator has found the node detached.</summary>
internal sealed record DetachDue(ViewId View, NodeId Node) : Alarm;

/// <summary>The timer after which leaving members stop waiting for members that make no progress.</summary>
internal sealed record DeparturesOverdue(ViewId View) : Alarm;
