using Ocf.Client;
using Ocf.Locks;
using static Ocf.LockFiles.FuseSession;

namespace Ocf.LockFiles;

/// <summary>
/// A FUSE file system that exposes the cluster's locks as files (paper 4.5, 4.8.2). flock(2) and fcntl(2) on these
/// files exclude processes on all nodes.
/// </summary>
/// <param name="isDlmfs">Whether opening a file acquires its lock, as in the dlmfs of OCFS2.</param>
internal sealed class LockFileSystem(ClusterLocks locks, FuseSession session, bool isDlmfs, TimeSpan timeout)
{
    private const uint ProtocolMajor = 7, ProtocolMinor = 31;
    private const uint InitFlags = 1 << 1 | 1 << 10; // FUSE_POSIX_LOCKS, FUSE_FLOCK_LOCKS
    private const uint PageSize = 4096;
    private const uint DirectIo = 1; // FOPEN_DIRECT_IO
    private const uint AccessModeMask = 3; // O_ACCMODE
    private const uint ReadOnlyAccess = 0; // O_RDONLY
    private const uint NonBlocking = 0x800; // O_NONBLOCK
    private const uint FlockFlag = 1; // FUSE_LK_FLOCK

    /// <summary>The lock modes, indexed by F_RDLCK, F_WRLCK and F_UNLCK.</summary>
    private static readonly LockMode?[] Modes = [LockMode.ProtectedRead, LockMode.Exclusive, null];

    private readonly LockTree _tree = new(locks);

    /// <summary>The open files, by the handle that the kernel passes with each request.</summary>
    private readonly Dictionary<ulong, OpenLockFile> _files = [];
    private ulong _lastHandle;

    /// <summary>
    /// Handles a request and returns the body of its reply. The offsets are those of the structures in
    /// <c>linux/fuse.h</c>.
    /// </summary>
    public async Task<byte[]> HandleAsync(FuseRequest request, CancellationToken cancellation) =>
        request.Operation switch
        {
            // fuse_init_out: the version, the maximum read-ahead, the flags, no background limits, and the largest
            // write.
            FuseOperation.Init => EncodeUInt32s(ProtocolMajor, ProtocolMinor, 0, InitFlags, 0, PageSize),
            // fuse_statfs_out: all zero except for the block size and the maximum length of a name.
            FuseOperation.Statistics =>
                [.. new byte[40], .. EncodeUInt32s(PageSize, LockLimits.Space), .. new byte[32]],
            FuseOperation.Lookup => _tree.Lookup(request).EntryReply,
            FuseOperation.GetAttributes => _tree[request].AttributesReply,
            FuseOperation.SetAttributes => _tree.SetAttributes(request),
            FuseOperation.MakeFile or FuseOperation.MakeFolder => await _tree.CreateAsync(request, cancellation),
            FuseOperation.RemoveFile or FuseOperation.RemoveFolder => await _tree.RemoveAsync(request),
            FuseOperation.ReadFolder => _tree.List(request),
            FuseOperation.Open => await OpenAsync(request, cancellation),
            // fuse_read_in and fuse_write_in begin with the handle, the offset (at 8) and the size (at 16). The data of
            // a write follows the structure (at 40).
            FuseOperation.Read =>
                GetOpenFile(request).Read(offset: request.ReadUInt64(8), length: request.ReadUInt32(16)),
            FuseOperation.Write => await GetOpenFile(request)
                .WriteAsync(offset: request.ReadUInt64(8), [.. request.ReadRemaining(40)], cancellation),
            FuseOperation.Poll => _files[request.Handle].Poll(pollHandle: request.ReadUInt64(8)),
            FuseOperation.GetLock => await FindConflictAsync(request, cancellation),
            FuseOperation.SetLock or FuseOperation.SetLockWaiting => await LockAsync(request, cancellation),
            FuseOperation.Flush => await FlushAsync(_files[request.Handle], owner: request.ReadUInt64(16)),
            FuseOperation.Release => await CloseAsync(request.Handle),
            _ => throw new FuseError(Errno.NotImplemented),
        };

    private async Task<byte[]> OpenAsync(FuseRequest request, CancellationToken cancellation)
    {
        var handle = ++_lastHandle;
        var flags = request.ReadUInt32(0);
        var file = new OpenLockFile(_tree[request], _tree, session, timeout);
        _files[handle] = file;
        await _tree.AdjustOpenCountAsync(file.Inode, change: 1);
        try
        {
            if (isDlmfs)
            {
                var mode = (flags & AccessModeMask) == ReadOnlyAccess ? LockMode.ProtectedRead : LockMode.Exclusive;
                var mayWait = (flags & NonBlocking) == 0;
                var isLocked = await file.LockWholeAsync(mode, mayWait, CreateLockOptions(request), cancellation);
                // This is how dlmfs reports that a non-blocking open did not get the lock.
                if (!isLocked) throw new FuseError(Errno.TextBusy);
            }

            // fuse_open_out: the handle, the flags of the open file, and padding.
            return [.. EncodeUInt64s(handle), .. EncodeUInt32s(DirectIo, 0)];
        }
        catch
        {
            await CloseAsync(handle);
            throw;
        }
    }

