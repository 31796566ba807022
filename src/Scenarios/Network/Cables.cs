using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// The links between the nodes, each direction by itself, and what a scenario has done to them. Faults overlap: a link
/// is as good as all those that lie on it leave it, whichever of them ends first.
/// </summary>
/// <param name="width">One more than the highest number of a node.</param>
/// <param name="links">By the number of the node that sends, then by that of the one that receives.</param>
/// <param name="changed">Is told whenever a fault has come, gone or changed.</param>
internal sealed class Cables(NodeSet all, int width, IReadOnlyList<LinkState> links, Action changed)
{
    private readonly List<NodeSet> _withoutRoute = [];
    private LinkFault? _partition;
    public LinkState this[NodeId from, NodeId to] => links[from.Index * width + to.Index];

    /// <summary>The machines without a carrier. A machine has it again as soon as one of its links is healed.</summary>
    public NodeSet Unplugged
    {
        get
        {
            var unplugged = all.Count > 1 ? all : NodeSet.Empty;
            foreach (var from in all)
            foreach (var to in all - from)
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

    /// <summary>True if nothing at all is wrong between the two, in either direction.</summary>
    public bool AreHealthy(NodeId left, NodeId right) => this[left, right].IsHealthy && this[right, left].IsHealthy;

    /// <summary>Whether the routers answer a node, unless its cable is pulled.</summary>
    public bool HasRoute(NodeId node) => !_withoutRoute.Exists(nodes => nodes.Contains(node));

    /// <summary>Cuts nodes off from all routers; gives back how to end that.</summary>
    public Action CutRoutes(NodeSet nodes)
    {
        _withoutRoute.Add(nodes);
        changed();
        return () =>
        {
            _withoutRoute.Remove(nodes);
            changed();
        };
    }

    /// <summary>Lays a fault on the directions from one set of nodes to another.</summary>
    public void Add(LinkFault fault, NodeSet sources, NodeSet targets)
    {
        foreach (var from in sources)
        foreach (var to in targets)
            if (from != to)
                this[from, to].Add(fault);
        changed();
    }

    public void Add(LinkFault fault, NodeSet sources, NodeSet targets, bool bothWays)
    {
        Add(fault, sources, targets);
        if (bothWays) Add(fault, targets, sources);
    }

    /// <summary>Has each node reach these only, in the place of an earlier partition.</summary>
    /// <param name="reaches">By node.</param>
    public LinkFault Split(NodeSet[] reaches)
    {
        if (_partition is { } earlier) Remove(earlier);
        var fault = new LinkFault { Cut = true };
        _partition = fault;
        foreach (var from in all)
        foreach (var to in all - reaches[from.Index] - from)
            this[from, to].Add(fault);
        changed();
        return fault;
    }

    public void Remove(LinkFault fault)
    {
        foreach (var link in links) link.Remove(fault);
        changed();
    }

    /// <summary>Whether the fault lies on any link: it has not been healed or removed everywhere.</summary>
    public bool Has(LinkFault fault)
    {
        foreach (var link in links)
            if (link.Has(fault))
                return true;
        return false;
    }

    /// <summary>Takes into account that the fault has changed.</summary>
    public void Refresh(LinkFault fault)
    {
        foreach (var link in links)
            if (link.Has(fault))
                link.Refresh();
        changed();
    }

    /// <summary>Takes every fault off the links that begin or end at one of these nodes.</summary>
    public void Heal(NodeSet nodes)
    {
        foreach (var from in all)
        foreach (var to in all)
            if (nodes.Contains(from) || nodes.Contains(to))
                this[from, to].Heal();
        changed();
    }
}
