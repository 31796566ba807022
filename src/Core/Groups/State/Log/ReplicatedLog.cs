using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// This member's copy of the replicated log: a snapshot, and the entries after it. An entry is identified by its point
/// (<c>At</c>), which is its term and position. The member never reports or acknowledges an entry that is not on disk,
/// because the host holds outgoing messages until earlier writes are durable.
/// </summary>
internal sealed class ReplicatedLog
{
    /// <summary>A log of fewer bytes than this is not worth a snapshot.</summary>
    private const int MinBytesForSnapshot = 16 << 10;

    /// <summary>How many bytes of already compacted entries stay in memory.</summary>
    private const int MaxCachedBytes = 1 << 20;

    /// <summary>
    /// The minimum interval between snapshots that are taken because the log <see cref="IsSlowToReplay"/>.
    /// </summary>
    public static readonly TimeSpan SnapshotDelay = TimeSpan.FromSeconds(10);

    // The entries after the snapshot.
    private readonly List<LogEntry> _entries = [];

    // The last entries that the snapshot covers. They are cached, so that a lagging member needs no snapshot.
    private readonly List<LogEntry> _cachedEntries = [];

    // Counts the snapshots. A snapshot's records on disk carry this number in their Generation property, which is
    // unrelated to the cluster's generation. A snapshot is stored in chunks, which those records call "pieces".
    private ulong _snapshotNumber;

    // The total size of the commands in _entries and in _cachedEntries.
    private int _entryBytes;
    private int _cachedBytes;

    /// <summary>The state that results from all entries up to the snapshot's point.</summary>
    public StateSnapshot Snapshot { get; private set; } = StateSnapshot.Empty;

    public IReadOnlyList<LogEntry> Entries => _entries;

    public LogPoint Last => _entries.Count == 0 ? Snapshot.At : _entries[^1].At;

    /// <summary>
    /// Whether the entries take more than twice the space of the last snapshot, so that a new one is due.
    /// </summary>
    public bool NeedsSnapshotNow => _entryBytes > Math.Max(MinBytesForSnapshot, 2 * Snapshot.Head.Bytes);

    /// <summary>
    /// Whether the log is long enough to slow down a restart. Replaying entries costs more per byte than loading a
    /// snapshot, so with <see cref="NeedsSnapshotNow"/> alone an old cluster would spend most of a restart on replay.
    /// </summary>
    public bool IsSlowToReplay => _entryBytes > Math.Max(MinBytesForSnapshot, Snapshot.Head.Bytes / 16);

    /// <summary>
    /// The oldest position whose term is known: that of the first cached entry, or else that of the snapshot. The
    /// entries after it can still be sent to another member.
    /// </summary>
    public ulong OldestPosition => _cachedEntries.Count == 0 ? Snapshot.At.Position : _cachedEntries[0].At.Position;

    public LogEntry this[ulong position]
    {
        get
        {
            Invariant.That(
                position >= OldestPosition && position <= Last.Position, position, OldestPosition, Last.Position);
            if (position <= Snapshot.At.Position) return _cachedEntries[(int)(position - OldestPosition)];
            return _entries[(int)(position - Snapshot.At.Position - 1)];
        }
    }

    /// <summary>Restores the log that the previous incarnation persisted.</summary>
    public void Restore(IReadOnlyList<Record> records, Effects effects)
    {
        Invariant.That(_entries.Count == 0, _entries.Count);
        if (records.OfType<SnapshotRecord>().SingleOrDefault() is { } snapshot)
        {
            _snapshotNumber = snapshot.Generation;
            // A crash may have interrupted an earlier, longer snapshot with the same number, and left extra pieces.
            // Ignore them; the next snapshot deletes them.
            StatePiece[] chunks =
            [
                .. from record in records.OfType<SnapshotPieceRecord>()
                   where record.Generation == _snapshotNumber && record.Index < (ulong)snapshot.Head.Pieces
                   select record.Piece,
            ];
            Snapshot = new StateSnapshot(snapshot.Head, chunks);
        }

        foreach (var record in records.OfType<LogRecord>())
        {
            var at = record.Entry.At;
            if (at.Position <= Snapshot.At.Position) continue;
            var continuesLog = at.Position == Last.Position + 1 && at.Term >= Last.Term;
            if (continuesLog)
            {
                AddInMemory(record.Entry);
                continue;
            }

            // This entry and the later ones conflict with the snapshot, so they were never committed. Compact would
            // have deleted them, but a crash came between writing the snapshot and that deletion.
            effects.Delete(new RecordRange(LogRecord.Wire.Tag, at.Position, ulong.MaxValue));
            break;
        }
    }

    /// <summary>
    /// Whether this log has an entry with that term and position. If so, it equals any other log with that point up to
    /// that position (Raft's log matching).
    /// </summary>
    public bool Contains(LogPoint point) => point.Position >= Snapshot.At.Position && point.Position <= Last.Position
        && PointAt(point.Position) == point;

    public LogPoint PointAt(ulong position) => position == Snapshot.At.Position ? Snapshot.At : this[position].At;

    /// <summary>Adds an entry after the last one.</summary>
    public void Append(LogEntry entry, Effects effects)
    {
        AddInMemory(entry);
        effects.Write(new LogRecord(entry));
    }

