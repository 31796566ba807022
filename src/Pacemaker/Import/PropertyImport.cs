using Ocf.Configuration;

namespace Ocf.Pacemaker;

/// <summary>
/// Translates the cluster properties of a CIB. It knows their names in Pacemaker 1.1 to 3; '|' separates the aliases.
/// </summary>
internal static class PropertyImport
{
    private const string NoQuorumPolicyName = "no-quorum-policy";

    /// <summary>The highest value of batch-limit, node-action-limit and migration-limit that is imported.</summary>
    private const int MaxLimit = 1000;

    /// <summary>
    /// Reads the properties, and marks them as translated. A missing or invalid one gets its default.
    /// </summary>
    public static ClusterProperties Translate(Attributes options, Attributes resourceDefaults)
    {
        var ocfDefaults = ClusterProperties.Default;
        var healthStrategy =
            options.Consume("node-health-strategy", ParseHealthStrategy) ?? ocfDefaults.NodeHealthStrategy;
        var isFencingEnabled = options.ConsumeBoolean("fencing-enabled|stonith-enabled", ocfDefaults.FencingEnabled);
        var noQuorumPolicy = options.Consume(NoQuorumPolicyName, ParseNoQuorumPolicy) ?? ocfDefaults.NoQuorumPolicy;
        var fencingTimeout =
            options.Consume("fencing-timeout|stonith-timeout", CibValue.ParseTimeout) ?? ocfDefaults.FencingTimeout;
        var startupFencing = options.ConsumeBoolean("startup-fencing", ocfDefaults.StartupFencing);
        var dcDeadtime = options.Consume("dc-deadtime", CibValue.ParseTimeout) ?? ocfDefaults.DcDeadtime;
        var stickiness = resourceDefaults.Consume("resource-stickiness", CibValue.ParseScore)
            ?? options.ConsumeScore("default-resource-stickiness", defaultValue: 0);
        return new ClusterProperties(
            isFencingEnabled, noQuorumPolicy, fencingTimeout, startupFencing, dcDeadtime, stickiness)
        {
            PlacementStrategy = options.Consume("placement-strategy", CibValue.ParseEnum<PlacementStrategy>) ?? default,
            NodeHealthStrategy = healthStrategy,
            // A health score that the strategy does not use stays unread, so that it is reported as left out.
            HealthScores = HealthScores.Read(
                (name, fallback) => healthStrategy.Counts(name) ? options.ConsumeScore(name, fallback) : fallback),
            StartFailureIsFatal = options.ConsumeBoolean("start-failure-is-fatal", ocfDefaults.StartFailureIsFatal),
            MaintenanceMode = options.ConsumeBoolean("maintenance-mode", ocfDefaults.MaintenanceMode),
            StopAllResources = options.ConsumeBoolean("stop-all-resources", defaultValue: false),
            SymmetricCluster = options.ConsumeBoolean("symmetric-cluster", defaultValue: true),
            ShutdownLock = options.ConsumeBoolean("shutdown-lock", defaultValue: false),
            ShutdownLockLimit = options.ConsumeDuration("shutdown-lock-limit"),
            PriorityFencingDelay = options.ConsumeDuration("priority-fencing-delay"),
            BatchLimit = ConsumeLimit("batch-limit"),
            // Zero means that no limit is configured, so Ocf's default applies.
            NodeActionLimit = ConsumeLimit("node-action-limit") is > 0 and var actionLimit
                ? actionLimit
                : ocfDefaults.NodeActionLimit,
            MigrationLimit = ConsumeLimit("migration-limit"),
        };

        // Pacemaker writes -1 for no limit, which becomes zero here.
        int ConsumeLimit(string name) =>
            Math.Max(
                0, options.ConsumeClampedInteger(name, defaultValue: 0, min: -1, MaxLimit, ImportImpact.Operation));
    }

    /// <summary>Replaces a <c>no-quorum-policy</c> that the rest of the cluster rules out.</summary>
    public static ClusterConfiguration WithValidPolicy(ClusterConfiguration cluster, Attributes options)
    {
        var properties = cluster.Properties;
        var hasLocks = properties.ShutdownLock
            || cluster.Groups.Any(group => group.MultipleActive == Resources.MultipleActivePolicy.StopOnly);
        var obstacle = properties.NoQuorumPolicy switch
        {
            NoQuorumPolicy.Fence when !properties.FencingEnabled => "fencing is off",
            NoQuorumPolicy.Ignore when !cluster.RemoteNodes.IsEmpty => "remote nodes need quorum",
            NoQuorumPolicy.Ignore when hasLocks => "shutdown-lock and multiple-active=stop_only need quorum",
            _ => null,
        };
        if (obstacle is null) return cluster;
        options.AddRemark(NoQuorumPolicyName, ImportImpact.Quorum, $"became 'stop': {obstacle}");
        return cluster with { Properties = properties with { NoQuorumPolicy = NoQuorumPolicy.Stop } };
    }

    /// <summary>Parses a policy. "suicide" is the older name of "fence".</summary>
    private static NoQuorumPolicy? ParseNoQuorumPolicy(string text) =>
        CibValue.ParseEnum<NoQuorumPolicy>(text == "suicide" ? "fence" : text);

    /// <summary>Parses a name such as <c>migrate-on-red</c>, whose enum member has no hyphens.</summary>
    private static NodeHealthStrategy? ParseHealthStrategy(string text) =>
        CibValue.ParseEnum<NodeHealthStrategy>(text.Replace("-", "", StringComparison.Ordinal));
}
