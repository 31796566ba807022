using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Tracks the cluster's in-doubt transactions for the status: those that are committed but not yet in all stores, and
/// those that wait for a superior coordinator.
/// </summary>
internal sealed class DoubtfulTransactions
{
    // Only the length and the last character of this example are used to recognise a timestamp.
    private const string Format = "2000-01-01T00:00:00Z";

    public static readonly Gauge InDoubt = new("transactions", "in doubt");
    public static readonly Gauge OldestAge = new("transactions", "age of the oldest in doubt in seconds");

    /// <summary>
    /// The commit and subordinate entries, by key. The size of the replicated state limits their number.
    /// </summary>
    private readonly SortedDictionary<string, string> _entries = new(StringComparer.Ordinal);

    // Cached, because a scenario's claim about a status value reads it after every event that changes anything.
    private StatusValue[]? _status;
    private DoubtfulTransaction[]? _all;

    /// <summary>The in-doubt transactions, oldest first, with those of unknown age last.</summary>
    public IReadOnlyList<DoubtfulTransaction> All => _all ??= List();

    public IReadOnlyList<StatusValue> Status => _status ??= Describe().ToArray();

    public void OnChanged(ClusterEntriesChanged changed)
    {
        _status = null;
        _all = null;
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
        {
            // An entry that is not a subordinate's is the commit entry of a branch.
            var subordinate = SubordinateEntry.Read(key, value);
            if (subordinate is null)
                doubtful[NameIn(key)] = new(NameIn(key), IsPrepared: false, BeganAt(value));
            else if (subordinate.State == SubordinateState.Prepared)
                doubtful[subordinate.Name] = new(subordinate.Name, IsPrepared: true, BeganAt(subordinate.Text));
        }
        return
        [
            .. doubtful.Values.OrderBy(each => each.BeganAt is null)
                .ThenBy(each => each.BeganAt, StringComparer.Ordinal),
        ];
    }

    /// <summary>
    /// Extracts the transaction's name from the key <c>commit/STORE/ocf-DOMAIN-NAME/BRANCH</c>. Returns the whole key
    /// if it has another form.
    /// </summary>
    private static string NameIn(string key) =>
        key[TransactionEntries.Prefix.Length..].Split(TransactionEntries.Separator) is [_, _, var id, ..]
            ? id[(id.LastIndexOf('-') + 1)..]
            : key;

    /// <summary>Returns the timestamp with which clients begin a transaction's text; null if there is none.</summary>
    private static string? BeganAt(string text)
    {
        var firstWord = text.Split(' ')[0];
        var isTimestamp = firstWord.Length == Format.Length && firstWord[^1] == Format[^1];
        return isTimestamp ? firstWord : null;
    }
}

/// <summary>An in-doubt transaction, whose outcome a store still waits for.</summary>
/// <param name="IsPrepared">The transaction waits for a superior coordinator.</param>
/// <param name="BeganAt">The start time as its client wrote it; null if the client gave none.</param>
internal sealed record DoubtfulTransaction(string Name, bool IsPrepared, string? BeganAt);
