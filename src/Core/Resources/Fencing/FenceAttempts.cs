using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// The coordinator's side of fencing (paper 4.4.3). It keeps one attempt for each node that must be fenced. For each
/// try it sends a fence request to an executing member and waits for the result. After a failure it backs off and
/// retries with other members and devices in turn, until the node is confirmed off or no longer needs fencing.
/// </summary>
/// <remarks>
/// An "attempt" is the whole effort against one target, and a "try" is one request within it. Each try uses one
/// "level", a set of devices that fence the target together.
/// <list type="number">
/// <item><see cref="Reconcile"/> creates an attempt for each target that the resource manager or a fence command
/// names.</item>
/// <item><see cref="StartTry"/> sends the request to the executing member.</item>
/// <item><see cref="EndTry"/> ends the attempt if the target is confirmed off, or else schedules the next try.</item>
/// </list>
/// The attempt gets a new id at each step, so that outdated timers and replies do not match it.
/// <para>
/// While its power is being cut, a target is "barred" from joining the view. It is "kept out" if it actually tried to
/// join during that time. If the try fails, such a target gets time to join before the next try.
/// </para>
/// </remarks>
internal sealed class FenceAttempts(
    FencingState state, FenceLoopDetector loopDetector, ClusterConfiguration configuration)
{
    // An id has the incarnation in its high bits, and a counter in this many low bits.
    private const int CounterBits = 24;
    private const ulong MaxCounter = (1UL << CounterBits) - 1;
    private const int MaxBackoffDoublings = 6;

    private static readonly TimeSpan MaxBackoff = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan FirstBackoff = TimeSpan.FromMilliseconds(500);

    // By target node: the attempt in progress, the last fence command, and when that command arrived.
    private FenceAttempt?[] _attempts = new FenceAttempt?[configuration.Nodes.Count];
    private FenceOrdered?[] _commands = new FenceOrdered?[configuration.Nodes.Count];
    private Instant[] _commandReceivedAt = new Instant[configuration.Nodes.Count];

    // By target node: the end of the time that a kept-out node gets to join before it is fenced again.
    private Instant?[] _joinDeadlines = new Instant?[configuration.Nodes.Count];

    // By device: the members whose last check of the device failed.
    private NodeSet[] _membersWithFailedCheck = new NodeSet[configuration.Fencing.Count];

    // This node's incarnation, and the low bits of the last id.
    private ulong _incarnation;
    private ulong _idCounter;

    // The delay that the resource manager has requested before the first try.
    private TimeSpan _firstTryDelay;

    // The nodes that were last reported as barred from joining.
    private NodeSet _lastBarred;

    // The nodes whose last fence command came from the target itself. Such a command is from a resource agent, and not
    // from an operator, and the agent may repeat it after each boot.
    private NodeSet _selfRequested;

    /// <summary>The nodes that the resource manager wants fenced.</summary>
    public NodeSet RequestedTargets { get; private set; }

    /// <summary>
    /// The lost nodes that a committed revision removes, which may be fenced even without quorum. See
    /// <see cref="RemovedNodesLost"/>.
    /// </summary>
    public NodeSet RemovedLostNodes { get => field & configuration.AllNodes; set; }

    /// <summary>
    /// The nodes that have announced a restart. A coordinator that was out of the view learns of that together with the
    /// members' notices, when its resource manager has requested the fencing already.
    /// </summary>
    public NodeSet RestartingNodes { get; set; }

    /// <summary>Why the resource manager wants its targets fenced.</summary>
    public string Reason { get; private set; } = "";

    /// <summary>The state that was last reported to the other components.</summary>
    public FencingChanged LastReportedState { get; private set; } = new(ViewId.None, NodeSet.Empty, NodeSet.Empty);

    /// <summary>The extra wait before fencing while this node itself is impaired, and so may be at fault.</summary>
    public ImpairedFencingDelay ImpairedDelay { get; } = new(state);

    public IEnumerable<FenceAttempt> ActiveAttempts => _attempts.OfType<FenceAttempt>();

    /// <summary>The time that a node needs to regain contact with all members: a little over two tokens.</summary>
    private TimeSpan ReconnectTime => configuration.Timing.Patience;

    public void Start(ulong incarnation)
    {
        Invariant.That(incarnation > 0 && _incarnation == 0);
        Invariant.That(incarnation <= ulong.MaxValue >> CounterBits); // Else two incarnations would use the same ids.
        _incarnation = incarnation;
    }

    public void ApplyConfiguration(ClusterConfiguration next)
    {
        configuration = next;
        _membersWithFailedCheck = new NodeSet[next.Fencing.Count];
        RequestedTargets &= next.AllNodes;
        next.AllNodes.MakeRoomIn(ref _attempts);
        next.AllNodes.MakeRoomIn(ref _commands);
        next.AllNodes.MakeRoomIn(ref _commandReceivedAt);
        next.AllNodes.MakeRoomIn(ref _joinDeadlines);
    }

    public void OnDeviceCheckFailuresChanged(DeviceDoubted doubted) =>
        _membersWithFailedCheck[doubted.Device] = doubted.By;

    public void OnNodesKeptOut(NodesKeptOut keptOut)
    {
        Invariant.That(configuration.MemberNodes.Contains(keptOut.Nodes));
        foreach (var attempt in ActiveAttempts) attempt.WasTargetKeptOut |= keptOut.Nodes.Contains(attempt.Target);
    }

    /// <summary>
    /// Reports the nodes that must not join because their power is being cut. A request to a device cannot be
    /// cancelled, so a node that joined meanwhile would get resources and then lose them with its power
    /// (scenario <c>a-node-is-not-taken-in-while-its-power-switch-is-at-work</c>). Only the current coordinator bars a
    /// node. If a former coordinator did, its successor would consider the barred node lost and fence it
    /// (scenario <c>a-former-coordinator-keeps-no-node-out</c>).
    /// </summary>
    public void ReportBarred(Effects effects)
    {
        var barred = NodeSet.Empty;
        foreach (var attempt in _attempts)
            if (attempt is { IsExecuting: true, CutsPower: true } && state.IsQuorateCoordinator)
                barred += attempt.Target;
        Invariant.That(LastReportedState.Pending.Contains(barred)); // The status names each node that is kept out.
        if (barred == _lastBarred) return;
        _lastBarred = barred;
        effects.Raise(new NodesBarred(barred));
    }

    /// <summary>Replaces the set of nodes that the resource manager wants fenced.</summary>
    public void OnFencingRequested(Instant now, FenceWanted request, Effects effects)
    {
        Invariant.That(configuration.AllNodes.Contains(request.Targets));
        Invariant.That(request.Targets.IsEmpty || state.View is not null);
        RequestedTargets = request.Targets;
        Reason = request.Reason;
        _firstTryDelay = request.Delay;
        ImpairedDelay.AudibleTargets = request.Heard;
        Reconcile(now, effects);
    }

    /// <summary>
    /// Handles an operator's command to fence a node. The command is valid for this view only, and is sent again in the
    /// next.
    /// </summary>
    public void OnFenceCommand(Instant now, NodeId from, FenceOrdered command, Effects effects)
    {
        if (!state.IsQuorateCoordinator || state.View?.Id != command.View
            || !configuration.AllNodes.Contains(command.Target)) return;
        Invariant.That(state.IsQuorate);
        _commands[command.Target.Index] = command;
        _commandReceivedAt[command.Target.Index] = now;
        if (from == command.Target) _selfRequested += from;
        else _selfRequested -= command.Target;
        Reconcile(now, effects);
    }

    /// <summary>
    /// Starts an attempt for each node that needs fencing, and drops the attempts that are no longer needed and are not
    /// being executed.
    /// </summary>
    public void Reconcile(Instant now, Effects effects)
    {
        if (state.View is null) return;
        ImpairedDelay.ClearDelays(state.View.Nodes | state.KnownOff);
        foreach (var target in configuration.AllNodes)
        {
            var attempt = _attempts[target.Index];
            if (attempt is { IsExecuting: true } && !state.View.Contains(attempt.Executor))
                EndTry(now, attempt, FenceOutcome.Unknown, "the executing node was lost", effects);
            else if (attempt is { IsExecuting: false } && !NeedsFencing(target))
                _attempts[target.Index] = null;

            if (_attempts[target.Index] is null && NeedsFencing(target)) Start(now, target, effects);
        }

        ReportState(effects);
    }

    /// <summary>
    /// Starts the next try when its timer fires, unless the fence command has expired. The operator's node resends a
    /// command once per token, until the command times out. So a command that is no longer being resent is dropped.
    /// Otherwise a retry could power off a healthy node days later, when the device is repaired.
    /// </summary>
    public void OnTryDue(Instant now, FenceDue due, Effects effects)
    {
        var isCommandRetry =
            FindCommand(due.Target) is not null && FindCurrentAttempt(due.Target, due.Id) is { TryNumber: > 0 };
        var hasCommandExpired = isCommandRetry && now - _commandReceivedAt[due.Target.Index] > ReconnectTime;
        if (hasCommandExpired)
        {
            _commands[due.Target.Index] = null;
            Reconcile(now, effects);
        }

        if (FindCurrentAttempt(due.Target, due.Id) is { } attempt) StartTry(now, attempt, effects);
    }

    /// <summary>
    /// Retries the failed attempts without waiting for their backoff. Two waits still apply: the delay that keeps two
    /// partitions from fencing each other at the same moment, and the time that a kept-out node gets to join.
    /// </summary>
    public void SkipBackoff(Instant now, Effects effects)
    {
        foreach (var attempt in ActiveAttempts)
        {
            if (attempt is not { IsExecuting: false, TryNumber: > 0, Target: var target }) continue;
            var mayStillJoin = _joinDeadlines[target.Index] is { } deadline && deadline > now;
            if (mayStillJoin) continue;
            var delay = attempt.GetNextTryDelay(configuration.LevelsOf(target), state.Self);
            effects.After(delay, new FenceDue(target, attempt.Id));
        }
    }

    public void OnTryTimedOut(Instant now, FenceOverdue due, Effects effects)
    {
        if (FindCurrentAttempt(due.Target, due.Id) is { IsExecuting: true } attempt)
            EndTry(now, attempt, FenceOutcome.Unknown, "the executing node did not answer in time", effects);
    }

    /// <summary>
    /// Cancels a try whose request waited for a slow disk for longer than a heartbeat, and was therefore not sent. The
    /// decision to fence may be outdated by now. The slow disk also held back this node's membership messages, and the
    /// target may be missing from the view only for that reason. So the members get one token to form a new view
    /// before the need to fence is evaluated again.
    /// </summary>
    public void OnRequestHeldTooLong(FenceExecute request, Effects effects)
    {
        if (FindCurrentAttempt(request.Target, request.Id) is not { IsExecuting: true } attempt) return;
        Invariant.That(attempt.TryNumber > 0);
        attempt.IsExecuting = false;
        attempt.TryNumber--; // The request was never sent, so its executor and its device are still untried.
        attempt.Id = AllocateId();
        effects.After(configuration.Timing.Token, new FenceDue(attempt.Target, attempt.Id));
    }

    /// <summary>Ends the try that the executing member's reply belongs to. An outdated reply is ignored.</summary>
    public void OnExecuted(Instant now, NodeId from, FenceExecuted executed, Effects effects)
    {
        foreach (var attempt in _attempts)
        {
            if (attempt is not { IsExecuting: true } || attempt.Id != executed.Id || attempt.Executor != from) continue;
            // The executing member may have proved that a later incarnation (Life) is off as well.
            attempt.Incarnation = Math.Max(attempt.Incarnation, executed.Life);
            EndTry(now, attempt, executed.Outcome, executed.Text, effects, executed.At);
            Reconcile(now, effects);
            return;
        }
    }

    /// <summary>
    /// Counts the fencing of an incarnation for loop detection. If the node is now unsteady, reports that and sets the
    /// timer that ends it.
    /// </summary>
    public void CountFencing(Instant now, NodeId node, ulong incarnation, Effects effects)
    {
        if (!configuration.AllNodes.Contains(node)) return;
        var isUnsteady = loopDetector.RecordFencing(now, node, incarnation);
        if (!isUnsteady) return;
        effects.After(FenceLoopDetector.Window, new SteadyDue(node));
        ReportState(effects);
    }

    /// <summary>Reports changes of the fencing state to the other components.</summary>
    public void ReportState(Effects effects)
    {
        if (state.View is null) return;
        var pending = NodeSet.Empty;
        foreach (var attempt in _attempts)
            if (attempt is not null)
                pending += attempt.Target;

        // The standings say which nodes outside the view are off, were fenced, or have detached and ended their daemon.
        // Unsteady nodes were fenced too often lately. Fenced members are in the view, but cut off from their storage.
        var standings = state.Standings;
        Invariant.That(!standings.WithoutDaemon.Overlaps(state.View.Nodes));
        Invariant.That(standings.View.CompareTo(LastReportedState.View) >= 0);
        var detached = state.Detachments.Detached;
        var fencedMembers = state.FencedMembers;
        var haveStandingsChanged = LastReportedState.Standings != standings || LastReportedState.Detached != detached;
        var haveOtherFieldsChanged =
            LastReportedState.Pending != pending || LastReportedState.Unsteady != loopDetector.Unsteady
            || LastReportedState.Members != fencedMembers;
        if (!haveStandingsChanged && !haveOtherFieldsChanged) return;
        LastReportedState = new FencingChanged(standings.View, standings.Off, pending)
        {
            Fenced = standings.Fenced, Ended = standings.Ended, Unsteady = loopDetector.Unsteady, Detached = detached,
            Members = fencedMembers,
        };
        effects.Raise(LastReportedState);

        // The remaining events are for membership and quorum. They need only the standings, without remote nodes.
        if (!haveStandingsChanged) return;
        var members = configuration.MemberNodes;
        if (PairRules.FencedNodeKeepsQuorum(configuration)) effects.Raise(new PeersFenced(standings.Fenced & members));
        effects.Raise(new NodesKnownOff(standings.WithoutDaemon & members, standings.Fenced & members)
        {
            View = standings.View, Ended = standings.Ended,
        });
    }

    private bool NeedsFencing(NodeId target)
    {
        var isAwaited = RestartingNodes.Contains(target) && state.View?.Contains(target) == false;
        var isWanted = RequestedTargets.Contains(target) && !isAwaited;
        var isRequested = state.IsQuorateCoordinator && (isWanted || FindCommand(target) is not null);
        var isRemoved =
            RemovedLostNodes.Contains(target) && state.View?.Coordinator == state.Self && !state.View.Contains(target);

        // First wait for the members to report which nodes they know to be off, because the target may be one of them.
        return (isRequested || isRemoved) && state.IsNoticeWaitOver && !state.HasEnded(target);
    }

    private string GetReason(NodeId target)
    {
        if (FindCommand(target) is { } command) return $"ordered by {command.Operator}";
        if (RemovedLostNodes.Contains(target))
            return $"{configuration.NameOf(target)} has returned after its removal, and was lost";
        return Reason;
    }

    private bool IsOperatorCommand(NodeId target) =>
        FindCommand(target) is not null && !_selfRequested.Contains(target);

    /// <summary>
    /// Returns the valid fence command for the target, if any. A command does not apply to an incarnation that started
    /// after it was given.
    /// </summary>
    private FenceOrdered? FindCommand(NodeId target)
    {
        if (_commands[target.Index] is not { } command || state.View is not { } view) return null;
        var coversLastIncarnation = command.Life >= view.LastLifeOf(target);
        return command.View == view.Id && coversLastIncarnation ? command : null;
    }

    /// <summary>Creates the attempt against a target, and runs its first try at once or after its delay.</summary>
    private void Start(Instant now, NodeId target, Effects effects)
    {
        Invariant.That(_attempts[target.Index] is null && NeedsFencing(target));
        var attempt =
            new FenceAttempt(target, AllocateId()) { DelayRandom = FenceAttempt.DeriveRandom(now, state.Self) };
        _attempts[target.Index] = attempt;
        var delay = attempt.GetNextTryDelay(configuration.LevelsOf(target), state.Self);
        if (RequestedTargets.Contains(target)) delay += _firstTryDelay;

        // The following two delays do not apply to a fence command.
        var hasCommand = FindCommand(target) is not null;

        // In a pair, one node waits before it fences its lost peer, so that the two do not fence each other.
        var isLost = state.View is { } view && !view.Contains(target);
        if (!hasCommand && isLost) delay += PairHeadStart.GetDelayBeforeFencing(target, configuration);

        // A node that was kept out during an earlier try gets its time to join.
        if (!hasCommand && _joinDeadlines[target.Index] is { } until && until > now + delay) delay = until - now;

        // A relayed restart arrives just before a member's notice, but reaches this component a step after it. A timer
        // without a delay lets it catch up.
        var mayAnnounceRestart = configuration.Fencing.Any(each => each.LeavesPower && each.Targets.Contains(target));
        if (delay > TimeSpan.Zero || mayAnnounceRestart) effects.After(delay, new FenceDue(target, attempt.Id));
        else StartTry(now, attempt, effects);
    }

    /// <summary>
    /// Runs the next try: chooses a level and an executing member, and sends the fence request. The attempt is dropped
    /// if it is no longer needed, and the try is postponed while this node is impaired.
    /// </summary>
    private void StartTry(Instant now, FenceAttempt attempt, Effects effects)
    {
        Invariant.That(_attempts[attempt.Target.Index] == attempt && !attempt.IsExecuting);
        if (state.View is not { } view || !NeedsFencing(attempt.Target))
        {
            _attempts[attempt.Target.Index] = null;
            ReportState(effects);
            return;
        }

        // An impaired node waits before it fences a lost node, because the fault may be its own.
        if (FindCommand(attempt.Target) is null && !view.Contains(attempt.Target))
        {
            var wait = ImpairedDelay.GetOrStartDelay(now, attempt.Target);
            if (wait is { Ticks: > 0 })
            {
                attempt.Id = AllocateId();
                effects.After(wait, new FenceDue(attempt.Target, attempt.Id));
                return;
            }
        }

        // Each try is a separate request, aimed at the incarnations that are known when it is sent.
        attempt.Incarnation = view.LastLifeOf(attempt.Target);
        attempt.StartedAt = now;
        attempt.Reason = GetReason(attempt.Target);
        attempt.TryNumber++;
        attempt.Id = AllocateId();
        var levels = configuration.LevelsOf(attempt.Target);

        // The choice of the executor considers which members have failed to check a device of this level.
        var membersWithFailedCheck = NodeSet.Empty;
        foreach (var device in attempt.ChooseLevel(levels)?.Devices ?? [])
            membersWithFailedCheck |= _membersWithFailedCheck[device.Index];
        if (attempt.ChooseExecutor(view, state.Self, levels.Count, membersWithFailedCheck) is not { } executor)
        {
            EndTry(now, attempt, FenceOutcome.Failed, "no other member is left to do it", effects);
            return;
        }

        attempt.Executor = executor;
        if (attempt.ChooseLevel(levels) is not { } level)
        {
            EndTry(now, attempt, FenceOutcome.Failed, "no fencing device is configured for this node", effects);
            return;
        }

        Invariant.That(executor != attempt.Target && view.Contains(executor));
        SendRequest(attempt, view, level, executor, effects);
    }

    /// <summary>Sends the fence request of a try to its executor, and sets the timer for the reply.</summary>
    private void SendRequest(FenceAttempt attempt, View view, FencingLevel level, NodeId executor, Effects effects)
    {
        attempt.IsExecuting = true;
        // Only a real power switch cuts the power. A watchdog, a kdump device or a fabric switch does not.
        attempt.CutsPower =
            level.FencingSwitches.Any(each => each is { IsWatchdog: false, IsKdump: false, LeavesPower: false });
        effects.Raise(new FenceBegun(attempt.Target, attempt.Executor, level.Id, attempt.TryNumber));

        // The executor may leave a repeatedly fenced node powered off, unless an operator has ordered this fencing.
        var mayLeaveOff = view.Level >= FeatureLevel.RebootLimits && !IsOperatorCommand(attempt.Target);
        var request = new FenceExecute(
            view.Id, attempt.Id, attempt.Target, attempt.Incarnation, level.Id, attempt.TryNumber, attempt.Reason,
            MayLeaveOff: mayLeaveOff);
        effects.Send(executor, request, staleAfter: configuration.Timing.Heartbeat);
        var replyTimeout = level.AttemptTimeout + configuration.Timing.Token;
        effects.After(replyTimeout, new FenceOverdue(attempt.Target, attempt.Id));
    }

    /// <summary>
    /// Reports the result of a try. A confirmation ends the attempt, and any other outcome schedules the next try.
    /// </summary>
    /// <param name="repliedAt">The wall-clock time of the last device's reply; zero if there was none.</param>
    private void EndTry(
        Instant now, FenceAttempt attempt, FenceOutcome outcome, string text, Effects effects, long repliedAt = 0)
    {
        Invariant.That(state.View is not null);
        // Only a request that was sent can be confirmed.
        Invariant.That(outcome != FenceOutcome.Confirmed || attempt.IsExecuting);
        attempt.IsExecuting = false;
        Invariant.That(_attempts[attempt.Target.Index] == attempt);
        var level = attempt.ChooseLevel(configuration.LevelsOf(attempt.Target))?.Id ?? "";
        var entry = new FenceEntry(
            attempt.Target, state.Self, attempt.Executor, level, attempt.TryNumber, outcome, now - attempt.StartedAt,
            text, attempt.Reason, repliedAt, attempt.Id);
        FenceHistoryWriter.SendToBacklog(entry, state.View, state.Self, effects);

        // An unconfirmed try counts too, because a node may be back before its watchdog's reset is confirmed. It counts
        // for the incarnation at which it was aimed (scenario a-resource-stays-on-a-node-that-was-reset-only-twice).
        CountFencing(now, attempt.Target, attempt.Incarnation, effects);
        if (outcome == FenceOutcome.Confirmed)
        {
            _attempts[attempt.Target.Index] = null;
            state.RecordFact(new OffFact(attempt.Target, attempt.Incarnation, OffReason.Fenced), effects);
            return;
        }

        attempt.Id = AllocateId();
        // A node that was kept out gets time to join before the next try, even if that try belongs to a new attempt
        // (scenario `a-kept-out-node-has-its-time-to-join-also-after-another-view`).
        if (attempt.WasTargetKeptOut) _joinDeadlines[attempt.Target.Index] = now + ReconnectTime;
        var pause =
            GetBackoff(attempt.TryNumber) + attempt.GetNextTryDelay(configuration.LevelsOf(attempt.Target), state.Self);
        if (attempt.WasTargetKeptOut && pause < ReconnectTime) pause = ReconnectTime;
        attempt.WasTargetKeptOut = false;
        effects.After(pause, new FenceDue(attempt.Target, attempt.Id));
    }

    /// <summary>Returns the attempt against the target, or null unless its current try has the given id.</summary>
    private FenceAttempt? FindCurrentAttempt(NodeId target, ulong id) =>
        _attempts[target.Index] is { } attempt && attempt.Id == id ? attempt : null;

    // Ids are unique across all incarnations of this node, so that a late reply never matches another request.
    private ulong AllocateId()
    {
        Invariant.That(_incarnation > 0 && _idCounter < MaxCounter);
        _idCounter++;
        return (_incarnation << CounterBits) + _idCounter;
    }

    private static TimeSpan GetBackoff(int tryNumber)
    {
        Invariant.That(tryNumber > 0);
        var backoff = new TimeSpan(FirstBackoff.Ticks << Math.Min(tryNumber - 1, MaxBackoffDoublings));
        return backoff < MaxBackoff ? backoff : MaxBackoff;
    }
}
