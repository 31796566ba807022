using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// A graph of which resource actions wait for which, used to find cycles and missing orders. An action of a primitive
/// is one vertex. An action of a group, clone or bundle has two vertices, its beginning and its end, with the actions
/// of its members between them.
/// </summary>
internal sealed class OrderGraph
{
    private static readonly string[] Actions = ["start", "stop", "promote", "demote"];

    private readonly List<(int From, int To)> _edges = [];
    private readonly List<(OrderLink Link, int From, int To)> _constraintEdges = [];
    private readonly Dictionary<(int Resource, string Action, bool IsEnd), int> _vertices = [];
    private readonly DirectedGraph _graph;
    private int _vertexCount;

    public OrderGraph(IReadOnlyList<ModelResource> resources, IEnumerable<OrderLink> orders)
    {
        foreach (var resource in resources) AddImpliedOrders(resource);
        foreach (var link in orders)
        {
            AddOrder(link);
            if (link.Order.Symmetrical) AddOrder(link.Reverse());
        }

        _graph = new DirectedGraph(_vertexCount, _edges);
    }

    /// <summary>
    /// The order constraints of each cycle. A cycle is a strongly connected component of the graph: a set of actions
    /// that all wait for each other.
    /// </summary>
    public IEnumerable<IReadOnlyList<OrderLink>> Cycles =>
        from edge in _constraintEdges
        where _graph.ComponentOf(edge.From) == _graph.ComponentOf(edge.To)
        group edge.Link by _graph.ComponentOf(edge.From) into cycle
        select (IReadOnlyList<OrderLink>)[.. cycle];

    /// <summary>
    /// Returns each item with whether the wait that it describes is enforced, directly or through other actions.
    /// </summary>
    public IEnumerable<(T Item, bool Waits)> CheckWaits<T>(IEnumerable<T> items, Func<T, ActionWait> waitOf)
    {
        var all = items.ToList();
        // The graph answers queries together only if they share the same array of sources, so the arrays are cached.
        var sources = new Dictionary<(IReadOnlyList<ModelResource>, string), int[]>();
        var answers = _graph.HavePaths([.. all.Select(waitOf).Select(ToPathQuery)]);
        return all.Zip(answers);

        (int[], int) ToPathQuery(ActionWait wait)
        {
            var key = (wait.AnyOf, wait.FirstAction);
            if (!sources.TryGetValue(key, out var vertices))
            {
                vertices = [.. wait.AnyOf.Select(first => EndVertex(first, wait.FirstAction))];
                sources[key] = vertices;
            }

            return (vertices, BeginVertex(wait.Then, wait.ThenAction));
        }
    }

    /// <summary>
    /// Adds the edges that need no constraint: between a resource and its members, between the members of an ordered
    /// group, and between the actions of a promotable resource.
    /// </summary>
    private void AddImpliedOrders(ModelResource resource)
    {
        // A group is ordered unless its meta attribute 'ordered' says false.
        var isOrderedGroup = resource.Kind == ResourceKind.Group
            && CibValue.ParseBoolean(resource.Definition.Meta.ValueOf("ordered") ?? "") != false;
        var isPromotable = resource.IsPromotable;
        foreach (var action in Actions.Where(each => isPromotable || each is "start" or "stop"))
        {
            // An action that nothing waits for needs a vertex too, because a query may name it.
            _ = EndVertex(resource, action);
            foreach (var member in resource.Children)
            {
                _edges.Add((BeginVertex(resource, action), BeginVertex(member, action)));
                _edges.Add((EndVertex(member, action), EndVertex(resource, action)));
            }

            if (!isOrderedGroup) continue;

            // Members start and promote from the first to the last, and stop and demote in reverse.
            foreach (var (earlier, later) in resource.Children.Zip(resource.Children.Skip(1)))
                _edges.Add(action is "start" or "promote"
                    ? (EndVertex(earlier, action), BeginVertex(later, action))
                    : (EndVertex(later, action), BeginVertex(earlier, action)));
        }

        if (!isPromotable) return;
        _edges.Add((EndVertex(resource, "start"), BeginVertex(resource, "promote")));
        _edges.Add((EndVertex(resource, "demote"), BeginVertex(resource, "stop")));
    }

    /// <summary>
    /// Adds the edges of an order. An order of a resource with itself or with a part of itself is skipped, because the
    /// scheduler ignores it.
    /// </summary>
    private void AddOrder(OrderLink link)
    {
        // An order makes the actions of its 'then' resources wait for those of its 'first' resources.
        var firsts = link.Firsts.Where(each => HasAction(each, link.FirstAction)).ToList();
        var thens = link.Thens.Where(each => HasAction(each, link.ThenAction)).Except(firsts).ToList();
        if (firsts is [var onlyFirst] && thens is [var onlyThen]
            && (onlyFirst.IsWithin(onlyThen) || onlyThen.IsWithin(onlyFirst))) return;
        // Connect the two sides through one extra vertex. Linking each 'first' to each 'then' would take a quadratic
        // number of edges.
        var junction = _vertexCount++;
        foreach (var first in firsts) _edges.Add((EndVertex(first, link.FirstAction), junction));
        foreach (var then in thens)
        {
            _edges.Add((junction, BeginVertex(then, link.ThenAction)));
            _constraintEdges.Add((link, junction, BeginVertex(then, link.ThenAction)));
        }
    }

    private static bool HasAction(ModelResource resource, string action) =>
        action is "start" or "stop" || resource.IsPromotable;

    private int BeginVertex(ModelResource resource, string action) => GetOrAddVertex((resource.Index, action, false));

    /// <summary>Returns the vertex at which an action ends. For a primitive, that is also where it begins.</summary>
    private int EndVertex(ModelResource resource, string action) =>
        GetOrAddVertex((resource.Index, action, resource.Children.Count > 0));

    private int GetOrAddVertex((int, string, bool) key)
    {
        if (_vertices.TryGetValue(key, out var vertex)) return vertex;
        vertex = _vertexCount++;
        _vertices[key] = vertex;
        return vertex;
    }
}

/// <summary>
/// A query for the order graph: does an action of <paramref name="Then"/> wait for an action of at least one of the
/// listed resources? A promote or demote action may be named only for a promotable resource.
/// </summary>
/// <param name="AnyOf">
/// The resources that may be waited for. Queries that share the same list object are tested together.
/// </param>
internal sealed record ActionWait(
    IReadOnlyList<ModelResource> AnyOf, string FirstAction, ModelResource Then, string ThenAction);
