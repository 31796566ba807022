using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// The sort key of an event: its due time, its sequence number, and the slot that holds its contents. Sequence and slot
/// share one word for speed.
/// </summary>
internal readonly struct EventKey : IComparable<EventKey>
{
    private const int SlotBits = 24;

    private readonly long _sequenceAndSlot;

    public EventKey(long time, long sequence, int slot)
    {
        Invariant.That(slot < 1 << SlotBits);
        Time = time;
        _sequenceAndSlot = sequence << SlotBits | (long)slot;
    }

    public long Time { get; }

    public int Slot => (int)(_sequenceAndSlot & ((1 << SlotBits) - 1));

    // Branch-free, because the processor would mispredict half of these comparisons.
    public bool IsBefore(EventKey other) =>
        Time < other.Time | (Time == other.Time & _sequenceAndSlot < other._sequenceAndSlot);

    public int CompareTo(EventKey other)
    {
        if (IsBefore(other)) return -1;
        return other.IsBefore(this) ? 1 : 0;
    }
}

/// <summary>A 4-ary min-heap of event keys. The four children of a key are adjacent, in one cache line.</summary>
internal sealed class EventHeap
{
    private EventKey[] _keys = new EventKey[256];

    public int Count { get; private set; }

    public void Push(EventKey key)
    {
        if (Count == _keys.Length) Array.Resize(ref _keys, Count * 2);
        var keys = _keys;
        var index = Count++;
        while (index > 0)
        {
            var parent = (index - 1) >> 2;
            if (!key.IsBefore(keys[parent])) break;
            keys[index] = keys[parent];
            index = parent;
        }

        keys[index] = key;
    }

    public EventKey Pop()
    {
        Invariant.That(Count > 0);
        var first = _keys[0];
        var last = _keys[--Count];
        if (Count > 0) SiftDown(last);
        return first;
    }

    /// <summary>Empties the heap.</summary>
    /// <returns>What was in it, in order.</returns>
    public EventKey[] DrainSorted()
    {
        var keys = _keys[..Count];
        Array.Sort(keys);
        Count = 0;
        return keys;
    }

    /// <summary>Puts the key at the root, and moves it down until none of its children is earlier.</summary>
    private void SiftDown(EventKey key)
    {
        var keys = _keys;
        var index = 0;
        while (true)
        {
            var child = (index << 2) + 1;
            if (child >= Count) break;
            var earliest = child;
            var end = Math.Min(child + 4, Count);
            for (var other = child + 1; other < end; other++)
                if (keys[other].IsBefore(keys[earliest]))
                    earliest = other;
            if (!keys[earliest].IsBefore(key)) break;
            keys[index] = keys[earliest];
            index = earliest;
        }

        keys[index] = key;
    }
}
