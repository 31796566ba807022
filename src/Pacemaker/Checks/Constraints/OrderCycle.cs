using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>Resources that wait for each other in a cycle never start.</summary>
internal static class OrderCycle
{
    public static Check Check { get; } = new("order-circle", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files)
    {
        var orders = files.Constraints.Where(each => each.Name.LocalName == "rsc_order"
            && ClusterFiles.Text(each, "kind") is "" or "Mandatory" && Action(each, "first") == Action(each, "then")
            && ClusterFiles.Text(each, "first") != "").ToList();
        var reported = new HashSet<string>(StringComparer.Ordinal);
        foreach (var order in orders)
        {
            var cycle = Path(orders, ClusterFiles.Text(order, "then"), ClusterFiles.Text(order, "first"), []);
            if (cycle is null || !reported.Add(string.Join(' ', cycle.Order(StringComparer.Ordinal)))) continue;
            yield return Finding.Error(
                order,
                $"{string.Join(", ", cycle.Select(id => $"'{id}'"))} wait for each other, so none of them starts",
                "delete one of these orders, or give it kind=\"Optional\"");
        }
    }

    private static string Action(XElement order, string which) =>
        ClusterFiles.Text(order, which + "-action") is { Length: > 0 } action ? action
            : which == "then" ? Action(order, "first") : "start";

    private static List<string>? Path(List<XElement> orders, string from, string to, List<string> before)
    {
        if (before.Contains(from)) return null;
        List<string> path = [.. before, from];
        return from == to ? path : orders.Where(order => ClusterFiles.Text(order, "first") == from)
            .Select(order => Path(orders, ClusterFiles.Text(order, "then"), to, path))
            .FirstOrDefault(found => found is not null);
    }
}
