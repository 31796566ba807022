using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Expires the entries of the replicated state that have a time to live.
/// </summary>
/// <remarks>
/// Every member counts down on its own monotonic clock. It starts when it applies the entry, which is after the entry
/// was written, so no entry expires early. Only the leader of the log acts on its countdowns, but a new leader can
/// continue with its own. The leader submits <c>Age</c> actions, which either store an entry's remaining time in the
/// log (a checkpoint) or remove the expired entry.
/// <para>
/// Some entries belong to a state procedure: code in the state machine that implements a service, such as a queue. Such
/// an entry can have a timer instead of a time to live (<see cref="StateProcedure.GetTimeout"/>). It has no
/// checkpoints, and its expiry calls the procedure.
/// </para>
/// </remarks>
internal sealed class ExpiringEntries(StateMachine machine, PendingRequests requests)
{
    /// <summary>
    /// The bounds of the interval between checkpoints, which is otherwise a tenth of the remaining time. A starting
    /// node counts from the last checkpoint, so without checkpoints restarts could keep an entry alive forever.
    /// </summary>
    private const long MinCheckpointIntervalTicks = TimeSpan.TicksPerMinute,
        MaxCheckpointIntervalTicks = TimeSpan.TicksPerHour;

    private readonly SortedDictionary<string, Countdown> _byKey = new(StringComparer.Ordinal);
    private readonly SortedDictionary<(long Due, long Order), Countdown> _byDueTime = [];

    // Orders the countdowns that are due at the same time.
    private long _lastSequenceNumber;

    // The number of the last command that was submitted from here.
    private ulong _lastCommandNumber;

    // When the timer fires; null if none is set.
    private Instant? _timerDeadline;

    /// <summary>Whether the timer has been superseded by one with another deadline.</summary>
    public bool IsStale(ExpiryDue due) => due.At != _timerDeadline;

    public void OnTimer(ExpiryDue due)
    {
        if (!IsStale(due)) _timerDeadline = null;
    }

    /// <summary>Updates the countdowns of the entries that an applied command has changed or checkpointed.</summary>
    public void OnApplied(StateCommand command, Instant now)
    {
        for (var i = 0; i < machine.Changes.Count; i++)
            UpdateCountdown(machine.Changes[i].Key, machine.Changes[i].After, now);
        for (var i = 0; i < command.Actions.Count; i++)
            if (command.Actions[i] is { Kind: StateActionKind.Age, Key: var key })
                UpdateCountdown(key, machine.Find(key), now);
    }

    /// <summary>
    /// Rebuilds the countdowns after the state was read from the disk, or replaced by that of another member.
    /// </summary>
    public void OnStateReplaced(Instant now)
    {
        _byKey.Clear();
        _byDueTime.Clear();
        foreach (var entry in machine.FindEntries(key: "", isPrefix: true)) UpdateCountdown(entry.Key, entry, now);
    }

    /// <summary>
    /// On the leader: submits a command for the entries that are due, or sets the timer. Only one command is in flight
    /// at a time, so that many entries cannot flood the log.
    /// </summary>
    public void Advance(Instant now, Effects effects)
    {
        if (_byDueTime.Count == 0) return;

        // Only the leader acts. Leader is a tuple that begins with the current view, and whose last item is non-null
        // only on the leader itself.
        if (requests.Leader is not (var view, _, not null)) return;
        if (requests.IsPending(_lastCommandNumber)) return;
        var nextDue = new Instant(_byDueTime.Keys.First().Due);
        if (nextDue <= now)
        {
            var command = _byDueTime.Values.First() is { IsProcedureTimer: true } procedureTimer
                ? StateCommand.Of(
                    new StateAction(StateActionKind.Call, procedureTimer.Key, Number: procedureTimer.Revision))
                : CreateAgeCommand(now);
            _lastCommandNumber = requests.Submit(command, call: null, effects, onlyIn: view);
        }
        else if (_timerDeadline is not { } timerDeadline || nextDue < timerDeadline)
        {
            _timerDeadline = nextDue;
            effects.After(nextDue - now, new ExpiryDue(nextDue));
        }
    }

    /// <summary>
    /// Returns a command with an <c>Age</c> action for each entry that is due. The action has the remaining time as its
    /// data, or no data if the time is up, which removes the entry.
    /// </summary>
    private StateCommand CreateAgeCommand(Instant now) => StateCommand.Of(
    [
        .. from each in _byDueTime.Values.TakeWhile(each => each.Schedule.Due <= now.Ticks).Take(StateLimits.Parts)
           where !each.IsProcedureTimer
           let timeLeft = each.ExpiresAt > now ? new TimeLeft(each.ExpiresAt - now).Pack() : default
           select new StateAction(StateActionKind.Age, each.Key, Number: each.Revision, Data: timeLeft),
    ]);

    /// <summary>Starts, updates or drops the countdown of a key. The entry is null if it was removed.</summary>
    private void UpdateCountdown(string key, StateEntry? entry, Instant now)
    {
        if (_byKey.Remove(key, out var previous)) _byDueTime.Remove(previous.Schedule);
        // An entry that was removed, or has no data, needs no countdown.
        if (entry is not { Data.Bytes.IsEmpty: false }) return;

        // If a procedure owns the key, it decides the timeout. Otherwise the entry's data is its time to live.
        var owningProcedure = machine.FindOwner(key);
        var timeLeft = owningProcedure is null ? entry.Data.Unpack<TimeLeft>().Time : owningProcedure.GetTimeout(entry);
        if (timeLeft is not { } remaining) return;
        var expiresAt = now + remaining;

        // A checkpoint leaves the entry's revision unchanged, and must not extend the countdown that is running.
        if (previous?.Revision == entry.Changed && previous.ExpiresAt < expiresAt) expiresAt = previous.ExpiresAt;

        // The countdown is next due at its expiry or, for a time to live, at the next checkpoint if that comes first.
        var checkpointIntervalTicks =
            Math.Clamp((expiresAt - now).Ticks / 10, MinCheckpointIntervalTicks, MaxCheckpointIntervalTicks);
        var nextCheckpointTicks = now.Ticks + checkpointIntervalTicks;
        var due = owningProcedure is null ? Math.Min(expiresAt.Ticks, nextCheckpointTicks) : expiresAt.Ticks;
        _lastSequenceNumber++;
        var countdown = new Countdown(
            key, entry.Changed, expiresAt, (due, _lastSequenceNumber), IsProcedureTimer: owningProcedure is not null);
        _byKey.Add(key, countdown);
        _byDueTime.Add(countdown.Schedule, countdown);
    }

    /// <summary>The countdown of one entry, as last changed at the given revision.</summary>
    /// <param name="Schedule">
    /// When the entry is next due for its expiry or a checkpoint, in ticks, and a sequence number that breaks ties.
    /// </param>
    private sealed record Countdown(
        string Key, ulong Revision, Instant ExpiresAt, (long Due, long Order) Schedule, bool IsProcedureTimer);
}

/// <summary>The leader's timer for the countdown that is due first.</summary>
internal sealed record ExpiryDue(Instant At) : Alarm;
