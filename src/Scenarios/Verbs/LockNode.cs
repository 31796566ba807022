using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>A verb that locks these nodes out of the cluster, for the duration of <see cref="Step.For"/>.</summary>
public sealed record LockNode(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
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
                description: When the step's 'for' time ends, the operator also starts the nodes that have left.
        examples:
          - n1
        """,
        (reader, value) => reader.ReadNodesOrMapping(value, (nodes, mapping) => new LockNode(nodes)
        {
            StartsAfterwards = reader.Values.Flag(mapping?.Get("then-start"), "'then-start'", otherwise: false),
        }))
    {
        For = UseOfFor.Allowed,
        Faults =
        [
            ChaosKind.ForCommand(
                "lock-node", "An operator locks a node, and later unlocks and starts it.", ChaosNeeds.TwoNodes,
                verb => verb is LockNode, draw => new LockNode(draw.Node) { StartsAfterwards = true }),
        ],
    };

    /// <summary>The key <c>then-start</c>: whether the nodes are started again when they are unlocked.</summary>
    internal bool StartsAfterwards { get; init; }

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command];

    public override bool IsEndedBy(Verb later) => later is UnlockNode;

    internal override YamlNode Write(StepWriter steps) =>
        StartsAfterwards
            ? steps.CreateNodeMapping(Nodes).AddFlag("then-start", true).Mapping
            : steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [this with { Nodes = resolver.ResolveRunning(Nodes) }];

    /// <summary>Locks the nodes, and returns the action that undoes that when the step's time ends.</summary>
    internal override Action Execute(IScenarioHost host)
    {
        host.SendCommandToEach(Nodes, OperatorAction.Lock, Definition.Name, "is locked");
        return () =>
        {
            new UnlockNode(Nodes).Execute(host);
            if (StartsAfterwards) host.StartAfterLeaving(Nodes.Named);
        };
    }
}
