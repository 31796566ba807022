using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>A verb with which an operator unlocks nodes, which undoes a <see cref="LockNode"/>.</summary>
internal sealed record UnlockNode(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Word { get; } = new(
        "unlock-node", VerbFamily.Operator,
        """
        description: An operator unlocks the nodes. They stay members from their next start on.
        $ref: "#/definitions/nodes"
        examples:
          - n1
        """,
        (reading, value) => reading.Nodes(value) is { } nodes ? new UnlockNode(nodes) : null)
    {
        Role = VerbRole.Cure,
        Faults =
        [
            ChaosKind.OfCommand(
                "unlock-node", "An operator unlocks a node early.", ChaosNeeds.TwoNodes,
                verb => verb is UnlockNode, draw => new UnlockNode(draw.RandomNode), isUndone: false),
        ],
    };

    public override VerbKind Kind => Word;

    internal override IReadOnlyList<Act> Needs => [Act.Command];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [new UnlockNode(choose.Any(Nodes))];

    internal override Action Do(IStage stage)
    {
        stage.Command(Nodes, OperatorAction.Unlock, LockNode.Word.Name, "is unlocked");
        return Nothing;
    }
}
