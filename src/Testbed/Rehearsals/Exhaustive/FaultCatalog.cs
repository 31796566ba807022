using Ocf.Cli;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Lists the faults that an exhaustive rehearsal combines: each <see cref="RehearsedFault"/> on each node, link, device
/// and witness of a cluster, and the everyday operator commands.
/// </summary>
/// <remarks>
/// Each fault has a name, a title, and scenario steps in YAML. <c>LastingSteps</c> stay in force until the rehearsal
/// repairs the fault, and <c>TransientSteps</c> end by themselves. <c>IsApplicable</c> is false while the fault would
/// have no effect, and <c>Latency</c> is how long its effect may take.
/// </remarks>
internal sealed class FaultCatalog(RehearsedCluster rehearsed)
{
    /// <summary>
    /// A larger cluster has too many possible splits. Apart from isolating single nodes, it is only split into its
    /// first and second half.
    /// </summary>
    public const int MaxNodesForAllSplits = 5;

    /// <summary>About a third of the packets: enough to lose views, but too few for the node to look dead.</summary>
    private const string PacketLoss = "35%";

    private readonly ClusterConfiguration _cluster = rehearsed.Original;
    private readonly NodeId[] _nodes = [.. rehearsed.Original.AllNodes.Select(node => node)];
    private readonly QuorumSurvey _quorum = new(rehearsed.Original);

    public SearchedFault[] ListAll() =>
    [
        .. ForEachNode(ListMachineFaults), .. ListLinkFaults(), .. ListSharedComponentFaults(),
        .. rehearsed.RunningServices.SelectMany(ListServiceFaults),
        .. ForEachNode(ListOperatorCommands), .. rehearsed.RunningServices.SelectMany(ListOperatorCommands),
        new("maintenance-mode", "maintenance mode") { LastingSteps = ["maintenance-mode: true"] },
    ];

    /// <summary>
    /// Lists the faults of all nodes by kind and then by node, so that the rows which a reader compares are adjacent.
    /// </summary>
    private IEnumerable<SearchedFault> ForEachNode(Func<NodeId, string, IEnumerable<SearchedFault>> faults) =>
        from node in _nodes
        from each in faults(node, NameOf(node)).Index()
        orderby each.Index
        select each.Item;

    private IEnumerable<SearchedFault> ListMachineFaults(NodeId node, string name)
    {
        // NodesKeptOff are broken machines, which a fence device cannot boot again. RemovedNode marks a fault that
        // keeps a single node out of the cluster: NodeSymmetry reads the kind of fault and the node from it.
        var power = new SearchedFault($"power-{name}", $"{name} loses power")
        {
            LastingSteps = [$"power-off: {name}"], NodesKeptOff = NodeSet.Of(node), RemovedNode = ("power", node),
        };
        yield return power;
        // A kernel panic differs from a power loss only if there is a kdump device, which confirms it after a while.
        var kdumpSteps = CreateDeviceFaultSteps(each => each.IsKdump, "slow, takes: 10s..20s");
        if (kdumpSteps.Length > 0)
            yield return power with
            {
                Name = $"panic-{name}", Title = $"the kernel of {name} panics",
                LastingSteps = [.. kdumpSteps, .. power.LastingSteps],
                RemovedNode = null,
            };
        yield return new($"reboot-{name}", $"{name} crashes and boots")
        {
            TransientSteps = [$"crash: {{node: {name}, down-for: 1s}}"], IsApplicable = facts => facts.HasPower(node),
        };
        yield return new($"process-{name}", $"the cluster process of {name} dies")
        {
            TransientSteps = [$"kill: {name}"], IsApplicable = facts => facts.IsUp(node),
        };
        yield return new($"hang-{name}", $"{name} hangs")
        {
            LastingSteps = [$"{RehearsedFault.HangVerbFor(_cluster)}: {name}"],
            IsApplicable = facts => facts.IsUp(node),
        };
        foreach (var fault in ListNodeComponentFaults(node, name)) yield return fault;
    }

