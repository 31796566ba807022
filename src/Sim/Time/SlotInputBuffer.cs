using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Sim;

/// <summary>
/// Lets a search reorder the nodes' inputs. Time is divided into slots of equal length, and each input of a node is
/// delayed to the end of its slot. This buffer holds the inputs of the current slot, and releases them in the order
/// that an <c>IDeliveryOrder</c> chooses.
/// </summary>
internal sealed class SlotInputBuffer(long slotTicks, IDeliveryOrder order)
{
    // The waiting inputs, as parallel lists: the events, their descriptions for the IDeliveryOrder, and their causes.
    private readonly List<ScheduledEvent> _events = [];
    private readonly List<DueInput> _inputs = [];
    private readonly List<long> _causes = [];

    // The waiting inputs that may be delivered next.
    private readonly List<DueInput> _candidates = [];
    private long _nextInputId;

    // Whether an event that no single node owns has been scheduled since the last choice. Such an event belongs to a
    // part of the simulated world that the nodes share.
    private bool _touchedSharedState;

    public int Count => _events.Count;

    /// <summary>
    /// Returns the time at which an event is delivered: the end of its slot if it is for a node, and else its due time.
    /// Also notes whether the event touches shared state.
    /// </summary>
    public long GetDeliveryTime(long time, in ScheduledEvent scheduledEvent)
    {
        _touchedSharedState |= scheduledEvent.Part.Owner is null;
        if (!scheduledEvent.Part.IsNode) return time;
        var offsetInSlot = time % slotTicks;
        return offsetInSlot == 0 ? time : time + slotTicks - offsetInSlot;
    }

    public void Add(in ScheduledEvent scheduledEvent, long cause)
    {
        _events.Add(scheduledEvent);
        _causes.Add(cause);
        _inputs.Add(DescribeInput(scheduledEvent, _nextInputId++));
    }

    /// <summary>Lets the delivery order choose a candidate, and removes and returns the chosen input.</summary>
    public ScheduledEvent DequeueChosen(long now, out long cause)
    {
        CollectCandidates();
        var chosen = order.Next(_candidates, now, _touchedSharedState);
        Invariant.That(chosen >= 0 && chosen < _candidates.Count);
        var index = 0;
        while (_inputs[index].Id != _candidates[chosen].Id) index++;
        _touchedSharedState = false;
        var scheduledEvent = _events[index];
        cause = _causes[index];
        RemoveAt(index);
        return scheduledEvent;
    }

    public List<ScheduledEvent> Remove(Predicate<ScheduledEvent> matches)
    {
        var removed = new List<ScheduledEvent>();
        for (var i = 0; i < _events.Count; i++)
        {
            if (!matches(_events[i])) continue;
            removed.Add(_events[i]);
            RemoveAt(i--);
        }

        return removed;
    }

    private void RemoveAt(int index)
    {
        _events.RemoveAt(index);
        _inputs.RemoveAt(index);
        _causes.RemoveAt(index);
    }

    /// <summary>Fills the list of candidates with the inputs that may be delivered next.</summary>
    /// <remarks>
    /// A lane holds one node's inputs of one kind and from one sender. Packets may overtake each other, so all packets
    /// are candidates. Timers, writes and replies keep their order, so only the first in each lane is a candidate.
    /// <para>
    /// The candidates are sorted by lane, so that the list does not depend on the order of sending. Otherwise two runs
    /// that differ only in the order of independent inputs would continue differently.
    /// </para>
    /// </remarks>
    private void CollectCandidates()
    {
        _candidates.Clear();
        for (var i = 0; i < _events.Count; i++)
        {
            var input = _inputs[i];
            var insertAt = _candidates.Count;
            while (insertAt > 0 && input.Lane < _candidates[insertAt - 1].Lane) insertAt--;
            var hasEarlierInLane = insertAt > 0 && _candidates[insertAt - 1].Lane == input.Lane;
            if (_events[i].Code == NodeInput.Message || !hasEarlierInLane) _candidates.Insert(insertAt, input);
        }
    }

    private static DueInput DescribeInput(in ScheduledEvent scheduledEvent, long id)
    {
        const int localSender = 0xff;
        var node = scheduledEvent.Part.Owner is { } owner ? owner.Index : -1;
        // An event's Code is the kind of input. The Number of a message is the index of its sender.
        var from = scheduledEvent.Code == NodeInput.Message ? (int)scheduledEvent.Number : localSender;
        var lane = node << 16 | scheduledEvent.Code << 8 | from;
        return new DueInput(id, node, lane)
        {
            IsRoutine = scheduledEvent.Code == NodeInput.Timer
                || scheduledEvent.Content is Heartbeat or NetworkBeat or KeepAlive or SizeProbe,
        };
    }
}
