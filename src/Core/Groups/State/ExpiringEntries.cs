using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Expires the entries that have a time to live. Every member counts down on its monotonic clock from the moment it
/// learns the remaining time, which is after that was written. So no entry expires early, and a new leader loses no
/// time. The leader periodically records the remaining time in the log. The timers of procedures
/// (<see cref="StateProcedure.TimerOf"/>) run in the same way, but without such records.
/// </summary>
internal sealed class ExpiringEntries(StateMachine machine, RequestsUnderWay requests)
{
    /// <summary>
    /// The bounds of the interval at which the remaining time is recorded, which is otherwise a tenth of that time. A
    /// starting node counts from the last record, so without records restarts could keep an entry alive forever.
    /// </summary>
    private const long MinBetweenRecords = TimeSpan.TicksPerMinute, MaxBetweenRecords = TimeSpan.TicksPerHour;

    private readonly SortedDictionary<string, Countdown> _byKey = new(StringComparer.Ordinal);
    private readonly SortedDictionary<(long Due, long Order), Countdown> _byTurn = [];

    // Orders the countdowns that are due at the same time.
    private long _order;

    // The number of the last command that was submitted from here.
    private ulong _command;

    // When the timer fires; null if none is set.
    private Instant? _wakesAt;

    public bool IsStale(ExpiryDue due) => due.At != _wakesAt;

    public void OnDue(ExpiryDue due)
    {
        if (!IsStale(due)) _wakesAt = null;
    }

    /// <summary>Updates the countdowns of the entries that an applied command has changed or aged.</summary>
    public void OnApplied(StateCommand command, Instant now)
    {
        for (var i = 0; i < machine.Changes.Count; i++) Follow(machine.Changes[i].Key, machine.Changes[i].After, now);
        for (var i = 0; i < command.Actions.Count; i++)
            if (command.Actions[i] is { Kind: StateActionKind.Age, Key: var key })
                Follow(key, machine.Find(key), now);
    }

    /// <summary>
    /// Rebuilds the countdowns after the state was read from the disk, or replaced by that of another member.
    /// </summary>
    public void OnReplaced(Instant now)
    {
        _byKey.Clear();
        _byTurn.Clear();
        foreach (var entry in machine.Select(key: "", isPrefix: true)) Follow(entry.Key, entry, now);
    }

    /// <summary>
    /// On the leader: submits a command for the entries that are due, or sets the timer. Only one command is in flight
    /// at a time, so that many entries cannot flood the log.
    /// </summary>
    public void Advance(Instant now, Effects effects)
    {
        if (_byTurn.Count == 0) return;

        // The third part of Leader is null unless this node is the leader.
        if (requests.Leader is not (var view, _, not null) || requests.IsUnderWay(_command)) return;
        var next = new Instant(_byTurn.Keys.First().Due);
        if (next <= now)
        {
            var command = _byTurn.Values.First() is { IsTimer: true } timer
                ? StateCommand.Of(new StateAction(StateActionKind.Call, timer.Key, Number: timer.Revision))
                : CommandAt(now);
            _command = requests.Give(command, call: null, effects, onlyIn: view);
        }
        else if (_wakesAt is not { } set || next < set)
        {
            _wakesAt = next;
            effects.After(next - now, new ExpiryDue(next));
        }
    }

    /// <summary>
    /// Returns a command that records the remaining time of the entries that are due. An action without data removes
    /// its entry, because the time is up.
    /// </summary>
    private StateCommand CommandAt(Instant now) => StateCommand.Of(
    [
        .. from each in _byTurn.Values.TakeWhile(each => each.Turn.Due <= now.Ticks).Take(StateLimits.Parts)
           where !each.IsTimer
           let left = each.End > now ? new TimeLeft(each.End - now).Pack() : default
           select new StateAction(StateActionKind.Age, each.Key, Number: each.Revision, Data: left),
    ]);

    /// <summary>Starts, updates or drops the countdown of a key. The entry is null if it was removed.</summary>
    private void Follow(string key, StateEntry? entry, Instant now)
    {
        if (_byKey.Remove(key, out var known)) _byTurn.Remove(known.Turn);
        if (entry is not { Data.Bytes.IsEmpty: false }) return;

        // The data of an entry without an owner is its time to live. For other entries, the procedure decides.
        var owner = machine.OwnerOf(key);
        var timeLeft = owner is null ? entry.Data.Unpack<TimeLeft>().Time : owner.TimerOf(entry);
        if (timeLeft is not { } remaining) return;
        var end = now + remaining;

        // A record of the remaining time must not extend the countdown of the same revision.
        if (known?.Revision == entry.Changed && known.End < end) end = known.End;
        var nextRecord = now.Ticks + Math.Clamp((end - now).Ticks / 10, MinBetweenRecords, MaxBetweenRecords);
        var due = owner is null ? Math.Min(end.Ticks, nextRecord) : end.Ticks;
        _order++;
        var countdown = new Countdown(key, entry.Changed, end, (due, _order), IsTimer: owner is not null);
        _byKey.Add(key, countdown);
        _byTurn.Add(countdown.Turn, countdown);
    }

    /// <summary>The countdown of one entry, as last changed at the given revision.</summary>
    /// <param name="Turn">When the entry is next due: for its removal, or for a record of its remaining time.</param>
    private sealed record Countdown(string Key, ulong Revision, Instant End, (long Due, long Order) Turn, bool IsTimer);
}

/// <summary>The leader's timer for the countdown that is due first.</summary>
internal sealed record ExpiryDue(Instant At) : Alarm;
