namespace Ocf.Scenarios;

/// <summary>
/// A verb that freezes the whole machine, including its clock and agents, for the duration of <see cref="Step.For"/>.
/// The machine then resumes without noticing. Meanwhile its packets are lost, but it still holds its resources.
/// </summary>
public sealed record Suspend(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "suspend", VerbFamily.Machines,
        """
        description: >-
          The whole machine is suspended, with its clock and agents, and resumes without noticing. Needs
          for.
        $ref: "#/definitions/target"
        examples:
          - {node: n1, for: 20s}
        """,
        (reading, value) => reading.ReadNodesOrMapping(value, (nodes, _) => new Suspend(nodes)))
    {
        For = UseOfFor.Needed,
        ForSays = "how long the machine stands still",
        // How a swarm generates this verb: as a fault on one node that lasts from 0.1 to 20 seconds.
        Faults =
        [
            new(
                "suspend",
                "The whole machine is suspended.",
                Weight: 4,
                // A frozen machine freezes its watchdog too, so fencing by watchdog could not work.
                ChaosNeeds.NoWatchdog,
                IsSafe: true,
                verb => verb is Suspend,
                draw => new(new Suspend(draw.Node), draw.Lasts(leastMs: 100, mostMs: 20_000))),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override FailureDomain Domain => FailureDomain.ForNodes(Nodes);

    internal override IReadOnlyList<Act> RequiredOperations => [Act.SuspendMachine];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [new Suspend(resolver.ResolvePowered(Nodes))];

    /// <summary>Suspends the machines, and returns the action that resumes them.</summary>
    internal override Action Execute(IScenarioHost host)
    {
        foreach (var node in Nodes.Named) host.Injector.Suspend(node);
        return () =>
        {
            foreach (var node in Nodes.Named) host.Injector.Wake(node);
        };
    }
}
