using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// What the status tells of the transactions of the whole cluster that stores wait for: those that are committed and
/// not yet in all stores, and those that wait for a superior coordinator.
/// </summary>
internal sealed class DoubtfulTransactions
{
    private const string Format = "2000-01-01T00:00:00Z";

    public static readonly Gauge InDoubt = new("transactions", "in doubt");
    public static readonly Gauge OldestAge = new("transactions", "age of the oldest in doubt in seconds");

    /// <summary>The entries that say so, by key. The state that holds them bounds them.</summary>
    private readonly SortedDictionary<string, string> _entries = new(StringComparer.Ordinal);

    // A claim about a number of the status reads it after every event that changes anything.
    private StatusValue[]? _status;
    private DoubtfulTransaction[]? _all;

    /// <summary>Oldest first, and then those of unknown age.</summary>
    public IReadOnlyList<DoubtfulTransaction> All => _all ??= List();

    public IReadOnlyList<StatusValue> Status => _status ??= Describe().ToArray();

    public void OnChanged(ClusterEntriesChanged changed)
    {
        (_status, _all) = (null, null);
        if (changed.IsWhole) _entries.Clear();
        foreach (var (key, value, _) in changed.Entries)
        {
            if (!key.StartsWith(TransactionEntries.CommitPrefix, StringComparison.Ordinal)
                && !key.StartsWith(TransactionEntries.SubordinatePrefix, StringComparison.Ordinal)) continue;
            Invariant.That(value is not null || !changed.IsWhole);
            if (value is null) _entries.Remove(key);
            else _entries[key] = value;
        }
    }

    private IEnumerable<StatusValue> Describe()
    {
        yield return InDoubt.Of(All.Count);
        if (All is [{ BeganAt: { } oldest }, ..])
            yield return new StatusValue(OldestAge.Key) { Since = oldest };
    }

    private DoubtfulTransaction[] List()
    {
        var doubtful = new SortedDictionary<string, DoubtfulTransaction>(StringComparer.Ordinal);
        foreach (var (key, value) in _entries)
            if (SubordinateEntry.Read(key, value) is not { } known)
                doubtful[NameIn(key)] = new(NameIn(key), false, BeganAt(value));
            else if (known.State == SubordinateState.Prepared)
                doubtful[known.Name] = new(known.Name, true, BeganAt(known.Text));
        return
        [
            .. doubtful.Values.OrderBy(each => each.BeganAt is null)
                .ThenBy(each => each.BeganAt, StringComparer.Ordinal),
        ];
    }

    /// <summary>The name of the transaction in the key <c>commit/STORE/ocf-DOMAIN-NAME/BRANCH</c>.</summary>
    private static string NameIn(string key) =>
        key[TransactionEntries.Prefix.Length..].Split(TransactionEntries.Separator) is [_, _, var id, ..]
            ? id[(id.LastIndexOf('-') + 1)..]
            : key;

    /// <summary>Clients begin their text with the time; null if this one has not.</summary>
    private static string? BeganAt(string text) =>
        text.Split(' ')[0] is var word && word.Length == Format.Length && word[^1] == Format[^1]
            ? word
            : null;
}

/// <summary>A transaction for which a store waits.</summary>
/// <param name="IsPrepared">It waits for a superior coordinator.</param>
/// <param name="BeganAt">As its client has written it; null if that has not.</param>
internal sealed record DoubtfulTransaction(string Name, bool IsPrepared, string? BeganAt);
