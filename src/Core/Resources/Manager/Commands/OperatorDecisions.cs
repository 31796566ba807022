using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// This node's copy of the operators' decisions, such as standby, moves, bans and maintenance. They are stored in the
/// replicated state (<see cref="OperatorStateLog"/>), and only the coordinator changes them.
/// </summary>
/// <remarks>
/// A decision travels as follows:
/// <list type="number">
/// <item>The coordinator makes a new <see cref="State"/> (<see cref="Decide"/>), which is then ahead of the log.</item>
/// <item><see cref="Replicate"/> writes that state to the log, and each node gets it in <see cref="OnLogged"/>.</item>
/// <item>In a new view, the members report their states to the "head": the oldest member, which coordinates if the view
/// has quorum. The log may have no leader for a long time. Until its own log has caught up, the head uses the newest
/// reported state, because some member has whatever was confirmed in an earlier view.</item>
/// </list>
/// States are ordered by their version: the packed id of the view that made the last change (<c>Epoch</c>), and a
/// counter (<c>Change</c>). Remote nodes, and all nodes at protocol level 1, have no log. They keep the state in a
/// "record" on their own disk.
/// </remarks>
internal sealed class OperatorDecisions
{
    private readonly ManagerView _view;
    private readonly OperatorStateLog _log;
    private readonly OperatorStateAckTracker _acknowledgements;

    // The idempotency keys of the restarts and similar commands that this node has executed. They are kept outside the
    // state, because a later view may discard the uncommitted state but cannot undo a restart.
    private readonly Queue<string> _executedKeys = new();

    // The state in this node's own record, which protocol level 1 and remote nodes use instead of the log.
    private OperatorState _recordedState = OperatorState.Initial;

    // The state is newer than the log of this node: a member has reported it, or this node has decided it.
    private bool _isAheadOfLog;

    // This node has changed the state in this view, so the log cannot hold anything newer.
    private bool _hasDecidedInThisView;

    // The last report to the executor (which runs the agents) about unmanaged groups and maintenance.
    private CareChanged _lastManagementReport;

    // The tables by group index that RebuildGroupTables derives from the state.
    private bool[] _shouldRun = [];
    private int[] _enabledMembers = [];
    private bool[] _isManaged = [];
    private NodeId?[] _preferredNodes = [];
    private NodeSet[] _bannedNodes = [];

    public OperatorDecisions(ManagerView view)
    {
        _view = view;
        _log = new OperatorStateLog(view);
        _acknowledgements = new OperatorStateAckTracker(view);
        RebuildGroupTables();
        _lastManagementReport = new CareChanged([.. _isManaged], view.Configuration.Properties.MaintenanceMode);
    }

    public OperatorState State { get; private set; } = OperatorState.Initial;

    public LifetimeCountdowns Countdowns { get; } = new();

    /// <summary>
    /// Whether some group has a move that is not yet confirmed or withdrawn (<see cref="GroupOverride.Moving"/>).
    /// </summary>
    public bool HasOpenMoves { get; private set; }

    /// <summary>By group: whether it should run, according to the configuration or an operator's command.</summary>
    public IReadOnlyList<bool> ShouldRun => _shouldRun;

    /// <inheritdoc cref="Situation.EnabledMemberCounts"/>
    public IReadOnlyList<int> EnabledMembers => _enabledMembers;

    /// <summary>By group: whether it may be started and stopped.</summary>
    public IReadOnlyList<bool> IsManaged => _isManaged;

    /// <summary>Whether this node is under maintenance, so that nothing is started, stopped or monitored.</summary>
    public bool IsUnderMaintenance => _lastManagementReport.IsUnderMaintenance;

    /// <summary>By group: the node to which an operator moved it, if one did.</summary>
    public IReadOnlyList<NodeId?> PreferredNodes => _preferredNodes;

    /// <summary>By group: the nodes from which an operator has banned it.</summary>
    public IReadOnlyList<NodeSet> BannedNodes => _bannedNodes;

    /// <summary>Members of the view that must hold the state, and are not known to.</summary>
    public NodeSet LaggingMembers => _acknowledgements.GetLaggingMembers(State);

    /// <summary>On the coordinator: whether the state is stored so that no crash can undo it.</summary>
    public bool IsDurable =>
        LaggingMembers.IsEmpty && (_acknowledgements.IsProtocolLevelOne || _log.IsCommitted(State));

