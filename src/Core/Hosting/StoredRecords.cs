using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>
/// The current records of a store, in key order. Every store, real or simulated, is read back by applying its changes
/// to one of these in the order in which they were written.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class StoredRecords
{
    /// <summary>
    /// The most bytes that a store may hold. More would indicate a leak, and reading or compacting it would stall the
    /// node.
    /// </summary>
    public const int MaxLength = 64 << 20;

    /// <summary>
    /// Files below this length are never compacted ("folded"), so that a small store does not write everything twice.
    /// </summary>
    public const int MinFold = 1 << 20;

    // By tag, and then by key. Most records are appended to a log and deleted from its front in bulk, which a list does
    // at a fraction of the cost of a tree.
    private readonly SortedList<int, List<Entry>> _entriesByTag = [];

    public StoredRecords()
    {
    }

    /// <summary>Creates a copy that later changes of the original do not affect.</summary>
    public StoredRecords(StoredRecords other)
    {
        foreach (var (tag, entries) in other._entriesByTag) _entriesByTag.Add(tag, [.. entries]);
        Length = other.Length;
    }

    /// <summary>The number of bytes that all records take in a file.</summary>
    public long Length { get; private set; }

    /// <summary>The encoded records, ordered by tag and then by key.</summary>
    public IEnumerable<byte[]> Bytes => _entriesByTag.Values.SelectMany(entries => entries, (_, entry) => entry.Bytes);

    /// <summary>The writes that would recreate the current records in an empty store.</summary>
    public IEnumerable<StoreChange> Changes =>
        _entriesByTag.SelectMany(tagEntries => tagEntries.Value, (tagEntries, entry) =>
            StoreChange.Write(tagEntries.Key, entry.Key, entry.Bytes));

    /// <summary>Whether files of that length hold so much obsolete data that they should be compacted.</summary>
    public bool IsOutgrownBy(long length) => length > Math.Max(MinFold, 4 * Length);

    /// <summary>Stores one record, or deletes a range of records.</summary>
    public void Apply(in StoreChange change)
    {
        Invariant.That(change.Key.Key <= change.Last);
        if (!_entriesByTag.TryGetValue(change.Key.Tag, out var entries))
        {
            entries = [];
            _entriesByTag.Add(change.Key.Tag, entries);
        }

        // Find the old entries whose keys are in the change's range, which for a write is a single key. They lie from
        // removeStart up to, but not including, removeEnd.
        var removeStart = FindLowerBound(entries, change.Key.Key);
        var removeEnd = removeStart;
        while (removeEnd < entries.Count && entries[removeEnd].Key <= change.Last)
        {
            Length -= StoreChange.HeaderLength + entries[removeEnd].Bytes.Length;
            removeEnd++;
        }

        // A write has bytes, and a deletion has none.
        if (change.Bytes is { } bytes)
        {
            var entry = new Entry(change.Key.Key, bytes);
            if (removeStart < removeEnd)
            {
                // Overwrite the old version in place, and exclude it from the range that is removed below.
                entries[removeStart] = entry;
                removeStart++;
            }
            else
            {
                entries.Insert(removeStart, entry);
            }
            Length += change.Length;
        }

        entries.RemoveRange(removeStart, removeEnd - removeStart);
        Invariant.That(Length <= MaxLength);
    }

    /// <summary>Returns the index of the first entry whose key is not below the given one.</summary>
    private static int FindLowerBound(List<Entry> entries, ulong key)
    {
        if (entries.Count == 0 || entries[^1].Key < key) return entries.Count;
        var found = entries.BinarySearch(new Entry(key, Bytes: []));
        return found < 0 ? ~found : found;
    }

    private readonly record struct Entry(ulong Key, byte[] Bytes) : IComparable<Entry>
    {
        public int CompareTo(Entry other) => Key.CompareTo(other.Key);
    }
}
