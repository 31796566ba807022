using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// Tracks which masters of the view are open, that is, ready to grant locks, and asks those that are needed to open. A
/// master does nothing until it is asked, so a new view costs no messages if no client wants a lock.
/// </summary>
internal sealed class OpenMasterTracker
{
    /// <summary>The largest exponent by which the retry interval grows.</summary>
    private const int MaxBackoffExponent = 4;

    private ViewId _view;
    private TimeSpan _retryInterval;
    private NodeSet _openMasters;
    private NodeSet _requestedMasters;

    public bool HasAsked(NodeId master) => _requestedMasters.Contains(master);

    public bool IsOpen(NodeId master) => _openMasters.Contains(master);

    public void StartView(ViewId view, TimeSpan retryInterval)
    {
        Invariant.That(view.CompareTo(_view) > 0);
        _view = view;
        _retryInterval = retryInterval;
        _openMasters = NodeSet.Empty;
        _requestedMasters = NodeSet.Empty;
    }

    public void RequestOpen(NodeId master, Effects effects)
    {
        Invariant.That(!_openMasters.Contains(master));
        if (_requestedMasters.Contains(master)) return;

        // Start the retry timer, unless it already runs for another master.
        if ((_requestedMasters - _openMasters).IsEmpty)
            effects.After(_retryInterval, new MastersDue(_view, Attempt: 1));
        _requestedMasters += master;
        effects.Send(master, new MasterWanted(_view));
    }

    public void OnMasterOpened(NodeId master)
    {
        Invariant.That(_requestedMasters.Contains(master));
        _openMasters += master;
    }

    /// <summary>
    /// Repeats the request to masters that are not open, because they may not have been in this view when first asked.
    /// </summary>
    public void OnRetryTimer(MastersDue timer, Effects effects)
    {
        Invariant.That(timer.View == _view && timer.Attempt > 0);
        var unopened = _requestedMasters - _openMasters;
        if (unopened.IsEmpty) return;
        effects.Send(unopened, new MasterWanted(_view));
        effects.After(_retryInterval * (1 << timer.Attempt),
            new MastersDue(_view, Math.Min(timer.Attempt + 1, MaxBackoffExponent)));
    }
}
