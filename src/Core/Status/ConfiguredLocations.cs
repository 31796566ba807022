using Ocf.Configuration;

namespace Ocf.Resources;

/// <summary>
/// Lists, for the status, the configured location scores that name a node. The <c>sign</c> parameter selects
/// preferences (1) or bans (-1).
/// </summary>
internal static class ConfiguredLocations
{
    /// <summary>Lists the scores in the group's own definition.</summary>
    public static IEnumerable<LocationSummary> Of(ClusterConfiguration cluster, ResourceGroup group, int sign)
    {
        foreach (var node in cluster.AllNodes)
        {
            var name = cluster.NameOf(node);
            var score = group.Scores[node.Index];
            if (Math.Sign(score) == sign) yield return new($"location-{group.Id}-{name}", group.Id, name, score);
        }
    }

    /// <summary>Lists the scores of the cluster's location constraints.</summary>
    public static IEnumerable<LocationSummary> Of(ClusterConfiguration cluster, int sign)
    {
        foreach (var each in cluster.Locations)
            if (each.Node is { } name && Math.Sign(each.Score) == sign)
                yield return new(
                    $"location-{each.Id.Replace(' ', '-')}", each.Resources[0], name, each.Score,
                    IsPromotedOnly: each.Role == Scheduling.Role.Promoted);
    }
}
