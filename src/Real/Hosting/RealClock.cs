using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// The real clock and timer queue of a node. Time is read from <see cref="LeaseClock"/>, and counts from the creation
/// of this object. Only the node's own thread uses it.
/// </summary>
public sealed class RealClock : IClock
{
    /// <summary>Stale timers are not removed while the queue has fewer timers than this.</summary>
    private const int MinSweepThreshold = 1024;

    /// <summary>
    /// The longest single wait. The kernel measures a wait with a clock that NTP may slow down and that stops while the
    /// machine is suspended, so a long wait could end late.
    /// </summary>
    private const int MaxWaitMilliseconds = 1000;

    private readonly TimeProvider _time;
    private readonly long _startTimestamp;

    // Ordered by due time in ticks. Timers that are due together fire in the order in which they were set.
    private PriorityQueue<(int Component, Alarm Timer), (long Due, long Order)> _timers = new();
    private long _nextOrder;
    private int _sweepThreshold = MinSweepThreshold;

    public RealClock()
        : this(LeaseClock.ForThisMachine)
    {
    }

    internal RealClock(TimeProvider time)
    {
        _time = time;
        _startTimestamp = time.GetTimestamp();
    }

    public Instant Now => new(_time.GetElapsedTime(_startTimestamp).Ticks);

    public long Date => DateTimeOffset.UtcNow.ToUnixTimeSeconds();

    /// <summary>The longest delay with which a timer has fired. It shows how starved of CPU the node was.</summary>
    public TimeSpan WorstLateness { get; private set; }

    /// <summary>How many timers are set.</summary>
    internal int Count => _timers.Count;

    public void WakeAfter(TimeSpan delay, int component, Alarm alarm) =>
        _timers.Enqueue((component, alarm), (Now.Ticks + delay.Ticks, _nextOrder++));

    /// <summary>
    /// Milliseconds until a timer is due, rounded up so that none fires early; -1 for none, 0 for now.
    /// </summary>
    internal int MillisecondsUntilNext()
    {
        if (!_timers.TryPeek(out _, out var next)) return Timeout.Infinite;
        var remainingTicks = next.Due - Now.Ticks;
        if (remainingTicks <= 0) return 0;
        var milliseconds = (remainingTicks + TimeSpan.TicksPerMillisecond - 1) / TimeSpan.TicksPerMillisecond;
        return (int)Math.Min(MaxWaitMilliseconds, milliseconds);
    }

    /// <summary>
    /// Fires the timers that are due now. Those that become due meanwhile wait for the next turn, after the messages.
    /// </summary>
    internal void FireDueTimers(NodeHost host)
    {
        if (Count >= _sweepThreshold) DropStale(host.Stack);
        var now = Now.Ticks;
        while (!host.IsHalted && _timers.TryPeek(out var timer, out var schedule) && schedule.Due <= now)
        {
            _timers.Dequeue();
            var lateness = new TimeSpan(now - schedule.Due);
            if (lateness > WorstLateness) WorstLateness = lateness;
            host.OnAlarm(timer.Component, timer.Timer);
        }
    }

    /// <summary>
    /// Removes the timers that their components no longer need. Timers cannot be cancelled, so a finished request may
    /// leave a timer behind that is due only in a day.
    /// </summary>
    private void DropStale(Stack stack)
    {
        var live = _timers.UnorderedItems.Where(timer =>
            stack.Components[timer.Element.Component] is not IBacklog owner || !owner.IsStale(timer.Element.Timer));
        _timers = new(live);
        _sweepThreshold = Math.Max(MinSweepThreshold, 2 * Count);
    }
}
