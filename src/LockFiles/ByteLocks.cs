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
    private readonly List<Piece> _chunks = [];

    // Serializes the splitting of locks, because several threads of one process may split the same one.
    private readonly SemaphoreSlim _cutting = new(1);

    /// <summary>
    /// Returns the cluster lock name for a file's byte ranges. It differs from the name for flock, because the two
    /// kinds of lock are independent on Linux, and no file can have it, because it contains a slash.
    /// </summary>
    public static string NameOf(LockInode inode) => $"{inode.Name}/bytes";

    /// <summary>Locks a range for its owner, or unlocks it if <paramref name="mode"/> is null.</summary>
    /// <returns>False if the call may not wait and another owner has a conflicting lock.</returns>
    public async Task<bool> SetAsync(
        OpenLockFile file, LockRange range, LockMode? mode, bool mayWait, LockOptions options, CancellationToken signal)
    {
        Piece? added = null;
        if (mode is { } wanted)
        {
            added = await AcquireAsync(file, range, wanted, mayWait, options, signal);
            if (added is null) return false;
        }

        try
        {
            await _cutting.WaitAsync(signal);
            try
            {
                foreach (var chunk in _chunks.FindAll(each => each.IsCutBy(range)))
                    await CutAsync(chunk, range, options, signal);
                if (added is not null) _chunks.Add(added);
                return true;
            }
            finally
            {
                _cutting.Release();
            }
        }
        catch when (added is not null)
        {
            // Keep the new lock, because it may cover ranges that were already cut from old ones. Closing the file
            // releases it.
            _chunks.Add(added);
            throw;
        }
    }

    /// <summary>Releases the locks for whose open file and owner <paramref name="isMeant"/> returns true.</summary>
    public Task ReleaseAsync(Func<OpenLockFile, ulong, bool> isMeant) =>
        Task.WhenAll(_chunks.FindAll(each => isMeant(each.File, each.Range.Holder)).Select(ReleaseAsync));

    private Task ReleaseAsync(Piece chunk)
    {
        _chunks.Remove(chunk);
        return chunk.File.ReleaseAsync(chunk.Hold);
    }

    /// <summary>
    /// Removes the range <paramref name="cut"/> from a held lock: acquires the parts before and after that range as new
    /// locks, and then releases the old one.
    /// </summary>
    private async Task CutAsync(Piece chunk, LockRange cut, LockOptions options, CancellationToken signal)
    {
        LockRange?[] rests =
        [
            chunk.Range.First < cut.First ? chunk.Range with { Last = cut.First - 1 } : null,
            chunk.Range.Last > cut.Last ? chunk.Range with { First = cut.Last + 1 } : null,
        ];
        foreach (var range in rests.OfType<LockRange>())
        {
            if (!_chunks.Contains(chunk) || chunk.Hold.Lost.IsCancellationRequested) break;
            var rest = await AcquireAsync(chunk.File, range, chunk.Hold.Mode, mayWait: true, options, signal);
            if (rest is null) continue;
            // Another thread may have closed the file meanwhile.
            if (_chunks.Contains(chunk)) _chunks.Add(rest);
            else await ReleaseAsync(rest);
        }

        if (chunk.File.IsLost) throw new FuseError(Errno.InputOutput);
        await ReleaseAsync(chunk);
    }

    private static async Task<Piece?> AcquireAsync(
        OpenLockFile file, LockRange range, LockMode mode, bool mayWait, LockOptions options, CancellationToken signal)
    {
        options = options with { Range = range, Owner = $"fcntl/{range.Holder:x}" };
        var hold = await file.AcquireAsync(NameOf(file.Inode), mode, mayWait, options, signal);
        return hold is null ? null : new Piece(file, range, hold);
    }

    /// <summary>One locked range, with the open file through which it was acquired.</summary>
    private sealed record Piece(OpenLockFile File, LockRange Range, LockHold Hold)
    {
        public bool IsCutBy(LockRange other) =>
            other.Holder == Range.Holder && other.First <= Range.Last && Range.First <= other.Last;
    }
}
