namespace Ocf.Scenarios;

/// <summary>
/// Pulls the network cable of a machine. Unlike with <see cref="Drop"/> the machine notices it, because its interface
/// loses the carrier.
/// </summary>
public sealed record Unplug(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Word { get; } = new(
        "unplug", VerbFamily.Network,
        """
        description: >-
          Pulls the network cable of a machine. All its packets are lost, and its interface has no carrier.
        $ref: "#/definitions/target"
        examples:
          - {node: n1, for: 2s}
        """,
        (reading, value) => reading.Target(value, (nodes, _) => new Unplug(nodes)))
    {
        For = UseOfFor.Allowed,
        Cures = ["heal"],
    };

    public override VerbKind Kind => Word;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override FailureDomain Domain => FailureDomain.Of(Nodes);

    internal override IReadOnlyList<Act> Needs => [Act.CutLinks];

    public override bool IsEndedBy(Verb later) => later is Heal { IsFull: true };

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [new Unplug(choose.Any(Nodes))];

    internal override Action Do(IStage stage)
    {
        var fault = new LinkFault { Cut = true, Unplugs = Nodes.Named };
        var cables = stage.Acts.Cables;
        cables.Add(fault, Nodes.Named, stage.Cluster.AllNodes, bothWays: true);
        var cable = $"the cable of {stage.Cluster.NamesOf(Nodes.Named)}";
        stage.Report("unplug", node: null, $"{cable} is pulled");
        return () =>
        {
            cables.Remove(fault);
            stage.Report(node: null, new Healed($"{cable} is plugged in again"));
        };
    }
}
