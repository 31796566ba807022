using Ocf.Configuration;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Reads the attributes of a CIB (Pacemaker's XML configuration) into the planner's options, with Pacemaker's defaults.
/// <see cref="Written"/> parses Pacemaker's notation for Booleans and scores.
/// </summary>
internal static class MetaAttributes
{
    /// <summary>
    /// The resource options whose defaults a CIB may also give as cluster options, such as
    /// <c>default-resource-stickiness</c>.
    /// </summary>
    private static readonly string[] LegacyDefaultOptions =
        ["resource-stickiness", "is-managed", "migration-threshold", "failure-timeout"];

    /// <summary>Reads the settings of a resource. The number of nodes is the default of <c>clone-max</c>.</summary>
    /// <param name="meta">The meta attributes, including inherited ones.</param>
    public static ResourceSettings ReadResourceSettings(Values meta, bool isClone, int nodeCount) => new()
    {
        TargetRole = meta["target-role"]?.ToLowerInvariant() switch
        {
            null => null,
            "stopped" => Role.Stopped,
            "unpromoted" or "slave" => Role.Unpromoted,
            _ => Role.Started,
        },
        IsManaged = ReadIsManaged(meta) && !meta.GetBoolean("maintenance"),
        AllowsMigration = ReadOptionalFlag(meta, "allow-migrate"),
        Priority = meta.GetScore("priority"),
        IsCritical = ReadOptionalFlag(meta, "critical"),
        Stickiness = meta["resource-stickiness"] is { } score ? Written.Score(score) : null,
        IsOrdered = ReadOptionalFlag(meta, "ordered"),
        CloneSettings = isClone ? ReadCloneSettings(meta, nodeCount) : null,
    };

    public static ClusterOptions ReadClusterOptions(Values values) => new()
    {
        FencingEnabled = values.GetBoolean("stonith-enabled", defaultValue: true),
        HasWatchdog = values.GetBoolean("have-watchdog"),
        HasWatchdogFencing = values.GetMilliseconds("stonith-watchdog-timeout") > 0,
        FencingAction = values["stonith-action"] is "off" or "poweroff" ? "off" : "reboot",
        ConcurrentFencing = values.GetBoolean("concurrent-fencing"),
        StartupFencing = values.GetBoolean("startup-fencing", defaultValue: true),
        StartupProbes = values.GetBoolean("enable-startup-probes", defaultValue: true),
        Symmetric = values.GetBoolean("symmetric-cluster", defaultValue: true),
        Maintenance = values.GetBoolean("maintenance-mode"),
        StopAll = values.GetBoolean("stop-all-resources"),
        ShutdownLock = values.GetBoolean("shutdown-lock"),
        ShutdownLockLimit = values.GetMilliseconds("shutdown-lock-limit") / 1000, // In seconds.
        StopOrphans = values.GetBoolean("stop-orphan-resources", defaultValue: true),
        StopOrphanActions = values.GetBoolean("stop-orphan-actions", defaultValue: true),
        PlacementStrategy = values["placement-strategy"] switch
        {
            "utilization" => PlacementStrategy.Utilization,
            "balanced" => PlacementStrategy.Balanced,
            "minimal" => PlacementStrategy.Minimal,
            _ => PlacementStrategy.Default,
        },
        HealthStrategy = ParseHealthStrategy(values["node-health-strategy"]),
        HealthScores = HealthScores.Read((name, otherwise) => values.GetScore(name, otherwise)),
        ClusterName = values["cluster-name"],
        QuorumPolicy = values["no-quorum-policy"] switch
        {
            "ignore" => QuorumPolicy.Ignore,
            "freeze" => QuorumPolicy.Freeze,
            "demote" => QuorumPolicy.Demote,
            "suicide" when values.GetBoolean("stonith-enabled", defaultValue: true) => QuorumPolicy.Suicide,
            _ => QuorumPolicy.Stop,
        },
        ResourceDefaults =
        [
            .. from name in LegacyDefaultOptions
               let value = values["default-" + name] ?? values[name + "-default"]
               where value is not null
               select KeyValuePair.Create(name, value),
        ],
    };

    /// <summary>Parses utilization attributes, whose values are read like scores.</summary>
    public static KeyValuePair<string, int>[] ReadUtilization(Values amounts) =>
        [.. amounts.All.Select(each => KeyValuePair.Create(each.Key, Written.Score(each.Value)))];

    /// <summary>Reads <c>is-managed</c>, which is true if it is absent or asks for the default.</summary>
    private static bool ReadIsManaged(Values meta) =>
        (ReadOptionalFlag(meta, "is-managed") ?? true) || meta["is-managed"] is "default" or "#default";

    /// <summary>Parses <c>node-health-strategy</c>. An unknown word counts as the custom strategy.</summary>
    private static NodeHealthStrategy ParseHealthStrategy(string? word)
    {
        if (word is null) return NodeHealthStrategy.None;
        return NodeHealthStrategies.All
            .Where(each => each.Word == word)
            .Select(each => each.Strategy)
            .FirstOrDefault(NodeHealthStrategy.Custom);
    }

    /// <summary>Reads the settings of a clone. The <c>master-…</c> names are the older spellings.</summary>
    private static CloneSettings ReadCloneSettings(Values meta, int nodeCount) => new(
        Math.Max(0, meta.GetInt32("clone-max", Math.Max(1, nodeCount))), meta.GetBoolean("promotable"),
        meta.GetInt32("promoted-max", meta.GetInt32("master-max", defaultValue: 1)))
    {
        IsUnique = meta.GetBoolean("globally-unique"),
        HasNamedInstances = meta.GetBoolean(CloneSettings.NamedInstancesAttribute),
        IsInterleaved = meta.GetBoolean("interleave"),
        Notifies = meta.GetBoolean("notify"),
        NodeMax =
            meta.GetBoolean("globally-unique") ? Math.Max(1, meta.GetInt32("clone-node-max", defaultValue: 1)) : 1,
        Min = Math.Max(0, meta.GetInt32("clone-min", defaultValue: 0)),
        PromotedNodeMax = meta.GetInt32("promoted-node-max", meta.GetInt32("master-node-max", defaultValue: 1)),
    };

    private static bool? ReadOptionalFlag(Values values, string name) =>
        values[name] is { } text ? Written.IsTrue(text) : null;
}
