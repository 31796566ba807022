using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Converts a cluster's configuration to the YAML mapping that <see cref="ClusterReader"/> reads. Values that equal the
/// reader's defaults are left out.
/// </summary>
/// <param name="defaultName">The name that the cluster has if the mapping gives none.</param>
internal sealed class ClusterWriter(
    ClusterConfiguration cluster, string defaultName, IReadOnlyList<DeviceModel> devices,
    IReadOnlyList<ClockModel> clocks)
{
    private readonly ClusterConfiguration _cluster = cluster;

    /// <summary>Returns the YAML tree of a cluster whose clocks have no offset or drift.</summary>
    /// <param name="devices">The models of the fence devices, or null to use the default model for all.</param>
    public static YamlMapping Tree(ClusterConfiguration cluster, DeviceModels? devices = null) => new ClusterWriter(
        cluster,
        defaultName: "",
        [.. cluster.Fencing.Select(device => devices?.Of(device.Agent) ?? FencingReader.DefaultModel)],
        [.. cluster.Nodes.Select(_ => ClockModel.Right)]).Write();

    public YamlMapping Write()
    {
        var text = new MappingBuilder()
            .AddUnless(_cluster.Name == defaultName, "name", _cluster.Name)
            .AddUnless(_cluster.Revision == 0, "revision", $"{_cluster.Revision}")
            .Add("networks", _cluster.Networks.Count > 0 ? MappingBuilder.Words(_cluster.Networks) : null)
            .Add("nodes", Nodes())
            .AddUnlessEmpty("quorum", QuorumWriter.Write(_cluster.Quorum))
            .AddUnlessEmpty("timing", Timing())
            .AddUnlessEmpty("properties", Properties());
        if (_cluster.Fencing.Count > 0)
            text.Add("fencing", new YamlSequence(Place: default, [.. _cluster.Fencing.Select(Device)]));
        text.AddUnlessEmpty("fencing-topology", Topology());
        // The instances of a unique clone share one entry, which is written for instance 0.
        var groups = _cluster.Groups.Where(group => group.Instance is not { Number: > 0 });
        if (_cluster.Groups.Count > 0)
            text.Add("resources", new YamlSequence(Place: default, [.. groups.Select(Group)]));
        var constraints = ConstraintsText.Of(_cluster);
        if (constraints.Count > 0) text.Add("constraints", new YamlSequence(Place: default, constraints));
        return text
            .Add("tickets", TicketsText.Write(_cluster.ArbitratedTickets))
            .Add("alerts", AlertsText.Write(_cluster.Alerts))
            .AddUnlessEmpty("plugins", Plugins())
            .AddUnlessEmpty("components", Components())
            .Mapping;
    }

    private MappingBuilder Plugins()
    {
        var text = new MappingBuilder();
        if (_cluster.Plugins is not { } plugins) return text;
        text.Add("folder", plugins.Folder);
        return plugins.Licenses.Count == 0 ? text : text.Add("licenses", MappingBuilder.Words(plugins.Licenses));
    }

    private MappingBuilder Components()
    {
        var components = new MappingBuilder();
        foreach (var component in _cluster.Components) components.Add(component.Role, component.Name);
        return components;
    }

    private YamlNode Nodes()
    {
        var nodes = new MappingBuilder();
        var place = 0;
        foreach (var id in _cluster.AllNodes)
        {
            var node = Node(_cluster.Nodes[id.Index], clocks[id.Index]);
            // Nodes are numbered by position, so 'number' is needed only after a gap.
            node.AddUnless(id.Index == place, "number", $"{id.Index}");
            nodes.Add(_cluster.NameOf(id), node.Mapping);
            place++;
        }

        // If no node has any setting, a list of names is enough.
        var arePlain = nodes.Mapping.Entries.All(entry => entry.Value is YamlMapping { Entries.Count: 0 });
        return arePlain ? MappingBuilder.Words(_cluster.Names) : nodes.Mapping;
    }

    private static MappingBuilder Node(NodeConfiguration node, ClockModel model)
    {
        var clock = new MappingBuilder()
            .AddUnless(model.DriftPpm == 0, "drift", PartsText.WriteRate(model.DriftPpm))
            .AddTime("offset", model.Offset);
        var hasPort = node.Address != "" && node.Port != NodeConfiguration.DefaultPort;
        return new MappingBuilder()
            .AddFlag("remote", node.IsRemote)
            .AddUnless(node.Votes == 1 || node.IsRemote, "votes", $"{node.Votes}")
            .AddUnless(node.Zone == "", "zone", node.Zone)
            .AddUnless(node.Addresses.Count != 1, "address", node.Address)
            .Add("address", node.Addresses.Count > 1 ? MappingBuilder.Words(node.Addresses) : null)
            .AddUnless(!hasPort, "port", $"{node.Port}")
            .AddUnlessEmpty("utilization", Amounts(node.Utilization))
            .AddUnlessEmpty("attributes", ParameterText.Write(node.Attributes))
            .AddUnlessEmpty("clock", clock);
    }

    private MappingBuilder Timing()
    {
        var (token, consensus, join) = _cluster.Timing;
        var defaultValue = TimingOptions.Default;
        var isFast = _cluster.Timing.FastDetection;
        return new MappingBuilder()
            .AddTime("token", token, defaultValue.Token)
            .AddTime("consensus", consensus, defaultValue: token * 12 / 10)
            .AddTime("join", join, defaultValue.Join)
            .AddUnless(isFast is null, "fast-detection", isFast == true ? "true" : "false");
    }

    private MappingBuilder Properties()
    {
        var given = _cluster.Properties;
        var defaultValue = ClusterProperties.Default;
        var text = new MappingBuilder()
            .AddFlag("fencing-enabled", given.FencingEnabled, defaultValue.FencingEnabled)
            .AddUnless(
                given.NoQuorumPolicy == defaultValue.NoQuorumPolicy, "no-quorum-policy",
                given.NoQuorumPolicy.ToString().ToLowerInvariant())
            .AddTime("fencing-timeout", given.FencingTimeout, defaultValue.FencingTimeout)
            .AddFlag("startup-fencing", given.StartupFencing, defaultValue.StartupFencing)
            .AddTime("dc-deadtime", given.DcDeadtime, defaultValue.DcDeadtime)
            .AddUnless(
                given.Stickiness == defaultValue.Stickiness, "resource-stickiness", ScoreText.Write(given.Stickiness))
            .AddUnless(
                given.PlacementStrategy == defaultValue.PlacementStrategy, "placement-strategy",
                given.PlacementStrategy.ToString().ToLowerInvariant())
            .AddUnless(
                given.NodeHealthStrategy == defaultValue.NodeHealthStrategy, "node-health-strategy",
                given.NodeHealthStrategy.Word())
            .AddFlag("start-failure-is-fatal", given.StartFailureIsFatal, defaultValue.StartFailureIsFatal)
            .AddFlag("maintenance-mode", given.IsMaintenanceSet, defaultValue.IsMaintenanceSet)
            .AddFlag("fencing-disarmed", given.IsFencingDisarmed, defaultValue.IsFencingDisarmed)
            .AddFlag("stop-all-resources", given.StopAllResources)
            .AddFlag("symmetric-cluster", given.SymmetricCluster, defaultValue: true)
            .AddFlag("shutdown-lock", given.ShutdownLock)
            .AddTime("shutdown-lock-limit", given.ShutdownLockLimit)
            .AddUnless(!given.IsFounded, "initial-cluster-state", "existing")
            .Add("routers", given.Routers.Count > 0 ? MappingBuilder.Words(given.Routers) : null)
            .AddUnlessEmpty(EnvironmentText.Key, ParameterText.Write(given.AgentEnvironment))
            .AddTime("sick-node-handover", given.SickNodeHandover)
            .AddFlag("impaired-node-waits", given.ImpairedNodeWaits, defaultValue.ImpairedNodeWaits)
            .AddTime("priority-fencing-delay", given.PriorityFencingDelay)
            .AddTime("fence-loop-window", given.FenceLoopWindow, defaultValue.FenceLoopWindow)
            .AddUnless(
                given.ClientSessions == defaultValue.ClientSessions, "client-sessions", $"{given.ClientSessions}")
            .AddUnless(given.BatchLimit == 0, "batch-limit", $"{given.BatchLimit}")
            .AddUnless(
                given.NodeActionLimit == defaultValue.NodeActionLimit, "node-action-limit", $"{given.NodeActionLimit}")
            .AddUnless(given.MigrationLimit == 0, "migration-limit", $"{given.MigrationLimit}");
        foreach (var (name, score) in given.HealthScores.Given) text.Add(name, ScoreText.Write(score));
        return text;
    }

    private YamlMapping Device(FencingDevice device)
    {
        var text = new MappingBuilder().Add("id", device.Id).Add("agent", device.Agent);
        if (device.Targets == _cluster.AllNodes) text.Add("targets", "all");
        else text.Add("targets", MappingBuilder.Words(device.Targets.Select(_cluster.NameOf)));
        var isDefault = device.CutsByFile == FencingScopes.Of(device.Agent)
            && device.Origin != ScopeOrigin.ExplicitPower;
        text
            .AddUnless(isDefault, "cuts", device.Cuts.ToString().ToLowerInvariant())
            .AddUnless(!device.Reboots, "action", "reboot")
            .Add("resources", device.Resources.Count == 0 ? null : MappingBuilder.Words(device.Resources))
            .AddUnlessEmpty("params", ParameterText.Write(device.Parameters));
        return DeviceModelsWriter.Add(text, devices[device.Index])
            .AddTime("timeout", device.Timeout, _cluster.Properties.FencingTimeout)
            .AddUnlessEmpty("delay", Delays(device.Delays))
            .AddUnlessEmpty("target-delay", Delays(device.TargetDelays))
            .AddTime("delay-max", device.DelayMax)
            .Mapping;
    }

    /// <param name="delays">The delay of each node, by the node's index.</param>
    private MappingBuilder Delays(IReadOnlyList<TimeSpan> delays)
    {
        var text = new MappingBuilder();
        foreach (var (node, delay) in _cluster.Nodes.Zip(delays)) text.AddTime(node.Name, delay);
        return text;
    }

    private MappingBuilder Topology()
    {
        var text = new MappingBuilder();
        foreach (var levels in _cluster.Topology.GroupBy(level => level.Target))
            text.Add(_cluster.NameOf(levels.Key), new YamlSequence(Place: default, [.. levels.Select(Level)]));
        return text;
    }

    private static YamlNode Level(FencingLevel level) => level.Devices.Count == 1
        ? MappingBuilder.Word(level.Id)
        : MappingBuilder.Words(level.Devices.Select(device => device.Id));

    private YamlMapping Group(ResourceGroup group)
    {
        if (group.Instance is { Owner: var unique })
        {
            var (key, value) = UniqueCloneText.Write(unique);
            return Group(unique.Pattern).Put(key, value);
        }

        // A resource outside any group is modelled as a group of one with the same id.
        var isAlone = group.Members.Count == 1 && group.Members[0].Id == group.Id;
        var defaults = ResourceOptions.Group.Defaults with { Stickiness = _cluster.Properties.Stickiness };
        var meta = new MappingBuilder().AddOptions(ResourceOptions.Group, group, defaults);
        var text = new MappingBuilder().Add("id", group.Id);
        if (isAlone)
        {
            AddPrimitive(text, group.Members[0], meta);
        }
        else
        {
            text.Add("group", new YamlSequence(Place: default, [.. group.Members.Select(Member)]));
            text.AddUnlessEmpty("meta", meta);
        }

        if (group.CloneOptions is { } clone) text.Add("clone", Clone(clone).Mapping);
        return text
            .AddUnlessEmpty("prefer", Scores(group, sign: 1))
            .AddUnlessEmpty("avoid", Scores(group, sign: -1))
            .Mapping;
    }

    private MappingBuilder Clone(CloneOptions clone) => new MappingBuilder()
        .AddUnless(clone.Max == _cluster.AllNodes.Count, "clone-max", $"{clone.Max}")
        .AddUnless(clone.Min == 0, "clone-min", $"{clone.Min}")
        .AddFlag("promotable", clone.IsPromotable)
        .AddUnless(clone.PromotedMax <= 1, "promoted-max", $"{clone.PromotedMax}")
        .AddOptions(ResourceOptions.Clone, clone);

    private static YamlMapping Member(Resource resource)
    {
        var text = new MappingBuilder().Add("id", resource.Id);
        AddPrimitive(text, resource, new MappingBuilder().AddOptions(ResourceOptions.Member, resource));
        return text.Mapping;
    }

    private static void AddPrimitive(MappingBuilder text, Resource resource, MappingBuilder meta)
    {
        var defaults = ResourceOptions.DefaultsOf(resource.Agent);
        if (resource.RestartsWithoutLimit) meta.Add("migration-threshold", "INFINITY");
        meta.AddOptions(ResourceOptions.Meta, resource, defaults);
        text.Add("agent", resource.Agent)
            .AddUnlessEmpty("params", ParameterText.Write(resource.Parameters))
            .AddOptions(ResourceOptions.Operations, resource, defaults)
            .AddUnlessEmpty("process", ProcessText.Write(resource.Process))
            .AddUnlessEmpty("watch", WatchText.Write(resource))
            .AddUnlessEmpty("on-fail", OnFailText.Write(resource.OnFail))
            .AddUnlessEmpty("utilization", Amounts(resource.Utilization))
            .AddUnlessEmpty("meta", meta);
    }

    /// <summary>Writes the nodes that the group prefers if <paramref name="sign"/> is 1, or avoids if -1.</summary>
    private MappingBuilder Scores(ResourceGroup group, int sign)
    {
        var scores = new MappingBuilder();
        for (var i = 0; i < group.Scores.Count; i++)
        {
            var score = sign * group.Scores[i];
            scores.AddUnless(score <= 0, _cluster.Nodes[i].Name, ScoreText.Write(score));
        }

        return scores;
    }

    private static MappingBuilder Amounts(IReadOnlyList<KeyValuePair<string, int>> amounts)
    {
        var text = new MappingBuilder();
        foreach (var (name, amount) in amounts) text.Add(name, $"{amount}");
        return text;
    }
}
