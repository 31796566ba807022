namespace Ocf.Scenarios;

/// <summary>
/// A verb that slows down a node's processor, until <see cref="Step.For"/> has passed or a later step changes the
/// speed.
/// </summary>
/// <param name="Takes">The time that the cluster process takes for each input. Zero restores the normal speed.</param>
public sealed record Slow(NodeSelector Nodes, SpanDistribution Takes) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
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
        (reading, value) => reading.ReadNodeMapping(value, (nodes, slow) =>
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

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override FailureDomain Domain => FailureDomain.ForNodes(Nodes);

    internal override IReadOnlyList<Act> RequiredOperations => [Act.SlowMachine];

    internal override YamlNode Write(StepWriter steps) =>
        steps.CreateNodeMapping(Nodes).AddSpan("takes", Takes).Mapping;

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [this with { Nodes = resolver.ResolveRunning(Nodes) }];

    internal override Action Execute(IScenarioHost host)
    {
        foreach (var node in Nodes.Named) host.Injector.SlowDown(node, Takes == SpanDistribution.Zero ? null : Takes);
        return () =>
        {
            foreach (var node in Nodes.Named) host.Injector.SlowDown(node, latency: null);
        };
    }
}
