using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Tracks the entries that clients on this node hold or wait for, and reports to each client when that changes. Each
/// report is derived from the replicated state alone: whether the request is the entry's holder or one of its waiters.
/// </summary>
internal sealed class StateHolds(
    NodeId self, StateMachine machine, RequestsUnderWay requests, Tenure tenure, Authority authority)
{
    // The holds, by the number of the command that requested them.
    private readonly SortedDictionary<ulong, Hold> _holds = [];

    // Exclusive requests that wait until this node has a lease.
    private readonly List<HoldEntry> _deferred = [];

    // Caches the queue of the last semaphore checked, because all its waiters on this node are checked in a row.
    private (string Place, LogPoint At, ulong[] Line)? _line;

    public int Count => _holds.Count + _deferred.Count;

    /// <summary>Requests a permit, by holding an exclusive entry that is a place in the semaphore's queue.</summary>
    public void Begin(HoldPermit permit, Effects effects)
    {
        if (!permit.IsSound)
        {
            effects.Answer(permit.Call, new HoldTold(HoldState.Ended, Token: 0, StateOutcome.Invalid));
        }
        else if (QueueOf(permit.Key).Length >= HoldPermit.MaxLine)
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
        var refusal = authority.IsLeaving ? StateOutcome.Unavailable : requests.Objection(command);
        if (refusal is { } refused)
        {
            effects.Answer(hold.Call, new HoldTold(HoldState.Ended, Token: 0, refused));
            return;
        }

        if (hold.IsExclusive && !tenure.IsValid)
        {
            _deferred.Add(hold);
            return;
        }

        var number = requests.Give(command, call: null, effects);
        Invariant.That(requests.IsUnderWay(number), number); // Else the hold would miss its result.
        _holds.Add(number, new Hold(hold, Reported: null));
    }

    /// <summary>
    /// Handles a change of this node's lease. When the lease ends, exclusive holders lose their entries. Waiting
    /// requests start again, because the log may have granted and then revoked the entry, and this node would apply the
    /// grant first.
    /// </summary>
    public void OnTenure(TenureChange change, Effects effects)
    {
        if (change == TenureChange.Confirmed) BeginDeferred(effects);
        if (change != TenureChange.Ended) return;
        foreach (var (number, hold) in _holds.Where(each => each.Value.Request.IsExclusive).ToArray())
        {
            if (hold.Reported == HoldState.Held) End(number, hold, StateOutcome.Unavailable, effects);
            else if (_holds.Remove(number)) _deferred.Add(hold.Request);
            Release(number, hold, effects);
        }
    }

    /// <summary>Ends all holds and pending requests, because this node is about to leave.</summary>
    public void Leave(Effects effects)
    {
        BeginDeferred(effects);
        foreach (var (number, hold) in _holds.ToArray())
        {
            End(number, hold, StateOutcome.Unavailable, effects);
            Release(number, hold, effects);
        }

        Invariant.That(_holds.Count == 0, _holds.Count);
    }

    /// <summary>Releases the hold of a call, because its client has cancelled it or has exited.</summary>
    public void End(ClientCall call, Effects effects)
    {
        _deferred.RemoveAll(each => each.Call == call);
        foreach (var (number, hold) in _holds.ToArray())
        {
            if (hold.Call != call) continue;
            _holds.Remove(number);
            Release(number, hold, effects);
            return;
        }
    }

    /// <summary>
    /// Updates the holds after a command has been applied, which may be one of them or may have changed their entries.
    /// </summary>
    public void OnApplied(LogEntry entry, StateResult result, Effects effects)
    {
        if (_holds.Count == 0) return;
        if (entry.Caller is { } caller) Check(caller, result.Outcome, effects);
        foreach (var change in machine.Changes)
        {
            Check(change.Before, effects);
            Check(change.After, effects);
        }

        // A freed permit changes no entry of the waiters behind it, so they must be checked separately.
        if (!machine.Changes.Any(FreesPermit)) return;
        var waiting = _holds.Where(each => each.Value is { Reported: HoldState.Waiting, Request.Permits: not null });
        foreach (var (number, hold) in waiting.OrderBy(each => each.Value.Key, StringComparer.Ordinal).ToArray())
            Check(number, hold, StateOutcome.Done, effects);
    }

    /// <summary>Checks all holds again after a snapshot has replaced the state.</summary>
    public void OnReplaced(Effects effects)
    {
        foreach (var (number, hold) in _holds.ToArray())
            if (!requests.IsUnderWay(number))
                Check(number, hold, StateOutcome.Done, effects);
        Invariant.That(machine.Changes.Count == 0, machine.Changes.Count);
    }

    /// <summary>
    /// On the leader, proposes to release what the clients of lost nodes hold: exclusive entries once that node's lease
    /// (tenure) is over, and all others at once. Watchers see the reason, so a node that has not been fenced is first
    /// reported as having left.
    /// </summary>
    public void EndLost(LogLeader leading, View view, Effects effects)
    {
        Invariant.That(!tenure.Fenced.Contains(self), tenure.Fenced, self);
        var actions = new List<StateAction>();
        var afterwards = new List<StateAction>();
        foreach (var (node, oldest, newest, isOnlyExclusive) in machine.Holders())
        {
            // The incarnation is zero if the node is not in the view.
            var incarnation = view.IncarnationOf(node);

            // The action covers the earlier incarnations of a node in the view, and all incarnations of an absent one.
            var lastEndedIncarnation = incarnation > 0 ? incarnation - 1 : newest;
            var over = new StateAction(StateActionKind.NodeOver, Node: node, Life: lastEndedIncarnation);
            var hasRestarted = incarnation > oldest;
            if (hasRestarted || (tenure.Fenced.Contains(node) && tenure.IsOverFor(node)))
            {
                actions.Add(over);
            }
            else if (incarnation == 0)
            {
                if (!isOnlyExclusive) actions.Add(over with { Kind = StateActionKind.NodeLeft });
                if (tenure.IsOverFor(node)) afterwards.Add(over);
            }
        }

        if (actions.Count > 0) leading.Propose(new StateCommand(Conditions: [], actions), effects);
        if (afterwards.Count > 0) leading.Propose(new StateCommand(Conditions: [], afterwards), effects);
    }

    private static bool FreesPermit(StateChange change) =>
        change.Before is { IsExclusive: true } && change.Key.StartsWith(HoldPermit.Prefix, StringComparison.Ordinal);

    private ulong[] QueueOf(string place)
    {
        if (_line is var (known, at, line) && at == machine.At && HoldPermit.IsInSameQueue(place, known)) return line;
        _line = (place, machine.At, HoldPermit.QueueOf(place, machine));
        return _line.Value.Line;
    }

    private void BeginDeferred(Effects effects)
    {
        var deferred = _deferred.ToArray();
        _deferred.Clear();
        foreach (var hold in deferred) Begin(hold, effects);
    }

    private void Check(StateEntry? entry, Effects effects)
    {
        if (entry?.Holder is not { } holder) return;
        Invariant.That(holder.Life > 0, holder.Life);
        Check(holder, StateOutcome.Done, effects);
        foreach (var (caller, _) in entry.Waiting) Check(caller, StateOutcome.Done, effects);
    }

    private void Check(ProgramCall caller, StateOutcome outcome, Effects effects)
    {
        Invariant.That(caller.Number > 0, caller.Number);
        if (caller.Node == self && caller.Life == requests.Incarnation
            && _holds.TryGetValue(caller.Number, out var hold))
            Check(caller.Number, hold, outcome, effects);
    }

    /// <summary>Reports the state of a hold to its client, if it has changed.</summary>
    /// <param name="outcome">The reason to report if the request neither holds the entry nor waits for it.</param>
    private void Check(ulong number, Hold hold, StateOutcome outcome, Effects effects)
    {
        var caller = new ProgramCall(self, requests.Incarnation, number);
        var entry = machine.Find(hold.Key);
        var isWaiting = entry?.Waiting.Any(each => each.Caller == caller) == true;
        if (entry?.Holder != caller && !isWaiting)
        {
            End(number, hold, outcome, effects);
            return;
        }

        // Holding a place in a semaphore's queue is not enough: the client waits until that place has a permit.
        if (entry is not null && hold is { Request.Permits: { } limit, Reported: not HoldState.Held })
            isWaiting |= !HoldPermit.Admits(QueueOf(hold.Key), entry.Created, limit);
        var state = isWaiting ? HoldState.Waiting : HoldState.Held;
        Invariant.That(
            entry is not null && (hold.Reported != HoldState.Held || !isWaiting), hold.Reported, isWaiting);
        if (hold.Reported == state) return;
        _holds[number] = hold with { Reported = state };
        var token = isWaiting ? 0 : entry.Created;
        effects.Answer(hold.Call, new HoldTold(state, token, StateOutcome.Done), isLast: false);
    }

    private void Release(ulong number, Hold hold, Effects effects)
    {
        Invariant.That(!_holds.ContainsKey(number), number);
        var release = new StateAction(StateActionKind.Release, hold.Key, Number: number);
        requests.Give(StateCommand.Of(release), call: null, effects);
    }

    /// <summary>Forgets a hold, and sends its client the final answer with the given reason.</summary>
    private void End(ulong number, Hold hold, StateOutcome outcome, Effects effects)
    {
        // Otherwise the pending command could acquire the entry with no client behind it.
        Invariant.That(authority.IsLeaving || !requests.IsUnderWay(number), number);
        var isKnown = _holds.Remove(number);
        Invariant.That(isKnown, number);
        effects.Answer(hold.Call, new HoldTold(HoldState.Ended, Token: 0, outcome));
    }

    /// <summary>A local client's request that holds an entry or waits for it.</summary>
    /// <param name="Reported">The state last reported to the client; null while its command is pending.</param>
    private sealed record Hold(HoldEntry Request, HoldState? Reported)
    {
        public ClientCall Call => Request.Call;

        public string Key => Request.Key;
    }
}
