using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A verb that splits the network, so that nodes reach only those with which they share a group. It replaces any
/// earlier partition.
/// </summary>
/// <param name="Groups">
/// The groups for <see cref="PartitionShape.Groups"/>. Every node is in at least one. A node that is in two reaches
/// both, as a bridge.
/// </param>
public sealed record Partition(PartitionShape Shape, IReadOnlyList<NodeSet> Groups) : DirectVerb
{
    private static readonly (string Word, PartitionShape Value)[] ShapeNames =
    [
        ("halves", PartitionShape.Halves), ("majority-minority", PartitionShape.MajorityMinority),
        ("isolate-one", PartitionShape.IsolateOne), ("isolate-dc", PartitionShape.IsolateCoordinator),
        ("ring", PartitionShape.Ring), ("random", PartitionShape.Random), ("bridge", PartitionShape.Bridge),
    ];

    /// <summary>The verb's name, schema and parser, and the fault that a swarm can generate with it.</summary>
    internal static VerbKind Definition { get; } = new(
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
            : new Partition(PartitionReader.ReadShape(reading, value, ShapeNames), Groups: []))
    {
        // A step may give 'for', the time after which the partition heals. The verb 'heal' ends it too.
        For = UseOfFor.Allowed,
        Cures = ["heal"],
        Faults =
        [
            new("partition", "A split of any shape.", Weight: 10, ChaosNeeds.TwoNodes, IsSafe: true,
                verb => verb is Partition,
                // Generates a partition of a random shape and duration.
                draw => new(
                    new Partition(
                        draw.OneOf(
                            PartitionShape.Halves, PartitionShape.MajorityMinority, PartitionShape.IsolateOne,
                            PartitionShape.IsolateCoordinator, PartitionShape.Ring, PartitionShape.Bridge,
                            PartitionShape.Random),
                        Groups: []),
                    draw.Lasts(leastMs: 100, mostMs: 25_000))),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override FailureDomain Domain => FailureDomain.Network;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.CutLinks];

    public override bool IsEndedBy(Verb later) => later is Partition or Heal { HealsAllNodes: true };

    internal override YamlNode Write(StepWriter steps) => Shape == PartitionShape.Groups
        ? new YamlSequence(
            Place: default, [.. Groups.Select(group => MappingBuilder.CreateSequence(steps.Nodes.GetNames(group)))])
        : MappingBuilder.CreateScalar(Words.Of(ShapeNames, Shape));

    /// <summary>Turns a random shape into explicit groups of nodes.</summary>
    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) => Shape == PartitionShape.Groups
        ? [this]
        : [new Partition(PartitionShape.Groups, new PartitionGenerator(resolver).Generate(Shape))];

    /// <summary>Cuts the links between the groups, and returns the action that restores them.</summary>
    internal override Action Execute(IScenarioHost host)
    {
        // By node index: the nodes with which that node shares a group.
        var reachable = new NodeSet[host.Cluster.Nodes.Count];
        foreach (var group in Groups)
            foreach (var node in group)
                reachable[node.Index] |= group;
        var fault = host.Injector.Cables.Partition(reachable);
        host.Report("partition", node: null, $"the network falls apart: {Describe(host, reachable)}");
        return () =>
        {
            host.Injector.Cables.Remove(fault);
            host.Report(node: null, new Healed("the partition heals"));
        };
    }

    private static string Describe(IScenarioHost stage, NodeSet[] reachable)
    {
        var parts = new List<string>();
        foreach (var node in stage.Cluster.AllNodes)
        {
            var part = stage.Cluster.NamesOf(reachable[node.Index] + node);
            if (!parts.Contains(part)) parts.Add(part);
        }

        return string.Join(" | ", parts);
    }
}

/// <summary>How a network is split.</summary>
public enum PartitionShape
{
    /// <summary>The groups that the scenario lists.</summary>
    Groups,

    /// <summary>Two random groups of equal or nearly equal size.</summary>
    Halves,

    /// <summary>A random smallest majority, and the rest.</summary>
    MajorityMinority,

    /// <summary>One random node, isolated from all others.</summary>
    IsolateOne,

    /// <summary>The coordinator, isolated from all others.</summary>
    IsolateCoordinator,

    /// <summary>
    /// Every node reaches its neighbours on a ring, which are a majority, and no two nodes reach the same majority.
    /// </summary>
    Ring,

    /// <summary>Each pair of nodes is randomly connected or not, in both directions alike.</summary>
    Random,

    /// <summary>
    /// Two random halves of nearly equal size that share one node and otherwise cannot reach each other.
    /// </summary>
    Bridge,
}
