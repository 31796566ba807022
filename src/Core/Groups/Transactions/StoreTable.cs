using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The entries and prepared branches of a node's store, under optimistic concurrency control (Kung and Robinson 1981).
/// Clients read and work without locks. A branch can be prepared only if everything that it has read is unchanged. From
/// then until it ends, no other branch may write what it has read, or read or write what it writes.
/// </summary>
/// <remarks>
/// At some moment all branches of a transaction are prepared together, and all its reads are then valid in all stores.
/// So transactions across several stores are serialisable too, in the order of these moments. For this reason a
/// read-only branch is prepared like any other: ending it before the others are prepared would allow write skew.
/// </remarks>
internal sealed class StoreTable
{
    /// <summary>
    /// The number of low bits of a version that count the commits of one incarnation; the incarnation is in the bits
    /// above. No incarnation commits more branches than fit.
    /// </summary>
    private const int CommitBits = 24;

    private readonly SortedDictionary<string, EntryRecord> _entries = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, BranchRecord> _prepared = new(StringComparer.Ordinal);

    // The keys that prepared branches have read, with the number of such reads, and the keys that they write.
    private readonly SortedDictionary<string, int> _readers = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _written = new(StringComparer.Ordinal);
    private readonly CommitKeys _keys = new();
    private ulong _lastSlot;
    private ulong _lastBranch;
    private ulong _lastVersion;
    private long _bytes;

    public IReadOnlyCollection<string> Prepared => _prepared.Keys;

    /// <summary>
    /// Restores the store from its records, and finishes applying any branch that was committed before the restart.
    /// </summary>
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

    /// <summary>Validates a branch and prepares it, or commits it at once if it is a one-phase commit.</summary>
    public BranchTold Prepare(PrepareBranch asked, Effects effects)
    {
        if (_prepared.ContainsKey(asked.Branch)) return new BranchTold(BranchState.Prepared, Why: "");
        var once = asked.IsAlone ? asked.Once : "";
        if (_keys.Contains(once)) return new BranchTold(BranchState.Done, Why: "");
        if (asked.IsRetry && _keys.HasForgotten)
            return new BranchTold(BranchState.Unreachable, "the store cannot tell whether it has committed the branch");
        if (Objection(asked) is { } why) return new BranchTold(BranchState.Refused, why);
        if (asked.Reads.Count + asked.Writes.Count == 0) return new BranchTold(BranchState.ReadOnly, Why: "");

        // A version marks the branch as committed, so only a one-phase commit gets one now.
        if (asked.IsAlone) _lastVersion++;
        var version = asked.IsAlone ? _lastVersion : 0;
        string[] reads = [.. asked.Reads.Select(read => read.Key)];
        var branch = new BranchRecord(_lastBranch + 1, asked.Branch, reads, asked.Writes, version, once);
        effects.Write(branch);
        Hold(branch);
        if (!asked.IsAlone) return new BranchTold(BranchState.Prepared, Why: "");
        CarryOut(branch, effects);
        return new BranchTold(BranchState.Done, Why: "");
    }

    /// <summary>
    /// Commits or rolls back a prepared branch. An unknown branch must already have been ended the same way, because
    /// the store never ends one by itself.
    /// </summary>
    public void End(EndBranch asked, Effects effects)
    {
        if (!_prepared.TryGetValue(asked.Branch, out var branch)) return;
        Invariant.That(branch.Version == 0);
        if (!asked.IsCommit)
        {
            Forget(branch, effects);
            return;
        }

        _lastVersion++;
        branch = branch with { Version = _lastVersion };
        effects.Write(branch);
        CarryOut(branch, effects);
    }

    /// <summary>Returns the reason why a branch cannot be committed, as a clause; null if it can.</summary>
    private string? Objection(PrepareBranch asked)
    {
        Invariant.That(_prepared.Count <= StoreLimits.Branches && !_prepared.ContainsKey(asked.Branch));
        if (asked.Branch == "" || asked.Writes.Any(write => write.Key == "")) return "a branch and a key have a name";
        if (asked.Writes.DistinctBy(write => write.Key).Count() < asked.Writes.Count)
            return "it writes an entry twice";
        if (_prepared.Count == StoreLimits.Branches) return $"{StoreLimits.Branches} branches are prepared already";

        // Each write takes room twice: in the branch's record and in its entry.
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

    /// <summary>Applies the writes of a committed branch to the entries, and then deletes the branch.</summary>
    private void CarryOut(BranchRecord branch, Effects effects)
    {
        Invariant.That(branch.Version > 0);
        foreach (var (key, value) in branch.Writes)
        {
            var slot = _lastSlot + 1;
            if (_entries.Remove(key, out var old))
            {
                // The versions are equal if a crash interrupted the commit.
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

        // Persist the idempotency key before deleting the branch's record, which holds it until then.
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

    /// <summary>Registers a prepared branch, and locks the keys that it reads and writes.</summary>
    private void Hold(BranchRecord branch)
    {
        Invariant.That(!branch.Writes.Any(write => _written.Contains(write.Key)));
        _prepared.Add(branch.Branch, branch);
        _lastBranch = Math.Max(_lastBranch, branch.Slot);
        _bytes += branch.CountBytes();
        foreach (var key in branch.Reads) _readers[key] = _readers.GetValueOrDefault(key) + 1;
        foreach (var (key, _) in branch.Writes) _written.Add(key);
    }

    /// <summary>Deletes a branch's record, and unlocks its keys.</summary>
    private void Forget(BranchRecord branch, Effects effects)
    {
        effects.Delete(new RecordRange(BranchRecord.Wire.Tag, branch.Slot, branch.Slot));
        var wasPrepared = _prepared.Remove(branch.Branch);
        Invariant.That(wasPrepared);
        _bytes -= branch.CountBytes();
        foreach (var key in branch.Reads)
        {
            _readers[key]--;
            if (_readers[key] == 0) _readers.Remove(key);
        }
        foreach (var (key, _) in branch.Writes) _written.Remove(key);
        Invariant.That(_bytes >= 0 && (_prepared.Count > 0 || _readers.Count + _written.Count == 0));
    }
}
