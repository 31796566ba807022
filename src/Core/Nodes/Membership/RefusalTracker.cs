using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Tracks nodes that are heard but unresponsive: they did not answer a proposal, or did not propose when it was their
/// turn. This node refuses to share a view with them for a while, longer each time, and reports that in its heartbeats.
/// </summary>
internal sealed class RefusalTracker(NodeSet configured, TimeSpan initialDuration)
{
    private const int MaxDoublings = 2;

    // By node index: when the refusal ends, and how often the node was refused since it last took part in a view.
    private Instant[] _refusedUntil = new Instant[configured.IndexLimit];
    private int[] _refusalCounts = new int[configured.IndexLimit];

    // The peers that refuse this node.
    private NodeSet _peersRefusingUs;

    /// <summary>The nodes that this node currently refuses.</summary>
    public NodeSet RefusedNodes { get; private set; }

    /// <summary>How long a node is refused the first time.</summary>
    public TimeSpan InitialDuration { get; set; } = initialDuration;

    /// <summary>
    /// Grows the tables for new nodes. A removed node keeps its entry, because its refusal must still expire.
    /// </summary>
    public void MakeRoomFor(NodeSet nodes)
    {
        configured |= nodes;
        configured.MakeRoomIn(ref _refusedUntil);
        configured.MakeRoomIn(ref _refusalCounts);
    }

    public void Refuse(NodeId node, Instant now, Effects effects)
    {
        Invariant.That(configured.Contains(node), configured, node);
        var doublings = Math.Min(_refusalCounts[node.Index], MaxDoublings);
        var duration = new TimeSpan(InitialDuration.Ticks << doublings);
        _refusalCounts[node.Index]++;
        _refusedUntil[node.Index] = now + duration;
        RefusedNodes += node;
        effects.After(duration, LookDue.Instance);
    }

    public void EndRefusal(NodeId node) => RefusedNodes -= node;

    /// <summary>Ends the refusal of nodes that have taken part in a view, and resets their backoff.</summary>
    public void Reset(NodeSet nodes)
    {
        Invariant.That(configured.Contains(nodes), configured, nodes);
        RefusedNodes -= nodes;
        foreach (var node in nodes) _refusalCounts[node.Index] = 0;
    }

    /// <summary>
    /// Ends the refusal of a peer when that peer stops refusing this node. A peer does not answer a node that it
    /// refuses, so its silence did not show that it is unresponsive. For example, n1 refuses n2 while n2 is being
    /// fenced, and n2 refuses n1 for not answering. If the fencing fails, n2 must be ready to join at once
    /// (scenario a-kept-out-node-with-most-votes-joins-after-a-failed-fencing).
    /// </summary>
    public void UpdateConnectivity(Connectivity connectivity)
    {
        foreach (var peer in connectivity.Reachable - connectivity.Self)
        {
            var peerHeartbeat = connectivity.Said[peer.Index];
            if (peerHeartbeat.Refuses.Contains(connectivity.Self))
            {
                _peersRefusingUs += peer;
            }
            else if (_peersRefusingUs.Contains(peer))
            {
                _peersRefusingUs -= peer;
                RefusedNodes -= peer;
            }
        }
    }

    /// <summary>Ends the refusals whose time is over.</summary>
    public void RemoveExpired(Instant now)
    {
        foreach (var node in RefusedNodes)
            if (_refusedUntil[node.Index] <= now)
                RefusedNodes -= node;
        Invariant.That(configured.Contains(RefusedNodes), configured, RefusedNodes);
    }
}
