using Ocf.Nodes;

namespace Ocf.Native;

/// <summary><c>CS_TRACK_*</c>.</summary>
[Flags]
internal enum Tracking
{
    Current = 1,
    Changes = 2,
    ChangesOnly = 4,
}

/// <summary>
/// The base of the handles of libquorum and libvotequorum. For each view it makes a callback for the members, and then
/// one for their quorum.
/// </summary>
internal abstract class TrackingHandle : NodeHandle
{
    private ulong? _watchCall;

    /// <summary>
    /// Whether the client has a members callback. Without one, a view must not use up two dispatch calls.
    /// </summary>
    protected abstract bool HasMembersCallback { get; }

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
    /// One tracking subscription. It fills in the details of a view during the dispatch call, because the handler of an
    /// answer cannot make requests.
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
        /// Builds the view for an update. Keeps the current view if a status has already shown a newer one, because
        /// ring ids must not go backwards.
        /// </summary>
        private QuorumView BuildView(MembershipTold response)
        {
            if (response.View < _view.Id.Packed) return _view;
            if (QuorumView.Create(response, _nodes) is { } view) return view;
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
