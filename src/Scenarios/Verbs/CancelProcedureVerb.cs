namespace Ocf.Scenarios;

/// <summary>A verb that cancels the procedure in progress, like <c>ocf cluster cancel</c>.</summary>
/// <param name="Nodes">Where the command is given.</param>
internal sealed record CancelProcedureVerb(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "cancel-procedure", VerbFamily.Operator,
        """
        description: An operator at this node gives up the add-node, remove-node or rotate-key that is under way.
        $ref: "#/definitions/nodes"
        examples:
          - n1
        """,
        (reading, value) => reading.ReadNodes(value) is { } nodes ? new CancelProcedureVerb(nodes) : null);

    public override VerbKind Kind => Definition;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.RemoveNode];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [this with { Nodes = resolver.ResolveAny(Nodes) }];

    internal override Action Execute(IScenarioHost host)
    {
        foreach (var node in host.GetTargets(Nodes, Definition.Name)) host.Injector.CancelProcedure(node);
        return NoUndo;
    }
}
