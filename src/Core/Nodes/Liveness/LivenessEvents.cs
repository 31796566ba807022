using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The periodic sign that a node is alive. It carries the sender's incarnation, the nodes that it hears, and what
/// membership wants all nodes to know (<see cref="BeaconSet"/>). Two nodes are in contact only when each hears the
/// other, so both ends treat a one-way link the same way.
/// </summary>
/// <param name="Configuration">The hash of the sender's settings, by which peers detect differences.</param>
/// <param name="Hears">The peers whose heartbeats the sender receives.</param>
/// <param name="Beacon">
/// The id of the sender's view, as <see cref="ViewId.Packed"/>; zero before its first view. The flag
/// <see cref="ViewId.Spent"/> is added if the sender needs a new view, typically because it has lost messages.
/// </param>
/// <param name="Oldest">The oldest protocol level that the sender speaks.</param>
/// <param name="Newest">The newest protocol level that the sender speaks.</param>
/// <param name="Level">The protocol level in force at the sender.</param>
/// <param name="Round">Grows with every fifth heartbeat of an incarnation, so late and lost ones are noticed.</param>
/// <param name="Doubts">
/// The nodes whose links to the sender are bad, because they lose many heartbeats or lose large packets, plus the
/// sender itself if its disk is slow.
/// </param>
/// <param name="Refuses">The nodes with which the sender does not want to be in a view.</param>
/// <param name="HasSlowProcessor">True if many timers of the sender fire late.</param>
/// <param name="Echo">Measures round-trip times. Present only in the first heartbeat of a round.</param>
/// <param name="Narrow">
/// The nodes in <c>Doubts</c> from which the sender has received no large packets for a long time. Such a link is
/// called narrow.
/// </param>
/// <param name="HasStalled">True if a message could not be delivered over one of those narrow links.</param>
/// <param name="Generation">Absent until the cluster is recovered or restored.</param>
/// <param name="History">
/// The sender's cluster identity, and whether it has quorum there. Absent below protocol level 4.
/// </param>
/// <param name="Watchdog">
/// Encodes the kind and the timeout of the sender's watchdog. Zero if it has none, and below protocol level 4.
/// </param>
[Wire(1, 0), ReleasedAt(2, 3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record Heartbeat(
    ulong Incarnation,
    [Fixed64] ulong Configuration,
    NodeSet Hears,
    ulong Beacon,
    [Max(int.MaxValue)] int Oldest = 1,
    [Max(int.MaxValue)] int Newest = 1,
    [Max(int.MaxValue)] int Level = 1,
    [Since(2)] ulong Round = 0,
    [Since(2)] NodeSet Doubts = default,
    [Since(2)] NodeSet Refuses = default,
    [Since(2)] bool HasSlowProcessor = false,
    [Since(2)] Echo? Echo = null,
    [Since(2)] NodeSet Narrow = default,
    [Since(2)] bool HasStalled = false,
    [Since(FeatureLevel.Generations)] ClusterGeneration? Generation = null,
    [Since(FeatureLevel.Identity)] HistoryReport? History = null,
    [Since(FeatureLevel.ArmedWatchdogs)] ulong Watchdog = 0) : Message
{
    /// <summary>A placeholder for the heartbeat of a node that was never heard.</summary>
    public static Heartbeat None { get; } = new(
        Incarnation: 0, Configuration: 0, NodeSet.Empty, Beacon: 0, Oldest: 0, Newest: 0, Level: 0);

    /// <summary>
    /// Restricts an array of heartbeats, indexed by node, to the given nodes, and pads it to have an entry for each.
    /// </summary>
    internal static Heartbeat[] RestrictTo(Heartbeat[] heartbeats, NodeSet nodes) =>
    [
        .. heartbeats.Select(each => each.RestrictTo(nodes)),
        .. Enumerable.Repeat(None, Math.Max(0, nodes.IndexLimit - heartbeats.Length)),
    ];

    /// <summary>Returns this heartbeat with <see cref="Hears"/> restricted to the given nodes.</summary>
    internal Heartbeat RestrictTo(NodeSet nodes) => nodes.Contains(Hears) ? this : this with { Hears = Hears & nodes };

    /// <summary>
    /// Returns whether another heartbeat reports the same state, as far as membership depends on it. The round and the
    /// echo, among others, are ignored.
    /// </summary>
    public bool SaysTheSameAs(Heartbeat other) => Incarnation == other.Incarnation && Hears == other.Hears
        && Beacon == other.Beacon && Newest == other.Newest && Refuses == other.Refuses && ReportsSameFaultsAs(other)
        && Configuration == other.Configuration;

    /// <summary>Returns whether another heartbeat reports the same link, disk and processor faults.</summary>
    internal bool ReportsSameFaultsAs(Heartbeat other) =>
        Doubts == other.Doubts && HasSlowProcessor == other.HasSlowProcessor && Narrow == other.Narrow
        && HasStalled == other.HasStalled;

    /// <summary>Range-checks the numbers. The beacon and the generation are view ids, which have 32 bits.</summary>
    internal override bool IsPlausible =>
        Incarnations.IsPlausible(Incarnation) && Math.Max(Beacon, Generation?.Number ?? 0) <= uint.MaxValue;
}

/// <summary>Announces that the sender is leaving on purpose, so that its peers need not wait for a timeout.</summary>
[Wire(1, 1)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record Goodbye(ulong Incarnation) : Message;

/// <summary>
/// Sent instead of a <see cref="Goodbye"/> when the daemon ends but the node's resources keep running.
/// </summary>
[Wire(1, 20), Since(3)]
internal sealed partial record DetachGoodbye(ulong Incarnation) : Message;

/// <summary>The timer for sending the next heartbeat and checking which peers have been silent.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record BeatDue : Alarm
{
    public static BeatDue Instance { get; } = new();
}

/// <summary>
/// Asks membership for a test write to measure the disk, because liveness itself may not write. The answer is
/// <see cref="DiskAnswered"/>.
/// </summary>
public sealed record DiskAsked : Event
{
    public static DiskAsked Instance { get; } = new();
}

/// <summary>
/// Reports that the test write requested by <see cref="DiskAsked"/> is durable. It is raised together with the write,
/// but liveness receives an event only once the writes that caused it are on disk.
/// </summary>
public sealed record DiskAnswered : Event
{
    public static DiskAnswered Instance { get; } = new();
}

/// <summary>
/// A peer's machine has reported that no process listens on the port. The report comes from the network and is not
/// authenticated.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record PortClosed(NodeId Node) : Event;

/// <summary>The interface with the address of this node has lost its carrier, or has it again.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record CarrierChanged(bool IsUp) : Event
{
    // A node must know of its lost carrier before it finds its peers silent, even while its disk stalls
    // (scenario a-stalled-disk-does-not-hide-a-lost-carrier).
    internal override bool IsMachineState => true;
}

/// <summary>The timer for the moment at which a peer's silence may exceed its limit.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record SilenceDue(Instant At) : Alarm;

/// <summary>Raised by membership to set the values that this node's heartbeats announce.</summary>
/// <param name="Value">The new <see cref="Heartbeat.Beacon"/>, which identifies this node's view.</param>
/// <param name="Level">The protocol level in force, which heartbeats also carry.</param>
/// <param name="Refuses">The nodes with which this node refuses to be in a view, which heartbeats also carry.</param>
/// <param name="IsMajority">True if a majority of the nodes are in this node's view.</param>
public sealed record BeaconSet(ulong Value, int Level, NodeSet Refuses, bool IsMajority) : Event;

/// <summary>Raised by a layer above: this node is about to leave, and starts nothing any more.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract record LeaveBegun : Event;

/// <summary>Raised by a layer above: this node is leaving, and must stop sending heartbeats.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract record Departing : Event
{
    /// <summary>Whether the node's resources keep running, so that it must not count as off.</summary>
    internal bool Detaches { get; init; }

    /// <summary>
    /// Whether no process of this incarnation is left running, so that the next incarnation gets a new boot id
    /// (<see cref="Started.Boot"/>). Incarnations share a boot id for as long as processes of an earlier one may still
    /// run. A node can count as off while this is false: if it is fenced from its storage, it may still have resource
    /// instances to stop.
    /// </summary>
    internal bool EndsBoot { get; init; } = true;

    /// <summary>
    /// Whether the watchdog must stay armed, because other nodes may rely on one that an earlier incarnation started.
    /// </summary>
    internal bool KeepsWatchdog { get; init; }

    /// <summary>Whether the daemon begins a new incarnation instead of exiting.</summary>
    internal bool Restarts { get; init; }

    /// <summary>
    /// Whether the node leaves for lack of disk space, so that the new incarnation must wait until there is space again
    /// (<see cref="Hosting.DiskMeasured.AllowsReturn"/>).
    /// </summary>
    internal bool AwaitsSpace { get; init; }
}

/// <summary>
/// Lists the peers that are fenced but may still be running, as after fencing from storage. When this node leaves, it
/// sends them no goodbye, because they would treat that as permission to continue alone.
/// </summary>
internal sealed record PeersFenced(NodeSet Nodes) : Event;

/// <summary>
/// Every peer knows that this node has left, or has had time to learn it, so this incarnation may end.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record GoodbyeSaid : Event;

/// <summary>
/// Raised by liveness with a new snapshot whenever the set of nodes that some node hears has changed, a peer has
/// restarted, or a peer's <see cref="Heartbeat.Beacon"/> has changed.
/// </summary>
public sealed record ConnectivityChanged(Connectivity Connectivity) : ContactsChanged
{
    public override NodeSet Reachable => Connectivity.Reachable;

    public override ulong LifeOf(NodeId node) => Connectivity.LifeOf(node);
}

/// <summary>
/// Raised for each heartbeat from a peer that runs a different configuration or an incompatible release.
/// </summary>
/// <param name="IsKeptOut">
/// True if the peer differs in something that all nodes must agree on, so that it does not count as heard.
/// </param>
/// <param name="Release">
/// A clause that explains why the release is incompatible. Empty if it is the configuration that differs.
/// </param>
public sealed record PeerDiffers(NodeId Node, ulong Incarnation, bool IsKeptOut, string Release = "") : Event
{
    /// <summary>
    /// Whether the difference is temporary: one of the two nodes has just applied a change, and the other is about to.
    /// </summary>
    public bool IsPassing { get; init; }

    /// <summary>
    /// The protocol level in force on the peer (<see cref="Level"/>), if the peer's release supports a newer level.
    /// Zero if the peer already uses the newest level that it supports.
    /// </summary>
    public int LowLevel { get; init; }

    /// <summary>
    /// The protocol level in this node's heartbeats. It can be above that of the current view, because this node keeps
    /// the level of a proposal that it has accepted, even if that proposal then fails.
    /// </summary>
    internal int OwnLevel { get; init; }

    /// <summary>The protocol level in force on the peer.</summary>
    internal int Level { get; init; }

    /// <summary>The id of the peer's cluster; zero if its heartbeats report none.</summary>
    internal ulong Cluster { get; init; }

    /// <summary>The kind and timeout of the peer's watchdog, encoded as in <see cref="Heartbeat.Watchdog"/>.</summary>
    internal ulong Watchdog { get; init; }

    /// <summary>
    /// Whether the peer is a new node whose protocol level is still too low to report its watchdog. Its heartbeats
    /// establish no contact until it has adopted this node's level.
    /// </summary>
    internal bool IsPremature { get; init; }

    /// <summary>Whether the peer has quorum. Always false below protocol level 4.</summary>
    internal bool IsServing { get; init; }
}

/// <summary>A peer has applied another configuration, so what was known of its differences is outdated.</summary>
public sealed record PeerReconfigured(NodeId Node) : Event;

/// <summary>A node has left cleanly: the given incarnation of it runs nothing any more.</summary>
/// <param name="Life">The incarnation that has left.</param>
public sealed record PeerLeft(NodeId Node, ulong Life) : Event;

/// <summary>
/// Asks liveness to tolerate configuration differences for a while. A member whose configuration differs from the
/// others' is handing its work over to them, and must stay in contact meanwhile.
/// </summary>
internal sealed record DifferencesExpected : Event;

/// <summary>
/// Makes liveness establish no new contact with these peers, because this node is on probation: it was fenced for bad
/// links or a slow processor, and stays out of the cluster until it has been healthy for a while.
/// </summary>
/// <param name="OnlyWithQuorum">
/// If true, only peers that have quorum are ignored, because peers without quorum may need this node's vote to gain it.
/// </param>
internal sealed record PeersIgnored(NodeSet Peers, bool OnlyWithQuorum) : Event
{
    /// <summary>Returns whether the sender of this heartbeat is to be ignored.</summary>
    public bool AppliesTo(NodeId peer, Heartbeat heartbeat) =>
        Peers.Contains(peer) && (!OnlyWithQuorum || heartbeat.History?.State == ServiceState.Serving);
}
