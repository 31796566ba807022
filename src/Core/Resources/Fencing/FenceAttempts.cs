using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// The coordinator's side of fencing (paper 4.4.3). It keeps one attempt for each node that must be fenced. For each
/// try it sends a fence request to an executing member and waits for the result. After a failure it backs off and
/// retries with other members and devices in turn, until the node is confirmed off or no longer needs fencing.
/// </summary>
internal sealed class FenceAttempts(OffKnowledge off, FenceRate rate, ClusterConfiguration configuration)
{
    // An id has the incarnation in its high bits, and a counter in this many low bits.
    private const int IdBits = 24;
    private const ulong MaxIds = (1UL << IdBits) - 1;
    private const int MaxBackoffDoublings = 6;

    private static readonly TimeSpan BackoffMax = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan BackoffFirst = TimeSpan.FromMilliseconds(500);

    // By target node: the attempt in progress, the last fence command, and when that command arrived.
    private FenceAttempt?[] _attempts = new FenceAttempt?[configuration.Nodes.Count];
    private FenceOrdered?[] _ordered = new FenceOrdered?[configuration.Nodes.Count];
    private Instant[] _orderedAt = new Instant[configuration.Nodes.Count];

    // By target node: until when a node that was kept out of the view may join before it is fenced again.
    private Instant?[] _joinsUntil = new Instant?[configuration.Nodes.Count];

    // By device: the members whose last check of the device failed.
    private NodeSet[] _doubters = new NodeSet[configuration.Fencing.Count];
    private ulong _incarnation;
    private ulong _nextId;

    // The delay that the resource manager has requested before the first try.
    private TimeSpan _delay;

    // The nodes that were last reported as barred from joining.
    private NodeSet _barred;

    // The nodes whose last fence command came from themselves. Only an agent issues such a command, and it may do so
    // again after each boot.
    private NodeSet _terminating;

    /// <summary>The nodes that the resource manager wants fenced.</summary>
    public NodeSet Wanted { get; private set; }

    /// <inheritdoc cref="RemovedNodesLost"/>
    public NodeSet Removed { get => field & configuration.AllNodes; set; }

    /// <summary>Why the resource manager wants its targets fenced.</summary>
    public string Reason { get; private set; } = "";

    /// <summary>The state that was last reported to the other components.</summary>
    public FencingChanged LastReported { get; private set; } = new(ViewId.None, NodeSet.Empty, NodeSet.Empty);

    public ImpairedWait Impaired { get; } = new(off);

    public IEnumerable<FenceAttempt> All => _attempts.OfType<FenceAttempt>();

    public void Begin(ulong incarnation)
    {
        Invariant.That(incarnation > 0 && _incarnation == 0);
        Invariant.That(incarnation <= ulong.MaxValue >> IdBits); // Else two incarnations would use the same ids.
        _incarnation = incarnation;
    }

    public void ApplyConfiguration(ClusterConfiguration next)
    {
        configuration = next;
        _doubters = new NodeSet[next.Fencing.Count];
        Wanted &= next.AllNodes;
        next.AllNodes.MakeRoomIn(ref _attempts);
        next.AllNodes.MakeRoomIn(ref _ordered);
        next.AllNodes.MakeRoomIn(ref _orderedAt);
        next.AllNodes.MakeRoomIn(ref _joinsUntil);
    }

    public void OnDeviceDoubted(DeviceDoubted doubted) => _doubters[doubted.Device] = doubted.By;

    public void OnNodesKeptOut(NodesKeptOut keptOut)
    {
        Invariant.That(configuration.MemberNodes.Contains(keptOut.Nodes));
        foreach (var attempt in All) attempt.KeepsOut |= keptOut.Nodes.Contains(attempt.Target);
    }

    /// <summary>
    /// Reports the nodes that must not join because their power is being cut. A request to a device cannot be
    /// cancelled, so a node that joined meanwhile would get resources and then lose them with its power
    /// (a-node-is-not-taken-in-while-its-power-switch-is-at-work). Only the current coordinator keeps a node out,
    /// because a successor would consider that node lost and fence it (a-former-coordinator-keeps-no-node-out).
    /// </summary>
    public void ReportBarred(Effects effects)
    {
        var barred = NodeSet.Empty;
        foreach (var attempt in _attempts)
            if (attempt is { IsExecuting: true, CutsPower: true } && off.IsInCharge)
                barred += attempt.Target;
        Invariant.That(LastReported.Pending.Contains(barred)); // The status names each node that is kept out.
        if (barred == _barred) return;
        _barred = barred;
        effects.Raise(new NodesBarred(barred));
    }

