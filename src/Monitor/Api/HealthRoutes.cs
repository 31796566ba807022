using Ocf.Client;
using Ocf.Resources;

namespace Ocf.Monitor;

/// <summary>Health checks for load balancers, as in Patroni: 200 means that this node should get the traffic.</summary>
internal static class HealthRoutes
{
    private const string Running = "running", Promoted = "promoted", Unpromoted = "unpromoted";

    public static void Map(Routes routes, IClusterObserver observer)
    {
        Check("/health", (status, _) => HasQuorum(status)
            ? (200, $"{status.Details.Node} has quorum")
            : (503, $"{status.Details.Node} has no quorum"));
        foreach (var role in new[] { Running, Promoted, Unpromoted })
            Check($"/{role}/*", (status, path) => Judge(status, role, path.Split('/', 3)[2]));

        void Check(string route, Func<ClusterStatus, string, (int, string)> judge) => routes.Map(route, async context =>
        {
            var snapshot = await observer.GetAsync(context.RequestAborted);
            var (code, line) = snapshot.IsAnswering
                ? judge(snapshot.Status, context.Request.Path.Value ?? "")
                : (503, snapshot.Problem);
            await context.AnswerAsync(code, line);
        }, RouteKind.HealthCheck);
    }

    /// <summary>The survivor of a pair counts: its peer can be promoted only after this node is fenced.</summary>
    private static bool HasQuorum(ClusterStatus status) => status.Details is { IsQuorate: true, HasLeft: false };

    /// <summary>Each instance of a unique clone or bundle is a group of its own, and one is enough.</summary>
    private static (int, string) Judge(ClusterStatus status, string role, string id)
    {
        var named = status.Resources.Where(each => each.IsPartOf(id) || each.InClone?.Id == id).ToList();
        if (named is []) return (404, "the cluster has no resource, group, clone or bundle with this id");
        if (role != Running && !status.IsOfEarlierRelease && !named.Exists(each => each.InClone?.IsPromotable == true))
            return (404, $"{id} is not promotable; use /running/{id}");
        var obstacles = named.GroupBy(each => each.Group).Select(group => Obstacle(status, role, [.. group])).ToList();
        var node = status.Details.Node;
        return obstacles.Contains(null) ? (200, $"{id} is {role} on {node}") : (503, $"{obstacles[0]} on {node}");
    }

    private static string? Obstacle(ClusterStatus status, string role, List<ResourceSummary> members)
    {
        // A group whose last members are disabled is complete without them.
        if (members.Exists(each => !each.IsDisabled)) members.RemoveAll(each => each.IsDisabled);
        if (members.Find(each => !StateOf(each).IsRunning()) is { } down) return $"{down.Id} is {StateOf(down)}";
        var primary = members.FindLast(each => StateOf(each) == ResourceState.Promoted);
        if (primary is not null && !HasQuorum(status)) return $"{primary.Id} is Promoted without quorum";
        if (primary is not null && role == Unpromoted) return $"{primary.Id} is Promoted";
        // The last member is promoted last and demoted first.
        return role == Promoted && primary != members[^1] ? $"{members[^1].Id} is Unpromoted" : null;

        ResourceState StateOf(ResourceSummary resource) => resource.Instances
            .Where(each => each.Node == status.Details.Node).Select(each => each.State)
            .FirstOrDefault(ResourceState.Stopped);
    }
}
