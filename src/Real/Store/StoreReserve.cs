using Ocf.Hosting;

namespace Ocf.Real;

/// <summary>
/// The space that a store keeps for when its file system is full. Blocks ahead of the journal take its appends, and no
/// other program can get them. The folder <c>reserve</c> has blocks and inodes for new files: it is given up for the
/// moment of such a write, in which another program may take it.
/// </summary>
internal sealed class StoreReserve(string directory)
{
    private const int Inodes = 2 * ReserveShare.Inodes;
    private const string FolderName = "reserve";

    private readonly Lock _lock = new();
    private readonly ReserveShare _forStore = new(Path.Combine(directory, FolderName), 0);
    private readonly ReserveShare _forFiles = new(Path.Combine(directory, FolderName), ReserveShare.Inodes);
    private int _borrowers;
    private long _storeLength;
    private volatile bool _isJournalSpent;
    private DiskMeasured? _last;

    /// <summary>How far the journal is allocated ahead of its end.</summary>
    public long Ahead { get; } = FileSpace.Of(directory).Bytes is > 0 and var bytes
        ? Math.Clamp(bytes / 32, DirectFile.BlockLength, DiskMeasured.ReserveBytes)
        : DiskMeasured.ReserveBytes;

    /// <summary>The file system has less than the folder.</summary>
    public bool IsNeeded => FileSpace.Of(directory) is { Bytes: > 0 } space
        && (space.UsableBytes < Wanted || (space.Files > 0 && space.FreeFiles < Inodes));

    /// <summary>A new snapshot, a new journal, and as much again for the files of a configuration.</summary>
    private long Wanted => Volatile.Read(ref _storeLength) + 2 * Ahead;

    /// <param name="left">What is allocated ahead of the journal.</param>
    public void OnWritten(long storeLength, long left)
    {
        Volatile.Write(ref _storeLength, storeLength);
        _isJournalSpent = left <= Ahead / 2;
    }

    /// <summary>The next incarnation allocates a journal of its own.</summary>
    public void OnClosed() => _isJournalSpent = false;

    /// <summary>Frees the folder's space if the file system has little else, until the result is disposed.</summary>
    /// <param name="isNeeded">An allocation has failed already.</param>
    public Loan Lend(bool isNeeded = false) => isNeeded || IsNeeded ? Release(_forStore, _forFiles) : default;

    /// <summary>
    /// The same for the files of a configuration. A program that floods the disk takes each loan, so these get none of
    /// the space without which the node must leave.
    /// </summary>
    public Loan LendForFiles() => IsNeeded ? Release(_forFiles) : default;

    /// <summary>Takes what the folder lacks, as far as there is space.</summary>
    public void Refill()
    {
        lock (_lock)
            if (_borrowers == 0)
                Try(Take);
    }

    /// <summary>Refills, and then measures. Null if the file system does not tell its space.</summary>
    public DiskMeasured? Measure()
    {
        lock (_lock)
        {
            // What is lent would count as free.
            if (_borrowers > 0) return _last is not null && _isJournalSpent ? _last with { HasReserve = false } : _last;
            Try(Take);
            var hasReserve = !_isJournalSpent && _forStore.HasHalfOf(Wanted - Ahead);
            return _last = FileSpace.Of(directory) is { Bytes: > 0 } space
                ? new DiskMeasured(space.Bytes, space.FreeBytes, space.Files, space.FreeFiles, hasReserve)
                : null;
        }
    }

    /// <summary>An error other than want of space is for the store's own writes to report.</summary>
    private static void Try(Action change)
    {
        try
        {
            change();
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
        }
    }

    private void Take()
    {
        _forStore.Take(Wanted - Ahead);
        _forFiles.Take(Ahead);
    }

    private Loan Release(params ReserveShare[] shares)
    {
        lock (_lock)
        {
            _borrowers++;
            foreach (var share in shares) Try(share.Release);
            return new Loan(this);
        }
    }

    private void TakeBack()
    {
        lock (_lock)
        {
            if (--_borrowers > 0) return;
            Try(() => DurableFile.SyncEntry(Path.Combine(directory, FolderName)));
            Try(Take);
        }
    }

    public readonly struct Loan(StoreReserve? lender) : IDisposable
    {
        public void Dispose() => lender?.TakeBack();
    }
}
