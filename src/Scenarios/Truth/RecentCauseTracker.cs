using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Tracks the nodes on which one cause is in force, or has been since the cluster last settled. A cause is a condition
/// that justifies a stop or a demotion, such as a lost node. Checkers use one tracker for each cause. The cluster has
/// settled once it has been healthy and idle for some time, so that earlier causes justify nothing.
/// </summary>
internal sealed class RecentCauseTracker(SettlingTracker settling)
{
    // By node index: the time in ticks at which the cause last ended there, plus its linger time (see SetActive).
    private long[] _endedAt = [];

    // The nodes on which the cause has ended, and may still count.
    private NodeSet _ended;

    public NodeSet Active { get; private set; }

    /// <summary>
    /// The nodes on which the cause still counts. Reading this drops those on which it ended before the cluster last
    /// settled.
    /// </summary>
    public NodeSet ActiveOrRecent
    {
        get
        {
            foreach (var node in _ended)
                if (!settling.IsRecent(_endedAt[node.Index]))
                    _ended -= node;
            return Active | _ended;
        }
    }

    /// <summary>Sets the nodes on which the cause is in force.</summary>
    /// <param name="lingerTime">How long the cause still counts on the nodes where it ends now.</param>
    public void SetActive(NodeSet active, TimeSpan lingerTime = default)
    {
        RecordCauseEnded(Active - active, lingerTime);
        Active = active;
    }

    /// <summary>Records that the cause ends now on these nodes. Also used for a momentary cause.</summary>
    public void RecordCauseEnded(NodeSet nodes, TimeSpan lingerTime = default)
    {
        if (nodes.IsEmpty) return;
        if (_endedAt.Length < nodes.IndexLimit) Array.Resize(ref _endedAt, nodes.IndexLimit);
        foreach (var node in nodes)
            _endedAt[node.Index] = Math.Max(_endedAt[node.Index], settling.Now + lingerTime.Ticks);
        _ended |= nodes;
    }

    public void Forget(NodeId node)
    {
        Active -= node;
        _ended -= node;
    }
}
