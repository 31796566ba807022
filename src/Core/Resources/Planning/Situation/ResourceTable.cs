using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The members' reports in the current view, indexed by resource: for each resource and state, the set of nodes in that
/// state. The planner asks about a resource on all nodes at once, so its cost does not grow with the number of nodes.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class ResourceTable
{
    private const int StateCount = (int)ResourceState.Departed + 1;
    private const int OnFailCount = (int)OnFail.Fence + 1;

    private readonly IReadOnlyList<Resource> _resources;

    // The reports by node, and then by resource. A node's array is null until it first reports.
    private readonly ResourceStatus[]?[] _byNode;

    // Lookup tables over the reports, which Set keeps up to date. Each has one set of nodes per resource, except that
    // _inState has one per resource and state, and _demanding one per resource and on-fail response.
    private readonly NodeSet[] _inState;
    private readonly NodeSet[] _changing;
    private readonly NodeSet[] _banned;
    private readonly NodeSet[] _invalid;
    private readonly NodeSet[] _demanding;

    // By state: how many reports, over all nodes and resources, have that state.
    private readonly int[] _reportCountByState = new int[StateCount];

    public ResourceTable(ClusterConfiguration configuration)
    {
        _resources = configuration.Resources;
        _byNode = new ResourceStatus[]?[configuration.Nodes.Count];
        _inState = new NodeSet[_resources.Count * StateCount];
        _changing = new NodeSet[_resources.Count];
        _banned = new NodeSet[_resources.Count];
        _invalid = new NodeSet[_resources.Count];
        _demanding = new NodeSet[_resources.Count * OnFailCount];
    }

    /// <summary>The nodes on which the resource is in that state.</summary>
    public NodeSet In(int resource, ResourceState state) => _inState[resource * StateCount + (int)state];

    /// <summary>Whether any node has reported a resource in that state.</summary>
    internal bool HasAny(ResourceState state) => _reportCountByState[(int)state] > 0;

    /// <summary>
    /// The nodes on which the resource may not start, because of a ban or of reaching <c>migration-threshold</c>.
    /// </summary>
    public NodeSet BannedOn(int resource) => _banned[resource];

    /// <summary>The nodes that report the resource's configuration as invalid, so that no node can run it.</summary>
    public NodeSet InvalidSays(int resource) => _invalid[resource];

    /// <summary>The nodes on which failures of the resource demand the given <c>on-fail</c> response.</summary>
    public NodeSet Demanding(int resource, OnFail demand) => _demanding[resource * OnFailCount + (int)demand];

    /// <summary>
    /// The nodes that are to be fenced because of the resource: its failure demands fencing, or its stop has failed and
    /// <c>on-fail</c> is not <c>block</c>.
    /// </summary>
    public NodeSet BeyondRepair(int resource) =>
        Demanding(resource, OnFail.Fence)
        | (In(resource, ResourceState.StopFailed) - Demanding(resource, OnFail.Block));

    /// <summary>The nodes on which the resource runs, in any role.</summary>
    public NodeSet RunningOn(int resource) =>
        In(resource, ResourceState.Started) | In(resource, ResourceState.Promoted);

    /// <summary>The nodes on which an agent action is changing the resource's state.</summary>
    public NodeSet ChangingOn(int resource) => _changing[resource];

    /// <summary>
    /// Handles a resource that is no clone and yet runs on several nodes, because one node was fenced from its storage
    /// Handles a resource that is not a clone and yet runs on several nodes. For example, n1 was fenced from its
    /// storage, the resource was started again on n2, and n1 has rejoined with its old instance still running. This
    /// method marks the instance on n1 as failed, so that only that instance is stopped. Its successor on n2 keeps
    /// running (scenario <c>a-fenced-copy-does-not-stop-its-successor</c>).
    /// <paramref name="suspected"/> has the members that may have been fenced (<see cref="FencedMembers.Suspected"/>).
    /// </summary>
    internal void FailFencedCopies(int resource, NodeSet suspected)
    {
        var running = RunningOn(resource);
        var possiblyFenced = NodeSet.Empty;
        if (running.Count < 2 || _resources[resource].CloneOptions is not null) return;
        foreach (var node in running)
            if (this[node, resource] is { State: ResourceState.Started } status
                && (status.MayBeFenced || suspected.Contains(node)))
                possiblyFenced += node;

        // If every instance may have been fenced, none of them is known to be the successor.
        if (possiblyFenced == running) return;
        foreach (var node in possiblyFenced)
            Set(node, resource, this[node, resource] with { State = ResourceState.Failed });
    }

    /// <summary>The nodes on which the resource has a fail count above zero.</summary>
    public NodeSet FailedOn(int resource) => FailedOn(resource, minFailCount: 1);

    /// <summary>The nodes on which the resource's fail count is at least <paramref name="minFailCount"/>.</summary>
    internal NodeSet FailedOn(int resource, int minFailCount)
    {
        var nodes = NodeSet.Empty;
        for (var i = 0; i < _byNode.Length; i++)
            if (_byNode[i] is { } statuses && statuses[resource].FailCount >= minFailCount)
                nodes += new NodeId((byte)i);
        return nodes;
    }

    /// <summary>The node's report about the resource. Its state is <c>Unknown</c> if there is none.</summary>
    public ResourceStatus this[NodeId node, int resource] =>
        _byNode[node.Index] is { } statuses ? statuses[resource] : ResourceStatus.Unknown;

    /// <summary>Forgets everything: a new view begins with what its members report in it.</summary>
    public void Clear()
    {
        foreach (var statuses in _byNode)
            if (statuses is not null)
                Array.Clear(statuses);
        Array.Clear(_inState);
        Array.Clear(_reportCountByState);
        Array.Clear(_changing);
        Array.Clear(_banned);
        Array.Clear(_invalid);
        Array.Clear(_demanding);
    }

    /// <summary>Stores a node's report about a resource, replacing the previous one.</summary>
    public void Set(NodeId node, int resource, in ResourceStatus status)
    {
        Invariant.That(status.FailCount >= 0);
        var statuses = _byNode[node.Index] ??= new ResourceStatus[_resources.Count];
        var previousState = statuses[resource].State;
        var previousDemand = statuses[resource].Demands;
        Invariant.That(previousState == ResourceState.Unknown || In(resource, previousState).Contains(node));
        // Before its first report a node is in no set, and so was not counted, although its state reads as Unknown.
        var wasCounted = In(resource, previousState).Contains(node);
        if (wasCounted) _reportCountByState[(int)previousState]--;
        _reportCountByState[(int)status.State]++;

        // Move the node from the sets of its previous report to those of the new one.
        _inState[resource * StateCount + (int)previousState] -= node;
        _inState[resource * StateCount + (int)status.State] += node;
        _changing[resource] = SetMembership(_changing[resource], node, status.State.IsChanging());
        _demanding[resource * OnFailCount + (int)previousDemand] -= node;
        _demanding[resource * OnFailCount + (int)status.Demands] += node;

        var threshold = _resources[resource].MigrationThreshold;
        var hasReachedThreshold = threshold > 0 && status.FailCount >= threshold;
        _banned[resource] =
            SetMembership(_banned[resource], node, hasReachedThreshold || status.Ban != ResourceBan.None);
        // A ban on all nodes is how a report says that the resource's configuration is invalid.
        _invalid[resource] = SetMembership(_invalid[resource], node, status.Ban == ResourceBan.Everywhere);
        Invariant.That(_banned[resource].Contains(_invalid[resource]));
        // Any response more severe than a restart implies a recorded failure.
        Invariant.That(status.Demands <= OnFail.Restart || status.FailCount > 0);
        statuses[resource] = status;
    }

    private static NodeSet SetMembership(NodeSet set, NodeId node, bool isMember) => isMember ? set + node : set - node;
}
