using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Tracks the cluster's in-doubt transactions for the status: those that are committed but not yet in all stores, and
/// those that wait for a superior coordinator, which is the coordinator of an outer transaction.
/// </summary>
internal sealed class InDoubtTransactions
{
    // Only the length and the last character of this example are used to recognise a timestamp.
    private const string ExampleTimestamp = "2000-01-01T00:00:00Z";

    public static readonly Gauge CountGauge = new("transactions", "in doubt");
    public static readonly Gauge OldestAgeGauge = new("transactions", "age of the oldest in doubt in seconds");

    /// <summary>
    /// The relevant entries of the replicated state, by key. A "commit" entry marks a transaction that one store has
    /// yet to commit. A "subordinate" entry marks a transaction that has a superior coordinator. This dictionary needs
    /// no limit of its own, because the size of the replicated state is limited.
    /// </summary>
    private readonly SortedDictionary<string, string> _entries = new(StringComparer.Ordinal);

    // Cached, because a scenario's claim about a status value reads it after every event that changes anything.
    private StatusValue[]? _cachedStatus;
    private InDoubtTransaction[]? _cachedTransactions;

    /// <summary>The in-doubt transactions, oldest first, with those of unknown age last.</summary>
    public IReadOnlyList<InDoubtTransaction> All => _cachedTransactions ??= BuildTransactionList();

    public IReadOnlyList<StatusValue> Status => _cachedStatus ??= BuildStatus().ToArray();

    public void OnEntriesChanged(ClusterEntriesChanged changed)
    {
        _cachedStatus = null;
        _cachedTransactions = null;
        if (changed.IsWhole) _entries.Clear();
        foreach (var (key, value, _) in changed.Entries)
        {
            var isRelevant = key.StartsWith(TransactionEntries.CommitPrefix, StringComparison.Ordinal)
                || key.StartsWith(TransactionEntries.SubordinatePrefix, StringComparison.Ordinal);
            if (!isRelevant) continue;
            Invariant.That(value is not null || !changed.IsWhole);
            if (value is null) _entries.Remove(key);
            else _entries[key] = value;
        }
    }

    private IEnumerable<StatusValue> BuildStatus()
    {
        yield return CountGauge.CreateValue(All.Count);
        if (All is [{ BeganAt: { } oldest }, ..])
            yield return new StatusValue(OldestAgeGauge.Key) { Since = oldest };
    }

    private InDoubtTransaction[] BuildTransactionList()
    {
        var transactionsByName = new SortedDictionary<string, InDoubtTransaction>(StringComparer.Ordinal);
        foreach (var (key, value) in _entries)
        {
            var subordinate = SubordinateEntry.Read(key, value);
            if (subordinate is null)
            {
                // This is a commit entry.
                var name = ParseTransactionName(key);
                transactionsByName[name] = new(name, IsPrepared: false, ParseStartTime(value));
            }
            else if (subordinate.State == SubordinateState.Prepared)
            {
                transactionsByName[subordinate.Name] =
                    new(subordinate.Name, IsPrepared: true, ParseStartTime(subordinate.Text));
            }
        }
        return
        [
            .. transactionsByName.Values.OrderBy(transaction => transaction.BeganAt is null)
                .ThenBy(transaction => transaction.BeganAt, StringComparer.Ordinal),
        ];
    }

    /// <summary>
    /// Extracts the transaction's name from the key <c>commit/STORE/ocf-DOMAIN-NAME/BRANCH</c>. Returns the whole key
    /// if it has another form.
    /// </summary>
    private static string ParseTransactionName(string key) =>
        key[TransactionEntries.Prefix.Length..].Split(TransactionEntries.Separator) is [_, _, var id, ..]
            ? id[(id.LastIndexOf('-') + 1)..]
            : key;

    /// <summary>Returns the timestamp with which clients begin a transaction's text; null if there is none.</summary>
    private static string? ParseStartTime(string text)
    {
        var firstWord = text.Split(' ')[0];
        var isTimestamp = firstWord.Length == ExampleTimestamp.Length && firstWord[^1] == ExampleTimestamp[^1];
        return isTimestamp ? firstWord : null;
    }
}

/// <summary>An in-doubt transaction, whose outcome a store still waits for.</summary>
/// <param name="IsPrepared">The transaction waits for a superior coordinator.</param>
/// <param name="BeganAt">The start time as its client wrote it; null if the client gave none.</param>
internal sealed record InDoubtTransaction(string Name, bool IsPrepared, string? BeganAt);
