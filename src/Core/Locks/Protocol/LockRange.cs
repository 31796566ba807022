using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>The part of a name that a lock covers, such as bytes of a file. Without a range it covers all.</summary>
/// <param name="Last">The end of the range, inclusive.</param>
/// <param name="Holder">
/// Ranges with the same holder never exclude each other, as those of one process in POSIX. Zero: no such holder.
/// </param>
[Wire]
public sealed partial record LockRange(ulong First, ulong Last, ulong Holder = 0)
{
    /// <summary>Whether two locks of one name need compatible modes. A null range covers the whole name.</summary>
    public static bool Compete(LockRange? left, LockRange? right)
    {
        if (left is null || right is null) return true;
        var overlaps = left.First <= right.Last && right.First <= left.Last;
        var hasSameHolder = left.Holder != 0 && left.Holder == right.Holder;
        return overlaps && !hasSameHolder;
    }
}
