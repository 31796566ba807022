using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Decides on which nodes the scores and the rule-free location constraints allow a group, so that invariant L1 can
/// require it to run.
/// </summary>
internal static class NodeLocationRules
{
    /// <summary>
    /// Returns whether a location constraint applies to the whole group, in every role, on one named node.
    /// </summary>
    public static bool IsSimpleLocation(LocationConstraint location, ResourceGroup group) =>
        location is { Node: not null, Role: <= Role.Started } && location.Resources[0] == group.Id;

    public static bool Allows(ClusterConfiguration cluster, ResourceGroup group, NodeId node)
    {
        var score = group.Scores[node.Index];
        var isOptedIn = cluster.Properties.SymmetricCluster || score > 0;
        foreach (var location in cluster.Locations)
        {
            if (!IsSimpleLocation(location, group) || location.Node != cluster.NameOf(node)) continue;
            if (location.Score < 0) return false;
            isOptedIn = true;
        }

        return isOptedIn && score >= 0 && !cluster.UnprobedBy(group).Contains(node);
    }

    /// <summary>Returns whether the group is barred from the node in a way that no other score can outweigh.</summary>
    public static bool Forbids(ClusterConfiguration cluster, ResourceGroup group, NodeId node) =>
        group.Scores[node.Index] <= Score.MinusInfinity || cluster.UnprobedBy(group).Contains(node)
        || cluster.Locations.Any(location =>
            location.Score <= Score.MinusInfinity && IsSimpleLocation(location, group)
                && location.Node == cluster.NameOf(node));
}
