using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Finds the nodes that have enough capacity for a resource and for the resources that must run beside it.
/// </summary>
internal static class Utilization
{
    public static bool Fits(KeyValuePair<string, int>[] needs, Node node) =>
        Array.TrueForAll(needs, need => need.Value <= node.Capacity.GetValueOrDefault(need.Key));

    /// <summary>
    /// Returns the nodes with room for the instance and all that must run with it. If there is none, returns those with
    /// the most free capacity among the nodes that have room for the instance alone. <paramref name="isTransitive"/>
    /// selects Pacemaker's behaviour, which also counts indirect colocations and breaks ties by hash order.
    /// </summary>
    public static List<Node> Choose(Instance instance, List<Node> nodes, bool isTransitive)
    {
        Invariant.That(instance.IsPrimitive);
        var fitting = nodes.FindAll(node => Fits(instance.Needs, node));
        var together = Companions(instance, isTransitive);
        if (together.Count == 1 || fitting.Count == 0) return fitting;
        var needs = new SortedDictionary<string, int>(StringComparer.Ordinal);
        foreach (var (name, amount) in together.SelectMany(each => each.Needs))
            needs[name] = needs.GetValueOrDefault(name) + amount;

        KeyValuePair<string, int>[] sum = [.. needs];
        var enough = fitting.FindAll(node => Fits(sum, node));
        if (enough.Count > 0) return enough;

        var best = fitting.MinBy(node => node, Comparer<Node>.Create(Compare));
        var capable = fitting.FindAll(node => best is not null && Compare(node, best) == 0);
        if (!isTransitive || capable.MinBy(Slot) is not { } first) return capable;
        // Pacemaker only prefers that node, so a better score wins.
        return fitting.Exists(node => instance.Scores[node.Index] > instance.Scores[first.Index])
            ? fitting
            : fitting.FindAll(node => node == first);
    }

    /// <summary>
    /// Returns the node's slot in Pacemaker's hash table of node ids, of which it picks the first among equal nodes.
    /// This is the order that was observed in clusters of up to five nodes.
    /// </summary>
    private static uint Slot(Node node) =>
        unchecked(11 * node.Id.Aggregate(0u, (sum, letter) => 31 * sum + letter)) % 7;

    /// <summary>
    /// Sorts the node with more free capacity first. Each utilization attribute counts equally, whatever its amount.
    /// </summary>
    public static int Compare(Node one, Node other)
    {
        var order = 0;
        foreach (var name in one.Capacity.Keys.Union(other.Capacity.Keys))
            order += Math.Sign(other.Capacity.GetValueOrDefault(name) - one.Capacity.GetValueOrDefault(name));
        return Math.Sign(order);
    }

    /// <summary>
    /// Returns the instance, the rest of its group, and the resources directly colocated with either, leaving out
    /// others that are placed already. With <paramref name="isTransitive"/> it follows colocations transitively and
    /// stops at clones, as Pacemaker does.
    /// </summary>
    private static List<Instance> Companions(Instance instance, bool isTransitive)
    {
        var own = instance.Parent is { Kind: ResourceKind.Group } group ? group : instance;
        var all = own.Primitives.ToList();
        all.AddRange(BoundTo(instance).SelectMany(
            other => other.Clone is null ? other.Primitives : other.Children[0].Primitives));
        // The list grows during the loop, so the resources that are added are visited too.
        for (var index = 0; isTransitive && index < all.Count; index++)
        {
            if (all[index].EnclosingClone is not null) continue;
            var peers = BoundTo(all[index]).Where(other => other.Clone is null);
            all.AddRange(peers.SelectMany(other => other.Primitives).Except(all).ToArray());
        }

        Invariant.That(all.Contains(instance));
        return all.Distinct().Where(each => each == instance || each.Phase != PlacingPhase.Placed).ToList();
    }

    /// <summary>Returns the resources that have an INFINITY colocation with the instance or an ancestor.</summary>
    private static IEnumerable<Instance> BoundTo(Instance instance) =>
        instance.Primaries.Concat(instance.Dependents).Where(colocation => colocation.Score >= Score.Infinity)
            .Select(colocation => colocation.Primary == instance ? colocation.Dependent : colocation.Primary)
            .Concat(instance.Parent is { } outer ? BoundTo(outer) : []);
}
