using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Stores the entries of the replicated state in key order, as a list of sorted pages. A sorted dictionary cannot find
/// all keys with a prefix, and a single list would move most of a large state for each new key.
/// </summary>
internal sealed class StateEntries
{
    private const int MaxPage = 256;

    // A page is empty only if it is the only one.
    private readonly List<List<StateEntry>> _pages = new() { new() };

    // A command looks up the same key several times in a row. This is only a hint, which is checked before its use.
    private (int Page, int Index) _found;

    public int Count { get; private set; }

    public IEnumerable<StateEntry> All => Below("");

    public StateEntry? Find(string key)
    {
        var (page, index) = PlaceOf(key);
        return index >= 0 ? _pages[page][index] : null;
    }

    /// <summary>Enumerates the entries whose keys have the prefix. No key may be added or removed meanwhile.</summary>
    /// <param name="from">The key at which to start. It must have the prefix too.</param>
    public IEnumerable<StateEntry> Below(string prefix, string? from = null)
    {
        var count = Count;
        var (page, index) = PlaceOf(from ?? prefix);
        if (index < 0) index = ~index;
        for (; page < _pages.Count; page++, index = 0)
            for (; index < _pages[page].Count; index++)
            {
                if (!_pages[page][index].Key.StartsWith(prefix, StringComparison.Ordinal)) yield break;
                yield return _pages[page][index];
                Invariant.That(Count == count, Count, count);
            }
    }

    /// <summary>Adds or replaces an entry. Returns the previous entry with that key, or null.</summary>
    public StateEntry? Put(StateEntry entry)
    {
        var (page, index) = PlaceOf(entry.Key);
        var entries = _pages[page];
        if (index >= 0)
        {
            var known = entries[index];
            // Conditions rely on growing revisions.
            Invariant.That(known.Changed <= entry.Changed, known.Changed, entry.Changed);
            entries[index] = entry;
            return known;
        }

        entries.Insert(~index, entry);
        Count++;
        if (entries.Count < MaxPage) return null;

        // Split the full page in half.
        _pages.Insert(page + 1, entries[(MaxPage / 2)..]);
        entries.RemoveRange(MaxPage / 2, MaxPage / 2);
        return null;
    }

    public void Remove(string key)
    {
        var (page, index) = PlaceOf(key);
        Invariant.That(index >= 0, index);
        var entries = _pages[page];
        entries.RemoveAt(index);
        Count--;
        if (entries.Count == 0 && _pages.Count > 1) _pages.RemoveAt(page);
        // Shrink, so that many nearly empty pages do not keep the memory of full ones.
        else if (entries.Count < entries.Capacity / 8) entries.TrimExcess();
    }

    public void Clear()
    {
        _pages.RemoveRange(1, _pages.Count - 1);
        _pages[0].Clear();
        Count = 0;
    }

    /// <summary>
    /// Returns the page for a key and the key's index in it. If the key is absent, the index is the bitwise complement
    /// of the insertion point.
    /// </summary>
    private (int Page, int Index) PlaceOf(string key)
    {
        var (hintPage, hintIndex) = _found;
        var isHintInRange = hintIndex >= 0 && hintPage < _pages.Count && hintIndex < _pages[hintPage].Count;
        if (isHintInRange && _pages[hintPage][hintIndex].Key == key) return _found;
        // The last page that does not begin after the key. The first page also takes the keys before its own.
        var page = 0;
        var last = _pages.Count - 1;
        while (page < last)
        {
            var middle = (page + last + 1) / 2;
            if (string.CompareOrdinal(_pages[middle][0].Key, key) <= 0) page = middle;
            else last = middle - 1;
        }

        Invariant.That(_pages[page].Count is > 0 and < MaxPage || Count == 0, _pages[page].Count, Count);
        _found = (page, Search(_pages[page], key));
        return _found;
    }

    private static int Search(List<StateEntry> sorted, string key)
    {
        var low = 0;
        var high = sorted.Count - 1;
        while (low <= high)
        {
            var middle = (low + high) / 2;
            var order = string.CompareOrdinal(sorted[middle].Key, key);
            if (order == 0) return middle;
            if (order < 0) low = middle + 1;
            else high = middle - 1;
        }

        return ~low;
    }
}
