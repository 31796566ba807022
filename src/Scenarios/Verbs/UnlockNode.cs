using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// The scenario step <c>unlock-node</c>: an operator lets locked nodes be members again, which undoes a
/// <see cref="LockNode"/>.
/// </summary>
internal sealed record UnlockNode(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "unlock-node", VerbFamily.Operator,
        """
        description: An operator unlocks the nodes. They stay members from their next start on.
        $ref: "#/definitions/nodes"
        examples:
          - n1
        """,
        (parseContext, value) => parseContext.ReadNodes(value) is { } nodes ? new UnlockNode(nodes) : null)
    {
        Role = VerbRole.Cure,

        // How a swarm generates this step at random. "Early" means before a lock-node step would have ended by itself.
        Faults =
        [
            ChaosKind.ForCommand(
                "unlock-node", "An operator unlocks a node early.", ChaosNeeds.TwoNodes,
                verb => verb is UnlockNode, draw => new UnlockNode(draw.RandomNode), isUndone: false),
        ],
    };

    public override VerbKind Kind => Definition;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [new UnlockNode(resolver.ResolveAny(Nodes))];

    internal override Action Execute(IScenarioHost host)
    {
        host.SendCommandToEach(Nodes, OperatorAction.Unlock, LockNode.Definition.Name, "is unlocked");
        return NoUndo;
    }
}
