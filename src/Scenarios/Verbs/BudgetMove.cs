using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A kind of fault or repair in a <see cref="FaultBudget"/>. The "calm time" is the budget's wait between two moves.
/// </summary>
/// <param name="Targets">The sets of nodes that it can hit now.</param>
/// <param name="Make">
/// Creates an ordinary verb, so that the move is reported, checked and shrunk like a written step.
/// </param>
internal sealed record BudgetMove(
    string Name,
    string Meaning,
    Func<IStage, IEnumerable<NodeSet>> Targets,
    Func<ClusterConfiguration, NodeSet, Verb> Make)
{
    /// <summary>
    /// With more nodes than this, a move hits either one node or all, because there are too many subsets to search.
    /// </summary>
    private const int MaxForSubsets = 4;

    private static readonly SpanDistribution Briefly = SpanDistribution.Fixed(TimeSpan.FromMilliseconds(500));

    public static BudgetMove Disable { get; } = new(
        "disable", "An operator disables the first resource, while a node has quorum.",
        stage => Once(stage, !Members(stage, stage.Facts.Quorate).IsEmpty),
        (cluster, _) => new Config(ConfigChange.Disable, Managed(cluster).FirstOrDefault()))
    {
        Lacks = cluster => Managed(cluster).Any() ? null : "no resource that is enabled and managed",
    };

    public static BudgetMove Recovery { get; } = new(
        "recover", "An operator recovers a partition without quorum, if all absent members are off.",
        stage => Each(Members(stage, node => CanRecover(stage, node))),
        (_, nodes) => new Recover(NodeSelector.Of(nodes)))
    {
        Lacks = Peers,
    };

    public static BudgetMove Rollback { get; } = Disk(
        "rolled-back-disk", "Disks go back to their state at the start of the step.", DiskFaultKind.RolledBack);

    public static BudgetMove Split { get; } = new(
        "partition", "The network splits in two, until it is repaired.",
        // The lowest member always stays on the first side, so that each split is listed once.
        stage => Subsets(stage.Cluster.MemberNodes - stage.Cluster.MemberNodes.Lowest),
        (cluster, nodes) => new Partition(PartitionShape.Groups, [cluster.AllNodes - nodes, nodes]))
    {
        Lacks = Peers,
    };

    public static IReadOnlyList<BudgetMove> Faults { get; } =
    [
        new("crash", "Machines lose their power, until they are switched on.",
            stage => Subsets(Members(stage, stage.Facts.HasPower)),
            (_, nodes) => new Crash(NodeSelector.Of(nodes), DownFor: null, LoseUnsynced: true, BootsIn: null)),
        new("kill", "Cluster processes are killed, and start again after 500 ms.",
            stage => Subsets(Members(stage, stage.Facts.IsUp)),
            (_, nodes) => new Kill(NodeSelector.Of(nodes), Briefly, KilledProcess.Daemon)),
        new("pause", "A cluster process gets no packet and no timer for twice the calm time.",
            stage => Each(Members(stage, stage.Acts.IsHealthy)),
            (_, nodes) => new Pause(NodeSelector.Of(nodes))) { EndsByItself = true },
        Split,
        new("clock-jump", "The wall clock of a node is set back by two hours.",
            stage => Each(Members(stage, stage.Facts.IsUp)),
            (_, nodes) => new ClockJump(NodeSelector.Of(nodes), TimeSpan.FromHours(-2))),
        Disk("replaced-disk", "Nodes start again on empty disks.", DiskFaultKind.Replaced),
        Disk("reinstalled-disk", "The same, and the files with the cluster's id are gone.", DiskFaultKind.Reinstalled),
        Rollback,
        Recovery,
        Disable,
        Witness("witness-down", "The witness is down for twice the calm time.", WitnessFaultKind.Down),
        Witness("witness-cut", "Nodes do not reach the witness for twice the calm time.", WitnessFaultKind.Cut),
        Witness("witness-wipe", "The witness loses its store.", WitnessFaultKind.Wipe),
    ];

    public static BudgetMove SwitchOn { get; } = new(
        "power-on", "Machines get power.",
        stage => Subsets(Members(stage, node => !stage.Facts.HasPower(node))),
        (_, nodes) => new PowerOn(NodeSelector.Of(nodes)));

    public static BudgetMove Rejoin { get; } =
        new("heal", "The partition ends.", stage =>
            Once(stage, isPossible: true), (_, _) => new Heal(NodeSelector.All));

    /// <summary>Returns why the move is impossible in a cluster, or null if it is possible.</summary>
    public Func<ClusterConfiguration, string?> Lacks { get; private init; } = _ => null;

    /// <summary>
    /// Whether the move is undone after twice the calm time, so that the next move comes while it lasts.
    /// </summary>
    public bool EndsByItself { get; private init; }

    private static BudgetMove Disk(string name, string meaning, DiskFaultKind how) => new(
        name, meaning, stage => Subsets(stage.Cluster.MemberNodes),
        (_, nodes) => new DiskFault(NodeSelector.Of(nodes), how, Briefly));

    private static BudgetMove Witness(string name, string meaning, WitnessFaultKind how) => new(
        name, meaning,
        stage => how == WitnessFaultKind.Cut ? Subsets(stage.Cluster.MemberNodes) : Once(stage, isPossible: true),
        (_, nodes) => new FailWitness(new WitnessFault(how, Name: ""))
        {
            From = how == WitnessFaultKind.Cut ? NodeSelector.Of(nodes) : NodeSelector.All,
        })
    {
        Lacks = cluster => cluster.Quorum.Witness is null ? "no arbiter and no quorum disk" : null,
        EndsByItself = how != WitnessFaultKind.Wipe,
    };

    /// <summary>
    /// Returns whether an operator can recover the cluster from this node. Only a view's coordinator qualifies, because
    /// all members would do the same.
    /// </summary>
    private static bool CanRecover(IStage stage, NodeId node) =>
        stage.Facts.ViewOf(node) is { } view && view.Coordinator == node && !stage.Facts.Quorate(node)
        && stage.Cluster.MemberNodes - view.Nodes is { IsEmpty: false } absent
        && absent.Where(stage.Facts.HasPower).IsEmpty;

    private static string? Peers(ClusterConfiguration cluster) =>
        cluster.MemberNodes.Count > 1 ? null : "one node only";

    private static IEnumerable<int> Managed(ClusterConfiguration cluster) =>
        from each in cluster.Groups where each.Started && each.IsLookedAfter select each.Index;

    private static NodeSet Members(IStage stage, Predicate<NodeId> matters) =>
        stage.Cluster.MemberNodes.Where(matters);

    /// <summary>
    /// Returns the targets of a move that needs no choice of nodes: a single one, or none if the move is impossible
    /// now.
    /// </summary>
    private static NodeSet[] Once(IStage stage, bool isPossible) => isPossible ? [stage.Cluster.MemberNodes] : [];

    private static List<NodeSet> Each(NodeSet nodes)
    {
        var each = new List<NodeSet>();
        foreach (var node in nodes) each.Add(NodeSet.Of(node));
        return each;
    }

    private static List<NodeSet> Subsets(NodeSet nodes)
    {
        if (nodes.Count > MaxForSubsets) return [.. Each(nodes), nodes];
        List<NodeSet> subsets = [];
        foreach (var node in nodes) subsets = [.. subsets, NodeSet.Of(node), .. subsets.Select(each => each + node)];
        return subsets;
    }
}
