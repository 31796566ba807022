using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The entries of the replicated state in the order of their keys. A sorted dictionary cannot find all keys with a
/// prefix, and a sorted set of entries would need a new entry for each search.
/// </summary>
internal sealed class StateEntries
{
    private readonly SortedSet<Place> _places = new(new ByKey());

    // Stands for the key that is searched, and is never in the set.
    private readonly Place _searched = new();

    public int Count => _places.Count;

    public IEnumerable<StateEntry> All => EntriesOf(_places);

    public StateEntry? Find(string key) => PlaceOf(key)?.Entry;

    /// <summary>All entries whose keys begin so.</summary>
    public IEnumerable<StateEntry> Below(string prefix) => prefix == ""
        ? All
        : EntriesOf(_places.GetViewBetween(new Place { Key = prefix }, new Place { Key = prefix, IsEnd = true }));

    /// <summary>Returns the entry that had the key until now.</summary>
    public StateEntry? Put(StateEntry entry)
    {
        if (PlaceOf(entry.Key) is not { } place) _places.Add(place = new Place { Key = entry.Key });
        var known = place.Entry;
        Invariant.That(known is null || known.Changed <= entry.Changed); // Conditions rely on growing revisions.
        place.Entry = entry;
        return known;
    }

    public void Remove(string key)
    {
        _searched.Key = key;
        var isThere = _places.Remove(_searched);
        Invariant.That(isThere);
    }

    public void Clear() => _places.Clear();

    private static IEnumerable<StateEntry> EntriesOf(SortedSet<Place> places)
    {
        foreach (var place in places)
        {
            Invariant.That(place.Entry is not null && !place.IsEnd);
            yield return place.Entry;
        }
    }

    private Place? PlaceOf(string key)
    {
        _searched.Key = key;
        return _places.TryGetValue(_searched, out var place) ? place : null;
    }

    private sealed class ByKey : IComparer<Place>
    {
        public int Compare(Place? left, Place? right) => (left, right) switch
        {
            ({ IsEnd: true }, { IsEnd: false }) when right.Key.StartsWith(left.Key, StringComparison.Ordinal) => 1,
            ({ IsEnd: false }, { IsEnd: true }) when left.Key.StartsWith(right.Key, StringComparison.Ordinal) => -1,
            _ => string.CompareOrdinal(left?.Key, right?.Key),
        };
    }

    private sealed class Place
    {
        public string Key { get; set; } = "";

        /// <summary>Sorts behind every key that begins with its own, and is never in the set.</summary>
        public bool IsEnd { get; init; }

        public StateEntry? Entry { get; set; }
    }
}
