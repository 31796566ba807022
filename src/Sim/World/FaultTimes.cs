using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Sim;

/// <summary>
/// Tracks when each node was last affected by a fault. A fault of one machine or agent affects its node, and any other
/// fault or command affects all nodes. A step is recorded before its effect, so everything at one instant is judged
/// together.
/// </summary>
internal sealed class FaultTimes(int nodes)
{
    // By node: the last fault that affected it before the last instant with a fault.
    private readonly long[] _before = new long[nodes];

    // For the last instant with a fault: the nodes that were hit, and whether the network was.
    private NodeSet _hit;
    private bool _isShared;

    // For each agent with a lasting fault: the boot of its node in which it first failed since the last other fault.
    private readonly Dictionary<(NodeId Node, int Resource), int> _firstBoots = [];
    private long _lastNew;

    /// <summary>The time of the last fault, including a repeated failure of an agent for the same cause.</summary>
    public long Last { get; private set; }

    public long LastOfAnyMachine { get; private set; }

    /// <summary>
    /// Returns when the node was last affected. A fault that hit no particular node affects all nodes.
    /// </summary>
    public long LastOf(NodeId node) =>
        _isShared || _hit.IsEmpty || _hit.Contains(node) ? _lastNew : _before[node.Index];

    public void OnFault(long now)
    {
        _firstBoots.Clear();
        OnNewFault(now);
    }

    public void OnLinksChanged() => _isShared = true;

    /// <summary>
    /// Records an agent's failure. The cluster avoids a node only after several fencings, so until then each failure
    /// counts as a new fault, even if its cause is a lasting one.
    /// </summary>
    /// <param name="lasting">
    /// The resource, and the boots of its node so far; null unless a lasting fault is the cause.
    /// </param>
    public void OnAgentFailed(NodeId node, long now, (int Resource, int Boots)? lasting = null)
    {
        Last = now;
        if (lasting is var (resource, boots))
        {
            _firstBoots.TryAdd((node, resource), boots);
            if (boots - _firstBoots[(node, resource)] >= FencingChanged.UnsteadyAfter) return;
        }

        OnNewFault(now);
        _hit += node;
    }

    /// <summary>
    /// Attributes a machine's change to the fault at that instant. Without such a fault, the change comes from fencing
    /// or a boot.
    /// </summary>
    public void OnMachineChanged(NodeId node, long now)
    {
        if (now == _lastNew)
        {
            _hit += node;
            LastOfAnyMachine = now;
        }
    }

    private void OnNewFault(long now)
    {
        Last = now;
        if (now == _lastNew) return;
        for (var i = 0; i < _before.Length; i++) _before[i] = LastOf(new NodeId((byte)i));
        _lastNew = now;
        _hit = NodeSet.Empty;
        _isShared = false;
    }
}
