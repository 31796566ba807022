using Ocf.Configuration;

namespace Ocf.Resources.Scheduling;

/// <summary>What a partition without quorum does with its resources (Pacemaker's <c>no-quorum-policy</c>).</summary>
internal enum QuorumPolicy
{
    Stop,
    Freeze,
    Demote,
    Ignore,
    Suicide,
}

/// <summary>
/// The cluster-wide options that the planner reads. They correspond to Pacemaker's cluster properties, and a Pacemaker
/// configuration may set any of them. An Ocf cluster sets only some. For example, it leaves fencing off here, because
/// Ocf's resource manager handles fencing outside the planner.
/// </summary>
internal sealed record ClusterOptions
{
    public bool FencingEnabled { get; init; }

    /// <summary>Whether every node has a watchdog.</summary>
    public bool HasWatchdog { get; init; }

    /// <summary>Whether nodes that lose contact fence themselves.</summary>
    public bool HasWatchdogFencing { get; init; }

    public string FencingAction { get; init; } = "reboot";

    public bool ConcurrentFencing { get; init; }

    /// <summary>Whether nodes that have not been seen since the cluster started are fenced.</summary>
    public bool StartupFencing { get; init; } = true;

    public bool StartupProbes { get; init; } = true;

    /// <summary>Whether resources may run on any node by default. If false, the cluster is opt-in.</summary>
    public bool Symmetric { get; init; } = true;

    public bool Maintenance { get; init; }

    public bool StopAll { get; init; }

    /// <summary>Whether the resources of a cleanly shut down node wait for its return, instead of moving.</summary>
    public bool ShutdownLock { get; init; }

    /// <summary>How long a shutdown lock lasts, in seconds; zero for no limit.</summary>
    public long ShutdownLockLimit { get; init; }

    /// <summary>Whether resources that run, but are no longer configured, are stopped.</summary>
    public bool StopOrphans { get; init; } = true;

    /// <summary>Whether recurring actions that are no longer configured are cancelled.</summary>
    public bool StopOrphanActions { get; init; } = true;

    public PlacementStrategy PlacementStrategy { get; init; }

    /// <summary>Whether placement considers the capacity that resources use.</summary>
    public bool CountsCapacity => PlacementStrategy != PlacementStrategy.Default;

    public NodeHealthStrategy HealthStrategy { get; init; }

    public HealthScores HealthScores { get; init; } = HealthScores.Default;

    public string? ClusterName { get; init; }

    public QuorumPolicy QuorumPolicy { get; init; }

    /// <summary>Default meta attributes of resources, which older CIBs list among the cluster properties.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> ResourceDefaults { get; init; } = [];
}
