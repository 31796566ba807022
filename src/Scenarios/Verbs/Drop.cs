namespace Ocf.Scenarios;

/// <summary>
/// A verb that drops every packet from some nodes to others, in one direction unless <c>BothWays</c> is set.
/// </summary>
public sealed record Drop(NodeSelector From, NodeSelector To, bool BothWays) : DirectVerb
{
    internal static VerbKind Word { get; } = new(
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
        For = UseOfFor.Allowed,
        Cures = ["heal"],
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

    public override VerbKind Kind => Word;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override FailureDomain Domain => FailureDomain.Network;

    internal override IReadOnlyList<Act> Needs => [Act.CutLinks];

    public override bool IsEndedBy(Verb later) => later is Heal { IsFull: true };

    internal override YamlNode Write(StepWriter steps) => LinkText.WriteEnds(steps.Nodes, From, To, BothWays).Mapping;

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose)
    {
        var from = choose.Any(From);
        return [this with { From = from, To = choose.Any(To) }];
    }

    internal override Action Do(IStage stage)
    {
        var fault = new LinkFault { Cut = true };
        var cables = stage.Acts.Cables;
        cables.Add(fault, From.Named, To.Named, BothWays);
        var packets = $"packets from {stage.Cluster.NamesOf(From.Named)} to {stage.Cluster.NamesOf(To.Named)}";
        stage.Report("drop", node: null, $"{packets} are lost{(BothWays ? ", both ways" : "")}");
        return () =>
        {
            cables.Remove(fault);
            stage.Report(node: null, new Healed($"{packets} arrive again"));
        };
    }

    private static Drop? Read(VerbReading reading, YamlNode value)
    {
        if (reading.Mapping(value) is not { } drop) return null;
        var from = reading.Nodes(drop.Require("from"), "'from'");
        var to = reading.Nodes(drop.Require("to"), "'to'");
        var bothWays = reading.Values.Flag(drop.Get("both-ways"), "'both-ways'", otherwise: false);
        reading.ReadFor(drop);
        drop.Finish();
        LinkText.CheckEnds(reading, value, from, to);
        return from is null || to is null ? null : new Drop(from, to, bothWays);
    }
}
