using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Counts how many incarnations of each node were fenced recently, to detect a fence loop (paper 4.4.3). A node that
/// keeps returning and failing would interrupt its resources each time, so it is marked unsteady and resources prefer
/// other nodes for a while.
/// </summary>
internal sealed class FenceLoopDetector(int nodeCount)
{
    /// <summary>A node is unsteady once it has been fenced this often within the window.</summary>
    public const int UnsteadyThreshold = 3;

    public static readonly TimeSpan Window = TimeSpan.FromHours(1);

    // The times of each node's recent fencings; null if it has none.
    private Queue<Instant>?[] _fencingTimes = new Queue<Instant>?[nodeCount];

    // By node: the last incarnation whose fencing was counted.
    private ulong[] _countedIncarnations = new ulong[nodeCount];

    /// <summary>The nodes that were fenced too often within the window.</summary>
    public NodeSet Unsteady { get; private set; }

    public void ApplyConfiguration(NodeSet configured)
    {
        configured.MakeRoomIn(ref _countedIncarnations);
        configured.MakeRoomIn(ref _fencingTimes);
        for (var i = 0; i < _fencingTimes.Length; i++)
            if (!configured.Contains(new NodeId((byte)i)))
                _fencingTimes[i] = null;
        Unsteady &= configured;
    }

    /// <summary>
    /// Records a fencing. Returns true if the node is now unsteady, which lasts for another <see cref="Window"/>.
    /// </summary>
    /// <param name="incarnation">The incarnation at which the fencing was aimed.</param>
    public bool RecordFencing(Instant now, NodeId node, ulong incarnation)
    {
        if (_countedIncarnations[node.Index] >= incarnation) return false; // This incarnation is already counted.
        _countedIncarnations[node.Index] = incarnation;
        var times = _fencingTimes[node.Index] ??= new Queue<Instant>();
        times.Enqueue(now);
        if (times.Count > UnsteadyThreshold) times.Dequeue();
        if (times.Count == UnsteadyThreshold && now - times.Peek() <= Window) Unsteady += node;
        return Unsteady.Contains(node);
    }

    /// <summary>
    /// Clears a node's record, because it has left cleanly (perhaps for repair) or has not been fenced for a long time.
    /// </summary>
    public void ClearHistory(NodeId node)
    {
        _fencingTimes[node.Index] = null;
        Unsteady -= node;
    }

    /// <summary>Whether a whole window has passed since the node was last fenced.</summary>
    public bool HasWindowPassed(Instant now, NodeId node) =>
        _fencingTimes[node.Index] is { } times && now - times.Last() >= Window;
}
