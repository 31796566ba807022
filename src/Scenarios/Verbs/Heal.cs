namespace Ocf.Scenarios;

/// <summary>A verb that undoes every fault of the links that touch these nodes.</summary>
public sealed record Heal(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "heal", VerbFamily.Network,
        """
        description: Undoes every fault of links and networks that touches these nodes.
        $ref: "#/definitions/nodes"
        examples:
          - all
        """,
        (reading, value) => reading.ReadNodes(value) is { } nodes ? new Heal(nodes) : null)
    {
        Role = VerbRole.Cure,
    };

    public override VerbKind Kind => Definition;

    /// <summary>Whether the scenario selects the nodes with <c>all</c>.</summary>
    internal bool HealsAllNodes => Nodes.Choices.Any(choice => choice.Kind == ChoiceKind.All);

    internal override FailureDomain Domain => FailureDomain.None;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.CutLinks];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [new Heal(resolver.ResolveAny(Nodes))];

    internal override Action Execute(IScenarioHost host)
    {
        host.Injector.Cables.Heal(Nodes.Named);
        host.Report(node: null, new Healed($"the links of {host.Cluster.NamesOf(Nodes.Named)} are healed"));
        return NoUndo;
    }
}
