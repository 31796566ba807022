using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Sim;

/// <summary>Tracks when each node of a simulated run was last affected by a fault or an operator's command.</summary>
/// <remarks>
/// The simulator announces a fault before it is known which nodes the fault hits:
/// <list type="number">
/// <item><see cref="OnFault"/> records the time. All faults at the same instant count as one, the latest fault.</item>
/// <item>The effects follow at that instant, as <see cref="OnMachineChanged"/> or <see cref="OnLinksChanged"/>.</item>
/// <item>
/// If the fault has hit only particular machines or agents, it affects only their nodes. Otherwise it affects all.
/// </item>
/// </list>
/// </remarks>
internal sealed class FaultTimeTracker(int nodeCount)
{
    // By node index: when the node was last affected, not counting the latest fault.
    private readonly long[] _earlierFaultAt = new long[nodeCount];

    // What the latest fault has hit: particular nodes, the network, both or neither.
    private NodeSet _affectedNodes;
    private bool _isNetworkAffected;

    // For each agent that stays broken: its node's boot count at the agent's first failure. Any other fault clears it.
    private readonly Dictionary<(NodeId Node, int Resource), int> _bootCountAtFirstFailure = [];

    // The time of the latest fault. Unlike LastFaultAt, it leaves out the repeated failures of a broken agent.
    private long _lastNewFaultAt;

    /// <summary>The time of the last fault, including a repeated failure of an agent for the same cause.</summary>
    public long LastFaultAt { get; private set; }

    /// <summary>The time of the last fault that changed the state of a machine, such as a crash.</summary>
    public long LastMachineFaultAt { get; private set; }

    /// <summary>
    /// Returns when the node was last affected. A fault that hit no particular node affects all nodes.
    /// </summary>
    public long GetLastFaultTime(NodeId node) =>
        _isNetworkAffected || _affectedNodes.IsEmpty || _affectedNodes.Contains(node)
            ? _lastNewFaultAt
            : _earlierFaultAt[node.Index];

    public void OnFault(long now)
    {
        _bootCountAtFirstFailure.Clear();
        OnNewFault(now);
    }

    public void OnLinksChanged() => _isNetworkAffected = true;

    /// <summary>
    /// Records an agent's failure. An agent that stays broken may get its node fenced again and again, until the
    /// cluster avoids that node. Until then each failure counts as a new fault. Later failures are only repetitions.
    /// </summary>
    /// <param name="lastingFault">
    /// The resource whose agent stays broken, and how often its node has booted so far; null for a one-time failure.
    /// </param>
    public void OnAgentFailed(NodeId node, long now, (int Resource, int Boots)? lastingFault = null)
    {
        LastFaultAt = now;
        if (lastingFault is var (resource, boots))
        {
            _bootCountAtFirstFailure.TryAdd((node, resource), boots);
            var rebootsSinceFirstFailure = boots - _bootCountAtFirstFailure[(node, resource)];
            var isNodeAvoided = rebootsSinceFirstFailure >= FencingChanged.UnsteadyAfter;
            if (isNodeAvoided) return;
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

        // A new instant begins. Save each node's time, and then forget what the previous fault has hit.
        for (var i = 0; i < _earlierFaultAt.Length; i++) _earlierFaultAt[i] = GetLastFaultTime(new NodeId((byte)i));
        _lastNewFaultAt = now;
        _affectedNodes = NodeSet.Empty;
        _isNetworkAffected = false;
    }
}
