using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The entries of a node's store, and the branches that are prepared there. Clients read and work without any lock. A
/// branch is prepared if everything that it has read is still so, and from then until it ends nobody changes what it
/// has read, or uses what it writes (optimistic concurrency control, Kung and Robinson 1981).
/// </summary>
/// <remarks>
/// All branches of a transaction are prepared at one moment, at which everything that it has read is so in all stores.
/// So the transactions of several stores are serialisable too, in the order of these moments. That is why a branch that
/// has only read is prepared like any other: if it ended before the others were prepared, writes could be skewed.
/// </remarks>
internal sealed class StoreTable
{
    /// <summary>No incarnation of a node commits more branches.</summary>
    private const int CommitBits = 24;

    private readonly SortedDictionary<string, EntryRecord> _entries = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, BranchRecord> _prepared = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, int> _readers = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _written = new(StringComparer.Ordinal);
    private readonly CommitKeys _keys = new();
    private ulong _lastSlot;
    private ulong _lastBranch;
    private ulong _lastVersion;
    private long _bytes;

    public IReadOnlyCollection<string> Prepared => _prepared.Keys;

    /// <summary>Goes on after the last incarnation: a branch that was committed gets into all its entries.</summary>
    public void Restore(Started started, Effects effects)
    {
        Invariant.That(_entries.Count + _prepared.Count == 0);
        _lastVersion = started.Incarnation << CommitBits;
        _keys.Restore(started.Records.OfType<CommitKeyRecord>());
        foreach (var record in started.Records)
            if (record is EntryRecord entry) Keep(entry);
            else if (record is BranchRecord branch) Hold(branch);
        foreach (var branch in _prepared.Values.ToArray())
            if (branch.Version > 0)
                CarryOut(branch, effects);
        Invariant.That(_prepared.Values.All(branch => branch.Version == 0));
    }

    public StoreValue Read(string key) =>
        _entries.TryGetValue(key, out var entry) ? new StoreValue(entry.Value, entry.Version) : default;

    public BranchTold Prepare(PrepareBranch asked, Effects effects)
    {
        if (_prepared.ContainsKey(asked.Branch)) return new BranchTold(BranchState.Prepared, "");
        var once = asked.IsAlone ? asked.Once : "";
        if (_keys.Contains(once)) return new BranchTold(BranchState.Done, "");
        if (asked.IsRetry && _keys.HasForgotten)
            return new BranchTold(BranchState.Unreachable, "the store cannot tell whether it has committed the branch");
        if (Objection(asked) is { } why) return new BranchTold(BranchState.Refused, why);
        if (asked.Reads.Count + asked.Writes.Count == 0) return new BranchTold(BranchState.ReadOnly, "");
        var version = asked.IsAlone ? ++_lastVersion : 0;
        string[] reads = [.. asked.Reads.Select(read => read.Key)];
        var branch = new BranchRecord(_lastBranch + 1, asked.Branch, reads, asked.Writes, version, once);
        effects.Write(branch);
        Hold(branch);
        if (!asked.IsAlone) return new BranchTold(BranchState.Prepared, "");
        CarryOut(branch, effects);
        return new BranchTold(BranchState.Done, "");
    }

    /// <summary>A branch that is not known was ended before, in the same way: the store ends none by itself.</summary>
    public void End(EndBranch asked, Effects effects)
    {
        if (!_prepared.TryGetValue(asked.Branch, out var branch)) return;
        Invariant.That(branch.Version == 0);
        if (!asked.IsCommit)
        {
            Forget(branch, effects);
            return;
        }

        branch = branch with { Version = ++_lastVersion };
        effects.Write(branch);
        CarryOut(branch, effects);
    }

    /// <summary>What keeps a branch from being committed, in a clause; null if nothing does.</summary>
    private string? Objection(PrepareBranch asked)
    {
        Invariant.That(_prepared.Count <= StoreLimits.Branches && !_prepared.ContainsKey(asked.Branch));
        if (asked.Branch == "" || asked.Writes.Any(write => write.Key == "")) return "a branch and a key have a name";
        if (asked.Writes.DistinctBy(write => write.Key).Count() < asked.Writes.Count)
            return "it writes an entry twice";
        if (_prepared.Count == StoreLimits.Branches) return $"{StoreLimits.Branches} branches are prepared already";
        if (_bytes + 2 * asked.Writes.Sum(write => EntryRecord.CountBytes(write.Key, write.Value)) > StoreLimits.Total)
            return "the store is full";
        foreach (var (key, version) in asked.Reads)
            if (Read(key).Version != version) return $"'{key}' was changed since it was read";
            else if (_written.Contains(key)) return $"another branch that is prepared writes '{key}'";
        foreach (var (key, _) in asked.Writes)
            if (_written.Contains(key) || _readers.ContainsKey(key))
                return $"another branch that is prepared uses '{key}'";
        return null;
    }

    private void CarryOut(BranchRecord branch, Effects effects)
    {
        Invariant.That(branch.Version > 0);
        foreach (var (key, value) in branch.Writes)
        {
            var slot = _lastSlot + 1;
            if (_entries.Remove(key, out var old))
            {
                // They are equal where a crash has interrupted the commit.
                Invariant.That(old.Version <= branch.Version);
                slot = old.Slot;
                _bytes -= old.CountBytes();
                if (value is null) effects.Delete(new RecordRange(EntryRecord.Wire.Tag, slot, slot));
            }

            if (value is null) continue;
            var entry = new EntryRecord(slot, key, value, branch.Version);
            effects.Write(entry);
            Keep(entry);
        }

        // Until the record of the branch is deleted, that record holds the key.
        _keys.Add(branch.Once, effects);
        Forget(branch, effects);
    }

    private void Keep(EntryRecord entry)
    {
        Invariant.That(entry.Version > 0);
        _entries.Add(entry.Name, entry);
        _lastSlot = Math.Max(_lastSlot, entry.Slot);
        _bytes += entry.CountBytes();
    }

    private void Hold(BranchRecord branch)
    {
        Invariant.That(!branch.Writes.Any(write => _written.Contains(write.Key)));
        _prepared.Add(branch.Branch, branch);
        _lastBranch = Math.Max(_lastBranch, branch.Slot);
        _bytes += branch.CountBytes();
        foreach (var key in branch.Reads) _readers[key] = _readers.GetValueOrDefault(key) + 1;
        foreach (var (key, _) in branch.Writes) _written.Add(key);
    }

    private void Forget(BranchRecord branch, Effects effects)
    {
        effects.Delete(new RecordRange(BranchRecord.Wire.Tag, branch.Slot, branch.Slot));
        var wasPrepared = _prepared.Remove(branch.Branch);
        Invariant.That(wasPrepared);
        _bytes -= branch.CountBytes();
        foreach (var key in branch.Reads)
            if (--_readers[key] == 0)
                _readers.Remove(key);
        foreach (var (key, _) in branch.Writes) _written.Remove(key);
        Invariant.That(_bytes >= 0 && (_prepared.Count > 0 || _readers.Count + _written.Count == 0));
    }
}
