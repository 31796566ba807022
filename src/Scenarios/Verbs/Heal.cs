namespace Ocf.Scenarios;

/// <summary>A verb that undoes every fault of the links that touch these nodes.</summary>
public sealed record Heal(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Word { get; } = new(
        "heal", VerbFamily.Network,
        """
        description: Undoes every fault of links and networks that touches these nodes.
        $ref: "#/definitions/nodes"
        examples:
          - all
        """,
        (reading, value) => reading.Nodes(value) is { } nodes ? new Heal(nodes) : null)
    {
        Role = VerbRole.Cure,
    };

    public override VerbKind Kind => Word;

    /// <summary>Whether the scenario selects the nodes with <c>all</c>.</summary>
    internal bool IsFull => Nodes.Choices.Any(choice => choice.Kind == ChoiceKind.All);

    internal override FailureDomain Domain => FailureDomain.None;

    internal override IReadOnlyList<Act> Needs => [Act.CutLinks];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [new Heal(choose.Any(Nodes))];

    internal override Action Do(IStage stage)
    {
        stage.Acts.Cables.Heal(Nodes.Named);
        stage.Report(node: null, new Healed($"the links of {stage.Cluster.NamesOf(Nodes.Named)} are healed"));
        return Nothing;
    }
}
