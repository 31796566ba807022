using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// Models the contents of one simulated node's disk, and how the store recovers them after a crash. The rules match
/// the real store byte for byte, and a test compares the two.
/// </summary>
/// <remarks>
/// The disk holds a snapshot, followed by a journal of numbered batches with checksums. At startup, the intact batches
/// at the start of the journal are used. The rest is considered torn by the crash, and is truncated. If the damage
/// cannot come from a crash, the disk has lost confirmed data, and <see cref="Open"/> refuses to open the store.
/// <para>
/// Here each change is its own batch, which messages call a record. The real store combines all changes that wait for
/// the same sync, and a crash keeps all or nothing of such a batch, so the simulation is the harsher of the two.
/// </para>
/// </remarks>
internal sealed class StoreImage
{
    private const int HeaderLength = 16;
    private const int BatchHeaderLength = 20;

    private readonly List<Slot> _journal = [];
    private StoredRecords _snapshot = new();
    private StoredRecords _currentRecords = new();
    private long _lastCompactedBatch;
    private long _lastBatch;
    private long _snapshotBytes;
    private bool _isHeaderBad;

    /// <summary>The number of changes in the journal. The simulated disk decides which of them are damaged.</summary>
    public int Count => _journal.Count;

    /// <summary>The length that the real journal would have.</summary>
    public long JournalBytes { get; private set; } = HeaderLength;

    public StoreImage Copy()
    {
        var copy = new StoreImage
        {
            _snapshot = _snapshot, _currentRecords = new StoredRecords(_currentRecords),
            _lastCompactedBatch = _lastCompactedBatch, _lastBatch = _lastBatch,
            _snapshotBytes = _snapshotBytes, _isHeaderBad = _isHeaderBad, JournalBytes = JournalBytes,
        };
        copy._journal.AddRange(_journal);
        return copy;
    }

    public void Append(in StoreChange change)
    {
        _lastBatch++;
        Add(new Slot(change, _lastBatch));
        _currentRecords.Apply(change);
        if (_currentRecords.IsOutgrownBy(_snapshotBytes + JournalBytes)) Compact();
    }

    /// <summary>Appends a change that is only partly written, because the writer died during the write.</summary>
    public void AppendTorn(in StoreChange change)
    {
        _lastBatch++;
        Add(new Slot(change, Slot.Unwritten));
    }

    /// <summary>
    /// Appends a change as a misdirected write: it overwrites the given earlier journal position, and its own
    /// position stays empty. A negative position means the header.
    /// </summary>
    public void AppendMisplaced(in StoreChange change, int position)
    {
        var ownPosition = _journal.Count;
        Append(change);

        // The append caused a compaction, in which the real store rewrites all of its data.
        if (_journal.Count <= ownPosition) return;
        Erase(ownPosition);
        if (position < 0) _isHeaderBad = true;
        else _journal[position] = _journal[position] with { StoredNumber = _lastBatch };
    }

    /// <summary>Flips bits in the record at that journal position. A negative position means the header.</summary>
    public void Damage(int position) => OverwriteStoredNumber(position, Slot.Corrupted);

    /// <summary>Makes the record at that position read as zeros, like one that was never written.</summary>
    public void Erase(int position) => OverwriteStoredNumber(position, Slot.Unwritten);

    /// <summary>
    /// Whether any part differs from what was written, so that the next incarnation may refuse to start.
    /// </summary>
    public bool IsDamaged
    {
        get
        {
            if (_isHeaderBad) return true;
            for (var i = 0; i < _journal.Count; i++)
                if (_journal[i].StoredNumber != GetExpectedNumber(i))
                    return true;
            return false;
        }
    }

