using System.Collections.Immutable;
using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// An immutable snapshot of which nodes hear each other's heartbeats, as seen by one node, the owner (<c>Self</c>).
/// </summary>
/// <remarks>
/// A heartbeat lists three sets of nodes. <c>Hears</c> are the peers whose heartbeats its sender receives.
/// <c>Doubts</c> are the peers whose links to the sender are lossy, plus the sender itself if its disk is slow.
/// <c>Narrow</c> are the peers whose links to the sender lose large packets.
/// </remarks>
/// <param name="Said">By node index: the last heartbeat of each node, that of the owner included.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Connectivity(NodeId Self, ImmutableArray<Heartbeat> Said)
{
    /// <summary>The nodes that the owner hears.</summary>
    public NodeSet Hears => Said[Self.Index].Hears;

    /// <summary>The nodes in contact with the owner in both directions, and the owner.</summary>
    public NodeSet Reachable { get; } = FindReachable(Self, Said);

    /// <summary>The nodes that report their own disk as slow, among the owner and the nodes that it hears.</summary>
    public NodeSet SlowDisks
    {
        get
        {
            var slow = NodeSet.Empty;
            foreach (var node in Hears + Self)
                if (Said[node.Index].Doubts.Contains(node))
                    slow += node;
            return slow;
        }
    }

    /// <summary>Nodes that were silent and are heard again, but not yet for long enough to count.</summary>
    public NodeSet Returning { get; init; }

    /// <summary>Nodes whose link to the owner has recently gone up and down.</summary>
    public NodeSet Flapping { get; init; }

    /// <summary>
    /// Returns a node's incarnation, or zero if the node was never heard or liveness does not know it yet.
    /// </summary>
    public ulong LifeOf(NodeId node) => node.Index < Said.Length ? Said[node.Index].Incarnation : 0;

    /// <summary>
    /// Returns the nodes that are heard by the owner or by one of the given nodes. Only the given nodes that are
    /// reachable count, because the last heartbeats of the others may be outdated.
    /// </summary>
    public NodeSet HeardBy(NodeSet nodes)
    {
        Invariant.That(!Hears.Contains(Self));
        var heard = Hears;
        foreach (var node in nodes & Reachable) heard |= Said[node.Index].Hears;
        return heard;
    }

    /// <summary>Returns the peers that have a lossy link with a node, whichever end has noticed the losses.</summary>
    /// <param name="peers">The nodes whose links count.</param>
    /// <param name="witnesses">The peers whose own reports of losses count (unrelated to quorum witnesses).</param>
    public NodeSet BadLinksOf(NodeId node, NodeSet peers, NodeSet witnesses)
    {
        Invariant.That(peers.Contains(witnesses));
        var linkedPeers = Said[node.Index].Doubts & peers;
        foreach (var peer in witnesses)
            if (Said[peer.Index].Doubts.Contains(node))
                linkedPeers += peer;
        return linkedPeers - node;
    }

    /// <summary>
    /// Returns the peers among <paramref name="witnesses"/> that hear none of the given nodes, according to their last
    /// heartbeats.
    /// </summary>
    public NodeSet DeafTo(NodeSet nodes, NodeSet witnesses)
    {
        Invariant.That(witnesses.IndexLimit <= Said.Length);
        var deafPeers = witnesses;
        foreach (var witness in witnesses)
            if (Said[witness.Index].Hears.Overlaps(nodes))
                deafPeers -= witness;
        return deafPeers;
    }

    /// <summary>
    /// Returns the peers whose link with a node is narrow, which means that it loses large packets in either direction.
    /// </summary>
    public NodeSet NarrowLinksOf(NodeId node, NodeSet peers)
    {
        var linkedPeers = Said[node.Index].Narrow & peers;
        foreach (var peer in peers & Reachable)
            if (Said[peer.Index].Narrow.Contains(node))
                linkedPeers += peer;
        return linkedPeers - node;
    }

    /// <summary>
    /// Returns the members whose links to a majority of the members lose large packets. If that applies to half of the
    /// members or more, the network is at fault rather than single nodes, so none is returned.
    /// </summary>
    public NodeSet NarrowAmong(NodeSet members)
    {
        var narrow = NodeSet.Empty;
        foreach (var node in members & Reachable)
            if (2 * NarrowLinksOf(node, members).Count > members.Count)
                narrow += node;
        // Two members have only one link, which does not show which end is at fault.
        Invariant.That(narrow.IsEmpty || members.Count > 2);
        return 2 * narrow.Count < members.Count ? narrow : NodeSet.Empty;
    }

    /// <summary>
    /// Returns the nodes that may be missing from the configuration of one of the given peers. That is assumed if the
    /// peer runs a different configuration, and does not hear the node.
    /// </summary>
    internal NodeSet FindUnknownTo(NodeSet peers, ClusterConfiguration configuration)
    {
        var unknown = NodeSet.Empty;
        foreach (var peer in FindDifferingPeers(peers & Reachable, configuration))
            unknown |= configuration.AllNodes - Said[peer.Index].Hears - peer;
        return unknown;
    }

    /// <summary>
    /// Returns the peers that are not known to share this configuration's vital settings, which are the settings on
    /// which all nodes must agree. A peer that has no entry in this snapshot counts as differing.
    /// </summary>
    internal NodeSet FindDifferingPeers(NodeSet peers, ClusterConfiguration configuration)
    {
        var otherPeers = peers - Self;
        var differingPeers = otherPeers;
        foreach (var peer in otherPeers & NodeSet.FirstNodes(Said.Length))
            if (SettingList.AgreeOnVital(Said[peer.Index].Configuration, SettingList.Of(configuration).Hash))
                differingPeers -= peer;
        return differingPeers;
    }

    /// <summary>Returns a copy of this snapshot restricted to the given nodes.</summary>
    public Connectivity Among(NodeSet nodes)
    {
        Invariant.That(nodes.Contains(Self));
        var heartbeats = Said.Select(each => each with { Hears = each.Hears & nodes, Doubts = each.Doubts & nodes });
        return new Connectivity(Self, [.. heartbeats]) { Returning = Returning & nodes, Flapping = Flapping & nodes };
    }

    private static NodeSet FindReachable(NodeId self, ImmutableArray<Heartbeat> heartbeats)
    {
        var reachable = NodeSet.Of(self);
        foreach (var peer in heartbeats[self.Index].Hears)
            if (heartbeats[peer.Index].Hears.Contains(self))
                reachable += peer;
        return reachable;
    }
}
