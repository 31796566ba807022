using Ocf.Configuration;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// A hard constraint for the placement search. The dependent role may run on a node only if one of the primaries runs
/// in the same place (see <paramref name="Attribute"/>). With <c>IsAntiColocation</c> it may run there only if none
/// does. "Primary" means the other side of the constraint here, and not the promoted role.
/// </summary>
/// <param name="Attribute">
/// Nodes with the same value of this attribute count as one place. Null if the primary may run on any node.
/// </param>
internal sealed record PlacementRule(ResourceRole Dependent, ResourceRole[] Primaries, string? Attribute)
{
    /// <summary>The built-in attribute with the node's name, which makes each node a place of its own.</summary>
    public const string SameNode = "#uname";

    public bool IsAntiColocation { get; init; }

    public int MinInstances { get; init; } = 1;

    /// <summary>Whether the rule applies only to the start of the dependent, as that of a one-way order does.</summary>
    public bool IsOnlyForStart { get; init; }

    /// <summary>Whether the rule comes from an order, so that the dependent restarts if the primary moves.</summary>
    public bool IsOrder { get; init; }

    /// <summary>The primary may be moved for the sake of the dependent, as by <c>influence</c>.</summary>
    public bool Influences { get; init; }
}

/// <summary>
/// The groups, mandatory colocations and mandatory orders of a configuration, as rules for a
/// <see cref="PlacementSearch"/>. The scheduler checks each result of the search. Three kinds of colocation get no
/// rule, and are left to the scheduler: one whose dependent is an unpromoted role, one that avoids an unpromoted role,
/// and one with a role of a globally unique clone.
/// </summary>
internal sealed class PlacementRules
{
    private readonly ClusterConfiguration _cluster;
    private readonly ILookup<int, PlacementRule> _byDependent;
    private readonly ILookup<int, PlacementRule> _byPrimary;

    public PlacementRules(ClusterConfiguration cluster, MandatoryOrders orders)
    {
        _cluster = cluster;
        PlacementRule[] rules =
        [
            .. cluster.Groups.SelectMany(CreateGroupRules), .. cluster.Colocations.SelectMany(CreateColocationRules),
            .. orders.All.Select(CreateOrderRule),
        ];
        _byDependent = rules.ToLookup(rule => rule.Dependent.Index);
        _byPrimary = rules.SelectMany(rule => rule.Primaries, (rule, primary) => (primary.Index, Rule: rule))
            .ToLookup(each => each.Index, each => each.Rule);
    }

    public IEnumerable<PlacementRule> GetRulesForDependent(ResourceRole role) => _byDependent[role.Index];

    public IEnumerable<PlacementRule> GetRulesForPrimary(ResourceRole role) => _byPrimary[role.Index];

    private static IEnumerable<PlacementRule> CreateGroupRules(ResourceGroup group)
    {
        foreach (var (position, member) in group.Members.Index())
        {
            var started = new ResourceRole(member.Index);
            var promoted = started with { IsPromoted = true };
            // A member can be promoted only where it runs.
            if (group.IsPromotable) yield return new PlacementRule(promoted, [started], PlacementRule.SameNode);
            if (position == 0) continue;
            var previous = new ResourceRole(member.Index - 1);
            yield return new PlacementRule(started, [previous], PlacementRule.SameNode)
            {
                IsOrder = true, Influences = member.IsCritical,
            };
            if (!group.IsPromotable) continue;

            // The members of a group are promoted together.
            var previousPromoted = previous with { IsPromoted = true };
            yield return new PlacementRule(promoted, [previousPromoted], PlacementRule.SameNode) { Influences = true };
            yield return new PlacementRule(previousPromoted, [promoted], PlacementRule.SameNode) { Influences = true };
        }
    }

    private static PlacementRule CreateOrderRule(OrderRequirement requirement) =>
        new(requirement.User, requirement.Providers, requirement.IsLocal ? PlacementRule.SameNode : null)
        {
            MinInstances = requirement.MinInstances, IsOnlyForStart = !requirement.IsSymmetrical, IsOrder = true,
        };

    /// <summary>
    /// Returns the rules of a mandatory colocation. A resource colocated with a group needs its last member; one that
    /// must avoid a group avoids its first.
    /// </summary>
    private IEnumerable<PlacementRule> CreateColocationRules(ColocationConstraint colocation)
    {
        if (Math.Abs(colocation.Score) < Score.Infinity) return [];
        var isAntiColocation = colocation.Score < 0;
        var needsUnpromoted = colocation.PrimaryRole == Role.Unpromoted;
        if (colocation.DependentRole == Role.Unpromoted || (needsUnpromoted && isAntiColocation)) return [];
        var dependent = ResolveRole(colocation.Dependent, member: 0, colocation.DependentRole);
        var primary = ResolveRole(colocation.Primary, isAntiColocation ? 0 : ^1, colocation.PrimaryRole);
        if (IsUniqueClonePromotedRole(dependent) || IsUniqueClonePromotedRole(primary)) return [];
        var rule = new PlacementRule(dependent, [primary], colocation.NodeAttribute ?? PlacementRule.SameNode)
        {
            IsAntiColocation = isAntiColocation,
            Influences = !isAntiColocation && InstanceLimits.GetInfluence(colocation, _cluster) != false,
        };
        if (!needsUnpromoted) return [rule];

        // The dependent needs an unpromoted instance. That takes two rules: run where the primary runs, and avoid where
        // it is promoted. This fails with a node attribute, because one value may cover nodes with both roles.
        var promoted = primary with { IsPromoted = true };
        if (IsUniqueClonePromotedRole(promoted) || colocation.NodeAttribute is not null) return [];
        return [rule, rule with { Primaries = [promoted], IsAntiColocation = true }];
    }

    private ResourceRole ResolveRole(string id, Index member, Role role) =>
        new(StopOrder.GetStep(_cluster, id, member, "start").Resource, role == Role.Promoted);

    /// <summary>Whether this is the promoted role of a globally unique clone, which any instance may hold.</summary>
    private bool IsUniqueClonePromotedRole(ResourceRole role) =>
        role.IsPromoted && _cluster.Resources[role.Resource].Instance is not null;
}
