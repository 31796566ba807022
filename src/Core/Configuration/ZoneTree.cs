using Ocf.Kernel;

namespace Ocf.Configuration;

/// <summary>
/// Hierarchical quorum (paper 4.2.4). Zones form a tree, with paths such as <c>east/rack1</c>. The members of a
/// partition win, lose or tie a zone by a vote among the zone's direct children. A child node casts its votes for the
/// partition if it is a member, and otherwise against. A child zone casts one vote: for if it is won, against if it is
/// lost, and none if it is tied.
/// </summary>
/// <remarks>
/// Two partitions cannot both win. Adding a node never worsens a partition's result, and the nodes outside a partition
/// get the opposite result. So a set of nodes that wins overlaps every set that wins or ties, as with a plain majority.
/// Unlike a plain majority, the winner may have less than half of all votes.
/// </remarks>
internal static class ZoneTree
{
    /// <summary>The maximum number of zones, counting all levels of the tree.</summary>
    public const int MaxZones = 32;

    public const char Separator = '/';

    /// <summary>The paths of all zones, each before those inside it.</summary>
    public static IReadOnlyList<string> GetZonePaths(IReadOnlyList<NodeConfiguration> nodes)
    {
        var paths = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var node in nodes)
            // Add the node's own zone and all its ancestors, by cutting off one path segment at a time.
            for (var path = node.Zone; path != ""; path = path[..Math.Max(0, path.LastIndexOf(Separator))])
                paths.Add(path);
        return [.. paths];
    }

    /// <summary>Whether a path is that zone or one inside it. The empty zone is the whole cluster.</summary>
    public static bool IsWithin(string path, string zone) => zone == ""
        || (path.StartsWith(zone, StringComparison.Ordinal)
            && (path.Length == zone.Length || path[zone.Length] == Separator));

    public static NodeSet NodesIn(string zone, IReadOnlyList<NodeConfiguration> nodes) =>
        NodeSet.FirstNodes(nodes.Count).Where(node => IsWithin(nodes[node.Index].Zone, zone));

    /// <summary>
    /// Returns the node set of each zone, the largest first. Names play no part, so renaming a zone changes no quorum.
    /// </summary>
    public static IReadOnlyList<NodeSet> GetZoneNodeSets(IReadOnlyList<NodeConfiguration> nodes) =>
    [
        .. GetZonePaths(nodes).Select(path => NodesIn(path, nodes)).Distinct()
            .OrderByDescending(zone => zone.Count).ThenBy(zone => zone.Bits),
    ];

    /// <summary>Returns 1 if the members win the scope, -1 if they lose it, and 0 for a tie.</summary>
    /// <param name="zones">From <see cref="GetZoneNodeSets"/>. Without any, this is a plain majority.</param>
    /// <param name="scope">The nodes of one zone, or all voters.</param>
    public static int Weigh(IReadOnlyList<NodeSet> zones, NodeSet scope, NodeSet members, Func<NodeSet, int> votesOf)
    {
        var zoneBalance = 0;
        var remaining = scope;
        for (var i = 0; i < zones.Count; i++)
        {
            var child = zones[i] & scope;
            // Only direct children of the scope vote. The zones come largest first, so the nodes of a grandchild have
            // already left "remaining" together with its parent.
            var isDirectChild = child != scope && !child.IsEmpty && remaining.Contains(child);
            if (!isDirectChild) continue;
            zoneBalance += Weigh(zones, child, members, votesOf);
            remaining -= child;
        }

        // The nodes that are in no child zone count with their own votes: for if they are members, else against.
        return Math.Sign(zoneBalance + votesOf(remaining & members) - votesOf(remaining - members));
    }
}
