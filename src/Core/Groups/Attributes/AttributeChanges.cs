using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// What clients on this node have said of attributes, until the replicated state has it. Of each attribute only the
/// last word counts, so a cluster without quorum fills no memory.
/// </summary>
internal sealed class AttributeChanges
{
    private const int MaxChanges = 1000;

    private readonly SortedDictionary<string, AttributeChange> _changes = new(StringComparer.Ordinal);

    public int Count => _changes.Count;

    public IEnumerable<AttributeChange> All => _changes.Values;

    public bool IsFull => _changes.Count >= MaxChanges;

    public AttributeChange? Find(string key) => _changes.GetValueOrDefault(key);

    public AttributeChange Note(SetAttribute set)
    {
        Invariant.That(set.Name.IsValid);
        if (!_changes.TryGetValue(set.Name.Key, out var change))
            _changes.Add(set.Name.Key, change = new AttributeChange(set.Name));
        change.Value = set.Value;
        change.IsDampened = set.Delay > TimeSpan.Zero;
        change.HasNewer = change.IsUnderWay;
        Invariant.That(Count <= MaxChanges);
        return change;
    }

    /// <summary>A change is in the replicated state, or refused.</summary>
    /// <returns>Whether something newer has been said meanwhile.</returns>
    public bool End(AttributeChange change, StateOutcome outcome, Effects effects)
    {
        Invariant.That(change.IsUnderWay && Find(change.Name.Key) == change);
        change.IsUnderWay = false;
        if (change.HasNewer)
        {
            change.HasNewer = false;
            return true;
        }

        Answer(change, outcome, effects);
        _changes.Remove(change.Name.Key);
        return false;
    }

    /// <summary>The change of that key, if it was delayed and is so no more.</summary>
    public AttributeChange? TakeDelayed(string key)
    {
        if (Find(key) is not { IsDelayed: true } change) return null;
        Invariant.That(!change.IsUnderWay);
        change.IsDelayed = false;
        return change;
    }

    /// <summary>The delayed changes of the same attribute of any owner.</summary>
    public IReadOnlyList<AttributeChange> TakeDelayed(AttributeName name)
    {
        if (_changes.Count == 0) return [];
        var delayed = _changes.Values.Where(change => change.IsDelayed && change.Name == name with
        {
            Owner = change.Name.Owner,
        }).ToArray();
        Invariant.That(!delayed.Any(change => change.IsUnderWay));
        foreach (var change in delayed) change.IsDelayed = false;
        return delayed;
    }

    public void MarkAllLate()
    {
        foreach (var change in _changes.Values) change.IsLate = true;
    }

    public void AnswerAll(StateOutcome outcome, Effects effects)
    {
        Invariant.That(outcome != StateOutcome.Done);
        foreach (var change in _changes.Values)
        {
            change.IsOverdue |= change.Waiting.Count > 0;
            Answer(change, outcome, effects);
        }
    }

    /// <summary>A client hears that its change may have been done, or may yet be.</summary>
    public void GiveUp(ClientCall call, Effects effects)
    {
        foreach (var change in _changes.Values)
        {
            if (!change.Waiting.Remove(call)) continue;
            change.IsOverdue = true;
            effects.Answer(call, new AttributeSet(StateOutcome.Unknown));
        }
    }

    private static void Answer(AttributeChange change, StateOutcome outcome, Effects effects)
    {
        Invariant.That(outcome != StateOutcome.Done || change is { IsUnderWay: false, HasNewer: false });
        foreach (var call in change.Waiting) effects.Answer(call, new AttributeSet(outcome));
        change.Waiting.Clear();
    }
}

/// <summary>The last word on one attribute.</summary>
internal sealed class AttributeChange(AttributeName name)
{
    public AttributeName Name => name;

    public string? Value { get; set; }

    /// <summary>The replicated state has been given a value, and has yet to take it.</summary>
    public bool IsUnderWay { get; set; }

    /// <summary>The value is newer than the one under way.</summary>
    public bool HasNewer { get; set; }

    /// <summary>The command under way removes the attribute.</summary>
    public bool IsRemoving { get; set; }

    /// <summary>The value was set without quorum, or in an earlier view.</summary>
    public bool IsLate { get; set; }

    /// <summary>A client has gone on without the commit, so others may see its later acts before the value.</summary>
    public bool IsOverdue { get; set; }

    /// <summary>The revision of the attribute if no other node has written it since the last command.</summary>
    public ulong? Expected { get; set; }

    /// <summary>The value was set with a delay, which may be over.</summary>
    public bool IsDampened { get; set; }

    /// <summary>It waits for further changes.</summary>
    public bool IsDelayed { get; set; }

    /// <summary>The clients that are answered when it is done.</summary>
    public List<ClientCall> Waiting { get; } = [];
}
