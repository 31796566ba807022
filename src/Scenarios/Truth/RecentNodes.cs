using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Tracks the nodes on which some cause is in force, or has been since the cluster last settled.</summary>
internal sealed class RecentNodes(Settling settling)
{
    // By node index: when the cause last ended there, including the time for which it lingers, in ticks.
    private long[] _until = [];

    // The nodes on which the cause has ended, and may still count.
    private NodeSet _ended;

    public NodeSet InForce { get; private set; }

    /// <summary>
    /// The nodes on which the cause still counts. Reading this drops those on which it ended before the cluster last
    /// settled.
    /// </summary>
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

    /// <summary>Sets the nodes on which the cause is in force.</summary>
    /// <param name="lingers">How long the cause still counts on the nodes where it ends now.</param>
    public void Set(NodeSet inForce, TimeSpan lingers = default)
    {
        Mark(InForce - inForce, lingers);
        InForce = inForce;
    }

    /// <summary>Records a momentary cause on these nodes.</summary>
    public void Mark(NodeSet nodes, TimeSpan lingers = default)
    {
        if (nodes.IsEmpty) return;
        if (_until.Length < nodes.IndexLimit) Array.Resize(ref _until, nodes.IndexLimit);
        foreach (var node in nodes) _until[node.Index] = Math.Max(_until[node.Index], settling.Now + lingers.Ticks);
        _ended |= nodes;
    }

    public void Forget(NodeId node)
    {
        InForce -= node;
        _ended -= node;
    }
}
