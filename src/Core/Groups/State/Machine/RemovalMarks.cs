using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>States that no key with the prefix was removed after the revision.</summary>
[Wire]
internal readonly partial record struct RemovalMark([Max(StateLimits.Key)] string Prefix, ulong Revision);

/// <summary>The <see cref="RemovalMarks"/> of a snapshot.</summary>
/// <param name="From">The first revision whose removals are marked.</param>
[Wire]
internal sealed partial record StoredMarks(ulong From, [Max(RemovalMarks.MaxMarks)] IReadOnlyList<RemovalMark> Marks);

/// <summary>
/// A bounded summary of the key prefixes under which entries were removed, and at which revision. A client that resumes
/// watching a prefix needs to know whether anything there has changed since a given revision. An existing entry shows
/// when it was written, but a removed one leaves no trace, so the marks answer for removals. They may report a removal
/// that did not happen, but never miss one.
/// </summary>
internal sealed class RemovalMarks
{
    public const int MaxMarks = 64;

    /// <summary>The largest size of the stored marks. A character takes up to three bytes.</summary>
    public const int MaxBytes = MaxMarks * (3 * MaxPrefixLength + StateLimits.Overhead);

    private const int MaxPrefixLength = 48;

    // Sorted by prefix. No mark's prefix begins with that of another.
    private readonly List<RemovalMark> _marks = [];

    // Any key may have been removed up to this revision.
    private readonly ulong _untrackedUpTo;

    /// <param name="stored">The result of <see cref="ToStored"/> at that revision; empty if nothing is known.</param>
    public RemovalMarks(ulong revision, Payload stored = default)
    {
        _untrackedUpTo = revision;
        // Empty bytes decode with From as zero. Nothing is then known about the removals up to the revision.
        if (!stored.DecodesAs<StoredMarks>(storedMarks => storedMarks.From > 0)) return;
        var (firstRevision, marks) = stored.Unpack<StoredMarks>();
        _untrackedUpTo = firstRevision - 1;
        foreach (var (prefix, removedAt) in marks) Add(prefix, removedAt);
    }

    public Payload ToStored() => new StoredMarks(_untrackedUpTo + 1, _marks).Pack();

    /// <summary>Returns a revision after which no key with the prefix was removed.</summary>
    public ulong GetLastRemovalRevision(string prefix)
    {
        var last = _untrackedUpTo;
        foreach (var mark in _marks)
            if (Covers(mark.Prefix, prefix) || Covers(prefix, mark.Prefix))
                last = Math.Max(last, mark.Revision);
        return last;
    }

    public void RecordRemovals(StateChange[] changes, ulong revision)
    {
        foreach (var change in changes)
            if (change.After is null)
                Add(change.Key, revision);
    }

    private static bool Covers(string prefix, string key) => key.StartsWith(prefix, StringComparison.Ordinal);

    /// <summary>Truncates a key without splitting a surrogate pair, half of which could not be stored.</summary>
    private static string Truncate(string key, int length) =>
        key[..(length > 0 && char.IsHighSurrogate(key[length - 1]) ? length - 1 : length)];

    /// <summary>Records a removal in the mark that covers the key, or else in a new mark.</summary>
    private void Add(string key, ulong revision)
    {
        // Find where the key sorts among the marks. Only the mark just before that index can cover the key.
        var index = 0;
        while (index < _marks.Count && string.CompareOrdinal(_marks[index].Prefix, key) <= 0) index++;
        if (index > 0 && Covers(_marks[index - 1].Prefix, key))
        {
            var covering = _marks[index - 1];
            _marks[index - 1] = new RemovalMark(covering.Prefix, Math.Max(covering.Revision, revision));
            return;
        }

        if (key.Length > MaxPrefixLength)
        {
            Add(Truncate(key, MaxPrefixLength), revision);
            return;
        }

        // The new mark absorbs the marks of longer prefixes that it covers.
        while (index < _marks.Count && Covers(key, _marks[index].Prefix))
        {
            revision = Math.Max(revision, _marks[index].Revision);
            _marks.RemoveAt(index);
        }
        _marks.Insert(index, new RemovalMark(key, revision));
        if (_marks.Count == MaxMarks) MergeClosest();
    }

    /// <summary>
    /// Merges the two marks with the longest common prefix. Keys that are often created and removed tend to be similar,
    /// so they lose precision while a quiet prefix keeps its own mark.
    /// </summary>
    private void MergeClosest()
    {
        var closestIndex = 0;
        var longestCommonLength = -1;
        for (var i = 1; i < _marks.Count; i++)
        {
            var commonLength = _marks[i].Prefix.AsSpan().CommonPrefixLength(_marks[i - 1].Prefix);
            if (commonLength <= longestCommonLength) continue;
            closestIndex = i;
            longestCommonLength = commonLength;
        }

        // Adding the common prefix absorbs both marks. The revision zero gives way to the later of their revisions.
        Add(Truncate(_marks[closestIndex].Prefix, longestCommonLength), revision: 0);
        Invariant.That(_marks.Count < MaxMarks, _marks.Count);
    }
}
