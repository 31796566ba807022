using System.Runtime.CompilerServices;
using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>A resource in any role, or in the promoted one.</summary>
internal readonly record struct ResourceInRole(int Resource, bool IsPromoted = false)
{
    public ResourceTruth GetTruth(ITruth truth) => IsPromoted ? truth.Promotion(Resource) : truth.Resource(Resource);

    public string Describe(ClusterConfiguration cluster) =>
        (IsPromoted ? "the promoted " : "") + cluster.Resources[Resource].Id;
}

/// <summary>An ordering requirement: one resource starts only after another.</summary>
/// <param name="IsSymmetrical">True if the dependent resource must also stop before the other.</param>
/// <param name="IsLocal">True if it needs the instance on its own node.</param>
/// <param name="MinInstances">The number of instances that it needs (<c>clone-min</c>).</param>
internal readonly record struct OrderRequirement(
    ResourceInRole First, ResourceInRole Then, bool IsSymmetrical, bool IsLocal, int MinInstances = 1);

/// <summary>A colocation requirement: one resource must, or must not, be on the same node as another.</summary>
internal readonly record struct ColocationRequirement(
    ResourceInRole Dependent, ResourceInRole Primary, bool IsTogether);

/// <summary>
/// Translates the groups and the mandatory order and colocation constraints of a cluster file into requirements between
/// primitive resources. Checkers use this so that they share no code with the planner.
/// </summary>
/// <remarks>
/// These are not translated: an order that is met by any one of several resources (<c>Sets</c>), an order between a
/// stop and a start, a colocation by attribute or with the unpromoted role, and the promoted role of a globally unique
/// clone.
/// </remarks>
internal sealed class PlacementRequirements
{
    private static readonly ConditionalWeakTable<ClusterConfiguration, PlacementRequirements> Cache = [];

    private readonly ClusterConfiguration _cluster;

    // The pairs that must share a node, each side as a key from GetGroupRoleKey.
    private readonly HashSet<(int Dependent, int Primary)> _colocatedPairs;

    private PlacementRequirements(ClusterConfiguration cluster)
    {
        _cluster = cluster;
        var colocations = cluster.Colocations.SelectMany(TranslateColocation).ToList();
        var byDependent = colocations.Select(tie => (tie.Dependent.Resource, tie));
        var byPrimary = colocations.Select(tie => (tie.Primary.Resource, tie));
        ColocationsByResource = byDependent.Concat(byPrimary).ToLookup(each => each.Resource, each => each.tie);
        _colocatedPairs =
        [
            .. from tie in colocations
               where tie.IsTogether
               select (GetGroupRoleKey(tie.Dependent), GetGroupRoleKey(tie.Primary)),
        ];
        var prerequisites = cluster.Groups.SelectMany(GetGroupPrerequisites)
            .Concat(cluster.Orders.Select(PlacementInfluences.ToStartOrder).SelectMany(TranslateOrder)).ToList();
        PrerequisitesByResource = prerequisites.ToLookup(prerequisite => prerequisite.Then.Resource);
        DependentsByResource = prerequisites.Where(prerequisite => prerequisite.IsSymmetrical)
            .ToLookup(prerequisite => prerequisite.First.Resource);
    }

    /// <summary>The prerequisites of each resource. Like the other lookups, this is keyed by resource index.</summary>
    public ILookup<int, OrderRequirement> PrerequisitesByResource { get; }

    /// <summary>
    /// The symmetrical prerequisites in which each resource comes first, so that its dependents must stop before it.
    /// </summary>
    public ILookup<int, OrderRequirement> DependentsByResource { get; }

    /// <summary>The colocations in which each resource takes part, on either side.</summary>
    public ILookup<int, ColocationRequirement> ColocationsByResource { get; }

    public static PlacementRequirements ForCluster(ClusterConfiguration cluster) =>
        Cache.GetValue(cluster, static each => new(each));

