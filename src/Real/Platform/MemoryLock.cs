using System.Runtime.InteropServices;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>Keeps the process in memory: a node that waits for swap misses heartbeats, and is fenced.</summary>
internal static partial class MemoryLock
{
    private const int MemoryLockResource = 8; // RLIMIT_MEMLOCK

    // MCL_CURRENT | MCL_FUTURE | MCL_ONFAULT. A page is locked only once it is touched, because the runtime maps far
    // more memory than it ever uses.
    private const int LockAllPagesOnFault = 1 | 2 | 4;

    /// <returns>Why the memory is not locked; null if it is.</returns>
    public static string? Lock()
    {
        Span<nuint> limit = [0, 0]; // The soft and the hard limit.
        Invariant.That(GetLimit(MemoryLockResource, limit) == 0);
        var isUnlimited = limit[0] == nuint.MaxValue;
        if (isUnlimited)
            return LockAll(LockAllPagesOnFault) == 0 ? null : $"mlockall: {Marshal.GetLastPInvokeErrorMessage()}";

        // Under a finite limit a later allocation would fail, which is worse than swapping. So try with a limit of
        // zero: the call then succeeds only with CAP_IPC_LOCK, to which no limit applies.
        var isLocked = SetLimit(MemoryLockResource, [0, limit[1]]) == 0 && LockAll(LockAllPagesOnFault) == 0;
        _ = SetLimit(MemoryLockResource, limit);
        return isLocked ? null : "it needs CAP_IPC_LOCK, LimitMEMLOCK=infinity or 'ulimit -l unlimited'";
    }

    [LibraryImport("libc", EntryPoint = "getrlimit")]
    private static partial int GetLimit(int resource, Span<nuint> softAndHard);

    [LibraryImport("libc", EntryPoint = "setrlimit")]
    private static partial int SetLimit(int resource, ReadOnlySpan<nuint> softAndHard);

    [LibraryImport("libc", EntryPoint = "mlockall", SetLastError = true)]
    private static partial int LockAll(int flags);
}
