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
        var antiColocations = model.Colocations.Where(link => link.Score <= Score.MinusInfinity).ToList();
        if (antiColocations.Count == 0) return [];

        // The ids of the mandatory colocations, by the two resources and their roles.
        var colocationIdsByPair = (
            from link in model.Colocations
            where link.DemandsSameNode
            from pair in link.Pairs
            select (link, pair)).ToLookup(each => CreatePairKey(each.link, each.pair), each => each.link.Colocation.Id);

        // Look each anti-colocated pair up in both orders, because a colocation may name either resource first.
        return from antiColocation in antiColocations
               from pair in antiColocation.Pairs
               let key = CreatePairKey(antiColocation, pair)
               let directColocationId =
                   colocationIdsByPair[key].Concat(colocationIdsByPair[(key.Other, key.One)]).FirstOrDefault()
               let cause = DescribeWhyTogether(model, antiColocation, pair, directColocationId)
               where cause is not null
               select Mistake.Error(
                   new(pair.Dependent) { Constraint = antiColocation.Colocation, Partner = pair.Primary },
                   $"'{pair.Dependent.Id}' and '{pair.Primary.Id}' must not share a node, but {cause} keeps them "
                   + "together: one of them never runs",
                   "delete one of the two");
    }

    /// <summary>Describes what forces two resources onto one node. Returns null if nothing does.</summary>
    /// <param name="directColocationId">
    /// The id of a mandatory colocation of the same resources in the same roles.
    /// </param>
    private static string? DescribeWhyTogether(
        ClusterModel model, ColocationLink antiColocation, (ModelResource One, ModelResource Other) pair,
        string? directColocationId)
    {
        if (pair.One == pair.Other) return null;

        // Resources have the same shared-node key if groups and mandatory colocations keep them on one node.
        var sharedNodeKey = model.SharedNodes.KeyOf(pair.One, antiColocation.DependentRole);
        var mustShareNode =
            sharedNodeKey is not null
                && sharedNodeKey == model.SharedNodes.KeyOf(pair.Other, antiColocation.PrimaryRole);
        if (pair.One.Parent is { Kind: ResourceKind.Group } group && group == pair.Other.Parent)
        {
            var isClonedInSameRole = group.HasInstances && antiColocation.DependentRole == antiColocation.PrimaryRole;
            if (mustShareNode || isClonedInSameRole) return $"the group '{group.Id}'";
        }

        if (directColocationId is not null) return $"the colocation '{directColocationId}'";
        return mustShareNode ? "a chain of colocations" : null;
    }

    private static ((ModelResource, Role) One, (ModelResource, Role) Other) CreatePairKey(
        ColocationLink link, (ModelResource Dependent, ModelResource Primary) pair) =>
        ((pair.Dependent, DefaultToStarted(link.DependentRole)), (pair.Primary, DefaultToStarted(link.PrimaryRole)));

    private static Role DefaultToStarted(Role role) => role == Role.Unknown ? Role.Started : role;
}
