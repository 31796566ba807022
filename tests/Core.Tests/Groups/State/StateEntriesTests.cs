using Ocf.Groups;

namespace Ocf.Tests.Groups;

public sealed class StateEntriesTests
{
    private readonly StateEntries _entries = new();
    private readonly SortedDictionary<string, StateEntry> _expected = new(StringComparer.Ordinal);

    [Fact]
    public void Entries_stay_in_the_order_of_their_keys_while_pages_split_and_empty()
    {
        // Multiples of a prime visit all numbers, in an order that touches every page.
        string[] keys = [.. Enumerable.Range(0, 3000).Select(i => $"{i * 1009 % 3000}")];
        foreach (var key in keys.Concat(keys.Take(500))) Put(key);
        Compare();
        foreach (var key in keys.Where(key => key[0] is '0' or '1' or '9' || key[^1] != '7')) Remove(key);
        Compare();
        foreach (var key in keys.Take(1000)) Put(key);
        Compare();
        foreach (var key in _expected.Keys.ToArray()) Remove(key);
        Compare();
        Put("1");
        Compare();
    }

    private void Put(string key)
    {
        var entry = new StateEntry(key, "", 1, 1, null, false, []);
        Assert.Same(_expected.GetValueOrDefault(key), _entries.Put(entry));
        _expected[key] = entry;
    }

    private void Remove(string key)
    {
        _entries.Remove(key);
        _expected.Remove(key);
    }

    private void Compare()
    {
        Assert.Equal(_expected.Count, _entries.Count);
        foreach (var prefix in Enumerable.Range(0, 300).Select(i => $"{i}").Concat(["", "/", "1/", "z"]))
        {
            Assert.Same(_expected.GetValueOrDefault(prefix), _entries.Find(prefix));
            Assert.Equal(
                _expected.Keys.Where(key => key.StartsWith(prefix, StringComparison.Ordinal)),
                _entries.FindByPrefix(prefix).Select(entry => entry.Key));
        }
    }
}
