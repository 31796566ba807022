using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// The queue of pending events, ordered by (time, sequence). Events due at the same tick happen in the order in which
/// they were scheduled, which the library's priority queue does not guarantee. No event is allocated and no object
/// reference is moved: only plain keys are sorted, and they point into a slab that holds the contents.
/// </summary>
/// <remarks>
/// Most events are packets, and most packets arrive before the next timer fires. So the few earliest events are kept in
/// a short sorted array (the front) ahead of the heap, where a packet is inserted after one or two comparisons.
/// </remarks>
internal sealed class EventQueue
{
    private const int FrontCapacity = 16;

    /// <summary>
    /// How many keys move from the heap into an empty front. The other half of the front stays free for new packets.
    /// </summary>
    private const int RefillCount = 8;

    // The front is sorted latest first, so the next event is its last element. Every key in the front is before every
    // key in the heap, and the front is empty only if the heap is empty too.
    private readonly EventKey[] _front = new EventKey[FrontCapacity];
    private readonly EventHeap _heap = new();

    // By slot: the contents of an event, and the number of the event that scheduled it.
    private ScheduledEvent[] _slab = new ScheduledEvent[256];
    private long[] _causes = new long[256];

    // A stack of the slots that can be reused.
    private int[] _freeSlots = new int[256];
    private int _frontCount;
    private int _freeCount;
    private int _slabCount;
    private long _sequence;

    // The slot of the last popped event, which the caller may still be reading; -1 before the first.
    private int _poppedSlot = -1;

    public int Count => _frontCount + _heap.Count;

    public long NextTime => _front[_frontCount - 1].Time;

    public ref readonly ScheduledEvent Next => ref _slab[_front[_frontCount - 1].Slot];

    /// <summary>Schedules an event.</summary>
    /// <param name="cause">The number of the event that has scheduled this one.</param>
    public void Push(long time, in ScheduledEvent scheduledEvent, long cause = 0)
    {
        var slot = _freeCount > 0 ? _freeSlots[--_freeCount] : AllocateSlot();
        _slab[slot] = scheduledEvent;
        _causes[slot] = cause;
        var key = new EventKey(time, _sequence++, slot);
        if (_frontCount == 0 || key.IsBefore(_front[0])) InsertIntoFront(key);
        else _heap.Push(key);
    }

    /// <summary>Removes the next event and returns a reference to it, which is valid until the next call.</summary>
    public ref readonly ScheduledEvent Pop(out long time, out long cause)
    {
        Invariant.That(_frontCount > 0);
        if (_poppedSlot >= 0) Release(_poppedSlot);
        var key = _front[--_frontCount];
        if (_frontCount == 0) RefillFront();
        _poppedSlot = key.Slot;
        time = key.Time;
        cause = _causes[key.Slot];
        return ref _slab[key.Slot];
    }

    /// <summary>
    /// Removes and returns all matching events, in the order in which they would have happened.
    /// </summary>
    public List<(long Time, ScheduledEvent Occurrence)> Remove(Predicate<ScheduledEvent> matches)
    {
        while (_frontCount > 0) _heap.Push(_front[--_frontCount]);
        var removed = new List<(long, ScheduledEvent)>();
        foreach (var key in _heap.DrainSorted())
        {
            if (matches(_slab[key.Slot]))
            {
                removed.Add((key.Time, _slab[key.Slot]));
                Release(key.Slot);
            }
            else
            {
                _heap.Push(key);
            }
        }

        RefillFront();
        return removed;
    }

    private void InsertIntoFront(EventKey key)
    {
        if (_frontCount == FrontCapacity)
        {
            // Make room by moving the front's latest key to the heap.
            _heap.Push(_front[0]);
            Array.Copy(_front, 1, _front, 0, --_frontCount);
        }

        // Shift the earlier keys towards the end, and put the new key into the gap.
        var index = _frontCount++;
        for (; index > 0 && _front[index - 1].IsBefore(key); index--) _front[index] = _front[index - 1];
        _front[index] = key;
    }

    private void RefillFront()
    {
        _frontCount = Math.Min(RefillCount, _heap.Count);
        for (var index = _frontCount - 1; index >= 0; index--) _front[index] = _heap.Pop();
    }

    // The slot is not cleared, because that would cost as much as filling it. The next event overwrites it.
    private void Release(int slot)
    {
        if (_freeCount == _freeSlots.Length) Array.Resize(ref _freeSlots, _freeCount * 2);
        _freeSlots[_freeCount++] = slot;
    }

    private int AllocateSlot()
    {
        if (_slabCount == _slab.Length)
        {
            Array.Resize(ref _slab, _slabCount * 2);
            Array.Resize(ref _causes, _slabCount * 2);
        }

        return _slabCount++;
    }
}
