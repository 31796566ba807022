using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Decides on the coordinator when each leaving member may go. Its state lasts for one view. A member whose vote is
/// needed for quorum waits for the other leaving members, because without quorum their resources would stop in no
/// order, and a watchdog would reset them meanwhile (scenario <c>a-shutdown-of-all-nodes-lets-a-slow-stop-end</c>).
/// </summary>
internal sealed class DepartureGrants(
    ManagerView view, MemberReports reports, PendingActionTracker actions, LockedNodeEvictor locked)
{
    /// <summary>
    /// How long to wait for a member that makes no progress. Its clients may delay its leave by 30 s.
    /// </summary>
    private static readonly TimeSpan StuckTimeout = TimeSpan.FromSeconds(40);

    private VoteHandover _handover = new(view);

    // The progress of the leaving members that run nothing, and of those that leave resources running.
    private LeaveProgress _drained;
    private LeaveProgress _detached;

    // The members that were sent a QuorumEnding, and so will leave too.
    private NodeSet _warned;
    private bool _isTimerSet;

    // Whether StuckTimeout has expired in this view.
    private bool _isOverdue;

    public LockedNodeEvictor Locked => locked;

    public ReturningNodeTracker Returning { get; } = new(view);

    /// <summary>
    /// Called before granting a leave that ends the quorum. If it returns false, <see cref="SiteClosed"/> follows.
    /// </summary>
    public Func<Effects, bool> MayEndQuorum { get; set; } = _ => true;

    /// <summary>The members that the nodes ready to go are waiting for.</summary>
    public NodeSet AwaitedNodes { get; private set; }

    private NodeSet ReadyToGo => _drained.Ready | (_detached.Ready & reports.Detached);

    /// <summary>Clears the state. A new view starts from its members' reports.</summary>
    public void Reset()
    {
        _drained = default;
        _detached = default;
        _warned = NodeSet.Empty;
        AwaitedNodes = NodeSet.Empty;
        _isTimerSet = false;
        _isOverdue = false;
        _handover = new VoteHandover(view);
        locked.Reset();
    }

    /// <summary>
    /// Asks the drained locked members to leave, reports each drained leaving member to fencing, and grants the leaves
    /// that are due.
    /// </summary>
    public void Advance(Effects effects)
    {
        if (view.Current is null || !reports.AreComplete) return;
        Invariant.That(view.IsCoordinator);
        foreach (var node in locked.PendingNodes)
            if (IsDrained(node))
                locked.OnDrained(node, effects);
        foreach (var node in reports.Leaving - reports.Detaching - _drained.Detected)
        {
            if (!IsDrained(node)) continue;
            _drained.Detected += node;
            effects.Raise(new NodeDeparted(node));
            effects.After(view.Configuration.Timing.Token, new DepartureKnown(view.Id, node));
        }

        foreach (var node in reports.Detached - _detached.Detected - _drained.Detected)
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
        if (timer is DepartureKnown known && known.View == view.Id) _drained.Ready += known.Node;
        else if (timer is DetachDue due && due.View == view.Id) _detached.Ready += due.Node;
        else if (timer is DeparturesOverdue overdue && overdue.View == view.Id) _isOverdue = true;
        else if (timer is not SiteClosed closed || closed.View != view.Id) return;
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
        var remaining = view.Members - _drained.Granted - _detached.Granted - node;
        // Wait for detaching nodes: they need a majority, which the last node of a pair is not.
        var awaited = reports.Detaching & remaining;
        if (MustWaitForReturn(node, remaining, effects) is { } mustWait) return mustWait;

        // Drained members go together. Otherwise the first ones could be back before the last have gone, and would have
        // to leave again for their watchdogs (scenario a-restart-of-most-watchdog-nodes-ends).
        var staying = (remaining - _drained.Detected) & view.Configuration.MemberNodes;
        var voteHeirs = staying - reports.Leaving - _warned;
        if (_handover.MustDelayLeave(staying, voteHeirs, effects)) return true;
        if (view.LastQuorumDecision is { Quorate: true } && !view.Quorum.WouldHaveQuorum(view.Configuration, staying))
        {
            WarnOfQuorumEnd(remaining - reports.Leaving - _warned, effects);
            awaited = ((reports.Leaving | _warned) & remaining) - ReadyToGo;
            if (awaited.IsEmpty) return !MayEndQuorum(effects);
        }

        return TryWaitFor(awaited, effects);
    }

    /// <summary>
    /// Whether the node must wait for the members that restart after a <c>QuorumEnding</c> warning. A member that has
    /// joined since the warning has quorum together with the restarting members. If everyone left at once, it would
    /// lose the quorum and have to leave too. So the restarting members go first, while the members that leave for
    /// longer still provide their votes (scenario <c>a-returning-node-ends-the-need-to-leave-with-the-quorum</c>).
    /// </summary>
    /// <returns>Null if this ordering is not needed, or would not preserve the quorum.</returns>
    private bool? MustWaitForReturn(NodeId node, NodeSet remaining, Effects effects)
    {
        var returning = Returning.Nodes;
        var staying = (view.Members & view.Configuration.MemberNodes) - reports.Leaving - _warned - returning;
        if (returning.IsEmpty || staying.IsEmpty) return null;
        var quorumDependsOnReturn = !HasQuorum(staying) && HasQuorum(staying | returning);
        if (!quorumDependsOnReturn) return null;
        // A returning node goes at once if the others keep the quorum. Otherwise it waits for those that have gone.
        if (returning.Contains(node) && HasQuorum(remaining & view.Configuration.MemberNodes)) return false;
        var awaited = returning.Contains(node) ? returning - remaining - node : returning;
        return TryWaitFor(awaited, effects) ? true : null;

        bool HasQuorum(NodeSet nodes) => view.Quorum.WouldHaveQuorum(view.Configuration, nodes);
    }

    /// <summary>
    /// Records that the nodes are awaited, and starts the timeout. Returns false if there are none, or they are stuck.
    /// </summary>
    private bool TryWaitFor(NodeSet awaited, Effects effects)
    {
        if (awaited.IsEmpty || (_isOverdue && !IsProgressing(awaited))) return false;
        if (!_isTimerSet) effects.After(StuckTimeout, new DeparturesOverdue(view.Id));
        _isTimerSet = true;
        AwaitedNodes |= awaited;
        return true;
    }

    /// <summary>
    /// Warns the staying nodes with a watchdog that the quorum is ending. A node with a poison pill needs no warning,
    /// because reading its disk feeds its watchdog.
    /// </summary>
    private void WarnOfQuorumEnd(NodeSet staying, Effects effects)
    {
        if (view.Current is not { Level: >= FeatureLevel.Detaching }) return;
        foreach (var node in staying)
        {
            if (view.Configuration.FindWatchdog(node) is not { IsPoisonPill: false }) continue;
            _warned += node;
            effects.Send(node, new QuorumEnding(view.Id));
        }
    }

    /// <summary>
    /// Whether the wait should continue because something is in progress. Any action counts, since a stop on one node
    /// may wait for an action on another, and each has a timeout.
    /// </summary>
    private bool IsProgressing(NodeSet nodes)
    {
        if (actions.Count > 0 || nodes.Overlaps(_drained.Detected | reports.Detached)) return true;
        for (var i = 0; i < view.Configuration.Resources.Count; i++)
            if (!reports.Table.ChangingOn(i).IsEmpty)
                return true;
        return false;
    }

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
    /// One token has passed since they were found, so nodes that were stopped at the same time have reported that.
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
