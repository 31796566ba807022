using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>Reports which cluster the sender of a heartbeat belongs to, and whether the sender is serving it.</summary>
/// <param name="Cluster">See <see cref="ClusterIdentity.Id"/>. Zero until its store has learnt that.</param>
/// <param name="IsOriginal">See <see cref="ClusterIdentity.IsOriginal"/>.</param>
[Wire, Since(FeatureLevel.Identity)]
public sealed partial record HistoryReport([Fixed64] ulong Cluster, bool IsOriginal, ServiceState State);

/// <summary>
/// Whether a node is serving its history of the cluster. Nodes with unrelated histories use this to decide which side
/// runs.
/// </summary>
public enum ServiceState
{
    /// <summary>The node's view lacks the votes for quorum.</summary>
    Idle,

    /// <summary>The node has no view yet, or would have quorum if there were no unrelated history.</summary>
    Contending,

    Serving,

    /// <summary>The node has stood down for an unrelated history.</summary>
    Yielded,
}

/// <summary>
/// The answer to a heartbeat from another cluster, by a node whose own heartbeats are below protocol level 4.
/// </summary>
[Wire(1, 31), Since(FeatureLevel.Identity)]
internal sealed partial record HistoryDiffers(ulong Incarnation) : Message
{
    internal override int PeerLevel => FeatureLevel.Identity;
}

/// <summary>
/// Rejects a heartbeat of the given incarnation, because the sender remembers a later one, <c>Last</c>.
/// </summary>
[Wire(1, 30), Since(FeatureLevel.IncarnationFloors)]
internal sealed partial record IncarnationTooLow(ulong Incarnation, [Max(Incarnations.Max)] ulong Last) : Message
{
    internal override int PeerLevel => FeatureLevel.IncarnationFloors;
}

/// <summary>Raised by membership: the last incarnation of each node that some member has been in a view with.</summary>
internal sealed record IncarnationsKnown(IReadOnlyList<ulong> Last) : Event;

/// <summary>Raised by quorum with the service state that this node's heartbeats must report.</summary>
internal sealed record ServiceChanged(ServiceState State) : Event;

/// <summary>A peer's heartbeat shows a generation that descends from the one of this node.</summary>
internal sealed record NewerGenerationSeen(ClusterGeneration Generation) : Event;

/// <summary>
/// Lists the heard nodes whose history is unrelated to this node's, and which are serving it or could do so.
/// </summary>
/// <param name="IsOwnServed">There are such nodes, and a peer with this node's history has quorum.</param>
/// <param name="Generation">The generation of one of the serving nodes.</param>
internal sealed record RivalsChanged(
    NodeSet Serving, NodeSet Contending, bool IsOwnServed, ClusterGeneration? Generation) : Event
{
    public static RivalsChanged None { get; } = new(NodeSet.Empty, NodeSet.Empty, IsOwnServed: false, Generation: null);

    /// <summary>Whether a node that has no quorum is forbidden to gain it.</summary>
    public bool BarsQuorum => !IsOwnServed && !(Serving | Contending).IsEmpty;
}

/// <summary>The nodes for which this one has stood down have given up their history.</summary>
internal sealed record RivalsGone : Event;
