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
    private const int InodeCount = 2 * ReserveShare.InodeCount;
    private const string FolderName = "reserve";

    private readonly Lock _lock = new();
    private readonly ReserveShare _storeShare = new(Path.Combine(directory, FolderName), firstFileNumber: 0);
    private readonly ReserveShare _configurationShare =
        new(Path.Combine(directory, FolderName), ReserveShare.InodeCount);
    private int _activeLoans;
    private long _storeLength;
    private volatile bool _isJournalLow;
    private DiskMeasured? _lastMeasurement;

    /// <summary>How many bytes the journal preallocates beyond its end.</summary>
    public long PreallocationBytes { get; } = ChoosePreallocation(directory);

    /// <summary>
    /// Whether the file system has less free space, or fewer free inodes, than the reserve folder should hold.
    /// </summary>
    public bool IsSpaceLow => FileSpace.Measure(directory) is { Bytes: > 0 } space
        && (space.UsableBytes < TargetBytes || (space.Files > 0 && space.FreeFiles < InodeCount));

    /// <summary>
    /// The bytes to reserve: enough for a new snapshot, a new journal, and the journal's share again for configuration
    /// files.
    /// </summary>
    private long TargetBytes => Volatile.Read(ref _storeLength) + 2 * PreallocationBytes;

    /// <summary>Records the size of the store, and whether the journal has used half its preallocated space.</summary>
    /// <param name="preallocatedBytesLeft">The bytes that remain preallocated past the end of the journal.</param>
    public void OnWritten(long storeLength, long preallocatedBytesLeft)
    {
        Volatile.Write(ref _storeLength, storeLength);
        _isJournalLow = preallocatedBytesLeft <= PreallocationBytes / 2;
    }

    /// <summary>Resets the journal's state, because the next incarnation preallocates a journal of its own.</summary>
    public void OnClosed() => _isJournalLow = false;

    /// <summary>Frees the folder's space if the file system has little else, until the result is disposed.</summary>
    /// <param name="force">True to free it in any case, because an allocation has already failed.</param>
    public Loan Lend(bool force = false) => force || IsSpaceLow ? Release(_storeShare, _configurationShare) : default;

    /// <summary>
    /// Like <c>Lend</c>, but frees only the share for configuration files. A program that floods the disk takes all
    /// space that is freed, so these files must not use the store's share, without which the node has to leave.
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
            var hasReserve = !_isJournalLow && _storeShare.IsHalfAllocated(TargetBytes - PreallocationBytes);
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
        _storeShare.Allocate(TargetBytes - PreallocationBytes);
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
