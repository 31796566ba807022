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
    /// the most free capacity among the nodes that have room for the instance alone.
    /// <paramref name="imitatesPacemaker"/> selects Pacemaker's behaviour, which also counts indirect colocations and
    /// breaks ties by hash order.
    /// </summary>
    public static List<Node> SelectNodes(Instance instance, List<Node> nodes, bool imitatesPacemaker)
    {
        Invariant.That(instance.IsPrimitive);
        var fitting = nodes.FindAll(node => Fits(instance.CapacityNeeds, node));
        var companions = FindCompanions(instance, imitatesPacemaker);
        // The companions include the instance itself, so a count of one means that nothing has to run with it.
        if (companions.Count == 1 || fitting.Count == 0) return fitting;
        var needs = new SortedDictionary<string, int>(StringComparer.Ordinal);
        foreach (var (name, amount) in companions.SelectMany(each => each.CapacityNeeds))
            needs[name] = needs.GetValueOrDefault(name) + amount;

        KeyValuePair<string, int>[] totalNeeds = [.. needs];
        var fittingAll = fitting.FindAll(node => Fits(totalNeeds, node));
        if (fittingAll.Count > 0) return fittingAll;

        // No node has room for everything. Fall back on the nodes with the most free capacity.
        // CompareFreeCapacity sorts the node with the most free capacity first, so that node is the minimum.
        var roomiest = fitting.MinBy(node => node, Comparer<Node>.Create(CompareFreeCapacity));
        var roomiestNodes = fitting.FindAll(node => roomiest is not null && CompareFreeCapacity(node, roomiest) == 0);
        if (!imitatesPacemaker) return roomiestNodes;
        if (roomiestNodes.MinBy(GetHashSlot) is not { } preferredNode) return roomiestNodes;
        // Pacemaker picks the first of the roomiest nodes, in the order of its hash table. That is only a preference:
        // if another node has a higher score, all nodes with room for the instance stay candidates.
        return fitting.Exists(node => instance.Scores[node.Index] > instance.Scores[preferredNode.Index])
            ? fitting
            : fitting.FindAll(node => node == preferredNode);
    }

    /// <summary>
    /// Returns the slot of the node's id in Pacemaker's hash table. Among equal nodes, Pacemaker picks the one with the
    /// lowest slot. The formula reproduces the order that was observed in clusters of up to five nodes.
    /// </summary>
    private static uint GetHashSlot(Node node) =>
        unchecked(11 * node.Id.Aggregate(0u, (sum, letter) => 31 * sum + letter)) % 7;

    /// <summary>
    /// Sorts the node with more free capacity first. Each utilization attribute counts equally, whatever its amount.
    /// </summary>
    public static int CompareFreeCapacity(Node left, Node right)
    {
        var order = 0;
        foreach (var name in left.Capacity.Keys.Union(right.Capacity.Keys))
            order += Math.Sign(right.Capacity.GetValueOrDefault(name) - left.Capacity.GetValueOrDefault(name));
        return Math.Sign(order);
    }

    /// <summary>
    /// Returns the "companions", the resources that need room on the same node: the instance, the rest of its group,
    /// and the resources directly colocated with either. Resources that are placed already are left out. With
    /// <paramref name="isTransitive"/> it follows colocations transitively and stops at clones, as Pacemaker does.
    /// </summary>
    private static List<Instance> FindCompanions(Instance instance, bool isTransitive)
    {
        var groupOrInstance = instance.Parent is { Kind: ResourceKind.Group } group ? group : instance;
        var companions = groupOrInstance.Primitives.ToList();
        // A node runs only one instance of a colocated clone, so count just the clone's first child.
        companions.AddRange(GetMandatoryColocationPeers(instance).SelectMany(
            other => other.CloneSettings is null ? other.Primitives : other.Children[0].Primitives));
        // The list grows during the loop, so the resources that are added are visited too.
        for (var index = 0; isTransitive && index < companions.Count; index++)
        {
            if (companions[index].EnclosingClone is not null) continue;
            var peers = GetMandatoryColocationPeers(companions[index]).Where(other => other.CloneSettings is null);
            companions.AddRange(peers.SelectMany(other => other.Primitives).Except(companions).ToArray());
        }

        Invariant.That(companions.Contains(instance));
        return companions.Distinct().Where(each => each == instance || each.Phase != PlacingPhase.Placed).ToList();
    }

    /// <summary>Returns the resources that have an INFINITY colocation with the instance or an ancestor.</summary>
    private static IEnumerable<Instance> GetMandatoryColocationPeers(Instance instance) =>
        instance.PrimaryColocations.Concat(instance.DependentColocations)
            .Where(colocation => colocation.Score >= Score.Infinity)
            .Select(colocation => colocation.Primary == instance ? colocation.Dependent : colocation.Primary)
            .Concat(instance.Parent is { } parent ? GetMandatoryColocationPeers(parent) : []);
}
