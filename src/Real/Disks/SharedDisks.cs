using System.Collections.Concurrent;

namespace Ocf.Real;

/// <summary>Owns the quorum disks and poison pill disks that one incarnation keeps open.</summary>
/// <param name="program">The path of the <c>ocf</c> executable.</param>
internal sealed class SharedDisks(string program, string dataDirectory) : IDisposable
{
    private readonly ConcurrentQueue<ISharedDisk> _disks = [];
    private volatile bool _isDisposed;

    /// <summary>Adds a disk without blocking: its process starts with the first request.</summary>
    /// <param name="isExclusive">
    /// If true, the disk gets no request while a request of an earlier incarnation may still complete.
    /// </param>
    public ISharedDisk Add(string path, bool isExclusive)
    {
        var disk = new DiskProcess(program, path, isExclusive ? Path.Combine(dataDirectory, "disk-lock") : "");
        _disks.Enqueue(disk);
        // Dispose may already have run on another thread, and would then have missed this disk.
        if (_isDisposed) Dispose();
        return disk;
    }

    public void Dispose()
    {
        _isDisposed = true;
        while (_disks.TryDequeue(out var disk)) disk.Dispose();
    }
}
