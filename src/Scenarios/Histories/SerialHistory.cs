namespace Ocf.Scenarios;

/// <summary>
/// Records list-append transactions and checks that the committed ones are serializable (Kingsbury and Alvaro,
/// <i>Elle</i>, 2020). Each transaction reads some lists and then appends its own unique value to some of them. Each
/// list therefore reveals the order of its writers, and which writes a reader missed. These facts form a dependency
/// graph, in which a cycle is an anomaly.
/// </summary>
public sealed class SerialHistory
{
    private readonly SortedDictionary<string, ListTransaction> _transactions = new(StringComparer.Ordinal);
    private readonly HashSet<string> _committed = [];
    private readonly HashSet<string> _rolledBack = [];

    /// <summary>Records a transaction before it is committed or rolled back.</summary>
    public void Add(ListTransaction transaction) => _transactions.Add(transaction.Value, transaction);

    /// <summary>Records that the transaction that appends this value has committed.</summary>
    public void Committed(string value) => _committed.Add(value);

    /// <summary>Records that the transaction that appends this value was rolled back.</summary>
    public void RolledBack(string value) => _rolledBack.Add(value);

    /// <summary>
    /// Describes an anomaly that no serial order of the committed transactions explains, or returns null if there is
    /// none.
    /// </summary>
    public string? FindAnomaly()
    {
        var committed = FindCommitted();

        // For each key, the longest list that any transaction has read. It shows the order of the key's writers.
        var longestReads = new SortedDictionary<string, IReadOnlyList<string>>(StringComparer.Ordinal);
        foreach (var transaction in committed)
            foreach (var (key, read) in transaction.Reads)
            {
                var name = transaction.Value;
                if (read.FirstOrDefault(_rolledBack.Contains) is { } rolledBackValue)
                    return $"dirty read: {name} has read {rolledBackValue} in '{key}', which was rolled back";

                // Lists only grow, so of any two reads of a key, one must be a prefix of the other.
                var longest = longestReads.GetValueOrDefault(key, []);
                var commonLength = Math.Min(longest.Count, read.Count);
                if (!longest.Take(commonLength).SequenceEqual(read.Take(commonLength)))
                    return $"lost update: {name} reads {FormatList(read)} in '{key}', where others read "
                        + $"{FormatList(longest)}";
                longestReads[key] = read.Count > longest.Count ? read : longest;
            }

        return new DependencyGraph(FindDependencies(committed, longestReads)).FindCycle() is { } cycle
            ? Describe(cycle)
            : null;
    }

    /// <summary>
    /// Returns the transactions whose commit was reported to their client, and those whose value a committed
    /// transaction has read. The second case is needed because a client may die before it learns the outcome.
    /// </summary>
    private List<ListTransaction> FindCommitted()
    {
        var found = new HashSet<string>(_committed);
        var committed = new List<ListTransaction>();
        var queue = new Queue<string>(_committed);
        while (queue.TryDequeue(out var value))
        {
            if (!_transactions.TryGetValue(value, out var transaction)) continue;
            committed.Add(transaction);
            foreach (var read in transaction.Reads.Values.SelectMany(list => list))
                if (found.Add(read))
                    queue.Enqueue(read);
        }

        return committed;
    }

    /// <summary>Returns the edges of the dependency graph. A value in a list is also the name of its writer.</summary>
    private static IEnumerable<Dependency> FindDependencies(
        List<ListTransaction> committed, SortedDictionary<string, IReadOnlyList<string>> longestReads)
    {
        // No transaction has read these appends, so they are ordered after every read of their list.
        var unreadAppends = committed.SelectMany(each => each.Appends.Select(key => (Key: key, each.Value)))
            .Where(each => !longestReads.GetValueOrDefault(each.Key, []).Contains(each.Value))
            .ToLookup(each => each.Key);
        foreach (var transaction in committed)
        {
            var reader = transaction.Value;
            foreach (var (key, read) in transaction.Reads)
            {
                // The writer of the last value in the list precedes the reader.
                if (read.Count > 0) yield return new Dependency(read[^1], reader, key, IsOverwritten: false);
                var longestRead = longestReads.GetValueOrDefault(key, []);

                // The reader precedes the writer of the first value that it has not seen. If it has seen all values
                // that anyone has read, it precedes the writers of all unread values.
                var nextWriters = read.Count < longestRead.Count
                    ? [longestRead[read.Count]]
                    : unreadAppends[key].Select(each => each.Value);
                foreach (var writer in nextWriters)
                    if (writer != reader)
                        yield return new Dependency(reader, writer, key, IsOverwritten: true);
            }
        }
    }

    private static string Describe(IReadOnlyList<Dependency> cycle)
    {
        // An anti-dependency is an edge from a reader to the transaction that later changed the list.
        var antiDependencyCount = cycle.Count(each => each.IsOverwritten);
        string name;
        if (antiDependencyCount == 0) name = "circular information";
        else if (cycle.All(each => each.Key == cycle[0].Key)) name = "lost update";
        else if (antiDependencyCount == 1) name = "read skew";
        else name = "write skew";

        var edges = cycle.Select(each => each.IsOverwritten
            ? $"{each.Before} has read '{each.Key}' without {each.After}"
            : $"{each.After} has read {each.Before} in '{each.Key}'");
        return $"{name}: " + string.Join(", and ", edges);
    }

    private static string FormatList(IReadOnlyList<string> list) => $"[{string.Join(' ', list)}]";
}

/// <summary>One list-append transaction.</summary>
/// <param name="Value">The value that it appends, which also serves as its name.</param>
/// <param name="Reads">For each key that it read, the list that it found.</param>
/// <param name="Appends">The keys to which it appends. Each is also a key of <c>Reads</c>.</param>
public sealed record ListTransaction(
    string Value, IReadOnlyDictionary<string, IReadOnlyList<string>> Reads, IReadOnlyList<string> Appends);
