using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// Lists the faults that an exhaustive rehearsal combines: each <see cref="RehearsedFault"/> on each node, link, device
/// and witness of a cluster, and the everyday operator commands.
/// </summary>
internal sealed class FaultCatalog(RehearsedCluster rehearsed)
{
    /// <summary>
    /// A larger cluster has too many possible splits. Apart from isolating single nodes, it is only split into its
    /// first and second half.
    /// </summary>
    public const int MostNodesForAllSplits = 5;

    /// <summary>About a third of the packets: enough to lose views, but too few for the node to look dead.</summary>
    private const string Loss = "35%";

    private readonly ClusterConfiguration _cluster = rehearsed.Given;
    private readonly NodeId[] _nodes = [.. rehearsed.Given.AllNodes.Select(node => node)];
    private readonly QuorumSurvey _quorum = new(rehearsed.Given);

    public SearchedFault[] All() =>
    [
        .. ForEachNode(OfMachine), .. OfLinks(), .. OfSharedParts(), .. rehearsed.Running.SelectMany(OfService),
        .. ForEachNode(CommandsFor), .. rehearsed.Running.SelectMany(CommandsFor),
        new("maintenance-mode", "maintenance mode") { Lasting = ["maintenance-mode: true"] },
    ];

    /// <summary>
    /// Lists the faults of all nodes by kind and then by node, so that the rows which a reader compares are adjacent.
    /// </summary>
    private IEnumerable<SearchedFault> ForEachNode(Func<NodeId, string, IEnumerable<SearchedFault>> faults) =>
        from node in _nodes
        from each in faults(node, NameOf(node)).Index()
        orderby each.Index
        select each.Item;

    private IEnumerable<SearchedFault> OfMachine(NodeId node, string name)
    {
        var power = new SearchedFault($"power-{name}", $"{name} loses power")
        {
            Lasting = [$"power-off: {name}"], KeepsOff = NodeSet.Of(node), Removes = ("power", node),
        };
        yield return power;
        var dumps = Break(each => each.IsKdump, "slow, takes: 10s..20s");
        if (dumps.Length > 0)
            yield return power with
            {
                Name = $"panic-{name}", Title = $"the kernel of {name} panics", Lasting = [.. dumps, .. power.Lasting],
                Removes = null,
            };
        yield return new($"reboot-{name}", $"{name} crashes and boots")
        {
            Passing = [$"crash: {{node: {name}, down-for: 1s}}"], Applies = facts => facts.HasPower(node),
        };
        yield return new($"process-{name}", $"the cluster process of {name} dies")
        {
            Passing = [$"kill: {name}"], Applies = facts => facts.IsUp(node),
        };
        yield return new($"hang-{name}", $"{name} hangs")
        {
            Lasting = [$"{RehearsedFault.HangIn(_cluster)}: {name}"], Applies = facts => facts.IsUp(node),
        };
        foreach (var fault in OfParts(node, name)) yield return fault;
    }

    private IEnumerable<SearchedFault> OfParts(NodeId node, string name)
    {
        // A single node has no link to unplug, and its clients would still reach it.
        string[] route = _nodes.Length == 1 ? [$"lose-route: {name}"] : [];
        yield return new($"network-{name}", $"{name} loses the network")
        {
            Lasting =
            [
                .. Break(DeviceKinds.NeedsNetwork, $"error, from: {name}"), $"unplug: {name}", .. CutOff(name),
                .. route,
            ],
            Removes = ("network", node),
        };
        if (_nodes.Length > 1 && _cluster.Fencing.Any(DeviceKinds.NeedsNetwork))
            yield return new($"cable-{name}", $"the cluster cable of {name} is pulled")
            {
                Lasting = [$"unplug: {name}", .. CutOff(name)], Removes = ("cable", node),
            };
        yield return new($"processor-{name}", $"the processor of {name} is slow")
        {
            Lasting = [$"slow: {{node: {name}, takes: {FaultSizes.SlowProcessor}}}"],
            Applies = facts => facts.IsUp(node),
        };
        if (new RuleAttributes(_cluster).PlacedByConnectivity().Any())
            yield return new($"route-{name}", $"{name} loses the route to its clients")
            {
                Lasting = [$"lose-route: {name}"], Latency = _cluster.Resources.Max(each => each.Monitor),
            };
        if (_cluster.Fencing.Any(each => each.IsWatchdog && each.Targets.Contains(node)))
            yield return new($"watchdog-{name}", $"the watchdog driver of {name} fails")
            {
                Lasting = Break(each => each.IsWatchdog, $"driver-error, from: {name}"), Latency = rehearsed.Hold,
            };
        if (_cluster.Quorum.Witness is not null)
            yield return new($"witness-{name}", $"{name} does not reach the witness")
            {
                Lasting = [$"fail-witness: {{how: cut, from: {name}}}"], Latency = _quorum.LongestLease,
            };
    }

