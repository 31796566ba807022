namespace Ocf.Scenarios;

/// <summary>
/// A history of client requests and responses: its entries in order, and the operations formed by pairing each
/// invocation with its completion.
/// </summary>
public sealed class History
{
    private readonly List<HistoryEntry> _entries = [];
    private readonly List<HistoryOperation> _operations = [];

    // The operation in progress of each process. It is never enumerated, so its order cannot affect a result.
    private readonly Dictionary<long, HistoryOperation> _pendingByProcess = [];

    public IReadOnlyList<HistoryEntry> Entries => _entries;

    /// <summary>The operations, in the order in which they were invoked.</summary>
    public IReadOnlyList<HistoryOperation> Operations => _operations;

    /// <summary>Appends an entry. Returns null on success, or the reason why the entry cannot come next.</summary>
    public string? Add(HistoryEntry entry)
    {
        _pendingByProcess.TryGetValue(entry.Process, out var pending);
        if (entry.Type == EntryType.Invoke)
        {
            if (pending is not null)
                return $"process {entry.Process} invokes '{entry.Function}' before its last one ended";
            var operation = new HistoryOperation(entry, _entries.Count);
            _operations.Add(operation);
            _pendingByProcess.Add(entry.Process, operation);
        }
        else
        {
            if (pending is null) return $"process {entry.Process} ends '{entry.Function}', which it did not invoke";
            if (pending.Function != entry.Function || pending.Key != entry.Key)
                return $"process {entry.Process} ends '{entry.Function}'{DescribeKey(entry.Key)}, " +
                    $"but what it invoked is '{pending.Function}'{DescribeKey(pending.Key)}";
            pending.Completion = entry;
            pending.CompletedAt = _entries.Count;
            _pendingByProcess.Remove(entry.Process);
        }

        _entries.Add(entry);
        return null;
    }

    private static string DescribeKey(string key) => key == "" ? "" : $" of key '{key}'";
}