    /// <summary>Replaces the set of nodes that the resource manager wants fenced.</summary>
    public void OnWanted(Instant now, FenceWanted wanted, Effects effects)
    {
        Invariant.That(configuration.AllNodes.Contains(wanted.Targets));
        Invariant.That(wanted.Targets.IsEmpty || off.View is not null);
        Wanted = wanted.Targets;
        Reason = wanted.Reason;
        _delay = wanted.Delay;
        Impaired.Heard = wanted.Heard;
        Reconcile(now, effects);
    }

    /// <summary>
    /// Handles an operator's command to fence a node. The command is valid for this view only, and is sent again in the
    /// next.
    /// </summary>
    public void OnOrdered(Instant now, NodeId from, FenceOrdered ordered, Effects effects)
    {
        if (!off.IsInCharge || off.View?.Id != ordered.View || !configuration.AllNodes.Contains(ordered.Target)) return;
        Invariant.That(off.IsQuorate);
        _ordered[ordered.Target.Index] = ordered;
        _orderedAt[ordered.Target.Index] = now;
        _terminating = from == ordered.Target ? _terminating + from : _terminating - ordered.Target;
        Reconcile(now, effects);
    }

    /// <summary>
    /// Starts an attempt for each node that needs fencing, and drops the attempts that are no longer needed and are not
    /// being executed.
    /// </summary>
    public void Reconcile(Instant now, Effects effects)
    {
        if (off.View is null) return;
        Impaired.Forget(off.View.Nodes | off.KnownOff);
        foreach (var target in configuration.AllNodes)
        {
            var attempt = _attempts[target.Index];
            if (attempt is { IsExecuting: true } && !off.View.Contains(attempt.Executor))
                End(now, attempt, FenceOutcome.Unknown, "the executing node was lost", effects);
            else if (attempt is { IsExecuting: false } && !NeedsFencing(target))
                _attempts[target.Index] = null;

            if (_attempts[target.Index] is null && NeedsFencing(target)) Begin(now, target, effects);
        }

        Report(effects);
    }

    /// <summary>
    /// Starts the next try when its timer fires, unless the fence command has expired. A command is resent once per
    /// token until it times out, and is not retried after that. Otherwise it could power off a healthy node days later,
    /// when the device is repaired.
    /// </summary>
    public void OnDue(Instant now, FenceDue due, Effects effects)
    {
        var isCommandRetry = OrderFor(due.Target) is not null && Current(due.Target, due.Id) is { Number: > 0 };
        if (isCommandRetry && now - _orderedAt[due.Target.Index] > configuration.Timing.Patience)
        {
            _ordered[due.Target.Index] = null;
            Reconcile(now, effects);
        }

        if (Current(due.Target, due.Id) is { } attempt) Execute(now, attempt, effects);
    }

    /// <summary>
    /// Retries the failed attempts without waiting for their backoff. The delay that decides a fence race still
    /// applies, and so does the time that a node is given to join.
    /// </summary>
    public void SkipBackoff(Instant now, Effects effects)
    {
        foreach (var attempt in All)
        {
            if (attempt is not { IsExecuting: false, Number: > 0, Target: var target }) continue;
            var mayStillJoin = _joinsUntil[target.Index] is { } deadline && deadline > now;
            if (mayStillJoin) continue;
            var delay = attempt.NextDelay(configuration.LevelsOf(target), off.Self);
            effects.After(delay, new FenceDue(target, attempt.Id));
        }
    }

    public void OnOverdue(Instant now, FenceOverdue due, Effects effects)
    {
        if (Current(due.Target, due.Id) is { IsExecuting: true } attempt)
            End(now, attempt, FenceOutcome.Unknown, "the executing node did not answer in time", effects);
    }

    /// <summary>
    /// Cancels a try whose request was held back by a slow disk for longer than a heartbeat, since membership may
    /// change with every heartbeat. The same disk also held back this node's membership promises, so a view that
    /// includes the target may only have been waiting for them. That view gets one token to form before the need to
    /// fence is evaluated again.
    /// </summary>
    public void OnOrderHeld(FenceExecute order, Effects effects)
    {
        if (Current(order.Target, order.Id) is not { IsExecuting: true } attempt) return;
        Invariant.That(attempt.Number > 0);
        attempt.IsExecuting = false;
        attempt.Number--; // The request was never sent, so its executor and its device are still untried.
        attempt.Id = NextId();
        effects.After(configuration.Timing.Token, new FenceDue(attempt.Target, attempt.Id));
    }

