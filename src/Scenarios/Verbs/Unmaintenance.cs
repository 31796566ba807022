using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>An operator ends the <see cref="Maintenance"/> of these nodes.</summary>
internal sealed record Unmaintenance(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "unmaintenance", VerbFamily.Operator,
        """
        description: An operator ends the maintenance of the nodes.
        $ref: "#/definitions/nodes"
        examples:
          - n1
        """,
        // Parses the verb's value in a scenario file.
        (reading, value) => reading.ReadNodes(value) is { } nodes ? new Unmaintenance(nodes) : null)
    {
        // This verb repairs the cluster instead of harming it.
        Role = VerbRole.Cure,

        // How a swarm generates this verb at random.
        Faults =
        [
            ChaosKind.ForCommand(
                "unmaintenance", "An operator ends the maintenance of a node early.", ChaosNeeds.Nodes,
                verb => verb is Unmaintenance, draw => new Unmaintenance(draw.RandomNode), isUndone: false),
        ],
    };

    public override VerbKind Kind => Definition;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [new Unmaintenance(resolver.ResolveAny(Nodes))];

    internal override Action Execute(IScenarioHost host)
    {
        const string timelineText = "is looked after again";
        host.SendCommandToEach(Nodes, OperatorAction.Unmaintenance, Maintenance.Definition.Name, timelineText);
        return NoUndo;
    }
}
