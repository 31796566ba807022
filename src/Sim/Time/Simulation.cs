using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// The event loop of the simulator. Virtual time is an integer number of 100 ns ticks, and jumps from one event to the
/// next. Events due at the same tick happen in the order in which they were scheduled, unless reordering makes that
/// order a choice.
/// </summary>
/// <param name="reorderBuffer">
/// Null unless inputs are reordered. With reordering, the nodes' inputs that are due at the same time form a slot. They
/// are moved from the queue to this buffer, which chooses the order in which they are delivered.
/// </param>
internal sealed class Simulation(SlotInputBuffer? reorderBuffer = null)
{
    private readonly EventQueue _queue = new();

    /// <summary>Virtual time since the run began, in ticks.</summary>
    public long Now { get; private set; }

    /// <summary>Events taken from the queue so far.</summary>
    public long EventCount { get; private set; }

    /// <summary>When the next event is due; null if nothing is.</summary>
    public long? NextTime
    {
        get
        {
            // Inputs in the reorder buffer are due now.
            if (reorderBuffer is { Count: > 0 }) return Now;
            return _queue.Count > 0 ? _queue.NextTime : null;
        }
    }

    /// <summary>Records every event and its cause; null unless the run will be inspected.</summary>
    public IRecorder? Recorder { get; set; }

    public void Schedule(long delay, in ScheduledEvent occurrence)
    {
        Invariant.That(delay >= 0);
        Push(Now + delay, occurrence);
    }

    public void ScheduleAt(long time, in ScheduledEvent occurrence)
    {
        Invariant.That(time >= Now);
        Push(time, occurrence);
    }

    /// <summary>
    /// Executes the next event. If none is due by <paramref name="limit"/>, advances the time to the limit and returns
    /// false.
    /// </summary>
    public bool Step(long limit)
    {
        if (reorderBuffer is { } buffer && TryFillReorderBuffer(buffer, limit))
        {
            Dispatch(buffer.DequeueChosen(Now, out var slotCause), slotCause);
            return true;
        }

        if (_queue.Count == 0 || _queue.NextTime > limit)
        {
            Now = Math.Max(Now, limit);
            return false;
        }

        ref readonly var occurrence = ref _queue.Pop(out var time, out var cause);
        Invariant.That(time >= Now);
        Now = time;
        Dispatch(occurrence, cause);
        return true;
    }

    /// <summary>Advances the time to match another simulation's clock. The time must not pass the next event.</summary>
    public void AdvanceTimeTo(long time)
    {
        Invariant.That(time >= Now && !(NextTime < time), time, Now);
        Now = time;
    }

    /// <summary>
    /// Removes the matching events, and returns them with the times at which they would have happened.
    /// </summary>
    public List<(long Time, ScheduledEvent Occurrence)> Remove(Predicate<ScheduledEvent> matches)
    {
        var removed = _queue.Remove(matches);
        if (reorderBuffer is not null)
            removed.AddRange(reorderBuffer.Remove(matches).Select(occurrence => (Now, occurrence)));
        return removed;
    }

    private void Push(long time, in ScheduledEvent occurrence) =>
        _queue.Push(
            reorderBuffer is null ? time : reorderBuffer.GetDeliveryTime(time, occurrence), occurrence, EventCount);

    private void Dispatch(in ScheduledEvent occurrence, long cause)
    {
        EventCount++;
        Recorder?.Record(occurrence, cause);
        occurrence.Part.HandleEvent(occurrence);
    }

    /// <summary>
    /// Moves the earliest node inputs from the queue to the buffer, and returns whether one of them is to be delivered
    /// next. Returns false if it meets an event that is not a node's input, because such events are never reordered.
    /// </summary>
    private bool TryFillReorderBuffer(SlotInputBuffer buffer, long limit)
    {
        while (_queue.Count > 0 && _queue.NextTime <= limit)
        {
            if (buffer.Count > 0 && _queue.NextTime != Now) break;
            if (!_queue.Next.Part.IsNode) return false;
            buffer.Add(_queue.Pop(out var time, out var cause), cause);
            Now = time;
        }

        return buffer.Count > 0;
    }
}
