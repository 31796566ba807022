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
    private const uint ServesLocks = 1 << 1 | 1 << 10; // FUSE_POSIX_LOCKS, FUSE_FLOCK_LOCKS
    private const uint PageSize = 4096;
    private const uint Uncached = 1;
    private const uint AccessBits = 3;
    private const uint NonBlocking = 0x800;

    /// <summary>The lock modes, indexed by F_RDLCK, F_WRLCK and F_UNLCK.</summary>
    private static readonly LockMode?[] Modes = [LockMode.ProtectedRead, LockMode.Exclusive, null];

    private readonly LockTree _tree = new(locks);
    private readonly Dictionary<ulong, OpenLockFile> _files = [];
    private ulong _last;

    public async Task<byte[]> AnswerAsync(FuseRequest request, CancellationToken signal) => request.Operation switch
    {
        FuseOperation.Init => Words(7, 31, 0, ServesLocks, 0, PageSize),
        FuseOperation.Statistics => [.. new byte[40], .. Words(PageSize, LockLimits.Space), .. new byte[32]],
        FuseOperation.Lookup => _tree.Lookup(request).Entry,
        FuseOperation.GetAttributes => _tree[request].Status,
        FuseOperation.SetAttributes => _tree.SetAttributes(request),
        FuseOperation.MakeFile or FuseOperation.MakeFolder => await _tree.MakeAsync(request, signal),
        FuseOperation.RemoveFile or FuseOperation.RemoveFolder => await _tree.RemoveAsync(request),
        FuseOperation.ReadFolder => _tree.List(request),
        FuseOperation.Open => await OpenAsync(request, signal),
        FuseOperation.Read => FileOf(request).Read(offset: request.Long(8), length: request.Word(16)),
        FuseOperation.Write => await FileOf(request).WriteAsync(offset: request.Long(8), [.. request.Rest(40)], signal),
        FuseOperation.Poll => _files[request.Handle].Poll(poller: request.Long(8)),
        FuseOperation.GetLock => await FindConflictAsync(request, signal),
        FuseOperation.SetLock or FuseOperation.SetLockWaiting => await LockAsync(request, signal),
        FuseOperation.Flush => await FlushAsync(_files[request.Handle], owner: request.Long(16)),
        FuseOperation.Release => await CloseAsync(request.Handle),
        _ => throw new FuseError(Errno.NotImplemented),
    };

    private async Task<byte[]> OpenAsync(FuseRequest request, CancellationToken signal)
    {
        var handle = ++_last;
        var flags = request.Word(0);
        var file = _files[handle] = new OpenLockFile(_tree[request], _tree, session, timeout);
        await _tree.CountOpensAsync(file.Inode, change: 1);
        try
        {
            var mode = (flags & AccessBits) == 0 ? LockMode.ProtectedRead : LockMode.Exclusive;
            return !isDlmfs || await file.LockWholeAsync(mode, (flags & NonBlocking) == 0, OptionsOf(request), signal)
                ? [.. Longs(handle), .. Words(Uncached, 0)]
                : throw new FuseError(Errno.TextBusy);
        }
        catch
        {
            await CloseAsync(handle);
            throw;
        }
    }

    private async Task<byte[]> LockAsync(FuseRequest request, CancellationToken signal)
    {
        var file = FileOf(request);
        var mayWait = request.Operation == FuseOperation.SetLockWaiting;
        var (range, mode, isFlock) = LockOf(request);
        var isDone = isFlock
            ? await file.LockWholeAsync(mode, mayWait, OptionsOf(request), signal)
            : await file.Inode.Bytes.SetAsync(file, range, mode, mayWait, OptionsOf(request), signal);
        return isDone ? [] : throw new FuseError(Errno.TryAgain);
    }

    /// <summary>
    /// Answers F_GETLK. The reply has no process id, because the holder's id could mean another process on this node.
    /// </summary>
    private async Task<byte[]> FindConflictAsync(FuseRequest request, CancellationToken signal)
    {
        var (inode, (range, mode, _)) = (FileOf(request).Inode, LockOf(request));
        var filter = new LockFilter(Name: ByteLocks.NameOf(inode), Space: inode.Parent?.Name, Range: range);
        var found = (await locks.FindAsync(filter, signal)).Entries
            .Where(each => each.Mode?.Allows(mode ?? LockMode.Null) == false).MinBy(each => each.Range?.First);
        var type = Array.IndexOf(
            Modes, found?.Mode is null or LockMode.ProtectedRead ? found?.Mode : LockMode.Exclusive);
        return [.. Longs(found?.Range?.First ?? 0, found?.Range?.Last ?? long.MaxValue), .. Words((uint)type, 0)];
    }

    /// <summary>
    /// Releases all of a process's fcntl locks on the file when it closes a descriptor. The kernel sends no unlock for
    /// them.
    /// </summary>
    private static async Task<byte[]> FlushAsync(OpenLockFile file, ulong owner)
    {
        var isLost = file.IsLost;
        await file.Inode.Bytes.ReleaseAsync((_, holder) => holder == owner);
        return isLost ? throw new FuseError(Errno.InputOutput) : [];
    }

    /// <summary>
    /// Handles the closing of the last descriptor, which releases the locks of flock and F_OFD_SETLK.
    /// </summary>
    private async Task<byte[]> CloseAsync(ulong handle)
    {
        var file = _files[handle];
        _files.Remove(handle);
        await Task.WhenAll(file.CloseAsync(), _tree.CountOpensAsync(file.Inode, change: -1));
        return [];
    }

    private OpenLockFile FileOf(FuseRequest request) =>
        _files[request.Handle] is { IsLost: false } file ? file : throw new FuseError(Errno.InputOutput);

    /// <summary>Reads <c>fuse_lk_in</c>. The kernel scrambles owners with a random key of each mount.</summary>
    private static (LockRange Range, LockMode? Mode, bool IsFlock) LockOf(FuseRequest request) => (
        new LockRange(request.Long(16), request.Long(24), Holder: request.Long(8)),
        request.Word(32) < Modes.Length ? Modes[request.Word(32)] : throw new FuseError(Errno.Invalid),
        (request.Word(40) & 1) != 0);

    private static LockOptions OptionsOf(FuseRequest request) => new() { Program = $"process {request.Process}" };
}
