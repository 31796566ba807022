using System.Runtime.InteropServices;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// Sets the scheduling priority of threads. A node needs realtime priority, because if its heartbeats wait behind a
/// busy database, it looks dead to its peers and is fenced needlessly.
/// </summary>
/// <remarks>
/// A node's threads run at realtime priority 1. To "boost" an ordinary thread is to give it that priority temporarily.
/// The boosting is done by the thread of <c>PriorityGuard</c>, which runs at priority 2.
/// </remarks>
internal static partial class Scheduling
{
    // Linux scheduling policies: SCHED_OTHER, SCHED_RR and SCHED_BATCH. In the calls below, thread 0 is the caller.
    private const int OrdinaryPolicy = 0;
    private const int RoundRobinPolicy = 2;
    private const int BatchPolicy = 3;

    private const int ResetOnForkFlag = 0x40000000;

    /// <summary>
    /// The policy of a boosted thread. SCHED_RESET_ON_FORK keeps agents from inheriting the boost, and also marks the
    /// thread as boosted.
    /// </summary>
    private const int BoostedPolicy = RoundRobinPolicy | ResetOnForkFlag;

    private static readonly int StartPolicy;
    private static readonly int StartPriority;

    // Read before a node starts, because later the main thread may be boosted.
    static Scheduling()
    {
        if (OperatingSystem.IsLinux() && GetPriority(Environment.ProcessId, out StartPriority) == 0)
            StartPolicy = GetScheduler(Environment.ProcessId);
    }

    /// <summary>
    /// Raises the calling thread to the lowest realtime priority. False where the system does not allow it.
    /// </summary>
    public static bool TryRaiseToRealtime()
    {
        if (!OperatingSystem.IsLinux() || IsRealtimeDisabled) return false;
        return SetScheduler(thread: 0, RoundRobinPolicy, priority: 1) == 0;
    }

    /// <summary>
    /// Lowers the calling thread to ordinary priority (SCHED_BATCH). The thread then preempts no other when it wakes,
    /// so a client can finish processing the last answer.
    /// </summary>
    public static void LowerToBatch() => Invariant.That(SetScheduler(thread: 0, BatchPolicy, priority: 0) == 0);

    /// <summary>
    /// Restores the calling thread to the priority with which the process started. A thread inherits its creator's
    /// priority, which may be realtime, and would pass it on to the programs that it starts.
    /// </summary>
    public static void RestoreStartPriority()
    {
        if (OperatingSystem.IsLinux()) _ = SetScheduler(thread: 0, StartPolicy, StartPriority);
    }

    /// <summary>
    /// Raises the calling thread to priority 2, so that it can preempt the threads that it boosts. Returns false
    /// without CAP_SYS_NICE, which is needed to end a boost. Setting and then clearing SCHED_RESET_ON_FORK tests for
    /// that capability, because only a privileged thread may clear the flag.
    /// </summary>
    public static bool TryRaiseAboveNodes() =>
        SetScheduler(thread: 0, BoostedPolicy, priority: 2) == 0
            && SetScheduler(thread: 0, RoundRobinPolicy, priority: 2) == 0;

    /// <summary>Gives an ordinary thread the priority of a node's thread, until <see cref="EndBoost"/>.</summary>
    public static void Boost(int thread)
    {
        if (GetScheduler(thread) is OrdinaryPolicy or BatchPolicy) _ = SetScheduler(thread, BoostedPolicy, priority: 1);
    }

    /// <summary>Ends a thread's boost, unless the thread has set its own priority in the meantime.</summary>
    public static void EndBoost(int thread)
    {
        if (GetScheduler(thread) == BoostedPolicy) _ = SetScheduler(thread, OrdinaryPolicy, priority: 0);
    }

    /// <summary>
    /// Set once, before any node starts, where realtime threads are not wanted (<c>--no-realtime</c>).
    /// </summary>
    public static bool IsRealtimeDisabled { get; set; }

    [LibraryImport("libc", EntryPoint = "sched_setscheduler")]
    private static partial int SetScheduler(int thread, int policy, in int priority);

    [LibraryImport("libc", EntryPoint = "sched_getscheduler")]
    private static partial int GetScheduler(int thread);

    [LibraryImport("libc", EntryPoint = "sched_getparam")]
    private static partial int GetPriority(int thread, out int priority);
}
