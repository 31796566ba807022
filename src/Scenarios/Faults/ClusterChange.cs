using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Describes how a revision of the cluster file differs from the scenario's original. Resource groups are identified by
/// their index in the original, which the checkers keep using.
/// </summary>
public sealed record ClusterChange
{
    /// <summary>The group that the file lacks; null for none.</summary>
    public int? Removed { get; init; }

    /// <summary>A group that gets the score INFINITY on a node, unless it is banned from that node.</summary>
    public (int Group, NodeId Node)? Preferred { get; init; }

    /// <summary>Whether resources and fence devices are listed in reverse order, which changes their indexes.</summary>
    public bool IsReversed { get; init; }

    /// <summary>The new interval of each resource's plain monitor; zero leaves it unchanged.</summary>
    public TimeSpan Monitor { get; init; }

    /// <summary>The new token; zero leaves the timing unchanged.</summary>
    public TimeSpan Token { get; init; }

    /// <summary>The new votes of each member; empty leaves them unchanged.</summary>
    public IReadOnlyList<int> Votes { get; init; } = [];

    /// <summary>The new zone of each member; empty removes the zones, and null leaves them unchanged.</summary>
    internal IReadOnlyList<string>? Zones { get; init; }

    /// <summary>The new value of <c>two-node</c>; null leaves it unchanged as long as there are two members.</summary>
    internal bool? IsPair { get; init; }

    /// <summary>
    /// The new value of <c>wait-for-all</c>; null leaves it unchanged, or as <see cref="IsPair"/> implies.
    /// </summary>
    internal bool? WaitsForAll { get; init; }

    /// <summary>Replaces all quorum options; null leaves them.</summary>
    internal QuorumOptions? Quorum { get; init; }

    /// <summary>Replaces the arbitrated tickets; null leaves them.</summary>
    internal IReadOnlyList<ArbitratedTicket>? Tickets { get; init; }

    internal IReadOnlyList<DeviceChange> Devices { get; init; } = [];

    internal IReadOnlyList<GroupChange> Groups { get; init; } = [];

    /// <summary>A group whose ids change, and the way in which they do.</summary>
    internal (AliasKind Kind, int Group)? Alias { get; init; }

    /// <summary>The nodes that the file lacks.</summary>
    public NodeSet Absent { get; init; }

    /// <summary>
    /// Whether a comment is added that makes the file too long for one value of the replicated state.
    /// </summary>
    internal bool IsLong { get; init; }

    /// <summary>The approximate size of that comment in bytes, after compression.</summary>
    internal int Length => IsLong ? 70_000 : 0;

    /// <summary>Returns the configuration with every mention of these nodes removed.</summary>
    internal static ClusterConfiguration Without(NodeSet absent, ClusterConfiguration cluster)
    {
        if (absent.IsEmpty) return cluster;
        // Blanks the entries of absent nodes in a list by node index, and drops those at its end.
        T[] ByNode<T>(IEnumerable<T> values, T none) =>
        [
            .. values.Take((cluster.AllNodes - absent).IndexLimit)
                .Select((value, i) => absent.Contains(new NodeId((byte)i)) ? none : value),
        ];
        return cluster with
        {
            Nodes = ByNode(cluster.Nodes, NodeConfiguration.Gap),
            Groups = [.. cluster.Groups.Select(group => group with { Scores = ByNode(group.Scores, none: 0) })],
            Fencing =
            [
                .. cluster.Fencing.Select(device => device with
                {
                    Targets = device.Targets - absent,
                    Delays = ByNode(device.Delays, TimeSpan.Zero),
                    TargetDelays = ByNode(device.TargetDelays, TimeSpan.Zero),
                }),
            ],
            Topology = [.. cluster.Topology.Where(level => !absent.Contains(level.Target))],
        };
    }

    /// <summary>Whether nothing else in the file names the group.</summary>
    internal static bool CanRemove(ClusterConfiguration cluster, int group) =>
        cluster.Groups[group].Instance is null && cluster.Fencing.All(device => device.Resources.Count == 0)
        && cluster.Locations.Count + cluster.Colocations.Count + cluster.Orders.Count + cluster.Tickets.Count == 0;

