using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Stores the entries of the replicated state in key order, as a list of sorted pages. A sorted dictionary cannot find
/// all keys with a prefix, and a single list would move most of a large state for each new key.
/// </summary>
internal sealed class StateEntries
{
    private const int MaxPageSize = 256;

    // A page is empty only if it is the only one.
    private readonly List<List<StateEntry>> _pages = new() { new() };

    // A command looks up the same key several times in a row. This is only a hint, which is checked before its use.
    private (int Page, int Index) _lastLookup;

    public int Count { get; private set; }

    public IEnumerable<StateEntry> All => FindByPrefix("");

    public StateEntry? Find(string key)
    {
        var (page, index) = Locate(key);
        return index >= 0 ? _pages[page][index] : null;
    }

    /// <summary>Enumerates the entries whose keys have the prefix. No key may be added or removed meanwhile.</summary>
    /// <param name="startKey">The key at which to start. It must have the prefix too.</param>
    public IEnumerable<StateEntry> FindByPrefix(string prefix, string? startKey = null)
    {
        var initialCount = Count;
        var (page, index) = Locate(startKey ?? prefix);
        if (index < 0) index = ~index;
        for (; page < _pages.Count; page++, index = 0)
            for (; index < _pages[page].Count; index++)
            {
                if (!_pages[page][index].Key.StartsWith(prefix, StringComparison.Ordinal)) yield break;
                yield return _pages[page][index];
                Invariant.That(Count == initialCount, Count, initialCount);
            }
    }

    /// <summary>Adds or replaces an entry. Returns the previous entry with that key, or null.</summary>
    public StateEntry? Put(StateEntry entry)
    {
        var (page, index) = Locate(entry.Key);
        var entries = _pages[page];
        if (index >= 0)
        {
            var previous = entries[index];
            // Conditions rely on growing revisions.
            Invariant.That(previous.Changed <= entry.Changed, previous.Changed, entry.Changed);
            entries[index] = entry;
            return previous;
        }

        entries.Insert(~index, entry);
        Count++;
        if (entries.Count < MaxPageSize) return null;

        // Split the full page in half.
        _pages.Insert(page + 1, entries[(MaxPageSize / 2)..]);
        entries.RemoveRange(MaxPageSize / 2, MaxPageSize / 2);
        return null;
    }

    public void Remove(string key)
    {
        var (page, index) = Locate(key);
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
    private (int Page, int Index) Locate(string key)
    {
        var (hintPage, hintIndex) = _lastLookup;
        var isHintInRange = hintIndex >= 0 && hintPage < _pages.Count && hintIndex < _pages[hintPage].Count;
        if (isHintInRange && _pages[hintPage][hintIndex].Key == key) return _lastLookup;
        // Binary search for the last page whose first key is not after this key. If there is none, use the first page.
        var page = 0;
        var lastPage = _pages.Count - 1;
        while (page < lastPage)
        {
            var middle = (page + lastPage + 1) / 2;
            if (string.CompareOrdinal(_pages[middle][0].Key, key) <= 0) page = middle;
            else lastPage = middle - 1;
        }

        Invariant.That(_pages[page].Count is > 0 and < MaxPageSize || Count == 0, _pages[page].Count, Count);
        _lastLookup = (page, BinarySearch(_pages[page], key));
        return _lastLookup;
    }

    private static int BinarySearch(List<StateEntry> sorted, string key)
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
