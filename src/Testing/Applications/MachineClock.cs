using Ocf.Sim;

namespace Ocf.Testing;

/// <summary>
/// The <see cref="TimeProvider"/> of a simulated application. It follows the clock of its machine, including that
/// clock's drift and jumps, and runs timers in virtual time.
/// </summary>
internal sealed class MachineClock(ApplicationProcess process, World world, ActionScheduler scheduler, NodeClock clock)
    : TimeProvider
{
    /// <summary>How often a timer checks whether a frozen clock is running again.</summary>
    private const long FrozenCheckInterval = 100 * TimeSpan.TicksPerMillisecond;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override TimeZoneInfo LocalTimeZone => TimeZoneInfo.Utc;

    public override long GetTimestamp() => clock.Read(world.Simulation.Now);

    public override DateTimeOffset GetUtcNow() =>
        DateTimeOffset.FromUnixTimeMilliseconds(clock.GetUnixMilliseconds(world.Simulation.Now));

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new VirtualTimer(this, () => callback(state));
        timer.Change(dueTime, period);
        return timer;
    }

    /// <summary>
    /// Schedules a timer to fire when the machine's clock reads <paramref name="dueTimestamp"/>. If the clock has not
    /// reached that value at the scheduled time, for example because it is frozen, the timer is scheduled again.
    /// </summary>
    private void Schedule(VirtualTimer timer, long version, long dueTimestamp)
    {
        var delay = clock.IsFrozen ? FrozenCheckInterval : clock.ToVirtualTime(dueTimestamp) - world.Simulation.Now;
        // Always let some time pass, so that a loop with very short delays cannot keep simulated time from advancing.
        scheduler.After(Math.Max(delay, TimeSpan.TicksPerMicrosecond), () =>
        {
            if (timer.Version != version || process.HasEnded) return;
            if (GetTimestamp() < dueTimestamp) Schedule(timer, version, dueTimestamp);
            else process.Post(() => timer.Fire(version));
        });
    }

    private void StartTimer(VirtualTimer timer, TimeSpan dueTime)
    {
        // VerifyCaller is false if the caller runs outside the application's simulated process, which fails the test.
        if (process.VerifyCaller()) Schedule(timer, timer.Version, GetTimestamp() + dueTime.Ticks);
    }

    private sealed class VirtualTimer(MachineClock clock, Action callback) : ITimer
    {
        private readonly ExecutionContext? _context = ExecutionContext.Capture();
        private TimeSpan _period;
        private bool _isDisposed;

        /// <summary>Incremented by each change, which invalidates the firings that were scheduled earlier.</summary>
        public long Version { get; private set; }

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            if (_isDisposed) return false;
            Version++;
            _period = period;
            if (dueTime != Timeout.InfiniteTimeSpan) clock.StartTimer(this, dueTime);
            return true;
        }

        public void Fire(long version)
        {
            if (version != Version) return;
            if (_period > TimeSpan.Zero) Change(_period, _period);
            if (_context is null) callback();
            else ExecutionContext.Run(_context, _ => callback(), null);
        }

        public void Dispose()
        {
            _isDisposed = true;
            Version++;
        }

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