    /// <summary>
    /// Whether a write to the log is pending. Planning waits for it, so that actions are sent only after the decision
    /// is on disk.
    /// </summary>
    public bool IsBeingLogged => _log.IsResponsePending;

    /// <summary>The state on this node's disk.</summary>
    private OperatorState StoredState =>
        _log.State is { } logged && !IsOlderThanRecord(logged) ? logged : _recordedState;

    private bool IsRemote => !_view.Configuration.MemberNodes.Contains(_view.Self);

    /// <summary>Whether the log has caught up and holds a state, so that no member's copy can be newer.</summary>
    private bool IsLogAuthoritative => _log is { IsCaughtUp: true, State: not null };

    /// <summary>Loads the state from this node's record when the node starts.</summary>
    public void Restore(IReadOnlyList<Record> records, Effects effects)
    {
        Invariant.That(_view.Current is null);
        Invariant.That(_log.State is null); // The log is delivered later, and must override the record.
        _recordedState = records.OfType<OperatorRecord>().SingleOrDefault()?.State ?? _recordedState;
        SetState(StoredState, effects);
    }

    /// <summary>
    /// Begins a view, and discards changes that have not reached the log, because they could hide what others have
    /// confirmed.
    /// </summary>
    public void OnViewBegun(Effects effects)
    {
        // The protocol level never decreases.
        Invariant.That(IsRemote || !_acknowledgements.IsProtocolLevelOne || _log.State is null);
        _log.OnViewBegun();
        _acknowledgements.OnViewBegun();
        _isAheadOfLog = false;
        _hasDecidedInThisView = false;
        SetState(StoredState, effects);
    }

    /// <summary>
    /// Applies a new configuration. The group indexes have changed, so the executor is sent the unmanaged groups again.
    /// </summary>
    public void OnReconfigured(Effects effects)
    {
        State = ApplyRegroupings(State);
        RebuildGroupTables();
        Invariant.That(_isManaged.Length == _view.Configuration.Groups.Count);
        ReportManagementState(effects, isForced: true);
    }

    /// <summary>Handles the log's report, and chooses between the logged state and the current one.</summary>
    public void OnLogged(DecisionsLogged logged, Effects effects)
    {
        _log.OnLogged(logged);
        // The log cannot be ahead of this node's own decision. If it were, the next write would undo a decision.
        Invariant.That(!_hasDecidedInThisView || !StoredState.IsNewerThan(State));
        // A remote node is sent only agreed states, because no later leader could undo what is in its record.
        Invariant.That(!IsRemote || logged.IsAgreed);
        if (IsRemote && StoredState != _recordedState) WriteRecord(StoredState, effects);

        // A member acknowledges a stored state to the head only if that state makes something unmanaged.
        if (_view is { IsHead: false, Current: { } view } && OperatorStateAckTracker.HasUnmanagedParts(StoredState))
            effects.Send(view.Coordinator, new OperatorStateKept(view.Id, StoredState.Epoch, StoredState.Change));

        // Keep the current state if this node has decided it. A received state is kept only while it is newer than the
        // stored one, and the log may still lack it.
        _isAheadOfLog =
            _hasDecidedInThisView || (_isAheadOfLog && !IsLogAuthoritative && State.IsNewerThan(StoredState));
        SetState(_isAheadOfLog ? State : StoredState, effects);
    }

    /// <summary>Handles the operator state in a member's report to this node, which heads the view.</summary>
    public void ReceiveFromMember(NodeId from, OperatorState received, Effects effects)
    {
        Invariant.That(_view.IsHead && _view.Members.Contains(from));
        _acknowledgements.OnAcknowledged(from, received.Version);
        if (received.IsNewerThan(State) && !IsLogAuthoritative) Adopt(received, effects);
    }

    /// <summary>
    /// Adopts the coordinator's newer state, so that this node's status shows a confirmed command before its log has
    /// it.
    /// </summary>
    public void ReceiveFromCoordinator(OperatorState received, Effects effects)
    {
        Invariant.That(!_view.IsHead && !_hasDecidedInThisView);
        if (received.IsNewerThan(State) && received.Epoch == _view.Id.Packed) Adopt(received, effects);
    }

    /// <summary>At protocol level 1, which has no log: stores the coordinator's state, and acknowledges it.</summary>
    public void OnStateChosen(NodeId from, OperatorStateChosen chosen, Effects effects)
    {
        if (!_acknowledgements.IsProtocolLevelOne || !_view.IsFromCoordinator(from, chosen.View)) return;
        if (chosen.State.IsNewerThan(State)) Adopt(chosen.State, effects);
        Invariant.That(State == _recordedState); // The coordinator treats the reply as proof that the state is on disk.
        effects.Send(from, new OperatorStateKept(chosen.View, State.Epoch, State.Change));
    }

