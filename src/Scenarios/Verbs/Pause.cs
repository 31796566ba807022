namespace Ocf.Scenarios;

/// <summary>
/// A verb that freezes the cluster process, as SIGSTOP does, for the duration of <see cref="Step.For"/>. Resources keep
/// running.
/// </summary>
public sealed record Pause(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "pause", VerbFamily.Machines,
        """
        description: The cluster process is paused, as by SIGSTOP. Its resources keep running. 'for' is required.
        $ref: "#/definitions/target"
        examples:
          - {node: dc, for: 5s}
        """,
        (reading, value) => reading.ReadNodesOrMapping(value, (nodes, _) => new Pause(nodes)))
    {
        // The step must have a 'for'. ForSays explains that key in the error message.
        For = UseOfFor.Needed,
        ForSays = "how long the process stands still",

        // How a swarm recognises this fault, and how it generates one.
        Faults =
        [
            new("pause", "The cluster process is paused (SIGSTOP).", Weight: 8, ChaosNeeds.Nodes, IsSafe: true,
                verb => verb is Pause,
                draw => new(new Pause(draw.Node), draw.Lasts(leastMs: 100, mostMs: 20_000))),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override FailureDomain Domain => FailureDomain.ForNodes(Nodes);

    internal override IReadOnlyList<Act> RequiredOperations => [Act.PauseProcess];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [new Pause(resolver.ResolveRunning(Nodes))];

    internal override Action Execute(IScenarioHost host)
    {
        foreach (var node in Nodes.Named) host.Injector.Pause(node);
        return () =>
        {
            foreach (var node in Nodes.Named) host.Injector.Resume(node);
        };
    }
}
