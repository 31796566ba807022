using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>Announces that this node's state includes everything that was committed before <c>View</c>.</summary>
/// <param name="HaveJoinersCaughtUp">
/// Every member that has just joined the quorate partition has a current state too, and the commands that it submitted
/// while it was away have been applied on this node.
/// </param>
internal sealed record StateCurrent(ViewId View, bool HaveJoinersCaughtUp) : Event
{
    /// <summary>
    /// The returning members that have not caught up yet. Their node attributes may still be from an earlier boot.
    /// </summary>
    public NodeSet CatchingUp { get; init; }
}

/// <summary>Determines in each view when this node's copy of the replicated state is current.</summary>
/// <remarks>
/// A joiner is a member that has entered the quorate partition, after an absence or after a time without quorum. It
/// brings commands that could not be committed without quorum, such as the removal of the attributes of its last boot.
/// Once it is current it sends an empty command as a marker. A node's commands are applied in order, so any node that
/// has applied the marker has applied those commands too.
/// <para>
/// A log term is the packed id of a view, and a member's <c>Born</c> is the epoch of the view in which it joined. The
/// state is "current" once it includes everything that was committed before the view.
/// </para>
/// </remarks>
internal sealed class CatchUpTracker(NodeId self, ReplicatedLog log, StateMachine machine, PendingRequests requests)
{
    // The view and result of the last quorum decision. While a new view is handled, these are still the previous ones.
    private View? _view;
    private bool _isQuorate;

    // The members whose marker has not been applied here yet.
    private NodeSet _joiners;

    // The joiners that were absent from this node's view. Any other joiner was in the view, which only lacked quorum.
    private NodeSet _returnedJoiners;

    // By node index: the term in which the node last became a joiner. A marker from an earlier term does not count.
    private ulong[] _joinTerms = [];

    // The last event that was raised; null until the state has been current.
    private StateCurrent? _lastEvent;

    /// <summary>Whether the state has been current in some view of this incarnation.</summary>
    public bool WasCurrent => _lastEvent is not null;

    /// <summary>Updates the set of joiners for the view whose quorum has been decided.</summary>
    public void OnQuorumDecided(QuorumDecided decided)
    {
        var view = decided.View;
        view.Nodes.MakeRoomIn(ref _joinTerms);
        _joiners &= view.Nodes;
        _returnedJoiners &= _joiners;
        if (view.Id != _view?.Id && view.Level >= FeatureLevel.CatchUpMarkers)
        {
            foreach (var member in view.Members)
            {
                if (!IsJoiner(member, view)) continue;
                _joiners += member.Node;
                _joinTerms[member.Node.Index] = view.Id.Packed;
                if (member.Born == view.Id.Epoch) _returnedJoiners += member.Node;
            }
        }

        _view = view;
        _isQuorate = decided.Quorate;
    }

    /// <summary>Stops waiting for a joiner if the applied entry is its marker, which is an empty command.</summary>
    public void OnApplied(LogEntry entry)
    {
        // Caller.Node is the node that submitted the command.
        if (entry is not { Caller.Node: var node, Command.Actions.Count: 0 }) return;
        var isAwaitedMarker = _joiners.Contains(node) && entry.At.Term >= _joinTerms[node.Index];
        if (isAwaitedMarker) _joiners -= node;
    }

    /// <summary>
    /// Stops waiting for the markers of other nodes, because a fetched snapshot does not show which markers it covers.
    /// </summary>
    public void OnStateReplaced() => _joiners &= NodeSet.Of(self);

    /// <summary>
    /// Raises <c>StateCurrent</c> when the state first becomes current in the view, and again whenever the joiners that
    /// it reports change. The first time, a joiner also submits its own marker.
    /// </summary>
    public void ReportIfCurrent(ViewId view, Effects effects)
    {
        var isFirstEventInView = _lastEvent?.View != view;
        if (isFirstEventInView)
        {
            if (view == ViewId.None || !IsCurrentIn(view)) return;
            if (!WasCurrent) StateNotifier.ReportAll(machine, isCurrent: true, effects);
            if (_joiners.Contains(self)) requests.Submit(StateCommand.Nothing, call: null, effects);
        }
        else if (AreJoinersAsLastReported())
        {
            return;
        }

        _lastEvent = new StateCurrent(view, _joiners.IsEmpty) { CatchingUp = _returnedJoiners & _joiners };
        effects.Raise(_lastEvent);
    }

    private bool AreJoinersAsLastReported() =>
        _lastEvent is not null
        && _lastEvent.HaveJoinersCaughtUp == _joiners.IsEmpty
        && _lastEvent.CatchingUp == (_returnedJoiners & _joiners);

    /// <summary>Whether a member of a new view counts as a joiner, whose marker is awaited.</summary>
    private bool IsJoiner(Member member, View view)
    {
        var isNewInView = member.Born == view.Id.Epoch;

        // A member that is not new is a joiner only if it shared the previous view with this node, without quorum. This
        // node knows that only if it is not new in the view itself.
        if (!isNewInView) return !_isQuorate && view.BornOf(self) < view.Id.Epoch;

        // A new member is normally a joiner. The exception is a member that cannot lead the log, as with a slow disk,
        // which counts as new in every view although it was never away. A node cannot recognize that case in itself, so
        // it always sends its own marker.
        if (member.Node == self) return true;

        // A peer is such a member if it was in the previous, quorate view with the same incarnation. A failover must
        // not wait for its marker.
        var wasInPreviousQuorateView = _isQuorate && _view?.IncarnationOf(member.Node) == member.Incarnation;
        return !wasInPreviousQuorateView;
    }

    /// <summary>
    /// Whether the applied state includes everything committed before the view. Once the log has an entry of this view,
    /// it has all earlier committed entries (Raft's leader completeness). The state is then current unless one of those
    /// entries changes something and is not applied yet. Usually there is none, so a failover need not wait for the
    /// first commit of the new view.
    /// </summary>
    private bool IsCurrentIn(ViewId view)
    {
        if (log.Last.Term != view.Packed) return false;
        for (var position = machine.LastApplied.Position + 1; position <= log.Last.Position; position++)
        {
            if (log[position].At.Term == view.Packed) break;
            if (log[position].Command.Actions.Count > 0) return false;
        }

        return true;
    }
}
