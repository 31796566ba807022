using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>Reads the <c>plugins</c>, <c>timing</c> and <c>properties</c> sections of a cluster file.</summary>
internal sealed class OptionsReader(ValueReader values)
{
    /// <summary>
    /// The minimum token. Heartbeats are sent every fifth of a token, and with a smaller token that interval would be
    /// no longer than ordinary scheduling delays.
    /// </summary>
    private static readonly TimeSpan MinToken = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Reads <c>plugins</c>, and sets <paramref name="isValid"/> if the section has no errors. After an error no
    /// plug-in may be loaded, because the folder or the licences may not be the intended ones.
    /// </summary>
    public PluginOptions? ReadPlugins(YamlNode? node, out bool isValid)
    {
        var errorsBefore = values.Diagnostics.ErrorCount;
        var result = ReadPlugins(node);
        isValid = values.Diagnostics.ErrorCount == errorsBefore;
        return result;
    }

    private PluginOptions? ReadPlugins(YamlNode? node)
    {
        if (values.Mapping(node, "'plugins'") is not { } plugins) return null;
        var folder = values.Scalar(plugins.Require("folder"), "'folder'");
        var licenses = values.List(plugins.Get("licenses"), "'licenses'")
            .Select(each => values.Scalar(each, "a licence")?.Value ?? "")
            .ToList();
        plugins.Finish(); // Reports any unknown keys.
        if (folder is null) return null;
        if (!folder.Value.StartsWith('/') || folder.Value.Split('/').Any(part => part is "." or ".."))
            values.Diagnostics.Error(
                folder.Place, Codes.BadName, $"'folder' must be an absolute path without '..', not '{folder.Value}'");
        return new PluginOptions(folder.Value, licenses);
    }

    /// <summary>
    /// Reads <c>timing</c>. As in corosync.conf(5), <c>consensus</c> defaults to 1.2 times <c>token</c>, and may not be
    /// less.
    /// </summary>
    public TimingOptions ReadTiming(YamlNode? node)
    {
        var defaults = TimingOptions.Default;
        if (values.Mapping(node, "'timing'") is not { } timing) return defaults;
        var tokenNode = timing.Get("token");
        var token = values.Time(tokenNode, "'token'", defaults.Token);
        var consensusNode = timing.Get("consensus");
        var minConsensus = token * 12 / 10;
        var consensus = values.Time(consensusNode, "'consensus'", minConsensus);
        var joinNode = timing.Get("join");
        var join = values.Time(joinNode, "'join'", defaults.Join);
        if (token < MinToken && tokenNode is not null)
            values.Diagnostics.Error(
                tokenNode.Place, Codes.OutOfBounds, $"'token' must be at least {TimeText.Write(MinToken)}");
        if (consensus < minConsensus && consensusNode is not null)
            values.Diagnostics.Error(
                consensusNode.Place,
                Codes.OutOfBounds,
                $"'consensus' must be at least 1.2 times 'token', that is {TimeText.Write(minConsensus)}");
        if (join >= consensus && joinNode is not null)
            values.Diagnostics.Error(joinNode.Place, Codes.OutOfBounds, "'join' must be shorter than 'consensus'");
        bool? fastDetection = timing.Get("fast-detection") is { } fast
            ? values.Flag(fast, "'fast-detection'", otherwise: false)
            : null;
        timing.MarkUnsupported(
            "token-retransmits-before-loss-const", "merge", "hold", "knet-ping-interval", "max-messages");
        timing.Finish();
        return new TimingOptions(token, consensus, join) { FastDetection = fastDetection };
    }

    public ClusterProperties ReadProperties(YamlNode? node)
    {
        var defaults = ClusterProperties.Default;
        if (values.Mapping(node, "'properties'") is not { } properties) return defaults;
        var isFencingEnabled = ReadFencingEnabled(properties.Get("fencing-enabled"));
        var health = ReadHealthStrategy(properties.Get("node-health-strategy"));
        var result = new ClusterProperties(
            isFencingEnabled,
            ReadNoQuorumPolicy(properties.Get("no-quorum-policy"), isFencingEnabled),
            values.Time(properties.Get("fencing-timeout"), "'fencing-timeout'", defaults.FencingTimeout),
            values.Flag(properties.Get("startup-fencing"), "'startup-fencing'", defaults.StartupFencing),
            values.Time(properties.Get("dc-deadtime"), "'dc-deadtime'", defaults.DcDeadtime),
            ScoreText.Read(
                values, properties.Get("resource-stickiness"), "'resource-stickiness'", defaults.Stickiness))
        {
            PlacementStrategy = ReadPlacementStrategy(properties.Get("placement-strategy")),
            NodeHealthStrategy = health,
            HealthScores = ReadHealthScores(properties, health),
            StartFailureIsFatal = values.Flag(
                properties.Get("start-failure-is-fatal"), "'start-failure-is-fatal'", defaults.StartFailureIsFatal),
            MaintenanceMode = values.Flag(
                properties.Get("maintenance-mode"), "'maintenance-mode'", defaults.MaintenanceMode),
            IsFencingDisarmed = values.Flag(
                properties.Get("fencing-disarmed"), "'fencing-disarmed'", otherwise: false),
            StopAllResources = values.Flag(
                properties.Get("stop-all-resources"), "'stop-all-resources'", otherwise: false),
            SymmetricCluster = values.Flag(
                properties.Get("symmetric-cluster"), "'symmetric-cluster'", otherwise: true),
            ShutdownLock = values.Flag(properties.Get("shutdown-lock"), "'shutdown-lock'", otherwise: false),
            ShutdownLockLimit = ReadTimeOrZero(properties, "shutdown-lock-limit"),
            IsFounded = values.Word(
                properties.Get("initial-cluster-state"), "'initial-cluster-state'", false,
                [("new", false), ("existing", true)]),
            Routers = ReadRouters(properties.Get("routers")),
            AgentEnvironment = EnvironmentText.Read(values, properties.Get(EnvironmentText.Key)),
            SickNodeHandover = ReadTimeOrZero(properties, "sick-node-handover"),
            ImpairedNodeWaits = values.Flag(
                properties.Get("impaired-node-waits"), "'impaired-node-waits'", otherwise: true),
            PriorityFencingDelay = ReadTimeOrZero(properties, "priority-fencing-delay"),
            FenceLoopWindow = values.Time(
                properties.Get("fence-loop-window"),
                "'fence-loop-window'",
                defaults.FenceLoopWindow,
                zeroAllowed: true),
            BatchLimit = ReadLimit(properties, "batch-limit", defaultValue: 0, min: 0),
            NodeActionLimit = ReadLimit(properties, "node-action-limit", defaults.NodeActionLimit, min: 1),
            MigrationLimit = ReadLimit(properties, "migration-limit", defaultValue: 0, min: 0),
            ClientSessions = ReadLimit(
                properties, "client-sessions", defaults.ClientSessions, min: 1, ClusterProperties.MaxClientSessions),
        };
        properties.MarkUnsupported("cluster-recheck-interval", "concurrent-fencing", "fencing-action");
        properties.Finish();
        return result;
    }

