using System.Runtime.InteropServices;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// A gate at which one thread waits, without priority inversion: a mutex with priority inheritance, and a semaphore.
/// </summary>
/// <remarks>
/// The locks and events of the runtime will not do. A thread that wakes the node's realtime thread is preempted by it
/// while it holds a lock inside the event. On a busy machine the node then sends no heartbeat until that thread has its
/// next turn, which may take longer than a token.
/// </remarks>
internal sealed partial class SystemGate : IGate
{
    private const int InheritPriority = 1;
    private const int MonotonicClock = 1;

    // Pinned, because the kernel knows both by their address. Each needs at most 48 bytes.
    private readonly long[] _mutex = GC.AllocateArray<long>(8, pinned: true);
    private readonly long[] _semaphore = GC.AllocateArray<long>(8, pinned: true);
    private readonly Poller? _poller;
    private bool _isWaitedAt;
    private bool _isPulsed;

    /// <param name="poller">Takes the place of the semaphore: its sockets end a wait too.</param>
    public SystemGate(Poller? poller = null)
    {
        _poller = poller;
        Invariant.That(InitAttributes(out var attributes) == 0 && SetProtocol(ref attributes, InheritPriority) == 0);
        // Some kernels and sandboxes know no priority inheritance.
        if (InitMutex(_mutex, [attributes]) != 0) Invariant.That(InitMutex(_mutex, null) == 0);
        Invariant.That(InitSemaphore(_semaphore, 0, 0) == 0);
    }

    public void Enter() => Invariant.That(Lock(_mutex) == 0);

    /// <summary>Enters the gate until the result is disposed. A thread must not enter twice.</summary>
    public Held Hold()
    {
        Enter();
        return new Held(this);
    }

    /// <summary>Wakes the waiting thread only once the gate is free, which saves two changes of thread.</summary>
    public void Exit()
    {
        var wakes = _isPulsed && _isWaitedAt;
        if (wakes) _isWaitedAt = false;
        _isPulsed = false;
        Invariant.That(Unlock(_mutex) == 0);
        if (!wakes) return;
        if (_poller is not null) _poller.Wake();
        else Invariant.That(Post(_semaphore) == 0);
    }

    /// <summary>A signal may end the wait early.</summary>
    public void Wait(int milliseconds)
    {
        _isWaitedAt = true;
        Invariant.That(Unlock(_mutex) == 0);
        if (_poller is not null) _poller.Wait(milliseconds);
        else _ = milliseconds < 0 ? Take(_semaphore) : Take(_semaphore, MonotonicClock, After(milliseconds));
        Enter();
        _isWaitedAt = false;
    }

    public void Pulse() => _isPulsed = true;

    private static Time After(int milliseconds)
    {
        Invariant.That(ReadClock(MonotonicClock, out var now) == 0);
        var (seconds, nanoseconds) = Math.DivRem(now.Nanoseconds + milliseconds * 1_000_000L, 1_000_000_000);
        return new Time(now.Seconds + (nint)seconds, (nint)nanoseconds);
    }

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

    [LibraryImport("libc", EntryPoint = "sem_init")]
    private static partial int InitSemaphore(Span<long> semaphore, int isShared, uint value);

    [LibraryImport("libc", EntryPoint = "sem_post")]
    private static partial int Post(Span<long> semaphore);

    [LibraryImport("libc", EntryPoint = "sem_wait")]
    private static partial int Take(Span<long> semaphore);

    [LibraryImport("libc", EntryPoint = "sem_clockwait")]
    private static partial int Take(Span<long> semaphore, int clock, in Time deadline);

    [LibraryImport("libc", EntryPoint = "clock_gettime")]
    private static partial int ReadClock(int clock, out Time now);

    public readonly struct Held(SystemGate gate) : IDisposable
    {
        public void Dispose() => gate.Exit();
    }

    private readonly record struct Time(nint Seconds, nint Nanoseconds);
}