    private IEnumerable<SearchedFault> ListNodeComponentFaults(NodeId node, string name)
    {
        // In a cluster of one node, unplugging cuts no link and the clients would still reach the node. So it also
        // loses its route to the clients.
        string[] loseRouteSteps = _nodes.Length == 1 ? [$"lose-route: {name}"] : [];
        yield return new($"network-{name}", $"{name} loses the network")
        {
            LastingSteps =
            [
                .. CreateDeviceFaultSteps(DeviceKinds.NeedsNetwork, $"error, from: {name}"), $"unplug: {name}",
                .. CreateArbiterCutSteps(name),
                .. loseRouteSteps,
            ],
            RemovedNode = ("network", node),
        };
        // Unlike the fault above, this one leaves the node its way to the fence devices.
        if (_nodes.Length > 1 && _cluster.Fencing.Any(DeviceKinds.NeedsNetwork))
            yield return new($"cable-{name}", $"the cluster cable of {name} is pulled")
            {
                LastingSteps = [$"unplug: {name}", .. CreateArbiterCutSteps(name)], RemovedNode = ("cable", node),
            };
        yield return new($"processor-{name}", $"the processor of {name} is slow")
        {
            LastingSteps = [$"slow: {{node: {name}, takes: {FaultSizes.SlowProcessor}}}"],
            IsApplicable = facts => facts.IsUp(node),
        };
        if (new RuleAttributes(_cluster).FindResourcesPlacedByConnectivity().Any())
            yield return new($"route-{name}", $"{name} loses the route to its clients")
            {
                LastingSteps = [$"lose-route: {name}"], Latency = _cluster.Resources.Max(each => each.Monitor),
            };
        if (_cluster.Fencing.Any(each => each.IsWatchdog && each.Targets.Contains(node)))
            yield return new($"watchdog-{name}", $"the watchdog driver of {name} fails")
            {
                LastingSteps = CreateDeviceFaultSteps(each => each.IsWatchdog, $"driver-error, from: {name}"),
                Latency = rehearsed.HoldTime,
            };
        if (_cluster.Quorum.Witness is not null)
            yield return new($"witness-{name}", $"{name} does not reach the witness")
            {
                LastingSteps = [$"fail-witness: {{how: cut, from: {name}}}"], Latency = _quorum.LongestLease,
            };
    }

    /// <summary>Returns the steps that cut a node off from every arbiter.</summary>
    private string[] CreateArbiterCutSteps(string node) =>
        [.. _quorum.Arbiters.Select(host => $"fail-witness: {{how: cut, name: {Quote(host)}, from: {node}}}")];

    /// <summary>
    /// Lists the faults of links and networks. A cluster of two nodes needs fewer: its only link is covered by the
    /// split, and packet loss on one node equals loss on the other.
    /// </summary>
    private IEnumerable<SearchedFault> ListLinkFaults()
    {
        foreach (var side in ListSplitSides())
        {
            var names = NamesOf(side);
            var otherNames = NamesOf(_cluster.AllNodes - side);
            yield return new($"split-{string.Join('-', side.Select(NameOf))}", $"{names} | {otherNames} split")
            {
                LastingSteps = [$"drop: {{from: [{names}], to: [{otherNames}], both-ways: true}}"],
                RemovedNode = side.Count == 1 ? ("split", side.Lowest) : null,
            };
        }

        // Each pair of nodes has one link.
        var linkEndpoints = _nodes.Length > 2 ? _nodes.Select(NameOf).ToArray() : [];
        var links = linkEndpoints.SelectMany((_, i) => linkEndpoints.Skip(i + 1), (one, other) => (one, other));
        foreach (var (from, to) in links)
            yield return new($"link-{from}-{to}", $"the link from {from} to {to} is cut")
            {
                LastingSteps = [$"drop: {{from: {from}, to: {to}, both-ways: true}}"],
            };
        string[] lossyNodes = _nodes.Length == 2 ? [NameOf(_nodes[0])] : linkEndpoints;
        foreach (var name in lossyNodes)
            yield return new($"lossy-{name}", $"the links of {name} lose {PacketLoss}")
            {
                LastingSteps = [$"link: {{from: {name}, both-ways: true, loss: {PacketLoss}}}"],
            };
        // A network's failure is a fault of its own only if there is a second network.
        foreach (var network in _cluster.Networks.Count > 1 ? _cluster.Networks : [])
            yield return new($"switch-{network}", $"the network {network} fails")
            {
                LastingSteps = [$"fail-network: {{network: {Quote(network)}}}"],
            };
    }

    /// <summary>
    /// Returns the smaller side of each split. For equal halves, it returns the half with the first node.
    /// </summary>
    private IEnumerable<NodeSet> ListSplitSides()
    {
        var singles = _nodes.Select(node => NodeSet.Of(node)).ToList();
        var firstHalf = singles.Take(_nodes.Length / 2);
        // With at most five nodes, the smaller side of any split has one or two nodes.
        var pairs = singles.SelectMany((_, i) => singles.Skip(i + 1), (one, other) => one | other);
        var sides = _nodes.Length > MaxNodesForAllSplits
            ? singles.Append(firstHalf.Aggregate((all, each) => all | each))
            : singles.Concat(pairs);
        return sides.Where(side => IsSmallerSide(side) || IsHalfWithFirstNode(side));

        bool IsSmallerSide(NodeSet nodes) => 2 * nodes.Count < _nodes.Length;

        bool IsHalfWithFirstNode(NodeSet nodes) => 2 * nodes.Count == _nodes.Length && nodes.Contains(_nodes[0]);
    }

