using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// "I live": which incarnation, which nodes I hear, and what the layer above wants all to know
/// (<see cref="BeaconSet"/>). A node is in contact with another only when both hear each other, so a one-way link ends
/// the same way on both sides.
/// </summary>
/// <param name="Oldest">The oldest protocol level that the sender speaks.</param>
/// <param name="Newest">The newest one.</param>
/// <param name="Level">The one that is in force at the sender.</param>
/// <param name="Round">Grows with every fifth heartbeat of an incarnation, so late and lost ones are noticed.</param>
/// <param name="Doubts">
/// The nodes of which the sender misses many heartbeats, and the sender itself if its disk is slow.
/// </param>
/// <param name="Refuses">The nodes with which the sender does not want to be in a view.</param>
/// <param name="HasSlowProcessor">Many timers of the sender are late.</param>
/// <param name="Echo">Only in the first heartbeat of a round: it measures round trips.</param>
/// <param name="Narrow">Those of the doubted nodes of which the sender has long got no large packets.</param>
/// <param name="HasStalled">A delivery on one of those narrow links has stalled.</param>
/// <param name="Generation">Absent until the cluster is recovered or restored.</param>
/// <param name="History">Absent below protocol level 4.</param>
/// <param name="Watchdog">
/// Stands for the kind and the timeout of the sender's watchdog. Zero without one, and below protocol level 4.
/// </param>
[Wire(1, 0), ReleasedAt(2, 3)]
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
    /// <summary>In the place of the heartbeat of a node that was never heard.</summary>
    public static Heartbeat None { get; } = new(0, 0, NodeSet.Empty, 0, 0, 0, 0);

    /// <summary>By node index: these heartbeats as if there were no other nodes, with a place for each node.</summary>
    internal static Heartbeat[] Among(Heartbeat[] said, NodeSet nodes) =>
    [
        .. said.Select(each => each.Among(nodes)),
        .. Enumerable.Repeat(None, Math.Max(0, nodes.IndexLimit - said.Length)),
    ];

    internal Heartbeat Among(NodeSet nodes) => nodes.Contains(Hears) ? this : this with { Hears = Hears & nodes };

    /// <summary>Whether only the round and its echo differ.</summary>
    public bool SaysTheSameAs(Heartbeat other) => Incarnation == other.Incarnation && Hears == other.Hears
        && Beacon == other.Beacon && Newest == other.Newest && Refuses == other.Refuses && JudgesAs(other)
        && Configuration == other.Configuration;

    internal bool JudgesAs(Heartbeat other) =>
        Doubts == other.Doubts && HasSlowProcessor == other.HasSlowProcessor && Narrow == other.Narrow
        && HasStalled == other.HasStalled;

    /// <summary>The beacon and the generation are ids of views, which have 32 bits.</summary>
    internal override bool IsPlausible =>
        Incarnations.IsPlausible(Incarnation) && Math.Max(Beacon, Generation?.Number ?? 0) <= uint.MaxValue;
}

/// <summary>"I leave on purpose": spares the others the wait for my silence.</summary>
[Wire(1, 1)]
public sealed partial record Goodbye(ulong Incarnation) : Message;

/// <summary>In the place of a <see cref="Goodbye"/>: the daemon ends, but the resources of its node run on.</summary>
[Wire(1, 20), Since(3)]
internal sealed partial record DetachGoodbye(ulong Incarnation) : Message;

/// <summary>Time for the next heartbeat, and to see which peers have been silent.</summary>
public sealed record BeatDue : Alarm
{
    public static BeatDue Instance { get; } = new();
}

/// <summary>Liveness may not write: the layer above is to write something, and to say so.</summary>
public sealed record DiskAsked : Event
{
    public static DiskAsked Instance { get; } = new();
}

/// <summary>What was written is durable, because liveness hears each event only then.</summary>
public sealed record DiskAnswered : Event
{
    public static DiskAnswered Instance { get; } = new();
}

/// <summary>
/// The machine of a peer answered that no program listens there. Sent by the network, and not authenticated.
/// </summary>
public sealed record PortClosed(NodeId Node) : Event;

/// <summary>The interface with the address of this node has lost its carrier, or has it again.</summary>
public sealed record CarrierChanged(bool IsUp) : Event;

/// <summary>Some peer may have been silent for too long then.</summary>
public sealed record SilenceDue(Instant At) : Alarm;

