using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Exports a <see cref="UniqueClone"/> by folding its instances into one Pacemaker clone. All instances of such a clone
/// have the same parameters and constraints, so instances that differ in these, and replicas with an address, remain
/// separate resources.
/// </summary>
/// <remarks>
/// In Ocf each instance, such as <c>web-0</c> and <c>web-1</c>, is a group with constraints of its own. To "fold" the
/// instances is to replace them with <c>web-clone</c>, and to replace their equivalent constraints with one constraint.
/// <para>
/// A resource can be ordered after the instances in two ways. An order "after any instance" has two resource sets, of
/// which the first lists all instances. An order "after all instances" consists of one plain order for each instance.
/// </para>
/// </remarks>
/// <param name="cluster">The configuration that is exported.</param>
/// <param name="clone">The clone whose instances are folded.</param>
/// <param name="isBundle">
/// Whether a <see cref="BundleExport"/> will replace the clone, and number its addresses and folders.
/// </param>
internal sealed class ExportedInstances(ClusterConfiguration cluster, UniqueClone clone, bool isBundle)
{
    private readonly string _cloneId = clone.Id + "-clone";
    private readonly IReadOnlyList<ResourceGroup> _instances = cluster.InstancesOf(clone.Id);

    /// <summary>
    /// Whether the instances were found to differ, so that they cannot become one clone. Outside a bundle, they differ
    /// from the start if each instance has its own address, or if a parameter contains the instance's number.
    /// <see cref="FoldInto"/> may find further differences in the constraints.
    /// </summary>
    private bool _instancesDiffer = !isBundle && (clone.Network.Count > 0 || clone.Pattern.Members.Any(
        member => member.Parameters.Any(each => each.Value.Contains("${instance}", StringComparison.Ordinal))));

    /// <summary>
    /// Returns the input with the instances replaced by one clone or, if they differ, with anti-colocations added.
    /// </summary>
    public SchedulerInput FoldInto(SchedulerInput input)
    {
        // Omit the orders that have no id and that start an instance. The user did not write them: Ocf has generated
        // them for its own scheduler, from the option 'ordered' or from an order after any instance.
        var orders = input.Orders.Where(each => each.Id != "" || !IsInstance(each.Then)).ToList();
        var ordersAfterAnyInstance = orders.FindAll(IsOrderAfterAnyInstance);
        var hasOrderAfterAll = orders.Exists(IsPartOfOrderAfterAllInstances);

        // Pacemaker's clone-min is the number of instances that dependents wait for. A clone has only one such value,
        // so some dependents cannot wait for all instances while others wait for any one.
        _instancesDiffer |= hasOrderAfterAll && ordersAfterAnyInstance.Count > 0;

        // The first instance becomes the clone, and the others are dropped.
        var resources = input.Resources.Where(each => !IsLaterInstance(each.Id))
            .Select(each => IsInstance(each.Id) || each.Id == _cloneId ? BuildClone(each, hasOrderAfterAll) : each)
            .ToList();

        // Fold each kind of constraint. The keys leave out the ids, which differ between equivalent constraints.
        var locations = FoldConstraints(
            input.Locations,
            getResources: each => [each.Resources[0]],
            toClone: each => each with { Resources = [ToCloneId(each.Resources[0])] },
            getKey: each => $"{each.Resources[0]} {each.Node} {each.Score} {each.Role} {each.Discovery} "
                + string.Concat(each.Rules.Select(rule => (RuleText.Write(rule), rule.Score, rule.ScoreAttribute))));
        var tickets = FoldConstraints(
            input.TicketConstraints,
            getResources: each => [each.Resource],
            toClone: each => each with { Id = "", Resource = ToCloneId(each.Resource) },
            getKey: each => $"{each}");
        var colocations = FoldConstraints(
            input.Colocations,
            getResources: each => [each.Dependent, each.Primary],
            toClone: each =>
                each with { Id = "", Dependent = ToCloneId(each.Dependent), Primary = ToCloneId(each.Primary) },
            getKey: each => $"{each}");
        var foldedOrders = FoldOrders(orders, ordersAfterAnyInstance);

        // Only now is it known whether the instances differ, because each FoldConstraints may have found a difference.
        if (_instancesDiffer) return input with { Colocations = [.. input.Colocations, .. BuildAntiColocations()] };
        return input with
        {
            Resources = [.. resources], Locations = locations, TicketConstraints = tickets, Colocations = colocations,
            Orders = foldedOrders,
        };
    }

    /// <summary>Folds the orders, and turns each order after any instance into a plain order after the clone.</summary>
    private List<OrderConstraint> FoldOrders(List<OrderConstraint> orders, List<OrderConstraint> ordersAfterAnyInstance)
    {
        // In Pacemaker a plain order after a clone waits for any one instance, so these orders need no sets.
        var ordersAfterClone = orders.Select(each =>
            ordersAfterAnyInstance.Contains(each)
                ? each with { First = _cloneId, Sets = [], RequireAll = true }
                : each);
        return FoldConstraints(
            ordersAfterClone,
            getResources: each => [.. each.Firsts, each.Then],
            toClone: each => each with
            {
                First = ToCloneId(each.First), Then = ToCloneId(each.Then),
                // In an order with two resource sets, keep the first set, and rewrite the dependent in the second.
                Sets = each.Sets is [var firstSet, var next]
                    ? [firstSet, next with { Resources = [ToCloneId(each.Then)] }]
                    : [],
            },
            getKey: each => $"{string.Join(' ', each.Firsts)} {each with { Id = "" }}");
    }

