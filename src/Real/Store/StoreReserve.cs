using Ocf.Hosting;

namespace Ocf.Real;

/// <summary>
/// Reserves space so that the store keeps working when its file system is full. Blocks preallocated past the end of the
/// journal receive its appends, and no other program can take them. Placeholder files in the folder <c>reserve</c> hold
/// blocks and inodes for new files. They are released (lent) for the duration of such a write, and during that time
/// another program may take the space.
/// </summary>
internal sealed class StoreReserve(string directory)
{
    private const int Inodes = 2 * ReserveShare.Inodes;
    private const string FolderName = "reserve";

    private readonly Lock _lock = new();
    private readonly ReserveShare _forStore = new(Path.Combine(directory, FolderName), first: 0);
    private readonly ReserveShare _forFiles = new(Path.Combine(directory, FolderName), ReserveShare.Inodes);
    private int _borrowers;
    private long _storeLength;
    private volatile bool _isJournalSpent;
    private DiskMeasured? _last;

    /// <summary>How many bytes the journal preallocates beyond its end.</summary>
    public long Ahead { get; } = ChoosePreallocation(directory);

    /// <summary>
    /// Whether the file system has less free space, or fewer free inodes, than the reserve folder should hold.
    /// </summary>
    public bool IsNeeded => FileSpace.Of(directory) is { Bytes: > 0 } space
        && (space.UsableBytes < Wanted || (space.Files > 0 && space.FreeFiles < Inodes));

    /// <summary>
    /// The bytes to reserve: enough for a new snapshot, a new journal, and the journal's share again for configuration
    /// files.
    /// </summary>
    private long Wanted => Volatile.Read(ref _storeLength) + 2 * Ahead;

    /// <summary>Records the size of the store, and whether the journal has used half its preallocated space.</summary>
    /// <param name="left">The bytes that remain preallocated past the end of the journal.</param>
    public void OnWritten(long storeLength, long left)
    {
        Volatile.Write(ref _storeLength, storeLength);
        _isJournalSpent = left <= Ahead / 2;
    }

    /// <summary>Resets the journal's state, because the next incarnation preallocates a journal of its own.</summary>
    public void OnClosed() => _isJournalSpent = false;

    /// <summary>Frees the folder's space if the file system has little else, until the result is disposed.</summary>
    /// <param name="isNeeded">True to free it in any case, because an allocation has already failed.</param>
    public Loan Lend(bool isNeeded = false) => isNeeded || IsNeeded ? Release(_forStore, _forFiles) : default;

    /// <summary>
    /// Like <c>Lend</c>, but frees only the share for configuration files. A program that floods the disk takes all
    /// space that is freed, so these files must not use the store's share, without which the node has to leave.
    /// </summary>
    public Loan LendForFiles() => IsNeeded ? Release(_forFiles) : default;

    /// <summary>Reallocates what the reserve lacks, as far as there is space.</summary>
    public void Refill()
    {
        lock (_lock)
            if (_borrowers == 0)
                Try(AllocateShares);
    }

    /// <summary>
    /// Refills the reserve, and then measures the file system. Returns null if the file system reports no size.
    /// </summary>
    public DiskMeasured? Measure()
    {
        lock (_lock)
        {
            // During a loan, repeat the last measurement, because the released space would count as free.
            if (_borrowers > 0)
            {
                if (_last is not null && _isJournalSpent) return _last with { HasReserve = false };
                return _last;
            }

            Try(AllocateShares);
            var hasReserve = !_isJournalSpent && _forStore.HasHalfOf(Wanted - Ahead);
            _last = FileSpace.Of(directory) is { Bytes: > 0 } space
                ? new DiskMeasured(space.Bytes, space.FreeBytes, space.Files, space.FreeFiles, hasReserve)
                : null;
            return _last;
        }
    }

    /// <summary>Returns a 32nd of the file system's size, within limits, or the maximum if that is unknown.</summary>
    private static long ChoosePreallocation(string storeDirectory)
    {
        var bytes = FileSpace.Of(storeDirectory).Bytes;
        return bytes > 0
            ? Math.Clamp(bytes / 32, DirectFile.BlockLength, DiskMeasured.ReserveBytes)
            : DiskMeasured.ReserveBytes;
    }

    /// <summary>
    /// Runs a change and ignores I/O errors. The store's own writes report any error other than a lack of space.
    /// </summary>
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

    private void AllocateShares()
    {
        _forStore.Allocate(Wanted - Ahead);
        _forFiles.Allocate(Ahead);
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

    private void EndLoan()
    {
        lock (_lock)
        {
            _borrowers--;
            if (_borrowers > 0) return;
            Try(() => DurableFile.SyncEntry(Path.Combine(directory, FolderName)));
            Try(AllocateShares);
        }
    }

    /// <summary>Reserves the released space again when it is disposed. The default value does nothing.</summary>
    public readonly struct Loan(StoreReserve? lender) : IDisposable
    {
        public void Dispose() => lender?.EndLoan();
    }
}