    /// <summary>Returns the steps that cut a node off from every arbiter.</summary>
    private string[] CutOff(string node) =>
        [.. _quorum.Arbiters.Select(host => $"fail-witness: {{how: cut, name: {Quote(host)}, from: {node}}}")];

    /// <summary>
    /// Lists the faults of links and networks. A cluster of two nodes needs fewer: its only link is covered by the
    /// split, and packet loss on one node equals loss on the other.
    /// </summary>
    private IEnumerable<SearchedFault> OfLinks()
    {
        foreach (var side in Sides())
        {
            var names = NamesOf(side);
            var rest = NamesOf(_cluster.AllNodes - side);
            yield return new($"split-{string.Join('-', side.Select(NameOf))}", $"{names} | {rest} split")
            {
                Lasting = [$"drop: {{from: [{names}], to: [{rest}], both-ways: true}}"],
                Removes = side.Count == 1 ? ("split", side.Lowest) : null,
            };
        }

        var ends = _nodes.Length > 2 ? _nodes.Select(NameOf).ToArray() : [];
        foreach (var (from, to) in ends.SelectMany((_, i) => ends.Skip(i + 1), (one, other) => (one, other)))
            yield return new($"link-{from}-{to}", $"the link from {from} to {to} is cut")
            {
                Lasting = [$"drop: {{from: {from}, to: {to}, both-ways: true}}"],
            };
        string[] lossyNodes = _nodes.Length == 2 ? [NameOf(_nodes[0])] : ends;
        foreach (var name in lossyNodes)
            yield return new($"lossy-{name}", $"the links of {name} lose {Loss}")
            {
                Lasting = [$"link: {{from: {name}, both-ways: true, loss: {Loss}}}"],
            };
        foreach (var network in _cluster.Networks.Count > 1 ? _cluster.Networks : [])
            yield return new($"switch-{network}", $"the network {network} fails")
            {
                Lasting = [$"fail-network: {{network: {Quote(network)}}}"],
            };
    }

    /// <summary>
    /// Returns the smaller side of each split. For equal halves, it returns the half with the first node.
    /// </summary>
    private IEnumerable<NodeSet> Sides()
    {
        var singles = _nodes.Select(node => NodeSet.Of(node)).ToList();
        var firstHalf = singles.Take(_nodes.Length / 2);
        var pairs = singles.SelectMany((_, i) => singles.Skip(i + 1), (one, other) => one | other);
        var sides = _nodes.Length > MostNodesForAllSplits
            ? singles.Append(firstHalf.Aggregate((all, each) => all | each))
            : singles.Concat(pairs);
        return sides.Where(side =>
            2 * side.Count < _nodes.Length || (2 * side.Count == _nodes.Length && side.Contains(_nodes[0])));
    }

    /// <summary>Lists the faults of what the nodes share: power, disks, fence devices, witnesses and sites.</summary>
    private IEnumerable<SearchedFault> OfSharedParts() =>
    [
        new("blackout", "all nodes lose power for 10 s") { Passing = ["for: 10s, power-off: all"] },
        new("slow-disks", "all disks are slow")
        {
            Lasting = [$"disk: {{node: all, how: slow, takes: {FaultSizes.SlowDisk}}}"],
        },
        .. _cluster.Fencing.Where(each => each.IsPoisonPill).Select(pill =>
            new SearchedFault($"disk-of-{pill.Id}", $"the disk of {pill.Id} is lost")
            {
                Lasting = RehearsedFault.Break([pill], "error"),
            }),
        .. _cluster.Fencing.Where(each => each is { IsWatchdog: false, IsKdump: false }).Select(device =>
            new SearchedFault($"device-{device.Id}", $"{device.Id} does not answer")
            {
                Lasting = RehearsedFault.Break([device], "hang"),
            }),
        .. _quorum.Arbiters.Select((host, i) => LossOfWitness($"arbiter-{i + 1}", "arbiter", host)),
        .. _quorum.Disks.Select((path, i) => LossOfWitness($"disk-{i + 1}", "quorum disk", path)),
        .. _quorum.Sites.Select(site =>
            new SearchedFault($"site-{site.Name.Replace('/', '-')}", $"the site {site.Name} is lost")
            {
                Lasting =
                [
                    .. Break(device => site.Nodes.Contains(device.Targets) && !device.IsWatchdog, "hang"),
                    $"power-off: [{NamesOf(site.Nodes)}]",
                ],
                KeepsOff = site.Nodes,
            }),
    ];

    private SearchedFault LossOfWitness(string name, string kind, string witness) =>
        new(name, $"the {kind} {witness} is lost")
        {
            Lasting = [$"fail-witness: {{how: down, name: {Quote(witness)}}}"], Latency = _quorum.LongestLease,
        };

