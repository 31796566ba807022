using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// The directed links between the nodes, and the faults that a scenario has applied to them. Faults may overlap: the
/// state of a link combines all its active faults, whichever of them ends first.
/// </summary>
/// <param name="width">One more than the highest number of a node.</param>
/// <param name="links">The links, indexed by sending node and then by receiving node.</param>
/// <param name="onChanged">Called whenever a fault is added, removed or changed.</param>
internal sealed class NetworkLinks(NodeSet allNodes, int width, IReadOnlyList<LinkState> links, Action onChanged)
{
    // For each active call of CutRoutes, the nodes that it has disconnected from the routers.
    private readonly List<NodeSet> _withoutRoute = [];

    // The fault of the latest partition, which the next partition replaces.
    private LinkFault? _partition;

    public LinkState this[NodeId from, NodeId to] => links[from.Index * width + to.Index];

    /// <summary>
    /// The machines whose network cable is pulled, so that they have no carrier. A machine counts as plugged in again
    /// as soon as one of its outgoing links is healed.
    /// </summary>
    public NodeSet Unplugged
    {
        get
        {
            // Begin with all machines, and remove each one that has an outgoing link on which it is not unplugged.
            // A single node has no links, so it is never unplugged.
            var unplugged = allNodes.Count > 1 ? allNodes : NodeSet.Empty;
            foreach (var from in allNodes)
            foreach (var to in allNodes - from)
            {
                if (this[from, to].Unplugged.Contains(from)) continue;
                unplugged -= from;
                break;
            }

            return unplugged;
        }
    }

    /// <summary>Whether both directions carry packets.</summary>
    public bool AreConnected(NodeId left, NodeId right) => !this[left, right].IsCut && !this[right, left].IsCut;

    /// <summary>Returns whether the link between two nodes is healthy in both directions.</summary>
    public bool AreHealthy(NodeId left, NodeId right) => this[left, right].IsHealthy && this[right, left].IsHealthy;

    /// <summary>Returns whether no fault has disconnected the node from the routers. Ignores pulled cables.</summary>
    public bool HasRoute(NodeId node) => !_withoutRoute.Exists(nodes => nodes.Contains(node));

    /// <summary>Disconnects nodes from all routers. Returns an action that undoes this.</summary>
    public Action CutRoutes(NodeSet nodes)
    {
        _withoutRoute.Add(nodes);
        onChanged();
        return () =>
        {
            _withoutRoute.Remove(nodes);
            onChanged();
        };
    }

    /// <summary>Applies a fault to the links from one set of nodes to another.</summary>
    public void Add(LinkFault fault, NodeSet sources, NodeSet targets)
    {
        foreach (var from in sources)
        foreach (var to in targets)
            if (from != to)
                this[from, to].Add(fault);
        onChanged();
    }

    public void Add(LinkFault fault, NodeSet sources, NodeSet targets, bool bothWays)
    {
        Add(fault, sources, targets);
        if (bothWays) Add(fault, targets, sources);
    }

    /// <summary>Partitions the network, replacing any earlier partition.</summary>
    /// <param name="reachableNodes">For each node index, the only nodes that it can still reach.</param>
    public LinkFault Partition(NodeSet[] reachableNodes)
    {
        if (_partition is { } earlier) Remove(earlier);
        var fault = new LinkFault { IsCut = true };
        _partition = fault;
        foreach (var from in allNodes)
        foreach (var to in allNodes - reachableNodes[from.Index] - from)
            this[from, to].Add(fault);
        onChanged();
        return fault;
    }

    public void Remove(LinkFault fault)
    {
        foreach (var link in links) link.Remove(fault);
        onChanged();
    }

    /// <summary>Returns whether the fault is still active on any link.</summary>
    public bool IsActive(LinkFault fault)
    {
        foreach (var link in links)
            if (link.Has(fault))
                return true;
        return false;
    }

    /// <summary>Recomputes the state of the affected links after the fault has changed.</summary>
    public void Refresh(LinkFault fault)
    {
        foreach (var link in links)
            if (link.Has(fault))
                link.Refresh();
        onChanged();
    }

    /// <summary>Removes all faults from the links that begin or end at one of these nodes.</summary>
    public void Heal(NodeSet nodes)
    {
        foreach (var from in allNodes)
        foreach (var to in allNodes)
            if (nodes.Contains(from) || nodes.Contains(to))
                this[from, to].Heal();
        onChanged();
    }
}
