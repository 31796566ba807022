using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Records the fencing events of a run: which node asked to fence which, when, and with what result.</summary>
public sealed class FencingHistory(int nodes)
{
    /// <summary>
    /// Only this many of the latest entries are kept. A run that fences more often cannot be judged anyway.
    /// </summary>
    private const int MaxEntries = 4096;

    private readonly List<FencingEntry> _entries = [];
    private readonly int[] _attempts = new int[nodes];
    private NodeSet _confirmed;

    public IReadOnlyList<FencingEntry> Entries => _entries;

    /// <summary>The total number of entries ever added. A checker uses it to remember how many it has seen.</summary>
    public long Count { get; private set; }

    /// <summary>The nodes that an operator has ever confirmed as off.</summary>
    internal NodeSet ConfirmedByOperator { get; private set; }

    public int AttemptsOn(NodeId target) => _attempts[target.Index];

    /// <summary>
    /// Returns whether a device or an operator has reported the node as off, and it has not had power since.
    /// </summary>
    public bool IsConfirmed(NodeId target) => _confirmed.Contains(target);

    /// <summary>Records that an operator has correctly confirmed the node as off.</summary>
    internal void RecordOperatorConfirmation(NodeId target)
    {
        _confirmed += target;
        ConfirmedByOperator += target;
    }

    public void Add(FencingEntry entry)
    {
        if (entry.Kind == FencingKind.Asked) _attempts[entry.Target.Index]++;
        if (entry is { Kind: FencingKind.Answered, Outcome: Hosting.PowerOutcome.Off }) _confirmed += entry.Target;
        if (entry.Kind == FencingKind.Restored) _confirmed -= entry.Target;
        if (_entries.Count == MaxEntries) _entries.RemoveAt(0);
        _entries.Add(entry);
        Count++;
    }
}
