using Ocf.Configuration;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// One requirement of a mandatory order: the user (the dependent role) starts or is promoted only while one of the
/// providers is active.
/// </summary>
/// <remarks>
/// A <see cref="ResourceRole"/> is a resource either in any role or in the promoted role. For the order "promote db,
/// then start app", the user is app and the provider is the promoted db.
/// </remarks>
/// <param name="IsSymmetrical">The user must also be stopped or demoted before the providers are.</param>
internal sealed record OrderRequirement(ResourceRole User, ResourceRole[] Providers, bool IsSymmetrical)
{
    /// <summary>
    /// Whether the user needs the provider to be active on the user's own node, because of <c>interleave</c> or a
    /// colocation.
    /// </summary>
    public bool IsLocal { get; init; }

    /// <summary>How many instances of the provider must be active (<c>clone-min</c>).</summary>
    public int MinInstances { get; init; } = 1;

    /// <summary>Whether there is exactly one provider, and it is not a clone.</summary>
    public bool HasSoleProvider { get; init; }

    /// <summary>Whether the user is a clone that restarts whenever an instance of the provider begins.</summary>
    public bool RestartsWithAnyInstance { get; init; }
}

/// <summary>
/// Translates the mandatory orders of a configuration into <see cref="OrderRequirement"/> objects between the roles of
/// single resources (paper 4.4.5). Two kinds of order yield no requirement, because they apply only if both actions
/// happen: an order between a stop and a start, and a non-symmetrical order of two stops.
/// </summary>
/// <remarks>
/// This folder holds the mandatory constraints of a configuration in forms that can be checked directly.
/// <c>MandatoryOrders</c> has the orders between roles, and <c>PlacementRules</c> has the rules that a
/// <c>PlacementSearch</c> must keep.
/// </remarks>
internal sealed class MandatoryOrders
{
    private readonly ClusterConfiguration _cluster;

    // The mandatory colocations that put a dependent group on the very node of another group, by the two group indexes.
    // Those that use a node attribute or the unpromoted role are left out.
    private readonly ILookup<(int Group, int PrimaryGroup), ColocationConstraint> _colocations;

    // All requirements, by the index of the user's role.
    private readonly ILookup<int, OrderRequirement> _byUser;

    // The symmetrical requirements, by the index of each provider's role.
    private readonly ILookup<int, OrderRequirement> _byProvider;

    public MandatoryOrders(ClusterConfiguration cluster)
    {
        _cluster = cluster;
        _colocations = cluster.Colocations
            .Where(each => each is { Score: >= Score.Infinity, NodeAttribute: null })
            .Where(each => each is { DependentRole: not Role.Unpromoted, PrimaryRole: not Role.Unpromoted })
            .ToLookup(each => (cluster.FindGroupWith(each.Dependent), cluster.FindGroupWith(each.Primary)));
        All =
        [
            .. cluster.Groups.Where(group => group.IsPromotable).SelectMany(CreateGroupPromotionOrders),
            .. cluster.Orders.Where(order => order.Kind == OrderKind.Mandatory).SelectMany(GetRequirements),
        ];
        _byUser = All.ToLookup(requirement => requirement.User.Index);
        var providerEntries =
            from requirement in All
            where requirement.IsSymmetrical
            from provider in requirement.Providers
            select (ProviderIndex: provider.Index, Requirement: requirement);
        _byProvider = providerEntries.ToLookup(each => each.ProviderIndex, each => each.Requirement);
    }

    public OrderRequirement[] All { get; }

    public IEnumerable<OrderRequirement> GetRequirements(ResourceRole user) => _byUser[user.Index];

    /// <summary>Returns the symmetrical requirements in which the given role is a provider.</summary>
    public IEnumerable<OrderRequirement> GetRequirementsOnProvider(ResourceRole provider) =>
        _byProvider[provider.Index];

    /// <summary>Returns the implicit orders of a group: each member is promoted after the previous one.</summary>
    private static IEnumerable<OrderRequirement> CreateGroupPromotionOrders(ResourceGroup group) =>
        group.Members.Skip(1).Select(
            member => new OrderRequirement(
                new(member.Index, IsPromoted: true),
                [new(member.Index - 1, IsPromoted: true)],
                IsSymmetrical: true) { IsLocal = true });