/// <summary>Asked by the layer above: a number that travels with every heartbeat.</summary>
/// <param name="Level">The protocol level in force, which travels with it.</param>
/// <param name="Refuses">The nodes with which this one does not want to be in a view, which travel with it.</param>
/// <param name="IsMajority">Most nodes are in the view of this one.</param>
public sealed record BeaconSet(ulong Value, int Level, NodeSet Refuses, bool IsMajority) : Event;

/// <summary>Sent by a layer above: this node is about to leave, and starts nothing any more.</summary>
public abstract record LeaveBegun : Event;

/// <summary>Asked by a layer above: this node leaves, and beats no more.</summary>
public abstract record Departing : Event
{
    /// <summary>Its resources run on, so it must not count as off.</summary>
    internal bool Detaches { get; init; }

    /// <summary>
    /// Nothing runs here any more, so the next incarnation gets a new <see cref="Started.Boot"/>. To count as off is
    /// not enough: a node that is fenced from its storage does so with instances that it has yet to stop.
    /// </summary>
    internal bool EndsBoot { get; init; } = true;

    /// <summary>The others may rely on a watchdog that an earlier incarnation has started.</summary>
    internal bool KeepsWatchdog { get; init; }

    /// <summary>The daemon does not end, but begins a new incarnation.</summary>
    internal bool Restarts { get; init; }

    /// <summary>That incarnation begins only when <see cref="Hosting.DiskMeasured.AllowsReturn"/>.</summary>
    internal bool AwaitsSpace { get; init; }
}

/// <summary>These peers are fenced but may run, and would take a goodbye for the right to go on alone.</summary>
internal sealed record PeersFenced(NodeSet Nodes) : Event;

/// <summary>Every peer knows that this node has left, or had the time to hear it: its incarnation may end.</summary>
public sealed record GoodbyeSaid : Event;

/// <summary>Which nodes hear which has changed, or a peer has started again, or its beacon has changed.</summary>
public sealed record ConnectivityChanged(Connectivity Connectivity) : ContactsChanged
{
    public override NodeSet Reachable => Connectivity.Reachable;

    public override ulong LifeOf(NodeId node) => Connectivity.LifeOf(node);
}

/// <summary>
/// A node that runs another configuration, or a release that does not fit this one, was heard; raised with each of its
/// heartbeats.
/// </summary>
/// <param name="IsKeptOut">It differs in what all nodes must agree on, so it does not count as heard.</param>
/// <param name="Release">Why its release does not fit, in a clause; empty where it is the configuration.</param>
public sealed record PeerDiffers(NodeId Node, ulong Incarnation, bool IsKeptOut, string Release = "") : Event
{
    /// <summary>One of the two nodes has just applied a change, and the other one is about to.</summary>
    public bool IsPassing { get; init; }

    /// <summary>The protocol level in force at a peer that speaks a newer one too; else zero.</summary>
    public int LowLevel { get; init; }

    /// <summary>The level in this node's heartbeats. A failed proposal can leave it above that of the view.</summary>
    internal int OwnLevel { get; init; }

    /// <summary>The protocol level in force on the peer.</summary>
    internal int Level { get; init; }

    /// <inheritdoc cref="HistoryReport.Cluster"/>
    internal ulong Cluster { get; init; }

    /// <inheritdoc cref="Heartbeat.Watchdog"/>
    internal ulong Watchdog { get; init; }

    /// <summary>The peer cannot name its watchdog yet, so this heartbeat gives no contact.</summary>
    internal bool IsPremature { get; init; }

    /// <summary>The peer has quorum. False below protocol level 4.</summary>
    internal bool IsServing { get; init; }
}

/// <summary>A peer has applied another configuration, so what was known of its differences is outdated.</summary>
public sealed record PeerReconfigured(NodeId Node) : Event;

/// <summary>A node has left in good order: that incarnation of it runs nothing any more.</summary>
public sealed record PeerLeft(NodeId Node, ulong Life) : Event;

/// <summary>A member hands over because it has another configuration, and is to stay in contact meanwhile.</summary>
internal sealed record DifferencesExpected : Event;

/// <summary>This node is on probation, and makes no new contact with these peers.</summary>
/// <param name="OnlyWithQuorum">It does with one that has no quorum, and so may need its vote.</param>
internal sealed record PeersIgnored(NodeSet Peers, bool OnlyWithQuorum) : Event
{
    public bool Covers(NodeId peer, Heartbeat heartbeat) =>
        Peers.Contains(peer) && (!OnlyWithQuorum || heartbeat.History?.State == ServiceState.Serving);
}
