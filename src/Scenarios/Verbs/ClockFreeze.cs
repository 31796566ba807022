namespace Ocf.Scenarios;

/// <summary>
/// A verb that stops the nodes' clocks for the duration of <see cref="Step.For"/>. They then continue from where they
/// stopped.
/// </summary>
public sealed record ClockFreeze(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "clock-freeze", VerbFamily.Clocks,
        """
        description: The clocks of the node freeze, and no timer expires. The key 'for' is required.
        $ref: "#/definitions/target"
        examples:
          - {node: n1, for: 10s}
        """,
        (reading, value) => reading.ReadNodesOrMapping(value, (nodes, _) => new ClockFreeze(nodes)))
    {
        For = UseOfFor.Needed,
        ForSays = "how long the clocks stand still",
        // How a swarm generates this verb: as a fault on one node that lasts from 0.1 to 20 seconds.
        Faults =
        [
            new(
                "clock-freeze",
                "The clocks of a node freeze, and no timer expires.",
                Weight: 3,
                ChaosNeeds.Nodes,
                IsSafe: true,
                verb => verb is ClockFreeze,
                draw => new(new ClockFreeze(draw.Node), draw.Lasts(leastMs: 100, mostMs: 20_000))),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.FreezeClock];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [new ClockFreeze(resolver.ResolveRunning(Nodes))];

    /// <summary>Freezes the clocks, and returns the action that lets them run again.</summary>
    internal override Action Execute(IScenarioHost host)
    {
        foreach (var node in Nodes.Named) host.Injector.FreezeClock(node);
        return () =>
        {
            foreach (var node in Nodes.Named) host.Injector.ThawClock(node);
        };
    }
}
