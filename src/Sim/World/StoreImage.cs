using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// What is on the medium of one node's disk, and by which rule a store reads it back. The rule is that of the real
/// store, byte for byte (a test compares them): changes are numbered batches with checksums behind a folded snapshot.
/// At a start the good ones from the beginning count. Whatever follows the first bad one was torn by the crash and is
/// cut off, unless that one was written whole, or a good one of a higher number follows: then the disk lost what it had
/// confirmed, and the store refuses, as it does when a number does not follow.
/// </summary>
/// <remarks>
/// One change is one batch here, where the real store puts all that waited for one sync into one: what is kept of a
/// batch that a crash tears is then all or nothing, so this world is the harsher one.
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

    /// <summary>How many changes stand in the journal: what decays, and where, is for the disk to say.</summary>
    public int Count => _journal.Count;

    /// <summary>How long the real journal would be.</summary>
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
        Add(new Slot(change, ++_last));
        _written.Apply(change);
        if (_written.IsOutgrownBy(_snapshotBytes + JournalBytes)) Fold();
    }

    /// <summary>The writer died in the middle of it: only a part of it is there.</summary>
    public void AppendTorn(in StoreChange change)
    {
        _last++;
        Add(new Slot(change, Slot.Bad));
    }

    /// <summary>
    /// It lands in that earlier place of the journal, and there is nothing in its own; before the first is the header.
    /// </summary>
    public void AppendMisplaced(in StoreChange change, int at)
    {
        var own = _journal.Count;
        Append(change);

        // Folded away: the real store has written all that it knows anew.
        if (_journal.Count <= own) return;
        Erase(own);
        if (at < 0) _isHeaderBad = true;
        else _journal[at] = _journal[at] with { Reads = _last };
    }

    /// <summary>Bits flip in the record in that place of the journal; before the first is the header.</summary>
    public void Damage(int at) => Spoil(at, Slot.Rotten);

    /// <summary>That record reads as zeros, like one that was never written.</summary>
    public void Erase(int at) => Spoil(at, Slot.Bad);

    /// <summary>Something in it is not as it was written: the next incarnation may refuse to start.</summary>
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

    /// <summary>Reads it as the next incarnation does, and cuts off what was torn.</summary>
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
        return new StoreReading([.. _written.Bytes], torn, "");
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

    // The real store folds what it holds in memory, so damage in the journal is gone after it.
    private void Fold()
    {
        _snapshot = new StoredRecords(_written);
        _snapshotBytes = HeaderLength + BatchHeader + _snapshot.Length;
        _journal.Clear();
        JournalBytes = HeaderLength;
        _folded = _last;
        _isHeaderBad = false;
    }

    /// <param name="Change">What was written for this place, whatever stands there now.</param>
    /// <param name="Reads">The number that is read in this place, <see cref="Bad"/> or <see cref="Rotten"/>.</param>
    private readonly record struct Slot(StoreChange Change, long Reads)
    {
        public const long Bad = 0;
        public const long Rotten = -1;
    }
}

/// <summary>What a start finds in the store.</summary>
/// <param name="Records">The last one of each key, in the order of the keys.</param>
/// <param name="Torn">Records that were cut off.</param>
/// <param name="Fault">Why the store refuses; empty if it does not.</param>
internal sealed record StoreReading(IReadOnlyList<byte[]> Records, int Torn, string Fault)
{
    public static StoreReading Refuse(string fault) => new([], 0, fault);
}
