using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// A fencing device as read from a file: its configuration for the cluster, and its model for the simulator.
/// </summary>
internal sealed record DeviceEntry(FencingDevice Device, DeviceModel Model);

/// <summary>Reads <c>fencing</c>: the list of fence devices.</summary>
internal sealed class FencingReader(
    ValueReader values, NodeNames nodes, ClusterProperties properties, QuorumOptions quorum, TimingOptions timing)
{
    /// <summary>The default model, for a device whose timing the file does not give.</summary>
    public static readonly DeviceModel DefaultModel =
        new(SpanDistribution.Uniform(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(2)));

    private readonly List<DeviceEntry> _devices = [];

    public IReadOnlyList<DeviceEntry> Read(YamlNode? node)
    {
        foreach (var item in values.List(node, "'fencing'"))
            if (values.MappingWithId(item, "fencing device") is { } device)
                ReadDevice(device);
        return _devices;
    }

    /// <summary>
    /// Warns of nodes that no device can fence. The resources of such a node are not recovered when it is lost, which
    /// is legal but seldom intended.
    /// </summary>
    public void WarnOfUnfenceableNodes(YamlMapping cluster)
    {
        if (!properties.FencingEnabled) return;
        var covered = _devices.Aggregate(NodeSet.Empty, (all, each) => all | each.Device.Targets);
        // Attach the warning to the 'fencing' key or, if the file has none, to the 'nodes' key.
        var place = cluster.Entries.FirstOrDefault(entry => entry.Key.Value is "fencing")?.Key.Place
            ?? cluster.Entries.FirstOrDefault(entry => entry.Key.Value is "nodes")?.Key.Place;
        var unfenceable = nodes.All.Where(name => nodes.TryFind(name) is { } id && !covered.Contains(id)).ToList();
        if (unfenceable.Count > 0 && nodes.Count > 1 && place is { } warningPlace)
            values.Diagnostics.Warning(
                warningPlace,
                Codes.Unfenceable,
                $"no device can fence {string.Join(", ", unfenceable)}: what runs there is not recovered "
                + $"if it is lost");
    }

    /// <summary>Reads the keys that tell the simulator how long the device takes, and how often it fails.</summary>
    public static DeviceModel ReadModel(ValueReader values, MappingReader device) =>
        new(values.Span(device.Get("off-takes"), "'off-takes'") ?? DefaultModel.OffTakes)
        {
            StatusTakes = values.Span(device.Get("status-takes"), "'status-takes'"),
            Fails = values.Percent(device.Get("fails"), "'fails'") ?? Probability.Never,
        };

    private void ReadDevice(MappingReader device)
    {
        var id = ReadId(device);
        var agentNode = device.Require("agent");
        var agent = ReadAgent(agentNode);
        var targets = ReadTargets(device.Get("targets"));
        // 'cuts' is the device's scope: what it cuts off from a node. The default depends on the agent.
        var cutsNode = device.Get("cuts");
        var defaultScope = FencingScopes.Of(agent);
        var scope = values.Word(
            cutsNode, "'cuts'", defaultScope,
            ("power", FencingScope.Power), ("network", FencingScope.Network), ("storage", FencingScope.Storage));
        var resources = ReadResources(device.Get("resources"), scope);
        var parameters = ParameterText.Read(values, device.Get("params"));
        var model = ReadModel(values, device);
        var timeout = values.Time(device.Get("timeout"), "'timeout'", properties.FencingTimeout);
        var isWatchdogBased = agent is FencingDevice.WatchdogAgent or FencingDevice.PoisonPillAgent;
        if (isWatchdogBased && agentNode is not null)
            CheckWatchdog(agentNode.Place, agent, timeout);
        // Both keys map node names to a wait before fencing. 'delay' names the node that does the fencing, and
        // 'target-delay' the node that is fenced. A wait is extended by a random time, to at most 'delay-max'.
        var delays = ReadDelays(device, "delay");
        var targetDelays = ReadDelays(device, "target-delay");
        var delayMax = values.Time(device.Get("delay-max"), "'delay-max'", TimeSpan.Zero, zeroAllowed: true);
        var reboots = ReadRebootAction(device.Get("action"), agent, scope);
        device.MarkUnsupported("on-takes");
        device.Finish(); // Reports any unknown keys.
        var index = _devices.Count;
        // Record whether the file spells out the default 'cuts: power', because that overrules the agent's meta-data.
        var isExplicitPower = cutsNode is not null && scope == FencingScope.Power && scope == defaultScope;
        var fencingDevice = new FencingDevice(index, id, agent, targets, parameters, timeout, delays)
        {
            Cuts = scope,
            ScopeSource = isExplicitPower ? ScopeOrigin.ExplicitPower : ScopeOrigin.Configured,
            Reboots = reboots,
            Resources = resources,
            TargetDelays = targetDelays,
            DelayMax = delayMax,
        };
        _devices.Add(new DeviceEntry(fencingDevice, model));
    }

    /// <summary>Reads <c>action</c>, and returns whether the device reboots a node instead of leaving it off.</summary>
    private bool ReadRebootAction(YamlNode? node, string agent, FencingScope scope)
    {
        var reboots = values.Word(node, "'action'", false, ("off", false), ("reboot", true));
        var isPowerSwitch = scope == FencingScope.Power
            && agent is not (FencingDevice.WatchdogAgent or FencingDevice.PoisonPillAgent);
        if (reboots && !isPowerSwitch && node is not null)
            values.Diagnostics.Error(
                node.Place, Codes.Contradiction, "only a power switch can reboot a node; remove 'action'");
        return reboots;
    }

    private string[] ReadResources(YamlNode? node, FencingScope scope)
    {
        if (node is not null && scope == FencingScope.Power)
            values.Diagnostics.Error(
                node.Place, Codes.Contradiction,
                "a power switch ends all resources; remove 'resources', or write 'cuts: storage' or 'cuts: network'");
        if (node is YamlSequence && values.List(node, "'resources'").Count == 0)
            values.Diagnostics.Error(node.Place, Codes.BadCluster, "'resources' is empty; leave it out to mean all");
        return [.. values.List(node, "'resources'").Select(item => values.Scalar(item, "a resource")?.Value ?? "")];
    }

    private void CheckWatchdog(Place place, string agent, TimeSpan timeout)
    {
        var minTimeout = timing.Token * WatchdogTimes.LeastTokens;
        if (quorum.TwoNode && agent == FencingDevice.WatchdogAgent)
            values.Diagnostics.Error(
                place, Codes.BadCluster,
                "watchdogs are no fencing for two nodes, because each would have quorum without the other one; "
                + "replace 'two-node' by a quorum 'device' or 'disk'");
        else if (timeout < minTimeout)
            values.Diagnostics.Error(
                place, Codes.OutOfBounds,
                $"the 'timeout' of a watchdog must be at least {WatchdogTimes.LeastTokens} times 'token', that is "
                + TimeText.Write(minTimeout));
        else if (agent == FencingDevice.WatchdogAgent && quorum.Witness is { } witness)
            CheckWatchdogWithWitness(place, timeout, witness);
    }

    /// <summary>Warns if the watchdog could reset a node that is still waiting for the witness's vote.</summary>
    private void CheckWatchdogWithWitness(Place place, TimeSpan timeout, WitnessOptions witness)
    {
        var minTimeout = WatchdogTimes.GetMinimumWaitWithWitness(witness, timing);
        if (timeout >= minTimeout) return;
        // If the witness's own timeout determines the minimum, lowering that timeout helps too.
        var alternative = minTimeout == WatchdogTimes.GetMinimumWaitToOutlastWitness(witness, timing)
            ? $", or lower that of the quorum '{(quorum.Disk is null ? "device" : "disk")}', which is "
                + TimeText.Write(witness.Timeout)
            : "";
        values.Diagnostics.Warning(
            place, Codes.OutOfBounds,
            "this watchdog may reset both sides of a split before one has the vote; raise its 'timeout' to "
            + TimeText.Write(minTimeout) + alternative);
    }

    private string ReadId(MappingReader device)
    {
        if (values.Scalar(device.Require("id"), "'id'") is not { } id) return "";
        if (Names.CheckReferable(id.Value, "fencing device's id") is { } nameError)
            values.Diagnostics.Error(id.Place, Codes.BadName, nameError);
        if (_devices.Any(each => each.Device.Id == id.Value))
            values.Diagnostics.Error(id.Place, Codes.DuplicateName, $"fencing device '{id.Value}' is listed twice");
        return id.Value;
    }

    private string ReadAgent(YamlNode? node)
    {
        if (values.Scalar(node, "'agent'") is not { } agent) return "";
        if (values.RejectUnsupported(node, "a fencing agent", "sim:watchdog")) return "";
        var isSimulated = agent.Value is "sim:power-switch" or "sim:network" or "sim:storage" or "sim:unfencing";
        var isRealAgent = agent.Value.StartsWith("fence_", StringComparison.Ordinal)
            && Names.Check(agent.Value, kindOfName: "") is null;
        if (!isSimulated && !isRealAgent)
            values.Diagnostics.Error(
                agent.Place,
                Codes.UnknownWord,
                $"'{agent.Value}' is not a fencing agent; write sim:power-switch or the name of one, such as "
                + "fence_ipmilan");
        return agent.Value;
    }

    private NodeSet ReadTargets(YamlNode? node)
    {
        if (node is null or YamlScalar { Value: "all" }) return nodes.Ids;
        IReadOnlyList<YamlNode> items = node is YamlScalar ? [node] : values.List(node, "'targets'");
        var targets = NodeSet.Empty;
        foreach (var item in items)
            if (values.Scalar(item, "a target") is { } name && nodes.Find(name.Value, name.Place) is { } found)
                targets += found;
        return targets;
    }

    /// <summary>Reads a mapping from node names to delays into an array that is indexed by node number.</summary>
    private TimeSpan[] ReadDelays(MappingReader device, string name)
    {
        var delays = new TimeSpan[nodes.Ids.IndexLimit];
        if (values.Mapping(device.Get(name), $"'{name}'") is not { } mapping) return delays;
        foreach (var (key, value) in mapping.Mapping.Entries)
        {
            if (nodes.Find(key.Value, key.Place) is not { } found) continue;
            // A range such as 1s..2s, or a distribution with parentheses, would be a random time.
            if (value is YamlScalar scalar && (scalar.Value.Contains("..") || scalar.Value.Contains('(')))
                values.Diagnostics.Error(
                    value.Place,
                    Codes.NotSupportedYet,
                    $"'{name}' is a fixed time; write 'delay-max' for a random one");
            else delays[found.Index] = values.Time(value, $"'{name}'", TimeSpan.Zero, zeroAllowed: true);
        }

        return delays;
    }
}
