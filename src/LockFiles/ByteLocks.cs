using Ocf.Client;
using Ocf.Locks;

namespace Ocf.LockFiles;

/// <summary>
/// Tracks the fcntl(2) byte-range locks that this node's processes hold on one file. A new lock replaces whatever its
/// owner held in that range. The parts of an old lock outside the range are acquired again before the old lock is
/// released, so that no other process can get them in between.
/// </summary>
internal sealed class ByteLocks
{
    private readonly List<Piece> _heldRanges = [];

    // Serializes the splitting of locks, because several threads of one process may split the same one.
    private readonly SemaphoreSlim _splitLock = new(1);

    /// <summary>
    /// Returns the cluster lock name for a file's byte ranges. It differs from the name for flock, because the two
    /// kinds of lock are independent on Linux, and no file can have it, because it contains a slash.
    /// </summary>
    public static string GetLockName(LockInode inode) => $"{inode.Name}/bytes";

    /// <summary>Locks a range for its owner, or unlocks it if <paramref name="mode"/> is null.</summary>
    /// <returns>False if the call may not wait and another owner has a conflicting lock.</returns>
    public async Task<bool> SetAsync(
        OpenLockFile file, LockRange range, LockMode? mode, bool mayWait, LockOptions options,
        CancellationToken cancellation)
    {
        Piece? added = null;
        if (mode is { } requestedMode)
        {
            added = await AcquireAsync(file, range, requestedMode, mayWait, options, cancellation);
            if (added is null) return false;
        }

        try
        {
            await _splitLock.WaitAsync(cancellation);
            try
            {
                foreach (var held in _heldRanges.FindAll(each => each.OverlapsWithSameOwner(range)))
                    await SplitAsync(held, range, options, cancellation);
                if (added is not null) _heldRanges.Add(added);
                return true;
            }
            finally
            {
                _splitLock.Release();
            }
        }
        catch when (added is not null)
        {
            // Keep the new lock, because it may cover ranges that were already cut from old ones. Closing the file
            // releases it.
            _heldRanges.Add(added);
            throw;
        }
    }

    /// <summary>
    /// Releases the locks for whose open file and owner <paramref name="shouldRelease"/> returns true.
    /// </summary>
    public Task ReleaseAsync(Func<OpenLockFile, ulong, bool> shouldRelease) =>
        Task.WhenAll(_heldRanges.FindAll(each => shouldRelease(each.File, each.Range.Holder)).Select(ReleaseAsync));

    private Task ReleaseAsync(Piece held)
    {
        _heldRanges.Remove(held);
        return held.File.ReleaseAsync(held.Hold);
    }

    /// <summary>
    /// Removes the range <paramref name="removedRange"/> from a held lock: acquires the parts before and after that
    /// range as new locks, and then releases the old one.
    /// </summary>
    private async Task SplitAsync(
        Piece held, LockRange removedRange, LockOptions options, CancellationToken cancellation)
    {
        LockRange?[] remainders =
        [
            held.Range.First < removedRange.First ? held.Range with { Last = removedRange.First - 1 } : null,
            held.Range.Last > removedRange.Last ? held.Range with { First = removedRange.Last + 1 } : null,
        ];
        foreach (var range in remainders.OfType<LockRange>())
        {
            // Nothing is left to keep if the lock was released or lost meanwhile.
            if (!_heldRanges.Contains(held) || held.Hold.Lost.IsCancellationRequested) break;
            var remainder = await AcquireAsync(held.File, range, held.Hold.Mode, mayWait: true, options, cancellation);
            if (remainder is null) continue;
            // Another thread may have closed the file meanwhile.
            if (_heldRanges.Contains(held)) _heldRanges.Add(remainder);
            else await ReleaseAsync(remainder);
        }

        if (held.File.IsLost) throw new FuseError(Errno.InputOutput);
        await ReleaseAsync(held);
    }

    private static async Task<Piece?> AcquireAsync(
        OpenLockFile file, LockRange range, LockMode mode, bool mayWait, LockOptions options,
        CancellationToken cancellation)
    {
        options = options with { Range = range, Owner = $"fcntl/{range.Holder:x}" };
        var hold = await file.AcquireAsync(GetLockName(file.Inode), mode, mayWait, options, cancellation);
        return hold is null ? null : new Piece(file, range, hold);
    }

    /// <summary>One locked range, with the open file through which it was acquired.</summary>
    private sealed record Piece(OpenLockFile File, LockRange Range, LockHold Hold)
    {
        public bool OverlapsWithSameOwner(LockRange other) =>
            other.Holder == Range.Holder && other.First <= Range.Last && Range.First <= other.Last;
    }
}
