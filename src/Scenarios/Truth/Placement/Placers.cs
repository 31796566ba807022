using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>The mechanisms that influence the placement of a group besides its own scores.</summary>
[Flags]
internal enum PlacedBy
{
    None = 0,

    /// <summary>What <see cref="NamedNodes"/> knows: plain locations, and an opt-in cluster.</summary>
    NamedNodes = 1,

    /// <summary>Rules, roles, node health and colocations by an attribute.</summary>
    Attributes = 2,
    Ticket = 4,

    /// <summary>A strategy that weighs the load of the nodes.</summary>
    Load = 8,

    /// <summary>Colocations and orders.</summary>
    OtherResources = 16,
}

/// <summary>
/// Determines which mechanisms may influence a group's placement. Shared by all checkers that judge where groups run.
/// </summary>
internal static class Placers
{
    public static PlacedBy Of(ClusterConfiguration cluster, ResourceGroup group)
    {
        var properties = cluster.Properties;
        var found = PlacedBy.None;
        if (!properties.SymmetricCluster) found |= PlacedBy.NamedNodes;
        foreach (var each in cluster.Locations.Where(each => each.Resources.Any(group.Has)))
            found |= NamedNodes.IsPlain(each, group) ? PlacedBy.NamedNodes : PlacedBy.Attributes;
        if (properties.NodeHealthStrategy != NodeHealthStrategy.None
            || cluster.Colocations.Any(each => each.NodeAttribute is not null && group.Has(each.Dependent)))
            found |= PlacedBy.Attributes;
        if (cluster.Tickets.Any(each => group.Has(each.Resource))) found |= PlacedBy.Ticket;
        if (properties.PlacementStrategy != PlacementStrategy.Default) found |= PlacedBy.Load;
        if (cluster.Colocations.Any(each => group.Has(each.Dependent) || group.Has(each.Primary))
            || OrdersBefore(group, cluster).Any())
            found |= PlacedBy.OtherResources;
        return found;
    }

    /// <summary>Returns the order constraints in which the group comes second.</summary>
    public static IEnumerable<OrderConstraint> OrdersBefore(ResourceGroup follower, ClusterConfiguration cluster) =>
        cluster.Orders.Select(Forward).Where(order => follower.Has(order.Then));

    /// <summary>
    /// Rewrites a symmetrical order of stops, "stop b then stop a", as the equivalent "start a then start b".
    /// </summary>
    public static OrderConstraint Forward(OrderConstraint order) =>
        order is { Symmetrical: true, Sets: [], FirstAction: "stop" or "demote", ThenAction: "stop" or "demote" }
            ? order with
            {
                First = order.Then, FirstAction = OrderConstraint.Inverse(order.ThenAction),
                Then = order.First, ThenAction = OrderConstraint.Inverse(order.FirstAction),
            }
            : order;

    /// <summary>How many instances of the group's globally unique clone are active on the node.</summary>
    public static int InstancesOn(NodeId node, ResourceGroup group, ITruth truth) =>
        group.SiblingsIn(truth.Cluster.Groups)
            .Count(each => each.Members.Any(member => truth.ActiveOn(member.Index).Contains(node)));
}
