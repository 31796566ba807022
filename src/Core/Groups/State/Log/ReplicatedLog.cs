using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// This member's copy of the log: a snapshot, and the entries after it. Everything is on disk before the member
/// reports or confirms it, because those messages wait for what it has written.
/// </summary>
internal sealed class ReplicatedLog
{
    /// <summary>A log below this length is not worth a snapshot.</summary>
    private const int MinSnapshot = 16 << 10;

    /// <summary>So many bytes of the entries before the snapshot stay in memory.</summary>
    private const int MaxFolded = 1 << 20;

    /// <summary>A log that <see cref="IsLong"/> costs at most one snapshot in this time.</summary>
    public static readonly TimeSpan SnapshotDelay = TimeSpan.FromSeconds(10);

    private readonly List<LogEntry> _entries = [];
    private readonly List<LogEntry> _folded = [];
    private ulong _generation;
    private int _bytes;
    private int _foldedBytes;

    /// <summary>What the entries up to its point have led to.</summary>
    public StateSnapshot Snapshot { get; private set; } = StateSnapshot.Empty;

    public IReadOnlyList<LogEntry> Entries => _entries;

    public LogPoint Last => _entries.Count == 0 ? Snapshot.At : _entries[^1].At;

    /// <summary>The entries have grown beyond what a snapshot would save.</summary>
    public bool IsOutgrown => _bytes > Math.Max(MinSnapshot, 2 * Snapshot.Head.Bytes);

    /// <summary>
    /// A restart applies the entries again, which costs more for each byte than loading the snapshot does. With the
    /// rule of <see cref="IsOutgrown"/> alone, an old cluster would spend most of a restart on that.
    /// </summary>
    public bool IsLong => _bytes > Math.Max(MinSnapshot, Snapshot.Head.Bytes / 16);

    /// <summary>The entries after that position can still be given to another member.</summary>
    public ulong Oldest => _folded.Count == 0 ? Snapshot.At.Position : _folded[0].At.Position;

    public LogEntry this[ulong position]
    {
        get
        {
            Invariant.That(position >= Oldest && position <= Last.Position, position, Oldest, Last.Position);
            if (position <= Snapshot.At.Position) return _folded[(int)(position - Oldest)];
            return _entries[(int)(position - Snapshot.At.Position - 1)];
        }
    }

    /// <summary>Reads the log of the last incarnation back.</summary>
    public void Restore(IReadOnlyList<Record> records, Effects effects)
    {
        Invariant.That(_entries.Count == 0, _entries.Count);
        if (records.OfType<SnapshotRecord>().SingleOrDefault() is { } snapshot)
        {
            _generation = snapshot.Generation;
            // A longer snapshot that a crash interrupted had the same generation. Its rest goes with the next one.
            StatePiece[] pieces =
            [
                .. from record in records.OfType<SnapshotPieceRecord>()
                   where record.Generation == _generation && record.Index < (ulong)snapshot.Head.Pieces
                   select record.Piece,
            ];
            Snapshot = new StateSnapshot(snapshot.Head, pieces);
        }

        foreach (var record in records.OfType<LogRecord>())
        {
            var at = record.Entry.At;
            if (at.Position <= Snapshot.At.Position) continue;
            if (at.Position == Last.Position + 1 && at.Term >= Last.Term)
            {
                Add(record.Entry);
                continue;
            }

            // A crash came before a snapshot had taken the place of entries that were never agreed on.
            effects.Delete(new RecordRange(LogRecord.Wire.Tag, at.Position, ulong.MaxValue));
            break;
        }
    }

    /// <summary>Whether this log has an entry at that point, and so the same entries before it.</summary>
    public bool Contains(LogPoint point) => point.Position >= Snapshot.At.Position && point.Position <= Last.Position
        && PointAt(point.Position) == point;

    public LogPoint PointAt(ulong position) => position == Snapshot.At.Position ? Snapshot.At : this[position].At;

    /// <summary>Adds an entry after the last one.</summary>
    public void Append(LogEntry entry, Effects effects)
    {
        Add(entry);
        effects.Write(new LogRecord(entry));
    }

