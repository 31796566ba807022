using System.Runtime.InteropServices;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>A mutex whose owner has the priority of the threads that wait for it (priority inheritance).</summary>
internal sealed partial class PriorityMutex
{
    private const int InheritPriority = 1; // PTHREAD_PRIO_INHERIT

    // Pinned, because the kernel knows both by their address. Each needs at most 48 bytes. Nothing ever signals the
    // condition variable, which exists only for the timed wait in ExitFor.
    private readonly long[] _mutex = GC.AllocateArray<long>(8, pinned: true);
    private readonly long[] _condition = GC.AllocateArray<long>(8, pinned: true);

    public PriorityMutex()
    {
        Invariant.That(InitAttributes(out var attributes) == 0);
        Invariant.That(SetProtocol(ref attributes, InheritPriority) == 0);
        HasPriorityInheritance = InitMutex(_mutex, [attributes]) == 0;
        if (!HasPriorityInheritance) Invariant.That(InitMutex(_mutex, attributes: null) == 0);
        Invariant.That(InitCondition(_condition, attributes: 0) == 0);
    }

    /// <summary>False in kernels and sandboxes without priority inheritance, where this is an ordinary mutex.</summary>
    public bool HasPriorityInheritance { get; }

    public void Enter() => Invariant.That(Lock(_mutex) == 0);

    public void Exit() => Invariant.That(Unlock(_mutex) == 0);

    /// <summary>
    /// Releases the mutex for at most the given time, and then reacquires it. No managed code runs in between, so the
    /// thread starts waiting for the mutex even while the owner runs a garbage collection.
    /// </summary>
    public void ExitFor(int milliseconds) =>
        _ = Wait(_condition, _mutex, ClockReading.Monotonic, ClockReading.After(milliseconds));

    [LibraryImport("libc", EntryPoint = "pthread_mutexattr_init")]
    private static partial int InitAttributes(out long attributes);

    [LibraryImport("libc", EntryPoint = "pthread_mutexattr_setprotocol")]
    private static partial int SetProtocol(ref long attributes, int protocol);

    [LibraryImport("libc", EntryPoint = "pthread_mutex_init")]
    private static partial int InitMutex(Span<long> mutex, ReadOnlySpan<long> attributes);

    [LibraryImport("libc", EntryPoint = "pthread_mutex_lock")]
    private static partial int Lock(Span<long> mutex);

    [LibraryImport("libc", EntryPoint = "pthread_mutex_unlock")]
    private static partial int Unlock(Span<long> mutex);

    [LibraryImport("libc", EntryPoint = "pthread_cond_init")]
    private static partial int InitCondition(Span<long> condition, nint attributes);

    [LibraryImport("libc", EntryPoint = "pthread_cond_clockwait")]
    private static partial int Wait(Span<long> condition, Span<long> mutex, int clock, in ClockReading deadline);
}
