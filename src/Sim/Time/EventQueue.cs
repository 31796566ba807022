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
    private const int MaxRow = 16;

    /// <summary>How many keys move from the heap into an empty front. The rest of it is left for packets.</summary>
    private const int Refill = 8;

    // The front is sorted latest first, so the next event is its last element.
    private readonly EventKey[] _row = new EventKey[MaxRow];
    private readonly EventHeap _heap = new();

    // By slot: the contents of an event, and the number of the event that scheduled it.
    private Occurrence[] _slab = new Occurrence[256];
    private long[] _causes = new long[256];

    // A stack of the slots that can be reused.
    private int[] _free = new int[256];
    private int _rowCount;
    private int _freeCount;
    private int _slabCount;
    private long _sequence;

    // The slot of the last popped event, which the caller may still be reading; -1 before the first.
    private int _popped = -1;

    public int Count => _rowCount + _heap.Count;

    public long NextTime => _row[_rowCount - 1].Time;

    public ref readonly Occurrence Next => ref _slab[_row[_rowCount - 1].Slot];

    /// <param name="cause">The number of the event that scheduled it.</param>
    public void Push(long time, in Occurrence occurrence, long cause = 0)
    {
        var slot = _freeCount > 0 ? _free[--_freeCount] : AllocateSlot();
        _slab[slot] = occurrence;
        _causes[slot] = cause;
        var key = new EventKey(time, _sequence++, slot);
        if (_rowCount == 0 || key.IsBefore(_row[0])) Insert(key);
        else _heap.Push(key);
    }

    /// <summary>Removes the next event and returns a reference to it, which is valid until the next call.</summary>
    public ref readonly Occurrence Pop(out long time, out long cause)
    {
        Invariant.That(_rowCount > 0);
        if (_popped >= 0) Release(_popped);
        var key = _row[--_rowCount];
        if (_rowCount == 0) FillRow();
        _popped = key.Slot;
        time = key.Time;
        cause = _causes[key.Slot];
        return ref _slab[key.Slot];
    }

    /// <summary>
    /// Removes and returns all matching events, in the order in which they would have happened.
    /// </summary>
    public List<(long Time, Occurrence Occurrence)> Remove(Predicate<Occurrence> chosen)
    {
        while (_rowCount > 0) _heap.Push(_row[--_rowCount]);
        var removed = new List<(long, Occurrence)>();
        foreach (var key in _heap.TakeAll())
        {
            if (chosen(_slab[key.Slot]))
            {
                removed.Add((key.Time, _slab[key.Slot]));
                Release(key.Slot);
            }
            else
            {
                _heap.Push(key);
            }
        }

        FillRow();
        return removed;
    }

    private void Insert(EventKey key)
    {
        if (_rowCount == MaxRow)
        {
            _heap.Push(_row[0]);
            Array.Copy(_row, 1, _row, 0, --_rowCount);
        }

        var place = _rowCount++;
        for (; place > 0 && _row[place - 1].IsBefore(key); place--) _row[place] = _row[place - 1];
        _row[place] = key;
    }

    private void FillRow()
    {
        _rowCount = Math.Min(Refill, _heap.Count);
        for (var place = _rowCount - 1; place >= 0; place--) _row[place] = _heap.Pop();
    }

    // The slot is not cleared, because that would cost as much as filling it. The next event overwrites it.
    private void Release(int slot)
    {
        if (_freeCount == _free.Length) Array.Resize(ref _free, _freeCount * 2);
        _free[_freeCount++] = slot;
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
