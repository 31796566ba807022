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

    /// <summary>
    /// The new interval of each resource's plain monitor. A value that does not exceed the resource's jitter, such as
    /// zero, leaves it unchanged.
    /// </summary>
    public TimeSpan Monitor { get; init; }

    /// <summary>The new token; zero leaves the timing unchanged.</summary>
    public TimeSpan Token { get; init; }

    /// <summary>The new votes of each member; empty leaves them unchanged.</summary>
    public IReadOnlyList<int> Votes { get; init; } = [];

    /// <summary>The new zone of each member; empty removes the zones, and null leaves them unchanged.</summary>
    internal IReadOnlyList<string>? Zones { get; init; }

    /// <summary>The new value of <c>two-node</c>; null leaves it unchanged as long as there are two members.</summary>
    internal bool? IsTwoNode { get; init; }

    /// <summary>
    /// The new value of <c>wait-for-all</c>; null leaves it unchanged, or as <see cref="IsTwoNode"/> implies.
    /// </summary>
    internal bool? WaitsForAll { get; init; }

    /// <summary>Replaces all quorum options; null leaves them.</summary>
    internal QuorumOptions? Quorum { get; init; }

    /// <summary>Replaces the arbitrated tickets; null leaves them.</summary>
    internal IReadOnlyList<ArbitratedTicket>? Tickets { get; init; }

    internal IReadOnlyList<DeviceChange> Devices { get; init; } = [];

    internal IReadOnlyList<GroupChange> Groups { get; init; } = [];

    /// <summary>A group whose ids change, and the way in which they do.</summary>
    /// <remarks>The group is given by its index. Null if no id changes.</remarks>
    internal (AliasKind Kind, int Group)? Alias { get; init; }

    /// <summary>The nodes that the file lacks.</summary>
    public NodeSet Absent { get; init; }

    /// <summary>
    /// Whether a comment is added that makes the file too long for one value of the replicated state.
    /// </summary>
    internal bool HasLongComment { get; init; }

    /// <summary>The approximate size of that comment in bytes, after compression.</summary>
    internal int CommentBytes => HasLongComment ? 70_000 : 0;

    /// <summary>Returns the configuration with every mention of these nodes removed.</summary>
    internal static ClusterConfiguration RemoveNodes(NodeSet absent, ClusterConfiguration cluster)
    {
        if (absent.IsEmpty) return cluster;
        // Blanks the entries of absent nodes in a list by node index, and drops those at its end.
        T[] ClearAbsentEntries<T>(IEnumerable<T> values, T none) =>
        [
            .. values.Take((cluster.AllNodes - absent).IndexLimit)
                .Select((value, i) => absent.Contains(new NodeId((byte)i)) ? none : value),
        ];
        return cluster with
        {
            Nodes = ClearAbsentEntries(cluster.Nodes, NodeConfiguration.Gap),
            Groups =
                [.. cluster.Groups.Select(group => group with { Scores = ClearAbsentEntries(group.Scores, none: 0) })],
            Fencing =
            [
                .. cluster.Fencing.Select(device => device with
                {
                    Targets = device.Targets - absent,
                    Delays = ClearAbsentEntries(device.Delays, TimeSpan.Zero),
                    TargetDelays = ClearAbsentEntries(device.TargetDelays, TimeSpan.Zero),
                }),
            ],
            Topology = [.. cluster.Topology.Where(level => !absent.Contains(level.Target))],
        };
    }

    /// <summary>
    /// Returns whether the group can be removed alone. It cannot if it is an instance of a globally unique clone, or if
    /// the file has any constraint, or any fence device that lists resources, since these might name it.
    /// </summary>
    internal static bool CanRemove(ClusterConfiguration cluster, int group) =>
        cluster.Groups[group].Instance is null && cluster.Fencing.All(device => device.Resources.Count == 0)
        && cluster.Locations.Count + cluster.Colocations.Count + cluster.Orders.Count + cluster.Tickets.Count == 0;

    /// <summary>Returns the configuration that results from applying this change to the original one.</summary>
    public ClusterConfiguration AppliedTo(ClusterConfiguration cluster)
    {
        if (Alias is var (kind, aliasedGroupIndex))
            cluster = ResourceAliases.Apply(kind, cluster.Groups[aliasedGroupIndex], cluster);

        foreach (var group in Groups) cluster = group.ApplyTo(cluster);
        var orderedDevices = IsReversed ? cluster.Fencing.Reverse() : cluster.Fencing;
        FencingDevice[] devices =
        [
            .. orderedDevices.Select(ApplyDeviceChange)
                .OfType<FencingDevice>() // Leaves out the removed devices, which are null.
                .Select((each, i) => each with { Index = i }),
        ];
        return RemoveNodes(Absent, cluster with
        {
            Quorum = BuildQuorumOptions(cluster),
            ArbitratedTickets = Tickets ?? cluster.ArbitratedTickets,
            Nodes = BuildNodes(cluster),
            // The consensus timeout keeps its default ratio of 1.2 tokens.
            Timing = Token == default
                ? cluster.Timing
                : cluster.Timing with { Token = Token, Consensus = new TimeSpan(Token.Ticks / 5 * 6) },
            Groups = BuildGroups(cluster),
            Fencing = devices,
            Topology = BuildTopology(cluster, devices),
        });
    }

    /// <summary>Returns the fencing levels whose devices all still exist and still cover the level's target.</summary>
    private FencingLevel[] BuildTopology(ClusterConfiguration cluster, FencingDevice[] devices) =>
    [
        .. from level in cluster.Topology
           where level.Devices.All(each => ApplyDeviceChange(each)?.Targets.Contains(level.Target) == true)
           select new FencingLevel(
               level.Target, [.. level.Devices.Select(old => devices.First(each => each.Id == old.Id))]),
    ];

    /// <summary>Returns the device as changed; null if the change removes it.</summary>
    private FencingDevice? ApplyDeviceChange(FencingDevice device) =>
        Devices.FirstOrDefault(each => each.Id == device.Id) is { } change ? change.ApplyTo(device) : device;

    /// <summary>
    /// Returns the new quorum options. As an operator would, it removes options that the rest of the change rules out.
    /// </summary>
    private QuorumOptions BuildQuorumOptions(ClusterConfiguration cluster)
    {
        var baseOptions = Quorum ?? cluster.Quorum;
        // two-node needs two members with one vote each.
        var isTwoNode = IsTwoNode
            ?? (baseOptions.TwoNode && !Absent.Overlaps(cluster.MemberNodes) && Votes.All(votes => votes == 1));
        // If two-node is switched on or off, wait-for-all follows it unless the change says otherwise.
        var waitsForAll = WaitsForAll ?? (isTwoNode == baseOptions.TwoNode ? baseOptions.Waits : isTwoNode);
        var minimalOptions = QuorumOptions.Exactly(isTwoNode, waitsForAll);
        if (isTwoNode) return minimalOptions;

        // Keep the other options. A tie-breaker that names an absent node falls back to the lowest node, and
        // last-man-standing is dropped if a member has several votes.
        return minimalOptions with
        {
            AutoTieBreaker = baseOptions.AutoTieBreaker?.Nodes.Any(IsAbsent) == true
                ? AutoTieBreakerOptions.Lowest
                : baseOptions.AutoTieBreaker,
            LastManStanding = Votes.Any(each => each > 1) ? null : baseOptions.LastManStanding,
            Device = ReplaceAbsentTieBreaker(baseOptions.Device),
            Disk = ReplaceAbsentTieBreaker(baseOptions.Disk),
        };

        bool IsAbsent(string name) => cluster.FindNode(name) is { } node && Absent.Contains(node);

        T? ReplaceAbsentTieBreaker<T>(T? witness)
            where T : WitnessOptions => witness is not null && IsAbsent(witness.TieBreaker)
            ? witness with { TieBreaker = WitnessOptions.Lowest }
            : witness;
    }

    private NodeConfiguration[] BuildNodes(ClusterConfiguration cluster)
    {
        var nodes = cluster.Nodes.ToArray();
        if (Votes.Count > 0)
        {
            var position = 0;
            foreach (var node in cluster.MemberNodes)
            {
                nodes[node.Index] = nodes[node.Index] with { Votes = Votes[position] };
                position++;
            }
        }

        // The zones are replaced if new ones are given. A cluster that becomes a pair loses its zones.
        var areZonesChanged = Zones is not null || IsTwoNode == true;
        if (!areZonesChanged) return nodes;
        foreach (var (memberPosition, nodeIndex) in cluster.MemberNodes.Select(each => each.Index).Index())
            nodes[nodeIndex] = nodes[nodeIndex] with { Zone = Zones?.ElementAtOrDefault(memberPosition) ?? "" };
        return nodes;
    }

    private List<ResourceGroup> BuildGroups(ClusterConfiguration cluster)
    {
        var remainingGroups = cluster.Groups.Where(group => group.Index != Removed);
        // The instances of a globally unique clone are consecutive groups. Each sorts by the index of the first one, so
        // they stay together and in their order.
        if (IsReversed)
            remainingGroups = remainingGroups.OrderByDescending(group => group.Index - (group.Instance?.Number ?? 0));
        var groups = new List<ResourceGroup>();
        var nextResourceIndex = 0;
        foreach (var group in remainingGroups)
            groups.Add(group with
            {
                Index = groups.Count,
                Members = [.. group.Members
                    .Select(member => WithNewMonitorInterval(member) with { Index = nextResourceIndex++ })],
                Scores = [.. group.Scores.Select((score, node) => IsPreferred(group, node) ? Score.Infinity : score)],
            });
        return groups;
    }

    private bool IsPreferred(ResourceGroup group, int node) =>
        Preferred == (group.Index, new NodeId((byte)node)) && group.Scores[node] > Score.MinusInfinity;

    private Resource WithNewMonitorInterval(Resource resource) =>
        Monitor > resource.Watch.Jitter ? resource with { Monitor = Monitor } : resource;
}
