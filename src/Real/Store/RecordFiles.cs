using Ocf.Hosting;

namespace Ocf.Real;

/// <summary>
/// The two files of a node's store: <c>snapshot</c> has the records as of some batch, and <c>journal</c> has the
/// batches since then. When the files have grown much larger than the live records, the journal is folded (compacted)
/// into a new snapshot. So they take at most four times the size of the records (or 1 MiB), and a fold costs at most a
/// third of what was written since the previous one. Not thread-safe.
/// </summary>
/// <remarks>
/// A new snapshot is installed by write, fsync, rename, and fsync of the directory. Only then is the journal emptied,
/// in the same way. A crash between the two leaves batches in the journal that the snapshot already has, and these are
/// recognised by their numbers. A format migration is such a fold, so the format changes atomically when the snapshot
/// is renamed. On a full disk, appends use the <see cref="StoreReserve"/>, and a fold that finds no space is postponed.
/// </remarks>
internal sealed class RecordFiles : IDisposable
{
    private readonly string _directory;
    private readonly MemoryStream _buffer = new();
    private StoredRecords _records = new();

    // The journal, positioned at its end. Null while it is being replaced, and after a replacement has failed.
    private FileStream? _journal;

    // The number of the last batch that was read or appended; zero for an empty store.
    private long _lastBatchNumber;
    private long _snapshotLength;

    // The offset up to which the journal's blocks are preallocated.
    private long _allocatedEnd;

    // After a fold has failed for lack of space, the journal length at which to try again.
    private long _retryFoldAtLength;

    /// <summary>Opens or creates the store, loads its records, and prepares the journal for appends.</summary>
    /// <param name="directory">The node's data directory.</param>
    /// <param name="migration">Converts a store of format 1. If null, such a store is refused.</param>
    public RecordFiles(string directory, StoreMigration? migration = null)
    {
        _directory = directory;
        DurableFile.CreateDirectory(directory);
        Reserve = new StoreReserve(directory);
        // A crash of an earlier release may have left these.
        File.Delete(SnapshotPath + ".new");
        File.Delete(JournalPath + ".new");
        uint? snapshotVersion = Path.Exists(SnapshotPath) ? ReadSnapshot() : null;
        if (!File.Exists(JournalPath) && _lastBatchNumber > 0)
            throw new StoreFault($"{JournalPath}: missing, though there is a snapshot beside it");
        var bytes = File.Exists(JournalPath) ? File.ReadAllBytes(JournalPath) : Journal.CreateHeader();
        var journal = Journal.Read(JournalPath, bytes);
        var version = snapshotVersion ?? journal.Version;
        // A crash during a migration can leave an old journal beside the new snapshot. That is harmless only if the
        // snapshot contains all of the journal's batches.
        if (journal.Version != version && journal.Batches.Exists(batch => batch.Number > _lastBatchNumber))
            throw new StoreFault(
                $"{JournalPath}: format {journal.Version} cannot continue a snapshot of format {version}; "
                + $"restore both files "
                + "from one backup");
        foreach (var batch in journal.Batches) ApplyNextBatch(batch);
        TornBytes = bytes.Length - journal.GoodLength;
        // Pass the store's size to the reserve first, because Lend uses that size to decide whether space is low.
        Reserve.OnWritten(_records.Length, Reserve.PreallocationBytes);
        using (Reserve.Lend())
        {
            if (version != Journal.Version) Migrate(migration);
            // Rewrite the journal. A batch whose sync failed or never ran is read from the page cache like any other,
            // so only a fresh copy is known to be on the disk.
            var isCurrentFormat = version == Journal.Version && journal.Version == version;
            var isRewritten =
                isCurrentFormat && TryStartJournal(bytes.AsSpan(0, journal.GoodLength), Reserve.PreallocationBytes);
            if (!isRewritten)
            {
                // The format is old, or there is no space for a copy. Write a snapshot and start an empty journal.
                WriteSnapshot();
                if (!TryStartJournal(Journal.CreateHeader(), Reserve.PreallocationBytes))
                    StartJournal(Journal.CreateHeader(), extraBytes: 0);
            }
        }

        Reserve.OnWritten(_records.Length, _allocatedEnd - (_journal?.Position ?? 0));
        Reserve.Refill();
    }

    /// <summary>
    /// The disk space that is set aside for this store. <c>Lend</c> frees that space until its result is disposed, but
    /// only if the disk is nearly full or the call is forced.
    /// </summary>
    public StoreReserve Reserve { get; }

    public StoredRecords Records => _records;

    /// <summary>Bytes of a torn last write that were cut off when the store was opened.</summary>
    public int TornBytes { get; private set; }

    private string SnapshotPath => Path.Combine(_directory, "snapshot");

    private string JournalPath => Path.Combine(_directory, "journal");

    /// <summary>Returns once the changes would survive a power cut.</summary>
    public void Append(IReadOnlyList<StoreChange> changes)
    {
        var journal = _journal ?? throw new StoreFault($"{JournalPath}: closed");
        _buffer.SetLength(0);
        _lastBatchNumber++;
        Journal.WriteBatch(_buffer, _lastBatchNumber, changes);
        var end = journal.Position + _buffer.Length;
        TopUpPreallocation(journal, end);
        // If the batch does not fit into the preallocated blocks, release the reserve for the duration of the write.
        using (end > _allocatedEnd ? Reserve.Lend(force: true) : default)
            DurableFile.Write(journal, _buffer.GetBuffer().AsSpan(0, (int)_buffer.Length));
        _allocatedEnd = Math.Max(_allocatedEnd, end);
        foreach (var change in changes) _records.Apply(change);
        // The preallocation is normally topped up once an eighth of it is used. If a quarter is used, the top-ups have
        // kept failing for lack of space. Fold then: a new journal reuses the blocks of the old one, so the store can
        // run indefinitely on a disk that stays full.
        var isLowOnSpace = _allocatedEnd - end < Reserve.PreallocationBytes * 3 / 4;
        var shouldFold = end >= _retryFoldAtLength && (isLowOnSpace || IsWorthCompacting(end));
        if (shouldFold) Fold(isLowOnSpace);
        Reserve.OnWritten(_records.Length, _allocatedEnd - _journal.Position);
    }

