using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The part of a heartbeat that says which cluster the sender belongs to, and whether the sender is running it.
/// <see cref="HistoryFilter"/> uses it to keep apart nodes with different histories. A history is the line of committed
/// state that began when the cluster was founded, recovered or restored.
/// </summary>
/// <param name="Cluster">The <see cref="ClusterIdentity.Id"/>. Zero until the sender's store has learnt it.</param>
/// <param name="IsOriginal">See <see cref="ClusterIdentity.IsOriginal"/>.</param>
[Wire, Since(FeatureLevel.Identity)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record HistoryReport([Fixed64] ulong Cluster, bool IsOriginal, ServiceState State);

/// <summary>
/// Whether a node is serving its history of the cluster. Nodes with unrelated histories use this to decide which side
/// runs.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum ServiceState
{
    /// <summary>The node's view lacks the votes for quorum.</summary>
    Idle,

    /// <summary>The node has no view yet, or would have quorum if there were no unrelated history.</summary>
    Contending,

    /// <summary>The node has quorum, or had it until now and is waiting for a witness's vote.</summary>
    Serving,

    /// <summary>The node has stood down for an unrelated history.</summary>
    Yielded,
}

/// <summary>
/// Rejects a heartbeat that comes from another cluster. It is sent by a node whose own heartbeats are below protocol
/// level 4, and therefore carry no <see cref="HistoryReport"/> from which the peer could see the difference.
/// </summary>
/// <param name="Incarnation">The incarnation of the node that sends the rejection.</param>
[Wire(1, 31), Since(FeatureLevel.Identity)]
internal sealed partial record HistoryDiffers(ulong Incarnation) : Message
{
    internal override int PeerLevel => FeatureLevel.Identity;
}

/// <summary>
/// Rejects a heartbeat of the given incarnation, because the sender remembers a later one, <c>Last</c>.
/// </summary>
[Wire(1, 30), Since(FeatureLevel.IncarnationFloors)]
internal sealed partial record IncarnationTooLow(ulong Incarnation, [Max(Incarnations.MaxReported)] ulong Last)
    : Message
{
    internal override int PeerLevel => FeatureLevel.IncarnationFloors;
}

/// <summary>
/// Raised by membership for <see cref="IncarnationFilter"/>, which rejects incarnations below the listed ones.
/// </summary>
/// <param name="Last">By node index: the last incarnation with which some member has been in a view.</param>
internal sealed record IncarnationsKnown(IReadOnlyList<ulong> Last) : Event;

/// <summary>Raised by quorum with the service state that this node's heartbeats must report.</summary>
internal sealed record ServiceChanged(ServiceState State) : Event;

/// <summary>A peer's heartbeat shows a generation that descends from the one of this node.</summary>
internal sealed record NewerGenerationSeen(ClusterGeneration Generation) : Event;

/// <summary>
/// Raised by liveness for quorum when the rivals change. A rival is a node that this node hears, whose history is
/// unrelated to this node's, and which has quorum or could gain it.
/// </summary>
/// <param name="Serving">The rivals that report <see cref="ServiceState.Serving"/>.</param>
/// <param name="Contending">The rivals that report <see cref="ServiceState.Contending"/>.</param>
/// <param name="IsOwnServed">True if there are rivals, and a peer with this node's own history has quorum.</param>
/// <param name="Generation">The generation of one of the serving rivals; null if none is serving.</param>
internal sealed record RivalsChanged(
    NodeSet Serving, NodeSet Contending, bool IsOwnServed, ClusterGeneration? Generation) : Event
{
    public static RivalsChanged None { get; } = new(NodeSet.Empty, NodeSet.Empty, IsOwnServed: false, Generation: null);

    /// <summary>Whether a node that has no quorum is forbidden to gain it.</summary>
    public bool BarsQuorum => !IsOwnServed && !(Serving | Contending).IsEmpty;
}

/// <summary>
/// This node no longer needs to stand down: the rivals for which it stood down have given up their history, or a peer
/// with this node's history has quorum.
/// </summary>
internal sealed record RivalsGone : Event;