    private bool ReadFencingEnabled(YamlNode? node)
    {
        var isFencingEnabled = values.Flag(node, "'fencing-enabled'", ClusterProperties.Default.FencingEnabled);
        if (!isFencingEnabled && node is not null)
            values.Diagnostics.Warning(
                node.Place,
                Codes.NoFencing,
                "without fencing a lost node counts as off, and nothing keeps a resource from running twice");
        return isFencingEnabled;
    }

    private NodeHealthStrategy ReadHealthStrategy(YamlNode? node) =>
        values.Word(node, "'node-health-strategy'", NodeHealthStrategy.None, [.. NodeHealthStrategies.All]);

    private TimeSpan ReadTimeOrZero(MappingReader properties, string key) =>
        values.Time(properties.Get(key), $"'{key}'", otherwise: default, zeroAllowed: true);

    private int ReadLimit(MappingReader properties, string key, int defaultValue, int min, int max = 1000) =>
        values.Number(properties.Get(key), $"'{key}'", defaultValue, min, max);

    private string[] ReadRouters(YamlNode? node)
    {
        var routers = new List<string>();
        foreach (var each in values.List(node, "'routers'"))
        {
            if (values.Scalar(each, "a router")?.Value is not { } text) continue;
            var error = FindRouterError(text, routers);
            if (error is null) routers.Add(text);
            else values.Diagnostics.Error(each.Place, Codes.BadCluster, error);
        }

        return routers.Count == 0 ? [] : [.. routers];
    }

    /// <summary>Returns why a router cannot be added to those read so far, or null if it can.</summary>
    private static string? FindRouterError(string text, List<string> routers)
    {
        if (AddressText.Parse(text) is null) return $"'{text}' is no IP address; write one such as 10.0.0.254";
        if (routers.Contains(text)) return $"the router {text} is named twice";
        if (routers.Count == ClusterProperties.MaxRouters) return $"at most {routers.Count} routers can be named";
        return null;
    }

    private PlacementStrategy ReadPlacementStrategy(YamlNode? node) => values.Word(
        node,
        "'placement-strategy'",
        PlacementStrategy.Default,
        ("default", PlacementStrategy.Default),
        ("utilization", PlacementStrategy.Utilization),
        ("balanced", PlacementStrategy.Balanced),
        ("minimal", PlacementStrategy.Minimal));

    /// <summary>
    /// Reads the properties that give a score to each state of node health. Reports an error for a property that is set
    /// although the strategy ignores it. The lambda is called with the key and the default of each property.
    /// </summary>
    private HealthScores ReadHealthScores(MappingReader properties, NodeHealthStrategy strategy) =>
        HealthScores.Read((key, defaultValue) =>
        {
            if (!strategy.Counts(key) && properties.Get(key) is { } scoreNode)
                values.Diagnostics.Error(
                    scoreNode.Place, Codes.Contradiction,
                    $"'{key}' counts for nothing here; remove it, or write 'node-health-strategy: progressive'");
            return ScoreText.Read(values, properties.Get(key), $"'{key}'", defaultValue);
        });

    private NoQuorumPolicy ReadNoQuorumPolicy(YamlNode? node, bool hasFencing)
    {
        if (!hasFencing && node is YamlScalar { Value: "fence" or "suicide" })
            values.Diagnostics.Error(
                node.Place, Codes.Contradiction, "this 'no-quorum-policy' needs fencing; enable it, or write 'stop'");
        return values.Word(
            node,
            "'no-quorum-policy'",
            ClusterProperties.Default.NoQuorumPolicy,
            ("stop", NoQuorumPolicy.Stop),
            ("freeze", NoQuorumPolicy.Freeze),
            ("demote", NoQuorumPolicy.Demote),
            ("ignore", NoQuorumPolicy.Ignore),
            ("fence", NoQuorumPolicy.Fence),
            ("suicide", NoQuorumPolicy.Fence));
    }
}