    private bool IsOrderAfterAnyInstance(OrderConstraint order) =>
        order.Sets is [var firstSet, _] && firstSet.Resources.Count == clone.Max && firstSet.Resources.All(IsInstance);

    private bool IsPartOfOrderAfterAllInstances(OrderConstraint order) =>
        order is { Kind: OrderKind.Mandatory, FirstAction: "start", Sets: [] } && IsInstance(order.First);

    /// <summary>Whether the id is that of an instance other than the first.</summary>
    private bool IsLaterInstance(string id) => _instances.Skip(1).Any(later => later.Id == id);

    /// <summary>Whether the id is that of an instance, or of a resource in one.</summary>
    private bool IsInstance(string id) => _instances.Any(instance => instance.Has(id));

    private string ToCloneId(string id) => IsInstance(id) ? _cloneId : id;

    /// <summary>
    /// Replaces constraints that are the same for every instance with one constraint on the clone. Records that the
    /// instances differ if a constraint covers only some of them.
    /// </summary>
    /// <param name="constraints">The constraints of one kind.</param>
    /// <param name="getResources">Returns the resources that a constraint names.</param>
    /// <param name="toClone">Rewrites a constraint to name the clone instead of an instance.</param>
    /// <param name="getKey">Returns a key that is equal for equivalent constraints.</param>
    private List<T> FoldConstraints<T>(
        IEnumerable<T> constraints, Func<T, string[]> getResources, Func<T, T> toClone, Func<T, string> getKey)
    {
        var folded = new List<T>();
        foreach (var equivalent in constraints.GroupBy(each => getKey(toClone(each))))
        {
            var namedInstances = equivalent.SelectMany(getResources).Where(IsInstance).ToList();
            if (namedInstances.Count == 0)
            {
                folded.AddRange(equivalent);
                continue;
            }

            var allInstances = _instances.Select(each => each.Id).Order();
            var namesEachInstanceOnce = namedInstances.Order().SequenceEqual(allInstances);
            if (!namesEachInstanceOnce) _instancesDiffer = true;
            folded.Add(toClone(equivalent.First()));
        }

        return folded;
    }

    /// <summary>Builds the definition of the clone.</summary>
    /// <param name="first">
    /// The first instance or, if the instances have roles, the clone that wraps them for the scheduler.
    /// </param>
    /// <param name="hasOrderAfterAll">Whether dependents wait for all instances, which clone-min expresses.</param>
    private ResourceDefinition BuildClone(ResourceDefinition first, bool hasOrderAfterAll)
    {
        (string Name, string Value)[] meta =
        [
            ("globally-unique", "true"), ("clone-max", $"{clone.Max}"), ("clone-node-max", $"{clone.NodeMax}"),
            ("clone-min", $"{(hasOrderAfterAll ? clone.Max : 0)}"), ("ordered", clone.IsOrdered ? "true" : "false"),
            ("priority", $"{clone.Pattern.Priority}"), ("promotable", clone.PromotedMax > 0 ? "true" : "false"),
            ("promoted-max", $"{clone.PromotedMax}"), ("promoted-node-max", $"{clone.PromotedNodeMax}"),
        ];
        return new ResourceDefinition(ResourceKind.Clone, _cloneId)
        {
            // Options with the value 0 or false are left out.
            Meta = [ExportedCluster.CreateBlock(meta.Where(each => each.Value is not ("0" or "false")))],
            Children = [WithoutNumber(first.Id == _cloneId ? first.Children[0] : first)],
        };
    }

    /// <summary>Removes the instance number, as in <c>web-0</c>, from the ids of a resource and its members.</summary>
    private static ResourceDefinition WithoutNumber(ResourceDefinition part) =>
        part with { Id = part.Id[..part.Id.LastIndexOf('-')], Children = [.. part.Children.Select(WithoutNumber)] };

    /// <summary>
    /// Returns the anti-colocations that keep separate instances on different nodes. Colocations can express a limit of
    /// one instance per node, but no other limit. So there are none for a clone with another limit, or with roles.
    /// </summary>
    private IEnumerable<ColocationConstraint> BuildAntiColocations() =>
        from later in clone is { NodeMax: 1, PromotedMax: 0 } ? _instances : []
        // Pair each instance with every earlier one.
        from earlier in _instances.TakeWhile(each => each.Index < later.Index)
        select new ColocationConstraint(
            Id: "",
            later.Id,
            Role.Unknown,
            earlier.Id,
            Role.Unknown,
            Score.MinusInfinity,
            NodeAttribute: null,
            Influence: null,
            Sets: []);
}
