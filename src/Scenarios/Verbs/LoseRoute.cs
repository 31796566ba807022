namespace Ocf.Scenarios;

/// <summary>
/// A verb that makes the cluster's routers stop answering these nodes. The nodes still reach each other.
/// </summary>
public sealed record LoseRoute(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "lose-route", VerbFamily.Network,
        """
        description: The routers of the cluster answer no ping of these nodes. Only 'for' ends that.
        $ref: "#/definitions/nodes"
        examples:
          - n1
        """,
        (reading, value) => reading.ReadNodes(value) is { } nodes ? new LoseRoute(nodes) : null)
    {
        For = UseOfFor.Allowed,
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.CutLinks];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [new LoseRoute(resolver.ResolveAny(Nodes))];

    internal override Action Execute(IScenarioHost host)
    {
        var restoreRoutes = host.Injector.Cables.CutRoutes(Nodes.Named);
        var names = host.Cluster.NamesOf(Nodes.Named);
        host.Report(Kind.Name, node: null, $"no router answers {names}");
        return () =>
        {
            restoreRoutes();
            host.Report(node: null, new Healed($"the routers answer {names} again"));
        };
    }
}
