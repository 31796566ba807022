using System.Runtime.InteropServices;

namespace Ocf.Real;

/// <summary>Keeps the process in memory: a node that waits for swap misses heartbeats, and is fenced.</summary>
internal static partial class MemoryLock
{
    private const int LockedMemory = 8; // RLIMIT_MEMLOCK

    // MCL_CURRENT, MCL_FUTURE and MCL_ONFAULT: the runtime maps far more than it ever touches.
    private const int AllOnFault = 1 | 2 | 4;

    /// <returns>Why the memory is not locked; null if it is.</returns>
    public static string? Lock()
    {
        // Under a finite limit a later allocation would fail, which is worse than swapping.
        if (SetLimit(LockedMemory, [nuint.MaxValue, nuint.MaxValue]) != 0)
            return "RLIMIT_MEMLOCK is limited; set LimitMEMLOCK=infinity or 'ulimit -l unlimited'";
        return LockAll(AllOnFault) == 0 ? null : $"mlockall: {Marshal.GetLastPInvokeErrorMessage()}";
    }

    [LibraryImport("libc", EntryPoint = "setrlimit")]
    private static partial int SetLimit(int resource, ReadOnlySpan<nuint> softAndHard);

    [LibraryImport("libc", EntryPoint = "mlockall", SetLastError = true)]
    private static partial int LockAll(int flags);
}
