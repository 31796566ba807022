using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The entries and prepared branches of a node's store, under optimistic concurrency control (Kung and Robinson 1981).
/// Clients read and work without locks. A branch can be prepared only if everything that it has read is unchanged. From
/// then until it ends, no other branch may write what it has read, or read or write what it writes.
/// </summary>
/// <remarks>
/// A branch is the part of a transaction that runs in one store. On disk, each entry and each branch is one record,
/// whose numeric key is called its slot. A branch passes through these steps:
/// <list type="number">
/// <item><see cref="Prepare"/> writes its record with version zero, and locks its keys.</item>
/// <item><see cref="End"/> commits it, by writing the record again with a version.</item>
/// <item>Its writes are applied to the entries, and its record is deleted.</item>
/// </list>
/// If a transaction has only one branch, <see cref="Prepare"/> does all this at once, which is a one-phase commit.
/// <para>
/// At some moment all branches of a transaction are prepared together, and all its reads are then valid in all stores.
/// So transactions across several stores are serialisable too, in the order of these moments. For this reason a
/// read-only branch is prepared like any other: ending it before the others are prepared would allow write skew.
/// </para>
/// </remarks>
internal sealed class StoreTable
{
    /// <summary>
    /// The number of low bits of a version that count the commits of one incarnation; the incarnation is in the bits
    /// above. No incarnation commits more branches than fit.
    /// </summary>
    private const int CommitCounterBits = 24;

    private readonly SortedDictionary<string, EntryRecord> _entries = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, BranchRecord> _preparedBranches = new(StringComparer.Ordinal);

    // The keys that prepared branches have read, with the number of such reads, and the keys that they write.
    private readonly SortedDictionary<string, int> _readLockCounts = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _writeLockedKeys = new(StringComparer.Ordinal);
    private readonly CommitKeys _idempotencyKeys = new();

    // The highest slots so far. A new record gets the next one.
    private ulong _lastEntrySlot;
    private ulong _lastBranchSlot;

    // The version of the last committed branch; see CommitCounterBits.
    private ulong _lastVersion;

    // The size of all entries and prepared branches.
    private long _usedBytes;

    public IReadOnlyCollection<string> PreparedBranchNames => _preparedBranches.Keys;

    /// <summary>
    /// Restores the store from its records, and finishes applying any branch that was committed before the restart.
    /// </summary>
    public void Restore(Started started, Effects effects)
    {
        Invariant.That(_entries.Count + _preparedBranches.Count == 0);
        _lastVersion = started.Incarnation << CommitCounterBits;
        _idempotencyKeys.Restore(started.Records.OfType<CommitKeyRecord>());
        foreach (var record in started.Records)
            if (record is EntryRecord entry) AddEntry(entry);
            else if (record is BranchRecord branch) AddBranch(branch);

        // A branch with a version was committed, but the restart interrupted the applying of its writes.
        foreach (var branch in _preparedBranches.Values.ToArray())
            if (branch.Version > 0)
                ApplyCommittedBranch(branch, effects);
        Invariant.That(_preparedBranches.Values.All(branch => branch.Version == 0));
    }

    /// <summary>Returns an entry's value and version; the default, with version zero, if there is no entry.</summary>
    public StoreValue Read(string key) =>
        _entries.TryGetValue(key, out var entry) ? new StoreValue(entry.Value, entry.Version) : default;

    /// <summary>Validates a branch and prepares it, or commits it at once if it is a one-phase commit.</summary>
    public BranchTold Prepare(PrepareBranch request, Effects effects)
    {
        if (_preparedBranches.ContainsKey(request.Branch)) return new BranchTold(BranchState.Prepared, Why: "");
        var isOnePhase = request.IsAlone;

        // Only a one-phase commit has an idempotency key. An empty one stands for none.
        var idempotencyKey = isOnePhase ? request.Once : "";
        if (_idempotencyKeys.Contains(idempotencyKey)) return new BranchTold(BranchState.Done, Why: "");

        // The first attempt of a retry may have been committed under a key that has since been evicted.
        if (request.IsRetry && _idempotencyKeys.HasEvictedKeys)
            return new BranchTold(BranchState.Unreachable, "the store cannot tell whether it has committed the branch");
        if (FindRefusalReason(request) is { } reason) return new BranchTold(BranchState.Refused, reason);
        if (request.Reads.Count + request.Writes.Count == 0) return new BranchTold(BranchState.ReadOnly, Why: "");

        // A version marks the branch as committed, so only a one-phase commit gets one now.
        if (isOnePhase) _lastVersion++;
        var version = isOnePhase ? _lastVersion : 0;
        string[] reads = [.. request.Reads.Select(read => read.Key)];
        var branch =
            new BranchRecord(_lastBranchSlot + 1, request.Branch, reads, request.Writes, version, idempotencyKey);
        effects.Write(branch);
        AddBranch(branch);
        if (!isOnePhase) return new BranchTold(BranchState.Prepared, Why: "");
        ApplyCommittedBranch(branch, effects);
        return new BranchTold(BranchState.Done, Why: "");
    }