    public void Dispose()
    {
        _journal?.Dispose();
        Reserve.OnClosed();
    }

    /// <summary>Folds the journal into a new snapshot, unless there is no space.</summary>
    /// <param name="isLowOnSpace">
    /// Whether the journal could not grow. A quota can cause that even if the file system has space.
    /// </param>
    internal void Fold(bool isLowOnSpace = false)
    {
        using var loan = Reserve.Lend(isLowOnSpace);
        // Assume that this fold fails, and postpone the next one. Starting the new journal resets the value.
        _retryFoldAtLength = (_journal?.Position ?? 0) + Reserve.PreallocationBytes / 8;
        try
        {
            WriteSnapshot();
        }
        catch (NoSpaceException)
        {
            return;
        }

        // Without space for a new journal, go on appending to the old one.
        if (!TryStartJournal(Journal.CreateHeader(), Reserve.PreallocationBytes)) OpenJournal();
    }

    /// <summary>
    /// Keeps <see cref="StoreReserve.PreallocationBytes"/> allocated beyond <paramref name="end"/>, the journal's
    /// length after the next batch. Tops up once an eighth has been used, and does nothing if there is no space.
    /// </summary>
    private void TopUpPreallocation(FileStream journal, long end)
    {
        var needsTopUp = _allocatedEnd - end < Reserve.PreallocationBytes * 7 / 8;
        if (!needsTopUp) return;
        var newAllocatedEnd = end + Reserve.PreallocationBytes;
        if (FileSpace.TryAllocate(journal.SafeFileHandle, JournalPath, _allocatedEnd, newAllocatedEnd))
            _allocatedEnd = newAllocatedEnd;
    }

    /// <summary>
    /// Whether the files have outgrown the live records, and can be compacted without the reserve. The reserve is not
    /// released just to compact, because another program may take the space each time.
    /// </summary>
    private bool IsWorthCompacting(long journalLength) =>
        _records.IsOutgrownBy(_snapshotLength + journalLength) && !Reserve.IsSpaceLow;

    private void WriteSnapshot()
    {
        _buffer.SetLength(0);
        _buffer.Write(Journal.CreateHeader());
        Journal.WriteBatch(_buffer, _lastBatchNumber, _records.Changes);
        DurableFile.Replace(SnapshotPath, _buffer.GetBuffer().AsSpan(0, (int)_buffer.Length));
        _snapshotLength = _buffer.Length;
    }

    /// <returns>The snapshot's format version.</returns>
    private uint ReadSnapshot()
    {
        var bytes = File.ReadAllBytes(SnapshotPath);
        var content = Journal.Read(SnapshotPath, bytes);
        if (content.Batches.Count != 1 || content.GoodLength != bytes.Length)
            throw new StoreFault(
                $"{SnapshotPath}: damaged. It was whole when it was put in place, so the disk lost what it had " +
                "confirmed. " + StoreFault.NodeRemedy);
        ApplyBatch(content.Batches[0]);
        _snapshotLength = bytes.Length;
        return content.Version;
    }

    /// <summary>Converts the records in memory from format 1, and keeps a copy of both old files.</summary>
    private void Migrate(StoreMigration? migration)
    {
        _records = migration?.Convert(_directory, _records)
            ?? throw new StoreFault($"{_directory}: a store of format 1; start its node once, which migrates it");
        foreach (var file in new[] { SnapshotPath, JournalPath }.Where(File.Exists))
            DurableFile.Replace(file + ".format-1", File.ReadAllBytes(file));
    }

    /// <returns>False if there is no space. The journal is then closed, and its content is unchanged.</returns>
    private bool TryStartJournal(ReadOnlySpan<byte> content, long extraBytes)
    {
        try
        {
            StartJournal(content, extraBytes);
            return true;
        }
        catch (NoSpaceException)
        {
            return false;
        }
    }

    /// <summary>
    /// Replaces the journal by the content, with <paramref name="extraBytes"/> more bytes preallocated.
    /// </summary>
    private void StartJournal(ReadOnlySpan<byte> content, long extraBytes)
    {
        using (var previous = _journal)
        {
            _journal = null;
            if (previous is not null) DurableFile.Close(previous);
        }

        DurableFile.Replace(JournalPath, content, extraBytes);
        _allocatedEnd = content.Length + extraBytes;
        _retryFoldAtLength = 0;
        OpenJournal();
    }

    private void OpenJournal()
    {
        _journal = new FileStream(JournalPath, FileMode.Open, FileAccess.ReadWrite, FileShare.Read, bufferSize: 0);
        _journal.Seek(0, SeekOrigin.End);
    }

    private void ApplyNextBatch(in JournalBatch batch)
    {
        // Skip a batch that the snapshot already contains.
        if (batch.Number <= _lastBatchNumber) return;
        if (batch.Number != _lastBatchNumber + 1)
            throw new StoreFault(
                $"{JournalPath}: batch {batch.Number} follows batch {_lastBatchNumber}: a part of the "
                + $"store is missing");
        ApplyBatch(batch);
    }

    private void ApplyBatch(in JournalBatch batch)
    {
        foreach (var change in batch.Changes) _records.Apply(change);
        _lastBatchNumber = batch.Number;
    }
}
