using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The idempotency keys of the most recent branches that a store has committed in one phase. A branch is the part of a
/// transaction that runs in one store. <see cref="StoreTable"/> uses the keys to recognise a repeated commit. They are
/// persisted, so they survive a crash.
/// </summary>
internal sealed class CommitKeys
{
    private readonly SortedSet<string> _keys = new(StringComparer.Ordinal);
    private readonly Queue<string> _evictionQueue = new();
    private ulong _lastSequenceNumber;

    /// <summary>Whether any key has been evicted, in which case an unknown key may still have been committed.</summary>
    public bool HasEvictedKeys => _lastSequenceNumber > StoreLimits.Keys;

    public bool Contains(string idempotencyKey) => _keys.Contains(idempotencyKey);

    public void Restore(IEnumerable<CommitKeyRecord> records)
    {
        Invariant.That(_lastSequenceNumber == 0);
        foreach (var record in records.OrderBy(record => record.Number)) AddToMemory(record);
    }

    /// <summary>Persists a key unless it is known, as it may be when a commit is redone after a crash.</summary>
    public void Add(string idempotencyKey, Effects effects)
    {
        if (idempotencyKey == "" || Contains(idempotencyKey)) return;
        var record = new CommitKeyRecord(_lastSequenceNumber + 1, idempotencyKey);
        effects.Write(record);
        AddToMemory(record);
    }

    private void AddToMemory(CommitKeyRecord record)
    {
        Invariant.That(record.Number > _lastSequenceNumber);
        _lastSequenceNumber = record.Number;
        if (_evictionQueue.Count == StoreLimits.Keys) _keys.Remove(_evictionQueue.Dequeue());
        _evictionQueue.Enqueue(record.Once);
        _keys.Add(record.Once);
        Invariant.That(_keys.Count == _evictionQueue.Count && _keys.Count <= StoreLimits.Keys);
    }
}
