using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Configuration;

/// <summary>
/// Everything that the nodes of one cluster agree on before they start (paper 4.7). Immutable and complete: every
/// default is already filled in, so no component decides one. Names and units follow Corosync's and Pacemaker's.
/// </summary>
/// <remarks>
/// This folder holds the configuration of a cluster and the rules that follow from it alone.
/// <c>ClusterConfiguration</c> combines parts such as <c>ClusterProperties</c>, <c>FencingDevice</c> and <c>Votes</c>,
/// and <c>SettingList</c> lets two nodes compare theirs. <c>OrderConflictFinder</c> and <c>ColocationConflictFinder</c>
/// find contradictory constraints. <c>PairRules</c> has the consequences of <c>two-node</c>.
/// </remarks>
/// <param name="Nodes">
/// The nodes, indexed by number. A node keeps its number for as long as anything remembers it, and a number that is not
/// in use holds <see cref="NodeConfiguration.Gap"/>.
/// </param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ClusterConfiguration(
    string Name,
    IReadOnlyList<NodeConfiguration> Nodes,
    QuorumOptions Quorum,
    TimingOptions Timing,
    ClusterProperties Properties,
    IReadOnlyList<FencingDevice> Fencing,
    IReadOnlyList<ResourceGroup> Groups)
{
    public const int MaxNetworks = 4;

    /// <summary>
    /// A number that the administrator raises with each change of the file. When two nodes differ, it shows which has
    /// the older file. It is unrelated to the number in <see cref="Agreed"/>, which the cluster assigns.
    /// </summary>
    public int Revision { get; init; }

    /// <summary>
    /// The revision that the members last agreed on, if the configuration was changed while the cluster ran.
    /// </summary>
    public AgreedText Agreed { get; init; } = AgreedText.None;

    /// <summary>
    /// The names of the redundant networks, each of which connects all nodes (paper 4.2.2). Empty if there is only one.
    /// </summary>
    public IReadOnlyList<string> Networks { get; init; } = [];

    public int NetworkCount => Math.Max(1, Networks.Count);

    /// <summary>The components that the cluster runs instead of the default ones, by role.</summary>
    public IReadOnlyList<ComponentName> Components { get; init; } = [];

    /// <summary>Which resources run on the node of another one, or keep away from it.</summary>
    public IReadOnlyList<ColocationConstraint> Colocations { get; init; } = [];

    /// <summary>
    /// The location constraints, each with one rule or for one node. Plain node scores are stored in the resource
    /// group.
    /// </summary>
    public IReadOnlyList<LocationConstraint> Locations
    {
        get;
        init
        {
            // Keep the index for UnprobedBy up to date. It has the constraints that restrict probing, each under the id
            // of its first resource.
            DiscoveryById = value.Where(each => each.Discovery != LocationConstraint.Always)
                .ToLookup(each => each.Resources[0]);
            field = value;
        }
    } = [];

    /// <summary>The constraints that let resources run only while this cluster holds a ticket.</summary>
    public IReadOnlyList<TicketConstraint> Tickets { get; init; } = [];

    /// <summary>The tickets that arbiters lease. Operators grant all others by hand.</summary>
    internal IReadOnlyList<ArbitratedTicket> ArbitratedTickets { get; init; } = [];

    /// <summary>The agents that monitors call for events.</summary>
    internal IReadOnlyList<Alert> Alerts { get; init; } = [];

    /// <summary>Which actions wait for those of another resource.</summary>
    public IReadOnlyList<OrderConstraint> Orders { get; init; } = [];

    /// <summary>The fencing levels: the order in which devices are tried, and which of them work together.</summary>
    public IReadOnlyList<FencingLevel> Topology { get; init; } = [];

    /// <summary>Where to look for plug-in components; null if there are none.</summary>
    public PluginOptions? Plugins { get; init; }

    /// <summary>The nodes, indexed by number. Setting them also recomputes the node sets below.</summary>
    public IReadOnlyList<NodeConfiguration> Nodes
    {
        get;
        init
        {
            AllNodes = CollectNodeIds(value);
            RemoteNodes = CollectNodeIds(value, onlyRemote: true);
            field = value;
        }
    } = Nodes;

    /// <summary>All configured nodes, members and remote nodes alike.</summary>
    public NodeSet AllNodes { get; private init; } = CollectNodeIds(Nodes);

    /// <summary>The nodes that run resources for the cluster, but neither vote nor take part in agreement.</summary>
    public NodeSet RemoteNodes { get; private init; } = CollectNodeIds(Nodes, onlyRemote: true);

    /// <summary>The nodes that can be members of a view.</summary>
    public NodeSet MemberNodes => AllNodes - RemoteNodes;

    /// <summary>
    /// The resource groups. A resource outside any group forms a group of its own. Setting them also recomputes
    /// <see cref="Resources"/> and the index by id.
    /// </summary>
    public IReadOnlyList<ResourceGroup> Groups
    {
        get;
        init
        {
            Resources = CollectResources(value);
            IndexesById = BuildIndexesById(value);
            field = value;
        }
    } = Groups;

    /// <summary>Every primitive of every group, so that <c>Resources[i].Index == i</c>.</summary>
    public IReadOnlyList<Resource> Resources { get; private init; } = CollectResources(Groups);

    /// <summary>
    /// An index by id, because every report and command names a resource, and there may be thousands.
    /// </summary>
    private SortedDictionary<string, Place> IndexesById { get; init; } = BuildIndexesById(Groups);

    /// <summary>
    /// The location constraints that restrict probing (<c>resource-discovery</c>), by resource id. Null if
    /// <see cref="Locations"/> was never set.
    /// </summary>
    private ILookup<string, LocationConstraint>? DiscoveryById { get; init; }

    /// <summary>Returns the node with that name, ignoring case, or null if there is none.</summary>
    public NodeId? FindNode(string name)
    {
        for (var i = 0; i < Nodes.Count; i++)
            if (NodeName.Same(Nodes[i].Name, name))
                return new NodeId((byte)i);
        return null;
    }

    /// <summary>The names of the nodes, in the order of their numbers.</summary>
    public IEnumerable<string> Names => Nodes.Where(node => node != NodeConfiguration.Gap).Select(node => node.Name);

    /// <summary>The name of a node, or its number if this configuration has it no more.</summary>
    public string NameOf(NodeId node) =>
        AllNodes.Contains(node) ? Nodes[node.Index].Name : $"the former node {node.Index}";

    /// <summary>The index of a resource, or -1. Other nodes and records know it by its id only.</summary>
    /// <param name="likely">
    /// The index to try first, because other nodes usually list resources in the same order.
    /// </param>
    public int FindResource(string id, int likely = 0) =>
        likely < Resources.Count && Resources[likely].Id == id ? likely : LookUpId(id).Resource;

    /// <summary>The index of a group, or -1.</summary>
    public int FindGroup(string id) => LookUpId(id).Group;

    /// <summary>The index of the group with that id, or with that member, or -1.</summary>
    public int FindGroupWith(string id) => LookUpId(id).ContainingGroup;

    /// <summary>The instances of the globally unique clone or bundle with that id; else none.</summary>
    public IReadOnlyList<ResourceGroup> InstancesOf(string id) => LookUpId(id).Instances;

    /// <summary>
    /// Returns the nodes that never probe the group (<c>resource-discovery</c>). None of them may start the group,
    /// because the next incarnation of that node would not find it.
    /// </summary>
    public NodeSet UnprobedBy(ResourceGroup group)
    {
        var neverProbingNodes = NodeSet.Empty;
        var exclusiveNodes = NodeSet.Empty;
        foreach (var constraint in DiscoveryById?[group.Id] ?? [])
        foreach (var node in AllNodes)
        {
            if (!FixedFacts.AppliesToNode(constraint, Nodes[node.Index])) continue;
            if (constraint.Discovery == LocationConstraint.Never) neverProbingNodes += node;
            if (constraint.Discovery == LocationConstraint.Exclusive) exclusiveNodes += node;
        }

        // Once any node is marked exclusive, only the marked nodes probe the group.
        return exclusiveNodes.IsEmpty ? neverProbingNodes : neverProbingNodes | (AllNodes - exclusiveNodes);
    }

    /// <summary>
    /// Returns the fencing levels for a node, best first. Without a topology, each device that targets the node is a
    /// level.
    /// </summary>
    public IReadOnlyList<FencingLevel> LevelsOf(NodeId target)
    {
        var levels = new List<FencingLevel>(1);
        for (var i = 0; i < Topology.Count; i++)
            if (Topology[i].Target == target)
                levels.Add(Topology[i]);
        if (levels.Count > 0) return levels;
        for (var i = 0; i < Fencing.Count; i++)
            if (Fencing[i].Targets.Contains(target))
                levels.Add(new FencingLevel(target, [Fencing[i]]));
        return levels;
    }

    /// <summary>
    /// Returns why this fencing level cannot prove that its target has reset itself, or null if there is no objection.
    /// A node arms only the first watchdog in its levels, so waiting for a different watchdog proves nothing.
    /// </summary>
    public string? WhyNoReset(FencingLevel level)
    {
        if (!level.Devices.Any(device => device.IsWatchdog)) return null;
        if (FindWatchdog(level.Target) is not { } ownWatchdog) return null;
        if (level.Devices.Any(device => device.Id == ownWatchdog.Id)) return null;
        return $"{NameOf(level.Target)} resets itself only by '{ownWatchdog.Id}'; give each node one watchdog "
            + $"or poison pill";
    }

    /// <summary>Returns the arbitrated ticket with that id, or null for a manual ticket.</summary>
    internal ArbitratedTicket? FindArbitratedTicket(string id) =>
        ArbitratedTickets.FirstOrDefault(each => each.Id == id);

    /// <summary>
    /// Returns the watchdog or poison pill by which the node resets itself: the first one in its levels. Returns null
    /// if there is none, or if fencing is disarmed. To callers, disarming thus looks like removing the watchdog and
    /// arming like adding it, so that both are handled as safely as any other change of a watchdog.
    /// </summary>
    internal FencingDevice? FindWatchdog(NodeId node) => Properties.IsFencingDisarmed
        ? null
        : LevelsOf(node).SelectMany(level => level.Devices).FirstOrDefault(device => device.IsWatchdog);

    /// <summary>
    /// Returns a key that is equal for two files that give the node the same kind of watchdog and timeout; 0 for none.
    /// </summary>
    internal ulong GetWatchdogKey(NodeId node)
    {
        if (FindWatchdog(node) is not { } device) return 0;
        // The two lowest bits hold the kind, and the others hold the timeout.
        var kind = device.IsPoisonPill ? 2UL : 1UL;
        return (ulong)device.Timeout.Ticks * 4 + kind;
    }

    private static NodeSet CollectNodeIds(IReadOnlyList<NodeConfiguration> nodes, bool onlyRemote = false)
    {
        var ids = NodeSet.Empty;
        for (var i = 0; i < nodes.Count; i++)
            if (nodes[i] != NodeConfiguration.Gap && (nodes[i].IsRemote || !onlyRemote))
                ids += new NodeId((byte)i);
        return ids;
    }

    private static Resource[] CollectResources(IReadOnlyList<ResourceGroup> groups) =>
        [.. groups.SelectMany(group => group.Members)];

    /// <summary>
    /// Builds the index by id. If a faulty file has two resources with the same id, the first one wins.
    /// </summary>
    private static SortedDictionary<string, Place> BuildIndexesById(IReadOnlyList<ResourceGroup> groups)
    {
        var indexes = new SortedDictionary<string, Place>(StringComparer.Ordinal);
        // Go backwards, so that an earlier entry overwrites a later one with the same id.
        var resourceIndex = groups.Sum(group => group.Members.Count);
        for (var i = groups.Count - 1; i >= 0; i--)
        {
            indexes[groups[i].Id] = GetEntry(groups[i].Id) with { Group = i, ContainingGroup = i };
            // Each instance of a globally unique clone or bundle is a group of its own. List it under its owner's id.
            if (groups[i].Instance?.Owner.Id is { } clone)
                indexes[clone] = GetEntry(clone) with { Instances = [groups[i], .. GetEntry(clone).Instances] };
            foreach (var member in groups[i].Members.Reverse())
            {
                resourceIndex--;
                indexes[member.Id] = GetEntry(member.Id) with { Resource = resourceIndex, ContainingGroup = i };
            }
        }

        return indexes;

        Place GetEntry(string id) => indexes.GetValueOrDefault(id, Place.None);
    }

    private Place LookUpId(string id) => IndexesById.GetValueOrDefault(id, Place.None);

    /// <summary>
    /// What an id refers to: the index of the resource, of the group, and of the group that has or contains that id
    /// (each -1 for none), and the instances of the clone.
    /// </summary>
    private sealed record Place(int Resource, int Group, int ContainingGroup, IReadOnlyList<ResourceGroup> Instances)
    {
        public static Place None { get; } = new(Resource: -1, Group: -1, ContainingGroup: -1, Instances: []);
    }
}

