using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// This node's copy of the operators' decisions, such as standby, moves, bans and maintenance. They are stored in the
/// replicated state (<see cref="DecisionLog"/>), and only the coordinator changes them.
/// </summary>
/// <remarks>
/// The log may have no leader for a long time. Until its own log has caught up, a coordinator uses the newest copy in
/// its members' reports, because one of them has whatever was confirmed in an earlier view.
/// </remarks>
internal sealed class OperatorDecisions
{
    private readonly ManagerView _view;
    private readonly DecisionLog _log;
    private readonly DecisionHolders _holders;

    // The keys of the restarts and similar commands that this node has executed. No later view can undo those.
    private readonly Queue<string> _performed = new();

    // The state in this node's own record, which protocol level 1 and remote nodes use instead of the log.
    private OperatorState _recorded = OperatorState.Initial;

    // The state is newer than the log of this node: a member has reported it, or this node has decided it.
    private bool _isAhead;

    // This node has changed the state in this view, so the log cannot hold anything newer.
    private bool _hasDecided;
    private CareChanged _care;
    private bool[] _isWanted = [];
    private int[] _enabledMembers = [];
    private bool[] _isManaged = [];
    private NodeId?[] _preferred = [];
    private NodeSet[] _banned = [];

    public OperatorDecisions(ManagerView view)
    {
        _view = view;
        _log = new DecisionLog(view);
        _holders = new DecisionHolders(view);
        Index();
        _care = new CareChanged([.. _isManaged], view.Configuration.Properties.MaintenanceMode);
    }

    public OperatorState State { get; private set; } = OperatorState.Initial;

    public Countdowns Countdowns { get; } = new();

    /// <summary>
    /// Whether some group has a move that is not yet confirmed or withdrawn (<see cref="GroupOverride.Moving"/>).
    /// </summary>
    public bool HasOpenMoves { get; private set; }

    /// <summary>By group: whether it should run, according to the configuration or an operator's command.</summary>
    public IReadOnlyList<bool> IsWanted => _isWanted;

    /// <inheritdoc cref="Situation.EnabledMembers"/>
    public IReadOnlyList<int> EnabledMembers => _enabledMembers;

    /// <summary>By group: whether it may be started and stopped.</summary>
    public IReadOnlyList<bool> IsManaged => _isManaged;

    /// <summary>Whether this node is under maintenance, so that nothing is started, stopped or monitored.</summary>
    public bool IsUnderMaintenance => _care.IsUnderMaintenance;

    /// <summary>By group: the node to which an operator moved it, if one did.</summary>
    public IReadOnlyList<NodeId?> Preferred => _preferred;

    /// <summary>By group: the nodes from which an operator has banned it.</summary>
    public IReadOnlyList<NodeSet> Banned => _banned;

    /// <summary>Members of the view that must hold the state, and are not known to.</summary>
    public NodeSet Behind => _holders.Behind(State);

    /// <summary>On the coordinator: whether the state is stored so that no crash can undo it.</summary>
    public bool IsKept => Behind.IsEmpty && (_holders.IsLevelOne || _log.HasAgreedOn(State));

    /// <summary>
    /// Whether a write to the log is pending. Planning waits for it, so that actions are sent only after the decision
    /// is on disk.
    /// </summary>
    public bool IsBeingLogged => _log.IsAwaited;

    /// <summary>The state on this node's disk.</summary>
    private OperatorState Own => _log.State is { } logged && !IsSetBack(logged) ? logged : _recorded;

    private bool IsRemote => !_view.Configuration.MemberNodes.Contains(_view.Self);

    /// <summary>Whether the log has caught up and holds a state, so that no member's copy can be newer.</summary>
    private bool IsLogFinal => _log is { IsWhole: true, State: not null };

    public void Restore(IReadOnlyList<Record> records, Effects effects)
    {
        Invariant.That(_view.Current is null);
        Invariant.That(_log.State is null); // The log is delivered later, and must override the record.
        _recorded = records.OfType<OperatorRecord>().SingleOrDefault()?.State ?? _recorded;
        Apply(Own, effects);
    }

    /// <summary>
    /// Begins a view, and discards changes that have not reached the log, because they could hide what others have
    /// confirmed.
    /// </summary>
    public void Begin(Effects effects)
    {
        Invariant.That(IsRemote || !_holders.IsLevelOne || _log.State is null); // The protocol level never decreases.
        _log.Begin();
        _holders.Begin();
        _isAhead = false;
        _hasDecided = false;
        Apply(Own, effects);
    }

