using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>A fault that a node can notice in itself, and that may be the reason why it has lost a peer.</summary>
internal enum Impairment
{
    None,

    /// <summary>The node's network interface has lost its link.</summary>
    NoCarrier,

    /// <summary>Many of the node's timers fire late.</summary>
    SlowProcessor,

    /// <summary>The links to most peers lose many heartbeats.</summary>
    BadLinks,
}

/// <summary>This node has become impaired, has a different impairment than before, or is healthy again.</summary>
internal sealed record ImpairmentChanged(Impairment Impairment) : Event;

/// <summary>
/// Determines for <see cref="HeartbeatLiveness"/> whether this node is impaired, and reports changes. The purpose is
/// that an impaired node lets a healthy one win every race, such as the race to fence each other.
/// </summary>
internal sealed class ImpairmentMonitor
{
    private Impairment _reported;

    /// <summary>Raises <see cref="ImpairmentChanged"/> if the impairment differs from the last one reported.</summary>
    public void Update(Connectivity connectivity, bool hasCarrier, Effects effects)
    {
        var impairment = DetectImpairment(connectivity, hasCarrier);
        if (impairment == _reported) return;
        _reported = impairment;
        effects.Raise(new ImpairmentChanged(impairment));
    }

    private static Impairment DetectImpairment(Connectivity connectivity, bool hasCarrier)
    {
        if (!hasCarrier) return Impairment.NoCarrier;
        // Said holds the latest heartbeat of each node, including this node's own.
        if (connectivity.Said[connectivity.Self.Index].HasSlowProcessor) return Impairment.SlowProcessor;
        return HasBadLinksToMostPeers(connectivity) ? Impairment.BadLinks : Impairment.None;
    }

    /// <summary>
    /// Returns whether the links to a majority of the peers, and at least two, are lossy. A single bad link does not
    /// show which end is at fault. A lossy link also counts while it is silent.
    /// </summary>
    private static bool HasBadLinksToMostPeers(Connectivity connectivity)
    {
        var ownHeartbeat = connectivity.Said[connectivity.Self.Index];
        // Doubts lists the peers to which this node has a bad link. It lists this node too if its disk is slow.
        var lossyPeers = ownHeartbeat.Doubts - connectivity.Self;
        var peers = connectivity.Hears | lossyPeers;
        // Either end may have noticed the losses. The last argument names the peers whose own reports count.
        var badLinkCount = connectivity.BadLinksOf(connectivity.Self, peers, connectivity.Hears).Count;
        return badLinkCount > 1 && 2 * badLinkCount > peers.Count;
    }
}
