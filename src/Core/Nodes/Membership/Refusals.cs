using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Tracks nodes that are heard but unresponsive: they did not answer a proposal, or did not propose when it was their
/// turn. This node refuses to share a view with them for a while, longer each time, and reports that in its heartbeats.
/// </summary>
internal sealed class Refusals(NodeSet configured, TimeSpan first)
{
    private const int MaxDoublings = 2;

    // By node index: when the refusal ends, and how often the node was refused since it last took part in a view.
    private Instant[] _until = new Instant[configured.IndexLimit];
    private int[] _count = new int[configured.IndexLimit];

    // The peers that refuse this node.
    private NodeSet _refusing;

    /// <summary>The nodes that this node currently refuses.</summary>
    public NodeSet Nodes { get; private set; }

    /// <summary>How long a node is refused the first time.</summary>
    public TimeSpan First { get; set; } = first;

    /// <summary>
    /// Grows the tables for new nodes. A removed node keeps its entry, because its refusal must still expire.
    /// </summary>
    public void MakeRoomFor(NodeSet nodes)
    {
        configured |= nodes;
        configured.MakeRoomIn(ref _until);
        configured.MakeRoomIn(ref _count);
    }

    public void Add(NodeId node, Instant now, Effects effects)
    {
        Invariant.That(configured.Contains(node), configured, node);
        var span = new TimeSpan(First.Ticks << Math.Min(_count[node.Index], MaxDoublings));
        _count[node.Index]++;
        _until[node.Index] = now + span;
        Nodes += node;
        effects.After(span, LookDue.Instance);
    }

    public void End(NodeId node) => Nodes -= node;

    /// <summary>Ends the refusal of nodes that have taken part in a view, and resets their backoff.</summary>
    public void Forgive(NodeSet nodes)
    {
        Invariant.That(configured.Contains(nodes), configured, nodes);
        Nodes -= nodes;
        foreach (var node in nodes) _count[node.Index] = 0;
    }

    /// <summary>
    /// Ends the refusal of a peer when that peer stops refusing this node. A peer does not answer a node that it
    /// refuses, so its silence proved nothing. If the refusal went on, a node that was kept out would miss its chance
    /// to join after a failed fencing (scenario a-kept-out-node-with-most-votes-joins-after-a-failed-fencing).
    /// </summary>
    public void UpdateConnectivity(Connectivity connectivity)
    {
        foreach (var peer in connectivity.Reachable - connectivity.Self)
        {
            if (connectivity.Said[peer.Index].Refuses.Contains(connectivity.Self))
            {
                _refusing += peer;
            }
            else if (_refusing.Contains(peer))
            {
                _refusing -= peer;
                Nodes -= peer;
            }
        }
    }

    /// <summary>Ends the refusals whose time is over.</summary>
    public void Expire(Instant now)
    {
        foreach (var node in Nodes)
            if (_until[node.Index] <= now)
                Nodes -= node;
        Invariant.That(configured.Contains(Nodes), configured, Nodes);
    }
}
