using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>A ban of a group from a node, or its move to one.</summary>
/// <param name="Id">As Pacemaker calls the constraint: that of an operator begins with <c>cli-</c>.</param>
/// <param name="Until">When it ends by itself; null for never.</param>
public sealed record LocationStatus(string Id, string Resource, string Node, int Score, DateTimeOffset? Until = null)
{
    /// <summary>The ban keeps the promoted role off the node, and no other.</summary>
    public bool PromotedOnly { get; init; }

    /// <summary>Those of operators, and the negative scores of the cluster file that name a node.</summary>
    internal static IEnumerable<LocationStatus> BansOf(ClusterConfiguration cluster, OperatorState decisions)
    {
        foreach (var group in cluster.Groups)
        {
            var banned = decisions.WordOn(group.Id).Banned;
            foreach (var node in cluster.AllNodes)
            {
                var (id, name) = (group.Id, cluster.NameOf(node));
                if (banned.Contains(node))
                    yield return new(
                        $"cli-ban-{id}-on-{name}", id, name, Resources.Score.MinusInfinity, EndOf(decisions, id, node));
                if (group.Scores[node.Index] < 0)
                    yield return new($"location-{id}-{name}", id, name, group.Scores[node.Index]);
            }
        }

        foreach (var each in cluster.Locations)
            if (each is { Node: { } name, Score: < 0 })
                yield return new($"location-{each.Id.Replace(' ', '-')}", each.Resources[0], name, each.Score)
                {
                    PromotedOnly = each.Role == Resources.Scheduling.Role.Promoted,
                };
    }

    internal static IEnumerable<LocationStatus> MovesOf(ClusterConfiguration cluster, OperatorState decisions)
    {
        foreach (var group in cluster.Groups)
            if (decisions.PreferredNode(group) is { } node)
                yield return new(
                    $"cli-prefer-{group.Id}", group.Id, cluster.NameOf(node), Resources.Score.Infinity,
                    EndOf(decisions, group.Id, null));
    }

    private static DateTimeOffset? EndOf(OperatorState decisions, string group, NodeId? banned) =>
        decisions.Lifetimes.Where(each => each.Group == group && each.Banned == banned)
            .Select(each => (DateTimeOffset?)DateTimeOffset.FromUnixTimeSeconds(each.Until)).FirstOrDefault();
}
