using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>A scenario step that keeps a resource group off the nodes, until an <see cref="Unmove"/> step.</summary>
/// <param name="Group">The index of the group in the cluster's configuration.</param>
/// <param name="Nodes">The nodes on which the group may not run.</param>
/// <param name="Lifetime">The time after which the cluster lifts the ban by itself; zero for never.</param>
internal sealed record Ban(int Group, NodeSelector Nodes, TimeSpan Lifetime) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "ban", VerbFamily.Operator,
        """
        description: >-
          An operator keeps a resource or group off the nodes, until an unmove step or the end of the step's 'for' time.
        type: object
        required: [resource, node]
        additionalProperties: false
        properties:
          resource: {$ref: "#/definitions/id", description: "A group, or a resource that belongs to no group."}
          node: {$ref: "#/definitions/nodes", description: The nodes.}
          lifetime:
            $ref: "#/definitions/duration"
            description: The cluster takes the ban back after this time, which counts in whole seconds.
        examples:
          - {resource: vip, node: n1}
        """,
        Read)
    {
        For = UseOfFor.Allowed,
        // A swarm draws this verb as a random fault. One ban in three has a lifetime, of three seconds.
        Faults =
        [
            ChaosKind.ForCommand(
                "ban", "An operator bans a resource from a node.", ChaosNeeds.Resources,
                verb => verb is Ban, draw => new Ban(draw.Group, draw.Node, TimeSpan.FromSeconds(draw.OneOf(0, 0, 3)))),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command];

    public override bool IsEndedBy(Verb later) => later is Unmove unmove && unmove.Group == Group;

    internal override YamlNode Write(StepWriter steps) =>
        steps.CreateNodeMapping(Nodes).Add("resource", steps.Cluster.Groups[Group].Id)
            .AddTime("lifetime", Lifetime).Mapping;

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [this with { Nodes = resolver.ResolveRunning(Nodes) }];

    internal override Action Execute(IScenarioHost host)
    {
        var id = host.Cluster.Groups[Group].Id;
        foreach (var node in host.GetTargets(Nodes, $"ban {id}"))
        {
            host.Report(Definition.Name, node, $"is banned for {id}");
            host.Injector.SendCommand(OperatorAction.Ban, node, Group, Lifetime);
        }

        // If no node was selected, nothing was banned and there is nothing to undo.
        return Nodes.Named.IsEmpty ? NoUndo : () => new Unmove(Group).Execute(host);
    }

    private static Verb? Read(VerbParseContext context, YamlNode value) =>
        context.ReadNodeMapping(value, (nodes, mapping) =>
        {
            var lifetime = context.Values.Time(mapping.Get("lifetime"), "'lifetime'", TimeSpan.Zero);
            return context.ResolveGroup(mapping.Require("resource")) is { } group
                ? new Ban(group, nodes, lifetime)
                : null;
        });
}