    /// <summary>
    /// Notes that a member has stored the state. Returns true if the message belongs to this view; all members may then
    /// have the state.
    /// </summary>
    public bool OnStateAcknowledged(NodeId from, OperatorStateKept acknowledgement)
    {
        if (!_view.IsReportToThisHead(from, acknowledgement.View)) return false;
        _acknowledgements.OnAcknowledged(from, (acknowledgement.Epoch, acknowledgement.Change));
        return true;
    }

    /// <summary>Applies an operator's command to the state.</summary>
    public void ApplyCommand(OperatorRequest request, Effects effects)
    {
        var next = State.After(_view.Id.Packed, request);
        // Drop the decisions about deleted resources. PruneOrNull returns null if there are none.
        Decide(next.PruneOrNull(_view.Configuration) ?? next, effects);
    }

    /// <summary>
    /// Ends a group's open move (<see cref="GroupOverride.Moving"/>). A successful move stays in force. A failed one is
    /// withdrawn, which removes its preferred node or its ban.
    /// </summary>
    public void EndMove(GroupOverride groupOverride, bool hasSucceeded, Effects effects)
    {
        var next = State.WithNextVersion(_view.Id.Packed, idempotencyKey: "")
            .WithOverride(groupOverride.WithoutSwitchover with { Moving = null });
        if (!hasSucceeded)
        {
            // A move away from a node is stored as a ban on that node. Null selects the preferred node instead.
            var bannedNode = groupOverride.IsMovingAway ? groupOverride.Moving : null;
            next = next.WithoutMoveOrBan(groupOverride.Group, bannedNode);
        }

        Decide(next, effects);
    }

    /// <summary>
    /// Returns whether the log has committed the current state, including the decisions of earlier views. Asks the log
    /// to catch up if necessary.
    /// </summary>
    public bool TryEnsureCommitted(Effects effects)
    {
        Invariant.That(!_acknowledgements.IsProtocolLevelOne);
        _log.RequestCatchUp(effects);
        return _log.IsCommitted(State);
    }

    /// <summary>
    /// Returns whether this node knows the idempotency keys of all confirmed commands. Normally it does, because any
    /// two quorums share a node. But absent nodes may have confirmed commands that no member knows: in a two-node
    /// cluster, where each node may have run alone, or under special quorum rules. In those cases, unless all nodes are
    /// present, the method asks the log to catch up, and returns false until it has.
    /// </summary>
    /// <param name="mayCountAsOff">
    /// True if this node has almost finished leaving, so that its peer may already treat it as off. The peer may then
    /// confirm commands alone, even without fencing (scenario <c>a-half-that-has-left-repeats-no-command</c>).
    /// </param>
    public bool TryEnsureAllKeysKnown(bool mayCountAsOff, Effects effects)
    {
        var cluster = _view.Configuration;
        // The peer in a pair can confirm commands alone only if it can fence this node, or treats it as off.
        var isPair = PairRules.MayPeerHaveRunAlone(cluster);
        var hasSpecialQuorumRules = !isPair && Electorate.IsNeededBy(cluster);
        var mayLackKeys = isPair ? cluster.Properties.FencingEnabled || mayCountAsOff : hasSpecialQuorumRules;
        if (!mayLackKeys || _acknowledgements.IsProtocolLevelOne) return true;
        var areAllNodesPresent = _view.Members.Contains(cluster.MemberNodes);
        if (areAllNodesPresent) return true;
        _log.RequestCatchUp(effects);
        return _log.IsCaughtUp;
    }

    /// <summary>Whether the state lists this idempotency key as accepted, or this node has executed it.</summary>
    public bool HasAcceptedKey(string idempotencyKey) =>
        State.Taken.Contains(idempotencyKey) || _executedKeys.Contains(idempotencyKey);

    /// <summary>
    /// Stores a command's idempotency key. Returns false if that was already done in this view. A key from an earlier
    /// view may never have been committed, so it is written again.
    /// </summary>
    public bool TryStoreKey(string idempotencyKey, Effects effects)
    {
        Invariant.That(idempotencyKey != "");
        // State.Taken lists the accepted idempotency keys.
        var isInState = State.Taken.Contains(idempotencyKey);
        if (isInState && _hasDecidedInThisView) return false;
        if (!HasAcceptedKey(idempotencyKey)) _executedKeys.Enqueue(idempotencyKey);
        if (_executedKeys.Count > OperatorCommand.MaxWaiting) _executedKeys.Dequeue();
        Decide(State.WithNextVersion(_view.Id.Packed, isInState ? "" : idempotencyKey), effects);
        Invariant.That(State.Taken.Contains(idempotencyKey));
        return true;
    }

