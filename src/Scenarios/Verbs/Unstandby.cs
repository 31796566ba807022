using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>An operator lets these nodes run resources again.</summary>
public sealed record Unstandby(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Word { get; } = new(
        "unstandby", VerbFamily.Operator,
        """
        description: An operator ends the standby of the nodes.
        $ref: "#/definitions/nodes"
        examples:
          - n1
        """,
        (reading, value) => reading.Nodes(value) is { } nodes ? new Unstandby(nodes) : null)
    {
        Role = VerbRole.Cure,
    };

    public override VerbKind Kind => Word;

    internal override IReadOnlyList<Act> Needs => [Act.Command];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [new Unstandby(choose.OnStandby(Nodes))];

    internal override Action Do(IStage stage)
    {
        stage.Command(Nodes, OperatorAction.Unstandby, Word.Name, "may run resources again");
        return Nothing;
    }
}
