namespace Ocf.Scenarios;

/// <summary>
/// A verb that drops every packet from some nodes to others, in one direction unless <c>BothWays</c> is set.
/// </summary>
public sealed record Drop(NodeSelector From, NodeSelector To, bool BothWays) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "drop", VerbFamily.Network,
        """
        description: >-
          Drops every packet from some nodes to others. Allowed keys: from, to, both-ways and for.
        $ref: "#/definitions/link"
        examples:
          - {from: n1, to: [n2, n3]}
        """,
        Read)
    {
        For = UseOfFor.Allowed, // The step may have a 'for', which limits the fault's duration.
        Cures = ["heal"], // The verbs that end the fault.

        // How a swarm recognises this fault, and how it generates one.
        Faults =
        [
            new(
                "drop",
                "All packets of one direction are lost.",
                Weight: 8,
                ChaosNeeds.TwoNodes,
                IsSafe: true,
                verb => verb is Drop,
                draw => new(
                    new Drop(draw.Node, draw.OneOf(draw.RandomNode, NodeSelector.All), BothWays: false),
                    draw.Lasts(leastMs: 100, mostMs: 25_000))),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override FailureDomain Domain => FailureDomain.Network;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.CutLinks];

    public override bool IsEndedBy(Verb later) => later is Heal { HealsAllNodes: true };

    internal override YamlNode Write(StepWriter steps) =>
        LinkYaml.WriteEndpoints(steps.Nodes, From, To, BothWays).Mapping;

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver)
    {
        var from = resolver.ResolveAny(From);
        return [this with { From = from, To = resolver.ResolveAny(To) }];
    }

    internal override Action Execute(IScenarioHost host)
    {
        var fault = new LinkFault { IsCut = true };
        var cables = host.Injector.Cables;
        cables.Add(fault, From.Named, To.Named, BothWays);
        var packets = $"packets from {host.Cluster.NamesOf(From.Named)} to {host.Cluster.NamesOf(To.Named)}";
        host.Report("drop", node: null, $"{packets} are lost{(BothWays ? ", both ways" : "")}");
        return () =>
        {
            cables.Remove(fault);
            host.Report(node: null, new Healed($"{packets} arrive again"));
        };
    }

    private static Drop? Read(VerbParseContext reading, YamlNode value)
    {
        if (reading.ReadMapping(value) is not { } drop) return null;
        var from = reading.ReadNodes(drop.Require("from"), "'from'");
        var to = reading.ReadNodes(drop.Require("to"), "'to'");
        var bothWays = reading.Values.Flag(drop.Get("both-ways"), "'both-ways'", otherwise: false);
        reading.ReadFor(drop);
        drop.Finish();
        LinkYaml.RejectSelfLink(reading, value, from, to);
        return from is null || to is null ? null : new Drop(from, to, bothWays);
    }
}
