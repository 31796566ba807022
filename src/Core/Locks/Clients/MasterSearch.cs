using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// Tracks which masters of the view are open, that is, ready to grant locks, and asks those that are needed to open. A
/// master does nothing until it is asked, so a new view costs no messages if no client wants a lock.
/// </summary>
internal sealed class MasterSearch
{
    /// <summary>The largest exponent by which the retry interval grows.</summary>
    private const int MaxBackoff = 4;

    private ViewId _view;
    private TimeSpan _pause;
    private NodeSet _open;
    private NodeSet _wanted;

    public bool HasAsked(NodeId master) => _wanted.Contains(master);

    public bool IsOpen(NodeId master) => _open.Contains(master);

    public void Begin(ViewId view, TimeSpan pause)
    {
        Invariant.That(view.CompareTo(_view) > 0);
        _view = view;
        _pause = pause;
        _open = NodeSet.Empty;
        _wanted = NodeSet.Empty;
    }

    public void Want(NodeId master, Effects effects)
    {
        Invariant.That(!_open.Contains(master));
        if (_wanted.Contains(master)) return;

        // Start the retry timer, unless it already runs for another master.
        if ((_wanted - _open).IsEmpty) effects.After(_pause, new MastersDue(_view, Attempt: 1));
        _wanted += master;
        effects.Send(master, new MasterWanted(_view));
    }

    public void OnOpen(NodeId master)
    {
        Invariant.That(_wanted.Contains(master));
        _open += master;
    }

    /// <summary>
    /// Repeats the request to masters that are not open, because they may not have been in this view when first asked.
    /// </summary>
    public void OnDue(MastersDue due, Effects effects)
    {
        Invariant.That(due.View == _view && due.Attempt > 0);
        var missing = _wanted - _open;
        if (missing.IsEmpty) return;
        effects.Send(missing, new MasterWanted(_view));
        effects.After(_pause * (1 << due.Attempt), new MastersDue(_view, Math.Min(due.Attempt + 1, MaxBackoff)));
    }
}
