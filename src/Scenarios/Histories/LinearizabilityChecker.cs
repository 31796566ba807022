namespace Ocf.Scenarios;

/// <summary>
/// Checks that a history is linearizable: every operation appears to take effect at one instant between its invocation
/// and its response. Keys are independent, so each is checked separately, which makes long histories feasible. To limit
/// time and memory, a search that reaches its bound ends as undecided.
/// </summary>
public sealed class LinearizabilityChecker(SequentialModelKind model, SearchBound? bound = null)
{
    private readonly SearchBound _bound = bound ?? SearchBound.Default;

    public HistoryResult Check(History history)
    {
        var parts = new SortedDictionary<string, List<HistoryOperation>>(StringComparer.Ordinal);
        foreach (var operation in history.Operations)
        {
            if (!parts.TryGetValue(operation.Key, out var part))
            {
                part = [];
                parts.Add(operation.Key, part);
            }
            if (!operation.HasFailed) part.Add(operation);
        }

        return new HistoryResult([.. parts.Select(part => Check(part.Key, part.Value))]);
    }

    private HistoryFinding Check(string key, List<HistoryOperation> operations)
    {
        var made = model.Create(operations);
        var search = new LinearizationSearch(operations, made, _bound);
        var verdict = search.Run();
        if (verdict == Verdict.Held)
            return new HistoryFinding(key, verdict, operations.Count, Explanation: "", Misfit: null, Prefix: []);
        if (verdict == Verdict.Failed) return Explain(key, operations, made, operations[search.Misfit]);
        var why = $"{Of(key)}undecided after {search.Configurations} configurations of {operations.Count} operations";
        return new HistoryFinding(key, verdict, operations.Count, why, Misfit: null, Prefix: []);
    }

    /// <summary>
    /// Builds the finding for a failed check. The misfit is the first operation that fits into no order. The operations
    /// that completed before it can be linearized, so a second search finds such an order, and the finding reports it
    /// with the resulting state.
    /// </summary>
    private HistoryFinding Explain(
        string key, List<HistoryOperation> operations, ISequentialModel made, HistoryOperation misfit)
    {
        var prefix = new LinearizationSearch(operations, made, _bound, misfit.CompletedAt);
        HistoryOperation[] order = prefix.Run() == Verdict.Held ? [.. prefix.Order.Select(at => operations[at])] : [];
        var last = order.Length == 0 ? "" : $", and the last of the {order.Length} that can be ordered is {order[^1]}";
        var why = $"{Of(key)}no place for {misfit}: {made.Describe(prefix.State)}{last}";
        return new HistoryFinding(key, Verdict.Failed, operations.Count, why, misfit, order);
    }

    private static string Of(string key) => key == "" ? "" : $"key '{key}': ";
}
