using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A kind of step that a run with a <see cref="FaultBudget"/> can choose: a fault, or a repair such as a power-on. The
/// "calm time" below is the budget's <c>CalmTime</c>: the quiet period after which the run makes its next move.
/// </summary>
/// <param name="FindTargets">Returns the targets: each is a set of nodes to which the move can be applied now.</param>
/// <param name="CreateVerb">
/// Creates an ordinary verb, so that the move is reported, checked and shrunk like a written step.
/// </param>
internal sealed record BudgetMove(
    string Name,
    string Description,
    Func<IScenarioHost, IEnumerable<NodeSet>> FindTargets,
    Func<ClusterConfiguration, NodeSet, Verb> CreateVerb)
{
    /// <summary>
    /// With more nodes than this, a move hits either one node or all, because there are too many subsets to search.
    /// </summary>
    private const int MaxNodesForSubsets = 4;

    private static readonly SpanDistribution ShortDowntime = SpanDistribution.Fixed(TimeSpan.FromMilliseconds(500));

    public static BudgetMove Disable { get; } = new(
        "disable", "An operator disables the first resource, while a node has quorum.",
        host => SingleTargetIf(host, !FilterMembers(host, host.Facts.Quorate).IsEmpty),
        (cluster, _) => new Config(ConfigChange.Disable, FindManagedGroups(cluster).FirstOrDefault()))
    {
        FindObstacle = cluster => FindManagedGroups(cluster).Any() ? null : "no resource that is enabled and managed",
    };

    public static BudgetMove Recovery { get; } = new(
        "recover", "An operator recovers a partition without quorum, if all absent members are off.",
        host => SplitIntoSingleNodes(FilterMembers(host, node => CanRecover(host, node))),
        (_, nodes) => new Recover(NodeSelector.Of(nodes)))
    {
        FindObstacle = DescribeLackOfPeers,
    };

    public static BudgetMove Rollback { get; } = CreateDiskMove(
        "rolled-back-disk", "Disks go back to their state at the start of the step.", DiskFaultKind.RolledBack);

    public static BudgetMove PartitionMove { get; } = new(
        "partition", "The network splits in two, until it is repaired.",
        // The lowest member always stays on the first side, so that each split is listed once.
        host => GetSubsets(host.Cluster.MemberNodes - host.Cluster.MemberNodes.Lowest),
        (cluster, nodes) => new Partition(PartitionShape.Groups, [cluster.AllNodes - nodes, nodes]))
    {
        FindObstacle = DescribeLackOfPeers,
    };

    /// <summary>The moves that count as faults. The repairs are <c>PowerOnMove</c> and <c>HealMove</c>.</summary>
    public static IReadOnlyList<BudgetMove> Faults { get; } =
    [
        new("crash", "Machines lose their power, until they are switched on.",
            host => GetSubsets(FilterMembers(host, host.Facts.HasPower)),
            (_, nodes) => new Crash(NodeSelector.Of(nodes), DownFor: null, LoseUnsynced: true, BootsIn: null)),
        new("kill", "Cluster processes are killed, and start again after 500 ms.",
            host => GetSubsets(FilterMembers(host, host.Facts.IsUp)),
            (_, nodes) => new Kill(NodeSelector.Of(nodes), ShortDowntime, KilledProcess.Daemon)),
        new("pause", "A cluster process gets no packet and no timer for twice the calm time.",
            host => SplitIntoSingleNodes(FilterMembers(host, host.Injector.IsHealthy)),
            (_, nodes) => new Pause(NodeSelector.Of(nodes))) { EndsByItself = true },
        PartitionMove,
        new("clock-jump", "The wall clock of a node is set back by two hours.",
            host => SplitIntoSingleNodes(FilterMembers(host, host.Facts.IsUp)),
            (_, nodes) => new ClockJump(NodeSelector.Of(nodes), TimeSpan.FromHours(-2))),
        CreateDiskMove("replaced-disk", "Nodes start again on empty disks.", DiskFaultKind.Replaced),
        CreateDiskMove(
            "reinstalled-disk", "The same, and the files with the cluster's id are gone.", DiskFaultKind.Reinstalled),
        Rollback,
        Recovery,
        Disable,
        CreateWitnessMove("witness-down", "The witness is down for twice the calm time.", WitnessFaultKind.Down),
        CreateWitnessMove(
            "witness-cut", "Nodes do not reach the witness for twice the calm time.", WitnessFaultKind.Cut),
        CreateWitnessMove("witness-wipe", "The witness loses its store.", WitnessFaultKind.Wipe),
    ];

    public static BudgetMove PowerOnMove { get; } = new(
        "power-on", "Machines get power.",
        host => GetSubsets(FilterMembers(host, node => !host.Facts.HasPower(node))),
        (_, nodes) => new PowerOn(NodeSelector.Of(nodes)));

    public static BudgetMove HealMove { get; } =
        new("heal", "The partition ends.",
            host => SingleTargetIf(host, isPossible: true),
            (_, _) => new Heal(NodeSelector.All));

    /// <summary>Returns why the move is impossible in a cluster, or null if it is possible.</summary>
    public Func<ClusterConfiguration, string?> FindObstacle { get; private init; } = _ => null;

    /// <summary>
    /// Whether the move is undone after twice the calm time, so that the next move comes while it lasts.
    /// </summary>
    public bool EndsByItself { get; private init; }

    private static BudgetMove CreateDiskMove(string name, string description, DiskFaultKind faultKind) => new(
        name, description, host => GetSubsets(host.Cluster.MemberNodes),
        (_, nodes) => new DiskFault(NodeSelector.Of(nodes), faultKind, ShortDowntime));

    private static BudgetMove CreateWitnessMove(string name, string description, WitnessFaultKind faultKind) => new(
        name, description,
        host => faultKind == WitnessFaultKind.Cut
            ? GetSubsets(host.Cluster.MemberNodes)
            : SingleTargetIf(host, isPossible: true),
        (_, nodes) => new FailWitness(new WitnessFault(faultKind, Name: ""))
        {
            From = faultKind == WitnessFaultKind.Cut ? NodeSelector.Of(nodes) : NodeSelector.All,
        })
    {
        FindObstacle = cluster => cluster.Quorum.Witness is null ? "no arbiter and no quorum disk" : null,
        EndsByItself = faultKind != WitnessFaultKind.Wipe,
    };

    /// <summary>
    /// Returns whether an operator can recover the cluster from this node: it has no quorum, some members are absent
    /// from its view, and all of them are off. Only the view's coordinator is offered, because a recovery from any
    /// other member of the view would have the same effect.
    /// </summary>
    private static bool CanRecover(IScenarioHost host, NodeId node)
    {
        if (host.Facts.ViewOf(node) is not { } view) return false;
        if (view.Coordinator != node || host.Facts.Quorate(node)) return false;
        var absent = host.Cluster.MemberNodes - view.Nodes;
        return !absent.IsEmpty && absent.Where(host.Facts.HasPower).IsEmpty;
    }

    /// <summary>Returns the obstacle for a move that needs several members, or null if the cluster has them.</summary>
    private static string? DescribeLackOfPeers(ClusterConfiguration cluster) =>
        cluster.MemberNodes.Count > 1 ? null : "one node only";

    /// <summary>Returns the indexes of the resource groups that are enabled (<c>Started</c>) and managed.</summary>
    private static IEnumerable<int> FindManagedGroups(ClusterConfiguration cluster) =>
        from each in cluster.Groups where each.Started && each.IsLookedAfter select each.Index;

    private static NodeSet FilterMembers(IScenarioHost host, Predicate<NodeId> predicate) =>
        host.Cluster.MemberNodes.Where(predicate);

    /// <summary>
    /// Returns the targets of a move that needs no choice of nodes. The only target is the set of all members, and
    /// there is no target if the move is impossible now.
    /// </summary>
    private static NodeSet[] SingleTargetIf(IScenarioHost host, bool isPossible) =>
        isPossible ? [host.Cluster.MemberNodes] : [];

    private static List<NodeSet> SplitIntoSingleNodes(NodeSet nodes)
    {
        var singles = new List<NodeSet>();
        foreach (var node in nodes) singles.Add(NodeSet.Of(node));
        return singles;
    }

    /// <summary>Returns all non-empty subsets, or only the single nodes and the whole set if that is large.</summary>
    private static List<NodeSet> GetSubsets(NodeSet nodes)
    {
        if (nodes.Count > MaxNodesForSubsets) return [.. SplitIntoSingleNodes(nodes), nodes];
        List<NodeSet> subsets = [];
        foreach (var node in nodes) subsets = [.. subsets, NodeSet.Of(node), .. subsets.Select(each => each + node)];
        return subsets;
    }
}