    /// <summary>
    /// Makes each member of a group depend on the one before it: for starting and, if the group is promotable, for
    /// promotion too.
    /// </summary>
    private static IEnumerable<OrderRequirement> GetGroupPrerequisites(ResourceGroup group)
    {
        bool[] promotionStates = group.IsPromotable ? [false, true] : [false];
        foreach (var member in group.Members.Skip(1))
        foreach (var isPromoted in promotionStates)
        {
            // The members of a group have consecutive resource indexes.
            var previous = new ResourceInRole(member.Index - 1, isPromoted);
            var current = new ResourceInRole(member.Index, isPromoted);
            yield return new OrderRequirement(previous, current, IsSymmetrical: true, IsLocal: true);
        }
    }

    private IEnumerable<OrderRequirement> TranslateOrder(OrderConstraint order)
    {
        if (order is not { Kind: OrderKind.Mandatory, Sets: [], FirstAction: "start" or "promote",
            ThenAction: "start" or "promote" })
            yield break;

        // An order between two groups joins the last member of the earlier to the first member of the later.
        var first = ResolveMembers(order.First)[^1];
        var then = ResolveMembers(order.Then)[0];
        var earlier = new ResourceInRole(first.Index, order.FirstAction == "promote");
        var later = new ResourceInRole(then.Index, order.ThenAction == "promote");
        if (IsUniqueClonePromotion(earlier) || IsUniqueClonePromotion(later)) yield break;

        // The earlier resource must run on the same node as the later one in two cases. In the first, the later
        // resource is colocated with the earlier one, either in any role or in the role that the order names.
        var laterInAnyRole = new ResourceInRole(then.Index);
        var isColocated = _colocatedPairs.Contains((GetGroupRoleKey(laterInAnyRole), GetGroupRoleKey(earlier)))
            || _colocatedPairs.Contains((GetGroupRoleKey(later), GetGroupRoleKey(earlier)));

        // In the second, both are interleaved clones, and neither clone-min nor require-all: false relaxes the order.
        var isInterleaved =
            first.CloneOptions is { Min: 0 } && then.CloneOptions is { IsInterleaved: true } && order.RequireAll;
        var isLocal = isColocated || isInterleaved;

        // The order needs clone-min instances, but at least one, and no more than can be active.
        var minInstances = Math.Clamp(first.CloneOptions?.Min ?? 1, 1, Math.Max(1, first.MaxActive));
        yield return new OrderRequirement(earlier, later, order.Symmetrical, isLocal, minInstances);
    }

    private IEnumerable<ColocationRequirement> TranslateColocation(ColocationConstraint colocation)
    {
        var isMandatory = Math.Abs(colocation.Score) >= Score.Infinity;
        var usesUnpromotedRole =
            colocation.DependentRole == Role.Unpromoted || colocation.PrimaryRole == Role.Unpromoted;
        if (!isMandatory || colocation.NodeAttribute is not null || usesUnpromotedRole) yield break;
        var dependent =
            new ResourceInRole(
                ResolveMembers(colocation.Dependent)[0].Index, colocation.DependentRole == Role.Promoted);
        var primary =
            new ResourceInRole(ResolveMembers(colocation.Primary)[0].Index, colocation.PrimaryRole == Role.Promoted);
        if (!IsUniqueClonePromotion(dependent) && !IsUniqueClonePromotion(primary))
            yield return new ColocationRequirement(dependent, primary, colocation.Score > 0);
    }

    /// <summary>
    /// Returns whether this is the promoted role of a globally unique clone, which any of its instances may hold.
    /// </summary>
    private bool IsUniqueClonePromotion(ResourceInRole role) =>
        role.IsPromoted && _cluster.Resources[role.Resource].Instance is not null;

    /// <summary>
    /// Returns a key that is equal for all members of a group in the same role: twice the group's index, plus one for
    /// the promoted role.
    /// </summary>
    private int GetGroupRoleKey(ResourceInRole role) =>
        2 * _cluster.FindGroupWith(_cluster.Resources[role.Resource].Id) + (role.IsPromoted ? 1 : 0);

    /// <summary>Returns the members of the group with that id, or else the single resource with that id.</summary>
    private IReadOnlyList<Resource> ResolveMembers(string id)
    {
        var group = _cluster.FindGroup(id);
        if (group >= 0) return _cluster.Groups[group].Members;
        return [_cluster.Resources[_cluster.FindResource(id)]];
    }
}
