using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>The mechanisms that influence the placement of a group besides its own scores.</summary>
[Flags]
internal enum PlacementFactors
{
    None = 0,

    /// <summary>
    /// Location constraints that name one node, and <c>symmetric-cluster: false</c>. See <c>NodeLocationRules</c>.
    /// </summary>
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
internal static class PlacementInfluences
{
    public static PlacementFactors GetFactors(ClusterConfiguration cluster, ResourceGroup group)
    {
        var properties = cluster.Properties;
        var factors = PlacementFactors.None;
        if (!properties.SymmetricCluster) factors |= PlacementFactors.NamedNodes;
        foreach (var location in cluster.Locations.Where(each => each.Resources.Any(group.Has)))
        {
            var isSimple = NodeLocationRules.IsSimpleLocation(location, group);
            factors |= isSimple ? PlacementFactors.NamedNodes : PlacementFactors.Attributes;
        }

        var usesNodeHealth = properties.NodeHealthStrategy != NodeHealthStrategy.None;
        if (usesNodeHealth
            || cluster.Colocations.Any(each => each.NodeAttribute is not null && group.Has(each.Dependent)))
            factors |= PlacementFactors.Attributes;
        if (cluster.Tickets.Any(each => group.Has(each.Resource))) factors |= PlacementFactors.Ticket;
        if (properties.PlacementStrategy != PlacementStrategy.Default) factors |= PlacementFactors.Load;
        var isColocated = cluster.Colocations.Any(each => group.Has(each.Dependent) || group.Has(each.Primary));
        if (isColocated || FindPrerequisiteOrders(group, cluster).Any()) factors |= PlacementFactors.OtherResources;
        return factors;
    }

    /// <summary>Returns the order constraints in which the group comes second.</summary>
    public static IEnumerable<OrderConstraint> FindPrerequisiteOrders(
        ResourceGroup follower, ClusterConfiguration cluster) =>
        cluster.Orders.Select(ToStartOrder).Where(order => follower.Has(order.Then));

    /// <summary>
    /// Rewrites a symmetrical order of stops, "stop b then stop a", as the equivalent "start a then start b". Returns
    /// any other order unchanged, including one between resource sets.
    /// </summary>
    public static OrderConstraint ToStartOrder(OrderConstraint order) =>
        order is { Symmetrical: true, Sets: [], FirstAction: "stop" or "demote", ThenAction: "stop" or "demote" }
            ? order with
            {
                First = order.Then, FirstAction = OrderConstraint.Inverse(order.ThenAction),
                Then = order.First, ThenAction = OrderConstraint.Inverse(order.FirstAction),
            }
            : order;

    /// <summary>How many instances of the group's globally unique clone are active on the node.</summary>
    public static int CountInstancesOn(NodeId node, ResourceGroup group, ITruth truth) =>
        group.SiblingsIn(truth.Cluster.Groups)
            .Count(each => each.Members.Any(member => truth.ActiveOn(member.Index).Contains(node)));
}
