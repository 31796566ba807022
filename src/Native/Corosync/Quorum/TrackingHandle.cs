using Ocf.Nodes;

namespace Ocf.Native;

/// <summary>
/// Corosync's <c>CS_TRACK_*</c> flags, by which a client asks to be notified of the current view, of changes, or both.
/// </summary>
[Flags]
internal enum Tracking
{
    Current = 1,
    Changes = 2,
    ChangesOnly = 4,
}

/// <summary>
/// The base of the handles of Ocf's replacements for Corosync's libquorum and libvotequorum. While a client tracks the
/// cluster, each new view queues two callbacks: one with the members, and then one with their quorum. The callbacks
/// run later, when the client calls the library's dispatch function.
/// </summary>
internal abstract class TrackingHandle : NodeHandle
{
    // The id of the request that watches the membership; null while the handle is not tracking.
    private ulong? _watchCall;

    /// <summary>
    /// Whether the client has a members callback. If not, none is queued, because an empty callback would still use up
    /// one of the client's dispatch calls.
    /// </summary>
    protected abstract bool HasMembersCallback { get; }

    /// <param name="flags">Whether to report the current view, later changes, or both.</param>
    /// <param name="context">The client's own value, which is passed back in the callbacks.</param>
    public void StartTracking(Tracking flags, ulong context = 0)
    {
        if (flags is <= 0 or > (Tracking.Current | Tracking.Changes | Tracking.ChangesOnly))
            throw new CsException(CsError.BadFlags, $"{flags} is no combination of CS_TRACK_* flags");
        var tracker = new Tracker(this, context);
        lock (Gate)
        {
            if (_watchCall is not null) throw new CsException(CsError.Exist, "the handle tracks already");
            if (flags != Tracking.ChangesOnly) tracker.PostCurrent();
            if (flags == Tracking.Current) return;
            _watchCall =
                BeginCall(new WatchMembership(), response => tracker.PostChange(GetAnswer<MembershipTold>(response)));
        }
    }

    /// <summary>Stops tracking. Returns false if the handle was not tracking.</summary>
    public bool StopTracking()
    {
        lock (Gate)
        {
            ThrowIfFailed();
            if (_watchCall is not { } watch) return false;
            Cancel(watch);
            _watchCall = null;
            return true;
        }
    }

    protected abstract void NotifyMembers(QuorumView view, QuorumView before, ulong context);

    protected abstract void NotifyQuorum(QuorumView view, NodeList nodes, ulong context);

    /// <summary>
    /// One tracking subscription. Building a view may need a request to the node, which is not allowed inside the
    /// handler of a membership update. So each view is built later, during the client's dispatch call.
    /// </summary>
    private sealed class Tracker
    {
        private readonly TrackingHandle _handle;
        private readonly ulong _context;
        private NodeList _nodes;
        private QuorumView _view;
        private (ulong View, bool IsQuorate) _lastPosted;

        public Tracker(TrackingHandle handle, ulong context)
        {
            _handle = handle;
            _context = context;
            _nodes = handle.ReadNodes();
            _view = QuorumView.Create(_nodes);
            _lastPosted = (_view.Id.Packed, _view.IsQuorate);
        }

        public void PostCurrent() => Post(() => _view, isNewView: true);

        public void PostChange(MembershipTold response)
        {
            if (_lastPosted == (response.View, response.IsQuorate)) return;
            Post(() => BuildView(response), isNewView: response.View != _lastPosted.View);
            _lastPosted = (response.View, response.IsQuorate);
        }

        /// <summary>
        /// Builds the view for a membership update. Keeps the current view if that is newer, as it can be after
        /// <c>ReadNodes</c>, because the view ids that the client sees must not go backwards.
        /// </summary>
        private QuorumView BuildView(MembershipTold response)
        {
            if (response.View < _view.Id.Packed) return _view;
            if (QuorumView.Create(response, _nodes) is { } view) return view;

            // The update alone is not enough, for example because it names an unknown node. Read the status afresh.
            _nodes = _handle.ReadNodes();
            return QuorumView.Create(_nodes);
        }

        private void Post(Func<QuorumView> buildView, bool isNewView)
        {
            // The view is built during dispatch, once, by whichever of the two callbacks runs first.
            var change = new Lazy<(QuorumView Before, QuorumView View)>(() =>
            {
                var before = _view;
                _view = buildView();
                return (before, _view);
            });
            if (isNewView && _handle.HasMembersCallback)
                _handle.Post(() => _handle.NotifyMembers(change.Value.View, change.Value.Before, _context));
            _handle.Post(() => _handle.NotifyQuorum(change.Value.View, _nodes, _context));
        }
    }
}
