namespace Ocf.Scenarios;

/// <summary>
/// Searches for a linearization: an order of the operations that respects real time and that the model allows. This is
/// the backtracking search of Wing and Gong, with Lowe's memoization of visited configurations. Invocations and
/// completions form a linked list in history order. Any operation invoked before the first completion in the list may
/// be linearized next. The chosen operation is unlinked, and is linked back in when the search backtracks. An operation
/// without a response has no completion in the list, so it may take effect at any later time, or never.
/// </summary>
/// <remarks>
/// A configuration (the set of linearized operations and the model's state) is stored as a 128-bit hash. Two different
/// configurations collide once in 2^128 pairs, which is negligible. Storing the exact sets would need a hundred times
/// the memory.
/// </remarks>
internal sealed class LinearizationSearch
{
    private const int Sentinel = 0;

    private readonly ISequentialModel _model;
    private readonly SearchBound _bound;
    private readonly UInt128HashSet _visited = new();

    // The list is circular, and is stored in these parallel arrays, indexed by position. Position 0 is the sentinel.
    // For each position they hold: the operation's index; for an invocation, the position of its completion, or
    // Sentinel if it has none; whether the entry is a completion; and the links to both neighbours.
    private readonly int[] _operationIndex;
    private readonly int[] _completionPosition;
    private readonly bool[] _isCompletion;
    private readonly int[] _next;
    private readonly int[] _previous;

    // The invocations linearized so far, each with the model's state before it.
    private readonly Stack<(int Place, int State)> _linearized = new();
    private readonly int[] _completionPositionByOperation;

    // How many completions are still in the list. The search has succeeded when none is.
    private int _remainingCompletions;
    private int _state;

    // The XOR of the hashes of the linearized operations.
    private UInt128 _linearizedHash;
    private long _steps;

    /// <param name="operations">The operations in order of invocation, without those that failed.</param>
    /// <param name="end">
    /// The index at which the history is cut off. Responses at or after it are treated as not yet received.
    /// </param>
    public LinearizationSearch(
        IReadOnlyList<HistoryOperation> operations, ISequentialModel model, SearchBound bound, int end = int.MaxValue)
    {
        _model = model;
        _bound = bound;
        _state = model.Initial;
        var entries = new List<(int Line, int Operation, bool IsCompletion)>();
        for (var i = 0; i < operations.Count; i++)
        {
            var operation = operations[i];
            var isAnswered = operation.IsOk && operation.CompletedAt < end;

            // An unanswered operation is left out if no other operation could observe whether it took effect.
            if (operation.InvokedAt >= end || (!isAnswered && !model.CanMatter(i))) continue;
            entries.Add((operation.InvokedAt, i, false));
            if (isAnswered) entries.Add((operation.CompletedAt, i, true));
        }

        entries.Sort();
        var count = entries.Count + 1;
        _operationIndex = new int[count];
        _completionPosition = new int[count];
        _isCompletion = new bool[count];
        _next = new int[count];
        _previous = new int[count];
        _completionPositionByOperation = new int[operations.Count];
        for (var position = 1; position < count; position++)
            (_, _operationIndex[position], _isCompletion[position]) = entries[position - 1];
        BuildLinkedList();
    }

    /// <summary>After a failed search, the index of the operation whose completion the search never got past.</summary>
    public int FailedOperationIndex => _operationIndex[FurthestPosition];

    /// <summary>The number of configurations visited.</summary>
    public int Configurations => _visited.Count;

    /// <summary>The model's state after the operations that are linearized so far.</summary>
    public int State => _state;

    /// <summary>The position of the latest completion at which the search had to backtrack.</summary>
    private int FurthestPosition { get; set; }

    /// <summary>The indexes of the operations, in the order that was found.</summary>
    public IEnumerable<int> Order => _linearized.Reverse().Select(step => _operationIndex[step.Place]);

    public Verdict Run()
    {
        var position = _next[Sentinel];
        while (_remainingCompletions > 0)
        {
            if (_isCompletion[position])
            {
                // This operation has completed, so it must be linearized by now, but no candidate worked. Backtrack.
                FurthestPosition = Math.Max(FurthestPosition, position);
                if (_linearized.Count == 0) return Verdict.Failed;
                position = Backtrack();
                continue;
            }

            _steps++;
            if (_steps > _bound.Steps || _visited.Count >= _bound.Configurations) return Verdict.Undecided;
            position = TryLinearize(position) ? _next[Sentinel] : _next[position];
        }

        return Verdict.Held;
    }

    /// <summary>
    /// Linearizes the invocation next, unless the model forbids it or the resulting configuration was visited.
    /// </summary>
    private bool TryLinearize(int position)
    {
        var operation = _operationIndex[position];
        if (!_model.TryApply(_state, operation, out var nextState)) return false;
        // Operations are hashed as even numbers and states as odd ones, so that they cannot cancel each other.
        var linearizedHash = _linearizedHash ^ Hash(2 * (ulong)operation);
        if (!_visited.Add(linearizedHash ^ Hash(2 * (ulong)nextState + 1))) return false;
        _linearized.Push((position, _state));
        _state = nextState;
        _linearizedHash = linearizedHash;
        Unlink(position);
        if (_completionPosition[position] == Sentinel) return true;
        Unlink(_completionPosition[position]);
        _remainingCompletions--;
        return true;
    }

    /// <summary>Undoes the last choice, and returns the position of the next candidate.</summary>
    private int Backtrack()
    {
        (var position, _state) = _linearized.Pop();
        _linearizedHash ^= Hash(2 * (ulong)_operationIndex[position]);
        if (_completionPosition[position] != Sentinel)
        {
            Relink(_completionPosition[position]);
            _remainingCompletions++;
        }

        Relink(position);
        return _next[position];
    }

    private void BuildLinkedList()
    {
        var count = _next.Length;
        for (var position = 0; position < count; position++)
        {
            _next[position] = (position + 1) % count;
            _previous[position] = (position + count - 1) % count;
            if (!_isCompletion[position]) continue;
            _completionPositionByOperation[_operationIndex[position]] = position;
            _remainingCompletions++;
        }

        for (var position = 1; position < count; position++)
            if (!_isCompletion[position])
                _completionPosition[position] = _completionPositionByOperation[_operationIndex[position]];
    }

    private void Unlink(int position)
    {
        _next[_previous[position]] = _next[position];
        _previous[_next[position]] = _previous[position];
    }

    private void Relink(int position)
    {
        _next[_previous[position]] = position;
        _previous[_next[position]] = position;
    }

    /// <summary>Hashes a number to 128 well-mixed bits. The result is the same on every machine.</summary>
    private static UInt128 Hash(ulong number) => new(Mix(2 * number), Mix(2 * number + 1));

    /// <summary>The mixing function of SplitMix64.</summary>
    private static ulong Mix(ulong number)
    {
        unchecked
        {
            number += 0x9e3779b97f4a7c15;
            number = (number ^ number >> 30) * 0xbf58476d1ce4e5b9;
            number = (number ^ number >> 27) * 0x94d049bb133111eb;
            return number ^ number >> 31;
        }
    }
}

/// <summary>The limits at which a linearization search gives up.</summary>
/// <param name="Configurations">
/// The maximum number of stored configurations. Each costs 32 to 64 bytes as the table grows.
/// </param>
/// <param name="Steps">The maximum number of attempts to linearize an operation.</param>
public sealed record SearchBound(int Configurations, long Steps)
{
    /// <summary>The default limits: about 200 MB and a few seconds per key.</summary>
    public static SearchBound Default { get; } = new(Configurations: 4_000_000, Steps: 100_000_000);
}
