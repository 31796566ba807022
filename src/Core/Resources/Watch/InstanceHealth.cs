using System.Numerics;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Tracks the warning signs of one running instance of a resource (paper 4.4.2): bad monitor results, health reports
/// from its client, and missing heartbeats. It decides when they amount to a failure. The next instance starts with a
/// clean record.
/// </summary>
/// <remarks>
/// This folder holds the parts with which <c>ResourceWatch</c> monitors resources. <c>MonitorSchedule</c> decides when
/// a monitor runs, <c>InstanceHealth</c> decides when warning signs amount to a failure, and <c>ResourceTraces</c>
/// keeps the evidence.
/// </remarks>
/// <param name="resource">The resource's definition.</param>
/// <param name="number">Identifies the resource in timers.</param>
internal sealed class InstanceHealth(Resource resource, int number)
{
    private const int ChecksInLimit = 4;

    // For each monitor (index 0 is the default monitor): one bit per recent result, set if it was bad, and the reason
    // for which it last reported trouble.
    private (uint Bad, string? Concern)[] _monitors = new (uint, string?)[resource.Watch.Monitors.Count + 1];

    // The concern in the client's last health report; null if there was none.
    private string? _reported;

    // The generation in which the current start-grace period began; zero outside such a period.
    private long _grace;

    // The heartbeat checks since the last heartbeat.
    private int _silentChecks;

    /// <summary>See <see cref="HealthNoted.Instance"/>; null before the first report.</summary>
    public ulong? Number { get; set; }

    /// <summary>Whether the instance is in its <c>start-grace</c>, during which bad results do not count.</summary>
    public bool IsInGrace => _grace != 0;

    /// <summary>A failure that is to be handled once the agent's current call has ended.</summary>
    public FailureNoticed? Failure { get; set; }

    /// <summary>Why the instance is degraded; null if it is healthy.</summary>
    public string? Concern => IsSilentFor(resource.Watch.HeartbeatWarning)
        ? "its heartbeat is late"
        : _reported ?? Array.Find(_monitors, static each => each.Concern is not null).Concern;

    private TimeSpan CheckInterval => new(resource.Watch.HeartbeatLimit.Ticks / ChecksInLimit);

    /// <summary>Restarts the tracking when the instance runs in a new role.</summary>
    public void Begin(long generation, bool hasStarted, Effects effects)
    {
        Invariant.That(generation > _grace);
        Array.Clear(_monitors);
        _silentChecks = 0;
        if (CheckInterval > TimeSpan.Zero) effects.After(CheckInterval, new NoReportDue(number, generation));
        if (!hasStarted || resource.Watch.StartGrace == TimeSpan.Zero) return;
        _grace = generation;
        effects.After(resource.Watch.StartGrace, new StartGraceOver(number, generation));
    }

    /// <summary>Applies changed watch options.</summary>
    public void Reconfigure(Resource next)
    {
        Invariant.That(next.Id == resource.Id);
        resource = next;
        _monitors = new (uint, string?)[next.Watch.Monitors.Count + 1];
        _silentChecks = 0;
        if (!next.Watch.TakesReports) _reported = null;
    }

    public void OnGraceOver(StartGraceOver over)
    {
        Invariant.That(over.Generation > 0);
        if (over.Generation == _grace) _grace = 0;
    }

    /// <summary>Whether the node could not launch the agent for the last monitor.</summary>
    public bool IsUnmonitored { get; set; }

    /// <summary>
    /// Records a monitor's result. Returns true if enough results in the window are bad to count as a failure.
    /// </summary>
    public bool NoteResult(int monitor, bool isBad, string? concern)
    {
        Invariant.That(!isBad || concern is not null);
        Invariant.That(resource.Watch.Window is > 0 and <= WatchOptions.MaxWindow);
        var counts = isBad && !IsInGrace;
        var window = uint.MaxValue >> (WatchOptions.MaxWindow - resource.Watch.Window);
        var bad = (_monitors[monitor].Bad << 1 | (counts ? 1u : 0)) & window;
        _monitors[monitor] = (bad, concern);
        return counts && BitOperations.PopCount(bad) >= resource.Watch.Failures;
    }

    public void NoteHeartbeat(string? concern)
    {
        _silentChecks = 0;
        _reported = concern;
    }

    /// <summary>
    /// Records a heartbeat check. Returns true once, when the silence has become a failure. It counts checks rather
    /// than time, because a node that was paused has yet to read the heartbeats of that period.
    /// </summary>
    public bool NoteSilence(NoReportDue due, bool isExcused, Effects effects)
    {
        Invariant.That(resource.Watch.TakesReports);
        effects.After(CheckInterval, due);
        if (IsSilentFor(resource.Watch.HeartbeatTimeout)) return false;
        _silentChecks = isExcused || IsInGrace ? 0 : _silentChecks + 1;
        return IsSilentFor(resource.Watch.HeartbeatTimeout);
    }

    // One check is not counted, because the first may have come right after a heartbeat.
    private bool IsSilentFor(TimeSpan span) =>
        span > TimeSpan.Zero && (_silentChecks - 1) * CheckInterval.Ticks >= span.Ticks;
}
