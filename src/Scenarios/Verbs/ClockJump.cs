namespace Ocf.Scenarios;

/// <summary>A verb that sets the nodes' wall clocks forward or back.</summary>
public sealed record ClockJump(NodeSelector Nodes, TimeSpan By) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "clock-jump", VerbFamily.Clocks,
        """
        description: >-
          Sets the wall clock of a node forward or back. Timers use a monotonic clock, which does not jump.
        type: object
        required: [node, by]
        additionalProperties: false
        properties:
          node: {$ref: "#/definitions/nodes", description: The nodes that the verb affects.}
          by: {$ref: "#/definitions/signed", description: The size of the jump.}
        examples:
          - {node: n1, by: "-1h"}
        """,
        (reading, value) => reading.ReadNodeMapping(
            value, (nodes, jump) => new ClockJump(nodes, reading.Values.SignedTime(jump.Require("by"), "'by'"))))
    {
        Faults =
        [
            new(
                "clock-jump",
                "A clock is set forward or back.",
                Weight: 2,
                ChaosNeeds.Nodes,
                IsSafe: true,
                verb => verb is ClockJump,
                draw => new(new ClockJump(draw.Node, TimeSpan.FromSeconds(draw.Between(-3_600, 3_600))), For: null)),
        ],
    };

    public override VerbKind Kind => Definition;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.SetClock];

    internal override YamlNode Write(StepWriter steps) =>
        steps.CreateNodeMapping(Nodes).Add("by", TimeText.Write(By)).Mapping;

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [this with { Nodes = resolver.ResolveRunning(Nodes) }];

    internal override Action Execute(IScenarioHost host)
    {
        foreach (var node in Nodes.Named) host.Injector.SetClock(node, By);
        return NoUndo;
    }
}
