using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// How many incarnations of each node the others had to end of late. One that comes back and fails again would
/// interrupt its resources each time (a fence loop, paper 4.4.3), so they prefer other nodes for a while.
/// </summary>
internal sealed class FenceRate(int nodes)
{
    public const int Most = 3;

    public static readonly TimeSpan Window = TimeSpan.FromHours(1);

    // Null for a node of which no incarnation has been ended.
    private Queue<Instant>?[] _times = new Queue<Instant>?[nodes];
    private ulong[] _incarnations = new ulong[nodes];

    /// <summary>The nodes of which there were too many.</summary>
    public NodeSet Unsteady { get; private set; }

    public void Take(NodeSet configured)
    {
        configured.MakeRoomIn(ref _incarnations);
        configured.MakeRoomIn(ref _times);
        for (var i = 0; i < _times.Length; i++)
            if (!configured.Contains(new NodeId((byte)i)))
                _times[i] = null;
        Unsteady &= configured;
    }

    /// <summary>True if the node is unsteady now, and for another <see cref="Window"/>.</summary>
    /// <param name="incarnation">The last one of the node that is known.</param>
    public bool Note(Instant now, NodeId node, ulong incarnation)
    {
        if (_incarnations[node.Index] == incarnation) return false; // Another attempt.
        _incarnations[node.Index] = incarnation;
        var times = _times[node.Index] ??= new Queue<Instant>();
        times.Enqueue(now);
        if (times.Count > Most) times.Dequeue();
        if (times.Count == Most && now - times.Peek() <= Window) Unsteady += node;
        return Unsteady.Contains(node);
    }

    /// <summary>It has left in good order, perhaps to be repaired, or has not been fenced for long.</summary>
    public void Forgive(NodeId node)
    {
        _times[node.Index] = null;
        Unsteady -= node;
    }

    /// <summary>False if it has been fenced since.</summary>
    public bool HasPassed(Instant now, NodeId node) =>
        _times[node.Index] is { } times && now - times.Last() >= Window;
}
