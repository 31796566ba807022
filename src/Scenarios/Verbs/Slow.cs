namespace Ocf.Scenarios;

/// <summary>
/// A verb that slows down a node's processor, until <see cref="Step.For"/> has passed or a later step changes the
/// speed.
/// </summary>
/// <param name="Takes">The time that the cluster process takes for each input. Zero restores the normal speed.</param>
public sealed record Slow(NodeSelector Nodes, SpanDistribution Takes) : DirectVerb
{
    internal static VerbKind Word { get; } = new(
        "slow", VerbFamily.Machines,
        """
        description: The processor is slow, so that the cluster process takes some time for each input.
        type: object
        required: [node, takes]
        additionalProperties: false
        properties:
          node: {$ref: "#/definitions/nodes", description: The nodes that the verb affects.}
          takes:
            $ref: "#/definitions/span"
            description: How long the cluster process takes for each input; 0s restores its speed.
          for:
            $ref: "#/definitions/span"
            description: The processor has its normal speed again after this time.
        examples:
          - {node: n1, takes: 10ms..200ms, for: 30s}
        """,
        (reading, value) => reading.Mapped(value, (nodes, slow) =>
        {
            var takes = reading.Values.Span(slow.Require("takes"), "'takes'");
            reading.ReadFor(slow);
            return takes is null ? null : new Slow(nodes, takes);
        }))
    {
        For = UseOfFor.Allowed,
        Faults =
        [
            new("slow-cpu", "The cluster process is slow with each input.", Weight: 4, ChaosNeeds.Nodes, IsSafe: true,
                verb => verb is Slow,
                draw => new(
                    new Slow(draw.Node, draw.UpTo(leastMs: 1, mostMs: 400)), draw.Lasts(leastMs: 500, mostMs: 25_000))),
        ],
    };

    public override VerbKind Kind => Word;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override FailureDomain Domain => FailureDomain.Of(Nodes);

    internal override IReadOnlyList<Act> Needs => [Act.SlowMachine];

    internal override YamlNode Write(StepWriter steps) => steps.Node(Nodes).AddSpan("takes", Takes).Mapping;

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [this with { Nodes = choose.Up(Nodes) }];

    internal override Action Do(IStage stage)
    {
        foreach (var node in Nodes.Named) stage.Acts.Slow(node, Takes == SpanDistribution.Zero ? null : Takes);
        return () =>
        {
            foreach (var node in Nodes.Named) stage.Acts.Slow(node, takes: null);
        };
    }
}
