using Ocf.Client;
using Ocf.Locks;
using static Ocf.LockFiles.FuseSession;

namespace Ocf.LockFiles;

/// <summary>The state of one <c>open</c> of a lock file, with the locks that were acquired through it.</summary>
/// <param name="timeout">How long a non-blocking call waits for the cluster's answer.</param>
internal sealed class OpenLockFile(LockInode inode, LockTree tree, FuseSession session, TimeSpan timeout)
{
    // The events POLLIN and POLLERR of poll(2).
    private const uint PollIn = 1;
    private const uint PollError = 8;

    private readonly HashSet<LockHold> _holds = [];

    // The whole-file lock, acquired by flock or by the open itself.
    private LockHold? _wholeFileLock;

    // The kernel's handle from the last poll, or zero if the file was never polled.
    private ulong _pollHandle;

    public LockInode Inode => inode;

    /// <summary>
    /// Whether a lock of this file was lost, because the node's daemon ended. All calls then fail, as on NFS.
    /// </summary>
    public bool IsLost => _holds.Any(hold => hold.Lost.IsCancellationRequested);

    /// <summary>Acquires a cluster lock. Returns null if the call may not wait, and others have the lock.</summary>
    public async Task<LockHold?> AcquireAsync(
        string name, LockMode mode, bool mayWait, LockOptions options, CancellationToken cancellation)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        if (!mayWait) deadline.CancelAfter(timeout);
        var space = await tree.GetLockspaceAsync(inode.Parent, deadline.Token);
        options = options with { OnBlocking = (_, _) => WakePoller() };
        var hold = mayWait
            ? await space.AcquireAsync(name, mode, options, deadline.Token)
            : await space.TryAcquireAsync(name, mode, wait: default, options, deadline.Token);
        if (hold is null) return null;
        _holds.Add(hold);
        hold.Lost.Register(WakePoller);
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
    public async Task<bool> LockWholeAsync(
        LockMode? mode, bool mayWait, LockOptions options, CancellationToken cancellation)
    {
        if (_wholeFileLock?.Mode == mode) return true;
        var previous = Interlocked.Exchange(ref _wholeFileLock, null);
        await ReleaseAsync(previous);
        if (mode is not { } requestedMode) return true;
        var hold = await AcquireAsync(inode.Name, requestedMode, mayWait, options, cancellation);
        if (hold is null) return false;

        // Another thread may have locked the file meanwhile.
        var replaced = Interlocked.Exchange(ref _wholeFileLock, hold);
        await ReleaseAsync(replaced);
        return true;
    }

    public Task CloseAsync() =>
        Task.WhenAll(ReleaseAsync(_wholeFileLock), inode.RangeLocks.ReleaseAsync((file, _) => file == this));

    /// <summary>
    /// Reads the file's content, which is the value of its lock: a few bytes that the cluster stores with the lock. The
    /// file is empty unless the lock is held.
    /// </summary>
    public byte[] Read(ulong offset, uint length)
    {
        if (_wholeFileLock is { IsValueStale: true }) throw new FuseError(Errno.Stale);
        var value = _wholeFileLock?.ValueBytes.ToArray() ?? [];
        return offset >= (ulong)value.Length ? [] : [.. value.Skip((int)offset).Take((int)length)];
    }

    /// <summary>Writes into the lock's value, and truncates the value after the written bytes.</summary>
    /// <returns>The FUSE reply: the number of bytes written, and padding.</returns>
    public async Task<byte[]> WriteAsync(ulong offset, byte[] bytes, CancellationToken cancellation)
    {
        if (_wholeFileLock is not { Mode: LockMode.Exclusive } hold) throw new FuseError(Errno.NoLocks);
        if (offset + (ulong)bytes.Length > LockLimits.Value) throw new FuseError(Errno.NoSpace);
        var prefix = hold.ValueBytes.ToArray();
        Array.Resize(ref prefix, (int)offset);
        // A lock's value lasts only while somebody holds the lock. So that the value outlives this open file, the inode
        // holds a second lock in mode Null, which blocks nobody. Acquire that lock if it is missing or was lost.
        if (inode.ValueKeeperLock is not { Lost.IsCancellationRequested: false })
        {
            var space = await tree.GetLockspaceAsync(inode.Parent, cancellation);
            inode.ValueKeeperLock = await space.AcquireAsync(
                inode.Name, LockMode.Null, new LockOptions { Flags = LockFlags.Expedite }, cancellation);
        }

        await hold.LeaveValueAsync(LockMode.Exclusive, [.. prefix, .. bytes], cancellation).WaitAsync(cancellation);
        return EncodeUInt32s((uint)bytes.Length, 0);
    }

    /// <summary>The file counts as readable once one of its locks keeps another process waiting.</summary>
    /// <returns>The FUSE reply: the poll events, and padding.</returns>
    public byte[] Poll(ulong pollHandle)
    {
        Interlocked.Exchange(ref _pollHandle, pollHandle);
        if (IsLost) return EncodeUInt32s(PollError, 0);
        // A hold's Wanted token is cancelled as soon as another client waits for the lock.
        var isBlockingOthers = _holds.Any(hold => hold.Wanted.IsCancellationRequested);
        return EncodeUInt32s(isBlockingOthers ? PollIn : 0, 0);
    }

    private void WakePoller()
    {
        var pollHandle = Interlocked.Read(ref _pollHandle);
        if (pollHandle != 0) session.Wake(pollHandle);
    }
}
