using Ocf.Resources;
using static Ocf.Monitor.Metric;

namespace Ocf.Monitor;

/// <summary>
/// The metrics of nodes, links and quorum. Each has a name, optional label names, a help text, and a function that
/// computes its samples from a snapshot of the cluster.
/// </summary>
internal static class MembershipMetrics
{
    public static IReadOnlyList<Metric> All { get; } =
    [
        new("ocf_node_state", ["node", "state"],
            "Whether the node is online, standby, maintenance, pending, offline, unclean or detached.", snapshot =>
            from node in snapshot.Status.Nodes
            from state in Enum.GetValues<NodeCondition>()
            select new Sample(node.Condition == state, node.Name, state.ToString().ToLowerInvariant())),
        new("ocf_node_coordinator", ["node"], "Whether the node coordinates this partition.",
            snapshot =>
                snapshot.Status.Nodes.Select(node => new Sample(node.Name == snapshot.Status.Coordinator, node.Name))),
        Flag("ocf_quorate", "Whether this partition has quorum.", snapshot => snapshot.Status.Details.IsQuorate),
        Number("ocf_quorum_votes", "The votes of the members, without an arbiter or quorum disk.",
            snapshot => snapshot.Quorum?.PresentVotes),
        Number("ocf_quorum_expected_votes", "The votes of all nodes that count.", snapshot =>
            snapshot.Quorum?.ExpectedVotes),
        Flag("ocf_quorum_witness_up", "Whether the arbiter or quorum disk is reached and enrolled.",
            snapshot => snapshot.Quorum?.Witness?.IsEnrolled),
        new("ocf_zone_quorate", ["zone"], "Whether this partition has the quorum of the zone.",
            snapshot => (snapshot.Quorum?.Zones ?? []).Select(zone => new Sample(zone.IsQuorate, zone.Name))),
        new("ocf_link_up", ["peer", "network"], "Whether heartbeats arrive. A single network has no name.",
            snapshot => PeerLink.ListLinks(snapshot).Select(link => new Sample(link.IsUp, link.Peer, link.Network))),
        new("ocf_link_impaired", ["peer", "network"], "Whether a link to a live peer is down, lossy or one-way.",
            snapshot =>
                PeerLink.ListLinks(snapshot).Select(link => new Sample(link.IsImpaired, link.Peer, link.Network))),
        new("ocf_link_loss_ratio", ["peer", "network"], "The share of the last 20 heartbeats that were lost or late.",
            snapshot =>
                PeerLink.ListLinks(snapshot).Select(link => new Sample(link.LossRatio, link.Peer, link.Network))),
        new("ocf_peer_round_trip_seconds", ["peer"], "The last round trip to a node or router.",
            snapshot => snapshot.Peers.Select(peer => new Sample(peer.RoundTrip?.TotalSeconds, peer.Node))),
        new("ocf_router_up", ["router"], "Whether the router answers pings.",
            snapshot =>
                snapshot.Peers.Where(peer => peer.IsRouter).Select(peer => new Sample(peer.IsHeard, peer.Node))),
    ];
}
