using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>A verb that locks these nodes out of the cluster, for the duration of <see cref="Step.For"/>.</summary>
public sealed record LockNode(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Word { get; } = new(
        "lock-node", VerbFamily.Operator,
        """
        description: An operator locks the nodes. They leave, and do so again after each start.
        anyOf:
          - {$ref: "#/definitions/nodes"}
          - type: object
            required: [node]
            additionalProperties: false
            properties:
              node: {$ref: "#/definitions/nodes", description: The nodes.}
              then-start:
                type: boolean
                default: false
                description: At the end of for the operator also starts the nodes that have left.
        examples:
          - n1
        """,
        (reading, value) => reading.Target(value, (nodes, given) => new LockNode(nodes)
        {
            StartsAfterwards = reading.Values.Flag(given?.Get("then-start"), "'then-start'", otherwise: false),
        }))
    {
        For = UseOfFor.Allowed,
        Faults =
        [
            ChaosKind.OfCommand(
                "lock-node", "An operator locks a node, and later unlocks and starts it.", ChaosNeeds.TwoNodes,
                verb => verb is LockNode, draw => new LockNode(draw.Node) { StartsAfterwards = true }),
        ],
    };

    internal bool StartsAfterwards { get; init; }

    public override VerbKind Kind => Word;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override IReadOnlyList<Act> Needs => [Act.Command];

    public override bool IsEndedBy(Verb later) => later is UnlockNode;

    internal override YamlNode Write(StepWriter steps) =>
        StartsAfterwards ? steps.Node(Nodes).AddFlag("then-start", true).Mapping : steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [this with { Nodes = choose.Up(Nodes) }];

    internal override Action Do(IStage stage)
    {
        stage.Command(Nodes, OperatorAction.Lock, Word.Name, "is locked");
        return () =>
        {
            new UnlockNode(Nodes).Do(stage);
            if (StartsAfterwards) stage.StartWhenLeft(Nodes.Named);
        };
    }
}
