using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Finds colocations that point the opposite way from the ordering. In a colocation the primary (the leader) is placed
/// first, and the dependent (the follower) goes to its node. Suppose a file system follows a database, but is ordered
/// to start before it. The file system then cannot run without the database, although it does not need the database.
/// </summary>
internal static class ColocationAgainstOrder
{
    public static Check Check { get; } = new("colocation-against-order", Find);

    private static IEnumerable<Mistake> Find(ClusterModel model)
    {
        var pairs =
            from link in model.Colocations
            where link.Score > 0
            from pair in link.Pairs
            where pair.Dependent.Outermost != pair.Primary.Outermost
            select (Link: link, Follower: pair.Dependent, Leader: pair.Primary);
        // The orders that link two resources directly serve only to name the cause in the message.
        var directOrders = (
            from link in model.Orders
            where link is { Order.Kind: OrderKind.Mandatory, Firsts.Count: 1, Thens.Count: 1 }
            select link).ToLookup(link => (link.Firsts[0], link.FirstAction, link.Thens[0]), link => link.Order.Id);
        // The mistake is that the leader's start or promotion waits for the follower's. An ActionWait asks whether its
        // second resource waits for its first. For a group, the member that starts first waits, and the member that
        // starts last is waited for.
        var results = model.MandatoryOrder.CheckWaits(pairs, each => new ActionWait(
            [each.Follower.LastMember], GetActionForRole(each.Link.DependentRole, each.Follower),
            each.Leader.FirstMember, GetActionForRole(each.Link.PrimaryRole, each.Leader)));
        foreach (var ((link, follower, leader), _) in results.Where(each => each.Waits))
        {
            var action = GetActionForRole(link.DependentRole, follower);
            var cause = directOrders[(follower, action, leader)].FirstOrDefault() is { } id
                ? $"the order '{id}' {action}s"
                : $"the orders {action}";
            yield return Mistake.Warning(
                    new(follower) { Constraint = link.Colocation, Partner = leader },
                    $"'{follower.Id}' follows '{leader.Id}' to its node, but {cause} it first",
                    $"{(link.Colocation.Sets.Count == 0 ? "exchange rsc and with-rsc" : "rearrange its sets")}, "
                    + $"so that '{leader.Id}' follows '{follower.Id}'")
                .WithClusterFileRemedy("exchange the two resources of the colocation");
        }
    }

    /// <summary>Returns the action that brings a resource into a role.</summary>
    private static string GetActionForRole(Role role, ModelResource resource) =>
        role == Role.Promoted && resource.IsPromotable ? "promote" : "start";
}
