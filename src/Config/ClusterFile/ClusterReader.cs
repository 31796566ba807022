using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// The content of a file's <c>cluster:</c> mapping: the configuration, and the models that only the simulator needs.
/// </summary>
/// <param name="Plugins">The plug-ins that were loaded, each with its component.</param>
internal sealed record ClusterParts(
    ClusterConfiguration Configuration,
    IReadOnlyList<DeviceModel> Devices,
    IReadOnlyList<ClockModel> Clocks,
    IReadOnlyList<(IPlugin Plugin, ComponentKind Kind)> Plugins);

/// <summary>
/// Reads the <c>cluster:</c> mapping, with the option names of Corosync and Pacemaker, and fills in every default.
/// The same code reads a scenario and the <c>cluster.yaml</c> of a real node.
/// </summary>
/// <param name="extraComponents">Components that are not part of the program, and that every cluster runs.</param>
internal sealed class ClusterReader(ValueReader values, IReadOnlyList<ComponentKind> extraComponents)
{
    /// <summary>
    /// Reads the cluster. Returns null if it has no usable nodes, because every reference to a node would then be
    /// reported as unknown. <paramref name="isRealCluster"/> is true for the file of a real node, and false for a
    /// scenario.
    /// </summary>
    public ClusterParts? Read(MappingReader cluster, string defaultName, bool isRealCluster)
    {
        // For a real node, ClusterFileReader has read these keys. A scenario only has to accept them.
        if (!isRealCluster) ClusterFileReader.ReadLocalKeys(values, cluster, isKeyFileRequired: false);
        var name = ReadName(cluster.Get("name")) ?? defaultName;
        var revision = ReadRevision(cluster.Get("revision"));
        var networks = NetworksText.ReadNames(values, cluster.Get("networks"));
        var nodes = new NodesReader(values, networks).Read(cluster.Require("nodes"), isRealCluster);
        if (nodes is null) return null;

        var names = new NodeNames(nodes, values.Diagnostics);
        var options = new OptionsReader(values);
        var quorum = new QuorumReader(values, [.. nodes.Where(node => !node.IsRemote)], isRealCluster)
            .Read(cluster.Get("quorum"));
        var timing = options.ReadTiming(cluster.Get("timing"));
        var properties = options.ReadProperties(cluster.Get("properties"));
        CheckRemoteNodes(nodes, properties);
        var (devices, topology) = ReadFencing(cluster, names, properties, quorum, timing);
        var (groups, constraints) = ReadResources(cluster, names, properties);
        var plugins = options.ReadPlugins(cluster.Get("plugins"), out var mayLoadPlugins);
        // cluster.Finish() reports every key that was not fetched as unknown. So fetch 'components' and 'tickets' now,
        // although they can be parsed only once the configuration exists.
        var componentsYaml = cluster.Get("components");
        var ticketsYaml = cluster.Get("tickets");
        var alerts = new AlertsText(values).Read(cluster.Get("alerts"));
        cluster.MarkUnsupported("dlm");
        cluster.Finish();

        var configuration = new ClusterConfiguration(
            name,
            IndexByNodeNumber(names.Ids, nodes, node => node.Configuration, NodeConfiguration.Gap),
            quorum,
            timing,
            properties,
            [.. devices.Select(device => device.Device)],
            groups)
        {
            Revision = revision,
            Networks = networks,
            Locations = constraints.Locations,
            Tickets = constraints.Tickets,
            Colocations = constraints.Colocations,
            Orders = constraints.Orders,
            Plugins = plugins,
            Topology = topology,
            Alerts = alerts,
        };
        if (isRealCluster) constraints.ReportConflicts(configuration);
        CheckDevicesAndZones(configuration, nodes, cluster.Mapping);
        var componentsReader = new ComponentsReader(values, configuration, extraComponents, mayLoadPlugins);
        var arbitratedTickets = new TicketsText(values, configuration, isRealCluster)
            .Read(ticketsYaml, cluster.Mapping.ItemsOf("constraints"));
        var chosenComponents = componentsReader.Read(componentsYaml);
        configuration = configuration with { Components = chosenComponents, ArbitratedTickets = arbitratedTickets };
        var clocks = IndexByNodeNumber(names.Ids, nodes, node => node.Clock, placeholder: ClockModel.Right);
        return new ClusterParts(
            configuration, [.. devices.Select(device => device.Model)], clocks, componentsReader.Plugins);
    }

