using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>A verb with which an operator puts nodes in standby, so that their resources move away.</summary>
public sealed record Standby(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Word { get; } = new(
        "standby", VerbFamily.Operator,
        """
        description: >-
          An operator puts the nodes in standby: their resources move away, and none starts there.
        $ref: "#/definitions/nodes"
        examples:
          - n1
        """,
        (reading, value) => reading.Nodes(value) is { } nodes ? new Standby(nodes) : null)
    {
        For = UseOfFor.Allowed,
        Cures = ["unstandby"],
        Faults =
        [
            new("standby", "An operator puts a node in standby.", Weight: 3, ChaosNeeds.Nodes, IsSafe: true,
                verb => verb is Standby,
                draw => new(new Standby(draw.Node), draw.Lasts(leastMs: 1_000, mostMs: 20_000))),
        ],
    };

    public override VerbKind Kind => Word;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override IReadOnlyList<Act> Needs => [Act.Command];

    public override bool IsEndedBy(Verb later) => later is Unstandby;

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [new Standby(choose.Up(Nodes))];

    internal override Action Do(IStage stage)
    {
        stage.Command(Nodes, OperatorAction.Standby, Word.Name, "goes on standby");
        return () => stage.Command(Nodes, OperatorAction.Unstandby, "unstandby", "may run resources again");
    }
}
