using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Which node had which other one fenced, when, and what came of it.</summary>
public sealed class FencingHistory(int nodes)
{
    /// <summary>
    /// A cluster that fences more often than this in one run is past judging; the last entries are kept.
    /// </summary>
    private const int MaxEntries = 4096;

    private readonly List<FencingEntry> _entries = [];
    private readonly int[] _attempts = new int[nodes];
    private NodeSet _confirmed;

    public IReadOnlyList<FencingEntry> Entries => _entries;

    /// <summary>Entries ever made; a checker remembers how many it has seen.</summary>
    public long Count { get; private set; }

    /// <summary>The nodes that an operator has ever confirmed as off.</summary>
    internal NodeSet ByOperator { get; private set; }

    public int AttemptsOn(NodeId target) => _attempts[target.Index];

    /// <summary>A device or an operator said that it is off, and it has not had power since.</summary>
    public bool IsConfirmed(NodeId target) => _confirmed.Contains(target);

    /// <summary>An operator says that the node is off, and it is.</summary>
    internal void Confirm(NodeId target) => (_confirmed, ByOperator) = (_confirmed + target, ByOperator + target);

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
