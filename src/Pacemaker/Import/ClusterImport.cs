using System.Globalization;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.Pacemaker;

/// <summary>
/// Translates the configuration of a Pacemaker cluster: nodes and options here, the rest by its helpers.
/// </summary>
internal sealed class ClusterImport(Cib cib, CorosyncFile? corosync, ImportRemarks remarks)
{
    /// <summary>What Pacemaker writes down for itself.</summary>
    private static readonly string[] Own =
        ["cluster-infrastructure", "cluster-name", "dc-version", "have-watchdog", "last-lrm-refresh"];

    private readonly SchedulerInput _input = cib.Input;

    /// <summary>See <see cref="ImportedCluster.Names"/>; complete once the cluster is made.</summary>
    public Dictionary<string, string> Names { get; } = [];

    public ClusterConfiguration Make()
    {
        var nodes = Nodes();
        // Each network must reach every node.
        var rings = nodes.Select(node => 1 + node.FurtherAddresses.Count).DefaultIfEmpty(1).Min();
        nodes = nodes.ConvertAll(node => node with { FurtherAddresses = [.. node.FurtherAddresses.Take(rings - 1)] });
        var options = new Attributes("", _input.Options, remarks);
        var defaults = new Attributes("", _input.ResourceDefaults, remarks);
        var name = corosync?.Section("totem")?["cluster_name"] ?? options.Take("cluster-name") ?? "imported";
        foreach (var own in Own) options.Take(own);
        var properties = Properties(options, defaults);
        var operations = new Attributes("", _input.OperationDefaults, remarks);
        var resources = new ResourceImport(
            nodes, properties, defaults, operations.Time("timeout", TimeSpan.FromSeconds(20)), remarks);
        foreach (var definition in _input.Resources.Except(Connections)) resources.Add(definition);
        foreach (var connection in Connections) Names[connection.Id] = PlainName.Of(connection.Id);
        foreach (var (id, plain) in resources.Names) Names[id] = plain;
        foreach (var node in _input.Nodes.Where(each => each.Kind == NodeKind.Member))
            Names[node.Name] = PlainName.Of(node.Name);
        options.Refuse("the option", remarks);
        defaults.Refuse("the default", remarks);
        operations.Refuse("the default", remarks);
        var constraints = new ConstraintImport(resources, _input.Tags, properties.SymmetricCluster, remarks);
        foreach (var location in _input.Locations) constraints.Add(location);
        foreach (var colocation in _input.Colocations) constraints.Add(colocation);
        foreach (var order in _input.Orders) constraints.Add(order);
        foreach (var ticket in _input.TicketConstraints) constraints.Add(ticket);
        var quorum = corosync is null
            ? new QuorumOptions()
            : new QuorumImport(corosync, nodes.FindAll(node => !node.IsRemote), remarks).Make();
        string[] formerNames = [.. _input.Nodes.Select(node => node.Name), .. Connections.Select(each => each.Id)];
        var devices = resources.Devices.Select(device => DeviceImport.WithPlugs(device, nodes, formerNames)).ToList();
        return new ClusterConfiguration(
            PlainName.Of(name), nodes, quorum, Timing(), properties, devices, constraints.Groups)
        {
            Networks = rings > 1 ? [.. Enumerable.Range(0, rings).Select(ring => $"ring{ring}")] : [],
            Locations = constraints.Locations,
            Tickets = constraints.Tickets,
            Colocations = constraints.Colocations,
            Orders = constraints.Orders,
            Topology = Topology(nodes, devices),
        };
    }

    private List<FencingLevel> Topology(List<NodeConfiguration> nodes, IReadOnlyList<FencingDevice> devices)
    {
        var levels = new List<FencingLevel>();
        foreach (var (id, name, named) in cib.FencingLevels)
        {
            var target = new NodeId((byte)Math.Max(0, nodes.FindIndex(node => node.Name == PlainName.Of(name))));
            var found = devices.Where(device => device.Targets.Contains(target)
                && named.Any(each => PlainName.Of(each) == device.Id)).ToList();
            if (nodes[target.Index].Name == PlainName.Of(name) && found.Count == named.Count
                && found.Count is > 0 and <= FencingLevel.MaxDevices)
                levels.Add(new FencingLevel(target, found));
            else
                remarks.Add(id, $"the level {id} is left out: not all of its devices can fence {name} here");
        }

        return levels;
    }

