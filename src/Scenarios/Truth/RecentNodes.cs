using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>The nodes on which some cause is in force, or has been since the cluster was last at rest.</summary>
internal sealed class RecentNodes(Settling settling)
{
    private long[] _until = [];
    private NodeSet _ended;

    public NodeSet InForce { get; private set; }

    public NodeSet Nodes
    {
        get
        {
            foreach (var node in _ended)
                if (!settling.IsRecent(_until[node.Index]))
                    _ended -= node;
            return InForce | _ended;
        }
    }

    /// <param name="lingers">How long the cause goes on where it ends now.</param>
    public void Set(NodeSet inForce, TimeSpan lingers = default)
    {
        Mark(InForce - inForce, lingers);
        InForce = inForce;
    }

    /// <summary>Notes a cause that is an event.</summary>
    public void Mark(NodeSet nodes, TimeSpan lingers = default)
    {
        if (nodes.IsEmpty) return;
        if (_until.Length < nodes.IndexLimit) Array.Resize(ref _until, nodes.IndexLimit);
        foreach (var node in nodes) _until[node.Index] = Math.Max(_until[node.Index], settling.Now + lingers.Ticks);
        _ended |= nodes;
    }

    public void Forget(NodeId node) => (InForce, _ended) = (InForce - node, _ended - node);
}
