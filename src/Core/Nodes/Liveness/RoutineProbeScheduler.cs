using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Chooses, for <see cref="PacketSizeProber"/>, which links get a routine test with one small and one large
/// <see cref="SizeProbe"/> even though no delivery has stalled (paper 4.2.1). Probing all links all the time would cost
/// as much as the heartbeats.
/// </summary>
/// <remarks>
/// The two probes are called a pair. If only the small one arrives, the link may be losing large packets. This class
/// also tracks the pairs that this node receives. Pairs are sent on two occasions: to one peer in each probing period,
/// and over the links next to a link that has just broken.
/// </remarks>
internal sealed class RoutineProbeScheduler(NodeId self)
{
    // A link is broken if one of two live nodes does not hear the other, and those two nodes are its ends. These are
    // the ends of the links that were broken at the previous heartbeat.
    private NodeSet _lastBrokenEnds;

    // The ends that have already caused probes, so that one break does not cause them at every heartbeat.
    private NodeSet _probedEnds;

    // The peers from which a small probe has arrived, and those from which a large one has.
    private NodeSet _smallReceivedFrom;
    private NodeSet _largeReceivedFrom;

    public void Receive(NodeId from, SizeProbe probe)
    {
        Invariant.That(probe.IsRoutine && from != self);
        if (probe.Padding.Bytes.IsEmpty) _smallReceivedFrom += from;
        else _largeReceivedFrom += from;
    }

    /// <summary>Returns and forgets the peers from which only the small probe has arrived.</summary>
    public NodeSet DrainIncompletePairs()
    {
        var incomplete = _smallReceivedFrom - _largeReceivedFrom;

        // A large probe that arrived without its small one is kept, because a heartbeat may fall between the two.
        _largeReceivedFrom -= _smallReceivedFrom;
        _smallReceivedFrom = NodeSet.Empty;
        return incomplete;
    }

    /// <summary>
    /// Starts a probing period, and returns the peer to probe: the next one by node number, wrapping around. Together
    /// the probes of all nodes form a ring that enters and leaves every node and every site, so their faults are found
    /// in time (scenario lost-large-packets-are-found-before-a-failover).
    /// </summary>
    public NodeSet BeginPeriod(NodeSet peers)
    {
        Invariant.That(!peers.Contains(self));

        // Forget the ends whose links have healed, so that a later break causes probes again.
        _probedEnds &= _lastBrokenEnds;
        if (peers.IsEmpty) return peers;
        var higherPeers = peers - NodeSet.FirstNodes(self.Index);
        var successor = higherPeers.IsEmpty ? peers.Lowest : higherPeers.Lowest;
        return NodeSet.Of(successor);
    }

    /// <summary>
    /// Returns the peers to probe because they or this node are at one end of a link that has been broken for two
    /// heartbeats. The other links of the two ends may show which end is at fault
    /// (scenario the-end-of-a-cut-that-loses-large-packets-is-left-out). <paramref name="lastHeartbeats"/> has the last
    /// heartbeat of each node, by node index.
    /// </summary>
    public NodeSet SelectPeersNearNewBreaks(NodeSet peers, Heartbeat[] lastHeartbeats)
    {
        Invariant.That(lastHeartbeats[self.Index].Hears.Contains(peers));

        // A node is alive if this node or one of its peers hears it.
        var alive = peers + self;
        foreach (var peer in peers) alive |= lastHeartbeats[peer.Index].Hears;
        // A link is broken if this node or a peer does not hear a node that is alive.
        var brokenEnds = NodeSet.Empty;
        foreach (var node in peers + self)
        {
            var unheard = alive - lastHeartbeats[node.Index].Hears - node;
            if (!unheard.IsEmpty) brokenEnds |= unheard + node;
        }
        // Only an end that was also broken at the previous heartbeat counts, and each end counts only once.
        var unprobedEnds = (brokenEnds & _lastBrokenEnds) - _probedEnds;
        _lastBrokenEnds = brokenEnds;
        _probedEnds |= unprobedEnds;

        // If this node is an end itself, it probes all its links. Otherwise it probes only its links to the ends.
        return unprobedEnds.Contains(self) ? peers : unprobedEnds & peers;
    }
}
