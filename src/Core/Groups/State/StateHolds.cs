using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Tracks the entries that clients on this node hold or wait for, and reports to each client when that changes. Each
/// report is derived from the replicated state alone: whether the request is the entry's holder or one of its waiters.
/// </summary>
/// <remarks>
/// A "hold" is a client's request that keeps an entry in existence for as long as the request lasts. Its life is:
/// <list type="number">
/// <item><c>Begin</c> submits a command to the replicated log. The command's number identifies the hold.</item>
/// <item><see cref="OnApplied"/> tells the client that it holds the entry, or that it waits for it.</item>
/// <item>When the client ends its call, another command releases the entry.</item>
/// </list>
/// An exclusive hold has one holder and a queue of waiters, and needs this node's lease, which <c>Tenure</c> tracks.
/// <para>
/// A semaphore is built from holds: each client holds an exclusive entry of its own, which is called its "place" in the
/// semaphore's queue. If the semaphore's limit is N, the clients with the N oldest places have the permits.
/// </para>
/// </remarks>
internal sealed class StateHolds(
    NodeId self, StateMachine machine, PendingRequests requests, Tenure leaseTracker, Authority authority)
{
    // The holds, by the number of the command that requested them.
    private readonly SortedDictionary<ulong, Hold> _holds = [];

    // Exclusive requests that wait until this node has a lease.
    private readonly List<HoldEntry> _deferredRequests = [];

    // Caches the queue of the last semaphore checked, because all its waiters on this node are checked in a row. It has
    // the key that was looked up, the last applied point of the log at that time, and the result of GetQueueRevisions.
    private (string PlaceKey, LogPoint AppliedAt, ulong[] Revisions)? _cachedQueue;

    public int Count => _holds.Count + _deferredRequests.Count;

    /// <summary>Requests a permit, by holding an exclusive entry that is a place in the semaphore's queue.</summary>
    public void Begin(HoldPermit permit, Effects effects)
    {
        if (!permit.IsSound)
        {
            effects.Answer(permit.Call, new HoldTold(HoldState.Ended, Token: 0, StateOutcome.Invalid));
        }
        else if (GetQueueRevisions(permit.Key).Length >= HoldPermit.MaxQueueLength)
        {
            effects.Answer(permit.Call, new HoldTold(HoldState.Ended, Token: 0, StateOutcome.Full));
        }
        else
        {
            var hold = new HoldEntry(permit.Key, permit.Text, IsExclusive: true)
            {
                Call = permit.Call, Permits = permit.Limit,
            };
            Begin(hold, effects);
        }
    }

    /// <summary>Submits a request to hold an entry. An exclusive one is deferred until this node has a lease.</summary>
    public void Begin(HoldEntry hold, Effects effects)
    {
        var command = StateCommand.Of(
            new StateAction(StateActionKind.Hold, hold.Key, hold.Value, hold.IsExclusive));
        var refusal = authority.IsLeaving ? StateOutcome.Unavailable : requests.FindRefusal(command);
        if (refusal is { } refused)
        {
            effects.Answer(hold.Call, new HoldTold(HoldState.Ended, Token: 0, refused));
            return;
        }

        if (hold.IsExclusive && !leaseTracker.MayClientsHold)
        {
            _deferredRequests.Add(hold);
            return;
        }

        var number = requests.Submit(command, call: null, effects);
        Invariant.That(requests.IsPending(number), number); // Else the hold would miss its result.
        _holds.Add(number, new Hold(hold, ReportedState: null));
    }

    /// <summary>
    /// Handles a change of this node's lease. When the lease ends, exclusive holders lose their entries. A waiting
    /// request is withdrawn, and submitted again with the next lease. If the request stayed in the queue, the other
    /// nodes might grant it the entry and then revoke the grant. This node would apply the grant first, and tell the
    /// client that it holds an entry which it has already lost.
    /// </summary>
    public void OnClientLeaseChanged(ClientLeaseChange change, Effects effects)
    {
        if (change == ClientLeaseChange.Confirmed) BeginDeferred(effects);
        if (change != ClientLeaseChange.Ended) return;
        foreach (var (number, hold) in _holds.Where(each => each.Value.Request.IsExclusive).ToArray())
        {
            if (hold.ReportedState == HoldState.Held) End(number, hold, StateOutcome.Unavailable, effects);
            else if (_holds.Remove(number)) _deferredRequests.Add(hold.Request);
            SubmitRelease(number, hold, effects);
        }
    }

    /// <summary>Ends all holds and pending requests, because this node is about to leave.</summary>
    public void EndAll(Effects effects)
    {
        // This refuses the deferred requests, because Begin accepts none while the node is leaving.
        BeginDeferred(effects);
        foreach (var (number, hold) in _holds.ToArray())
        {
            End(number, hold, StateOutcome.Unavailable, effects);
            SubmitRelease(number, hold, effects);
        }

        Invariant.That(_holds.Count == 0, _holds.Count);
    }

    /// <summary>Releases the hold of a call, because its client has cancelled it or has exited.</summary>
    public void End(ClientCall call, Effects effects)
    {
        _deferredRequests.RemoveAll(each => each.Call == call);
        foreach (var (number, hold) in _holds.ToArray())
        {
            if (hold.Call != call) continue;
            _holds.Remove(number);
            SubmitRelease(number, hold, effects);
            return;
        }
    }

    /// <summary>
    /// Updates the holds after a command has been applied, which may be one of them or may have changed their entries.
    /// </summary>
    public void OnApplied(LogEntry entry, StateResult result, Effects effects)
    {
        if (_holds.Count == 0) return;
        if (entry.Caller is { } caller) ReportHoldState(caller, result.Outcome, effects);
        foreach (var change in machine.Changes)
        {
            ReportHoldState(change.Before, effects);
            ReportHoldState(change.After, effects);
        }

        // A freed permit changes no entry of the waiters behind it, so they must be checked separately.
        if (!machine.Changes.Any(FreesPermit)) return;
        var waiting =
            _holds.Where(each => each.Value is { ReportedState: HoldState.Waiting, Request.Permits: not null });
        foreach (var (number, hold) in waiting.OrderBy(each => each.Value.Key, StringComparer.Ordinal).ToArray())
            ReportHoldState(number, hold, StateOutcome.Done, effects);
    }

    /// <summary>Checks all holds again after a snapshot has replaced the state.</summary>
    public void OnStateReplaced(Effects effects)
    {
        foreach (var (number, hold) in _holds.ToArray())
            if (!requests.IsPending(number))
                ReportHoldState(number, hold, StateOutcome.Done, effects);
        Invariant.That(machine.Changes.Count == 0, machine.Changes.Count);
    }

    /// <summary>
    /// On the leader of the replicated log, proposes to release what the clients of lost nodes hold. There are two
    /// actions. <c>NodeLeft</c> releases only the non-exclusive entries, as soon as the node is out of the view.
    /// <c>NodeOver</c> releases everything, once the node's ownership has ended: its clients have exited, or know that
    /// they have lost their entries. Watchers see which action removed an entry, so a node that has not been fenced
    /// gets <c>NodeLeft</c> first, and <c>NodeOver</c> in a second command.
    /// </summary>
    public void ReleaseLostHolders(LogLeader leader, View view, Effects effects)
    {
        Invariant.That(!leaseTracker.Fenced.Contains(self), leaseTracker.Fenced, self);
        var actions = new List<StateAction>();
        var secondCommandActions = new List<StateAction>();
        foreach (var (node, oldestIncarnation, newestIncarnation, holdsOnlyExclusiveEntries) in machine.GetHolders())
        {
            var incarnation = view.IncarnationOf(node);
            var isInView = incarnation > 0;

            // The action covers the earlier incarnations of a node in the view, and all incarnations of an absent one.
            var lastEndedIncarnation = isInView ? incarnation - 1 : newestIncarnation;
            var nodeOverAction = new StateAction(StateActionKind.NodeOver, Node: node, Life: lastEndedIncarnation);
            var hasRestarted = incarnation > oldestIncarnation;

            // If the node has restarted or was fenced, release everything in one command. If it is merely absent from
            // the view, release its non-exclusive entries now, and the rest once its ownership has ended.
            if (hasRestarted || (leaseTracker.Fenced.Contains(node) && leaseTracker.HasOwnershipEnded(node)))
            {
                actions.Add(nodeOverAction);
            }
            else if (!isInView)
            {
                if (!holdsOnlyExclusiveEntries) actions.Add(nodeOverAction with { Kind = StateActionKind.NodeLeft });
                if (leaseTracker.HasOwnershipEnded(node)) secondCommandActions.Add(nodeOverAction);
            }
        }

        if (actions.Count > 0) leader.Propose(new StateCommand(Conditions: [], actions), effects);
        if (secondCommandActions.Count > 0)
            leader.Propose(new StateCommand(Conditions: [], secondCommandActions), effects);
    }

    private static bool FreesPermit(StateChange change) =>
        change.Before is { IsExclusive: true } && change.Key.StartsWith(HoldPermit.Prefix, StringComparison.Ordinal);

    /// <summary>Returns the creation revisions of all places in the queue to which this place belongs.</summary>
    private ulong[] GetQueueRevisions(string placeKey)
    {
        if (_cachedQueue is var (cachedPlace, cachedAt, queue))
        {
            var isCacheCurrent = cachedAt == machine.LastApplied;
            if (isCacheCurrent && HoldPermit.IsInSameQueue(placeKey, cachedPlace)) return queue;
        }

        _cachedQueue = (placeKey, machine.LastApplied, HoldPermit.GetQueueRevisions(placeKey, machine));
        return _cachedQueue.Value.Revisions;
    }

    private void BeginDeferred(Effects effects)
    {
        var deferred = _deferredRequests.ToArray();
        _deferredRequests.Clear();
        foreach (var hold in deferred) Begin(hold, effects);
    }

    /// <summary>Updates the local holds among the entry's holder and waiters.</summary>
    private void ReportHoldState(StateEntry? entry, Effects effects)
    {
        if (entry?.Holder is not { } holder) return;
        Invariant.That(holder.Life > 0, holder.Life);
        ReportHoldState(holder, StateOutcome.Done, effects);
        foreach (var (caller, _) in entry.Waiting) ReportHoldState(caller, StateOutcome.Done, effects);
    }

    /// <summary>Updates the hold that this request has asked for, if it belongs to a local client.</summary>
    private void ReportHoldState(ProgramCall caller, StateOutcome outcome, Effects effects)
    {
        Invariant.That(caller.Number > 0, caller.Number);
        var isOfThisIncarnation = caller.Node == self && caller.Life == requests.Incarnation;
        if (isOfThisIncarnation && _holds.TryGetValue(caller.Number, out var hold))
            ReportHoldState(caller.Number, hold, outcome, effects);
    }

    /// <summary>Reports the state of a hold to its client, if it has changed.</summary>
    /// <param name="outcome">The reason to report if the request neither holds the entry nor waits for it.</param>
    private void ReportHoldState(ulong number, Hold hold, StateOutcome outcome, Effects effects)
    {
        var caller = new ProgramCall(self, requests.Incarnation, number);
        var entry = machine.Find(hold.Key);
        var isHolder = entry?.Holder == caller;
        var isWaiting = entry is not null && entry.Waiting.Any(each => each.Caller == caller);
        if (!isHolder && !isWaiting)
        {
            End(number, hold, outcome, effects);
            return;
        }

        // Holding a place in a semaphore's queue is not enough: the client waits until that place has a permit.
        if (entry is not null && hold is { Request.Permits: { } limit, ReportedState: not HoldState.Held })
            isWaiting |= !HoldPermit.HoldsPermit(GetQueueRevisions(hold.Key), entry.Created, limit);
        var state = isWaiting ? HoldState.Waiting : HoldState.Held;
        Invariant.That(
            entry is not null && (hold.ReportedState != HoldState.Held || !isWaiting), hold.ReportedState, isWaiting);
        if (hold.ReportedState == state) return;
        _holds[number] = hold with { ReportedState = state };

        // The holder's fencing token is the revision at which it got the entry.
        var token = isWaiting ? 0 : entry.Created;
        effects.Answer(hold.Call, new HoldTold(state, token, StateOutcome.Done), isLast: false);
    }

    private void SubmitRelease(ulong number, Hold hold, Effects effects)
    {
        Invariant.That(!_holds.ContainsKey(number), number);
        var release = new StateAction(StateActionKind.Release, hold.Key, Number: number);
        requests.Submit(StateCommand.Of(release), call: null, effects);
    }

    /// <summary>Forgets a hold, and sends its client the final answer with the given reason.</summary>
    private void End(ulong number, Hold hold, StateOutcome outcome, Effects effects)
    {
        // Otherwise the pending command could acquire the entry with no client behind it.
        Invariant.That(authority.IsLeaving || !requests.IsPending(number), number);
        var wasTracked = _holds.Remove(number);
        Invariant.That(wasTracked, number);
        effects.Answer(hold.Call, new HoldTold(HoldState.Ended, Token: 0, outcome));
    }

    /// <summary>A local client's request that holds an entry or waits for it.</summary>
    /// <param name="ReportedState">The state last reported to the client; null while its command is pending.</param>
    private sealed record Hold(HoldEntry Request, HoldState? ReportedState)
    {
        public ClientCall Call => Request.Call;

        public string Key => Request.Key;
    }
}
