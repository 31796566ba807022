using System.Diagnostics;
using System.Runtime.ExceptionServices;
using Ocf.Client;

namespace Ocf.Testing;

/// <summary>
/// Makes async code deterministic. It limits the process's thread pool to one worker, so work items run in a fixed
/// order. The simulator submits one input at a time and waits until the pool is empty again, so all work in between
/// belongs to the application that received the input.
/// </summary>
internal sealed class SerialPool : IThreadPoolWorkItem, IDisposable
{
    /// <summary>The application fails if its thread is found blocked at this many checks in a row.</summary>
    private const int MaxBlockedChecks = 4;

    /// <summary>The application fails if it is still handling one input after this many checks.</summary>
    private const int MaxBusyChecks = 60;

    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(500);

    private readonly SemaphoreSlim _poolDrained = new(0);

    /// <summary>The input that the worker has yet to run; null once the worker has begun it.</summary>
    private Action? _input;

    /// <summary>The pool's only thread; null before the first input.</summary>
    private volatile Thread? _worker;

    /// <summary>
    /// Describes how the application has broken determinism, such as by a thread of its own; null if it has not. Any
    /// thread may set it, and <see cref="Run"/> then throws.
    /// </summary>
    private volatile string? _violation;

    /// <summary>
    /// Reconfigures the thread pool and exception handling of the whole process. This cannot be undone.
    /// </summary>
    public SerialPool()
    {
        if (!ThreadPool.SetMinThreads(1, 1) || !ThreadPool.SetMaxThreads(1, 1))
            throw new InvalidOperationException(
                "the thread pool cannot be limited; remove its settings from the test's runtime configuration");
        ClientEnvironment.Simulate(
            new CurrentClock(this), () => RequiredCurrent.ClientRandom, fault => Current?.Fail(fault));
        // The exception of an 'async void' method or a callback would end the process.
        ExceptionHandling.SetUnhandledExceptionHandler(fault =>
        {
            Current?.Fail(fault);
            return Current is not null;
        });
    }

    /// <summary>The application whose input is being handled; null while the simulator runs.</summary>
    public ApplicationProcess? Current { get; private set; }

    /// <summary>Turns off the check for system timers, because Coyote starts some of its own.</summary>
    public bool AllowsRealTimers { get; set; }

    /// <summary>Like <see cref="Current"/>, but records a violation and throws if no input is being handled.</summary>
    private ApplicationProcess RequiredCurrent
    {
        get
        {
            if (Current is { } process) return process;
            _violation = NondeterminismException.ForeignThread;
            throw new InvalidOperationException(NondeterminismException.ForeignThread);
        }
    }

    public void Dispose() => _poolDrained.Dispose();

    /// <summary>Runs an input of that application, and all work that follows from it without a wait.</summary>
    /// <exception cref="NondeterminismException">The application has escaped from the simulator.</exception>
    public void Run(ApplicationProcess process, Action input)
    {
        var realTimersBefore = Timer.ActiveCount;
        Current = process;
        _input = input;
        ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
        WaitUntilEmpty();
        Current = null;
        if (Timer.ActiveCount > realTimersBefore && !AllowsRealTimers)
            throw new NondeterminismException($"on {process.NodeName} {NondeterminismException.RealTimer}");
        if (_violation is { } violation) throw new NondeterminismException(violation);
    }

    /// <summary>
    /// Whether the calling code belongs to this process and runs while its input is being handled. If not, the
    /// violation is recorded, and the next input fails the test.
    /// </summary>
    public bool VerifyCallerIs(ApplicationProcess process)
    {
        var isWorker = Current is not null && Thread.CurrentThread == _worker;
        if (isWorker && Current == process) return true;
        _violation ??= isWorker ? NondeterminismException.SharedState : NondeterminismException.ForeignThread;
        return false;
    }

    /// <summary>
    /// Runs on the worker. The first call runs the input, and each later call only checks whether the pool is empty.
    /// </summary>
    void IThreadPoolWorkItem.Execute()
    {
        _worker = Thread.CurrentThread;
        try
        {
            Interlocked.Exchange(ref _input, null)?.Invoke();
        }
        finally
        {
            // Queue this item again behind the work that the input has caused, until none is left.
            if (ThreadPool.PendingWorkItemCount > 0) ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
            else _poolDrained.Release();
        }
    }

    private void WaitUntilEmpty()
    {
        var blockedChecks = 0;
        for (var checks = 1; !_poolDrained.Wait(CheckInterval); checks++)
        {
            if (Debugger.IsAttached) continue;
            var isBlocked = _worker?.ThreadState.HasFlag(System.Threading.ThreadState.WaitSleepJoin) == true;
            blockedChecks = isBlocked ? blockedChecks + 1 : 0;
            if (blockedChecks >= MaxBlockedChecks) throw new NondeterminismException(NondeterminismException.Blocked);
            if (checks >= MaxBusyChecks) throw new NondeterminismException(NondeterminismException.Busy);
        }
    }

    /// <summary>
    /// Forwards to the clock of the machine whose application is running. The client library has one clock per process,
    /// but each simulated machine has its own.
    /// </summary>
    private sealed class CurrentClock(SerialPool pool) : TimeProvider
    {
        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => pool.RequiredCurrent.Clock.GetTimestamp();

        public override DateTimeOffset GetUtcNow() => pool.RequiredCurrent.Clock.GetUtcNow();

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            pool.RequiredCurrent.Clock.CreateTimer(callback, state, dueTime, period);
    }
}
