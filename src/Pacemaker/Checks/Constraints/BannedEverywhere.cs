using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Finds resources that are banned from every node, as happens when bans add up over the years. A ban on a group member
/// applies to the whole group.
/// </summary>
internal static class BannedEverywhere
{
    public static Check Check { get; } = new("banned-everywhere", Find);

    private static IEnumerable<Mistake> Find(ClusterModel model)
    {
        var allBans = model.Locations.Where(each =>
            each.Location is { Score: <= Score.MinusInfinity, Role: Role.Unknown or Role.Started, Node: not null });
        foreach (var bans in allBans.GroupBy(each => GetPlacementUnit(each.Resource)))
        {
            var bannedNodes = bans.Select(ban => ban.Location.Node).ToHashSet(StringComparer.OrdinalIgnoreCase);
            var coversAllNodes = model.Input.Nodes.Count > 0
                && model.Input.Nodes.All(node => bannedNodes.Contains(node.Name));
            if (!coversAllNodes) continue;
            var lastBan = bans.Last();
            // If the bans name different members of a group, blame the group.
            var banned = bans.All(ban => ban.Resource == lastBan.Resource) ? lastBan.Resource : bans.Key;
            yield return Mistake.Error(
                    new(lastBan.Resource) { Constraint = lastBan.Location },
                    $"'{banned.Id}' is banned from every node, so it never runs",
                    $"delete one of {string.Join(", ", bans.Select(ban => ban.Location.Id).Distinct())}")
                .WithClusterFileRemedy("allow at least one node");
        }
    }

    /// <summary>
    /// Returns the resource to which a ban effectively applies, which is usually the outermost group or clone around
    /// the banned resource. The exception is a clone with several children. That is how a cluster file models a
    /// globally unique clone, whose instances are placed, and banned, separately.
    /// </summary>
    private static ModelResource GetPlacementUnit(ModelResource resource) =>
        resource.Outermost is { Kind: ResourceKind.Clone, Children.Count: > 1 } ? resource : resource.Outermost;
}
