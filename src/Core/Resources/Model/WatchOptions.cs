namespace Ocf.Resources;

/// <summary>In which state of a resource a monitor runs, named as in Pacemaker.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum MonitorRole
{
    /// <summary>Where the resource runs, in any role.</summary>
    Started,
    Promoted,
    Unpromoted,

    /// <summary>Where the resource must not run.</summary>
    Stopped,
}

/// <summary>A recurring health check by the agent of a resource.</summary>
/// <param name="Depth">How thorough the check is (<c>OCF_CHECK_LEVEL</c>): 0, or for some agents 10 or 20.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct RecurringMonitor(
    TimeSpan Interval, TimeSpan Timeout, int Depth = 0, MonitorRole Role = MonitorRole.Started);

/// <summary>How the health of a resource is watched, beyond its one plain monitor (paper 4.4.2).</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record WatchOptions
{
    public const int MaxMonitors = 8;
    public const int MaxWindow = 32;

    public static WatchOptions None { get; } = new();

    /// <summary>The monitors in addition to the one that <see cref="Resource.Monitor"/> configures.</summary>
    public IReadOnlyList<RecurringMonitor> Monitors { get; init; } = [];

    /// <summary>How many of the last <see cref="Window"/> results of a monitor must be bad for a failure.</summary>
    public int Failures { get; init; } = 1;

    /// <summary>The number of recent monitor results among which <see cref="Failures"/> are counted.</summary>
    public int Window { get; init; } = 1;

    /// <summary>For this long after a start, failed monitors and missing heartbeats do not count.</summary>
    public TimeSpan StartGrace { get; init; }

    /// <summary>A monitor runs up to this much earlier than its interval specifies.</summary>
    public TimeSpan Jitter { get; init; }

    /// <summary>Whether clients on the node may report the health of the resource.</summary>
    public bool TakesReports { get; init; }

    /// <summary>After this time without a report the resource is degraded; zero for never.</summary>
    public TimeSpan HeartbeatWarning { get; init; }

    /// <summary>After this time without a report the resource has failed; zero for never.</summary>
    public TimeSpan HeartbeatTimeout { get; init; }

    /// <summary>Names the process whose end is a failure of the resource; empty for none.</summary>
    public string PidFile { get; init; } = "";

    /// <summary>The control group whose last process must not end, as the kernel names it; empty for none.</summary>
    public string Cgroup { get; init; } = "";

    /// <summary>The TCP port at which a program must go on listening; zero for none.</summary>
    public int Port { get; init; }

    /// <summary>The file that must not vanish; empty for none.</summary>
    public string File { get; init; } = "";

    /// <summary>Whether the operating system reveals the end of the resource, without a call to its agent.</summary>
    public bool IsPassive => PidFile != "" || Cgroup != "" || Port != 0 || File != "";

    /// <summary>The longest silence that has no consequence; zero if no heartbeat is expected.</summary>
    public TimeSpan HeartbeatLimit => HeartbeatWarning > TimeSpan.Zero ? HeartbeatWarning : HeartbeatTimeout;

    internal bool HasMonitorFor(MonitorRole role) => Monitors.Any(each => each.Role == role);

    /// <summary>Compares by value. Record equality alone would compare <see cref="Monitors"/> by reference.</summary>
    internal bool IsSameAs(WatchOptions other) =>
        Monitors.SequenceEqual(other.Monitors) && this == other with { Monitors = Monitors };
}
