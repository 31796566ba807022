namespace Ocf.Real;

/// <summary>
/// One part of the <see cref="StoreReserve"/>: a set of placeholder files that reserve inodes. The first of them also
/// reserves the blocks.
/// </summary>
/// <param name="first">The number that names the first file.</param>
internal sealed class ReserveShare(string folder, int first)
{
    public const int Inodes = 8;
    private const int Steps = 8;

    private long _bytes;
    private int _inodes;

    /// <summary>Whether at least half of the bytes and half of the inodes are reserved.</summary>
    public bool HasHalfOf(long wanted) => 2 * _bytes >= wanted && 2 * _inodes >= Inodes;

    /// <summary>Allocates the missing blocks and inodes, as far as there is space.</summary>
    public void Allocate(long wanted)
    {
        // An operator who needed space may have deleted the file.
        if (!File.Exists(FileOf(0)))
        {
            _bytes = 0;
            _inodes = 0;
        }

        if (_inodes == Inodes && _bytes >= wanted) return;
        Directory.CreateDirectory(folder);
        using var file = File.OpenHandle(FileOf(0), FileMode.OpenOrCreate, FileAccess.Write, FileShare.ReadWrite);
        _bytes = Math.Max(_bytes, Libc.AllocatedBytesOf(FileOf(0)));
        // Try to allocate everything at once. If that fails, allocate as much as possible in small steps.
        if (FileSpace.TryAllocate(file, folder, _bytes, wanted)) _bytes = Math.Max(_bytes, wanted);
        var stepBytes = wanted / Steps;
        while (_bytes < wanted && FileSpace.TryAllocate(file, folder, _bytes, _bytes + stepBytes)) _bytes += stepBytes;

        // The first file exists by now. The others are empty, and reserve only their inodes.
        _inodes = Math.Max(1, _inodes);
        while (_inodes < Inodes)
        {
            if (!File.Exists(FileOf(_inodes))) File.Create(FileOf(_inodes)).Dispose();
            _inodes++;
        }
    }

    public void Release()
    {
        _bytes = 0;
        _inodes = 0;
        if (!File.Exists(FileOf(0))) return;
        for (var i = 0; i < Inodes; i++) File.Delete(FileOf(i));
        DurableFile.SyncEntry(FileOf(0)); // Otherwise ext4 reuses the blocks only after its next commit.
    }

    private string FileOf(int number) => Path.Combine(folder, $"{first + number}");
}
