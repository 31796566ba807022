using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>Which cluster the sender of a heartbeat belongs to, and whether it runs it.</summary>
/// <param name="Cluster">See <see cref="ClusterIdentity.Id"/>. Zero until its store has learnt that.</param>
/// <param name="IsOriginal">See <see cref="ClusterIdentity.IsOriginal"/>.</param>
[Wire, Since(FeatureLevel.Identity)]
public sealed partial record HistoryReport([Fixed64] ulong Cluster, bool IsOriginal, ServiceState State);

/// <summary>What a node does with its history. Nodes with unrelated histories decide by it which side runs.</summary>
public enum ServiceState
{
    /// <summary>Its view lacks the votes for quorum.</summary>
    Idle,

    /// <summary>It has no view yet, or would have quorum but for an unrelated history.</summary>
    Contending,

    Serving,

    /// <summary>It has stood down for an unrelated history.</summary>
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

/// <summary>The answer to a heartbeat of that incarnation: the sender remembers a later one.</summary>
[Wire(1, 30), Since(FeatureLevel.IncarnationFloors)]
internal sealed partial record IncarnationTooLow(ulong Incarnation, [Max(Incarnations.Max)] ulong Last) : Message
{
    internal override int PeerLevel => FeatureLevel.IncarnationFloors;
}

/// <summary>Raised by membership: the last incarnation of each node that some member has been in a view with.</summary>
internal sealed record IncarnationsKnown(IReadOnlyList<ulong> Last) : Event;

/// <summary>Raised by quorum, for this node's heartbeats.</summary>
internal sealed record ServiceChanged(ServiceState State) : Event;

/// <summary>A peer's heartbeat shows a generation that descends from the one of this node.</summary>
internal sealed record NewerGenerationSeen(ClusterGeneration Generation) : Event;

/// <summary>The nodes that are heard with a history that is unrelated to this node's, and could run it.</summary>
/// <param name="IsOwnServed">There are such nodes, and a peer with this node's history has quorum.</param>
/// <param name="Generation">That of a serving one.</param>
internal sealed record RivalsChanged(
    NodeSet Serving, NodeSet Contending, bool IsOwnServed, ClusterGeneration? Generation) : Event
{
    public static RivalsChanged None { get; } = new(NodeSet.Empty, NodeSet.Empty, false, null);

    /// <summary>A node without quorum must not gain it.</summary>
    public bool BarsQuorum => !IsOwnServed && !(Serving | Contending).IsEmpty;
}

/// <summary>The nodes for which this one has stood down have given up their history.</summary>
internal sealed record RivalsGone : Event;
