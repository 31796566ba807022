namespace Ocf.Scenarios;

/// <summary>
/// The sequential specification of an object: how it behaves when operations run one at a time. A model is created for
/// the operations of one history and refers to them by index. It represents its states as integers, so that they are
/// cheap to compare.
/// </summary>
public interface ISequentialModel
{
    /// <summary>The state before any operation.</summary>
    int Initial { get; }

    /// <summary>
    /// Returns whether the operation, with its recorded result, is legal in the given state, and if so yields the next
    /// state.
    /// </summary>
    bool TryApply(int state, int operation, out int next);

    /// <summary>
    /// For an operation with an unknown outcome, returns false if omitting it can never make another operation illegal.
    /// </summary>
    bool CanMatter(int operation);

    /// <summary>Describes a state in words, as in <c>the register holds 3</c>.</summary>
    string Describe(int state);
}

/// <summary>A named kind of sequential model, with its factory.</summary>
/// <param name="Refuse">Returns null if the model supports an operation, and otherwise an error message.</param>
public sealed record SequentialModelKind(
    string Name,
    Func<HistoryOperation, string?> Refuse,
    Func<IReadOnlyList<HistoryOperation>, ISequentialModel> Create);
