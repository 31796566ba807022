using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Counts votes by zone. This deliberately duplicates Core's rule, so that the rule is not checked against itself.
/// </summary>
internal static class ZoneVotes
{
    /// <summary>
    /// Returns 1 if the nodes win the zone, 0 for a tie, and -1 otherwise. The empty zone name means the whole cluster.
    /// A node directly in the zone counts with its votes, and each child zone counts as one vote.
    /// </summary>
    public static int CompareToRest(NodeSet nodes, ClusterConfiguration cluster, string zone = "")
    {
        var margin = 0;
        var inCountedChildZones = NodeSet.Empty;
        foreach (var node in GetNodesInZone(zone, cluster))
        {
            var path = cluster.Nodes[node.Index].Zone;
            var votes = cluster.Nodes[node.Index].Votes;
            if (path == zone)
            {
                margin += nodes.Contains(node) ? votes : -votes;
                continue;
            }

            // A child zone is counted once, at its first node.
            if (inCountedChildZones.Contains(node)) continue;

            // Zones are paths. The child is this node's path, cut off one level below the zone.
            var slash = path.IndexOf('/', zone.Length + 1);
            var child = slash > 0 ? path[..slash] : path;
            margin += CompareToRest(nodes, cluster, child);
            inCountedChildZones |= GetNodesInZone(child, cluster);
        }

        return Math.Sign(margin);
    }

    /// <summary>
    /// Returns the members of a partition on which the group may run. A group with a quorum scope runs only in that
    /// zone, and only if the partition wins the zone, or ties and has quorum.
    /// </summary>
    public static NodeSet FindAllowedNodes(
        ResourceGroup group, NodeSet members, bool isQuorate, ClusterConfiguration cluster)
    {
        if (!group.IsScoped) return members;
        var margin = CompareToRest(members, cluster, group.QuorumScope);
        return margin > 0 || (margin == 0 && isQuorate)
            ? members & GetNodesInZone(group.QuorumScope, cluster)
            : NodeSet.Empty;
    }

    private static NodeSet GetNodesInZone(string zone, ClusterConfiguration cluster) => zone == ""
        ? cluster.AllNodes
        : cluster.AllNodes.Where(
            node => $"{cluster.Nodes[node.Index].Zone}/".StartsWith($"{zone}/", StringComparison.Ordinal));
}