    /// <summary>
    /// Commits or rolls back a prepared branch. An unknown branch must already have been ended the same way, because
    /// the store never ends one by itself.
    /// </summary>
    public void End(EndBranch request, Effects effects)
    {
        if (!_preparedBranches.TryGetValue(request.Branch, out var branch)) return;
        Invariant.That(branch.Version == 0);
        if (!request.IsCommit)
        {
            RemoveBranch(branch, effects);
            return;
        }

        _lastVersion++;
        branch = branch with { Version = _lastVersion };
        effects.Write(branch);
        ApplyCommittedBranch(branch, effects);
    }

    /// <summary>Returns the reason why a branch cannot be committed, as a clause; null if it can.</summary>
    private string? FindRefusalReason(PrepareBranch request)
    {
        Invariant.That(
            _preparedBranches.Count <= StoreLimits.Branches && !_preparedBranches.ContainsKey(request.Branch));
        if (request.Branch == "" || request.Writes.Any(write => write.Key == ""))
            return "a branch and a key have a name";
        if (request.Writes.DistinctBy(write => write.Key).Count() < request.Writes.Count)
            return "it writes an entry twice";
        if (_preparedBranches.Count == StoreLimits.Branches)
            return $"{StoreLimits.Branches} branches are prepared already";

        // Each write takes room twice: in the branch's record and in its entry.
        var neededBytes = 2 * request.Writes.Sum(write => EntryRecord.CountBytes(write.Key, write.Value));
        if (_usedBytes + neededBytes > StoreLimits.Total) return "the store is full";
        foreach (var (key, version) in request.Reads)
        {
            if (Read(key).Version != version) return $"'{key}' was changed since it was read";
            if (_writeLockedKeys.Contains(key)) return $"another branch that is prepared writes '{key}'";
        }

        foreach (var (key, _) in request.Writes)
            if (_writeLockedKeys.Contains(key) || _readLockCounts.ContainsKey(key))
                return $"another branch that is prepared uses '{key}'";
        return null;
    }

    /// <summary>Applies the writes of a committed branch to the entries, and then deletes the branch.</summary>
    private void ApplyCommittedBranch(BranchRecord branch, Effects effects)
    {
        Invariant.That(branch.Version > 0);
        foreach (var (key, value) in branch.Writes)
        {
            // A new key gets a new slot, and an existing one keeps its slot. A null value removes the entry.
            var slot = _lastEntrySlot + 1;
            if (_entries.Remove(key, out var previous))
            {
                // The versions are equal if a crash interrupted the commit.
                Invariant.That(previous.Version <= branch.Version);
                slot = previous.Slot;
                _usedBytes -= previous.CountBytes();
                if (value is null) effects.Delete(new RecordRange(EntryRecord.Wire.Tag, slot, slot));
            }

            if (value is null) continue;
            var entry = new EntryRecord(slot, key, value, branch.Version);
            effects.Write(entry);
            AddEntry(entry);
        }

        // Persist the idempotency key before deleting the branch's record, which holds it until then.
        _idempotencyKeys.Add(branch.Once, effects);
        RemoveBranch(branch, effects);
    }

    private void AddEntry(EntryRecord entry)
    {
        Invariant.That(entry.Version > 0);
        _entries.Add(entry.Name, entry);
        _lastEntrySlot = Math.Max(_lastEntrySlot, entry.Slot);
        _usedBytes += entry.CountBytes();
    }

    /// <summary>Registers a prepared branch, and locks the keys that it reads and writes.</summary>
    private void AddBranch(BranchRecord branch)
    {
        Invariant.That(!branch.Writes.Any(write => _writeLockedKeys.Contains(write.Key)));
        _preparedBranches.Add(branch.Branch, branch);
        _lastBranchSlot = Math.Max(_lastBranchSlot, branch.Slot);
        _usedBytes += branch.CountBytes();
        foreach (var key in branch.Reads) _readLockCounts[key] = _readLockCounts.GetValueOrDefault(key) + 1;
        foreach (var (key, _) in branch.Writes) _writeLockedKeys.Add(key);
    }

    /// <summary>Deletes a branch's record, and unlocks its keys.</summary>
    private void RemoveBranch(BranchRecord branch, Effects effects)
    {
        effects.Delete(new RecordRange(BranchRecord.Wire.Tag, branch.Slot, branch.Slot));
        var wasPrepared = _preparedBranches.Remove(branch.Branch);
        Invariant.That(wasPrepared);
        _usedBytes -= branch.CountBytes();
        foreach (var key in branch.Reads)
        {
            _readLockCounts[key]--;
            if (_readLockCounts[key] == 0) _readLockCounts.Remove(key);
        }
        foreach (var (key, _) in branch.Writes) _writeLockedKeys.Remove(key);
        Invariant.That(
            _usedBytes >= 0 && (_preparedBranches.Count > 0 || _readLockCounts.Count + _writeLockedKeys.Count == 0));
    }
}
