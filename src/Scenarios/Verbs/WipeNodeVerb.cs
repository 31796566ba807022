namespace Ocf.Scenarios;

/// <summary>
/// A verb that erases a removed node and reports that, like <c>ocf cluster destroy</c> on its machine followed by
/// <c>ocf node remove --wiped</c> on a member.
/// </summary>
internal sealed record WipeNodeVerb(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "wipe-node", VerbFamily.Operator,
        """
        description: Once the node is removed, an operator erases its data, file and key, and tells the cluster so.
        $ref: "#/definitions/nodes"
        examples:
          - n2
        """,
        (reading, value) => reading.ReadNodes(value) is { } nodes ? new WipeNodeVerb(nodes) : null);

    public override VerbKind Kind => Definition;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.RemoveNode];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [this with { Nodes = resolver.ResolveAny(Nodes) }];

    internal override Action Execute(IScenarioHost host)
    {
        foreach (var node in host.GetTargets(Nodes, Definition.Name)) host.Injector.WipeRemovedNode(node);
        return NoUndo;
    }
}