    private async Task<byte[]> LockAsync(FuseRequest request, CancellationToken cancellation)
    {
        var file = GetOpenFile(request);
        var mayWait = request.Operation == FuseOperation.SetLockWaiting;
        var (range, mode, isFlock) = ParseLockRequest(request);
        var succeeded = isFlock
            ? await file.LockWholeAsync(mode, mayWait, CreateLockOptions(request), cancellation)
            : await file.Inode.RangeLocks
                .SetAsync(file, range, mode, mayWait, CreateLockOptions(request), cancellation);
        return succeeded ? [] : throw new FuseError(Errno.TryAgain);
    }

    /// <summary>
    /// Answers F_GETLK. The reply has no process id, because the holder's id could mean another process on this node.
    /// </summary>
    private async Task<byte[]> FindConflictAsync(FuseRequest request, CancellationToken cancellation)
    {
        var inode = GetOpenFile(request).Inode;
        var (range, mode, _) = ParseLockRequest(request);
        var filter = new LockFilter(Name: ByteLocks.GetLockName(inode), Space: inode.Parent?.Name, Range: range);
        var overlapping = (await locks.FindAsync(filter, cancellation)).Entries;
        // Only a granted lock has a mode. Of the locks that exclude the requested mode, report the first in the file.
        var requestedMode = mode ?? LockMode.Null;
        var conflict = overlapping
            .Where(each => each.Mode is { } grantedMode && !grantedMode.Allows(requestedMode))
            .MinBy(each => each.Range?.First);

        // fcntl knows only three types. No conflict (null) is reported as F_UNLCK, a read lock as F_RDLCK, and any
        // other mode as F_WRLCK.
        var reportedMode = conflict?.Mode;
        if (reportedMode is not (null or LockMode.ProtectedRead)) reportedMode = LockMode.Exclusive;
        var type = Array.IndexOf(Modes, reportedMode);

        // fuse_lk_out: the first and the last byte, the type, and the process id.
        return [.. EncodeUInt64s(conflict?.Range?.First ?? 0, conflict?.Range?.Last ?? long.MaxValue),
            .. EncodeUInt32s((uint)type, 0)];
    }

    /// <summary>
    /// Releases all of a process's fcntl locks on the file when it closes a descriptor. The kernel sends no unlock for
    /// them.
    /// </summary>
    private static async Task<byte[]> FlushAsync(OpenLockFile file, ulong owner)
    {
        // If one of the file's locks was lost, release the others all the same, and then let close(2) report EIO.
        var isLost = file.IsLost;
        await file.Inode.RangeLocks.ReleaseAsync((_, holder) => holder == owner);
        return isLost ? throw new FuseError(Errno.InputOutput) : [];
    }

    /// <summary>
    /// Handles the closing of the last descriptor, which releases the locks of flock and F_OFD_SETLK.
    /// </summary>
    private async Task<byte[]> CloseAsync(ulong handle)
    {
        var file = _files[handle];
        _files.Remove(handle);
        await Task.WhenAll(file.CloseAsync(), _tree.AdjustOpenCountAsync(file.Inode, change: -1));
        return [];
    }

    /// <summary>Returns the request's open file. Fails with <c>EIO</c> if one of its locks was lost.</summary>
    private OpenLockFile GetOpenFile(FuseRequest request) =>
        _files[request.Handle] is { IsLost: false } file ? file : throw new FuseError(Errno.InputOutput);

    /// <summary>
    /// Parses <c>fuse_lk_in</c>. The kernel scrambles owner ids with a random key for each mount, so owners on
    /// different nodes get different ids. A null mode means an unlock.
    /// </summary>
    private static (LockRange Range, LockMode? Mode, bool IsFlock) ParseLockRequest(FuseRequest request)
    {
        // The offsets are: owner 8, first byte 16, last byte 24, type 32, flags 40.
        var range = new LockRange(request.ReadUInt64(16), request.ReadUInt64(24), Holder: request.ReadUInt64(8));
        var lockType = request.ReadUInt32(32);
        if (lockType >= Modes.Length) throw new FuseError(Errno.Invalid);
        var isFlock = (request.ReadUInt32(40) & FlockFlag) != 0;
        return (range, Modes[lockType], isFlock);
    }

    private static LockOptions CreateLockOptions(FuseRequest request) =>
        new() { Program = $"process {request.ProcessId}" };
}
