using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// The scheduler's working model of the whole cluster while it computes one plan: nodes, resource instances and
/// options.
/// </summary>
/// <remarks>
/// This folder holds the scheduler's working model. <c>ClusterState</c> has each <c>Node</c> and each <c>Instance</c>;
/// <c>InstanceBuilder</c> makes the instances from their definitions, and <c>InstanceIndex</c> finds them by id.
/// <c>NodeHealth</c> and <c>RemoteNodes</c> derive the condition of nodes.
/// </remarks>
internal sealed class ClusterState
{
    private readonly InstanceIndex _instances;
    private bool? _hasFenceDevice;
    private Instance[]? _primitives;

    public ClusterState(SchedulerInput input)
    {
        Input = input;
        _instances = new InstanceIndex(input.Resources.Count);
        Rules = new RuleContext(input.Now);
        Options = input.Settings ?? MetaAttributes.ReadClusterOptions(Rules.MergeBlocks(input.Options));
        Nodes = new List<Node>(input.Nodes.Count);
        Resources = new List<Instance>(input.Resources.Count);
    }

    public SchedulerInput Input { get; }

    public RuleContext Rules { get; }

    public ClusterOptions Options { get; }

    public List<Node> Nodes { get; }

    /// <summary>
    /// The top-level resources in the order of the configuration, followed by the orphans that only nodes know.
    /// </summary>
    public List<Instance> Resources { get; }

    /// <summary>The records that nodes hold of resources that were deleted, or now have another agent.</summary>
    public List<(string Id, Node Node)> ObsoleteRecords { get; } = [];

    public bool HasQuorum => Input.HasQuorum;

    /// <summary>
    /// Tests whether a quirk is in force: a way in which Pacemaker plans differently. An Ocf cluster has none.
    /// </summary>
    public required Predicate<Quirk> HasQuirk { get; init; }

    /// <summary>
    /// Returns the promotion score that a primitive's agent has reported on a node; null if there is none.
    /// </summary>
    public required Func<Instance, Node, int?> PromotionScoreOf { get; init; }

    /// <summary>
    /// Whether a fence device (a resource of the class <c>stonith</c>) exists. A device that was removed from the
    /// configuration counts as long as a node has a record of it.
    /// </summary>
    private bool HasFenceDevice => _hasFenceDevice ??= Input.Resources.Any(IsFenceDevice)
        || Input.Status.Any(node => node.Resources.Any(record => record.Class == "stonith"));

    /// <summary>Whether fencing is enabled but nothing can perform it. The cluster then does nothing at all.</summary>
    public bool LacksFencing => Options is { FencingEnabled: true, HasWatchdog: false, HasWatchdogFencing: false }
        && !HasFenceDevice;

    private static bool IsFenceDevice(ResourceDefinition definition) =>
        definition.Class == "stonith" || (definition.Children.Count > 0 && definition.Children.Any(IsFenceDevice));

    /// <summary>Whether this partition may fence the node. Without quorum it may fence only its own members.</summary>
    /// <remarks>
    /// A guest (a remote node inside a container resource) needs no device, because it ends with its container. So each
    /// host of the container must be online to stop the container, or must itself be a node that can be fenced.
    /// </remarks>
    public bool CanFence(Node node)
    {
        if (node.Connection?.Container is { } container)
            return Array.TrueForAll(
                container.RunningOn, host => host.IsOnline || (host.Kind != NodeKind.Guest && CanFence(host)));
        if (!Options.FencingEnabled || LacksFencing) return false;
        return HasQuorum || Options.QuorumPolicy == QuorumPolicy.Ignore || node.IsOnline;
    }

    public Instance[] Primitives => _primitives ??= Instance.FlattenToPrimitives([.. Resources]);

    /// <summary>How many instances there are, of all kinds.</summary>
    public int InstanceCount { get; private set; }

    public void AddNode(Node node)
    {
        Invariant.That(node.Index == Nodes.Count);
        Nodes.Add(node);
    }

    /// <summary>Sets a node's attributes, and derives its health and its capacity.</summary>
    public void SetAttributes(Node node, IReadOnlyList<AttributeBlock> reported)
    {
        node.Attributes = BuildAttributes(node, reported);
        if (Options.HealthStrategy != NodeHealthStrategy.None)
            node.Health = new NodeHealth(Options).Evaluate(node.Attributes);
        var rules = Rules with { NodeAttributes = node.Attributes };
        var capacity =
            node.Definition.Capacity ?? MetaAttributes.ReadUtilization(rules.MergeBlocks(node.Definition.Utilization));
        foreach (var (name, amount) in capacity) node.Capacity[name] = amount;
    }

    /// <summary>
    /// Returns the node's built-in, reported and configured attributes. Reported values override configured ones. The
    /// rule of an attribute block sees only the attributes collected before that block.
    /// </summary>
    private Values BuildAttributes(Node node, IReadOnlyList<AttributeBlock> reported)
    {
        var kind = node.Kind switch
        {
            NodeKind.Guest => "container",
            NodeKind.Remote => "remote",
            _ => node.Definition.IsAttached ? "remote" : "cluster",
        };
        // The names that begin with '#' are Pacemaker's built-in attributes, which rules can test.
        var attributes = Values.Create(
            new("#id", node.Id), new("#is_dc", node.Id == Input.Coordinator ? "true" : "false"),
            new("#kind", kind), new("#uname", node.Name));
        if (Options.ClusterName is { } cluster) attributes = attributes.WithFallback([new("#cluster-name", cluster)]);
        attributes = (Rules with { NodeAttributes = attributes }).MergeBlocks(reported, attributes);
        attributes = (Rules with { NodeAttributes = attributes }).MergeBlocks(node.Definition.Attributes, attributes);
        Invariant.That(attributes["#uname"] == node.Name);
        return (attributes["site-name"] ?? Options.ClusterName) is { } site
            ? Values.Create(KeyValuePair.Create("#site-name", site)).WithFallback(attributes.All)
            : attributes;
    }

    /// <summary>
    /// Finds a node by name, or else by id. A linear search is cheaper than an index, because callers go on to process
    /// all nodes anyway.
    /// </summary>
    public Node? FindNodeByName(string name)
    {
        foreach (var node in Nodes)
            if (node.Name == name)
                return node;
        return FindNodeById(name);
    }

    public Node? FindNodeById(string id)
    {
        foreach (var node in Nodes)
            if (node.Id == id)
                return node;
        return null;
    }

    public void Register(Instance instance)
    {
        Invariant.That(instance.Index == InstanceCount);
        InstanceCount++;
        _instances.Add(instance.Id, instance);
        _primitives = null;
    }

    public void Register(string alias, Instance instance) => _instances.Add(alias, instance);

    public Instance? Find(string id) => _instances.Find(id);

    /// <summary>Returns the resources that an id in a constraint names: one, or all of a tag or template.</summary>
    public Instance[] Resolve(string id) => Find(id) is { } instance ? instance.AsArray : ResolveTag(id);

    private Instance[] ResolveTag(string id)
    {
        var taggedIds = Input.Tags.LastOrDefault(tag => tag.Key == id).Value ?? [];
        return [.. taggedIds.Where(each => each != id).SelectMany(Resolve)];
    }
}
