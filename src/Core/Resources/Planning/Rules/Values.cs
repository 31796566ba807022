using System.Globalization;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// An immutable map of attribute names to text values, with accessors that parse scores, booleans and durations as
/// Pacemaker does.
/// </summary>
/// <remarks>Values never change, so most resources share theirs with the block of their definition.</remarks>
internal readonly struct Values
{
    private Values(KeyValuePair<string, string>[] all) => Pairs = all;

    /// <summary>
    /// The pairs, sorted by name. An array suffices, because there are few and lookups outnumber additions.
    /// </summary>
    public IReadOnlyList<KeyValuePair<string, string>> All => Pairs;

    // The backing field is null in the struct's default value, which is the empty map.
    private KeyValuePair<string, string>[] Pairs => field ?? [];

    public string? this[string name] => BinarySearch(Pairs, name) is >= 0 and var index ? Pairs[index].Value : null;

    public static Values Create(params KeyValuePair<string, string>[] pairs) => default(Values).WithFallback(pairs);

    /// <summary>
    /// Returns these values plus those of <paramref name="fallbacks"/>. An existing value wins, so add the more
    /// specific values first.
    /// </summary>
    public Values WithFallback(IReadOnlyList<KeyValuePair<string, string>> fallbacks)
    {
        if (fallbacks.Count == 0) return this;
        // Share the caller's array if it can be used as it is.
        if (Pairs.Length == 0 && fallbacks is KeyValuePair<string, string>[] array && IsSorted(array))
            return new Values(array);
        var merged = new KeyValuePair<string, string>[Pairs.Length + fallbacks.Count];
        var count = Pairs.Length;
        Pairs.CopyTo(merged, 0);
        for (var i = 0; i < fallbacks.Count; i++)
        {
            Invariant.That(fallbacks[i].Key.Length > 0);
            var index = BinarySearch(merged.AsSpan(0, count), fallbacks[i].Key);
            if (index >= 0) continue;
            var insertAt = ~index;
            Array.Copy(merged, insertAt, merged, insertAt + 1, count - insertAt);
            merged[insertAt] = fallbacks[i];
            count++;
        }

        Array.Resize(ref merged, count);
        return new Values(merged);
    }

    public bool GetBoolean(string name, bool defaultValue = false) =>
        this[name] is { } text ? Written.IsTrue(text) : defaultValue;

    public int GetScore(string name, int defaultValue = 0) =>
        this[name] is { } text ? Written.Score(text) : defaultValue;

    public int GetInt32(string name, int defaultValue) =>
        int.TryParse(this[name], NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
            ? number
            : defaultValue;

    public long GetMilliseconds(string name, long defaultValue = 0) =>
        this[name] is { } text ? Written.Milliseconds(text) : defaultValue;

    private static bool IsSorted(KeyValuePair<string, string>[] pairs)
    {
        Invariant.That(pairs[0].Key.Length > 0);
        for (var i = 1; i < pairs.Length; i++)
            if (string.CompareOrdinal(pairs[i - 1].Key, pairs[i].Key) >= 0)
                return false;
        return true;
    }

    /// <summary>
    /// Binary search. Returns the index of the name or, if it is missing, the bitwise complement of the index at which
    /// to insert it.
    /// </summary>
    private static int BinarySearch(ReadOnlySpan<KeyValuePair<string, string>> pairs, string name)
    {
        var low = 0;
        var high = pairs.Length - 1;
        while (low <= high)
        {
            var middle = (low + high) / 2;
            var order = string.CompareOrdinal(pairs[middle].Key, name);
            if (order == 0) return middle;
            if (order < 0) low = middle + 1;
            else high = middle - 1;
        }

        return ~low;
    }
}
