namespace Ocf.Scenarios;

/// <summary>
/// A verb that makes one of several networks lose the packets of some nodes, as with a broken cable, card or switch.
/// </summary>
/// <param name="Network">The network's name in the cluster configuration.</param>
public sealed record FailNetwork(string Network, NodeSelector Nodes, Probability Loss) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "fail-network", VerbFamily.Network,
        """
        description: >-
          One of the cluster's networks loses the packets from and to these nodes. The other verbs for links, and the
          key 'network' of the file, say what all networks do together.
        type: object
        additionalProperties: false
        required: [network]
        properties:
          network: {type: string, description: "One of 'networks' of the cluster."}
          node: {$ref: "#/definitions/nodes", description: The nodes that are hit., default: all}
          loss: {$ref: "#/definitions/percent", description: The share of packets that is lost., default: 100%}
          for: {$ref: "#/definitions/span", description: After this time the network works again.}
        examples:
          - {network: lan, node: n1, for: 20s}
        """,
        Read)
    {
        For = UseOfFor.Allowed,
        Cures = ["heal"],
        Faults =
        [
            new(
                "fail-network",
                "One of several networks loses many packets, or all.",
                Weight: 8,
                ChaosNeeds.Networks,
                IsSafe: true,
                verb => verb is FailNetwork,
                draw => new(
                    new FailNetwork(
                        draw.OneOf([.. draw.Cluster.Networks]), draw.OneOf(draw.Node, NodeSelector.All),
                        draw.OneOf(Probability.Always, draw.Percent(least: 1, most: 90))),
                    draw.Lasts(leastMs: 100, mostMs: 25_000))),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override FailureDomain Domain => FailureDomain.Network;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.CutLinks];

    public override bool IsEndedBy(Verb later) => later is Heal { HealsAllNodes: true };

    internal override YamlNode Write(StepWriter steps) => new MappingBuilder()
        .Add("network", Network)
        .Add("node", steps.Nodes.Write(Nodes))
        .AddPercent("loss", Loss == Probability.Always ? null : Loss)
        .Mapping;

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [this with { Nodes = resolver.ResolveAny(Nodes) }];

    internal override Action Execute(IScenarioHost host)
    {
        var fault = new LinkFault { SingleNetworkLoss = (host.Cluster.Networks.ToList().IndexOf(Network), Loss) };
        var cables = host.Injector.Cables;
        cables.Add(fault, Nodes.Named, host.Cluster.AllNodes, bothWays: true);
        var share = Loss == Probability.Always ? "all" : "some";
        var nodes = host.Cluster.NamesOf(Nodes.Named);
        host.Report("fail-network", node: null, $"the network {Network} loses {share} packets of {nodes}");
        return () =>
        {
            cables.Remove(fault);
            host.Report(node: null, new Healed($"the network {Network} carries the packets of {nodes} again"));
        };
    }

    private static FailNetwork? Read(VerbParseContext reading, YamlNode value)
    {
        if (reading.ReadMapping(value) is not { } fault) return null;
        var name = reading.Values.Scalar(fault.Require("network"), "'network'");
        var nodes = fault.Get("node") is { } nodesValue ? reading.ReadNodes(nodesValue, "'node'") : NodeSelector.All;
        var loss = reading.Values.Percent(fault.Get("loss"), "'loss'") ?? Probability.Always;
        reading.ReadFor(fault);
        fault.Finish();
        if (name is null || nodes is null) return null;
        var networks = reading.Cluster.Networks;
        if (networks.Contains(name.Value)) return new FailNetwork(name.Value, nodes, loss);
        var hint = networks.Count > 0
            ? Suggestion.Hint(name.Value, networks, "networks")
            : " The cluster has a single one; write networks: [lan, backup] there";
        reading.ReportError(name.Place, Codes.UnknownWord, $"unknown network '{name.Value}'.{hint}");
        return null;
    }
}
