using Ocf.Resources.Scheduling;

namespace Ocf.Tests;

/// <summary>A cluster of three nodes, n1 to n3, in which everything works. A test says what is different.</summary>
internal sealed class SmallCluster
{
    private readonly List<ResourceDefinition> _resources = [];
    private readonly List<(string Resource, string Node, OperationRecord[] Operations)> _history = [];
    private readonly Dictionary<string, string> _options = new() { ["stonith-enabled"] = "false" };
    private readonly Dictionary<string, Dictionary<string, string>> _attributes = [];
    private readonly HashSet<string> _lost = [];
    private readonly HashSet<string> _joining = [];
    private readonly List<OrderConstraint> _orders = [];
    private readonly List<ColocationConstraint> _colocations = [];
    private readonly List<LocationConstraint> _locations = [];
    private readonly List<TicketConstraint> _tickets = [];
    private readonly List<TicketState> _held = [];
    private int _call;

    public int Nodes { get; init; } = 3;

    public bool HasQuorum { get; init; } = true;

    public bool IsOfPacemaker { get; init; }

    public long Now { get; init; } = 1_000_000;

    public SmallCluster Option(string name, string value)
    {
        _options[name] = value;
        return this;
    }

    public SmallCluster Attribute(string node, string name, string value)
    {
        if (!_attributes.TryGetValue(node, out var values)) _attributes[node] = values = [];
        values[name] = value;
        return this;
    }

    public SmallCluster Lost(string node)
    {
        _lost.Add(node);
        return this;
    }

    public SmallCluster Joining(string node)
    {
        _joining.Add(node);
        return this;
    }

    /// <summary>A primitive; meta attributes are written as <c>name=value</c>.</summary>
    public static ResourceDefinition Primitive(string id, params string[] meta) => new(ResourceKind.Primitive, id)
    {
        Class = "ocf",
        Provider = "heartbeat",
        Type = "Dummy",
        Meta = Meta(meta),
    };

    public SmallCluster Add(string id, params string[] meta) => Add(Primitive(id, meta));

    public SmallCluster Add(ResourceDefinition resource)
    {
        _resources.Add(resource);
        return this;
    }

    public SmallCluster Group(string id, params string[] members) => Add(GroupOf(id, members));

    /// <summary>A member may be followed by its meta attributes, as in <c>b is-managed=false</c>.</summary>
    public static ResourceDefinition GroupOf(string id, params string[] members) => new(ResourceKind.Group, id)
    {
        Children = [.. members.Select(each => Primitive(each.Split(' ')[0], each.Split(' ')[1..]))],
    };

    public SmallCluster Clone(string id, string inner, params string[] meta) =>
        Clone(id, Primitive(inner), meta);

    public SmallCluster Clone(string id, ResourceDefinition inner, params string[] meta) =>
        Add(new ResourceDefinition(ResourceKind.Clone, id) { Children = [inner], Meta = Meta(meta) });

    /// <summary>The resource was probed on every node, and runs on these.</summary>
    public SmallCluster Running(string resource, params string[] nodes)
    {
        for (var number = 1; number <= Nodes; number++)
        {
            var node = "n" + number;
            _history.Add((resource, node, nodes.Contains(node)
                ? [Operation("start", 0, 0)] : [Operation("monitor", 7, 7)]));
        }

        return this;
    }

    /// <summary>The resource runs on that node, and no other one has ever looked for it.</summary>
    public SmallCluster KnownOnlyOn(string resource, string node)
    {
        _history.Add((resource, node, [Operation("start", 0, 0)]));
        return this;
    }

    public SmallCluster Then(
        string resource, string node, string task, int code = 0, int expected = 0, int interval = 0)
    {
        var index = _history.FindIndex(each => each.Resource == resource && each.Node == node);
        var (_, _, operations) = _history[index];
        var done = Operation(task, code, expected) with { IntervalMs = interval };
        _history[index] = (resource, node, [.. operations, done]);
        return this;
    }

    public SmallCluster Order(string first, string then, string firstAction = "start", string thenAction = "start",
        OrderKind kind = OrderKind.Mandatory, bool symmetrical = true)
    {
        _orders.Add(new OrderConstraint(
            first + then, first, firstAction, then, thenAction, kind, symmetrical, true, []));
        return this;
    }

    public SmallCluster Together(string dependent, string primary, int score = 1_000_000, Role role = Role.Unknown,
        Role own = Role.Unknown, string? attribute = null)
    {
        _colocations.Add(new ColocationConstraint(
            dependent + primary, dependent, own, primary, role, score, attribute, null, []));
        return this;
    }

    public SmallCluster Prefers(string resource, string node, int score = 10, Role role = Role.Unknown)
    {
        _locations.Add(new LocationConstraint(resource + node, [resource], node, score, role, "always", []));
        return this;
    }

    public SmallCluster Ticket(string resource, string policy, bool isGranted, bool isStandby = false)
    {
        _tickets.Add(new TicketConstraint("t", "t", resource, Role.Unknown, policy, []));
        _held.Add(new TicketState("t", isGranted, isStandby));
        return this;
    }

    public Schedule Plan() => Scheduler.Plan(new SchedulerInput
    {
        Now = Now,
        HasQuorum = HasQuorum,
        IsOfPacemaker = IsOfPacemaker,
        Options = [Block(_options)],
        Nodes = [.. Names.Select(name => new NodeDefinition(name, name, NodeKind.Member)
        {
            Attributes = [Block(_attributes.GetValueOrDefault(name) ?? [])],
        })],
        Resources = _resources,
        Orders = _orders,
        Colocations = _colocations,
        Locations = _locations,
        TicketConstraints = _tickets,
        Tickets = _held,
        Status = [.. Names.Select(Record)],
    });

    /// <summary>What the nodes are told to do, in the order of words.</summary>
    public string Actions() => string.Join(", ", Plan().Actions.Where(action => !action.IsPseudo)
        .Select(action => $"{action.Task} {action.Resource}@{action.Node}".Replace(" @", " "))
        .Order(StringComparer.Ordinal));

    public string Places() => string.Join(", ", Plan().Resources.Where(resource => resource.Nodes.Count > 0)
        .Select(resource => $"{resource.Id}@{string.Join('+', resource.Nodes)}"
            + (resource.Role == Role.Promoted ? "!" : "")));

    private IEnumerable<string> Names => Enumerable.Range(1, Nodes).Select(number => "n" + number);

    private static AttributeBlock Block(IEnumerable<KeyValuePair<string, string>> values) =>
        new("", 0, null, [.. values]);

    private static AttributeBlock[] Meta(string[] meta) =>
        [Block(meta.Select(text => text.Split('=')).Select(pair => KeyValuePair.Create(pair[0], pair[1])))];

    private string ClassOf(string id) =>
        _resources.Find(resource => resource.Id == id)?.Class is "stonith" ? "stonith" : "ocf";

    private OperationRecord Operation(string task, int code, int expected) => new(
        task, task, 0, code, expected, OperationStatus.Done, ++_call, 0,
        null, null, null, null, null);

    private NodeRecord Record(string name) => new(
        name, name, !_lost.Contains(name), !_lost.Contains(name), _joining.Contains(name) ? "pending" : "member",
        "member", false, false, false, [],
        [
            .. _history.Where(each => each.Node == name).Select(each => new ResourceRecord(
                each.Resource, ClassOf(each.Resource), "heartbeat", "Dummy", null, each.Operations)),
        ]);
}