    public ClusterConfiguration AppliedTo(ClusterConfiguration cluster)
    {
        if (Alias is var (kind, aliased)) cluster = Aliases.Apply(kind, cluster.Groups[aliased], cluster);
        foreach (var group in Groups) cluster = group.AppliedTo(cluster);
        var ordered = IsReversed ? cluster.Fencing.Reverse() : cluster.Fencing;
        FencingDevice[] devices =
            [.. ordered.Select(Changed).OfType<FencingDevice>().Select((each, i) => each with { Index = i })];
        return Without(Absent, cluster with
        {
            Quorum = QuorumOf(cluster),
            ArbitratedTickets = Tickets ?? cluster.ArbitratedTickets,
            Nodes = NodesOf(cluster),
            // The consensus timeout keeps its default ratio of 1.2 tokens.
            Timing = Token == default
                ? cluster.Timing
                : cluster.Timing with { Token = Token, Consensus = new TimeSpan(Token.Ticks / 5 * 6) },
            Groups = GroupsOf(cluster),
            Fencing = devices,
            // Keep only the fencing levels whose devices all still exist and still cover the level's target.
            Topology =
            [
                .. from level in cluster.Topology
                   where level.Devices.All(each => Changed(each)?.Targets.Contains(level.Target) == true)
                   select new FencingLevel(
                       level.Target, [.. level.Devices.Select(old => devices.First(each => each.Id == old.Id))]),
            ],
        });
    }

    private FencingDevice? Changed(FencingDevice device) =>
        Devices.FirstOrDefault(each => each.Id == device.Id) is { } change ? change.AppliedTo(device) : device;

    /// <summary>
    /// Returns the new quorum options. As an operator would, it removes options that the rest of the change rules out.
    /// </summary>
    private QuorumOptions QuorumOf(ClusterConfiguration cluster)
    {
        var given = Quorum ?? cluster.Quorum;
        var isPair = IsPair ?? (given.TwoNode && !Absent.Overlaps(cluster.MemberNodes) && Votes.All(one => one == 1));
        // If two-node is switched on or off, wait-for-all follows it unless the change says otherwise.
        var waitsForAll = WaitsForAll ?? (isPair == given.TwoNode ? given.Waits : isPair);
        var plain = QuorumOptions.Exactly(isPair, waitsForAll);
        if (isPair) return plain;
        return plain with
        {
            AutoTieBreaker = given.AutoTieBreaker?.Nodes.Any(IsAbsent) == true
                ? AutoTieBreakerOptions.Lowest
                : given.AutoTieBreaker,
            LastManStanding = Votes.Any(each => each > 1) ? null : given.LastManStanding,
            Device = WithoutAbsent(given.Device),
            Disk = WithoutAbsent(given.Disk),
        };

        bool IsAbsent(string name) => cluster.FindNode(name) is { } node && Absent.Contains(node);

        T? WithoutAbsent<T>(T? witness)
            where T : WitnessOptions => witness is not null && IsAbsent(witness.TieBreaker)
            ? witness with { TieBreaker = WitnessOptions.Lowest }
            : witness;
    }

    private NodeConfiguration[] NodesOf(ClusterConfiguration cluster)
    {
        var nodes = cluster.Nodes.ToArray();
        var position = 0;
        foreach (var node in Votes.Count > 0 ? cluster.MemberNodes : NodeSet.Empty)
        {
            nodes[node.Index] = nodes[node.Index] with { Votes = Votes[position] };
            position++;
        }

        // A cluster that becomes a pair loses its zones.
        foreach (var (i, node) in cluster.MemberNodes.Select(each => each.Index).Index())
            if (Zones is not null || IsPair == true)
                nodes[node] = nodes[node] with { Zone = Zones?.ElementAtOrDefault(i) ?? "" };
        return nodes;
    }

    private List<ResourceGroup> GroupsOf(ClusterConfiguration cluster)
    {
        var kept = cluster.Groups.Where(group => group.Index != Removed);
        // The instances of a globally unique clone stay together, and in their order.
        if (IsReversed) kept = kept.OrderByDescending(group => group.Index - (group.Instance?.Number ?? 0));
        var groups = new List<ResourceGroup>();
        var resources = 0;
        foreach (var group in kept)
            groups.Add(group with
            {
                Index = groups.Count,
                Members = [.. group.Members.Select(member => WithMonitor(member) with { Index = resources++ })],
                Scores = [.. group.Scores.Select((score, node) => IsPreferred(group, node) ? Score.Infinity : score)],
            });
        return groups;
    }

    private bool IsPreferred(ResourceGroup group, int node) =>
        Preferred == (group.Index, new NodeId((byte)node)) && group.Scores[node] > Score.MinusInfinity;

    private Resource WithMonitor(Resource resource) =>
        Monitor > resource.Watch.Jitter ? resource with { Monitor = Monitor } : resource;
}