    /// <summary>Lists the faults of what the nodes share: power, disks, fence devices, witnesses and sites.</summary>
    private IEnumerable<SearchedFault> ListSharedComponentFaults() =>
    [
        new("blackout", "all nodes lose power for 10 s") { TransientSteps = ["for: 10s, power-off: all"] },
        new("slow-disks", "all disks are slow")
        {
            LastingSteps = [$"disk: {{node: all, how: slow, takes: {FaultSizes.SlowDisk}}}"],
        },
        .. _cluster.Fencing.Where(each => each.IsPoisonPill).Select(pill =>
            new SearchedFault($"disk-of-{pill.Id}", $"the disk of {pill.Id} is lost")
            {
                LastingSteps = RehearsedFault.BreakDevices([pill], "error"),
            }),
        .. _cluster.Fencing.Where(each => each is { IsWatchdog: false, IsKdump: false }).Select(device =>
            new SearchedFault($"device-{device.Id}", $"{device.Id} does not answer")
            {
                LastingSteps = RehearsedFault.BreakDevices([device], "hang"),
            }),
        .. _quorum.Arbiters.Select((host, i) => CreateWitnessLoss($"arbiter-{i + 1}", "arbiter", host)),
        .. _quorum.Disks.Select((path, i) => CreateWitnessLoss($"disk-{i + 1}", "quorum disk", path)),
        .. _quorum.Sites.Select(site =>
            new SearchedFault($"site-{site.Name.Replace('/', '-')}", $"the site {site.Name} is lost")
            {
                LastingSteps =
                [
                    // The devices that fence only nodes of this site are lost with it.
                    .. CreateDeviceFaultSteps(
                        device => site.Nodes.Contains(device.Targets) && !device.IsWatchdog, "hang"),
                    $"power-off: [{NamesOf(site.Nodes)}]",
                ],
                NodesKeptOff = site.Nodes,
            }),
    ];

    private SearchedFault CreateWitnessLoss(string name, string kind, string witness) =>
        new(name, $"the {kind} {witness} is lost")
        {
            LastingSteps = [$"fail-witness: {{how: down, name: {Quote(witness)}}}"], Latency = _quorum.LongestLease,
        };

    /// <summary>
    /// Lists the faults of one service. A service consists of groups of resources, one group for each replica. The
    /// faults hit one resource in each group: <c>Victims</c> are the resources whose death takes longest to notice,
    /// and <c>LastMembers</c> are the last enabled resources of the groups.
    /// </summary>
    private IEnumerable<SearchedFault> ListServiceFaults(RehearsedService service)
    {
        foreach (var (name, title, node, isRunning) in ListFaultTargets(service))
        {
            yield return new($"death-{name}", $"{title} dies")
            {
                TransientSteps = [.. service.Victims.Select(each => FailResourceStep(each, node, "how: die"))],
                IsApplicable = isRunning,
            };
            yield return new($"start-{name}", $"{title} dies and fails to start")
            {
                LastingSteps = [.. service.Victims.Select(each => FailResourceStep(each, node, "action: start"))],
                TransientSteps = [.. service.Victims.Select(each => FailResourceStep(each, node, "how: die"))],
                IsApplicable = isRunning,
            };
            yield return new($"agent-{name}", $"the agent of {title} hangs")
            {
                LastingSteps =
                [
                    .. from each in service.Victims
                       from action in (string[])["monitor", "stop"]
                       select FailResourceStep(each, node, $"action: {action}, how: hang"),
                ],
                IsApplicable = isRunning,
                Latency = service.Victims.Max(each => service.GetMonitorInterval(each) + each.MonitorTimeout),
            };
            if (_nodes.Length == 1) continue;
            // Make the stop action fail, and then put the node in standby, so that the cluster tries to stop it.
            yield return new($"stop-{name}", $"{title} cannot be stopped")
            {
                LastingSteps = [.. service.LastMembers.Select(each => FailResourceStep(each, node, "action: stop")),
                    $"standby: {node}"],
                IsApplicable = isRunning,
            };
        }

        static string FailResourceStep(Resource resource, string node, string failureMode) =>
            $"fail-resource: {{id: {resource.Id}, node: {node}, {failureMode}}}";
    }

