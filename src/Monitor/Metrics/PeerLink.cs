using Ocf.Nodes;

namespace Ocf.Monitor;

/// <summary>The state of the path between the local node and a peer on one network, for the metrics.</summary>
/// <param name="Network">
/// The network's name. Empty if there is only one network, or if no peer's heartbeats arrive.
/// </param>
/// <param name="IsImpaired">
/// Null while the peer's heartbeats arrive on no network. The loss ratio is then null too.
/// </param>
internal sealed record PeerLink(string Peer, string Network, bool IsUp, bool? IsImpaired, double? LossRatio)
{
    /// <summary>The number of recent heartbeats over which losses are counted.</summary>
    private const double HeartbeatWindow = HeartbeatHistory.WindowLength;

    /// <summary>Returns the names of all networks, or a single empty name if the peers report none.</summary>
    private static IEnumerable<string> GetNetworkNames(Snapshot snapshot) =>
        snapshot.Peers.SelectMany(peer => peer.Networks).Select(each => each.Network).Distinct().DefaultIfEmpty("");

    /// <summary>Returns a link for each pair of a network and a peer. Routers do not count as peers.</summary>
    public static IEnumerable<PeerLink> ListLinks(Snapshot snapshot) =>
        from network in GetNetworkNames(snapshot)
        from peer in snapshot.Peers
        where !peer.IsRouter
        select Create(peer, network);

    private static PeerLink Create(PeerEvidence peer, string networkName)
    {
        if (!peer.IsHeard) return new(peer.Node, networkName, IsUp: false, IsImpaired: null, LossRatio: null);
        // If the peer has no figures for this network, use its overall figures.
        if (peer.Networks.FirstOrDefault(each => each.Network == networkName) is not { } network)
            return new(peer.Node, networkName, IsUp: true, peer.IsImpaired, peer.Missed / HeartbeatWindow);
        var isUp = network.Condition != NetworkCondition.Down;
        var isImpaired = peer.IsImpaired || network.Complaint is not null;
        return new(peer.Node, networkName, isUp, isImpaired, network.Missed / HeartbeatWindow);
    }
}