    /// <summary>Ends the try that the executing member's reply belongs to. An outdated reply is ignored.</summary>
    public void OnExecuted(Instant now, NodeId from, FenceExecuted executed, Effects effects)
    {
        foreach (var attempt in _attempts)
        {
            if (attempt is not { IsExecuting: true } || attempt.Id != executed.Id || attempt.Executor != from) continue;
            attempt.Incarnation = Math.Max(attempt.Incarnation, executed.Life);
            End(now, attempt, executed.Outcome, executed.Text, effects, executed.At);
            Reconcile(now, effects);
            return;
        }
    }

    /// <summary>Reports changes of the fencing state to the other components.</summary>
    public void Report(Effects effects)
    {
        if (off.View is null) return;
        var pending = NodeSet.Empty;
        foreach (var attempt in _attempts)
            if (attempt is not null)
                pending += attempt.Target;
        var standings = off.Standings;
        Invariant.That(!standings.Gone.Overlaps(off.View.Nodes));
        Invariant.That(standings.View.CompareTo(LastReported.View) >= 0);
        var detached = off.Detachments.Away;
        var inView = off.FencedMembers;
        var isNew = LastReported.Standings != standings || LastReported.Detached != detached;
        var isRestUnchanged =
            LastReported.Pending == pending && LastReported.Unsteady == rate.Unsteady && LastReported.Members == inView;
        if (!isNew && isRestUnchanged) return;
        LastReported = new FencingChanged(standings.View, standings.Off, pending)
        {
            Fenced = standings.Fenced, Ended = standings.Ended, Unsteady = rate.Unsteady, Detached = detached,
            Members = inView,
        };
        effects.Raise(LastReported);
        if (!isNew) return;
        var members = configuration.MemberNodes;
        if (PairRules.FencedNodeKeepsQuorum(configuration)) effects.Raise(new PeersFenced(standings.Fenced & members));
        effects.Raise(new NodesKnownOff(standings.Gone & members, standings.Fenced & members)
        {
            View = standings.View, Ended = standings.Ended,
        });
    }

    private bool NeedsFencing(NodeId target)
    {
        var isWanted = off.IsInCharge && (Wanted.Contains(target) || OrderFor(target) is not null);
        var isRemoved = Removed.Contains(target) && off.View?.Coordinator == off.Self && !off.View.Contains(target);
        return (isWanted || isRemoved) && off.HasHeardOthers && !off.IsOver(target);
    }

    private string ReasonFor(NodeId target) =>
        OrderFor(target) is { } order ? $"ordered by {order.Operator}"
        : Removed.Contains(target) ? $"{configuration.NameOf(target)} has returned after its removal, and was lost"
        : Reason;

    private bool IsByOperator(NodeId target) => OrderFor(target) is not null && !_terminating.Contains(target);

    /// <summary>
    /// Returns the valid fence command for the target, if any. A command does not apply to an incarnation that started
    /// after it was given.
    /// </summary>
    private FenceOrdered? OrderFor(NodeId target) =>
        _ordered[target.Index] is { } order && order.View == off.View?.Id
        && order.Life >= off.View.LastLifeOf(target)
            ? order
            : null;

    /// <summary>Creates the attempt against a target, and runs its first try at once or after its delay.</summary>
    private void Begin(Instant now, NodeId target, Effects effects)
    {
        Invariant.That(_attempts[target.Index] is null && NeedsFencing(target));
        var attempt = new FenceAttempt(target, NextId()) { Draw = FenceAttempt.DrawAt(now, off.Self) };
        _attempts[target.Index] = attempt;
        var delay = attempt.NextDelay(configuration.LevelsOf(target), off.Self);
        if (Wanted.Contains(target)) delay += _delay;
        // In a pair, one node waits before it fences its lost peer, so that the two do not fence each other.
        if (OrderFor(target) is null && off.View?.Contains(target) == false)
            delay += PairLead.For(target, configuration);
        if (OrderFor(target) is null && _joinsUntil[target.Index] is { } until && until > now + delay)
            delay = until - now;
        if (delay > TimeSpan.Zero) effects.After(delay, new FenceDue(target, attempt.Id));
        else Execute(now, attempt, effects);
    }