    /// <summary>
    /// Applies a new configuration. The group indexes have changed, so the executor is sent the unmanaged groups again.
    /// </summary>
    public void OnReconfigured(Effects effects)
    {
        State = Followed(State);
        Index();
        Invariant.That(_isManaged.Length == _view.Configuration.Groups.Count);
        ReportCare(effects, isAsked: true);
    }

    public void OnLogged(DecisionsLogged logged, Effects effects)
    {
        _log.OnLogged(logged);
        Invariant.That(!_hasDecided || !Own.IsNewerThan(State)); // Else the next write would undo a decision.
        Invariant.That(!IsRemote || logged.IsAgreed); // No leader could undo a remote node's record.
        if (IsRemote && Own != _recorded) Record(Own, effects);
        if (_view is { IsHead: false, Current: { } view } && DecisionHolders.LeavesAlone(Own))
            effects.Send(view.Coordinator, new OperatorStateKept(view.Id, Own.Epoch, Own.Change));
        _isAhead = _hasDecided || (_isAhead && !IsLogFinal && State.IsNewerThan(Own));
        Apply(_isAhead ? State : Own, effects);
    }

    /// <summary>Handles the operator state in a member's report to this node, which heads the view.</summary>
    public void Receive(NodeId from, OperatorState theirs, Effects effects)
    {
        Invariant.That(_view.IsHead && _view.Members.Contains(from));
        _holders.OnHeld(from, theirs.Number);
        if (theirs.IsNewerThan(State) && !IsLogFinal) Adopt(theirs, effects);
    }

    /// <summary>
    /// Adopts the coordinator's newer state, so that this node's status shows a confirmed command before its log has
    /// it.
    /// </summary>
    public void ReceiveFromCoordinator(OperatorState theirs, Effects effects)
    {
        Invariant.That(!_view.IsHead && !_hasDecided);
        if (theirs.IsNewerThan(State) && theirs.Epoch == _view.Id.Packed) Adopt(theirs, effects);
    }

    public void OnChosen(NodeId from, OperatorStateChosen chosen, Effects effects)
    {
        if (!_holders.IsLevelOne || !_view.IsFromCoordinator(from, chosen.View)) return;
        if (chosen.State.IsNewerThan(State)) Adopt(chosen.State, effects);
        Invariant.That(State == _recorded); // The coordinator treats the reply as proof that the state is on disk.
        effects.Send(from, new OperatorStateKept(chosen.View, State.Epoch, State.Change));
    }

    /// <summary>
    /// Notes that a member has stored the state. Returns true if the message belongs to this view; all members may then
    /// have the state.
    /// </summary>
    public bool OnKept(NodeId from, OperatorStateKept kept)
    {
        if (!_view.IsReportFor(from, kept.View)) return false;
        _holders.OnHeld(from, (kept.Epoch, kept.Change));
        return true;
    }

    /// <summary>Applies an operator's command to the state.</summary>
    public void Change(OperatorRequest request, Effects effects)
    {
        var next = State.After(_view.Id.Packed, request);
        Decide(next.Pruned(_view.Configuration) ?? next, effects);
    }

    /// <summary>Keeps the move of a group that is <see cref="GroupOverride.Moving"/>, or withdraws it.</summary>
    public void EndMove(GroupOverride word, bool hasSucceeded, Effects effects)
    {
        var next = State.Numbered(_view.Id.Packed, once: "").Overriding(word.Lasting with { Moving = null });
        Decide(hasSucceeded ? next : next.Without(word.Group, word.IsMovingAway ? word.Moving : null), effects);
    }

    /// <summary>
    /// Like <see cref="IsKept"/>, but also covers the decisions of earlier views. Queries the log if necessary.
    /// </summary>
    public bool TryConfirm(Effects effects)
    {
        Invariant.That(!_holders.IsLevelOne);
        _log.AskWhole(effects);
        return _log.HasAgreedOn(State);
    }