    /// <summary>
    /// Returns the targets for a service's faults: wherever a single-instance service currently runs, or each node for
    /// a replicated one. <c>Node</c> is a node's name, or <c>owner(id)</c>, which a scenario resolves to the node that
    /// runs the resource. <c>Runs</c> tests whether the service is active on the target.
    /// </summary>
    private IEnumerable<(string Name, string Title, string Node, Func<IFacts, bool> Runs)> ListFaultTargets(
        RehearsedService service)
    {
        var lastMemberId = service.LastMembers.First().Id;
        return service.IsReplicated
            ? _nodes.Select(node => (
                $"{service.Id}-{NameOf(node)}", $"{service.Id} on {NameOf(node)}", NameOf(node),
                (Func<IFacts, bool>)(facts => GetActiveNodes(service, facts).Contains(node))))
            : [(service.Id, service.Id, $"owner({lastMemberId})", facts => !GetActiveNodes(service, facts).IsEmpty)];
    }

    private IEnumerable<SearchedFault> ListOperatorCommands(NodeId node, string name)
    {
        SearchedFault[] commands =
        [
            new($"standby-{name}", $"standby of {name}") { LastingSteps = [$"standby: {name}"] },
            new($"maintenance-{name}", $"maintenance of {name}") { LastingSteps = [$"maintenance: {name}"] },
            new($"leave-{name}", $"{name} leaves and starts again") { TransientSteps = [$"for: 10s, leave: {name}"] },
        ];
        foreach (var command in commands) yield return command with { IsApplicable = facts => facts.IsUp(node) };
        if (_nodes.Length > 1 && _cluster.LevelsOf(node).Count > 0)
            yield return new($"fence-{name}", $"an operator fences {name}")
            {
                TransientSteps = [$"fence: {name}"], IsApplicable = facts => facts.HasPower(node),
            };
    }

    private IEnumerable<SearchedFault> ListOperatorCommands(RehearsedService service)
    {
        var id = service.Id;
        var group = service.Groups[0].Id;
        var firstMember = service.Members.First();
        yield return new($"disable-{id}", $"{id} is disabled")
        {
            LastingSteps = [.. service.Groups.Select(each => $"config: {{disable: {each.Id}}}")],
            DisabledService = service,
        };
        yield return new($"restart-{id}", $"{id} is restarted")
        {
            TransientSteps = [$"config: {{restart: {firstMember.Id}}}"],
            IsApplicable = facts => !facts.ActiveOn(firstMember.Index).IsEmpty,
        };
        yield return new($"cleanup-{id}", $"the failures of {id} are cleaned up")
        {
            TransientSteps = [.. service.Members.Select(each => $"config: {{cleanup: {each.Id}}}")],
            IsApplicable = facts => service.Members.Any(each => facts.FailCount(each.Index) > 0),
        };
        if (!service.IsReplicated && _nodes.Length > 1)
            yield return new($"move-{id}", $"{id} is moved away")
            {
                LastingSteps = [$"ban: {{resource: {group}, node: owner({firstMember.Id})}}"],
                IsApplicable = facts => !facts.ActiveOn(firstMember.Index).IsEmpty,
            };
        var canSwitchOver = service is { NeedsPrimary: true, Groups.Count: 1 };
        foreach (var node in canSwitchOver ? _nodes : [])
            yield return new($"switchover-{id}-{NameOf(node)}", $"switchover of {id} to {NameOf(node)}")
            {
                TransientSteps = [$"switchover: {{resource: {group}, to: {NameOf(node)}}}"],
                // The target must run an instance that is not promoted.
                IsApplicable = facts =>
                    (facts.ActiveOn(firstMember.Index) - facts.PromotedOn(firstMember.Index)).Contains(node),
            };
    }

    /// <summary>Returns the nodes on which the last enabled resource of any group of the service is active.</summary>
    private static NodeSet GetActiveNodes(RehearsedService service, IFacts facts) =>
        service.LastMembers.Aggregate(NodeSet.Empty, (all, each) => all | facts.ActiveOn(each.Index));

    private static string Quote(string text) => $"'{text.Replace("'", "''")}'";

    /// <summary>Returns the steps that make the matching fence devices fail in the given way.</summary>
    private string[] CreateDeviceFaultSteps(Func<FencingDevice, bool> predicate, string failureMode) =>
        RehearsedFault.BreakDevices(_cluster.Fencing.Where(predicate), failureMode);

    private string NameOf(NodeId node) => _cluster.NameOf(node);

    private string NamesOf(NodeSet nodes) => string.Join(", ", nodes.Select(NameOf));
}