/// <summary>One node: its name, its votes, and its network address ("" in the simulator).</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record NodeConfiguration(string Name, int Votes = 1, string Address = "", int Port = 0)
{
    /// <summary>The node's addresses in the <see cref="ClusterConfiguration.Networks"/> after the first.</summary>
    public IReadOnlyList<string> FurtherAddresses { get; init; } = [];

    /// <summary>The node's addresses, one per network; empty in the simulator.</summary>
    public IReadOnlyList<string> Addresses => Address == "" ? [] : FurtherAddresses.Prepend(Address).ToArray();

    /// <summary>The capacity that the node offers to resources, such as memory.</summary>
    public IReadOnlyList<KeyValuePair<string, int>> Utilization { get; init; } = [];

    /// <summary>
    /// Default values of the node's attributes, used while the replicated state has none of the same name.
    /// </summary>
    internal IReadOnlyList<KeyValuePair<string, string>> Attributes { get; init; } = [];

    /// <summary>See <see cref="ClusterConfiguration.RemoteNodes"/>. Such a node has no votes.</summary>
    public bool IsRemote { get; init; }

    /// <summary>The node's path in the <see cref="ZoneTree"/>, such as <c>east/rack1</c>; empty for none.</summary>
    internal string Zone { get; init; } = "";

    /// <summary>Where a node listens unless its <c>port</c> says otherwise.</summary>
    public const int DefaultPort = 5415;

    /// <summary>The placeholder for a node number that is not in use.</summary>
    public static NodeConfiguration Gap { get; } = new(Name: "", Votes: 0);
}

