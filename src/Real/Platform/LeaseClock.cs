using System.Runtime.InteropServices;

#if CLIENT
namespace Ocf.Client.Programs;
#else
namespace Ocf.Real;
#endif

/// <summary>
/// The clock for leases and timeouts: CLOCK_MONOTONIC_RAW plus the time that the machine was suspended. CLOCK_MONOTONIC
/// is unsuitable because it runs up to 8 % fast or slow while chrony corrects the time of day, so two machines could
/// drift further apart than a lease allows. Suspended time counts so that a holder finds its lease expired when it
/// resumes.
/// </summary>
/// <remarks>The client library compiles this file too.</remarks>
/// <param name="read">Returns the time, in nanoseconds, of the kernel clock with the given id.</param>
internal sealed partial class LeaseClock(Func<int, long> read) : TimeProvider
{
    // The ids of CLOCK_MONOTONIC, CLOCK_MONOTONIC_RAW and CLOCK_BOOTTIME.
    public const int Monotonic = 1;
    public const int Raw = 4;
    public const int Boot = 7;

    private long _suspendedNanoseconds;

    public static TimeProvider ForThisMachine { get; } = OperatingSystem.IsLinux() ? new LeaseClock(Read) : System;

    public override long TimestampFrequency => 1_000_000_000;

    public override long GetTimestamp()
    {
        // CLOCK_BOOTTIME minus CLOCK_MONOTONIC is the suspended time, because chrony adjusts the speed of both alike.
        // CLOCK_BOOTTIME is read first, so a delay between the two readings can only make the difference too small.
        var measured = read(Boot) - read(Monotonic);

        // The largest difference so far is therefore the best estimate. Store that maximum atomically.
        var recorded = Volatile.Read(ref _suspendedNanoseconds);
        while (measured > recorded
            && Interlocked.CompareExchange(ref _suspendedNanoseconds, measured, recorded) != recorded)
            recorded = Volatile.Read(ref _suspendedNanoseconds);
        return read(Raw) + Math.Max(measured, recorded);
    }

    /// <summary>
    /// Creates a timer. A one-shot timer follows this clock, and a periodic timer follows the system's.
    /// </summary>
    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        if (period > TimeSpan.Zero) return base.CreateTimer(callback, state, dueTime, period);
        var timer = new Countdown(this, callback, state);
        timer.Change(dueTime, period);
        return timer;
    }

    private static long Read(int clock)
    {
        // A struct timespec: seconds and nanoseconds.
        Span<nint> time = [0, 0];
        return ReadClock(clock, time) == 0
            ? time[0] * 1_000_000_000L + time[1]
            : throw new PlatformNotSupportedException($"the kernel has no clock {clock}");
    }

    [LibraryImport("libc", EntryPoint = "clock_gettime")]
    [SuppressGCTransition]
    private static partial int ReadClock(int clock, Span<nint> time);

    /// <summary>
    /// A one-shot timer on the lease clock. System timers follow CLOCK_MONOTONIC, which may run fast or slow, so this
    /// timer waits in short steps and rechecks the lease clock after each.
    /// </summary>
    private sealed class Countdown : ITimer
    {
        private static readonly TimeSpan MaxStep = TimeSpan.FromMilliseconds(250);

        private readonly TimeProvider _clock;
        private readonly TimerCallback _callback;
        private readonly ITimer _timer;
        private readonly Lock _lock = new();

        // The start and the duration of the current wait; null if the timer is not armed.
        private (long Since, TimeSpan Length)? _wait;

        public Countdown(TimeProvider clock, TimerCallback callback, object? state)
        {
            _clock = clock;
            _callback = callback;
            _timer = System.CreateTimer(OnStepElapsed, state, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        }

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            lock (_lock)
            {
                _wait = dueTime == Timeout.InfiniteTimeSpan ? null : (_clock.GetTimestamp(), dueTime);
                return _timer.Change(dueTime < MaxStep ? dueTime : MaxStep, Timeout.InfiniteTimeSpan);
            }
        }

        public void Dispose()
        {
            lock (_lock) _wait = null;
            _timer.Dispose();
        }

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }

        private void OnStepElapsed(object? state)
        {
            lock (_lock)
            {
                if (_wait is not var (since, length)) return;
                var remaining = length - _clock.GetElapsedTime(since);
                if (remaining > TimeSpan.Zero)
                {
                    var delay = remaining < MaxStep ? remaining + TimeSpan.FromMilliseconds(1) : MaxStep;
                    _timer.Change(delay, Timeout.InfiniteTimeSpan);
                    return;
                }

                _wait = null;
            }

            _callback(state);
        }
    }
}
