namespace Ocf.Scenarios;

/// <summary>
/// The sequential model of a register, which is initially null. <c>write</c> sets the value, <c>read</c> returns it,
/// and <c>cas [old, new]</c> sets it if it equals the old value.
/// </summary>
public sealed class RegisterModel : ISequentialModel
{
    private const int AnyValue = -1;
    private const int Unchanged = -1;

    // The distinct values. A state of the model is an index into this list.
    private readonly List<string> _values = [];

    // Looked up, never enumerated.
    private readonly Dictionary<string, int> _indexByValue = new(StringComparer.Ordinal);

    // By operation index: the index of the value that the register must hold before the operation (or AnyValue), and
    // of the value that it holds afterwards (or Unchanged).
    private readonly int[] _requiredValue;
    private readonly int[] _resultingValue;

    // By value: whether some operation requires it.
    private readonly bool[] _isRequired;

    private RegisterModel(IReadOnlyList<HistoryOperation> operations)
    {
        Initial = InternValue(HistoryValue.None);
        _requiredValue = new int[operations.Count];
        _resultingValue = new int[operations.Count];
        for (var i = 0; i < operations.Count; i++)
            (_requiredValue[i], _resultingValue[i]) = GetTransition(operations[i]);
        _isRequired = new bool[_values.Count];
        foreach (var value in _requiredValue)
            if (value != AnyValue)
                _isRequired[value] = true;
    }

    public static SequentialModelKind Kind { get; } =
        new("register", ValidateOperation, operations => new RegisterModel(operations));

    public int Initial { get; }

    public bool TryApply(int state, int operation, out int next)
    {
        var required = _requiredValue[operation];
        var resulting = _resultingValue[operation];
        next = resulting == Unchanged ? state : resulting;
        return required == AnyValue || required == state;
    }

    /// <summary>
    /// Returns whether an operation without a response must be considered in the search. That is so only if it writes a
    /// value that some read or <c>cas</c> requires. Whether any other write took effect makes no difference.
    /// </summary>
    public bool CanMatter(int operation) =>
        _resultingValue[operation] != Unchanged && _isRequired[_resultingValue[operation]];

    public string Describe(int state) => $"the register holds {_values[state]}";

    private (int Needs, int Leaves) GetTransition(HistoryOperation operation)
    {
        var argument = operation.Invocation.Value;
        if (operation.Function == "write") return (AnyValue, InternValue(argument));
        if (argument is HistoryValue.Many { Items: [var expected, var replacement] } && operation.Function == "cas")
            return (InternValue(expected), InternValue(replacement));

        // A read requires the value that it returned. A read without a response requires nothing.
        if (operation is { IsOk: true, Completion: { } answer }) return (InternValue(answer.Value), Unchanged);
        return (AnyValue, Unchanged);
    }

    /// <summary>Returns the index of a value in <c>_values</c>, and adds the value if it is new.</summary>
    private int InternValue(HistoryValue value)
    {
        var text = value.ToString();
        if (_indexByValue.TryGetValue(text, out var number)) return number;
        _indexByValue.Add(text, _values.Count);
        _values.Add(text);
        return _values.Count - 1;
    }

    private static string? ValidateOperation(HistoryOperation operation) => operation.Function switch
    {
        "read" or "write" => null,
        "cas" when operation.Invocation.Value is HistoryValue.Many { Items.Count: 2 } => null,
        "cas" => $"'cas' needs [old, new], not {operation.Invocation.Value}",
        _ => $"a register has read, write and cas, not '{operation.Function}'",
    };
}