    /// <summary>
    /// Runs the next try: chooses a level and an executing member, and sends the fence request. The attempt is dropped
    /// if it is no longer needed, and the try is postponed while this node is impaired.
    /// </summary>
    private void Execute(Instant now, FenceAttempt attempt, Effects effects)
    {
        Invariant.That(_attempts[attempt.Target.Index] == attempt && !attempt.IsExecuting);
        if (off.View is not { } view || !NeedsFencing(attempt.Target))
        {
            _attempts[attempt.Target.Index] = null;
            Report(effects);
            return;
        }

        if (OrderFor(attempt.Target) is null && !view.Contains(attempt.Target))
        {
            var wait = Impaired.Defer(now, attempt.Target);
            if (wait is { Ticks: > 0 })
            {
                attempt.Id = NextId();
                effects.After(wait, new FenceDue(attempt.Target, attempt.Id));
                return;
            }
        }

        // Each try is a separate request, aimed at the incarnations that are known when it is sent.
        attempt.Incarnation = view.LastLifeOf(attempt.Target);
        attempt.Since = now;
        attempt.Reason = ReasonFor(attempt.Target);
        attempt.Number++;
        attempt.Id = NextId();
        var levels = configuration.LevelsOf(attempt.Target);
        var doubters = NodeSet.Empty;
        foreach (var device in attempt.LevelAmong(levels)?.Devices ?? []) doubters |= _doubters[device.Index];
        if (attempt.ExecutorAmong(view, off.Self, levels.Count, doubters) is not { } executor)
        {
            End(now, attempt, FenceOutcome.Failed, "no other member is left to do it", effects);
            return;
        }

        attempt.Executor = executor;
        if (attempt.LevelAmong(levels) is not { } level)
        {
            End(now, attempt, FenceOutcome.Failed, "no fencing device is configured for this node", effects);
            return;
        }

        Invariant.That(executor != attempt.Target && view.Contains(executor));
        attempt.IsExecuting = true;
        attempt.CutsPower =
            level.Switches.Any(each => each is { IsWatchdog: false, IsKdump: false, LeavesPower: false });
        effects.Raise(new FenceBegun(attempt.Target, attempt.Executor, level.Id, attempt.Number));
        var order = new FenceExecute(
            view.Id, attempt.Id, attempt.Target, attempt.Incarnation, level.Id, attempt.Number, attempt.Reason,
            MayLeaveOff: view.Level >= FeatureLevel.RebootLimits && !IsByOperator(attempt.Target));
        effects.Send(executor, order, staleAfter: configuration.Timing.Heartbeat);
        var limit = level.AttemptTimeout + configuration.Timing.Token;
        effects.After(limit, new FenceOverdue(attempt.Target, attempt.Id));
    }

    /// <summary>
    /// Reports the result of a try. A confirmation ends the attempt, and any other outcome schedules the next try.
    /// </summary>
    /// <param name="at">The wall-clock time of the last device's reply; zero if there was none.</param>
    private void End(Instant now, FenceAttempt attempt, FenceOutcome outcome, string text, Effects effects, long at = 0)
    {
        Invariant.That(off.View is not null);
        // Only a request that was sent can be confirmed.
        Invariant.That(outcome != FenceOutcome.Confirmed || attempt.IsExecuting);
        attempt.IsExecuting = false;
        Invariant.That(_attempts[attempt.Target.Index] == attempt);
        var level = attempt.LevelAmong(configuration.LevelsOf(attempt.Target))?.Id ?? "";
        var entry = new FenceEntry(
            attempt.Target, off.Self, attempt.Executor, level, attempt.Number, outcome, now - attempt.Since, text,
            attempt.Reason, at, attempt.Id);
        FenceAnnouncements.Report(entry, off.View, off.Self, effects);
        if (outcome == FenceOutcome.Confirmed)
        {
            _attempts[attempt.Target.Index] = null;
            off.Learn(new OffFact(attempt.Target, attempt.Incarnation, OffReason.Fenced), effects);
            return;
        }

        attempt.Id = NextId();
        // A node that was kept out gets time to join before the next try, even if that try belongs to a new attempt
        // (a-kept-out-node-has-its-time-to-join-also-after-another-view).
        if (attempt.KeepsOut) _joinsUntil[attempt.Target.Index] = now + configuration.Timing.Patience;
        var pause = Backoff(attempt.Number) + attempt.NextDelay(configuration.LevelsOf(attempt.Target), off.Self);
        if (attempt.KeepsOut && pause < configuration.Timing.Patience) pause = configuration.Timing.Patience;
        attempt.KeepsOut = false;
        effects.After(pause, new FenceDue(attempt.Target, attempt.Id));
    }

    /// <summary>Returns the attempt against the target, or null unless its current try has the given id.</summary>
    private FenceAttempt? Current(NodeId target, ulong id) =>
        _attempts[target.Index] is { } attempt && attempt.Id == id ? attempt : null;

    // Ids are unique across all incarnations of this node, so that a late reply never matches another request.
    private ulong NextId()
    {
        Invariant.That(_incarnation > 0 && _nextId < MaxIds);
        _nextId++;
        return (_incarnation << IdBits) + _nextId;
    }

    private static TimeSpan Backoff(int attempts)
    {
        Invariant.That(attempts > 0);
        var backoff = new TimeSpan(BackoffFirst.Ticks << Math.Min(attempts - 1, MaxBackoffDoublings));
        return backoff < BackoffMax ? backoff : BackoffMax;
    }
}
