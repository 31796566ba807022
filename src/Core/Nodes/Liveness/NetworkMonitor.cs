using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Detects which of several redundant networks are failing (paper 4.2.1 and 4.2.2). Every message travels on all
/// networks, so no cluster decision depends on this. It shows an administrator a loss of redundancy that would
/// otherwise go unnoticed.
/// </summary>
/// <param name="names">The names of the networks; at least two.</param>
internal sealed class NetworkMonitor(NodeId self, IReadOnlyList<string> names)
{
    private readonly PeerNetworkTracker?[] _peers = new PeerNetworkTracker?[NodeSet.Capacity];

    public IReadOnlyList<string> Names => names;

    /// <summary>
    /// Sends one <see cref="NetworkBeat"/> per network to the peers. Each beat reports this node's findings on all
    /// networks, so that a peer learns about a failed network through the remaining ones.
    /// </summary>
    public void SendBeats(NodeSet peers, ulong incarnation, ulong beatNumber, Effects effects)
    {
        Invariant.That(names.Count > 1 && !peers.Contains(self));
        var impaired = new NodeSet[names.Count];
        for (var network = 0; network < names.Count; network++)
            foreach (var peer in peers)
                if (_peers[peer.Index]?.IsImpairedInbound(network) == true)
                    impaired[network] += peer;
        for (var network = 0; network < names.Count; network++)
            effects.Send(peers, new NetworkBeat(network, incarnation, beatNumber, impaired));
    }

    /// <summary>Records a peer's beat. Returns true if the condition of a network has changed, at either end.</summary>
    public bool Receive(Instant now, NodeId from, NetworkBeat beat, TimeSpan heartbeatInterval)
    {
        Invariant.That(from != self);
        var peerNetworks = _peers[from.Index] ??= new PeerNetworkTracker(self, names.Count);
        return peerNetworks.Receive(now, beat, heartbeatInterval);
    }

    /// <summary>Forgets removed nodes, because their numbers may be given to other machines.</summary>
    public void Forget(NodeSet removed)
    {
        Invariant.That(!removed.Contains(self));
        foreach (var peer in removed) _peers[peer.Index] = null;
    }

    /// <summary>Returns the peers for which the network is lossy or down in either direction.</summary>
    public NodeSet FindImpairedPeers(int network, NodeSet peers)
    {
        Invariant.That(network < names.Count);
        var impairedPeers = NodeSet.Empty;
        foreach (var peer in peers)
            if (_peers[peer.Index]?.IsImpaired(network) == true)
                impairedPeers += peer;
        return impairedPeers;
    }

    /// <summary>Returns the state of each network for a peer. Empty before the peer's first beat.</summary>
    public NetworkEvidence[] GetEvidence(NodeId peer, Instant now)
    {
        Invariant.That(peer != self);
        if (_peers[peer.Index] is not { } peerNetworks) return [];
        return [.. names.Select((name, i) => peerNetworks.GetEvidence(i, name, now))];
    }
}