    /// <summary>
    /// Appends entries from the leader. Entries that the log already has are left alone, because this member has
    /// acknowledged them. From the first conflict on, its own entries were never committed and are truncated.
    /// </summary>
    /// <param name="commitIndex">The position up to which this member knows its log to be committed.</param>
    public void Append(IReadOnlyList<LogEntry> entries, ulong commitIndex, Effects effects)
    {
        foreach (var entry in entries)
        {
            if (entry.At.Position <= Last.Position)
            {
                var isDuplicate = entry.At.Position <= Snapshot.At.Position || PointAt(entry.At.Position) == entry.At;
                if (isDuplicate) continue;
                Invariant.That(entry.At.Position > commitIndex, entry.At.Position, commitIndex);
                TruncateFrom(entry.At.Position, effects);
            }

            Append(entry, effects);
        }

        Invariant.That(Last.Position >= commitIndex, Last.Position, commitIndex);
    }

    /// <summary>
    /// Compacts the log by replacing the entries that a snapshot covers. Later entries stay, because this member may
    /// have acknowledged them. If the log does not contain the snapshot's point, none of its later entries was
    /// committed, and all are dropped.
    /// </summary>
    /// <remarks>
    /// The pieces are written first, then the record that refers to them, and only then are the old pieces deleted. A
    /// crash at any step leaves one complete snapshot.
    /// </remarks>
    public void Compact(StateSnapshot snapshot, Effects effects)
    {
        Invariant.That(
            snapshot.At.Position > Snapshot.At.Position && snapshot.Chunks.Count == snapshot.Head.Pieces,
            snapshot.At.Position, Snapshot.At.Position, snapshot.Chunks.Count, snapshot.Head.Pieces);
        var containsSnapshotPoint = Contains(snapshot.At);
        _snapshotNumber++;
        for (var i = 0; i < snapshot.Chunks.Count; i++)
            effects.Write(new SnapshotPieceRecord(_snapshotNumber, (ulong)i, snapshot.Chunks[i]));
        effects.Write(new SnapshotRecord(_snapshotNumber, snapshot.Head));

        // A piece's key has the snapshot's number in its high bits, so all pieces of older snapshots sort before this.
        var firstChunkKey = _snapshotNumber << SnapshotPieceRecord.IndexBits;
        effects.Delete(RecordRange.Before(SnapshotPieceRecord.Wire.Tag, firstChunkKey));
        var lastDeletedPosition = containsSnapshotPoint ? snapshot.At.Position : ulong.MaxValue;
        effects.Delete(new RecordRange(LogRecord.Wire.Tag, First: 0, lastDeletedPosition));
        if (containsSnapshotPoint) MoveToCache((int)(snapshot.At.Position - Snapshot.At.Position));
        else ClearEntries();
        Snapshot = snapshot;
        Invariant.That(
            Last.Position == Snapshot.At.Position + (ulong)_entries.Count,
            Last.Position, Snapshot.At.Position, _entries.Count);
    }

    private void ClearEntries()
    {
        Invariant.That((_cachedEntries.Count == 0) == (_cachedBytes == 0), _cachedEntries.Count, _cachedBytes);
        _entries.Clear();
        _cachedEntries.Clear();
        _entryBytes = 0;
        _cachedBytes = 0;
    }

    /// <summary>
    /// Moves the first <paramref name="count"/> entries to the in-memory cache, and trims the cache.
    /// </summary>
    private void MoveToCache(int count)
    {
        Invariant.That(count > 0 && count <= _entries.Count, count, _entries.Count);
        _cachedEntries.AddRange(_entries.Take(count));
        _entries.RemoveRange(0, count);
        // Measure the few entries that remain, and not the many moved ones, because compaction can be frequent.
        var remainingBytes = _entries.Sum(entry => entry.Command.CountBytes());
        var movedBytes = _entryBytes - remainingBytes;
        _cachedBytes += movedBytes;
        _entryBytes = remainingBytes;

        // Drop the oldest cached entries, as long as the rest still fills the cache.
        var dropCount = 0;
        while (true)
        {
            var bytesWithoutFirst = _cachedBytes - _cachedEntries[dropCount].Command.CountBytes();
            if (bytesWithoutFirst < MaxCachedBytes) break;
            dropCount++;
            _cachedBytes = bytesWithoutFirst;
        }
        _cachedEntries.RemoveRange(0, dropCount);
        // The cached entries must be consecutive, because they are looked up by index.
        Invariant.That(
            _cachedEntries[^1].At.Position + 1 == OldestPosition + (ulong)_cachedEntries.Count,
            _cachedEntries[^1].At.Position, OldestPosition, _cachedEntries.Count);
    }

    private void TruncateFrom(ulong position, Effects effects)
    {
        var keptCount = (int)(position - Snapshot.At.Position - 1);
        Invariant.That(keptCount >= 0 && keptCount < _entries.Count, keptCount, _entries.Count);
        effects.Delete(new RecordRange(LogRecord.Wire.Tag, position, Last.Position));
        for (var i = keptCount; i < _entries.Count; i++) _entryBytes -= _entries[i].Command.CountBytes();
        _entries.RemoveRange(keptCount, _entries.Count - keptCount);
        Invariant.That(Last.Position == position - 1 && _entryBytes >= 0, Last.Position, position, _entryBytes);
    }

    private void AddInMemory(LogEntry entry)
    {
        Invariant.That(entry.At.Position == Last.Position + 1 && entry.At.Term >= Last.Term, entry.At, Last);
        _entries.Add(entry);
        _entryBytes += entry.Command.CountBytes();
    }
}
