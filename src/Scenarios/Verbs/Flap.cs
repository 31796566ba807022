namespace Ocf.Scenarios;

/// <summary>
/// A verb that makes links go down and up repeatedly, like a loose plug or a switch that keeps restarting. All the
/// links switch together, beginning with down, and everything sent while they are down is lost. The flapping ends when
/// they are healed or <see cref="Step.For"/> has passed. Checkers treat the links as unhealthy even while they are up.
/// </summary>
/// <param name="Up">How long the links are up, sampled for each cycle.</param>
/// <param name="Down">How long the links are down, sampled for each cycle.</param>
public sealed record Flap(
    NodeSelector From, NodeSelector To, bool BothWays, SpanDistribution Up, SpanDistribution Down) : DirectVerb
{
    /// <summary>Links that flap faster would fill the run with nothing else.</summary>
    private static readonly TimeSpan ShortestPhase = TimeSpan.FromMilliseconds(1);

    internal static VerbKind Definition { get; } = new(
        "flap", VerbFamily.Network,
        """
        description: Links that go down and up repeatedly, beginning with down.
        type: object
        required: [from, up, down]
        additionalProperties: false
        properties:
          from: {$ref: "#/definitions/nodes", description: The nodes at one end of the links.}
          to:
            $ref: "#/definitions/nodes"
            description: The nodes at the other end. The default is all nodes.
          both-ways:
            type: boolean
            default: true
            description: Whether the other direction is affected too.
          up:
            $ref: "#/definitions/span"
            description: How long the links are up, drawn each time; at least 1ms.
          down:
            $ref: "#/definitions/span"
            description: How long the links are down, drawn each time; at least 1ms.
          for: {$ref: "#/definitions/span", description: The links stay up after this time.}
        examples:
          - {from: n1, up: 500ms..3s, down: 200ms, for: 1m}
        """,
        Read)
    {
        For = UseOfFor.Allowed,
        Cures = ["heal"],
        Faults =
        [
            new(
                "flap",
                "A link goes down and up repeatedly.",
                Weight: 4,
                ChaosNeeds.TwoNodes,
                IsSafe: true,
                verb => verb is Flap,
                draw => new(
                    new Flap(
                        draw.Node,
                        draw.OneOf(draw.RandomNode, NodeSelector.All),
                        draw.CoinFlip,
                        draw.UpTo(leastMs: 50, mostMs: 4_000),
                        draw.UpTo(leastMs: 50, mostMs: 4_000)),
                    draw.Lasts(leastMs: 500, mostMs: 25_000))),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override FailureDomain Domain => FailureDomain.Network;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.CutLinks];

    public override bool IsEndedBy(Verb later) => later is Heal { HealsAllNodes: true };

    internal override YamlNode Write(StepWriter steps) => LinkYaml
        .WriteEndpoints(steps.Nodes, From, To, BothWays, bothWaysByDefault: true)
        .AddSpan("up", Up)
        .AddSpan("down", Down)
        .Mapping;

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver)
    {
        var from = resolver.ResolveAny(From);
        return [this with { From = from, To = resolver.ResolveAny(To) }];
    }

    internal override Action Execute(IScenarioHost host)
    {
        var fault = new LinkFault { IsFlapping = true };
        var cables = host.Injector.Cables;
        cables.Add(fault, From.Named, To.Named, BothWays);
        var links = $"links from {host.Cluster.NamesOf(From.Named)} to {host.Cluster.NamesOf(To.Named)}";
        var random = new RandomSource(host.Choices, "flap", $"{links} from {host.Now.Ticks}");
        Toggle();
        return () =>
        {
            cables.Remove(fault);
            host.Report(node: null, new Healed($"{links} flap no more"));
        };

        void Toggle()
        {
            if (!cables.IsActive(fault)) return;
            fault.IsCut = !fault.IsCut;
            cables.Refresh(fault);
            host.Report("flap", node: null, $"{links} go {(fault.IsCut ? "down" : "up")}");
            host.Schedule(random.DrawTime(fault.IsCut ? Down : Up), Toggle);
        }
    }

    private static Flap? Read(VerbParseContext reading, YamlNode value)
    {
        if (reading.ReadMapping(value) is not { } flap) return null;
        var from = reading.ReadNodes(flap.Require("from"), "'from'");
        var to = reading.ReadNodes(flap.Get("to"), "'to'") ?? NodeSelector.All;
        var bothWays = reading.Values.Flag(flap.Get("both-ways"), "'both-ways'", otherwise: true);
        var up = ReadPhase(reading, flap.Require("up"), "'up'");
        var down = ReadPhase(reading, flap.Require("down"), "'down'");
        reading.ReadFor(flap);
        flap.Finish();
        LinkYaml.RejectSelfLink(reading, value, from, to);
        return from is null || up is null || down is null ? null : new Flap(from, to, bothWays, up, down);
    }

    private static SpanDistribution? ReadPhase(VerbParseContext reading, YamlNode? node, string keyName)
    {
        if (reading.Values.Span(node, keyName) is not { } span) return null;
        if (span.First >= ShortestPhase) return span;
        reading.ReportError(node?.Place ?? default, Codes.OutOfBounds, $"{keyName} must be 1ms or longer");
        return null;
    }
}
