using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>Finds constraints on the promoted role of a resource that is not promotable. They have no effect.</summary>
internal static class RoleWithoutPromotion
{
    public static Check Check { get; } = new("role-without-promotion", Find);

    /// <summary>
    /// Reports a constraint only if none of its resources is promotable, because a tag, set or pattern may mix both
    /// kinds.
    /// </summary>
    private static IEnumerable<Mistake> Find(ClusterModel model) =>
        from use in FindRoleUses(model)
        where use.Resources.Count > 0 && !use.Resources.Any(each => each.IsPromotable)
        // A constraint may refer to the same resource's role twice. Report it only once.
        group use by (use.Constraint, use.Resources[0]) into duplicates
        let first = duplicates.First()
        select Mistake.Error(
            new(first.Resources[0]) { Constraint = first.Constraint, Attribute = first.Attribute },
            $"'{first.Resources[0].Id}' is not promotable, so the constraint has no effect",
            $"give its clone promotable=\"true\", or {first.Alternative}");

    private static IEnumerable<RoleUse> FindRoleUses(ClusterModel model)
    {
        foreach (var locations in model.Locations.Where(each => each.Location.Role == Role.Promoted)
                     .GroupBy(each => each.Location.Id))
            yield return CreateRoleUse(
                locations.First().Location, "role", [.. locations.Select(each => each.Resource)]);
        foreach (var link in model.Colocations)
        {
            if (link.DependentRole == Role.Promoted)
                yield return CreateRoleUse(link.Colocation, "rsc-role", link.Dependents);
            if (link.PrimaryRole == Role.Promoted)
                yield return CreateRoleUse(link.Colocation, "with-rsc-role", link.Primaries);
        }

        foreach (var link in model.Orders)
        {
            if (link.FirstAction is "promote" or "demote")
                yield return CreateActionUse(link.Order, "first-action", link.FirstAction, link.Firsts);
            if (link.ThenAction is "promote" or "demote")
                yield return CreateActionUse(link.Order, "then-action", link.ThenAction, link.Thens);
        }
    }

    private static RoleUse CreateRoleUse(object constraint, string attribute, IReadOnlyList<ModelResource> resources) =>
        new(constraint, attribute, resources, $"leave {attribute} out");

    /// <summary>
    /// Suggests another action as the remedy. Omitting <c>then-action</c> would not help, because it defaults to the
    /// first action.
    /// </summary>
    private static RoleUse CreateActionUse(
        OrderConstraint order, string attribute, string action, IReadOnlyList<ModelResource> resources)
    {
        // An order with resource sets has its action in the attribute 'action' of a set.
        var attributeToSet = order.Sets.Count == 0 ? attribute : "action";
        var otherAction = action == "promote" ? "start" : "stop";
        return new RoleUse(order, attribute, resources, $"set {attributeToSet}=\"{otherAction}\"");
    }

    /// <summary>An attribute of a constraint that refers to the promoted role of some resources.</summary>
    /// <param name="Alternative">The remedy if the resource is not meant to be promoted.</param>
    private sealed record RoleUse(
        object Constraint, string Attribute, IReadOnlyList<ModelResource> Resources, string Alternative);
}