    /// <summary>
    /// Removes the expired moves and bans, or records their remaining time, and returns true if it did either. Expiry
    /// is a decision like any other, so an expired entry cannot come back. Every member counts down, because it may
    /// become coordinator.
    /// </summary>
    /// <param name="haveAllReported">All members have reported, so none of them holds a newer state.</param>
    public bool TryExpireLifetimes(Instant now, LifetimeDue due, bool haveAllReported, Effects effects)
    {
        if (State.Lifetimes.Count == 0) return false;
        Countdowns.Update(State.Lifetimes, now, due.Date);
        // The timer is stale, because it was armed for another version of the state.
        if ((due.Epoch, due.Change) != State.Version) return false;
        var remainingSeconds = State.Lifetimes.Min(Countdowns.GetRemainingSeconds);
        // Expiry is decided at once. Merely recording the remaining time waits until the state is committed, because it
        // must not give an uncommitted state a newer version.
        var shouldUpdate =
            _view.IsCoordinator && haveAllReported && (remainingSeconds <= 0 || IsReadyToRecordRemainingTime(effects));
        if (shouldUpdate) Decide(Countdowns.Apply(State.WithNextVersion(_view.Id.Packed, idempotencyKey: "")), effects);
        else ArmLifetimeTimer(Math.Clamp(remainingSeconds, 1, DateRules.RecheckSeconds), effects);
        return shouldUpdate;
    }

    /// <summary>
    /// Whether a remaining time is due to be recorded, and the state is committed. Queries the log if necessary.
    /// </summary>
    private bool IsReadyToRecordRemainingTime(Effects effects) =>
        State.Lifetimes.Any(Countdowns.IsRecordDue) && TryEnsureCommitted(effects);

    /// <summary>
    /// Persists and replicates the state, once all members have reported. Returns true if the call has to be repeated.
    /// </summary>
    /// <remarks>
    /// The coordinator first drops the decisions about deleted resources. They would take up room forever, and would
    /// apply to the next resource with that name.
    /// </remarks>
    public bool Replicate(Effects effects)
    {
        Invariant.That(_view.IsHead);
        if (_view.IsCoordinator) DecidePendingCleanup(effects);

        if (_acknowledgements.IsProtocolLevelOne)
            effects.Send(LaggingMembers, new OperatorStateChosen(_view.Id, State));
        else if (_view.IsCoordinator && State.IsNewerThan(_log.State ?? OperatorState.Initial))
            WriteToLog(effects);
        return !LaggingMembers.IsEmpty;
    }

    /// <summary>Makes a new version of the state if a configuration change has deleted or renamed resources.</summary>
    private void DecidePendingCleanup(Effects effects)
    {
        var hasAnyDecision = State.Epoch > 0;
        if (hasAnyDecision && State.PruneOrNull(_view.Configuration) is { } pruned)
        {
            Decide(pruned.WithNextVersion(_view.Id.Packed, idempotencyKey: ""), effects);
            return;
        }

        // ApplyRegroupings renames groups in the state without giving it a new version, so the renames would never be
        // written. Followed is the last configuration revision whose renames a state includes.
        var hasUnstoredRenames = State.Followed > StoredState.Followed;
        if (hasUnstoredRenames && !State.IsNewerThan(StoredState))
            Decide(State.WithNextVersion(_view.Id.Packed, idempotencyKey: ""), effects);
    }

    /// <summary>
    /// Whether this is a remote node that has received a state older than its record. A new coordinator may send such a
    /// state before it has caught up, and it is then ignored. The exception is a record whose epoch is later than the
    /// current view's: the members have restarted from empty disks, so their lower version is the valid one.
    /// </summary>
    private bool IsOlderThanRecord(OperatorState state) =>
        IsRemote && _recordedState.IsNewerThan(state) && _recordedState.Epoch <= _view.Id.Packed;

