using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Converts a cluster's configuration to the YAML mapping that <see cref="ClusterReader"/> reads. Values that equal the
/// reader's defaults are left out.
/// </summary>
/// <param name="cluster">The configuration to write.</param>
/// <param name="defaultName">The name that the cluster has if the mapping gives none.</param>
/// <param name="devices">The simulator's model of each fence device, by the device's index.</param>
/// <param name="clocks">The simulator's model of each node's clock, by the node's index.</param>
internal sealed class ClusterWriter(
    ClusterConfiguration cluster, string defaultName, IReadOnlyList<DeviceModel> devices,
    IReadOnlyList<ClockModel> clocks)
{
    private readonly ClusterConfiguration _cluster = cluster;

    /// <summary>Returns the YAML tree of a cluster whose clocks have no offset or drift.</summary>
    /// <param name="devices">The models of the fence devices, or null to use the default model for all.</param>
    public static YamlMapping BuildTree(ClusterConfiguration cluster, DeviceModels? devices = null) =>
        new ClusterWriter(
            cluster,
            defaultName: "",
            [.. cluster.Fencing.Select(device => devices?.Of(device.Agent) ?? FencingReader.DefaultModel)],
            [.. cluster.Nodes.Select(_ => ClockModel.Right)]).Write();

    public YamlMapping Write()
    {
        var builder = new MappingBuilder()
            .AddUnless(_cluster.Name == defaultName, "name", _cluster.Name)
            .AddUnless(_cluster.Revision == 0, "revision", $"{_cluster.Revision}")
            .Add("networks", _cluster.Networks.Count > 0 ? MappingBuilder.CreateSequence(_cluster.Networks) : null)
            .Add("nodes", WriteNodes())
            .AddUnlessEmpty("quorum", QuorumWriter.Write(_cluster.Quorum))
            .AddUnlessEmpty("timing", WriteTiming())
            .AddUnlessEmpty("properties", WriteProperties());
        if (_cluster.Fencing.Count > 0)
            builder.Add("fencing", new YamlSequence(Place: default, [.. _cluster.Fencing.Select(WriteDevice)]));
        builder.AddUnlessEmpty("fencing-topology", WriteTopology());
        // The instances of a unique clone share one entry, which is written for instance 0.
        var groups = _cluster.Groups.Where(group => group.Instance is not { Number: > 0 });
        if (_cluster.Groups.Count > 0)
            builder.Add("resources", new YamlSequence(Place: default, [.. groups.Select(WriteGroup)]));
        var constraints = ConstraintsText.WriteAll(_cluster);
        if (constraints.Count > 0) builder.Add("constraints", new YamlSequence(Place: default, constraints));
        return builder
            .Add("tickets", TicketsText.Write(_cluster.ArbitratedTickets))
            .Add("alerts", AlertsText.Write(_cluster.Alerts))
            .AddUnlessEmpty("plugins", WritePlugins())
            .AddUnlessEmpty("components", WriteComponents())
            .Mapping;
    }

    private MappingBuilder WritePlugins()
    {
        var builder = new MappingBuilder();
        if (_cluster.Plugins is not { } plugins) return builder;
        builder.Add("folder", plugins.Folder);
        return plugins.Licenses.Count == 0
            ? builder
            : builder.Add("licenses", MappingBuilder.CreateSequence(plugins.Licenses));
    }

    private MappingBuilder WriteComponents()
    {
        var components = new MappingBuilder();
        foreach (var component in _cluster.Components) components.Add(component.Role, component.Name);
        return components;
    }

    private YamlNode WriteNodes()
    {
        var nodes = new MappingBuilder();
        var position = 0;
        foreach (var id in _cluster.AllNodes)
        {
            var node = WriteNode(_cluster.Nodes[id.Index], clocks[id.Index]);
            // Nodes are numbered by position, so 'number' is needed only after a gap.
            node.AddUnless(id.Index == position, "number", $"{id.Index}");
            nodes.Add(_cluster.NameOf(id), node.Mapping);
            position++;
        }

        // If no node has any setting, a list of names is enough.
        var haveNoSettings = nodes.Mapping.Entries.All(entry => entry.Value is YamlMapping { Entries.Count: 0 });
        return haveNoSettings ? MappingBuilder.CreateSequence(_cluster.Names) : nodes.Mapping;
    }

    private static MappingBuilder WriteNode(NodeConfiguration node, ClockModel model)
    {
        var clock = new MappingBuilder()
            .AddUnless(model.DriftPpm == 0, "drift", PartsText.WriteRate(model.DriftPpm))
            .AddTime("offset", model.Offset);
        var hasCustomPort = node.Address != "" && node.Port != NodeConfiguration.DefaultPort;
        return new MappingBuilder()
            .AddFlag("remote", node.IsRemote)
            // A remote node has no vote, and any other node has one by default.
            .AddUnless(node.Votes == 1 || node.IsRemote, "votes", $"{node.Votes}")
            .AddUnless(node.Zone == "", "zone", node.Zone)
            // One address is written as a scalar, and several as a list.
            .AddUnless(node.Addresses.Count != 1, "address", node.Address)
            .Add("address", node.Addresses.Count > 1 ? MappingBuilder.CreateSequence(node.Addresses) : null)
            .AddUnless(!hasCustomPort, "port", $"{node.Port}")
            .AddUnlessEmpty("utilization", WriteUtilization(node.Utilization))
            .AddUnlessEmpty("attributes", ParameterText.Write(node.Attributes))
            .AddUnlessEmpty("clock", clock);
    }

    private MappingBuilder WriteTiming()
    {
        var (token, consensus, join) = _cluster.Timing;
        var defaults = TimingOptions.Default;
        var isFast = _cluster.Timing.FastDetection;
        return new MappingBuilder()
            .AddTime("token", token, defaults.Token)
            // As in corosync.conf(5), the default is 1.2 times the token.
            .AddTime("consensus", consensus, defaultValue: token * 12 / 10)
            .AddTime("join", join, defaults.Join)
            .AddUnless(isFast is null, "fast-detection", isFast == true ? "true" : "false");
    }

    private MappingBuilder WriteProperties()
    {
        var properties = _cluster.Properties;
        var defaults = ClusterProperties.Default;
        var builder = new MappingBuilder()
            .AddFlag("fencing-enabled", properties.FencingEnabled, defaults.FencingEnabled)
            .AddUnless(
                properties.NoQuorumPolicy == defaults.NoQuorumPolicy, "no-quorum-policy",
                properties.NoQuorumPolicy.ToString().ToLowerInvariant())
            .AddTime("fencing-timeout", properties.FencingTimeout, defaults.FencingTimeout)
            .AddFlag("startup-fencing", properties.StartupFencing, defaults.StartupFencing)
            .AddTime("dc-deadtime", properties.DcDeadtime, defaults.DcDeadtime)
            .AddUnless(
                properties.Stickiness == defaults.Stickiness, "resource-stickiness",
                ScoreText.Write(properties.Stickiness))
            .AddUnless(
                properties.PlacementStrategy == defaults.PlacementStrategy, "placement-strategy",
                properties.PlacementStrategy.ToString().ToLowerInvariant())
            .AddUnless(
                properties.NodeHealthStrategy == defaults.NodeHealthStrategy, "node-health-strategy",
                properties.NodeHealthStrategy.Word())
            .AddFlag("start-failure-is-fatal", properties.StartFailureIsFatal, defaults.StartFailureIsFatal)
            .AddFlag("maintenance-mode", properties.IsMaintenanceSet, defaults.IsMaintenanceSet)
            .AddFlag("fencing-disarmed", properties.IsFencingDisarmed, defaults.IsFencingDisarmed)
            .AddFlag("stop-all-resources", properties.StopAllResources)
            .AddFlag("symmetric-cluster", properties.SymmetricCluster, defaultValue: true)
            .AddFlag("shutdown-lock", properties.ShutdownLock)
            .AddTime("shutdown-lock-limit", properties.ShutdownLockLimit)
            .AddUnless(!properties.IsFounded, "initial-cluster-state", "existing")
            .Add("routers", properties.Routers.Count > 0 ? MappingBuilder.CreateSequence(properties.Routers) : null)
            .AddUnlessEmpty(EnvironmentText.Key, ParameterText.Write(properties.AgentEnvironment))
            .AddTime("sick-node-handover", properties.SickNodeHandover)
            .AddFlag("impaired-node-waits", properties.ImpairedNodeWaits, defaults.ImpairedNodeWaits)
            .AddTime("priority-fencing-delay", properties.PriorityFencingDelay)
            .AddTime("fence-loop-window", properties.FenceLoopWindow, defaults.FenceLoopWindow)
            .AddUnless(
                properties.ClientSessions == defaults.ClientSessions, "client-sessions", $"{properties.ClientSessions}")
            .AddUnless(properties.BatchLimit == 0, "batch-limit", $"{properties.BatchLimit}")
            .AddUnless(
                properties.NodeActionLimit == defaults.NodeActionLimit, "node-action-limit",
                $"{properties.NodeActionLimit}")
            .AddUnless(properties.MigrationLimit == 0, "migration-limit", $"{properties.MigrationLimit}");
        foreach (var (name, score) in properties.HealthScores.Given) builder.Add(name, ScoreText.Write(score));
        return builder;
    }

    private YamlMapping WriteDevice(FencingDevice device)
    {
        var builder = new MappingBuilder().Add("id", device.Id).Add("agent", device.Agent);
        if (device.Targets == _cluster.AllNodes) builder.Add("targets", "all");
        else builder.Add("targets", MappingBuilder.CreateSequence(device.Targets.Select(_cluster.NameOf)));
        // A file that spells out the default 'cuts: power' overrules the agent's meta-data, so that must be kept.
        var hasDefaultScope = device.ConfiguredScope == FencingScopes.Of(device.Agent)
            && device.ScopeSource != ScopeOrigin.ExplicitPower;
        builder
            .AddUnless(hasDefaultScope, "cuts", device.Cuts.ToString().ToLowerInvariant())
            .AddUnless(!device.Reboots, "action", "reboot")
            .Add("resources", device.Resources.Count == 0 ? null : MappingBuilder.CreateSequence(device.Resources))
            .AddUnlessEmpty("params", ParameterText.Write(device.Parameters));
        return DeviceModelsWriter.AddModel(builder, devices[device.Index])
            .AddTime("timeout", device.Timeout, _cluster.Properties.FencingTimeout)
            .AddUnlessEmpty("delay", WriteDelays(device.Delays))
            .AddUnlessEmpty("target-delay", WriteDelays(device.TargetDelays))
            .AddTime("delay-max", device.DelayMax)
            .Mapping;
    }

    /// <param name="delays">The delay of each node, by the node's index.</param>
    private MappingBuilder WriteDelays(IReadOnlyList<TimeSpan> delays)
    {
        var builder = new MappingBuilder();
        foreach (var (node, delay) in _cluster.Nodes.Zip(delays)) builder.AddTime(node.Name, delay);
        return builder;
    }

    private MappingBuilder WriteTopology()
    {
        var builder = new MappingBuilder();
        foreach (var levels in _cluster.Topology.GroupBy(level => level.Target))
            builder.Add(_cluster.NameOf(levels.Key), new YamlSequence(Place: default, [.. levels.Select(WriteLevel)]));
        return builder;
    }

    private static YamlNode WriteLevel(FencingLevel level) => level.Devices.Count == 1
        ? MappingBuilder.CreateScalar(level.Id)
        : MappingBuilder.CreateSequence(level.Devices.Select(device => device.Id));

    private YamlMapping WriteGroup(ResourceGroup group)
    {
        // A globally unique clone or a bundle is stored as one group per instance. Write the group that the instances
        // were made from (Pattern), and add the 'clone' or 'bundle' key.
        if (group.Instance is { Owner: var uniqueClone })
        {
            var (key, value) = UniqueCloneText.Write(uniqueClone);
            return WriteGroup(uniqueClone.Pattern).Put(key, value);
        }

        // A resource outside any group is modelled as a group of one with the same id.
        var isSingleResource = group.Members.Count == 1 && group.Members[0].Id == group.Id;
        var defaults = ResourceOptions.Group.Defaults with { Stickiness = _cluster.Properties.Stickiness };
        var meta = new MappingBuilder().AddOptions(ResourceOptions.Group, group, defaults);
        var builder = new MappingBuilder().Add("id", group.Id);
        if (isSingleResource)
        {
            AddPrimitive(builder, group.Members[0], meta);
        }
        else
        {
            builder.Add("group", new YamlSequence(Place: default, [.. group.Members.Select(WriteMember)]));
            builder.AddUnlessEmpty("meta", meta);
        }

        if (group.CloneOptions is { } clone) builder.Add("clone", WriteClone(clone).Mapping);
        return builder
            .AddUnlessEmpty("prefer", WriteScores(group, sign: 1))
            .AddUnlessEmpty("avoid", WriteScores(group, sign: -1))
            .Mapping;
    }

    private MappingBuilder WriteClone(CloneOptions clone) => new MappingBuilder()
        .AddUnless(clone.Max == _cluster.AllNodes.Count, "clone-max", $"{clone.Max}")
        .AddUnless(clone.Min == 0, "clone-min", $"{clone.Min}")
        .AddFlag("promotable", clone.IsPromotable)
        .AddUnless(clone.PromotedMax <= 1, "promoted-max", $"{clone.PromotedMax}")
        .AddOptions(ResourceOptions.Clone, clone);

    private static YamlMapping WriteMember(Resource resource)
    {
        var builder = new MappingBuilder().Add("id", resource.Id);
        AddPrimitive(builder, resource, new MappingBuilder().AddOptions(ResourceOptions.Member, resource));
        return builder.Mapping;
    }

    private static void AddPrimitive(MappingBuilder builder, Resource resource, MappingBuilder meta)
    {
        var defaults = ResourceOptions.GetDefaultsForAgent(resource.Agent);
        // An unlimited threshold is stored like an absent one. Only this flag shows that the file set it.
        if (resource.RestartsWithoutLimit) meta.Add("migration-threshold", "INFINITY");
        meta.AddOptions(ResourceOptions.Meta, resource, defaults);
        builder.Add("agent", resource.Agent)
            .AddUnlessEmpty("params", ParameterText.Write(resource.Parameters))
            .AddOptions(ResourceOptions.Operations, resource, defaults)
            .AddUnlessEmpty("process", ProcessText.Write(resource.Process))
            .AddUnlessEmpty("watch", WatchText.Write(resource))
            .AddUnlessEmpty("on-fail", OnFailText.Write(resource.OnFail))
            .AddUnlessEmpty("utilization", WriteUtilization(resource.Utilization))
            .AddUnlessEmpty("meta", meta);
    }

    /// <summary>Writes the nodes that the group prefers if <paramref name="sign"/> is 1, or avoids if -1.</summary>
    private MappingBuilder WriteScores(ResourceGroup group, int sign)
    {
        var scores = new MappingBuilder();
        for (var i = 0; i < group.Scores.Count; i++)
        {
            var score = sign * group.Scores[i];
            scores.AddUnless(score <= 0, _cluster.Nodes[i].Name, ScoreText.Write(score));
        }

        return scores;
    }

    private static MappingBuilder WriteUtilization(IReadOnlyList<KeyValuePair<string, int>> amounts)
    {
        var builder = new MappingBuilder();
        foreach (var (name, amount) in amounts) builder.Add(name, $"{amount}");
        return builder;
    }
}