    /// <summary>
    /// Whether this node knows the idempotency keys of all confirmed commands. False while absent nodes may have
    /// confirmed commands that no member knows: the other half of a split pair, or the peers of a node that has quorum
    /// by a rule before it has caught up. Only a log that has caught up has all their keys.
    /// </summary>
    /// <param name="mayCountAsOff">
    /// This node has almost finished leaving. Its peer may then confirm commands alone, even in a pair without fencing
    /// (a-half-that-has-left-repeats-no-command).
    /// </param>
    public bool TryKnowAllKeys(bool mayCountAsOff, Effects effects)
    {
        var cluster = _view.Configuration;
        var mayLackKeys = PairRules.PeerMayWorkUnseen(cluster)
            ? cluster.Properties.FencingEnabled || mayCountAsOff
            : Electorate.IsUsedBy(cluster);
        if (!mayLackKeys || _holders.IsLevelOne || _view.Members.Contains(cluster.MemberNodes)) return true;
        _log.AskWhole(effects);
        return _log.IsWhole;
    }

    /// <summary>Whether a command with this idempotency key has been accepted before.</summary>
    public bool HasAccepted(string once) => State.Taken.Contains(once) || _performed.Contains(once);

    /// <summary>
    /// Stores a command's idempotency key. Returns false if that was already done in this view. A key from an earlier
    /// view may never have been committed, so it is written again.
    /// </summary>
    public bool TryKeepKey(string once, Effects effects)
    {
        Invariant.That(once != "");
        var isInState = State.Taken.Contains(once);
        if (isInState && _hasDecided) return false;
        if (!HasAccepted(once)) _performed.Enqueue(once);
        if (_performed.Count > OperatorCommand.MaxWaiting) _performed.Dequeue();
        Decide(State.Numbered(_view.Id.Packed, isInState ? "" : once), effects);
        Invariant.That(State.Taken.Contains(once));
        return true;
    }

    /// <summary>
    /// Removes the expired moves and bans, or records their remaining time, and returns true if it did either. Expiry
    /// is a decision like any other, so an expired entry cannot come back. Every member counts down, because it may
    /// become coordinator.
    /// </summary>
    /// <param name="isNewest">All members have reported, so none of them holds a newer state.</param>
    public bool TryExpire(Instant now, LifetimeDue due, bool isNewest, Effects effects)
    {
        if (State.Lifetimes.Count == 0) return false;
        Countdowns.Follow(State.Lifetimes, now, due.Date);
        if ((due.Epoch, due.Change) != State.Number) return false;
        var left = State.Lifetimes.Min(Countdowns.LeftOf);
        // Merely recording the remaining time must not give an uncommitted state a newer number.
        var decides = _view.IsCoordinator && isNewest && (left <= 0 || TryConfirmForRecord(effects));
        if (decides) Decide(Countdowns.Apply(State.Numbered(_view.Id.Packed, once: "")), effects);
        else ArmLifetimes(Math.Clamp(left, 1, DateRules.RecheckSeconds), effects);
        return decides;
    }

    /// <summary>
    /// Whether a remaining time is due to be recorded, and the state is committed. Queries the log if necessary.
    /// </summary>
    private bool TryConfirmForRecord(Effects effects) =>
        State.Lifetimes.Any(Countdowns.IsRecordDue) && TryConfirm(effects);

    /// <summary>
    /// Persists and replicates the state, once all members have reported. Returns true if the call has to be repeated.
    /// </summary>
    /// <remarks>
    /// The coordinator first drops the decisions about deleted resources. They would take up room forever, and would
    /// apply to the next resource with that name.
    /// </remarks>
    public bool Spread(Effects effects)
    {
        Invariant.That(_view.IsHead);
        if (_view.IsCoordinator && State.Epoch > 0 && State.Pruned(_view.Configuration) is { } pruned)
            Decide(pruned.Numbered(_view.Id.Packed, once: ""), effects);
        // Applying a regrouping has changed the state without giving it a new number, so give it one now.
        else if (_view.IsCoordinator && State.Followed > Own.Followed && !State.IsNewerThan(Own))
            Decide(State.Numbered(_view.Id.Packed, once: ""), effects);
        if (_holders.IsLevelOne) effects.Send(Behind, new OperatorStateChosen(_view.Id, State));
        else if (_view.IsCoordinator && State.IsNewerThan(_log.State ?? OperatorState.Initial)) Log(effects);
        return !Behind.IsEmpty;
    }

