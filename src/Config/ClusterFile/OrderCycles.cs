using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Finds cycles of orders in linear time, by Kosaraju's strongly connected components. Nothing recurses, because a
/// chain may have thousands of resources.
/// </summary>
internal static class OrderCycles
{
    /// <summary>The index of the first order that is part of a cycle, or -1.</summary>
    public static int FindFirst(List<OrderConstraint> orders)
    {
        var edges = orders.Where(IsBinding).SelectMany(order => order.Firsts.Select(first => (first, order.Then)));
        var before = edges.ToLookup(edge => edge.Then, edge => edge.first);
        var (components, open) = (new Dictionary<string, string>(), new Stack<string>());
        foreach (var root in ReversePostorder(edges.ToLookup(edge => edge.first, edge => edge.Then)))
            for (open.Push(root); open.TryPop(out var id);)
                if (components.TryAdd(id, root))
                    foreach (var first in before[id])
                        open.Push(first);
        return orders.FindIndex(
            order => IsBinding(order) && order.Firsts.Any(first => components[first] == components[order.Then]));
    }

    private static Stack<string> ReversePostorder(ILookup<string, string> after)
    {
        var (finished, seen) = (new Stack<string>(), new HashSet<string>());
        var open = new Stack<(string Id, bool IsFinished)>(after.Select(each => (each.Key, false)));
        while (open.TryPop(out var next))
        {
            if (next.IsFinished) finished.Push(next.Id);
            if (!seen.Add(next.Id)) continue;
            open.Push((next.Id, true));
            foreach (var then in after[next.Id]) open.Push((then, false));
        }

        return finished;
    }

    private static bool IsBinding(OrderConstraint order) =>
        order is { Kind: OrderKind.Mandatory, FirstAction: "start" or "promote", ThenAction: "start" or "promote" };
}