    private List<NodeConfiguration> Nodes()
    {
        var nodes = new List<NodeConfiguration>();
        foreach (var section in corosync?.Nodes ?? [])
        {
            var address = section["ring0_addr"] ?? "";
            var name = PlainName.Of(
                section["name"] ?? _input.Nodes.FirstOrDefault(each => each.Id == section["nodeid"])?.Name ?? address);
            if (!AddressText.IsHost(address))
            {
                address = Placeholder(nodes.Count + 1);
                remarks.Add(new ImportRemark(
                    corosync?.Name ?? "", section.Lines.GetValueOrDefault("ring0_addr", section.Line),
                    $"the IP address of {name} is not known: replace {address}"));
            }

            var weight = section["quorum_votes"] ?? corosync?.Section("quorum")?.Take("votes");
            var votes = int.TryParse(weight, CultureInfo.InvariantCulture, out var given) ? given : 1;
            nodes.Add(new NodeConfiguration(name, votes, address, NodeConfiguration.DefaultPort)
            {
                FurtherAddresses =
                [
                    .. Enumerable.Range(1, ClusterConfiguration.MaxNetworks - 1)
                        .Select(ring => section[$"ring{ring}_addr"] ?? "")
                        .TakeWhile(AddressText.IsHost),
                ],
            });
        }

        foreach (var node in _input.Nodes)
        {
            if (node.Kind != NodeKind.Member)
            {
                if (!Connections.Any(each => each.Id == node.Name))
                    remarks.Add(node.Name, $"the remote node {node.Name} is left out: no ocf:pacemaker:remote has it");
                continue;
            }

            var utilization = new Attributes(node.Name, node.Utilization, remarks).Amounts;
            if (nodes.FindIndex(each => each.Name == PlainName.Of(node.Name)) is >= 0 and var known)
            {
                nodes[known] = nodes[known] with { Utilization = utilization };
                continue;
            }

            var address = Placeholder(nodes.Count + 1);
            remarks.Add(
                node.Name, $"the address of {node.Name} is not known: replace {address}, or give corosync.conf too");
            nodes.Add(new NodeConfiguration(PlainName.Of(node.Name), 1, address, NodeConfiguration.DefaultPort)
            {
                Utilization = utilization,
            });
        }

        foreach (var connection in Connections) nodes.Add(RemoteNode(connection, nodes.Count + 1));
        return nodes;
    }

    /// <summary>The resources by which Pacemaker connects to its remote nodes. Ocf needs none.</summary>
    private IEnumerable<ResourceDefinition> Connections =>
        _input.Resources.Where(each => each is { Class: "ocf", Provider: "pacemaker", Type: "remote" });

    private NodeConfiguration RemoteNode(ResourceDefinition connection, int number)
    {
        var (name, parameters) = (connection.Id, new Attributes(connection.Id, connection.Parameters, remarks));
        var address = parameters.Take("server");
        parameters.Refuse("the parameter", remarks);
        if (connection.Operations.Count + connection.Meta.Count > 0)
            remarks.Add(name, $"the operations and attributes of {name} are left out: heartbeats watch a remote node");
        if (address is null || !AddressText.IsHost(address))
        {
            address = Placeholder(number);
            remarks.Add(name, $"the address of {name} is not known: replace {address}");
        }

        var capacity = _input.Nodes.FirstOrDefault(each => each.Name == name)?.Utilization ?? [];
        return new NodeConfiguration(PlainName.Of(name), 0, address, NodeConfiguration.DefaultPort)
        {
            IsRemote = true,
            Utilization = new Attributes(name, capacity, remarks).Amounts,
        };
    }

