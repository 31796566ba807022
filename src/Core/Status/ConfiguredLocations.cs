using Ocf.Configuration;

namespace Ocf.Resources;

/// <summary>
/// Lists, for the status, the configured location scores that name a node. The <c>sign</c> parameter selects
/// preferences (1) or bans (-1).
/// </summary>
internal static class ConfiguredLocations
{
    /// <summary>Lists the scores in the group's own definition.</summary>
    public static IEnumerable<LocationSummary> List(ClusterConfiguration cluster, ResourceGroup group, int sign)
    {
        foreach (var node in cluster.AllNodes)
        {
            var name = cluster.NameOf(node);
            var score = group.Scores[node.Index];
            if (Math.Sign(score) == sign) yield return new($"location-{group.Id}-{name}", group.Id, name, score);
        }
    }

    /// <summary>Lists the scores of the cluster's location constraints.</summary>
    public static IEnumerable<LocationSummary> List(ClusterConfiguration cluster, int sign)
    {
        foreach (var location in cluster.Locations)
            if (location.Node is { } name && Math.Sign(location.Score) == sign)
                yield return new(
                    $"location-{location.Id.Replace(' ', '-')}", location.Resources[0], name, location.Score,
                    IsPromotedOnly: location.Role == Scheduling.Role.Promoted);
    }
}
