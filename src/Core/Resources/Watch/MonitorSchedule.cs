using System.Numerics;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Schedules the monitors of one resource (paper 4.4.2). An interval counts from the end of the last run, so a monitor
/// never overlaps itself. Monitors that come due while the agent is busy wait, and run round-robin.
/// </summary>
/// <param name="resource">The resource's definition.</param>
/// <param name="self">This node, whose index makes its jitter differ from that of the others.</param>
/// <param name="resourceNumber">Identifies the resource in timers.</param>
internal sealed class MonitorSchedule(Resource resource, NodeId self, int resourceNumber)
{
    /// <summary>2^32 divided by the golden ratio, whose multiples spread evenly (Knuth, TAOCP 6.4).</summary>
    private const uint HashMultiplier = 2654435769;

    private static readonly TimeSpan ImmediateDelay = TimeSpan.FromMilliseconds(1);

    // Grows with each change of the resource's state. A timer of an earlier generation is ignored.
    private long _generation;

    // One bit for each monitor that is due. Bit 0 is the default monitor.
    private uint _dueMask;
    private uint _jitterCounter;

    /// <summary>The number of the monitor that runs, or ran last.</summary>
    public int CurrentMonitor { get; private set; }

    public bool IsAnyDue => _dueMask != 0;

    /// <summary>Number 0 is the resource's default monitor, and the additional monitors follow from 1.</summary>
    public RecurringMonitor this[int monitor] =>
        monitor == 0 ? new(resource.Monitor, resource.MonitorTimeout) : resource.Watch.Monitors[monitor - 1];

    /// <summary>Restarts the schedule after the resource has changed state.</summary>
    /// <param name="role">The resource's new role; null in a state that no monitor checks.</param>
    /// <param name="generation">Identifies the new state, so that timers of earlier states are ignored.</param>
    /// <param name="staggersFirstRuns">
    /// Spreads the first runs over the interval. A starting node finds all resources at once, and must not check them
    /// all at once.
    /// </param>
    /// <param name="isDefaultMonitorDue">The default monitor runs at once, even if it has no interval.</param>
    /// <param name="runsImmediately">Each monitor first runs at once, and not after its interval.</param>
    /// <param name="effects">Receives the timers.</param>
    public void Begin(MonitorRole? role, long generation, bool staggersFirstRuns, bool isDefaultMonitorDue,
        bool runsImmediately, Effects effects)
    {
        Invariant.That(generation > _generation);
        Invariant.That(role != MonitorRole.Started); // The caller names the exact role of a running resource.
        _generation = generation;
        _dueMask = isDefaultMonitorDue ? 1u : 0;
        if (role is null) return;
        // A default monitor that is already due needs no timer.
        var firstMonitor = isDefaultMonitorDue ? 1 : 0;
        for (var i = firstMonitor; i <= resource.Watch.Monitors.Count; i++)
        {
            var monitor = this[i];
            // A monitor for the role Started checks a running resource in any role.
            var applies = monitor.Role == role || (monitor.Role == MonitorRole.Started && role != MonitorRole.Stopped);
            if (!applies || monitor.Interval == TimeSpan.Zero) continue;
            if (runsImmediately) effects.After(ImmediateDelay, new MonitorDue(resourceNumber, _generation, i));
            else SetTimer(i, staggersFirstRuns ? monitor.Interval : resource.Watch.Jitter, effects);
        }
    }

    /// <summary>Applies a changed definition. Its monitors take effect with the next state.</summary>
    public void Reconfigure(Resource next)
    {
        resource = next;
        CurrentMonitor = 0;
        _dueMask = 0;
    }

    public void OnDue(MonitorDue due)
    {
        Invariant.That(due.Generation <= _generation);
        if (due.Generation == _generation) _dueMask |= 1u << due.Monitor;
    }

    public RecurringMonitor DequeueNext()
    {
        Invariant.That(IsAnyDue);
        // Prefer the first due monitor after the current one, and otherwise wrap around. The shifted mask has all bits
        // above the current monitor's.
        var dueAfterCurrent = _dueMask & (~1u << CurrentMonitor);
        CurrentMonitor = BitOperations.TrailingZeroCount(dueAfterCurrent != 0 ? dueAfterCurrent : _dueMask);
        _dueMask &= ~(1u << CurrentMonitor);
        return this[CurrentMonitor];
    }

    /// <summary>Schedules the next run of the current monitor, which has ended without a change of state.</summary>
    public void ScheduleNextRun(Effects effects)
    {
        Invariant.That(CurrentMonitor <= resource.Watch.Monitors.Count);
        if (this[CurrentMonitor].Interval > TimeSpan.Zero) SetTimer(CurrentMonitor, resource.Watch.Jitter, effects);
    }

    /// <summary>
    /// Sets a monitor's timer. Jitter makes it early and never late, so its interval stays a bound on detection time.
    /// </summary>
    private void SetTimer(int monitor, TimeSpan maxJitter, Effects effects)
    {
        Invariant.That(maxJitter <= this[monitor].Interval);
        // The top 10 bits of a hash give a pseudo-random fraction of maxJitter, in 1024ths.
        _jitterCounter = unchecked(_jitterCounter + 1);
        var hash = unchecked(((uint)resourceNumber + _jitterCounter * (uint)(self.Index + 1)) * HashMultiplier);
        var fractionIn1024ths = hash >> 22;
        var jitter = new TimeSpan(maxJitter.Ticks / 1024 * fractionIn1024ths);
        effects.After(this[monitor].Interval - jitter, new MonitorDue(resourceNumber, _generation, monitor));
    }
}
