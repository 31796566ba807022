using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The idempotency keys of the last branches that a store has committed in one phase. <see cref="StoreTable"/> uses
/// them to recognise a repeated commit. They are persisted, so they survive a crash.
/// </summary>
internal sealed class CommitKeys
{
    private readonly SortedSet<string> _keys = new(StringComparer.Ordinal);
    private readonly Queue<string> _inOrder = new();
    private ulong _last;

    /// <summary>Whether any key has been evicted, in which case an unknown key may still have been committed.</summary>
    public bool HasForgotten => _last > StoreLimits.Keys;

    public bool Contains(string once) => _keys.Contains(once);

    public void Restore(IEnumerable<CommitKeyRecord> records)
    {
        Invariant.That(_last == 0);
        foreach (var record in records.OrderBy(record => record.Number)) Keep(record);
    }

    /// <summary>Persists a key unless it is known, as it may be when a commit is redone after a crash.</summary>
    public void Add(string once, Effects effects)
    {
        if (once == "" || Contains(once)) return;
        var record = new CommitKeyRecord(_last + 1, once);
        effects.Write(record);
        Keep(record);
    }

    private void Keep(CommitKeyRecord record)
    {
        Invariant.That(record.Number > _last);
        _last = record.Number;
        if (_inOrder.Count == StoreLimits.Keys) _keys.Remove(_inOrder.Dequeue());
        _inOrder.Enqueue(record.Once);
        _keys.Add(record.Once);
        Invariant.That(_keys.Count == _inOrder.Count && _keys.Count <= StoreLimits.Keys);
    }
}
