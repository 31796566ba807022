using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// What fencing has proved about the nodes outside one view (paper 4.4.3). The fencing component computes these sets,
/// and every other component reads them from an <see cref="AbsentNodeTracker"/>. A node in none of the sets may still
/// be working.
/// </summary>
/// <param name="Off">The nodes that were fenced or have left cleanly, and have been in no view since.</param>
/// <param name="Fenced">Those of <paramref name="Off"/> that did not leave by themselves.</param>
/// <param name="Ended">The detached nodes whose daemon is known to have ended. Their resources may still run.</param>
internal readonly record struct Standings(ViewId View, NodeSet Off, NodeSet Fenced, NodeSet Ended)
{
    /// <summary>The nodes on which no daemon runs. They cannot vote, commit or grant anything.</summary>
    public NodeSet WithoutDaemon => Off | Ended;

    /// <summary>
    /// Returns the standings that still hold in the next view: those of the nodes that have not returned since.
    /// </summary>
    public Standings CarryOver(View? previous, View next)
    {
        var present = next.Nodes | next.Remotes;

        // A node has returned if it is present, or if the members have seen another incarnation of it in between.
        var returned =
            WithoutDaemon.Where(node => present.Contains(node) || next.LastLifeOf(node) != previous?.LastLifeOf(node));
        return new Standings(next.Id, Off - returned, Fenced - returned, Ended - returned);
    }
}

/// <summary>
/// Holds a component's copy of the <see cref="Standings"/> of its current view, and decides when they are stale.
/// </summary>
/// <remarks>
/// Each component has its own copy, which it updates from the events that it receives. An action that relies on a node
/// being off therefore waits until that proof has been written.
/// </remarks>
internal sealed class AbsentNodeTracker
{
    private View? _view;
    // The previous view's standings that still hold. They apply until fencing reports on the current view.
    private Standings _carriedOver;
    private Standings _report;

    public Standings Current => IsReported ? _report : _carriedOver;

    /// <summary>
    /// Whether fencing has reported on the current view. False only between a new view and that report, which follows
    /// in the same instant.
    /// </summary>
    public bool IsReported => _report.View == _view?.Id;

    /// <summary>Updates the standings for a view. Callers may pass the same view more than once.</summary>
    public void OnView(View view)
    {
        if (view.Id == _view?.Id) return;
        _carriedOver = Current.CarryOver(_view, view);
        _view = view;
    }

    /// <summary>Stores a report from fencing. It counts only in the view that it names.</summary>
    public void OnReport(Standings report) => _report = report;

    /// <summary>
    /// Stores a report from fencing. A plug-in's report names no view, and applies to the current one.
    /// </summary>
    public void OnReport(NodesKnownOff report)
    {
        // The event's Nodes include the detached nodes, which Standings keeps apart from the nodes that are off.
        var off = report.Nodes - report.Ended;
        var detached = report.Nodes & report.Ended;
        OnReport(new Standings(report.View ?? Current.View, off, report.Fenced, detached));
    }
}
