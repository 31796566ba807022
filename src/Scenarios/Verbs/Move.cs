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
    internal static VerbKind Word { get; } = new(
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

    public override VerbKind Kind => Word;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override IReadOnlyList<Act> Needs => [Act.Command];

    public override bool IsEndedBy(Verb later) => later is Unmove;

    internal override YamlNode Write(StepWriter steps) => new MappingBuilder()
        .Add("resource", steps.Cluster.Groups[Group].Id)
        .Add("to", steps.Nodes.Write(To))
        .AddTime("lifetime", Lifetime)
        .Mapping;

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [this with { To = choose.Up(To) }];

    internal override Action Do(IStage stage)
    {
        if (stage.Targets(To, $"move {stage.Cluster.Groups[Group].Id}").IsEmpty) return Nothing;
        var to = To.Named.Lowest;
        stage.Report("move", to, $"is preferred for {stage.Cluster.Groups[Group].Id}");
        stage.Acts.Command(OperatorAction.Move, to, Group, Lifetime);
        return () => new Unmove(Group).Do(stage);
    }

    private static Move? Read(VerbReading reading, YamlNode value)
    {
        if (reading.Mapping(value) is not { } move) return null;
        var group = reading.Group(move.Require("resource"));
        var to = reading.Nodes(move.Require("to"), "'to'");
        var lifetime = reading.Values.Time(move.Get("lifetime"), "'lifetime'", TimeSpan.Zero);
        move.Finish();
        return group is { } found && to is not null ? new Move(found, to, lifetime) : null;
    }
}
