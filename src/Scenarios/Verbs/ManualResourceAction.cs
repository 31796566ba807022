namespace Ocf.Scenarios;

/// <summary>
/// The scenario verb (kind of step) <c>by-hand</c>, which changes the state or role of a resource instance outside the
/// cluster's control. <paramref name="Resource"/> is the index of the resource.
/// </summary>
internal sealed record ManualResourceAction(int Resource, NodeSelector Nodes, ManualAction Action) : DirectVerb
{
    private static readonly (string Word, ManualAction Value)[] Actions =
    [
        ("start", ManualAction.Start), ("stop", ManualAction.Stop), ("promote", ManualAction.Promote),
        ("demote", ManualAction.Demote), ("move", ManualAction.Move),
    ];

    internal static VerbKind Definition { get; } = new(
        "by-hand", VerbFamily.Outside,
        """
        description: An operator handles a resource without the cluster, or an instance changes its role by itself.
        type: object
        required: [id, node, action]
        additionalProperties: false
        properties:
          id: {$ref: "#/definitions/id", description: "The id of a resource, not of a group."}
          node: {$ref: "#/definitions/nodes", description: The node.}
          action:
            enum: [start, stop, promote, demote, move]
            description: What happens there.
            enumDescriptions:
              - The resource starts, also if it runs elsewhere.
              - The resource stops.
              - The running instance takes the promoted role.
              - The instance gives that role up.
              - >-
                The resource stops where it runs, and starts on the node. The simulated operator does that only
                while the cluster is whole and leaves the resource alone.
        examples:
          - {id: vip, node: n2, action: move}
        """,
        Read);

    public override VerbKind Kind => Definition;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.ByHand];

    internal override YamlNode Write(StepWriter steps) => new MappingBuilder()
        .Add("id", steps.Cluster.Resources[Resource].Id)
        .Add("node", steps.Nodes.Write(Nodes))
        .Add("action", Words.Of(Actions, Action))
        .Mapping;

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [this with { Nodes = resolver.ResolveRunning(Nodes) }];

    internal override Action Execute(IScenarioHost host)
    {
        foreach (var node in Nodes.Named)
        {
            var actionText = $"{Words.Of(Actions, Action)} {host.Cluster.Resources[Resource].Id}";
            host.Report(Definition.Name, node, $"gets '{actionText}' without the cluster");
            host.Injector.RunManualAction(node, Resource, Action);
        }

        return NoUndo;
    }

    private static ManualResourceAction? Read(VerbParseContext context, YamlNode value)
    {
        if (context.ReadMapping(value) is not { } mapping) return null;
        var resource = context.ResolveResource(mapping.Require("id"));
        var nodes = context.ReadNodes(mapping.Require("node"), "'node'");
        var action = context.Values.Word(mapping.Require("action"), "'action'", ManualAction.Start, Actions);
        mapping.Finish();
        if (resource is not { } index || nodes is null) return null;
        var error = (context.Cluster.Resources[index], action) switch
        {
            ({ IsDatabase: true }, _) => "is Ocf's own database; use 'fail-database'",
            ({ IsPromotable: false }, ManualAction.Promote or ManualAction.Demote) => "has no promoted role",
            ({ CloneOptions: not null }, ManualAction.Move) => "is a clone; use 'stop' and 'start'",
            _ => null,
        };
        if (error is not null)
            context.ReportError(value.Place, Codes.Contradiction, $"'{context.Cluster.Resources[index].Id}' {error}");
        return new ManualResourceAction(index, nodes, action);
    }
}
