namespace Ocf.Scenarios;

/// <summary>
/// A verb that freezes the cluster process, as SIGSTOP does, for the duration of <see cref="Step.For"/>. Resources keep
/// running.
/// </summary>
public sealed record Pause(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Word { get; } = new(
        "pause", VerbFamily.Machines,
        """
        description: The cluster process is paused, as by SIGSTOP. Its resources keep running. Needs for.
        $ref: "#/definitions/target"
        examples:
          - {node: dc, for: 5s}
        """,
        (reading, value) => reading.Target(value, (nodes, _) => new Pause(nodes)))
    {
        For = UseOfFor.Needed,
        ForSays = "how long the process stands still",
        Faults =
        [
            new("pause", "The cluster process is paused (SIGSTOP).", Weight: 8, ChaosNeeds.Nodes, IsSafe: true,
                verb => verb is Pause,
                draw => new(new Pause(draw.Node), draw.Lasts(leastMs: 100, mostMs: 20_000))),
        ],
    };

    public override VerbKind Kind => Word;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override FailureDomain Domain => FailureDomain.Of(Nodes);

    internal override IReadOnlyList<Act> Needs => [Act.PauseProcess];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [new Pause(choose.Up(Nodes))];

    internal override Action Do(IStage stage)
    {
        foreach (var node in Nodes.Named) stage.Acts.Pause(node);
        return () =>
        {
            foreach (var node in Nodes.Named) stage.Acts.Resume(node);
        };
    }
}
