using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>An operator ends the <see cref="Maintenance"/> of these nodes.</summary>
internal sealed record Unmaintenance(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Word { get; } = new(
        "unmaintenance", VerbFamily.Operator,
        """
        description: An operator ends the maintenance of the nodes.
        $ref: "#/definitions/nodes"
        examples:
          - n1
        """,
        (reading, value) => reading.Nodes(value) is { } nodes ? new Unmaintenance(nodes) : null)
    {
        Role = VerbRole.Cure,
        Faults =
        [
            ChaosKind.OfCommand(
                "unmaintenance", "An operator ends the maintenance of a node early.", ChaosNeeds.Nodes,
                verb => verb is Unmaintenance, draw => new Unmaintenance(draw.RandomNode), isUndone: false),
        ],
    };

    public override VerbKind Kind => Word;

    internal override IReadOnlyList<Act> Needs => [Act.Command];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [new Unmaintenance(choose.Any(Nodes))];

    internal override Action Do(IStage stage)
    {
        stage.Command(Nodes, OperatorAction.Unmaintenance, Maintenance.Word.Name, "is looked after again");
        return Nothing;
    }
}
