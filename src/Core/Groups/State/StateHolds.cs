using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// The entries of the replicated state that clients on this node hold, or wait for. What a client is told follows
/// from the state alone: whether its request is the holder of the entry, or among those that wait.
/// </summary>
internal sealed class StateHolds(
    NodeId self, StateMachine machine, RequestsUnderWay requests, Tenure tenure, Authority authority)
{
    private readonly SortedDictionary<ulong, Hold> _holds = [];

    // Exclusive requests that wait until this node has a lease.
    private readonly List<HoldEntry> _deferred = [];

    // The line of the semaphore that was checked last. All its waiters on this node are checked in a row.
    private (string Place, LogPoint At, ulong[] Line)? _line;

    public int Count => _holds.Count + _deferred.Count;

    public void Begin(HoldPermit permit, Effects effects)
    {
        if (!permit.IsSound)
            effects.Answer(permit.Call, new HoldTold(HoldState.Ended, 0, StateOutcome.Invalid));
        else if (LineOf(permit.Key).Length >= HoldPermit.MaxLine)
            effects.Answer(permit.Call, new HoldTold(HoldState.Ended, 0, StateOutcome.Full));
        else
            Begin(new HoldEntry(permit.Key, permit.Text, true) { Call = permit.Call, Permits = permit.Limit }, effects);
    }

    public void Begin(HoldEntry hold, Effects effects)
    {
        var command = StateCommand.Of(
            new StateAction(StateActionKind.Hold, hold.Key, hold.Value, hold.IsExclusive));
        if ((authority.IsLeaving ? StateOutcome.Unavailable : requests.Objection(command)) is { } refused)
        {
            effects.Answer(hold.Call, new HoldTold(HoldState.Ended, 0, refused));
            return;
        }

        if (hold.IsExclusive && !tenure.IsValid)
        {
            _deferred.Add(hold);
            return;
        }

        var number = requests.Give(command, null, effects);
        Invariant.That(requests.IsUnderWay(number), number); // Else the hold would miss its result.
        _holds.Add(number, new Hold(hold, null));
    }

    /// <summary>
    /// A holder loses its entry with the lease. A request that waits begins anew: the log may have given it the entry,
    /// and taken it back, and this node would apply the grant first.
    /// </summary>
    public void OnTenure(TenureChange change, Effects effects)
    {
        if (change == TenureChange.Confirmed) BeginDeferred(effects);
        if (change != TenureChange.Ended) return;
        foreach (var (number, hold) in _holds.Where(each => each.Value.Request.IsExclusive).ToArray())
        {
            if (hold.Told == HoldState.Held) End(number, hold, StateOutcome.Unavailable, effects);
            else if (_holds.Remove(number)) _deferred.Add(hold.Request);
            Release(number, hold, effects);
        }
    }

    /// <summary>This node is about to leave: its clients hold nothing any more, and will not.</summary>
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

    /// <summary>A client wants no more answers, or has ended.</summary>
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

    /// <summary>A command has been applied. It may be a hold of this node, or may have changed what one has.</summary>
    public void OnApplied(LogEntry entry, StateResult result, Effects effects)
    {
        if (_holds.Count == 0) return;
        if (entry.Caller is { } caller) Check(caller, result.Outcome, effects);
        foreach (var change in machine.Changes)
        {
            Check(change.Before, effects);
            Check(change.After, effects);
        }

        if (!machine.Changes.Any(FreesPermit)) return;
        var waiting = _holds.Where(each => each.Value is { Told: HoldState.Waiting, Request.Permits: not null });
        foreach (var (number, hold) in waiting.OrderBy(each => each.Value.Key, StringComparer.Ordinal).ToArray())
            Check(number, hold, StateOutcome.Done, effects);
    }

    /// <summary>The state has been replaced by that of another member.</summary>
    public void OnReplaced(Effects effects)
    {
        foreach (var (number, hold) in _holds.ToArray())
            if (!requests.IsUnderWay(number))
                Check(number, hold, StateOutcome.Done, effects);
        Invariant.That(machine.Changes.Count == 0, machine.Changes.Count);
    }

    /// <summary>
    /// Takes back what the clients of nodes outside the view hold: exclusive entries once their tenure is over, and all
    /// else at once. Watchers see the reason, so a node that is not fenced counts as left first.
    /// </summary>
    public void EndLost(LogLeader leading, View view, Effects effects)
    {
        Invariant.That(!tenure.Fenced.Contains(self), tenure.Fenced, self);
        var (actions, afterwards) = (new List<StateAction>(), new List<StateAction>());
        foreach (var (node, oldest, newest, isOnlyExclusive) in machine.Holders())
        {
            var incarnation = view.IncarnationOf(node);
            var over =
                new StateAction(StateActionKind.NodeOver, Node: node, Life: incarnation > 0 ? incarnation - 1 : newest);
            if (incarnation > oldest || tenure.Fenced.Contains(node) && tenure.IsOverFor(node))
            {
                actions.Add(over);
            }
            else if (incarnation == 0)
            {
                if (!isOnlyExclusive) actions.Add(over with { Kind = StateActionKind.NodeLeft });
                if (tenure.IsOverFor(node)) afterwards.Add(over);
            }
        }

        if (actions.Count > 0) leading.Propose(new StateCommand([], actions), effects);
        if (afterwards.Count > 0) leading.Propose(new StateCommand([], afterwards), effects);
    }

    private static bool FreesPermit(StateChange change) =>
        change.Before is { IsExclusive: true } && change.Key.StartsWith(HoldPermit.Prefix, StringComparison.Ordinal);

    private ulong[] LineOf(string place)
    {
        if (_line is var (known, at, line) && at == machine.At && HoldPermit.IsBeside(place, known)) return line;
        _line = (place, machine.At, HoldPermit.LineOf(place, machine));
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

    /// <summary>Tells a client how it stands with its hold, if it does not know yet.</summary>
    /// <param name="outcome">Why it does not hold the entry, if it neither does nor waits.</param>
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

        if (entry is not null && hold is { Request.Permits: { } limit, Told: not HoldState.Held })
            isWaiting |= !HoldPermit.Admits(LineOf(hold.Key), entry.Created, limit);
        var state = isWaiting ? HoldState.Waiting : HoldState.Held;
        Invariant.That(
            entry is not null && (hold.Told != HoldState.Held || !isWaiting), hold.Told, isWaiting);
        if (hold.Told == state) return;
        _holds[number] = hold with { Told = state };
        var token = isWaiting ? 0 : entry.Created;
        effects.Answer(hold.Call, new HoldTold(state, token, StateOutcome.Done), isLast: false);
    }

    private void Release(ulong number, Hold hold, Effects effects)
    {
        Invariant.That(!_holds.ContainsKey(number), number);
        var release = new StateAction(StateActionKind.Release, hold.Key, Number: number);
        requests.Give(StateCommand.Of(release), null, effects);
    }

    private void End(ulong number, Hold hold, StateOutcome outcome, Effects effects)
    {
        // Else the entry could be taken for no client.
        Invariant.That(authority.IsLeaving || !requests.IsUnderWay(number), number);
        var isKnown = _holds.Remove(number);
        Invariant.That(isKnown, number);
        effects.Answer(hold.Call, new HoldTold(HoldState.Ended, 0, outcome));
    }

    /// <param name="Told">What the client knows; null while its command is under way.</param>
    private sealed record Hold(HoldEntry Request, HoldState? Told)
    {
        public ClientCall Call => Request.Call;

        public string Key => Request.Key;
    }
}
