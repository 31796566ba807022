using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// Models the contents of one node's disk and how the store recovers them. The rules match the real store byte for
/// byte, and a test compares the two. The disk holds a snapshot, followed by a journal of numbered batches with
/// checksums. At startup, the valid batches at the start of the journal are used. Everything from the first invalid
/// batch on is considered torn by the crash, and is truncated. But if that batch was written completely, or a valid
/// batch with a higher number follows it, the disk has lost data that it had confirmed, and the store refuses to open.
/// It also refuses if the numbers are not consecutive.
/// </summary>
/// <remarks>
/// Here each change is its own batch, while the real store combines all changes that wait for the same sync. A crash
/// keeps all or nothing of a real batch, so the simulation is the harsher of the two.
/// </remarks>
internal sealed class StoreImage
{
    private const int HeaderLength = 16;
    private const int BatchHeader = 20;

    private readonly List<Slot> _journal = [];
    private StoredRecords _snapshot = new();
    private StoredRecords _written = new();
    private long _folded;
    private long _last;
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
            _snapshot = _snapshot, _written = new StoredRecords(_written), _folded = _folded, _last = _last,
            _snapshotBytes = _snapshotBytes, _isHeaderBad = _isHeaderBad, JournalBytes = JournalBytes,
        };
        copy._journal.AddRange(_journal);
        return copy;
    }

    public void Append(in StoreChange change)
    {
        _last++;
        Add(new Slot(change, _last));
        _written.Apply(change);
        if (_written.IsOutgrownBy(_snapshotBytes + JournalBytes)) Fold();
    }

    /// <summary>Appends a change that is only partly written, because the writer died during the write.</summary>
    public void AppendTorn(in StoreChange change)
    {
        _last++;
        Add(new Slot(change, Slot.Bad));
    }

    /// <summary>
    /// Appends a change as a misdirected write: it overwrites the given earlier journal position, and its own
    /// position stays empty. A negative position means the header.
    /// </summary>
    public void AppendMisplaced(in StoreChange change, int at)
    {
        var own = _journal.Count;
        Append(change);

        // The append caused a compaction, in which the real store rewrites all of its data.
        if (_journal.Count <= own) return;
        Erase(own);
        if (at < 0) _isHeaderBad = true;
        else _journal[at] = _journal[at] with { Reads = _last };
    }

    /// <summary>Flips bits in the record at that journal position. A negative position means the header.</summary>
    public void Damage(int at) => Spoil(at, Slot.Rotten);

    /// <summary>Makes the record at that position read as zeros, like one that was never written.</summary>
    public void Erase(int at) => Spoil(at, Slot.Bad);

    /// <summary>
    /// Whether any part differs from what was written, so that the next incarnation may refuse to start.
    /// </summary>
    public bool IsDamaged
    {
        get
        {
            if (_isHeaderBad) return true;
            for (var i = 0; i < _journal.Count; i++)
                if (_journal[i].Reads != _folded + i + 1)
                    return true;
            return false;
        }
    }

    /// <summary>Reads the store as the next incarnation does, and truncates torn records.</summary>
    public StoreReading Open()
    {
        if (_isHeaderBad) return StoreReading.Refuse("the header's checksum is wrong");
        var good = 0;
        for (; good < _journal.Count && _journal[good].Reads > Slot.Bad; good++)
            if (_journal[good].Reads != _folded + good + 1)
                return StoreReading.Refuse(
                    $"record {_journal[good].Reads} follows record {_folded + good}: a part of the store is missing");
        for (var later = good; later < _journal.Count; later++)
            if (_journal[later].Reads > _folded + good)
                return StoreReading.Refuse(
                    $"record {_folded + good + 1} is lost, but record {_journal[later].Reads} is whole");
        if (good < _journal.Count && _journal[good].Reads == Slot.Rotten)
            return StoreReading.Refuse($"record {_folded + good + 1} was written whole, but its checksum is wrong");
        var torn = _journal.Count - good;
        for (var i = good; i < _journal.Count; i++) JournalBytes -= BatchHeader + _journal[i].Change.Length;
        if (torn > 0)
        {
            _journal.RemoveRange(good, torn);
            _last = _folded + good;
            _written = new StoredRecords(_snapshot);
            foreach (var slot in _journal) _written.Apply(slot.Change);
        }

        Invariant.That(_last == _folded + _journal.Count);
        return new StoreReading([.. _written.Bytes], torn, Fault: "");
    }

    private void Spoil(int at, long reads)
    {
        if (at < 0) _isHeaderBad = true;
        else if (_journal[at].Reads != Slot.Bad) _journal[at] = _journal[at] with { Reads = reads };
    }

    private void Add(in Slot slot)
    {
        _journal.Add(slot);
        JournalBytes += BatchHeader + slot.Change.Length;
    }

    // Compacts the journal into a snapshot. The real store does this from memory, which removes any journal damage.
    private void Fold()
    {
        _snapshot = new StoredRecords(_written);
        _snapshotBytes = HeaderLength + BatchHeader + _snapshot.Length;
        _journal.Clear();
        JournalBytes = HeaderLength;
        _folded = _last;
        _isHeaderBad = false;
    }

    /// <param name="Change">The change that was written for this position, whatever the position holds now.</param>
    /// <param name="Reads">
    /// The batch number that is read at this position, or <see cref="Bad"/> (torn or erased), or <see cref="Rotten"/>
    /// (written completely, then corrupted).
    /// </param>
    private readonly record struct Slot(StoreChange Change, long Reads)
    {
        public const long Bad = 0;
        public const long Rotten = -1;
    }
}

/// <summary>The result of opening the store at startup.</summary>
/// <param name="Records">The latest record for each key, in key order.</param>
/// <param name="Torn">The number of torn records that were truncated.</param>
/// <param name="Fault">Why the store refuses to open; empty if it opens.</param>
internal sealed record StoreReading(IReadOnlyList<byte[]> Records, int Torn, string Fault)
{
    public static StoreReading Refuse(string fault) => new(Records: [], Torn: 0, fault);
}
