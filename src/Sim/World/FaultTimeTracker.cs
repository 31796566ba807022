using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Sim;

/// <summary>
/// Tracks when each node was last affected by a fault. A fault of one machine or agent affects its node, and any other
/// fault or command affects all nodes. A step is recorded before its effect, so everything at one instant is judged
/// together.
/// </summary>
internal sealed class FaultTimeTracker(int nodeCount)
{
    // By node: the last fault that affected it before the last instant with a fault.
    private readonly long[] _earlierFaultAt = new long[nodeCount];

    // For the last instant with a fault: the nodes that were hit, and whether the network was.
    private NodeSet _affectedNodes;
    private bool _isNetworkAffected;

    // For each agent with a lasting fault: the boot of its node in which it first failed since the last other fault.
    private readonly Dictionary<(NodeId Node, int Resource), int> _bootOfFirstFailure = [];
    private long _lastNewFaultAt;

    /// <summary>The time of the last fault, including a repeated failure of an agent for the same cause.</summary>
    public long LastFaultAt { get; private set; }

    public long LastMachineFaultAt { get; private set; }

    /// <summary>
    /// Returns when the node was last affected. A fault that hit no particular node affects all nodes.
    /// </summary>
    public long LastFaultTimeOf(NodeId node) =>
        _isNetworkAffected || _affectedNodes.IsEmpty || _affectedNodes.Contains(node)
            ? _lastNewFaultAt
            : _earlierFaultAt[node.Index];

    public void OnFault(long now)
    {
        _bootOfFirstFailure.Clear();
        OnNewFault(now);
    }

    public void OnLinksChanged() => _isNetworkAffected = true;

    /// <summary>
    /// Records an agent's failure. The cluster avoids a node only after several fencings, so until then each failure
    /// counts as a new fault, even if its cause is a lasting one.
    /// </summary>
    /// <param name="lastingFault">
    /// The resource, and the boots of its node so far; null unless a lasting fault is the cause.
    /// </param>
    public void OnAgentFailed(NodeId node, long now, (int Resource, int Boots)? lastingFault = null)
    {
        LastFaultAt = now;
        if (lastingFault is var (resource, boots))
        {
            _bootOfFirstFailure.TryAdd((node, resource), boots);
            if (boots - _bootOfFirstFailure[(node, resource)] >= FencingChanged.UnsteadyAfter) return;
        }

        OnNewFault(now);
        _affectedNodes += node;
    }

    /// <summary>
    /// Attributes a machine's change to the fault at that instant. Without such a fault, the change comes from fencing
    /// or a boot.
    /// </summary>
    public void OnMachineChanged(NodeId node, long now)
    {
        if (now == _lastNewFaultAt)
        {
            _affectedNodes += node;
            LastMachineFaultAt = now;
        }
    }

    private void OnNewFault(long now)
    {
        LastFaultAt = now;
        if (now == _lastNewFaultAt) return;
        for (var i = 0; i < _earlierFaultAt.Length; i++) _earlierFaultAt[i] = LastFaultTimeOf(new NodeId((byte)i));
        _lastNewFaultAt = now;
        _affectedNodes = NodeSet.Empty;
        _isNetworkAffected = false;
    }
}
