using Ocf.Configuration;

namespace Ocf.Pacemaker;

/// <summary>
/// Translates the cluster properties of a CIB. It knows their names in Pacemaker 1.1 to 3; '|' separates the aliases.
/// </summary>
internal static class PropertyImport
{
    private const string Policy = "no-quorum-policy";
    private const int MaxLimit = 1000;

    public static ClusterProperties Of(Attributes options, Attributes defaults)
    {
        var defaultValue = ClusterProperties.Default;
        var health = options.Consume("node-health-strategy", Health) ?? defaultValue.NodeHealthStrategy;
        return new ClusterProperties(
            options.Flag("fencing-enabled|stonith-enabled", defaultValue.FencingEnabled),
            options.Consume(Policy, text => CibValue.Choice<NoQuorumPolicy>(text == "suicide" ? "fence" : text))
                ?? defaultValue.NoQuorumPolicy,
            options.Consume("fencing-timeout|stonith-timeout", CibValue.Timeout) ?? defaultValue.FencingTimeout,
            options.Flag("startup-fencing", defaultValue.StartupFencing),
            options.Consume("dc-deadtime", CibValue.Timeout) ?? defaultValue.DcDeadtime,
            defaults.Consume("resource-stickiness", CibValue.Score)
                ?? options.Score("default-resource-stickiness", otherwise: 0))
        {
            PlacementStrategy = options.Consume("placement-strategy", CibValue.Choice<PlacementStrategy>) ?? default,
            NodeHealthStrategy = health,
            HealthScores = HealthScores.Read(
                (name, otherwise) => health.Counts(name) ? options.Score(name, otherwise) : otherwise),
            StartFailureIsFatal = options.Flag("start-failure-is-fatal", defaultValue.StartFailureIsFatal),
            MaintenanceMode = options.Flag("maintenance-mode", defaultValue.MaintenanceMode),
            StopAllResources = options.Flag("stop-all-resources", otherwise: false),
            SymmetricCluster = options.Flag("symmetric-cluster", otherwise: true),
            ShutdownLock = options.Flag("shutdown-lock", otherwise: false),
            ShutdownLockLimit = options.Time("shutdown-lock-limit"),
            PriorityFencingDelay = options.Time("priority-fencing-delay"),
            BatchLimit = Limit("batch-limit"),
            NodeActionLimit = Limit("node-action-limit") is > 0 and var most ? most : defaultValue.NodeActionLimit,
            MigrationLimit = Limit("migration-limit"),
        };

        // Pacemaker writes -1 for no limit, which becomes zero here.
        int Limit(string name) =>
            Math.Max(0, options.Number(name, otherwise: 0, least: -1, MaxLimit, ImportImpact.Operation));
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
        options.Remark(Policy, ImportImpact.Quorum, $"became 'stop': {obstacle}");
        return cluster with { Properties = properties with { NoQuorumPolicy = NoQuorumPolicy.Stop } };
    }

    private static NodeHealthStrategy? Health(string text) =>
        CibValue.Choice<NodeHealthStrategy>(text.Replace("-", "", StringComparison.Ordinal));
}
