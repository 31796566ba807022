using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// A verb with which an operator puts nodes in maintenance, for the duration of <see cref="Step.For"/>. The cluster
/// then leaves their resources alone.
/// </summary>
public sealed record Maintenance(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "maintenance", VerbFamily.Operator,
        """
        description: An operator works on the nodes. Nothing is started, stopped or watched there.
        $ref: "#/definitions/nodes"
        examples:
          - n1
        """,
        (context, value) => context.ReadNodes(value) is { } nodes ? new Maintenance(nodes) : null)
    {
        For = UseOfFor.Allowed,
        Faults =
        [
            ChaosKind.ForCommand(
                "maintenance", "An operator puts a node under maintenance.", ChaosNeeds.Nodes,
                verb => verb is Maintenance, draw => new Maintenance(draw.Node)),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command];

    public override bool IsEndedBy(Verb later) => later is Unmaintenance;

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [new Maintenance(resolver.ResolveRunning(Nodes))];

    internal override Action Execute(IScenarioHost host)
    {
        host.SendCommandToEach(Nodes, OperatorAction.Maintenance, Definition.Name, "is under maintenance");
        return () => new Unmaintenance(Nodes).Execute(host);
    }
}
