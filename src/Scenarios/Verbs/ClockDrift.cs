namespace Ocf.Scenarios;

/// <summary>
/// A verb that makes the nodes' clocks drift from now on, by the given number of microseconds per second.
/// </summary>
public sealed record ClockDrift(NodeSelector Nodes, int RatePpm) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "clock-drift", VerbFamily.Clocks,
        """
        description: The clock of a node, and its timers, run too fast or too slow from now on.
        type: object
        required: [node, rate]
        additionalProperties: false
        properties:
          node: {$ref: "#/definitions/nodes", description: The nodes that the verb affects.}
          rate: {$ref: "#/definitions/ppm", description: How much faster than true time the clock runs.}
        examples:
          - {node: n2, rate: 500ppm}
        """,
        (reading, value) => reading.ReadNodeMapping(
            value, (nodes, drift) => new ClockDrift(nodes, reading.Values.RatePpm(drift.Require("rate"), "'rate'"))))
    {
        // A step may give "for", the time after which the drift is undone.
        For = UseOfFor.Allowed,
        // The fault that a swarm may draw: a drift of up to 5% in either direction, for 1 to 25 seconds.
        Faults =
        [
            new("clock-drift", "A clock runs too fast or too slow.", Weight: 3, ChaosNeeds.Nodes, IsSafe: true,
                verb => verb is ClockDrift,
                draw => new(
                    new ClockDrift(draw.Node, (int)draw.Between(-50_000, 50_000)),
                    draw.Lasts(leastMs: 1_000, mostMs: 25_000))),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.DriftClock];

    internal override YamlNode Write(StepWriter steps) =>
        steps.CreateNodeMapping(Nodes).Add("rate", PartsText.WriteRate(RatePpm)).Mapping;

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [this with { Nodes = resolver.ResolveRunning(Nodes) }];

    /// <summary>Sets the drift of each node, and returns an action that restores the previous rates.</summary>
    internal override Action Execute(IScenarioHost host)
    {
        var undoActions = new List<Action>();
        foreach (var node in Nodes.Named)
        {
            var previousRatePpm = host.Injector.DriftClock(node, RatePpm);
            undoActions.Add(() => host.Injector.DriftClock(node, previousRatePpm));
        }

        return () => undoActions.ForEach(undo => undo());
    }
}
