using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// When faults last bore on each node. A fault of one machine or agent bears on its node, and any other fault or
/// command on all of them. A step is noted before its effect, so each instant is judged as a whole.
/// </summary>
internal sealed class FaultTimes(int nodes)
{
    private readonly long[] _before = new long[nodes];

    // Of the last instant with a fault: the nodes that were hit, and whether the network was.
    private NodeSet _hit;
    private bool _isShared;

    public long Last { get; private set; }

    public long LastOfAnyMachine { get; private set; }

    public long LastOf(NodeId node) => _isShared || _hit.IsEmpty || _hit.Contains(node) ? Last : _before[node.Index];

    public void OnFault(long now)
    {
        if (now == Last) return;
        for (var i = 0; i < _before.Length; i++) _before[i] = LastOf(new NodeId((byte)i));
        (Last, _hit, _isShared) = (now, NodeSet.Empty, false);
    }

    public void OnLinksChanged() => _isShared = true;

    public void OnAgentFailed(NodeId node) => _hit += node;

    /// <summary>Without a fault at that instant it is the work of fencing, or a boot.</summary>
    public void OnMachineChanged(NodeId node, long now)
    {
        if (now == Last) (_hit, LastOfAnyMachine) = (_hit + node, now);
    }
}
