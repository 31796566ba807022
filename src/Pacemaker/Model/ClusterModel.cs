using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// The configuration in the form that the checks of <c>ocf doctor</c> examine. It is built from the scheduler's input,
/// to which both a Pacemaker CIB and a cluster file are converted. In that input, templates, references and patterns
/// are resolved, and actions and roles have their defaults.
/// </summary>
internal sealed class ClusterModel
{
    private readonly List<ModelResource> _resources = [];
    private readonly Dictionary<string, ModelResource> _byId = new(StringComparer.Ordinal);
    private readonly Dictionary<string, IReadOnlyList<string>> _tags = new(StringComparer.Ordinal);

    public ClusterModel(SchedulerInput input)
    {
        Input = input;
        foreach (var definition in input.Resources) Add(definition, parent: null);
        foreach (var (tag, ids) in input.Tags) _tags.TryAdd(tag, ids);
        Primitives = _resources.FindAll(each => each.Kind == ResourceKind.Primitive);
        var links = new ConstraintLinks(Resolve);
        Orders = [.. input.Orders.SelectMany(links.GetLinks)];
        Colocations = [.. input.Colocations.SelectMany(links.GetLinks)];
    }

    public SchedulerInput Input { get; }

    /// <summary>Provides the agents' meta-data. Null if agents must not be queried.</summary>
    public IDoctorTools? Tools { get; init; }

    /// <summary>The addresses at which the nodes reach each other, as far as the files name them.</summary>
    public IReadOnlyList<(string Node, string Address)> NodeAddresses { get; init; } = [];

    /// <summary>Resources of all kinds, each one before those that it contains.</summary>
    public IReadOnlyList<ModelResource> Resources => _resources;

    public IReadOnlyList<ModelResource> Primitives { get; }

    public IReadOnlyList<OrderLink> Orders { get; }

    public IReadOnlyList<ColocationLink> Colocations { get; }

    /// <summary>Each location once for each resource that it applies to.</summary>
    public IEnumerable<(LocationConstraint Location, ModelResource Resource)> Locations =>
        from location in Input.Locations
        from resource in Resolve(location.Resources)
        select (location, resource);

    /// <summary>The graph of mandatory orders: which actions cannot begin without which others.</summary>
    public OrderGraph MandatoryOrder => field ??= BuildOrderGraph(order => order.Kind == OrderKind.Mandatory);

    /// <summary>
    /// The graph of mandatory and optional orders: the sequence of actions that are planned together.
    /// </summary>
    public OrderGraph PlannedOrder => field ??= BuildOrderGraph(order => order.Kind != OrderKind.Serialize);

    /// <summary>Which resources the colocations force onto the same node.</summary>
    public SharedNodes SharedNodes => field ??= new SharedNodes(_resources.Count, Colocations);

    public string? FindOption(string name) => Input.Options.ValueOf(name);

    /// <summary>Returns the meta-data of a primitive's agent, or null if the agent is not installed here.</summary>
    public AgentMetadata? MetadataOf(ModelResource primitive) =>
        primitive.Definition is { Class: "ocf" } agent && Tools?.MetadataOf(agent.Provider, agent.Type) is { } root
            ? new AgentMetadata(root)
            : null;

    private OrderGraph BuildOrderGraph(Func<OrderConstraint, bool> isIncluded) =>
        new(_resources, Orders.Where(link => isIncluded(link.Order)));

    /// <summary>
    /// Returns the resources for these ids. A tag or template expands to its resources, and an unknown id is skipped.
    /// </summary>
    private List<ModelResource> Resolve(IEnumerable<string> ids) =>
    [
        .. ids.SelectMany(id => _tags.GetValueOrDefault(id) ?? [id]).Select(id => _byId.GetValueOrDefault(id))
            .OfType<ModelResource>(),
    ];

    private void Add(ResourceDefinition definition, ModelResource? parent)
    {
        var resource = new ModelResource(_resources.Count, definition, parent, Input.ResourceDefaults);
        _resources.Add(resource);
        _byId.TryAdd(resource.Id, resource);
        parent?.Children.Add(resource);
        foreach (var child in definition.Children) Add(child, resource);
    }
}
