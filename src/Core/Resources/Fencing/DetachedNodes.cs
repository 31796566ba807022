using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// An immutable snapshot of the nodes outside a view that have detached, and of the resources that they left running.
/// </summary>
internal sealed class DetachedNodes
{
    // By node index: the state of each resource, or null if the node's resources are unknown.
    private readonly SortedDictionary<string, ResourceState>?[] _states;

    /// <param name="nodes">All detached nodes outside the view.</param>
    /// <param name="records">The detach records of those of the nodes that have not started again since.</param>
    public DetachedNodes(NodeSet nodes, IReadOnlyList<DetachRecord> records)
    {
        Nodes = nodes;
        Records = records;
        _states = new SortedDictionary<string, ResourceState>?[nodes.IndexLimit];
        // A record without instances was learned from a third node, and says nothing about the resources.
        foreach (var (fact, instances) in records.Where(each => each.Instances.Count > 0))
        {
            NodesWithKnownResources += fact.Node;
            var states = new SortedDictionary<string, ResourceState>(StringComparer.Ordinal);
            _states[fact.Node.Index] = states;
            foreach (var (resource, state) in instances) states[resource] = state;
        }
    }

    public static DetachedNodes None { get; } = new(NodeSet.Empty, records: []);

    public NodeSet Nodes { get; }

    /// <summary>The detached nodes whose resources are known. The others may be running anything.</summary>
    public NodeSet NodesWithKnownResources { get; }

    public IReadOnlyList<DetachRecord> Records { get; }

    /// <summary>Returns the state in which the node left the resource, or <c>Unknown</c> if it reported none.</summary>
    public ResourceState StateOf(NodeId node, string resource)
    {
        var states = _states.ElementAtOrDefault(node.Index);
        return states is not null && states.TryGetValue(resource, out var state) ? state : ResourceState.Unknown;
    }

    /// <summary>Whether the node has reported that it leaves the resource behind, healthy or not.</summary>
    public bool IsActiveOn(NodeId node, string resource) =>
        StateOf(node, resource) is not (ResourceState.Stopped or ResourceState.Unknown);

    /// <summary>The nodes on which all these resources were stopped.</summary>
    public NodeSet GetNodesWithAllStopped(IReadOnlyList<Resource> resources) =>
        NodesWithKnownResources.Where(
            node => resources.All(resource => StateOf(node, resource.Id) == ResourceState.Stopped));

    public override string ToString() => Nodes.ToString();
}
