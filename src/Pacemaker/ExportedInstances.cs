using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Exports a <see cref="UniqueClone"/> by folding its instances into one Pacemaker clone. All instances of such a clone
/// have the same parameters and constraints, so instances that differ in these, and replicas with an address, remain
/// separate resources.
/// </summary>
/// <param name="isBundle">
/// Whether a <see cref="BundleExport"/> will replace the clone, and number its addresses and folders.
/// </param>
internal sealed class ExportedInstances(ClusterConfiguration cluster, UniqueClone clone, bool isBundle)
{
    private readonly string _name = clone.Id + "-clone";
    private readonly IReadOnlyList<ResourceGroup> _instances = cluster.InstancesOf(clone.Id);

    /// <summary>Whether the instances were found to differ, so that they cannot become one clone.</summary>
    private bool _differ = !isBundle && (clone.Network.Count > 0 || clone.Pattern.Members.Any(
        member => member.Parameters.Any(each => each.Value.Contains("${instance}", StringComparison.Ordinal))));

    /// <summary>
    /// Returns the input with the instances replaced by one clone or, if they differ, with anti-colocations added.
    /// </summary>
    public SchedulerInput Into(SchedulerInput input)
    {
        // Skip the instances' orders that have no id. They are generated from 'ordered', or from an order after any
        // instance.
        var orders = input.Orders.Where(each => each.Id != "" || !IsPart(each.Then)).ToList();
        var afterAny = orders.FindAll(each => each.Sets is [var any, _] && any.Resources.Count == clone.Max
            && any.Resources.All(IsPart));
        var needsAll = orders.Exists(each =>
            each is { Kind: OrderKind.Mandatory, FirstAction: "start", Sets: [] } && IsPart(each.First));
        // A clone has one clone-min, so its dependents cannot wait for all instances and for any instance at once.
        _differ |= needsAll && afterAny.Count > 0;

        // The first instance becomes the clone, and the others are dropped.
        var resources = input.Resources.Where(each => _instances.Skip(1).All(later => later.Id != each.Id))
            .Select(each => IsPart(each.Id) || each.Id == _name ? Clone(each, needsAll) : each).ToList();
        var locations = Fold(
            input.Locations,
            named: each => [each.Resources[0]],
            ofWhole: each => each with { Resources = [Whole(each.Resources[0])] },
            text: each => $"{each.Resources[0]} {each.Node} {each.Score} {each.Role} {each.Discovery} "
                + string.Concat(each.Rules.Select(one => (RuleText.Write(one), one.Score, one.ScoreAttribute))));
        var tickets = Fold(
            input.TicketConstraints,
            named: each => [each.Resource],
            ofWhole: each => each with { Id = "", Resource = Whole(each.Resource) },
            text: each => $"{each}");
        var colocations = Fold(
            input.Colocations,
            named: each => [each.Dependent, each.Primary],
            ofWhole: each => each with { Id = "", Dependent = Whole(each.Dependent), Primary = Whole(each.Primary) },
            text: each => $"{each}");
        var ordersAfterClone = orders.Select(each =>
            afterAny.Contains(each) ? each with { First = _name, Sets = [], RequireAll = true } : each);
        var foldedOrders = Fold(
            ordersAfterClone,
            named: each => [.. each.Firsts, each.Then],
            ofWhole: each => each with
            {
                First = Whole(each.First), Then = Whole(each.Then),
                Sets = each.Sets is [var any, var next] ? [any, next with { Resources = [Whole(each.Then)] }] : [],
            },
            text: each => $"{string.Join(' ', each.Firsts)} {each with { Id = "" }}");

        if (_differ) return input with { Colocations = [.. input.Colocations, .. AntiColocations()] };
        return input with
        {
            Resources = [.. resources], Locations = locations, TicketConstraints = tickets, Colocations = colocations,
            Orders = foldedOrders,
        };
    }

    private bool IsPart(string id) => _instances.Any(instance => instance.Has(id));

    private string Whole(string id) => IsPart(id) ? _name : id;

    /// <summary>
    /// Replaces constraints that are the same for every instance with one constraint on the clone. Records that the
    /// instances differ if a constraint covers only some of them.
    /// </summary>
    /// <param name="all">The constraints of one kind.</param>
    /// <param name="named">Returns the resources that a constraint names.</param>
    /// <param name="ofWhole">Rewrites a constraint to name the clone instead of an instance.</param>
    /// <param name="text">Returns a key that is equal for equivalent constraints.</param>
    private List<T> Fold<T>(IEnumerable<T> all, Func<T, string[]> named, Func<T, T> ofWhole, Func<T, string> text)
    {
        var folded = new List<T>();
        foreach (var same in all.GroupBy(each => text(ofWhole(each))))
        {
            var parts = same.SelectMany(named).Where(IsPart).ToList();
            _differ |= parts.Count > 0 && !parts.Order().SequenceEqual(_instances.Select(each => each.Id).Order());
            folded.AddRange(parts.Count == 0 ? same : [ofWhole(same.First())]);
        }

        return folded;
    }

    /// <summary>Builds the definition of the clone.</summary>
    /// <param name="first">
    /// The first instance or, if the instances have roles, the clone that wraps them for the scheduler.
    /// </param>
    private ResourceDefinition Clone(ResourceDefinition first, bool needsAll)
    {
        (string Name, string Value)[] meta =
        [
            ("globally-unique", "true"), ("clone-max", $"{clone.Max}"), ("clone-node-max", $"{clone.NodeMax}"),
            ("clone-min", $"{(needsAll ? clone.Max : 0)}"), ("ordered", clone.IsOrdered ? "true" : "false"),
            ("priority", $"{clone.Pattern.Priority}"), ("promotable", clone.PromotedMax > 0 ? "true" : "false"),
            ("promoted-max", $"{clone.PromotedMax}"), ("promoted-node-max", $"{clone.PromotedNodeMax}"),
        ];
        return new ResourceDefinition(ResourceKind.Clone, _name)
        {
            Meta = [ExportedCluster.Block(meta.Where(each => each.Value is not ("0" or "false")))],
            Children = [WithoutNumber(first.Id == _name ? first.Children[0] : first)],
        };
    }

    /// <summary>Removes the instance number, as in <c>web-0</c>, from the ids of a resource and its members.</summary>
    private static ResourceDefinition WithoutNumber(ResourceDefinition part) =>
        part with { Id = part.Id[..part.Id.LastIndexOf('-')], Children = [.. part.Children.Select(WithoutNumber)] };

    /// <summary>
    /// Returns the anti-colocations that keep separate instances on different nodes. Colocations can express a limit of
    /// one instance per node, but no other limit.
    /// </summary>
    private IEnumerable<ColocationConstraint> AntiColocations() =>
        from later in clone is { NodeMax: 1, PromotedMax: 0 } ? _instances : []
        from first in _instances.TakeWhile(each => each.Index < later.Index)
        select new ColocationConstraint(
            Id: "",
            later.Id,
            Role.Unknown,
            first.Id,
            Role.Unknown,
            Score.MinusInfinity,
            NodeAttribute: null,
            Influence: null,
            Sets: []);
}