    /// <summary>
    /// Returns the requirements of an order. A symmetrical order of two stops also orders the two starts, in reverse.
    /// </summary>
    private IEnumerable<OrderRequirement> GetRequirements(OrderConstraint order)
    {
        var isFirstStopOrDemote = StopOrder.IsStopOrDemote(order.FirstAction);
        // An order between a start and a stop applies only if both happen, so it requires nothing.
        if (isFirstStopOrDemote != StopOrder.IsStopOrDemote(order.ThenAction)) return [];
        if (!isFirstStopOrDemote)
        {
            // The order starts First before Then, so the first member of Then needs the last member of First.
            var providers = order.Firsts.Select(id => ResolveRole(id, member: ^1, order.FirstAction));
            return [CreateRequirement(order, ResolveRole(order.Then, member: 0, order.ThenAction), [.. providers])];
        }

        // "Stop A, then stop B" implies "start B, then start A", but only if the order is symmetrical and has no
        // resource sets. So First (A) is the user, and Then (B) is the provider.
        if (order is not { Symmetrical: true, Sets: [] }) return [];
        var user = ResolveRole(order.First, member: 0, order.FirstAction);
        return [CreateRequirement(order, user, [ResolveRole(order.Then, member: ^1, order.ThenAction)])];
    }

    /// <summary>
    /// Creates a requirement. Options such as <c>IsLocal</c> and <c>MinInstances</c> are derived only if there is a
    /// single provider; with several, they keep their defaults.
    /// </summary>
    private OrderRequirement CreateRequirement(OrderConstraint order, ResourceRole user, ResourceRole[] providers)
    {
        var requirement =
            new OrderRequirement(user, [.. providers.SelectMany(GetEquivalentRoles).Distinct()], order.Symmetrical);
        if (requirement.Providers is not [var provider]) return requirement;
        var userGroup = GetGroup(user);
        var providerGroup = GetGroup(provider);
        var providerClone = providerGroup.CloneOptions;
        // An interleaved clone waits only for the provider's instance on its own node. That does not apply if the
        // provider has a clone-min, or if any one instance is enough for the order (RequireAll is false).
        var isInterleaved =
            providerClone is { Min: 0 } && userGroup.CloneOptions is { IsInterleaved: true } && order.RequireAll;
        // A colocation counts only if it covers these roles. One that binds only the user's promoted role does not
        // cover an unpromoted user, and a promoted provider needs a colocation with its promoted role.
        var isColocated = _colocations[(userGroup.Index, providerGroup.Index)].Any(each =>
            (user.IsPromoted || each.DependentRole != Role.Promoted)
            && (!provider.IsPromoted || each.PrimaryRole == Role.Promoted));
        return requirement with
        {
            IsLocal = isInterleaved || isColocated,
            // clone-min, but at least one and at most clone-max.
            MinInstances = providerClone is null ? 1 : Math.Clamp(providerClone.Min, 1, Math.Max(1, providerClone.Max)),
            HasSoleProvider = providerClone is null,
            RestartsWithAnyInstance =
                providerClone is not null && userGroup.CloneOptions is not null && order.RequireAll,
        };
    }

    /// <summary>Returns the role that an action on a resource affects, or on the given member of a group.</summary>
    private ResourceRole ResolveRole(string id, Index member, string action)
    {
        var (resource, isPromoted) = StopOrder.GetStep(_cluster, id, member, action);
        return new ResourceRole(resource, isPromoted);
    }

    /// <summary>
    /// Returns the roles that can stand in for this one. For the promoted role of a globally unique clone, any instance
    /// can.
    /// </summary>
    private IEnumerable<ResourceRole> GetEquivalentRoles(ResourceRole role) =>
        role.IsPromoted && GetGroup(role) is { Instance: not null } group
            ? group.SiblingsIn(_cluster.Groups)
                .Select(each => new ResourceRole(each.Members[^1].Index, IsPromoted: true))
            : [role];

    private ResourceGroup GetGroup(ResourceRole role) =>
        _cluster.Groups[_cluster.FindGroupWith(_cluster.Resources[role.Resource].Id)];
}