/// <summary>Which users of a machine may talk to its node, besides root and the user of the node itself.</summary>
/// <param name="Read">The group that may see the cluster; empty for none.</param>
/// <param name="Use">The group that may also use the cluster's state, process groups and elections.</param>
/// <param name="Administer">The group that may change it too.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record AccessOptions(string Read = "", string Use = "", string Administer = "");

/// <summary>A folder of plug-ins (paper 4.8.1).</summary>
/// <param name="Folder">An absolute path, the same on every node.</param>
/// <param name="Licenses">SPDX identifiers of the licences that are accepted; all if there are none.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record PluginOptions(string Folder, IReadOnlyList<string> Licenses);

/// <summary>Which partition may act (paper 4.2.4); names as in votequorum(5).</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record QuorumOptions(bool TwoNode = false, bool WaitForAll = false)
{
    /// <summary>
    /// Whether a starting node waits for all others. With <c>two-node</c> it waits by default, even if
    /// <see cref="WaitForAll"/> is false, because the constructor cannot tell an omitted value from an explicit false.
    /// To turn that wait off, create the options with <see cref="Exactly"/>.
    /// </summary>
    public bool Waits => WaitForAll || (TwoNode && !StartsAlone);

    internal AutoTieBreakerOptions? AutoTieBreaker { get; init; }

    internal LastManStandingOptions? LastManStanding { get; init; }

    /// <summary>The arbiter; null if there is none.</summary>
    internal QuorumDeviceOptions? Device { get; init; }

    internal QuorumDiskOptions? Disk { get; init; }

    /// <summary>A cluster has an arbiter or a quorum disk, never both.</summary>
    internal WitnessOptions? Witness => (WitnessOptions?)Device ?? Disk;

    /// <summary>Whether a tie-breaker or last-man-standing is configured.</summary>
    internal bool HasRules => AutoTieBreaker is not null || LastManStanding is not null || Witness is not null;

    /// <summary>Whether the cluster file of a pair explicitly turns <c>wait-for-all</c> off.</summary>
    private bool StartsAlone { get; init; }

    /// <summary>
    /// Creates the options as a cluster file gives them, where <c>wait-for-all: false</c> applies to a pair too.
    /// </summary>
    public static QuorumOptions Exactly(bool twoNode, bool waitForAll) =>
        new(twoNode, waitForAll) { StartsAlone = twoNode && !waitForAll };
}

