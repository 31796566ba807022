using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Splits the network: nodes hear only those with which they share a group. Takes the place of an earlier one.
/// </summary>
/// <param name="Groups">For <see cref="PartitionShape.Groups"/>: every node stands in at least one; one that stands in
/// two hears both, as a bridge between them.</param>
public sealed record Partition(PartitionShape Shape, IReadOnlyList<NodeSet> Groups) : DirectVerb
{
    private static readonly (string Word, PartitionShape Value)[] Shapes =
    [
        ("halves", PartitionShape.Halves), ("majority-minority", PartitionShape.MajorityMinority),
        ("isolate-one", PartitionShape.IsolateOne), ("isolate-dc", PartitionShape.IsolateCoordinator),
        ("ring", PartitionShape.Ring), ("random", PartitionShape.Random), ("bridge", PartitionShape.Bridge),
    ];

    internal static VerbKind Word { get; } = new(
        "partition", VerbFamily.Network,
        """
        description: >-
          Splits the network into groups of nodes, and replaces an earlier partition. Either a list of
          groups, in which a node of two groups reaches both, or a shape whose nodes are drawn from the
          seed.
        anyOf:
          - {type: array, items: {$ref: "#/definitions/nodes"}, minItems: 2}
          - enum: [halves, majority-minority, isolate-one, isolate-dc, ring, random, bridge]
            enumDescriptions:
              - Two groups of equal size, or nearly so.
              - The smallest majority and the other nodes.
              - One node alone and all others.
              - The coordinator alone and all others.
              - Every node hears a majority, and no two nodes hear the same majority. Needs four nodes.
              - For each pair of nodes the seed decides whether they hear each other.
              - Two halves that share one node. Needs three nodes.
        examples:
          - [[n1], [n2, n3]]
          - isolate-dc
        """,
        (reading, value) => value is YamlSequence list
            ? new Partition(PartitionShape.Groups, new PartitionReader(reading).Read(list))
            : new Partition(PartitionReader.ReadShape(reading, value, Shapes), []))
    {
        For = UseOfFor.Allowed,
        Cures = ["heal"],
        Faults =
        [
            new("partition", "A split of any shape.", 10, ChaosNeeds.TwoNodes, true,
                verb => verb is Partition,
                draw => new(
                    new Partition(
                        draw.OneOf(
                            PartitionShape.Halves, PartitionShape.MajorityMinority, PartitionShape.IsolateOne,
                            PartitionShape.IsolateCoordinator, PartitionShape.Ring, PartitionShape.Bridge,
                            PartitionShape.Random),
                        []),
                    draw.Lasts(100, 25_000))),
        ],
    };

    public override VerbKind Kind => Word;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override FailureDomain Domain => FailureDomain.Network;

    internal override IReadOnlyList<Act> Needs => [Act.CutLinks];

    public override bool IsEndedBy(Verb later) => later is Partition or Heal { IsFull: true };

    internal override YamlNode Write(StepWriter steps) => Shape == PartitionShape.Groups
        ? new YamlSequence(default, [.. Groups.Select(group => MappingBuilder.Words(steps.Nodes.Names(group)))])
        : MappingBuilder.Word(Words.Of(Shapes, Shape));

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => Shape == PartitionShape.Groups
        ? [this]
        : [new Partition(PartitionShape.Groups, new PartitionDrawer(choose).Draw(Shape))];

    internal override Action Do(IStage stage)
    {
        var reaches = new NodeSet[stage.Cluster.Nodes.Count];
        foreach (var group in Groups)
            foreach (var node in group)
                reaches[node.Index] |= group;
        var fault = stage.Acts.Cables.Split(reaches);
        stage.Report("partition", null, $"the network falls apart: {Describe(stage, reaches)}");
        return () =>
        {
            stage.Acts.Cables.Remove(fault);
            stage.Report(null, new Healed("the partition heals"));
        };
    }

    private static string Describe(IStage stage, NodeSet[] reaches)
    {
        var parts = new List<string>();
        foreach (var node in stage.Cluster.AllNodes)
        {
            var part = stage.Cluster.NamesOf(reaches[node.Index] + node);
            if (!parts.Contains(part)) parts.Add(part);
        }

        return string.Join(" | ", parts);
    }
}

/// <summary>How a network is split.</summary>
public enum PartitionShape
{
    /// <summary>As the scenario lists it.</summary>
    Groups,

    /// <summary>In two of the same size, or nearly so, drawn.</summary>
    Halves,

    /// <summary>In two, the smallest majority and the rest, drawn.</summary>
    MajorityMinority,

    /// <summary>One node, drawn, against all others.</summary>
    IsolateOne,

    /// <summary>The coordinator against all others.</summary>
    IsolateCoordinator,

    /// <summary>Every node hears a majority, no two the same one: neighbours on a ring.</summary>
    Ring,

    /// <summary>Each pair of nodes may or may not hear each other, drawn, the same in both directions.</summary>
    Random,

    /// <summary>In two halves, or nearly so, that cannot hear each other and share one node, drawn.</summary>
    Bridge,
}
