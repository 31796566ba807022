namespace Ocf.Scenarios;

/// <summary>
/// A hash set of 128-bit numbers that uses open addressing, with 16 bytes per slot, and is at most half full. It only
/// answers membership queries, so the layout of the slots never affects a result.
/// </summary>
internal sealed class UInt128HashSet
{
    private UInt128[] _slots = new UInt128[64];

    public int Count { get; private set; }

    /// <summary>
    /// Adds a number, and returns false if it was already present. Zero marks a free slot and is never added.
    /// </summary>
    public bool Add(UInt128 number)
    {
        if (2 * (Count + 1) > _slots.Length) Grow();
        if (!TryInsert(_slots, number)) return false;
        Count++;
        return true;
    }

    private void Grow()
    {
        var larger = new UInt128[_slots.Length * 2];
        foreach (var number in _slots)
            if (number != UInt128.Zero)
                TryInsert(larger, number);
        _slots = larger;
    }

    private static bool TryInsert(UInt128[] slots, UInt128 number)
    {
        var mask = slots.Length - 1;
        for (var i = (int)(number & (uint)mask); ; i = (i + 1) & mask)
        {
            if (slots[i] == number) return false;
            if (slots[i] != UInt128.Zero) continue;
            slots[i] = number;
            return true;
        }
    }
}
