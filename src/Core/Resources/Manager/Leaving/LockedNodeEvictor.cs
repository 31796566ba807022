using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// On the coordinator, asks each locked member to leave once it runs nothing (paper 4.2.3). An operator locks a node to
/// keep it out of the cluster. But a locked member stays, as in standby, while the others need its vote: without quorum
/// no operator could unlock it.
/// </summary>
/// <remarks>
/// A locked node that starts is allowed to join, and is then asked to leave again. A node that was kept out could not
/// distinguish a lock from a partition, and the members could not learn what it runs.
/// </remarks>
internal sealed class LockedNodeEvictor(ManagerView view, OperatorDecisions decisions, MemberReports reports)
{
    // The members that were asked to leave in this view.
    private NodeSet _askedToLeave;

    // The members that have answered the roll call; null while none is open.
    private NodeSet? _rollCallReplies;
    private ulong _rollCallNumber;

    /// <summary>Whether a member was asked to leave in this view, or a roll call is open.</summary>
    public bool IsInProgress => !_askedToLeave.IsEmpty || _rollCallReplies is not null;

    /// <summary>The locked members that have yet to be asked to leave. Nodes in maintenance are not asked.</summary>
    public NodeSet PendingNodes => view.Configuration.Properties.MaintenanceMode
        ? NodeSet.Empty
        : (decisions.State.Locked & view.Members) - decisions.State.Maintenance - _askedToLeave;

    public void Reset()
    {
        _askedToLeave = NodeSet.Empty;
        _rollCallReplies = null;
    }

    /// <summary>
    /// Asks a locked member that runs nothing to leave, if the other members keep their quorum. The view may still list
    /// a member that has just died. So the first call of this method starts a roll call, which asks the other members
    /// whether they stay, and later calls evaluate the replies
    /// (scenario <c>a-lock-does-not-count-on-a-member-that-has-just-died</c>).
    /// </summary>
    public void OnDrained(NodeId node, Effects effects)
    {
        Invariant.That(reports.AreComplete && PendingNodes.Contains(node));
        var remainingMembers = (view.Members & view.Configuration.MemberNodes) - reports.Leaving - _askedToLeave - node;
        if (!view.QuorumForecast.WouldHaveQuorum(view.Configuration, remainingMembers)) return;

        // A leave cannot be undone, so the lock must be committed first
        // (scenario a-locked-node-leaves-only-when-it-runs-nothing).
        if (!decisions.TryEnsureCommitted(effects)) return;

        if (_rollCallReplies is not { } replied)
        {
            _rollCallReplies = NodeSet.Empty;
            _rollCallNumber++;
            effects.Send(remainingMembers, new RollCall(view.Id, _rollCallNumber));
            effects.After(view.Configuration.Timing.Consensus, new RollCallOver(_rollCallNumber));
        }
        else if (view.QuorumForecast.WouldHaveQuorum(view.Configuration, remainingMembers & replied))
        {
            _askedToLeave += node;
            _rollCallReplies = null;
            effects.Send(node, new LockedOut(view.Id));
        }
    }

    /// <summary>
    /// Handles a reply to the roll call, or its timeout. Returns true if the locked members must be checked again.
    /// </summary>
    public bool Step(in Input input)
    {
        Invariant.That(input.Event is MemberStays or RollCallOver);
        var before = _rollCallReplies;
        if (input.Event is RollCallOver over && over.Number == _rollCallNumber) _rollCallReplies = null;
        var isReplyToLatestRollCall = input.Event is MemberStays stays && stays.Number == _rollCallNumber
            && view.IsReportToThisHead(input.From, stays.View);
        // If the roll call has already ended, the set is null, and adding to it leaves it null.
        if (isReplyToLatestRollCall) _rollCallReplies += input.From;
        return _rollCallReplies != before;
    }
}

/// <summary>Sent by the coordinator to the members whose votes it would need after a locked member has left.</summary>
[Wire(7, 23), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record RollCall(ViewId View, ulong Number) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>The answer to a roll call: the sender is in contact with all members and has no command to leave.</summary>
[Wire(7, 24), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record MemberStays(ViewId View, ulong Number) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>The timeout of the roll call with this number, after which its answers are too old to count.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RollCallOver(ulong Number) : Alarm;

/// <summary>Sent by the coordinator to ask a locked member to leave.</summary>
[Wire(7, 22), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LockedOut(ViewId View) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>Reports, for the node's log, that this node begins to leave because it is locked.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record LockObeyed : Event;