    private IEnumerable<SearchedFault> OfService(RehearsedService service)
    {
        foreach (var (name, title, node, runs) in PlacesOf(service))
        {
            yield return new($"death-{name}", $"{title} dies")
            {
                Passing = [.. service.Victims.Select(each => Fail(each, node, "how: die"))],
                Applies = runs,
            };
            yield return new($"start-{name}", $"{title} dies and fails to start")
            {
                Lasting = [.. service.Victims.Select(each => Fail(each, node, "action: start"))],
                Passing = [.. service.Victims.Select(each => Fail(each, node, "how: die"))],
                Applies = runs,
            };
            yield return new($"agent-{name}", $"the agent of {title} hangs")
            {
                Lasting =
                [
                    .. from each in service.Victims
                       from action in (string[])["monitor", "stop"]
                       select Fail(each, node, $"action: {action}, how: hang"),
                ],
                Applies = runs, Latency = service.Victims.Max(each => service.MonitorOf(each) + each.MonitorTimeout),
            };
            if (_nodes.Length == 1) continue;
            yield return new($"stop-{name}", $"{title} cannot be stopped")
            {
                Lasting = [.. service.LastMembers.Select(each => Fail(each, node, "action: stop")), $"standby: {node}"],
                Applies = runs,
            };
        }

        static string Fail(Resource resource, string node, string how) =>
            $"fail-resource: {{id: {resource.Id}, node: {node}, {how}}}";
    }

    /// <summary>
    /// Returns the targets for a service's faults: wherever a single-instance service currently runs, or each node for
    /// a replicated one.
    /// </summary>
    private IEnumerable<(string Name, string Title, string Node, Func<IFacts, bool> Runs)> PlacesOf(
        RehearsedService service)
    {
        var last = service.LastMembers.First().Id;
        return service.IsReplicated
            ? _nodes.Select(node => (
                $"{service.Id}-{NameOf(node)}", $"{service.Id} on {NameOf(node)}", NameOf(node),
                (Func<IFacts, bool>)(facts => ActiveOn(service, facts).Contains(node))))
            : [(service.Id, service.Id, $"owner({last})", facts => !ActiveOn(service, facts).IsEmpty)];
    }

    private IEnumerable<SearchedFault> CommandsFor(NodeId node, string name)
    {
        SearchedFault[] commands =
        [
            new($"standby-{name}", $"standby of {name}") { Lasting = [$"standby: {name}"] },
            new($"maintenance-{name}", $"maintenance of {name}") { Lasting = [$"maintenance: {name}"] },
            new($"leave-{name}", $"{name} leaves and starts again") { Passing = [$"for: 10s, leave: {name}"] },
        ];
        foreach (var command in commands) yield return command with { Applies = facts => facts.IsUp(node) };
        if (_nodes.Length > 1 && _cluster.LevelsOf(node).Count > 0)
            yield return new($"fence-{name}", $"an operator fences {name}")
            {
                Passing = [$"fence: {name}"], Applies = facts => facts.HasPower(node),
            };
    }

    private IEnumerable<SearchedFault> CommandsFor(RehearsedService service)
    {
        var id = service.Id;
        var group = service.Groups[0].Id;
        var first = service.Members.First();
        yield return new($"disable-{id}", $"{id} is disabled")
        {
            Lasting = [.. service.Groups.Select(each => $"config: {{disable: {each.Id}}}")], Disables = service,
        };
        yield return new($"restart-{id}", $"{id} is restarted")
        {
            Passing = [$"config: {{restart: {first.Id}}}"], Applies = facts => !facts.ActiveOn(first.Index).IsEmpty,
        };
        yield return new($"cleanup-{id}", $"the failures of {id} are cleaned up")
        {
            Passing = [.. service.Members.Select(each => $"config: {{cleanup: {each.Id}}}")],
            Applies = facts => service.Members.Any(each => facts.FailCount(each.Index) > 0),
        };
        if (!service.IsReplicated && _nodes.Length > 1)
            yield return new($"move-{id}", $"{id} is moved away")
            {
                Lasting = [$"ban: {{resource: {group}, node: owner({first.Id})}}"],
                Applies = facts => !facts.ActiveOn(first.Index).IsEmpty,
            };
        var canSwitchOver = service is { NeedsPrimary: true, Groups.Count: 1 };
        foreach (var node in canSwitchOver ? _nodes : [])
            yield return new($"switchover-{id}-{NameOf(node)}", $"switchover of {id} to {NameOf(node)}")
            {
                Passing = [$"switchover: {{resource: {group}, to: {NameOf(node)}}}"],
                Applies = facts => (facts.ActiveOn(first.Index) - facts.PromotedOn(first.Index)).Contains(node),
            };
    }

    private static NodeSet ActiveOn(RehearsedService service, IFacts facts) =>
        service.LastMembers.Aggregate(NodeSet.Empty, (all, each) => all | facts.ActiveOn(each.Index));

    private static string Quote(string text) => $"'{text.Replace("'", "''")}'";

    /// <summary>Returns the steps that make the matching fence devices fail in the given way.</summary>
    private string[] Break(Func<FencingDevice, bool> which, string how) =>
        RehearsedFault.Break(_cluster.Fencing.Where(which), how);

    private string NameOf(NodeId node) => _cluster.NameOf(node);

    private string NamesOf(NodeSet nodes) => string.Join(", ", nodes.Select(NameOf));
}