    /// <summary>Reads the store as the next incarnation does, and truncates torn records.</summary>
    public StoreOpenResult Open()
    {
        if (_isHeaderBad) return StoreOpenResult.Refuse("the header's checksum is wrong");

        // The intact batches at the start of the journal must have consecutive numbers.
        var validCount = 0;
        while (validCount < _journal.Count && _journal[validCount].IsIntact)
        {
            var storedNumber = _journal[validCount].StoredNumber;
            var expectedNumber = GetExpectedNumber(validCount);
            if (storedNumber != expectedNumber)
                return StoreOpenResult.Refuse(
                    $"record {storedNumber} follows record {expectedNumber - 1}: a "
                    + $"part of the store is missing");
            validCount++;
        }

        // A crash tears only the end of the journal. A newer batch that is intact proves other damage.
        var firstInvalidNumber = GetExpectedNumber(validCount);
        for (var laterPosition = validCount; laterPosition < _journal.Count; laterPosition++)
            if (_journal[laterPosition].StoredNumber >= firstInvalidNumber)
                return StoreOpenResult.Refuse(
                    $"record {firstInvalidNumber} is lost, but record "
                    + $"{_journal[laterPosition].StoredNumber} is whole");

        // Nor does a crash corrupt a batch that was written completely.
        if (validCount < _journal.Count && _journal[validCount].StoredNumber == Slot.Corrupted)
            return StoreOpenResult.Refuse(
                $"record {firstInvalidNumber} was written whole, but its checksum is wrong");

        var tornCount = _journal.Count - validCount;
        if (tornCount > 0) TruncateJournal(validCount);
        Invariant.That(_lastBatch == _lastCompactedBatch + _journal.Count);
        return new StoreOpenResult([.. _currentRecords.Bytes], tornCount, Fault: "");
    }

    /// <summary>Returns the batch number that an undamaged journal has at this position.</summary>
    private long GetExpectedNumber(int position) => _lastCompactedBatch + position + 1;

    /// <summary>Keeps only the first batches of the journal, and rebuilds the current records from them.</summary>
    private void TruncateJournal(int validCount)
    {
        for (var i = validCount; i < _journal.Count; i++) JournalBytes -= BatchHeaderLength + _journal[i].Change.Length;
        _journal.RemoveRange(validCount, _journal.Count - validCount);
        _lastBatch = _lastCompactedBatch + validCount;
        _currentRecords = new StoredRecords(_snapshot);
        foreach (var slot in _journal) _currentRecords.Apply(slot.Change);
    }

    private void OverwriteStoredNumber(int position, long storedNumber)
    {
        if (position < 0) _isHeaderBad = true;
        else if (_journal[position].StoredNumber != Slot.Unwritten)
            _journal[position] = _journal[position] with { StoredNumber = storedNumber };
    }

    private void Add(in Slot slot)
    {
        _journal.Add(slot);
        JournalBytes += BatchHeaderLength + slot.Change.Length;
    }

    // Compacts the journal into a snapshot. The real store does this from memory, which removes any journal damage.
    private void Compact()
    {
        _snapshot = new StoredRecords(_currentRecords);
        _snapshotBytes = HeaderLength + BatchHeaderLength + _snapshot.Length;
        _journal.Clear();
        JournalBytes = HeaderLength;
        _lastCompactedBatch = _lastBatch;
        _isHeaderBad = false;
    }

    /// <summary>One position of the journal.</summary>
    /// <param name="Change">The change that was written for this position, whatever the position holds now.</param>
    /// <param name="StoredNumber">
    /// The batch number that is read at this position, or <see cref="Unwritten"/> (torn or erased), or
    /// <see cref="Corrupted"/> (written completely, then corrupted).
    /// </param>
    private readonly record struct Slot(StoreChange Change, long StoredNumber)
    {
        public const long Unwritten = 0;
        public const long Corrupted = -1;

        /// <summary>Whether a batch can be read here, although it may be one that belongs elsewhere.</summary>
        public bool IsIntact => StoredNumber > Unwritten;
    }
}

/// <summary>The result of opening the store at startup.</summary>
/// <param name="Records">The latest record for each key, in key order.</param>
/// <param name="TornCount">The number of torn records that were truncated.</param>
/// <param name="Fault">Why the store refuses to open; empty if it opens.</param>
internal sealed record StoreOpenResult(IReadOnlyList<byte[]> Records, int TornCount, string Fault)
{
    public static StoreOpenResult Refuse(string fault) => new(Records: [], TornCount: 0, fault);
}
