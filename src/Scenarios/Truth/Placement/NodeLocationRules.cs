using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Decides on which nodes a group's scores and its location constraints without rules allow it, so that invariant L1
/// (<c>converges</c>) can require it to run there.
/// </summary>
internal static class NodeLocationRules
{
    /// <summary>
    /// Returns whether a location constraint applies to the whole group, in every role, on one named node.
    /// </summary>
    public static bool IsSimpleLocation(LocationConstraint location, ResourceGroup group) =>
        location is { Node: not null, Role: <= Role.Started } && location.Resources[0] == group.Id;

    /// <summary>Returns whether the group is certainly allowed on the node. Any negative score rules it out.</summary>
    public static bool Allows(ClusterConfiguration cluster, ResourceGroup group, NodeId node)
    {
        var score = group.Scores[node.Index];

        // In a cluster that is not symmetric, a group runs only where a score or a constraint opts it in.
        var isOptedIn = cluster.Properties.SymmetricCluster || score > 0;
        foreach (var location in cluster.Locations)
        {
            if (!IsSimpleLocation(location, group) || location.Node != cluster.NameOf(node)) continue;
            if (location.Score < 0) return false;
            isOptedIn = true;
        }

        // A node that never probes the group (resource-discovery) must not start it.
        return isOptedIn && score >= 0 && !cluster.UnprobedBy(group).Contains(node);
    }

    /// <summary>Returns whether the group is barred from the node in a way that no other score can outweigh.</summary>
    public static bool Forbids(ClusterConfiguration cluster, ResourceGroup group, NodeId node) =>
        group.Scores[node.Index] <= Score.MinusInfinity || cluster.UnprobedBy(group).Contains(node)
        || cluster.Locations.Any(location =>
            location.Score <= Score.MinusInfinity && IsSimpleLocation(location, group)
                && location.Node == cluster.NameOf(node));
}