    /// <summary>
    /// Takes entries from the leader. Those that this log has already stay as they are, because this member has told
    /// others that it holds them; from the first that differs on, its own were never agreed on, and go.
    /// </summary>
    /// <param name="commitIndex">The position up to which this member knows its log to be committed.</param>
    public void Append(IReadOnlyList<LogEntry> entries, ulong commitIndex, Effects effects)
    {
        foreach (var entry in entries)
        {
            if (entry.At.Position <= Last.Position)
            {
                if (entry.At.Position <= Snapshot.At.Position || PointAt(entry.At.Position) == entry.At) continue;
                Invariant.That(entry.At.Position > commitIndex, entry.At.Position, commitIndex);
                CutFrom(entry.At.Position, effects);
            }

            Append(entry, effects);
        }

        Invariant.That(Last.Position >= commitIndex, Last.Position, commitIndex);
    }

    /// <summary>
    /// Takes a snapshot in the place of the entries that led to it. Entries after it stay: this member may have told
    /// others that it holds them. A log without the point of the snapshot has nothing after it that was agreed on.
    /// </summary>
    /// <remarks>
    /// The pieces are written first, then what names them, and then the old ones go: a crash in between leaves one
    /// whole snapshot.
    /// </remarks>
    public void Fold(StateSnapshot snapshot, Effects effects)
    {
        Invariant.That(
            snapshot.At.Position > Snapshot.At.Position && snapshot.Pieces.Count == snapshot.Head.Pieces,
            snapshot.At.Position, Snapshot.At.Position, snapshot.Pieces.Count, snapshot.Head.Pieces);
        var isPart = Contains(snapshot.At);
        _generation++;
        for (var i = 0; i < snapshot.Pieces.Count; i++)
            effects.Write(new SnapshotPieceRecord(_generation, (ulong)i, snapshot.Pieces[i]));
        effects.Write(new SnapshotRecord(_generation, snapshot.Head));
        effects.Delete(RecordRange.Before(
            SnapshotPieceRecord.Wire.Tag, _generation << SnapshotPieceRecord.IndexBits));
        effects.Delete(new RecordRange(LogRecord.Wire.Tag, 0, isPart ? snapshot.At.Position : ulong.MaxValue));
        if (isPart) MoveToFolded((int)(snapshot.At.Position - Snapshot.At.Position));
        else Forget();
        Snapshot = snapshot;
        Invariant.That(
            Last.Position == Snapshot.At.Position + (ulong)_entries.Count,
            Last.Position, Snapshot.At.Position, _entries.Count);
    }

    private void Forget()
    {
        Invariant.That((_folded.Count == 0) == (_foldedBytes == 0), _folded.Count, _foldedBytes);
        _entries.Clear();
        _folded.Clear();
        (_bytes, _foldedBytes) = (0, 0);
    }

    /// <summary>Counts only the entries that stay and those that go: a small state is folded very often.</summary>
    private void MoveToFolded(int count)
    {
        Invariant.That(count > 0 && count <= _entries.Count, count, _entries.Count);
        _folded.AddRange(_entries.Take(count));
        _entries.RemoveRange(0, count);
        var left = _entries.Sum(entry => entry.Command.CountBytes());
        (_bytes, _foldedBytes) = (left, _foldedBytes + _bytes - left);
        var first = 0;
        while (_foldedBytes - _folded[first].Command.CountBytes() is >= MaxFolded and var rest)
            (first, _foldedBytes) = (first + 1, rest);
        _folded.RemoveRange(0, first);
        // They are found by their place.
        Invariant.That(
            _folded[^1].At.Position + 1 == Oldest + (ulong)_folded.Count,
            _folded[^1].At.Position, Oldest, _folded.Count);
    }

    private void CutFrom(ulong position, Effects effects)
    {
        var kept = (int)(position - Snapshot.At.Position - 1);
        Invariant.That(kept >= 0 && kept < _entries.Count, kept, _entries.Count);
        effects.Delete(new RecordRange(LogRecord.Wire.Tag, position, Last.Position));
        for (var i = kept; i < _entries.Count; i++) _bytes -= _entries[i].Command.CountBytes();
        _entries.RemoveRange(kept, _entries.Count - kept);
        Invariant.That(Last.Position == position - 1 && _bytes >= 0, Last.Position, position, _bytes);
    }

    private void Add(LogEntry entry)
    {
        Invariant.That(entry.At.Position == Last.Position + 1 && entry.At.Term >= Last.Term, entry.At, Last);
        _entries.Add(entry);
        _bytes += entry.Command.CountBytes();
    }
}
