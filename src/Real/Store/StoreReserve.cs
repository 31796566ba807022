using Ocf.Hosting;

namespace Ocf.Real;

/// <summary>
/// Reserves space so that the store keeps working when its file system is full.
/// </summary>
/// <remarks>
/// Space is reserved in two places. Blocks preallocated past the end of the journal receive its appends, and no other
/// program can take them. Placeholder files in the folder <c>reserve</c> hold blocks and inodes for new files, in two
/// shares: one for the store's snapshot and journal, and one for configuration files. A writer of a new file gets a
/// loan: the placeholders are released, the file is written, and disposing of the loan allocates them again. During a
/// loan, another program may take the space.
/// </remarks>
internal sealed class StoreReserve(string directory)
{
    /// <summary>The inodes that the two shares hold together.</summary>
    private const int InodeCount = 2 * ReserveShare.InodeCount;
    private const string FolderName = "reserve";

    private readonly Lock _lock = new();
    private readonly ReserveShare _storeShare = new(Path.Combine(directory, FolderName), firstFileNumber: 0);
    private readonly ReserveShare _configurationShare =
        new(Path.Combine(directory, FolderName), ReserveShare.InodeCount);

    // The loans that have not ended yet. The shares are refilled only while there is none.
    private int _activeLoans;

    // The size of the store's live records in bytes, which a new snapshot would need.
    private long _storeLength;

    // Whether the journal has used at least half of its preallocated space.
    private volatile bool _isJournalLow;
    private DiskMeasured? _lastMeasurement;

    /// <summary>How many bytes the journal preallocates beyond its end.</summary>
    public long PreallocationBytes { get; } = ChoosePreallocation(directory);

    /// <summary>
    /// Whether the file system has less free space, or fewer free inodes, than the reserve folder should hold. A file
    /// system that reports a total of zero bytes or zero inodes (<c>Files</c>) is not judged by that measure.
    /// </summary>
    public bool IsSpaceLow => FileSpace.Measure(directory) is { Bytes: > 0 } space
        && (space.UsableBytes < TargetBytes || (space.Files > 0 && space.FreeFiles < InodeCount));

    /// <summary>The bytes that both shares should hold. The configuration share is as large as a new journal.</summary>
    private long TargetBytes => StoreShareBytes + PreallocationBytes;

    /// <summary>The bytes that the store's share should hold: enough for a new snapshot and a new journal.</summary>
    private long StoreShareBytes => Volatile.Read(ref _storeLength) + PreallocationBytes;

    /// <summary>Records the size of the store, and whether the journal has used half its preallocated space.</summary>
    /// <param name="storeLength">The size of the live records in bytes.</param>
    /// <param name="preallocatedBytesLeft">The bytes that remain preallocated past the end of the journal.</param>
    public void OnWritten(long storeLength, long preallocatedBytesLeft)
    {
        Volatile.Write(ref _storeLength, storeLength);
        _isJournalLow = preallocatedBytesLeft <= PreallocationBytes / 2;
    }

    /// <summary>Resets the journal's state, because the next incarnation preallocates a journal of its own.</summary>
    public void OnClosed() => _isJournalLow = false;

    /// <summary>Releases both shares until the result is disposed, but only if space is low.</summary>
    /// <param name="force">True to release them in any case, because an allocation has already failed.</param>
    public Loan Lend(bool force = false) => force || IsSpaceLow ? Release(_storeShare, _configurationShare) : default;

    /// <summary>
    /// Like <c>Lend</c>, but releases only the share for configuration files. A program that floods the disk could take
    /// any released space. The store's share is not put at that risk, because without it the node has to leave the
    /// cluster.
    /// </summary>
    public Loan LendForConfigurationFiles() => IsSpaceLow ? Release(_configurationShare) : default;

    /// <summary>Reallocates what the reserve lacks, as far as there is space.</summary>
    public void Refill()
    {
        lock (_lock)
            if (_activeLoans == 0)
                IgnoreIoErrors(AllocateShares);
    }

    /// <summary>
    /// Refills the reserve, and then measures the file system. Returns null if the file system reports no size.
    /// </summary>
    public DiskMeasured? Measure()
    {
        lock (_lock)
        {
            // During a loan, repeat the last measurement, because the released space would count as free.
            if (_activeLoans > 0)
            {
                if (_lastMeasurement is not null && _isJournalLow) return _lastMeasurement with { HasReserve = false };
                return _lastMeasurement;
            }

            IgnoreIoErrors(AllocateShares);
            var hasReserve = !_isJournalLow && _storeShare.IsHalfAllocated(StoreShareBytes);
            _lastMeasurement = FileSpace.Measure(directory) is { Bytes: > 0 } space
                ? new DiskMeasured(space.Bytes, space.FreeBytes, space.Files, space.FreeFiles, hasReserve)
                : null;
            return _lastMeasurement;
        }
    }

    /// <summary>Returns a 32nd of the file system's size, within limits, or the maximum if that is unknown.</summary>
    private static long ChoosePreallocation(string storeDirectory)
    {
        var bytes = FileSpace.Measure(storeDirectory).Bytes;
        return bytes > 0
            ? Math.Clamp(bytes / 32, DirectFile.BlockLength, DiskMeasured.ReserveBytes)
            : DiskMeasured.ReserveBytes;
    }

    /// <summary>
    /// Runs a change and ignores I/O errors. The store's own writes report any error other than a lack of space.
    /// </summary>
    private static void IgnoreIoErrors(Action change)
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
        _storeShare.Allocate(StoreShareBytes);
        _configurationShare.Allocate(PreallocationBytes);
    }

    private Loan Release(params ReserveShare[] shares)
    {
        lock (_lock)
        {
            _activeLoans++;
            foreach (var share in shares) IgnoreIoErrors(share.Release);
            return new Loan(this);
        }
    }

    private void EndLoan()
    {
        lock (_lock)
        {
            _activeLoans--;
            if (_activeLoans > 0) return;
            // Sync the parent of the reserve folder, and then allocate the placeholders again.
            IgnoreIoErrors(() => DurableFile.SyncEntry(Path.Combine(directory, FolderName)));
            IgnoreIoErrors(AllocateShares);
        }
    }

    /// <summary>Reserves the released space again when it is disposed. The default value does nothing.</summary>
    public readonly struct Loan(StoreReserve? lender) : IDisposable
    {
        public void Dispose() => lender?.EndLoan();
    }
}
