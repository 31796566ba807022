using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Chooses which links are tested with a pair of <see cref="SizeProbe"/> messages even though no delivery has stalled
/// (paper 4.2.1). Probing all links all the time would cost as much as the heartbeats.
/// </summary>
internal sealed class RoutineProbes(NodeId self)
{
    // The ends of the links that were broken at the previous beat, and those of them that have already been probed.
    private NodeSet _lastEnds;
    private NodeSet _probedEnds;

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
    /// Starts a probing period, and returns the peer to probe: the next one by number. The resulting ring enters and
    /// leaves every node and every site, so their faults are found in time
    /// (lost-large-packets-are-found-before-a-failover).
    /// </summary>
    public NodeSet BeginPeriod(NodeSet peers)
    {
        Invariant.That(!peers.Contains(self));
        _probedEnds &= _lastEnds;
        var later = peers - NodeSet.FirstNodes(self.Index);
        return peers.IsEmpty ? peers : NodeSet.Of((later.IsEmpty ? peers : later).Lowest);
    }

    /// <summary>
    /// Returns the peers to probe because they or this node are at one end of a link that has been broken for two
    /// beats. The other links of the two ends may show which end is at fault
    /// (the-end-of-a-cut-that-loses-large-packets-is-left-out).
    /// </summary>
    /// <param name="heard">By node index: the last heartbeat of each node.</param>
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
