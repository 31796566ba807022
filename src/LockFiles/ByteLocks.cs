using Ocf.Client;
using Ocf.Locks;

namespace Ocf.LockFiles;

/// <summary>
/// The locks of fcntl(2) that processes on this node have on one file. A new lock replaces what its owner had in that
/// range. Whatever stays is taken before the old lock is released, so no other process gets in between.
/// </summary>
internal sealed class ByteLocks
{
    private readonly List<Piece> _pieces = [];

    // Threads of one process may cut the same piece.
    private readonly SemaphoreSlim _cutting = new(1);

    /// <summary>Locks of fcntl and flock are independent on Linux, and no file has a slash in its name.</summary>
    public static string NameOf(LockInode inode) => $"{inode.Name}/bytes";

    /// <param name="mode">Null unlocks.</param>
    /// <returns>False if the call may not wait, and others have a lock there.</returns>
    public async Task<bool> SetAsync(
        OpenLockFile file, LockRange range, LockMode? mode, bool mayWait, LockOptions options, CancellationToken signal)
    {
        var added = mode is { } wanted ? await TakeAsync(file, range, wanted, mayWait, options, signal) : null;
        if (mode is not null && added is null) return false;
        try
        {
            await _cutting.WaitAsync(signal);
            try
            {
                foreach (var piece in _pieces.FindAll(each => each.IsCutBy(range)))
                    await CutAsync(piece, range, options, signal);
                if (added is not null) _pieces.Add(added);
                return true;
            }
            finally
            {
                _cutting.Release();
            }
        }
        catch when (added is not null)
        {
            _pieces.Add(added); // It may cover what was cut already, and ends with the file at the latest.
            throw;
        }
    }

    /// <param name="isMeant">Is given the open file of each lock, and its owner.</param>
    public Task ReleaseAsync(Func<OpenLockFile, ulong, bool> isMeant) =>
        Task.WhenAll(_pieces.FindAll(each => isMeant(each.File, each.Range.Holder)).Select(ReleaseAsync));

    private Task ReleaseAsync(Piece piece)
    {
        _pieces.Remove(piece);
        return piece.File.ReleaseAsync(piece.Hold);
    }

    private async Task CutAsync(Piece piece, LockRange cut, LockOptions options, CancellationToken signal)
    {
        LockRange?[] rests =
        [
            piece.Range.First < cut.First ? piece.Range with { Last = cut.First - 1 } : null,
            piece.Range.Last > cut.Last ? piece.Range with { First = cut.Last + 1 } : null,
        ];
        foreach (var range in rests.OfType<LockRange>())
        {
            if (!_pieces.Contains(piece) || piece.Hold.Lost.IsCancellationRequested) break;
            if (await TakeAsync(piece.File, range, piece.Hold.Mode, true, options, signal) is not { } rest) continue;
            // Another thread may have closed the file meanwhile.
            if (_pieces.Contains(piece)) _pieces.Add(rest);
            else await ReleaseAsync(rest);
        }

        if (piece.File.IsLost) throw new FuseError(Errno.InputOutput);
        await ReleaseAsync(piece);
    }

    private static async Task<Piece?> TakeAsync(
        OpenLockFile file, LockRange range, LockMode mode, bool mayWait, LockOptions options, CancellationToken signal)
    {
        options = options with { Range = range, Owner = $"fcntl/{range.Holder:x}" };
        return await file.TakeAsync(NameOf(file.Inode), mode, mayWait, options, signal) is { } hold
            ? new Piece(file, range, hold)
            : null;
    }

    private sealed record Piece(OpenLockFile File, LockRange Range, LockHold Hold)
    {
        public bool IsCutBy(LockRange other) =>
            other.Holder == Range.Holder && other.First <= Range.Last && Range.First <= other.Last;
    }
}
