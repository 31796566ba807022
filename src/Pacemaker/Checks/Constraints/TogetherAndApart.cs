using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Finds two resources that are required both to share a node and to stay apart, so that one of them never runs.
/// </summary>
internal static class TogetherAndApart
{
    public static Check Check { get; } = new("together-and-apart", Find);

    private static IEnumerable<Mistake> Find(ClusterModel model)
    {
        var separations = model.Colocations.Where(link => link.Score <= Score.MinusInfinity).ToList();
        if (separations.Count == 0) return [];

        // The ids of the mandatory colocations, by the two resources and their roles.
        var colocationIdsByPair = (
            from link in model.Colocations
            where link.DemandsSameNode
            from pair in link.Pairs
            select (link, pair)).ToLookup(each => KeyOf(each.link, each.pair), each => each.link.Colocation.Id);

        // Look each anti-colocated pair up in both orders, because a colocation may name either resource first.
        return from separation in separations
               from pair in separation.Pairs
               let key = KeyOf(separation, pair)
               let directColocationId =
                   colocationIdsByPair[key].Concat(colocationIdsByPair[(key.Other, key.One)]).FirstOrDefault()
               let cause = DescribeWhyTogether(model, separation, pair, directColocationId)
               where cause is not null
               select Mistake.Error(
                   new(pair.Dependent) { Constraint = separation.Colocation, Partner = pair.Primary },
                   $"'{pair.Dependent.Id}' and '{pair.Primary.Id}' must not share a node, but {cause} keeps them "
                   + "together: one of them never runs",
                   "delete one of the two");
    }

    /// <summary>Describes what forces two resources onto one node. Returns null if nothing does.</summary>
    /// <param name="directColocationId">
    /// The id of a mandatory colocation of the same resources in the same roles.
    /// </param>
    private static string? DescribeWhyTogether(
        ClusterModel model, ColocationLink separation, (ModelResource One, ModelResource Other) pair,
        string? directColocationId)
    {
        if (pair.One == pair.Other) return null;

        // Resources have the same shared-node key if groups and mandatory colocations keep them on one node.
        var sharedNodeKey = model.SharedNodes.KeyOf(pair.One, separation.DependentRole);
        var mustShareNode =
            sharedNodeKey is not null && sharedNodeKey == model.SharedNodes.KeyOf(pair.Other, separation.PrimaryRole);
        if (pair.One.Parent is { Kind: ResourceKind.Group } group && group == pair.Other.Parent)
        {
            var isClonedInSameRole = group.HasInstances && separation.DependentRole == separation.PrimaryRole;
            if (mustShareNode || isClonedInSameRole) return $"the group '{group.Id}'";
        }

        if (directColocationId is not null) return $"the colocation '{directColocationId}'";
        return mustShareNode ? "a chain of colocations" : null;
    }

    private static ((ModelResource, Role) One, (ModelResource, Role) Other) KeyOf(
        ColocationLink link, (ModelResource Dependent, ModelResource Primary) pair) =>
        ((pair.Dependent, Normalize(link.DependentRole)), (pair.Primary, Normalize(link.PrimaryRole)));

    private static Role Normalize(Role role) => role == Role.Unknown ? Role.Started : role;
}
