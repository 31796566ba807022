using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>An operator locks these nodes out of the cluster, for as long as <see cref="Step.For"/> says.</summary>
public sealed record LockNode(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Word { get; } = new(
        "lock-node", VerbFamily.Operator,
        """
        description: An operator locks the nodes. They leave, and do so again after each start.
        $ref: "#/definitions/nodes"
        examples:
          - n1
        """,
        (reading, value) => reading.Nodes(value) is { } nodes ? new LockNode(nodes) : null)
    {
        For = UseOfFor.Allowed,
    };

    public override VerbKind Kind => Word;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override IReadOnlyList<Act> Needs => [Act.Command];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [new LockNode(choose.Up(Nodes))];

    internal override Action Do(IStage stage)
    {
        stage.Command(Nodes, OperatorAction.Lock, Word.Name, "is locked");
        return () => stage.Command(Nodes, OperatorAction.Unlock, Word.Name, "is unlocked");
    }
}
