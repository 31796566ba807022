using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Chooses, for <see cref="SizeProbes"/>, which links get a routine test with one small and one large
/// <see cref="SizeProbe"/> even though no delivery has stalled (paper 4.2.1). Probing all links all the time would cost
/// as much as the heartbeats.
/// </summary>
internal sealed class RoutineProbes(NodeId self)
{
    // The nodes at the ends of links that were broken at the previous heartbeat, and those of them already probed.
    private NodeSet _lastEnds;
    private NodeSet _probedEnds;

    // The peers from which a small probe has arrived, and those from which a large one has.
    private NodeSet _small;
    private NodeSet _large;

    public void Receive(NodeId from, SizeProbe probe)
    {
        Invariant.That(probe.IsRoutine && from != self);
        if (probe.Padding.Bytes.IsEmpty) _small += from;
        else _large += from;
    }

    /// <summary>Returns and forgets the peers from which only the small probe has arrived.</summary>
    public NodeSet TakeIncomplete()
    {
        var incomplete = _small - _large;

        // A large probe that arrived without its small one is kept, because a heartbeat may fall between the two.
        _large -= _small;
        _small = NodeSet.Empty;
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
        _probedEnds &= _lastEnds;
        var later = peers - NodeSet.FirstNodes(self.Index);
        if (peers.IsEmpty) return peers;
        var successor = later.IsEmpty ? peers.Lowest : later.Lowest;
        return NodeSet.Of(successor);
    }

    /// <summary>
    /// Returns the peers to probe because they or this node are at one end of a link that has been broken for two
    /// heartbeats. The other links of the two ends may show which end is at fault
    /// (scenario the-end-of-a-cut-that-loses-large-packets-is-left-out). <paramref name="heard"/> has the last
    /// heartbeat of each node, by node index.
    /// </summary>
    public NodeSet BesideNewBreaks(NodeSet peers, Heartbeat[] heard)
    {
        Invariant.That(heard[self.Index].Hears.Contains(peers));
        var alive = peers + self;
        var ends = NodeSet.Empty;
        foreach (var peer in peers) alive |= heard[peer.Index].Hears;
        foreach (var node in peers + self)
        {
            var unheard = alive - heard[node.Index].Hears - node;
            if (!unheard.IsEmpty) ends |= unheard + node;
        }
        var due = (ends & _lastEnds) - _probedEnds;
        _lastEnds = ends;
        _probedEnds |= due;
        return due.Contains(self) ? peers : due & peers;
    }
}
