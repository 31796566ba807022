namespace Ocf.Resources.Scheduling;

internal enum QuorumPolicy
{
    Stop,
    Freeze,
    Demote,
    Ignore,
    Suicide,
}

/// <summary>The options of the whole cluster, under Pacemaker's names and with its defaults.</summary>
internal sealed class ClusterOptions(Values values, bool plansFencing)
{
    private static readonly (string Name, string Old, string Older)[] OldNames =
    [
        .. from name in (string[])["resource-stickiness", "is-managed", "migration-threshold", "failure-timeout"]
           select (name, "default-" + name, name + "-default"),
    ];

    public bool FencingEnabled { get; } = plansFencing && values.Flag("stonith-enabled", true);

    /// <summary>Every node has a watchdog.</summary>
    public bool HasWatchdog { get; } = values.Flag("have-watchdog");

    /// <summary>Nodes without contact end themselves.</summary>
    public bool HasWatchdogFencing { get; } = values.Milliseconds("stonith-watchdog-timeout") > 0;

    public string FencingAction { get; } = values["stonith-action"] is "off" or "poweroff" ? "off" : "reboot";

    public bool ConcurrentFencing { get; } = values.Flag("concurrent-fencing");

    public bool StartupFencing { get; } = values.Flag("startup-fencing", true);

    public bool StartupProbes { get; } = values.Flag("enable-startup-probes", true);

    public bool Symmetric { get; } = values.Flag("symmetric-cluster", true);

    public bool Maintenance { get; } = values.Flag("maintenance-mode");

    public bool StopAll { get; } = values.Flag("stop-all-resources");

    public bool ShutdownLock { get; } = values.Flag("shutdown-lock");

    /// <summary>In seconds; zero for no limit.</summary>
    public long ShutdownLockLimit { get; } = values.Milliseconds("shutdown-lock-limit") / 1000;

    public bool StopOrphans { get; } = values.Flag("stop-orphan-resources", true);

    public bool StopOrphanActions { get; } = values.Flag("stop-orphan-actions", true);

    public string PlacementStrategy { get; } = values["placement-strategy"] ?? "default";

    /// <summary>Do the resources' needs count at all?</summary>
    public bool CountsCapacity => PlacementStrategy is "utilization" or "balanced" or "minimal";

    public string HealthStrategy { get; } = values["node-health-strategy"] ?? "none";

    public int HealthBase { get; } = values.Score("node-health-base");

    public string? ClusterName { get; } = values["cluster-name"];

    public QuorumPolicy QuorumPolicy { get; } = values["no-quorum-policy"] switch
    {
        "ignore" => QuorumPolicy.Ignore,
        "freeze" => QuorumPolicy.Freeze,
        "demote" => QuorumPolicy.Demote,
        "suicide" when values.Flag("stonith-enabled", true) => QuorumPolicy.Suicide,
        _ => QuorumPolicy.Stop,
    };

    /// <summary>The score of a node's health: what red, yellow and green stand for.</summary>
    public int HealthScore(string value) => value switch
    {
        "red" => values.Score("node-health-red", Score.MinusInfinity),
        "yellow" => values.Score("node-health-yellow"),
        "green" => values.Score("node-health-green"),
        _ => Written.Score(value),
    };

    /// <summary>Defaults of resources that older clusters set here.</summary>
    public Values ResourceDefaults { get; } = DefaultsIn(values);

    private static Values DefaultsIn(Values values)
    {
        var defaults = new Values();
        foreach (var (name, old, older) in OldNames)
            if ((values[old] ?? values[older]) is { } value)
                defaults = defaults.And([new(name, value)]);
        return defaults;
    }
}
