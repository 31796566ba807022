using Ocf.Configuration;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// A hard constraint for the placement search: the dependent role may run on a node only if one of the primaries runs
/// there too. With <c>IsAntiColocation</c>, it may run there only if none does. "Primary" means the other side of the
/// constraint here, and not the promoted role.
/// </summary>
/// <param name="Attribute">
/// A node attribute. All nodes with the same value of it count as one node for this rule, such as the nodes of a rack.
/// Null if the primary only has to run somewhere.
/// </param>
internal sealed record PlacementRule(ResourceRole Dependent, ResourceRole[] Primaries, string? Attribute)
{
    /// <summary>The built-in attribute with the node's name. No two nodes share its value.</summary>
    public const string SameNode = "#uname";

    public bool IsAntiColocation { get; init; }

    /// <summary>How many instances of the primary must be active (<c>clone-min</c>).</summary>
    public int MinInstances { get; init; } = 1;

    /// <summary>Whether the rule only restricts the dependent's start, as for a non-symmetrical order.</summary>
    public bool IsOnlyForStart { get; init; }

    /// <summary>Whether the rule comes from an order, so that the dependent restarts if the primary moves.</summary>
    public bool IsOrder { get; init; }

    /// <summary>Whether the primary may be moved so that the dependent can run (the option <c>influence</c>).</summary>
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

            // A member runs on the node of the previous member, and starts after it.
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

        // The cases that return no rule, here and below, are left to the scheduler.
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
        // it is promoted. With a node attribute these two would be wrong, because the nodes that share one value of the
        // attribute may hold both a promoted and an unpromoted instance.
        var promoted = primary with { IsPromoted = true };
        if (IsUniqueClonePromotedRole(promoted) || colocation.NodeAttribute is not null) return [];
        return [rule, rule with { Primaries = [promoted], IsAntiColocation = true }];
    }

    /// <summary>Returns the role of the resource with this id, or of the given member if the id is a group's.</summary>
    private ResourceRole ResolveRole(string id, Index member, Role role) =>
        new(StopOrder.GetStep(_cluster, id, member, "start").Resource, role == Role.Promoted);

    /// <summary>Whether this is the promoted role of a globally unique clone, which any instance may hold.</summary>
    private bool IsUniqueClonePromotedRole(ResourceRole role) =>
        role.IsPromoted && _cluster.Resources[role.Resource].Instance is not null;
}
