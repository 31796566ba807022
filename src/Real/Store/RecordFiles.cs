using Ocf.Hosting;

namespace Ocf.Real;

/// <summary>
/// The two files of a node's store: <c>snapshot</c>, the records as of some batch, and <c>journal</c>, the batches
/// since. The journal is folded into a new snapshot when both have outgrown what they hold, so they take at
/// most four times its size (or 1 MiB), and a fold costs at most a third of what was written since the last.
/// One thread only.
/// </summary>
/// <remarks>
/// A snapshot replaces the old one by write, fsync, rename, fsync of the directory; only then is the journal emptied
/// the same way. A crash between the two leaves batches in the journal that the snapshot has: their numbers say so.
/// A migration is such a fold, so the rename of the snapshot is the one moment at which the format changes.
/// </remarks>
internal sealed class RecordFiles : IDisposable
{
    private readonly string _directory;
    private readonly MemoryStream _buffer = new();
    private StoredRecords _records = new();
    private FileStream? _journal;
    private long _batch;
    private long _snapshotLength;

    /// <param name="migration">Null refuses a store of format 1.</param>
    public RecordFiles(string directory, StoreMigration? migration = null)
    {
        _directory = directory;
        DurableFile.CreateDirectory(directory);
        File.Delete(Snapshot + ".new");
        uint? snapshotVersion = Path.Exists(Snapshot) ? ReadSnapshot() : null;
        if (!File.Exists(Log) && _batch > 0)
            throw new StoreFault($"{Log}: missing, though there is a snapshot beside it");
        var bytes = File.Exists(Log) ? File.ReadAllBytes(Log) : Journal.Header();
        var journal = Journal.Read(Log, bytes);
        var version = snapshotVersion ?? journal.Version;
        if (journal.Version != version && journal.Batches.Exists(batch => batch.Number > _batch))
            throw new StoreFault(
                $"{Log}: format {journal.Version} cannot continue a snapshot of format {version}; restore both files "
                + "from one backup");
        foreach (var batch in journal.Batches) TakeNext(batch);
        TornBytes = bytes.Length - journal.GoodLength;
        if (version != Journal.Version) Migrate(migration);
        // A batch whose sync failed or never ran is read from the page cache like any other. Only a copy is known to
        // be on the disk.
        if (version == Journal.Version && journal.Version == version) StartJournal(bytes.AsSpan(0, journal.GoodLength));
        else Fold();
    }

    public StoredRecords Records => _records;

    /// <summary>Bytes of a torn last write that were cut off when the store was opened.</summary>
    public int TornBytes { get; private set; }

    private string Snapshot => Path.Combine(_directory, "snapshot");

    private string Log => Path.Combine(_directory, "journal");

    /// <summary>Returns once the changes would survive a power cut.</summary>
    public void Append(IReadOnlyList<StoreChange> changes)
    {
        var journal = _journal ?? throw new StoreFault($"{Log}: closed");
        _buffer.SetLength(0);
        Journal.WriteBatch(_buffer, ++_batch, changes);
        DurableFile.Write(journal, _buffer.GetBuffer().AsSpan(0, (int)_buffer.Length));
        foreach (var change in changes) _records.Apply(change);
        if (_records.IsOutgrownBy(_snapshotLength + journal.Length)) Fold();
    }

    public void Dispose() => _journal?.Dispose();

    /// <summary>Folds the journal into a new snapshot.</summary>
    internal void Fold()
    {
        _buffer.SetLength(0);
        _buffer.Write(Journal.Header());
        Journal.WriteBatch(_buffer, _batch, _records.Changes);
        _snapshotLength = _buffer.Length;
        DurableFile.Replace(Snapshot, _buffer.GetBuffer().AsSpan(0, (int)_buffer.Length));
        StartJournal(Journal.Header());
    }

    /// <returns>Its format.</returns>
    private uint ReadSnapshot()
    {
        var bytes = File.ReadAllBytes(Snapshot);
        var content = Journal.Read(Snapshot, bytes);
        if (content.Batches.Count != 1 || content.GoodLength != bytes.Length)
            throw new StoreFault(
                $"{Snapshot}: damaged. It was whole when it was put in place, so the disk lost what it had " +
                "confirmed. " + StoreFault.NodeRemedy);
        Take(content.Batches[0]);
        _snapshotLength = bytes.Length;
        return content.Version;
    }

    private void Migrate(StoreMigration? migration)
    {
        _records = migration?.Convert(_directory, _records)
            ?? throw new StoreFault($"{_directory}: a store of format 1; start its node once, which migrates it");
        foreach (var file in new[] { Snapshot, Log }.Where(File.Exists))
            DurableFile.Replace(file + ".format-1", File.ReadAllBytes(file));
    }

    private void StartJournal(ReadOnlySpan<byte> content)
    {
        using (var former = _journal)
        {
            _journal = null;
            if (former is not null) DurableFile.Close(former);
        }

        DurableFile.Replace(Log, content);
        _journal = new FileStream(Log, FileMode.Open, FileAccess.ReadWrite, FileShare.Read, bufferSize: 0);
        _journal.Seek(0, SeekOrigin.End);
    }

    private void TakeNext(in JournalBatch batch)
    {
        if (batch.Number <= _batch) return;
        if (batch.Number != _batch + 1)
            throw new StoreFault($"{Log}: batch {batch.Number} follows batch {_batch}: a part of the store is missing");
        Take(batch);
    }

    private void Take(in JournalBatch batch)
    {
        foreach (var change in batch.Changes) _records.Apply(change);
        _batch = batch.Number;
    }
}
