namespace Ocf.Pacemaker;

/// <summary>
/// Finds cycles of mandatory orders, whose actions never begin. The implicit order of a group can be part of a cycle.
/// </summary>
internal static class OrderCycle
{
    private const int MaxListedNames = 8;

    public static Check Check { get; } = new("order-circle", Find);

    /// <summary>
    /// Reports each cycle once. Symmetrical orders also form a cycle of the opposite actions, which is the same
    /// mistake.
    /// </summary>
    private static IEnumerable<Mistake> Find(ClusterModel model)
    {
        // A cycle is a list of links. In each link, an action of the resources in Thens waits for those in Firsts. A
        // cycle and its opposite begin with the same order constraint, so that constraint identifies the mistake.
        var cycles = model.MandatoryOrder.Cycles
            .DistinctBy(links => (object)links[0].Order, ReferenceEqualityComparer.Instance);
        foreach (var cycle in cycles)
        {
            var resources = cycle.SelectMany(link => link.Thens.Concat(link.Firsts));
            var ids = resources.Select(each => $"'{each.Id}'").Distinct().ToList();
            var names = string.Join(", ", ids.Take(MaxListedNames));
            if (ids.Count > MaxListedNames) names += $" and {ids.Count - MaxListedNames} more";
            var blocksStarts = cycle[0].Order.Symmetrical || cycle.Any(link => link.ThenAction is "start" or "promote");
            yield return Mistake.Error(
                new(cycle[0].Thens[0]) { Constraint = cycle[0].Order },
                $"{names} wait for each other, so none of them {(blocksStarts ? "starts" : "stops")}",
                "delete one of these orders, or give it kind=\"Optional\"");
        }
    }
}
