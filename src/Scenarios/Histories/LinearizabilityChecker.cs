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
        var operationsByKey = new SortedDictionary<string, List<HistoryOperation>>(StringComparer.Ordinal);
        foreach (var operation in history.Operations)
        {
            if (!operationsByKey.TryGetValue(operation.Key, out var keyOperations))
            {
                keyOperations = [];
                operationsByKey.Add(operation.Key, keyOperations);
            }

            // A failed operation is known to have had no effect, so it needs no place in the order.
            if (!operation.HasFailed) keyOperations.Add(operation);
        }

        return new HistoryResult(
            [.. operationsByKey.Select(keyOperations => Check(keyOperations.Key, keyOperations.Value))]);
    }

    private HistoryFinding Check(string key, List<HistoryOperation> operations)
    {
        var keyModel = model.Create(operations);
        var search = new LinearizationSearch(operations, keyModel, _bound);
        var verdict = search.Run();
        if (verdict == Verdict.Held)
            return new HistoryFinding(key, verdict, operations.Count, Explanation: "", Misfit: null, Prefix: []);
        if (verdict == Verdict.Failed)
            return Explain(key, operations, keyModel, operations[search.FailedOperationIndex]);

        // The search reached its bound. A configuration is a set of ordered operations with the resulting state.
        var explanation =
            $"{FormatKeyPrefix(key)}undecided after {search.Configurations} configurations of "
            + $"{operations.Count} operations";
        return new HistoryFinding(key, verdict, operations.Count, explanation, Misfit: null, Prefix: []);
    }

    /// <summary>
    /// Builds the finding for a failed check. The misfit is the first operation that fits into no order. The operations
    /// that completed before it can be linearized, so a second search finds such an order, and the finding reports it
    /// with the resulting state.
    /// </summary>
    private HistoryFinding Explain(
        string key, List<HistoryOperation> operations, ISequentialModel keyModel, HistoryOperation misfit)
    {
        // The last argument cuts the history off just before the misfit's completion.
        var prefixSearch = new LinearizationSearch(operations, keyModel, _bound, misfit.CompletedAt);
        HistoryOperation[] order =
            prefixSearch.Run() == Verdict.Held ? [.. prefixSearch.Order.Select(index => operations[index])] : [];
        var lastOrderedClause =
            order.Length == 0 ? "" : $", and the last of the {order.Length} that can be ordered is {order[^1]}";
        var explanation =
            $"{FormatKeyPrefix(key)}no place for {misfit}: {keyModel.Describe(prefixSearch.State)}{lastOrderedClause}";
        return new HistoryFinding(key, Verdict.Failed, operations.Count, explanation, misfit, order);
    }

    private static string FormatKeyPrefix(string key) => key == "" ? "" : $"key '{key}': ";
}
