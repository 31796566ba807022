namespace Ocf.Scenarios;

/// <summary>
/// A verb that makes one of several networks lose the packets of some nodes, as with a broken cable, card or switch.
/// </summary>
/// <param name="Network">The network's name in the cluster configuration.</param>
public sealed record FailNetwork(string Network, NodeSelector Nodes, Probability Loss) : DirectVerb
{
    internal static VerbKind Word { get; } = new(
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

    public override VerbKind Kind => Word;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override FailureDomain Domain => FailureDomain.Network;

    internal override IReadOnlyList<Act> Needs => [Act.CutLinks];

    public override bool IsEndedBy(Verb later) => later is Heal { IsFull: true };

    internal override YamlNode Write(StepWriter steps) => new MappingBuilder()
        .Add("network", Network)
        .Add("node", steps.Nodes.Write(Nodes))
        .AddPercent("loss", Loss == Probability.Always ? null : Loss)
        .Mapping;

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [this with { Nodes = choose.Any(Nodes) }];

    internal override Action Do(IStage stage)
    {
        var fault = new LinkFault { OfOneNetwork = (stage.Cluster.Networks.ToList().IndexOf(Network), Loss) };
        var cables = stage.Acts.Cables;
        cables.Add(fault, Nodes.Named, stage.Cluster.AllNodes, bothWays: true);
        var share = Loss == Probability.Always ? "all" : "some";
        var nodes = stage.Cluster.NamesOf(Nodes.Named);
        stage.Report("fail-network", node: null, $"the network {Network} loses {share} packets of {nodes}");
        return () =>
        {
            cables.Remove(fault);
            stage.Report(node: null, new Healed($"the network {Network} carries the packets of {nodes} again"));
        };
    }

    private static FailNetwork? Read(VerbReading reading, YamlNode value)
    {
        if (reading.Mapping(value) is not { } fault) return null;
        var name = reading.Values.Scalar(fault.Require("network"), "'network'");
        var nodes = fault.Get("node") is { } named ? reading.Nodes(named, "'node'") : NodeSelector.All;
        var loss = reading.Values.Percent(fault.Get("loss"), "'loss'") ?? Probability.Always;
        reading.ReadFor(fault);
        fault.Finish();
        if (name is null || nodes is null) return null;
        var known = reading.Cluster.Networks;
        if (known.Contains(name.Value)) return new FailNetwork(name.Value, nodes, loss);
        var hint = known.Count > 0
            ? Suggestion.Hint(name.Value, known, "networks")
            : " The cluster has a single one; write networks: [lan, backup] there";
        reading.Error(name.Place, Codes.UnknownWord, $"unknown network '{name.Value}'.{hint}");
        return null;
    }
}
