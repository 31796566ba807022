using Ocf.Client;
using Ocf.Locks;
using static Ocf.LockFiles.FuseSession;

namespace Ocf.LockFiles;

/// <summary>The state of one <c>open</c> of a lock file, with the locks that were acquired through it.</summary>
/// <param name="timeout">How long a non-blocking call waits for the cluster's answer.</param>
internal sealed class OpenLockFile(LockInode inode, LockTree tree, FuseSession session, TimeSpan timeout)
{
    private const uint PollIn = 1;
    private const uint PollError = 8;

    private readonly HashSet<LockHold> _holds = [];

    // The whole-file lock, acquired by flock or by the open itself.
    private LockHold? _whole;

    // The kernel's handle from the last poll, or zero if the file was never polled.
    private ulong _poller;

    public LockInode Inode => inode;

    /// <summary>Whether the node ended while this file held a lock. All calls fail from then on, as on NFS.</summary>
    public bool IsLost => _holds.Any(hold => hold.Lost.IsCancellationRequested);

    /// <summary>Acquires a cluster lock. Returns null if the call may not wait, and others have the lock.</summary>
    public async Task<LockHold?> AcquireAsync(
        string name, LockMode mode, bool mayWait, LockOptions options, CancellationToken signal)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(signal);
        if (!mayWait) end.CancelAfter(timeout);
        var space = await tree.SpaceOfAsync(inode.Parent, end.Token);
        options = options with { OnBlocking = (_, _) => Wake() };
        var hold = mayWait
            ? await space.AcquireAsync(name, mode, options, end.Token)
            : await space.TryAcquireAsync(name, mode, wait: default, options, end.Token);
        if (hold is null) return null;
        _holds.Add(hold);
        hold.Lost.Register(Wake);
        return hold;
    }

    /// <summary>
    /// Releases a lock and waits until its master knows, so that the next process on any node finds it free.
    /// </summary>
    public async Task ReleaseAsync(LockHold? hold)
    {
        if (hold is not null && _holds.Remove(hold)) await hold.DisposeAsync();
    }

    /// <summary>
    /// Locks the whole file, or unlocks it if <paramref name="mode"/> is null. As with flock(2), a change of mode
    /// releases the old lock first.
    /// </summary>
    /// <returns>False if the call may not wait, and others have the lock.</returns>
    public async Task<bool> LockWholeAsync(LockMode? mode, bool mayWait, LockOptions options, CancellationToken signal)
    {
        if (_whole?.Mode == mode) return true;
        var previous = Interlocked.Exchange(ref _whole, null);
        await ReleaseAsync(previous);
        if (mode is not { } wanted) return true;
        var hold = await AcquireAsync(inode.Name, wanted, mayWait, options, signal);
        if (hold is null) return false;

        // Another thread may have locked the file meanwhile.
        var replaced = Interlocked.Exchange(ref _whole, hold);
        await ReleaseAsync(replaced);
        return true;
    }

    public Task CloseAsync() =>
        Task.WhenAll(ReleaseAsync(_whole), inode.Bytes.ReleaseAsync((file, _) => file == this));

    /// <summary>
    /// Reads the file's content, which is the value of its lock. The file is empty unless the lock is held.
    /// </summary>
    public byte[] Read(ulong offset, uint length)
    {
        if (_whole is { IsValueStale: true }) throw new FuseError(Errno.Stale);
        var value = _whole?.ValueBytes.ToArray() ?? [];
        return offset >= (ulong)value.Length ? [] : [.. value.Skip((int)offset).Take((int)length)];
    }

    /// <summary>Writes into the lock's value, and truncates the value after the written bytes.</summary>
    public async Task<byte[]> WriteAsync(ulong offset, byte[] bytes, CancellationToken signal)
    {
        if (_whole is not { Mode: LockMode.Exclusive } hold) throw new FuseError(Errno.NoLocks);
        if (offset + (ulong)bytes.Length > LockLimits.Value) throw new FuseError(Errno.NoSpace);
        var before = hold.ValueBytes.ToArray();
        Array.Resize(ref before, (int)offset);
        // A lock's value lasts only while somebody holds the lock, so hold it in mode Null beyond the file's closing.
        if (inode.Keeper is not { Lost.IsCancellationRequested: false })
        {
            var space = await tree.SpaceOfAsync(inode.Parent, signal);
            inode.Keeper = await space.AcquireAsync(
                inode.Name, LockMode.Null, new LockOptions { Flags = LockFlags.Expedite }, signal);
        }

        await hold.LeaveValueAsync(LockMode.Exclusive, [.. before, .. bytes], signal).WaitAsync(signal);
        return Words((uint)bytes.Length, 0);
    }

    /// <summary>The file counts as readable once one of its locks keeps another process waiting.</summary>
    public byte[] Poll(ulong poller)
    {
        Interlocked.Exchange(ref _poller, poller);
        if (IsLost) return Words(PollError, 0);
        var isBlockingOthers = _holds.Any(hold => hold.Wanted.IsCancellationRequested);
        return Words(isBlockingOthers ? PollIn : 0, 0);
    }

    private void Wake()
    {
        var poller = Interlocked.Read(ref _poller);
        if (poller != 0) session.Wake(poller);
    }
}
