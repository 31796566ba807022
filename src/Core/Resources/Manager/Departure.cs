using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// A clean stop. The node that leaves never starts anything again in its life, so once it runs nothing this stays true,
/// and the others may count it as off as soon as it is out of the view.
/// </summary>
internal sealed class Departure(ManagerView view, MemberReports reports, OrderedActions actions, LockedNodes locked)
{
    private NodeSet _departed;

    /// <summary>This node was asked to leave.</summary>
    public bool IsLeaving { get; private set; }

    /// <summary>Nothing runs here any more, and the others know or need not know it.</summary>
    public bool HasLeft { get; private set; }

    public LockedNodes Locked => locked;

    /// <summary>A new view begins with what its members report in it.</summary>
    public void Forget()
    {
        _departed = NodeSet.Empty;
        locked.Forget();
    }

    public void Begin(Effects effects)
    {
        Invariant.That(!IsLeaving && !HasLeft);
        IsLeaving = true;
        effects.Raise(new NodeLeaving(StopNow: !view.IsQuorate));
    }

    /// <summary>
    /// Without quorum there is no coordinator that could move things away: this node stops them itself.
    /// </summary>
    public void OnQuorumDecided(Effects effects)
    {
        if (IsLeaving && !view.IsQuorate) effects.Raise(new NodeLeaving(StopNow: true));
    }

    /// <summary>The coordinator sends locked members away, and tells fencing of each drained member.</summary>
    public void GoOn(Effects effects)
    {
        if (view.Current is null || !reports.AreComplete) return;
        Invariant.That(view.IsCoordinator);
        foreach (var node in locked.Due)
            if (IsDrained(node))
                locked.OnDrained(node, effects);
        foreach (var node in reports.Leaving - _departed)
        {
            if (!IsDrained(node)) continue;
            _departed += node;
            effects.Raise(new NodeDeparted(node));
            effects.After(view.Configuration.Timing.Token, new DepartureKnown(view.Current.Id, node));
        }

        Invariant.That(reports.Leaving.Contains(_departed));
    }

    private void OnDepartureKnown(DepartureKnown known, Effects effects)
    {
        if (view.Current is null || known.View != view.Current.Id || !view.IsHead) return;
        Invariant.That(_departed.Contains(known.Node));
        effects.Send(known.Node, new DepartGranted(known.View));
    }

    private void OnEverythingStopped(Effects effects)
    {
        Invariant.That(IsLeaving);
        if (!view.IsQuorate) SayLeft(effects);
    }

    private void OnDepartGranted(NodeId from, DepartGranted granted, Effects effects)
    {
        if (IsLeaving && view.IsFromCoordinator(from, granted.View)) SayLeft(effects);
    }

    private bool IsDrained(NodeId node)
    {
        Invariant.That(reports.Reported.Contains(node));
        for (var i = 0; i < view.Configuration.Resources.Count; i++)
            if (!reports.Table.In(i, ResourceState.Stopped).Contains(node) || actions.HasOn(i, node))
                return false;
        return !reports.Orphans.AreOn(node);
    }

    private void SayLeft(Effects effects)
    {
        Invariant.That(IsLeaving);
        if (HasLeft) return;
        HasLeft = true;
        effects.Raise(new LeftCluster());
    }

    /// <summary>True if this node has left with this input.</summary>
    public bool Step(in Input input, Effects effects)
    {
        var hadLeft = HasLeft;
        switch (input.Event)
        {
            case EverythingStopped:
                OnEverythingStopped(effects);
                break;
            case DepartGranted granted:
                OnDepartGranted(input.From, granted, effects);
                break;
            case DepartureKnown known:
                OnDepartureKnown(known, effects);
                break;
        }

        Invariant.That(IsLeaving || !HasLeft);
        return HasLeft && !hadLeft;
    }
}