    /// <summary>
    /// Whether a remote node has received a state older than its record, which a new coordinator may send before it has
    /// caught up. An older number is accepted only if the views have restarted from empty disks.
    /// </summary>
    private bool IsSetBack(OperatorState state) =>
        IsRemote && _recorded.IsNewerThan(state) && _recorded.Epoch <= _view.Id.Packed;

    private void Log(Effects effects)
    {
        Invariant.That(!IsRemote);
        _log.AskWhole(effects);
        if (!_log.IsWhole) return;
        // The decisions of protocol level 1 move into the log.
        Invariant.That(_hasDecided || _log.State is null);
        if (!_hasDecided) Decide(State.Numbered(_view.Id.Packed, once: ""), effects);
        _log.Write(State, effects);
    }

    /// <summary>Makes a decision of this coordinator the current state. It is written to the log later.</summary>
    private void Decide(OperatorState state, Effects effects)
    {
        Invariant.That(_view.IsCoordinator && state.IsNewerThan(State));
        Invariant.That(state.Epoch >= _view.Id.Packed); // Else a copy from an earlier view could count as newer.
        _hasDecided = true;
        Adopt(state, effects);
    }

    private void Adopt(OperatorState state, Effects effects)
    {
        Invariant.That(_view.Current is not null && !State.IsNewerThan(state));
        _isAhead = true;
        if (_holders.IsLevelOne) Record(state, effects);
        Apply(state, effects);
    }

    private void Record(OperatorState state, Effects effects)
    {
        _recorded = state;
        effects.Write(new OperatorRecord(state));
    }

    /// <summary>Returns the state after the pending regroupings (<see cref="Regrouping"/>).</summary>
    private OperatorState Followed(OperatorState state) =>
        _log.Regroupings.Count == 0 ? state : Regrouping.Follow(state, _log.Regroupings, _view.Configuration);

    private void Apply(OperatorState state, Effects effects)
    {
        state = Followed(state);
        if (state == State) return;
        var isArmed = state.Number == State.Number && State.Lifetimes.Count > 0;
        State = state;
        Index();
        if (!isArmed) ArmLifetimes(seconds: 0, effects);
        ReportCare(effects);
    }

    private void ArmLifetimes(long seconds, Effects effects)
    {
        Invariant.That(seconds is >= 0 and <= DateRules.RecheckSeconds);
        if (State.Lifetimes.Count > 0)
            effects.After(TimeSpan.FromSeconds(seconds), new LifetimeDue(State.Epoch, State.Change));
    }

    /// <summary>
    /// Reports to the executor what is unmanaged or under maintenance. It must know that even when this node has lost
    /// all others.
    /// </summary>
    private void ReportCare(Effects effects, bool isAsked = false)
    {
        Invariant.That(_view.Configuration.AllNodes.Contains(_view.Self));
        var isLeftAlone = _view.Configuration.Properties.MaintenanceMode || State.Maintenance.Contains(_view.Self);
        // Report only changes: the executor waits for the write that caused an event, which would delay every move
        // (a-move-waits-for-the-disk-of-the-coordinator-only).
        var isUnchanged = isLeftAlone == _care.IsUnderMaintenance && _isManaged.SequenceEqual(_care.IsManaged)
            && State.Maintenance == _care.Maintenance;
        if (isUnchanged && !isAsked) return;
        _care = new CareChanged([.. _isManaged], isLeftAlone) { Maintenance = State.Maintenance };
        effects.Raise(_care);
    }

    /// <summary>Rebuilds the tables by group index from the state.</summary>
    private void Index()
    {
        HasOpenMoves = State.Overrides.Any(each => each.Moving is not null);
        var groups = _view.Configuration.Groups.Count;
        if (_isWanted.Length != groups)
        {
            _isWanted = new bool[groups];
            _enabledMembers = new int[groups];
            _isManaged = new bool[groups];
            _preferred = new NodeId?[groups];
            _banned = new NodeSet[groups];
        }
        foreach (var group in _view.Configuration.Groups)
        {
            _isWanted[group.Index] = State.IsWanted(group);
            _enabledMembers[group.Index] = State.EnabledMembers(group);
            _isManaged[group.Index] = State.IsManaged(group);
            _preferred[group.Index] = State.PreferredNode(group);
            _banned[group.Index] = State.WordOn(group.Id).Banned;
        }
    }
}