    private void WriteToLog(Effects effects)
    {
        Invariant.That(!IsRemote);
        _log.RequestCatchUp(effects);
        if (!_log.IsCaughtUp) return;
        // If this node has decided nothing, the state dates from protocol level 1 and the log has none. It moves into
        // the log as a decision of this view.
        Invariant.That(_hasDecidedInThisView || _log.State is null);
        if (!_hasDecidedInThisView) Decide(State.WithNextVersion(_view.Id.Packed, idempotencyKey: ""), effects);
        _log.Write(State, effects);
    }

    /// <summary>Makes a decision of this coordinator the current state. It is written to the log later.</summary>
    private void Decide(OperatorState state, Effects effects)
    {
        Invariant.That(_view.IsCoordinator && state.IsNewerThan(State));
        Invariant.That(state.Epoch >= _view.Id.Packed); // Else a copy from an earlier view could count as newer.
        _hasDecidedInThisView = true;
        Adopt(state, effects);
    }

    private void Adopt(OperatorState state, Effects effects)
    {
        Invariant.That(_view.Current is not null && !State.IsNewerThan(state));
        _isAheadOfLog = true;
        if (_acknowledgements.IsProtocolLevelOne) WriteRecord(state, effects);
        SetState(state, effects);
    }

    private void WriteRecord(OperatorState state, Effects effects)
    {
        _recordedState = state;
        effects.Write(new OperatorRecord(state));
    }

    /// <summary>
    /// Returns the state adapted to the group ids that configuration changes have renamed (<see cref="Regrouping"/>).
    /// </summary>
    private OperatorState ApplyRegroupings(OperatorState state) =>
        _log.Regroupings.Count == 0 ? state : Regrouping.ApplyPending(state, _log.Regroupings, _view.Configuration);

    private void SetState(OperatorState state, Effects effects)
    {
        state = ApplyRegroupings(state);
        if (state == State) return;
        // The lifetime timer belongs to one version of the state, so it is still valid if the version stays the same.
        var isTimerArmed = state.Version == State.Version && State.Lifetimes.Count > 0;
        State = state;
        RebuildGroupTables();
        if (!isTimerArmed) ArmLifetimeTimer(seconds: 0, effects);
        ReportManagementState(effects);
    }

    private void ArmLifetimeTimer(long seconds, Effects effects)
    {
        Invariant.That(seconds is >= 0 and <= DateRules.RecheckSeconds);
        if (State.Lifetimes.Count > 0)
            effects.After(TimeSpan.FromSeconds(seconds), new LifetimeDue(State.Epoch, State.Change));
    }

    /// <summary>
    /// Reports to the executor what is unmanaged or under maintenance. It must know that even when this node has lost
    /// all others.
    /// </summary>
    private void ReportManagementState(Effects effects, bool isForced = false)
    {
        Invariant.That(_view.Configuration.AllNodes.Contains(_view.Self));
        var isUnderMaintenance =
            _view.Configuration.Properties.MaintenanceMode || State.Maintenance.Contains(_view.Self);
        // Report only changes. The executor waits until the write that caused an event is durable, so a needless event
        // would delay every move (scenario a-move-waits-for-the-disk-of-the-coordinator-only).
        var isUnchanged = isUnderMaintenance == _lastManagementReport.IsUnderMaintenance
            && _isManaged.SequenceEqual(_lastManagementReport.IsManaged)
            && State.Maintenance == _lastManagementReport.Maintenance;
        if (isUnchanged && !isForced) return;
        _lastManagementReport =
            new CareChanged([.. _isManaged], isUnderMaintenance) { Maintenance = State.Maintenance };
        effects.Raise(_lastManagementReport);
    }

    /// <summary>Rebuilds the tables by group index from the state.</summary>
    private void RebuildGroupTables()
    {
        HasOpenMoves = State.Overrides.Any(each => each.Moving is not null);
        var groupCount = _view.Configuration.Groups.Count;
        if (_shouldRun.Length != groupCount)
        {
            _shouldRun = new bool[groupCount];
            _enabledMembers = new int[groupCount];
            _isManaged = new bool[groupCount];
            _preferredNodes = new NodeId?[groupCount];
            _bannedNodes = new NodeSet[groupCount];
        }
        foreach (var group in _view.Configuration.Groups)
        {
            _shouldRun[group.Index] = State.IsWanted(group);
            _enabledMembers[group.Index] = State.CountEnabledMembers(group);
            _isManaged[group.Index] = State.IsManaged(group);
            _preferredNodes[group.Index] = State.PreferredNode(group);
            var groupOverride = State.WordOn(group.Id);
            _bannedNodes[group.Index] = groupOverride.Banned;
        }
    }
}
