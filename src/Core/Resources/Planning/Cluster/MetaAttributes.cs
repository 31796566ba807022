using Ocf.Configuration;

namespace Ocf.Resources.Scheduling;

/// <summary>Reads the attributes of a CIB into the planner's options, with Pacemaker's defaults.</summary>
internal static class MetaAttributes
{
    /// <summary>
    /// The resource options whose defaults a CIB may also give as cluster options, such as
    /// <c>default-resource-stickiness</c>.
    /// </summary>
    private static readonly string[] PreviousDefaults =
        ["resource-stickiness", "is-managed", "migration-threshold", "failure-timeout"];

    /// <summary>Reads the settings of a resource. The number of nodes is the default of <c>clone-max</c>.</summary>
    /// <param name="meta">The meta attributes, including inherited ones.</param>
    public static ResourceSettings OfResource(Values meta, bool isClone, int nodes) => new()
    {
        TargetRole = meta["target-role"]?.ToLowerInvariant() switch
        {
            null => null,
            "stopped" => Role.Stopped,
            "unpromoted" or "slave" => Role.Unpromoted,
            _ => Role.Started,
        },
        IsManaged = (Flag(meta, "is-managed") != false || meta["is-managed"] is "default" or "#default")
            && !meta.Flag("maintenance"),
        AllowsMigration = Flag(meta, "allow-migrate"),
        Priority = meta.Score("priority"),
        IsCritical = Flag(meta, "critical"),
        Stickiness = meta["resource-stickiness"] is { } score ? Written.Score(score) : null,
        IsOrdered = Flag(meta, "ordered"),
        AsClone = isClone ? OfClone(meta, nodes) : null,
    };

    public static ClusterOptions OfCluster(Values values) => new()
    {
        FencingEnabled = values.Flag("stonith-enabled", otherwise: true),
        HasWatchdog = values.Flag("have-watchdog"),
        HasWatchdogFencing = values.Milliseconds("stonith-watchdog-timeout") > 0,
        FencingAction = values["stonith-action"] is "off" or "poweroff" ? "off" : "reboot",
        ConcurrentFencing = values.Flag("concurrent-fencing"),
        StartupFencing = values.Flag("startup-fencing", otherwise: true),
        StartupProbes = values.Flag("enable-startup-probes", otherwise: true),
        Symmetric = values.Flag("symmetric-cluster", otherwise: true),
        Maintenance = values.Flag("maintenance-mode"),
        StopAll = values.Flag("stop-all-resources"),
        ShutdownLock = values.Flag("shutdown-lock"),
        ShutdownLockLimit = values.Milliseconds("shutdown-lock-limit") / 1000,
        StopOrphans = values.Flag("stop-orphan-resources", otherwise: true),
        StopOrphanActions = values.Flag("stop-orphan-actions", otherwise: true),
        PlacementStrategy = values["placement-strategy"] switch
        {
            "utilization" => PlacementStrategy.Utilization,
            "balanced" => PlacementStrategy.Balanced,
            "minimal" => PlacementStrategy.Minimal,
            _ => PlacementStrategy.Default,
        },
        HealthStrategy = values["node-health-strategy"] is { } word
            ? NodeHealthStrategies.All.Where(each => each.Word == word).Select(each => each.Strategy)
                .FirstOrDefault(NodeHealthStrategy.Custom)
            : NodeHealthStrategy.None,
        HealthScores = HealthScores.Read((name, otherwise) => values.Score(name, otherwise)),
        ClusterName = values["cluster-name"],
        QuorumPolicy = values["no-quorum-policy"] switch
        {
            "ignore" => QuorumPolicy.Ignore,
            "freeze" => QuorumPolicy.Freeze,
            "demote" => QuorumPolicy.Demote,
            "suicide" when values.Flag("stonith-enabled", otherwise: true) => QuorumPolicy.Suicide,
            _ => QuorumPolicy.Stop,
        },
        ResourceDefaults =
        [
            .. from name in PreviousDefaults
               let value = values["default-" + name] ?? values[name + "-default"]
               where value is not null
               select KeyValuePair.Create(name, value),
        ],
    };

    /// <summary>Parses utilization attributes, whose values are read like scores.</summary>
    public static KeyValuePair<string, int>[] Amounts(Values amounts) =>
        [.. amounts.All.Select(each => KeyValuePair.Create(each.Key, Written.Score(each.Value)))];

    private static CloneSettings OfClone(Values meta, int nodes) => new(
        Math.Max(0, meta.Number("clone-max", Math.Max(1, nodes))), meta.Flag("promotable"),
        meta.Number("promoted-max", meta.Number("master-max", otherwise: 1)))
    {
        IsUnique = meta.Flag("globally-unique"),
        HasNamedInstances = meta.Flag(CloneSettings.NamedInstances),
        IsInterleaved = meta.Flag("interleave"),
        Notifies = meta.Flag("notify"),
        NodeMax = meta.Flag("globally-unique") ? Math.Max(1, meta.Number("clone-node-max", otherwise: 1)) : 1,
        Min = Math.Max(0, meta.Number("clone-min", otherwise: 0)),
        PromotedNodeMax = meta.Number("promoted-node-max", meta.Number("master-node-max", otherwise: 1)),
    };

    private static bool? Flag(Values values, string name) => values[name] is { } text ? Written.IsTrue(text) : null;
}
