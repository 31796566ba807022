using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>An operator lets these nodes run resources again.</summary>
public sealed record Unstandby(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "unstandby", VerbFamily.Operator,
        """
        description: An operator ends the standby of the nodes.
        $ref: "#/definitions/nodes"
        examples:
          - n1
        """,
        (reading, value) => reading.ReadNodes(value) is { } nodes ? new Unstandby(nodes) : null)
    {
        Role = VerbRole.Cure,
    };

    public override VerbKind Kind => Definition;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [new Unstandby(resolver.ResolveStandby(Nodes))];

    internal override Action Execute(IScenarioHost host)
    {
        host.SendCommandToEach(Nodes, OperatorAction.Unstandby, Definition.Name, "may run resources again");
        return NoUndo;
    }
}