/// <summary>How long the node services wait; names as in corosync.conf(5).</summary>
/// <param name="Token">The silence after which a node is considered lost.</param>
/// <param name="Consensus">How long a proposed view may lack an answer before it is given up.</param>
/// <param name="Join">How long a node listens before its first proposal, and between resends of one.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record TimingOptions(TimeSpan Token, TimeSpan Consensus, TimeSpan Join)
{
    public static TimingOptions Default { get; } =
        new(TimeSpan.FromSeconds(1), TimeSpan.FromMilliseconds(1200), TimeSpan.FromMilliseconds(50));

    /// <summary><c>fast-detection</c> as the file gives it; null for the default.</summary>
    public bool? FastDetection { get; init; }

    /// <summary>
    /// Whether a closed port or a lost carrier shortens the wait for a peer. It is on by default, unless the token is
    /// longer than its default: operators raise the token precisely to outlast such outages
    /// (scenario `a-link-that-is-down-for-half-a-token-stops-nothing`).
    /// </summary>
    internal bool UsesFastDetection => FastDetection ?? (Token <= Default.Token);

    /// <summary>The heartbeat interval: a fifth of the token, so that four heartbeats may be lost.</summary>
    public TimeSpan Heartbeat => new(Token.Ticks / 5);

    /// <summary>
    /// How often a proposal and its answers are resent: every join interval, but at least eight times within the
    /// consensus timeout (scenario `a-long-join-leaves-time-to-repeat-a-proposal`).
    /// </summary>
    public TimeSpan Repetition => new(Math.Min(Join.Ticks, Consensus.Ticks / 8));

    /// <summary>
    /// The grace period for a lost node: how long a node that only some members hear may take to regain contact with
    /// all of them. It may be on probation for one token, and for another if the probation began between two of its
    /// heartbeats.
    /// </summary>
    public TimeSpan Patience => Token + Token + Heartbeat + Join;

    /// <summary>
    /// The time that a node gets to apply a change of the configuration after the others have. The node has to learn of
    /// the change, read it, and write it to its disk.
    /// </summary>
    public TimeSpan TakeUp => Token + Token + TimeSpan.FromSeconds(5);
}
