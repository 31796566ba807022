using System.Runtime.InteropServices;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// A monitor for a single waiting thread that avoids priority inversion. It consists of a mutex with priority
/// inheritance and a semaphore.
/// </summary>
/// <remarks>
/// The runtime's locks and events are unsuitable. Suppose that an ordinary thread signals an event to wake the node's
/// realtime thread. The realtime thread preempts it at once, and then blocks on a lock inside the event that the
/// ordinary thread still holds. On a busy machine, the node then sends no heartbeat for so long that it counts as lost.
/// </remarks>
internal sealed partial class SystemGate : IGate
{
    private readonly PriorityMutex _mutex = new();

    // Pinned, because the kernel knows it by its address. It needs at most 32 bytes.
    private readonly long[] _semaphore = GC.AllocateArray<long>(8, pinned: true);
    private readonly Poller? _poller;
    private bool _hasWaiter;
    private bool _isPulsed;

    /// <param name="poller">If given, replaces the semaphore, so that activity on its sockets also ends a wait.</param>
    public SystemGate(Poller? poller = null)
    {
        _poller = poller;
        Invariant.That(InitSemaphore(_semaphore, isShared: 0, 0) == 0);
    }

    public void Enter() => _mutex.Enter();

    /// <summary>Enters the gate until the result is disposed. A thread must not enter twice.</summary>
    public Scope Hold()
    {
        Enter();
        return new Scope(this);
    }

    /// <summary>
    /// Releases the lock, and only then wakes the waiting thread if it was pulsed, which saves two context switches.
    /// </summary>
    public void Exit()
    {
        var mustWakeWaiter = _isPulsed && _hasWaiter;
        if (mustWakeWaiter) _hasWaiter = false;
        _isPulsed = false;
        _mutex.Exit();
        if (!mustWakeWaiter) return;
        if (_poller is not null) _poller.Wake();
        else Invariant.That(PostSemaphore(_semaphore) == 0);
    }

    /// <summary>
    /// Releases the lock, waits for a pulse, and locks again. A negative timeout means no limit. A POSIX signal may end
    /// the wait early.
    /// </summary>
    public void Wait(int milliseconds)
    {
        _hasWaiter = true;
        _mutex.Exit();
        if (_poller is not null) _poller.Wait(milliseconds);
        else if (milliseconds < 0) _ = WaitSemaphore(_semaphore);
        else _ = WaitSemaphore(_semaphore, ClockReading.Monotonic, ClockReading.After(milliseconds));
        Enter();
        _hasWaiter = false;
    }

    /// <summary>Asks for the waiting thread to be woken at the next <see cref="Exit"/>.</summary>
    public void Pulse() => _isPulsed = true;

    [LibraryImport("libc", EntryPoint = "sem_init")]
    private static partial int InitSemaphore(Span<long> semaphore, int isShared, uint value);

    [LibraryImport("libc", EntryPoint = "sem_post")]
    private static partial int PostSemaphore(Span<long> semaphore);

    [LibraryImport("libc", EntryPoint = "sem_wait")]
    private static partial int WaitSemaphore(Span<long> semaphore);

    [LibraryImport("libc", EntryPoint = "sem_clockwait")]
    private static partial int WaitSemaphore(Span<long> semaphore, int clock, in ClockReading deadline);

    public readonly struct Scope(SystemGate gate) : IDisposable
    {
        public void Dispose() => gate.Exit();
    }
}
