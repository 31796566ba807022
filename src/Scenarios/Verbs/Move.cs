using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// A verb with which an operator moves a group to a node, until <see cref="Unmove"/>. The move overrides every score
/// except minus infinity.
/// </summary>
/// <param name="Group">Index in <c>ClusterConfiguration.Groups</c>.</param>
/// <param name="To">The target is the first of these nodes. If there is none, nothing happens.</param>
/// <param name="Lifetime">The time after which the move expires, or zero for never.</param>
public sealed record Move(int Group, NodeSelector To, TimeSpan Lifetime = default) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "move", VerbFamily.Operator,
        """
        description: >-
          An operator moves a resource or group to a node. The move overrides every score except minus
          infinity, until unmove.
        type: object
        required: [resource, to]
        additionalProperties: false
        properties:
          resource:
            $ref: "#/definitions/id"
            description: A group, or a resource that belongs to no group.
          to:
            $ref: "#/definitions/nodes"
            description: The target node; the first, if the word stands for several.
          lifetime:
            $ref: "#/definitions/duration"
            description: The cluster takes the move back after this time, which counts in whole seconds.
        examples:
          - {resource: vip, to: n2}
        """,
        Read)
    {
        For = UseOfFor.Allowed,
        Faults =
        [
            new("move", "An operator moves a resource to a node.", Weight: 3, ChaosNeeds.Resources, IsSafe: true,
                verb => verb is Move,
                draw => new(new Move(draw.Group, draw.RandomNode), draw.Lasts(leastMs: 1_000, mostMs: 20_000))),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command];

    public override bool IsEndedBy(Verb later) => later is Unmove;

    internal override YamlNode Write(StepWriter steps) => new MappingBuilder()
        .Add("resource", steps.Cluster.Groups[Group].Id)
        .Add("to", steps.Nodes.Write(To))
        .AddTime("lifetime", Lifetime)
        .Mapping;

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [this with { To = resolver.ResolveRunning(To) }];

    internal override Action Execute(IScenarioHost host)
    {
        if (host.GetTargets(To, $"move {host.Cluster.Groups[Group].Id}").IsEmpty) return NoUndo;
        var to = To.Named.Lowest;
        host.Report("move", to, $"is preferred for {host.Cluster.Groups[Group].Id}");
        host.Injector.SendCommand(OperatorAction.Move, to, Group, Lifetime);
        return () => new Unmove(Group).Execute(host);
    }

    private static Move? Read(VerbParseContext reading, YamlNode value)
    {
        if (reading.ReadMapping(value) is not { } move) return null;
        var group = reading.ResolveGroup(move.Require("resource"));
        var to = reading.ReadNodes(move.Require("to"), "'to'");
        var lifetime = reading.Values.Time(move.Get("lifetime"), "'lifetime'", TimeSpan.Zero);
        move.Finish();
        return group is { } groupIndex && to is not null ? new Move(groupIndex, to, lifetime) : null;
    }
}
