using System.Runtime.InteropServices;

#if CLIENT
namespace Ocf.Client.Programs;
#else
namespace Ocf.Real;
#endif

/// <summary>
/// The clock of leases and timeouts: CLOCK_MONOTONIC_RAW, plus the time that the machine was suspended. While chrony
/// corrects the time of day, CLOCK_MONOTONIC runs up to 8 % fast or slow, so two machines may differ by more than a
/// lease allows. And a holder that has slept must find its lease over.
/// </summary>
/// <remarks>The client library compiles this file too.</remarks>
/// <param name="read">The nanoseconds of the kernel's clock with that number.</param>
internal sealed partial class LeaseClock(Func<int, long> read) : TimeProvider
{
    public const int Monotonic = 1;
    public const int Raw = 4;
    public const int Boot = 7;

    private long _slept;

    public static TimeProvider OfMachine { get; } = OperatingSystem.IsLinux() ? new LeaseClock(Read) : System;

    public override long TimestampFrequency => 1_000_000_000;

    public override long GetTimestamp()
    {
        // Both are slewed alike. In this order a delay between the readings only makes the difference too small.
        var (seen, known) = (read(Boot) - read(Monotonic), Volatile.Read(ref _slept));
        while (seen > known && Interlocked.CompareExchange(ref _slept, seen, known) != known)
            known = Volatile.Read(ref _slept);
        return read(Raw) + Math.Max(seen, known);
    }

    /// <summary>A timer that fires once follows this clock; a periodic one is the system's.</summary>
    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        if (period > TimeSpan.Zero) return base.CreateTimer(callback, state, dueTime, period);
        var timer = new Countdown(this, callback, state);
        timer.Change(dueTime, period);
        return timer;
    }

    private static long Read(int clock)
    {
        Span<nint> time = [0, 0];
        return ReadClock(clock, time) == 0
            ? time[0] * 1_000_000_000L + time[1]
            : throw new PlatformNotSupportedException($"the kernel has no clock {clock}");
    }

    [LibraryImport("libc", EntryPoint = "clock_gettime")]
    [SuppressGCTransition]
    private static partial int ReadClock(int clock, Span<nint> time);

    /// <summary>The system's timers count the slewed time, so this one waits in short steps and checks.</summary>
    private sealed class Countdown : ITimer
    {
        private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(250);

        private readonly TimeProvider _clock;
        private readonly TimerCallback _callback;
        private readonly ITimer _timer;
        private readonly Lock _lock = new();
        private (long Since, TimeSpan Length)? _wait;

        public Countdown(TimeProvider clock, TimerCallback callback, object? state)
        {
            (_clock, _callback) = (clock, callback);
            _timer = System.CreateTimer(Check, state, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        }

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            lock (_lock)
            {
                _wait = dueTime == Timeout.InfiniteTimeSpan ? null : (_clock.GetTimestamp(), dueTime);
                return _timer.Change(dueTime < Step ? dueTime : Step, Timeout.InfiniteTimeSpan);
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

        private void Check(object? state)
        {
            lock (_lock)
            {
                if (_wait is not var (since, length)) return;
                if (length - _clock.GetElapsedTime(since) is { Ticks: > 0 } rest)
                {
                    _timer.Change(rest < Step ? rest + TimeSpan.FromMilliseconds(1) : Step, Timeout.InfiniteTimeSpan);
                    return;
                }

                _wait = null;
            }

            _callback(state);
        }
    }
}
