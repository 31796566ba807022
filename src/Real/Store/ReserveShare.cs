namespace Ocf.Real;

/// <summary>
/// One part of the <see cref="StoreReserve"/>, the disk space that is set aside for when the file system is full. It is
/// a set of placeholder files, each of which reserves an inode. The first file also reserves the blocks.
/// </summary>
/// <param name="firstFileNumber">The number that names the first file.</param>
internal sealed class ReserveShare(string folder, int firstFileNumber)
{
    public const int InodeCount = 8;
    private const int AllocationSteps = 8;

    private long _reservedBytes;
    private int _reservedInodes;

    /// <summary>Whether at least half of the bytes and half of the inodes are reserved.</summary>
    public bool IsHalfAllocated(long targetBytes) =>
        2 * _reservedBytes >= targetBytes && 2 * _reservedInodes >= InodeCount;

    /// <summary>Allocates the missing blocks and inodes, as far as there is space.</summary>
    public void Allocate(long targetBytes)
    {
        // An operator who needed space may have deleted the file.
        if (!File.Exists(GetFilePath(0)))
        {
            _reservedBytes = 0;
            _reservedInodes = 0;
        }

        if (_reservedInodes == InodeCount && _reservedBytes >= targetBytes) return;
        Directory.CreateDirectory(folder);
        using var file = File.OpenHandle(GetFilePath(0), FileMode.OpenOrCreate, FileAccess.Write, FileShare.ReadWrite);
        _reservedBytes = Math.Max(_reservedBytes, Libc.GetAllocatedBytes(GetFilePath(0)));
        // Try to allocate everything at once. If that fails, allocate as much as possible in small steps.
        if (FileSpace.TryAllocate(file, folder, _reservedBytes, targetBytes))
            _reservedBytes = Math.Max(_reservedBytes, targetBytes);
        var stepBytes = targetBytes / AllocationSteps;
        while (_reservedBytes < targetBytes)
        {
            if (!FileSpace.TryAllocate(file, folder, _reservedBytes, _reservedBytes + stepBytes)) break;
            _reservedBytes += stepBytes;
        }

        // The first file exists by now. The others are empty, and reserve only their inodes.
        _reservedInodes = Math.Max(1, _reservedInodes);
        while (_reservedInodes < InodeCount)
        {
            if (!File.Exists(GetFilePath(_reservedInodes))) File.Create(GetFilePath(_reservedInodes)).Dispose();
            _reservedInodes++;
        }
    }

    public void Release()
    {
        _reservedBytes = 0;
        _reservedInodes = 0;
        if (!File.Exists(GetFilePath(0))) return;
        for (var i = 0; i < InodeCount; i++) File.Delete(GetFilePath(i));
        DurableFile.SyncEntry(GetFilePath(0)); // Otherwise ext4 reuses the blocks only after its next commit.
    }

    private string GetFilePath(int number) => Path.Combine(folder, $"{firstFileNumber + number}");
}