    /// <summary>An address for documentation: no machine has it.</summary>
    private static string Placeholder(int number) => $"192.0.2.{number}";

    private TimingOptions Timing()
    {
        var usual = TimingOptions.Default;
        if (corosync?.Section("totem") is not { } totem) return usual;
        var token = Milliseconds(totem["token"], usual.Token);
        return new TimingOptions(token, Milliseconds(totem["consensus"], token * 12 / 10), usual.Join);
    }

    private static TimeSpan Milliseconds(string? text, TimeSpan otherwise) =>
        long.TryParse(text, CultureInfo.InvariantCulture, out var number)
            ? TimeSpan.FromMilliseconds(number)
            : otherwise;

    private ClusterProperties Properties(Attributes options, Attributes defaults)
    {
        var (usual, health) = (ClusterProperties.Default, Health(options.Take("node-health-strategy") ?? "none"));
        return new ClusterProperties(
            options.Flag("stonith-enabled", usual.FencingEnabled),
            Policy(options.Take("no-quorum-policy")),
            options.Time("stonith-timeout", usual.FencingTimeout),
            options.Flag("startup-fencing", usual.StartupFencing),
            options.Time("dc-deadtime", usual.DcDeadtime),
            defaults.Score("resource-stickiness", usual.Stickiness))
        {
            PlacementStrategy = Strategy(options.Take("placement-strategy")),
            NodeHealthStrategy = health,
            HealthScores = HealthScores.Read(
                (name, otherwise) => health.Counts(name) ? options.Score(name, otherwise) : otherwise),
            StartFailureIsFatal = options.Flag("start-failure-is-fatal", usual.StartFailureIsFatal),
            MaintenanceMode = options.Flag("maintenance-mode", usual.MaintenanceMode),
            StopAllResources = options.Flag("stop-all-resources", false),
            SymmetricCluster = options.Flag("symmetric-cluster", true),
            ShutdownLock = options.Flag("shutdown-lock", false),
            ShutdownLockLimit = options.Time("shutdown-lock-limit", TimeSpan.Zero),
            PriorityFencingDelay = options.Time("priority-fencing-delay", TimeSpan.Zero),
            BatchLimit = Math.Max(0, options.Score("batch-limit", 0)),
            NodeActionLimit = options.Score("node-action-limit", 0) is > 0 and var most ? most : usual.NodeActionLimit,
            MigrationLimit = Math.Max(0, options.Score("migration-limit", 0)),
        };
    }

    private NodeHealthStrategy Health(string text)
    {
        var (word, strategy) = NodeHealthStrategies.All.FirstOrDefault(each => each.Word == text);
        if (word != text) remarks.Add("node-health-strategy", $"node-health-strategy={text} became 'none'");
        return strategy;
    }

    private static PlacementStrategy Strategy(string? text) =>
        Enum.TryParse<PlacementStrategy>(text, ignoreCase: true, out var strategy)
            ? strategy
            : PlacementStrategy.Default;

    private NoQuorumPolicy Policy(string? text)
    {
        if (text is null or "stop") return NoQuorumPolicy.Stop;
        if (text == "suicide") return NoQuorumPolicy.Fence;
        if (Enum.TryParse<NoQuorumPolicy>(text, ignoreCase: true, out var policy)) return policy;
        remarks.Add("no-quorum-policy", $"no-quorum-policy={text} became 'stop': Ocf has no '{text}' yet");
        return NoQuorumPolicy.Stop;
    }
}

/// <summary>Names as Ocf has them: small letters, digits, '.', '_' and '-'.</summary>
internal static class PlainName
{
    public static string Of(string name)
    {
        var plain = string.Concat(name.ToLowerInvariant().Select(
            each => char.IsAsciiLetterOrDigit(each) || each is '.' or '_' or '-' ? each : '-'));
        return plain.Length > 0 && char.IsAsciiLetterOrDigit(plain[0]) ? plain : "x" + plain;
    }
}
