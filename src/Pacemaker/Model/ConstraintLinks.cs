using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Breaks order and colocation constraints into links between two lists of resources. A constraint either names two
/// resources, or has a series of resource sets. The lists are not multiplied out into pairs, because two large sets
/// would give millions of pairs.
/// </summary>
/// <param name="resolve">Finds the resources that ids stand for.</param>
internal sealed class ConstraintLinks(Func<IEnumerable<string>, List<ModelResource>> resolve)
{
    /// <summary>
    /// Returns the links of an order. In a sequential set each resource waits for the one before it, and each set waits
    /// for the previous set.
    /// </summary>
    public IEnumerable<OrderLink> GetLinks(OrderConstraint order)
    {
        if (order.Sets.Count == 0)
            yield return new(order, resolve([order.First]), order.FirstAction, resolve([order.Then]), order.ThenAction);
        foreach (var set in order.Sets.Where(each => each.Sequential))
        foreach (var (first, then) in GetAdjacentPairs(set))
            yield return new(order, [first], ActionOf(set), [then], ActionOf(set));
        foreach (var (set, next) in order.Sets.Zip(order.Sets.Skip(1)))
        {
            // Without RequireAll, the next set waits for any one resource of this set. No particular resource is then
            // certain to be waited for, unless the set has only one.
            if (set.RequireAll || resolve(set.Resources).Count == 1)
                yield return new(
                    order, GetTrailingResources(set), ActionOf(set), GetLeadingResources(next), ActionOf(next));
        }
    }

    /// <summary>
    /// Returns the links of a colocation. In a sequential set each resource depends on the one before it, and each set
    /// depends on the next set.
    /// </summary>
    public IEnumerable<ColocationLink> GetLinks(ColocationConstraint colocation)
    {
        if (colocation.Sets.Count == 0)
            yield return new(
                colocation, colocation.Score, resolve([colocation.Dependent]), colocation.DependentRole,
                resolve([colocation.Primary]), colocation.PrimaryRole);
        foreach (var set in colocation.Sets.Where(each => each.Sequential))
        foreach (var (primary, dependent) in GetAdjacentPairs(set))
            yield return new(colocation, set.Score ?? colocation.Score, [dependent], set.Role, [primary], set.Role);
        foreach (var (set, next) in colocation.Sets.Zip(colocation.Sets.Skip(1)))
            yield return new(
                colocation, colocation.Score, GetLeadingResources(set), set.Role, GetTrailingResources(next),
                next.Role);
    }

    private static string ActionOf(ResourceSet set) => set.Action ?? "start";

    private IEnumerable<(ModelResource, ModelResource)> GetAdjacentPairs(ResourceSet set)
    {
        var members = resolve(set.Resources);
        return members.Zip(members.Skip(1));
    }

    /// <summary>Returns the first resource of a sequential set, or all resources of any other set.</summary>
    private ModelResource[] GetLeadingResources(ResourceSet set) =>
        [.. resolve(set.Resources).Take(set.Sequential ? 1 : int.MaxValue)];

    /// <summary>Returns the last resource of a sequential set, or all resources of any other set.</summary>
    private ModelResource[] GetTrailingResources(ResourceSet set) =>
        [.. resolve(set.Resources).TakeLast(set.Sequential ? 1 : int.MaxValue)];
}

/// <summary>
/// An order between two lists of resources: <paramref name="ThenAction"/> of each resource in <paramref name="Thens"/>
/// waits for <paramref name="FirstAction"/> of all resources in <paramref name="Firsts"/>.
/// </summary>
internal sealed record OrderLink(
    OrderConstraint Order, IReadOnlyList<ModelResource> Firsts, string FirstAction, IReadOnlyList<ModelResource> Thens,
    string ThenAction)
{
    /// <summary>The link that a symmetrical order implies: the opposite actions in the opposite sequence.</summary>
    public OrderLink Reverse() =>
        new(Order, Thens, OrderConstraint.Inverse(ThenAction), Firsts, OrderConstraint.Inverse(FirstAction));
}

/// <summary>
/// A colocation between two lists of resources: the placement of every dependent depends on every primary.
/// </summary>
internal sealed record ColocationLink(
    ColocationConstraint Colocation, int Score, IReadOnlyList<ModelResource> Dependents, Role DependentRole,
    IReadOnlyList<ModelResource> Primaries, Role PrimaryRole)
{
    /// <summary>
    /// Whether the colocation is mandatory and demands the same node, and not only the same value of a node attribute.
    /// The attribute <c>#uname</c> is the node's name.
    /// </summary>
    public bool DemandsSameNode => Score >= Resources.Score.Infinity && Colocation.NodeAttribute is null or "#uname";

    public IEnumerable<(ModelResource Dependent, ModelResource Primary)> Pairs =>
        from dependent in Dependents
        from primary in Primaries
        select (dependent, primary);
}