    private int ReadRevision(YamlNode? node) =>
        values.Number(node, "'revision'", otherwise: 0, min: 0, max: 1_000_000_000);

    private (IReadOnlyList<DeviceEntry> Devices, IReadOnlyList<FencingLevel> Topology) ReadFencing(
        MappingReader cluster, NodeNames names, ClusterProperties properties, QuorumOptions quorum,
        TimingOptions timing)
    {
        var fencing = new FencingReader(values, names, properties, quorum, timing);
        var devices = fencing.Read(cluster.Get("fencing"));
        fencing.WarnOfUnfenceableNodes(cluster.Mapping);
        var topology = new TopologyReader(values, names, devices).Read(cluster.Get("fencing-topology"));
        return (devices, topology);
    }

    private void CheckDevicesAndZones(
        ClusterConfiguration configuration, IReadOnlyList<NodeEntry> nodes, YamlMapping file)
    {
        DeviceCheck.Check(configuration, file, values.Diagnostics);
        ScopeCheck.Check(configuration, file, values.Diagnostics);
        ZoneCheck.Check(configuration, nodes, file, values.Diagnostics);
    }

    private string? ReadName(YamlNode? node)
    {
        if (values.Scalar(node, "'name'") is not { } name) return null;
        if (Names.Check(name.Value, "cluster's name") is { } nameError)
            values.Diagnostics.Error(name.Place, Codes.BadName, nameError);
        return name.Value;
    }

    private (IReadOnlyList<ResourceGroup> Groups, ConstraintsReader Constraints) ReadResources(
        MappingReader cluster, NodeNames names, ClusterProperties properties)
    {
        var sets = new ResourceSets(values);
        sets.ReadTemplates(cluster.Get("templates"));
        var resources = new ResourcesReader(values, names, properties, sets);
        var groups = resources.Read(cluster.Get("resources"));
        // 'shutdown-lock' and 'stop_only' each lock a resource's placement in the replicated state, which needs quorum.
        var hasLocks = properties.ShutdownLock
            || groups.Any(group => group.MultipleActive == MultipleActivePolicy.StopOnly);
        if (hasLocks && properties.NoQuorumPolicy == NoQuorumPolicy.Ignore)
            values.Diagnostics.Error(
                (cluster.Mapping.Find("properties") ?? cluster.Mapping).Place, Codes.Contradiction,
                "'shutdown-lock' and 'multiple-active: stop_only' need quorum to keep their locks; remove them, or "
                + "choose another 'no-quorum-policy' than 'ignore'");
        var resourceIds = groups.SelectMany(each => each.Members.Select(member => member.Id).Append(each.Id));
        var uniqueCloneIds = groups.Select(each => each.Instance?.Owner.Id).OfType<string>();
        sets.ReadTags(cluster.Get("tags"), [.. resourceIds, .. uniqueCloneIds]);
        var constraints = new ConstraintsReader(values, new GroupIndex(groups), sets, names, resources.OptInLocations);
        constraints.Read(cluster.Get("constraints"));
        return (groups, constraints);
    }

    private void CheckRemoteNodes(IReadOnlyList<NodeEntry> nodes, ClusterProperties properties)
    {
        if (properties.NoQuorumPolicy == NoQuorumPolicy.Ignore
            && nodes.FirstOrDefault(node => node.IsRemote) is { } remote)
            values.Diagnostics.Error(
                remote.Place,
                Codes.Contradiction,
                "a remote node works only for members with quorum; choose another 'no-quorum-policy' than 'ignore'");
    }

    /// <summary>Returns an array indexed by node number. Unused numbers get <paramref name="placeholder"/>.</summary>
    private static T[] IndexByNodeNumber<T>(
        NodeSet ids, IReadOnlyList<NodeEntry> nodes, Func<NodeEntry, T> select, T placeholder)
    {
        var result = new T[ids.IndexLimit];
        Array.Fill(result, placeholder);
        foreach (var node in nodes) result[node.Id.Index] = select(node);
        return result;
    }
}
