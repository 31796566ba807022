using System.Numerics;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Tracks the warning signs of one running instance of a resource (paper 4.4.2): bad monitor results, health reports
/// from its client, and missing heartbeats. It decides when they amount to a failure. The next instance starts with a
/// clean record.
/// </summary>
/// <remarks>
/// This folder holds the parts with which <c>ResourceMonitor</c> monitors resources. <c>MonitorSchedule</c> decides
/// when a monitor runs, <c>InstanceHealth</c> decides when warning signs amount to a failure, and <c>ResourceTraces</c>
/// keeps the evidence.
/// </remarks>
/// <param name="resource">The resource's definition.</param>
/// <param name="resourceNumber">Identifies the resource in timers.</param>
internal sealed class InstanceHealth(Resource resource, int resourceNumber)
{
    /// <summary>How often the heartbeat is checked within the resource's <c>HeartbeatLimit</c>.</summary>
    private const int ChecksPerHeartbeatLimit = 4;

    // The recent results of each monitor; index 0 is the default monitor.
    // - The bit mask has one bit per result, set if the result was bad. The newest result is in the lowest bit.
    // - Concern describes the trouble that the last result reported; null if it reported none.
    private (uint Bad, string? Concern)[] _monitors = new (uint, string?)[resource.Watch.Monitors.Count + 1];

    // The concern in the client's last health report; null if there was none.
    private string? _reportedConcern;

    // The generation that was passed to Begin when the current start-grace period began; zero outside such a period.
    // Here a generation is a growing number that identifies one call of Begin, so that outdated timers are ignored.
    private long _graceGeneration;

    // The heartbeat checks since the last heartbeat.
    private int _checksSinceHeartbeat;

    /// <summary>
    /// The instance number in the client's health reports (<see cref="HealthNoted.Instance"/>); null before the first.
    /// </summary>
    public ulong? InstanceNumber { get; set; }

    /// <summary>Whether the instance is in its <c>start-grace</c>, during which bad results do not count.</summary>
    public bool IsInGrace => _graceGeneration != 0;

    /// <summary>A failure that is to be handled once the agent's current call has ended.</summary>
    public FailureNoticed? PendingFailure { get; set; }

    /// <summary>Why the instance is degraded; null if it is healthy.</summary>
    public string? DegradedReason
    {
        get
        {
            if (IsSilentFor(resource.Watch.HeartbeatWarning)) return "its heartbeat is late";
            return _reportedConcern ?? Array.Find(_monitors, static each => each.Concern is not null).Concern;
        }
    }

    private TimeSpan CheckInterval => new(resource.Watch.HeartbeatLimit.Ticks / ChecksPerHeartbeatLimit);

    /// <summary>
    /// Restarts the tracking when the instance runs in a new role. The <c>start-grace</c> begins only if
    /// <paramref name="hasStarted"/> is true.
    /// </summary>
    public void Begin(long generation, bool hasStarted, Effects effects)
    {
        Invariant.That(generation > _graceGeneration);
        Array.Clear(_monitors);
        _checksSinceHeartbeat = 0;
        if (CheckInterval > TimeSpan.Zero) effects.After(CheckInterval, new NoReportDue(resourceNumber, generation));
        if (!hasStarted || resource.Watch.StartGrace == TimeSpan.Zero) return;
        _graceGeneration = generation;
        effects.After(resource.Watch.StartGrace, new StartGraceOver(resourceNumber, generation));
    }

    /// <summary>Applies changed watch options.</summary>
    public void Reconfigure(Resource next)
    {
        Invariant.That(next.Id == resource.Id);
        resource = next;
        _monitors = new (uint, string?)[next.Watch.Monitors.Count + 1];
        _checksSinceHeartbeat = 0;
        if (!next.Watch.TakesReports) _reportedConcern = null;
    }

    public void OnGraceOver(StartGraceOver timer)
    {
        Invariant.That(timer.Generation > 0);
        if (timer.Generation == _graceGeneration) _graceGeneration = 0;
    }

    /// <summary>Whether the node could not launch the agent for the last monitor.</summary>
    public bool IsUnmonitored { get; set; }

    /// <summary>
    /// Records a monitor's result. Returns true if the instance has failed: of the monitor's last <c>Window</c>
    /// results, at least <c>Failures</c> are bad.
    /// </summary>
    public bool RecordMonitorResult(int monitor, bool isBad, string? concern)
    {
        Invariant.That(!isBad || concern is not null);
        Invariant.That(resource.Watch.Window is > 0 and <= WatchOptions.MaxWindow);
        var countsAsBad = isBad && !IsInGrace;
        // Shift the new result in, and keep only the results within the window.
        var windowMask = uint.MaxValue >> (WatchOptions.MaxWindow - resource.Watch.Window);
        var newestBit = countsAsBad ? 1u : 0u;
        var badResults = ((_monitors[monitor].Bad << 1) | newestBit) & windowMask;
        _monitors[monitor] = (badResults, concern);
        return countsAsBad && BitOperations.PopCount(badResults) >= resource.Watch.Failures;
    }

    public void RecordHeartbeat(string? concern)
    {
        _checksSinceHeartbeat = 0;
        _reportedConcern = concern;
    }

    /// <summary>
    /// Records a heartbeat check. Returns true once, when the silence has become a failure. It counts checks rather
    /// than time, because a node that was paused has yet to read the heartbeats of that period.
    /// <paramref name="isMonitoringSuspended"/> is true while the resource is not monitored, and the count then starts
    /// again.
    /// </summary>
    public bool RecordHeartbeatCheck(NoReportDue timer, bool isMonitoringSuspended, Effects effects)
    {
        Invariant.That(resource.Watch.TakesReports);
        effects.After(CheckInterval, timer);
        // The failure was already reported by an earlier check.
        if (IsSilentFor(resource.Watch.HeartbeatTimeout)) return false;
        _checksSinceHeartbeat = isMonitoringSuspended || IsInGrace ? 0 : _checksSinceHeartbeat + 1;
        return IsSilentFor(resource.Watch.HeartbeatTimeout);
    }

    /// <summary>
    /// Whether no heartbeat has arrived for the given time; false if that time is zero, which means no limit. The first
    /// check is not counted, because it may have come right after a heartbeat.
    /// </summary>
    private bool IsSilentFor(TimeSpan duration) =>
        duration > TimeSpan.Zero && (_checksSinceHeartbeat - 1) * CheckInterval.Ticks >= duration.Ticks;
}
