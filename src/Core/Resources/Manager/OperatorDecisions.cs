using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// How the members come to hold one operator state: the coordinator numbers and keeps it, has every member keep it, and
/// knows when all do. A later view with quorum has one of them in it, whatever node dies.
/// </summary>
internal sealed class OperatorDecisions
{
    private readonly ManagerView _view;
    private readonly bool[] _isWanted;
    private readonly bool[] _isManaged;
    private readonly NodeId?[] _preferred;
    private readonly NodeSet[] _banned;

    // Members of this view that are known to hold the state; kept by the coordinator.
    private NodeSet _holders;
    private bool _isPruned;
    private CareChanged _care;

    public OperatorDecisions(ManagerView view)
    {
        _view = view;
        _isWanted = new bool[view.Configuration.Groups.Count];
        _isManaged = new bool[view.Configuration.Groups.Count];
        _preferred = new NodeId?[view.Configuration.Groups.Count];
        _banned = new NodeSet[view.Configuration.Groups.Count];
        Take(OperatorState.Initial);
        _care = new CareChanged([.. _isManaged], view.Configuration.Properties.MaintenanceMode);
    }

    public OperatorState State { get; private set; } = OperatorState.Initial;

    /// <summary>By group: whether it is to run, by the configuration or by an operator's word.</summary>
    public IReadOnlyList<bool> IsWanted => _isWanted;

    /// <summary>By group: whether it may be started and stopped.</summary>
    public IReadOnlyList<bool> IsManaged => _isManaged;

    /// <summary>By group: the node to which an operator moved it, if one did.</summary>
    public IReadOnlyList<NodeId?> Preferred => _preferred;

    /// <summary>By group: the nodes that an operator keeps it off.</summary>
    public IReadOnlyList<NodeSet> Banned => _banned;

    /// <summary>Members of the view that are not known to hold the state.</summary>
    public NodeSet Behind => _view.Members - _view.Self - _holders;

    public void Restore(IReadOnlyList<Record> records, Effects effects)
    {
        Invariant.That(_view.Current is null);
        foreach (var record in records)
        {
            if (record is not OperatorRecord kept) continue;
            Take(kept.State);
            ArmLifetimes(0, effects);
            TellCare(effects);
        }
    }

    public void Begin() => (_holders, _isPruned) = (NodeSet.Empty, false);

    public void OnChosen(NodeId from, OperatorStateChosen chosen, Effects effects)
    {
        if (!_view.IsFromCoordinator(from, chosen.View)) return;
        Keep(chosen.State, effects);
        Invariant.That(!chosen.State.IsNewerThan(State));
        effects.Send(from, new OperatorStateKept(chosen.View, State.Epoch, State.Change));
    }

    /// <summary>True if it was said in this view; the state may then have reached all members.</summary>
    public bool OnKept(NodeId from, OperatorStateKept kept)
    {
        if (!_view.IsReportFor(from, kept.View)) return false;
        CountHolder(from, kept.Epoch, kept.Change);
        return true;
    }

    /// <summary>The newest state among the members' wins; what a member reports it has kept before.</summary>
    public void Hear(NodeId from, OperatorState theirs, Effects effects)
    {
        Invariant.That(_view.IsHead);
        Keep(theirs, effects);
        Invariant.That(!theirs.IsNewerThan(State));
        CountHolder(from, theirs.Epoch, theirs.Change);
    }

    public void Change(OperatorRequest request, View view, Effects effects)
    {
        Invariant.That(_view.IsCoordinator && view.Id == _view.Id);
        var next = State.After(
            view.Id.Packed, request.Action, request.Node, request.Subject, request.Once, request.Until);
        Keep(next, effects);
        Invariant.That(_holders.IsEmpty);
        Invariant.That(State.Epoch >= view.Id.Packed); // Else the command would be confirmed, and lost.
    }

    public bool HasTaken(string once) => State.Taken.Contains(once);

