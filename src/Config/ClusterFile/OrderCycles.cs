using Ocf.Configuration;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Finds cycles among the mandatory orders of starts and promotions. Such a cycle is an error, as it has been in every
/// release. Any other <see cref="ConstraintConflict"/> is only a warning, so that existing files still load.
/// </summary>
internal static class OrderCycles
{
    /// <summary>The index of the first order that is part of a cycle, or -1.</summary>
    public static int FindFirst(List<OrderConstraint> orders)
    {
        var graph = new ConstraintGraph(
            from order in orders.Where(IsMandatoryStartOrder)
            from first in order.Firsts
            select new ConstraintEdge(first, order.Then));
        return orders.FindIndex(
            order => IsMandatoryStartOrder(order)
                && order.Firsts.Any(first => graph.AreStronglyConnected(first, order.Then)));
    }

    private static bool IsMandatoryStartOrder(OrderConstraint order) =>
        order is { Kind: OrderKind.Mandatory, FirstAction: "start" or "promote", ThenAction: "start" or "promote" };
}
