using System.Collections.Concurrent;

namespace Ocf.Real;

/// <summary>The quorum disks and disks of poison pills that one incarnation keeps open.</summary>
/// <param name="program">The file of <c>ocf</c>.</param>
internal sealed class SharedDisks(string program, string dataDirectory) : IDisposable
{
    private readonly ConcurrentQueue<ISharedDisk> _all = [];
    private volatile bool _isDisposed;

    /// <summary>Waits for nothing: the first request starts the process.</summary>
    /// <param name="isExclusive">No request is made while one of an earlier incarnation may still land.</param>
    public ISharedDisk Add(string path, bool isExclusive)
    {
        var disk = new DiskProcess(program, path, isExclusive ? Path.Combine(dataDirectory, "disk-lock") : "");
        _all.Enqueue(disk);
        if (_isDisposed) Dispose();
        return disk;
    }

    public void Dispose()
    {
        _isDisposed = true;
        while (_all.TryDequeue(out var disk)) disk.Dispose();
    }
}
