using Ocf.Hosting;

namespace Ocf.Real;

/// <summary>
/// The space that a store keeps for when its file system is full. Blocks ahead of the journal take its appends, and no
/// other program can get them. The folder <c>reserve</c> has blocks and inodes for new files: it is given up for the
/// moment of such a write, in which another program may take it.
/// </summary>
internal sealed class StoreReserve(string directory)
{
    private const int Inodes = 16;
    private const int Steps = 8;

    private readonly Lock _lock = new();
    private readonly string _folder = Path.Combine(directory, "reserve");
    private long _bytes;
    private int _inodes;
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
    public Loan Lend(bool isNeeded = false)
    {
        lock (_lock)
        {
            if (!isNeeded && !IsNeeded) return default;
            if (_borrowers++ == 0) Try(Release);
            return new Loan(this);
        }
    }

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
            var hasReserve = !_isJournalSpent && 2 * _bytes >= Wanted && 2 * _inodes >= Inodes;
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

    private string FileOf(int number) => Path.Combine(_folder, $"{number}");

    private void Take()
    {
        // An operator who looks for space may have removed it.
        if (!File.Exists(FileOf(0))) (_bytes, _inodes) = (0, 0);
        if (_inodes == Inodes && _bytes >= Wanted) return;
        Directory.CreateDirectory(_folder);
        using var file = File.OpenHandle(FileOf(0), FileMode.OpenOrCreate, FileAccess.Write, FileShare.ReadWrite);
        var wanted = Wanted;
        _bytes = Math.Max(_bytes, Libc.AllocatedBytesOf(FileOf(0)));
        if (FileSpace.TryAllocate(file, directory, _bytes, wanted)) _bytes = Math.Max(_bytes, wanted);
        while (_bytes < wanted && FileSpace.TryAllocate(file, directory, _bytes, _bytes + wanted / Steps))
            _bytes += wanted / Steps;
        for (_inodes = Math.Max(1, _inodes); _inodes < Inodes; _inodes++)
            if (!File.Exists(FileOf(_inodes)))
                File.Create(FileOf(_inodes)).Dispose();
    }

    private void Release()
    {
        (_bytes, _inodes) = (0, 0);
        if (!Directory.Exists(_folder)) return;
        for (var i = 0; i < Inodes; i++) File.Delete(FileOf(i));
        DurableFile.SyncEntry(FileOf(0)); // Else ext4 hands the blocks out only after its next commit.
    }

    private void TakeBack()
    {
        lock (_lock)
        {
            if (--_borrowers > 0) return;
            Try(() => DurableFile.SyncEntry(_folder));
            Try(Take);
        }
    }

    public readonly struct Loan(StoreReserve? lender) : IDisposable
    {
        public void Dispose() => lender?.TakeBack();
    }
}