    /// <summary>Remembers an order that changes nothing else in the state; false if the state has its key.</summary>
    public bool TryKeepKey(string once, Effects effects)
    {
        Invariant.That(_view.IsCoordinator && once != "");
        if (HasTaken(once)) return false;
        Keep(State.Numbered(_view.Id.Packed, once), effects);
        Invariant.That(HasTaken(once));
        return true;
    }

    /// <summary>
    /// Takes back the moves and bans whose lifetime is over; true if there were any. That is a decision like any other,
    /// so a clock that is set back revives nothing. Every member keeps the alarm, because it may become coordinator.
    /// </summary>
    /// <param name="isNewest">All members have reported, so none of them holds a newer state.</param>
    public bool TryExpire(LifetimeDue due, bool isNewest, Effects effects)
    {
        if ((due.Epoch, due.Change) != (State.Epoch, State.Change)) return false;
        Invariant.That(State.Lifetimes.Count > 0);
        var left = State.Lifetimes.Min(each => each.Until) - due.Date;
        var ends = left <= 0 && _view.IsCoordinator && isNewest;
        if (ends) Keep(State.At(_view.Id.Packed, due.Date), effects);
        else ArmLifetimes(Math.Clamp(left, 1, DateRules.RecheckSeconds), effects);
        return ends;
    }

    /// <summary>Has the members that are behind keep the state; true if there are any.</summary>
    /// <remarks>
    /// The coordinator first drops the orders about what was deleted: they would take room for ever, and hold for the
    /// next resource of that name.
    /// </remarks>
    public bool Spread(View view, Effects effects)
    {
        if (_view.IsCoordinator && !_isPruned && State.WithoutDeleted(_view.Configuration) is { } pruned)
            Keep(pruned.Numbered(view.Id.Packed, ""), effects);
        _isPruned |= _view.IsCoordinator;
        if (Behind.IsEmpty) return false;
        Invariant.That(_view.IsHead);
        effects.Send(Behind, new OperatorStateChosen(view.Id, State));
        return true;
    }

    private void CountHolder(NodeId node, ulong epoch, ulong change)
    {
        Invariant.That(_view.Members.Contains(node));
        if (epoch == State.Epoch && change == State.Change) _holders += node;
    }

    private void Keep(OperatorState state, Effects effects)
    {
        if (!state.IsNewerThan(State)) return;
        Invariant.That(_view.Current is not null);
        Take(state);
        effects.Write(new OperatorRecord(state));
        ArmLifetimes(0, effects);
        TellCare(effects);
    }

    private void ArmLifetimes(long seconds, Effects effects)
    {
        Invariant.That(seconds is >= 0 and <= DateRules.RecheckSeconds);
        if (State.Lifetimes.Count > 0)
            effects.After(TimeSpan.FromSeconds(seconds), new LifetimeDue(State.Epoch, State.Change));
    }

    /// <summary>What is to be left alone this node must know also when it has lost all others.</summary>
    private void TellCare(Effects effects)
    {
        Invariant.That(_view.Configuration.AllNodes.Contains(_view.Self));
        var isLeftAlone = _view.Configuration.Properties.MaintenanceMode || State.Maintenance.Contains(_view.Self);
        // The executor waits for the write that causes what it hears, and so would every move
        // (a-move-waits-for-the-disk-of-the-coordinator-only).
        if (isLeftAlone == _care.IsUnderMaintenance && _isManaged.SequenceEqual(_care.IsManaged)) return;
        _care = new CareChanged([.. _isManaged], isLeftAlone);
        effects.Raise(_care);
    }

    private void Take(OperatorState state)
    {
        Invariant.That(!State.IsNewerThan(state));
        State = state;
        _holders = NodeSet.Empty;
        foreach (var group in _view.Configuration.Groups)
        {
            _isWanted[group.Index] = state.IsWanted(group);
            _isManaged[group.Index] = state.IsManaged(group);
            _preferred[group.Index] = state.PreferredNode(group);
            _banned[group.Index] = state.WordOn(group.Id).Banned;
        }
    }
}
