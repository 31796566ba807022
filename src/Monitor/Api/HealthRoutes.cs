using System.Runtime.CompilerServices;
using Ocf.Client;
using Ocf.Resources;

namespace Ocf.Monitor;

/// <summary>Health checks for load balancers, as in Patroni: 200 means that this node should get the traffic.</summary>
internal static class HealthRoutes
{
    public const string Running = "running", Promoted = "promoted", Unpromoted = "unpromoted";

    /// <summary>
    /// Caches, for each cluster status, an index of its resources by id. A node of an earlier release sends all
    /// resources, and a check should not have to search them.
    /// </summary>
    private static readonly ConditionalWeakTable<ClusterStatus, ILookup<string, ResourceSummary>> ResourceIndexes = [];

    public static void Map(Routes routes, IClusterObserver observer)
    {
        MapCheck("/health", (snapshot, _, _) => HasQuorum(snapshot.Status)
            ? (200, $"{snapshot.Status.Details.Node} has quorum")
            : (503, $"{snapshot.Status.Details.Node} has no quorum"));
        foreach (var role in new[] { Running, Promoted, Unpromoted })
            MapCheck($"/{role}/*", (snapshot, id, _) => Evaluate(snapshot, role, id));
        foreach (var check in DatabaseCheck.All)
        foreach (var route in new[] { $"/{check.Name}", $"/{check.Name}/*" })
            MapCheck(route, check.Evaluate, resourceSelector: SnapshotReader.AllDatabases);

        // Registers one check. 'reads' selects which resources the snapshot must cover; by default that is the resource
        // that the path names. 'evaluate' gets the snapshot, the id and the query, and returns a status code and text.
        void MapCheck(
            string route, Func<Snapshot, string, IQueryCollection, (int, string)> evaluate,
            string? resourceSelector = null) =>
            routes.Map(route, async context =>
            {
                // In "/running/web", for example, the id is "web". "/health" has none.
                var id = context.Request.Path.Value?.Split('/', 3) is [_, _, var pathId] ? pathId : "";
                var snapshot = await observer.GetHealthAsync(resourceSelector ?? id, context.RequestAborted);
                (int, string) result;
                if (!snapshot.IsAnswering) result = (503, snapshot.Problem);
                else if (snapshot.MayBeOutdated())
                    result = (503, "other members do not hear this node, and may have replaced it");
                else result = evaluate(snapshot, id, context.Request.Query);
                var (code, line) = result;
                await context.AnswerAsync(code, line);
            }, RouteKind.HealthCheck);
    }

    /// <summary>
    /// Whether the node has quorum. The survivor of a two-node cluster counts, because its peer can be promoted only
    /// after this node is fenced.
    /// </summary>
    private static bool HasQuorum(ClusterStatus status) => status.Details is { IsQuorate: true, HasLeft: false };

    /// <summary>
    /// Returns the HTTP status code and explanation for whether <c>id</c> has the role on this node. Each instance of a
    /// unique clone or bundle is its own group, and one passing instance is enough.
    /// </summary>
    internal static (int, string) Evaluate(Snapshot snapshot, string role, string id)
    {
        var status = snapshot.Status;
        var matches = ResourceIndexes.GetValue(status, BuildIndex)[id].ToList();
        if (matches is []) return (404, "the cluster has no resource, group, clone or bundle with this id");
        // A node of release 0.1.0 reports too little to tell whether a resource is promotable, so assume that it is.
        var mayBePromotable =
            status.IsOfEarlierRelease || matches.Exists(each => each.InClone is { IsPromotable: true });
        if (role != Running && !mayBePromotable) return (404, $"{id} is not promotable; use /running/{id}");

        // For each group, the reason why it fails the check, or null if it passes.
        var obstacles = matches.GroupBy(each => each.Group)
            .Select(group => FindObstacle(status, role, [.. group]) ?? FindConflict(snapshot, group)).ToList();
        var hasPassingGroup = obstacles.Contains(null);
        var node = status.Details.Node;
        return hasPassingGroup ? (200, $"{id} is {role} on {node}") : (503, $"{obstacles[0]} on {node}");
    }

    /// <summary>
    /// Indexes each resource under its own id, and under those of its group and its clone. A unique clone is also found
    /// without the suffix "-clone".
    /// </summary>
    private static ILookup<string, ResourceSummary> BuildIndex(ClusterStatus status) => (
        from resource in status.Resources
        let cloneIds = resource.InClone is { } clone ? SnapshotReader.SpellingsOf(clone.Id) : []
        from id in cloneIds.Union([resource.Id, resource.Group])
        where resource.IsPartOf(id) || resource.InClone?.Id == id
        select (id, resource)).ToLookup(each => each.id, each => each.resource);

    /// <summary>
    /// Describes a resource that is active here and on too many nodes in all, or returns null. This happens when a node
    /// that was reported fenced is still alive, and rejoins with instances that were replaced meanwhile.
    /// </summary>
    private static string? FindConflict(Snapshot snapshot, IEnumerable<ResourceSummary> members)
    {
        if (snapshot.Inventory is not { Clones: var clones }) return null;
        foreach (var member in members.Where(each => each.IsManaged))
        {
            // A resource that is not cloned, or is an instance of a unique clone, may run only once. An anonymous clone
            // may run on many nodes, so only its promoted instances compete. Their limit is null if it is unknown.
            var isSingle = member.InClone is null or { IsUnique: true };
            var limit = isSingle ? 1 : clones.FirstOrDefault(each => each.Group == member.Group)?.Promoted;
            if (limit is null) continue;
            var competingInstances = member.CompetingInstances.ToList();
            var hasTooMany = competingInstances.Count > 1 && competingInstances.Count > limit;
            // The caller completes the sentence with " on NODE".
            if (hasTooMany && competingInstances.Exists(IsLocal))
                return $"{member.Id} is {(isSingle ? Running : Promoted)} on too many nodes, including";
        }

        return null;

        bool IsLocal(InstanceSummary instance) => instance.Node == snapshot.Status.Details.Node;
    }

    /// <summary>Describes why a group does not have the role on this node. Returns null if it has the role.</summary>
    private static string? FindObstacle(ClusterStatus status, string role, List<ResourceSummary> members)
    {
        // A group whose last members are disabled is complete without them.
        if (members.Exists(each => !each.IsDisabled)) members.RemoveAll(each => each.IsDisabled);
        if (members.Find(each => !LocalStateOf(each).IsRunning()) is { } stoppedMember)
            return $"{stoppedMember.Id} is {LocalStateOf(stoppedMember)}";
        var lastPromotedMember = members.FindLast(each => LocalStateOf(each) == ResourceState.Promoted);
        if (lastPromotedMember is not null && !HasQuorum(status))
            return $"{lastPromotedMember.Id} is Promoted without quorum";
        if (lastPromotedMember is not null && role == Unpromoted) return $"{lastPromotedMember.Id} is Promoted";
        // The last member is promoted last and demoted first, so the whole group is promoted only if that member is.
        var isWholeGroupPromoted = lastPromotedMember == members[^1];
        return role == Promoted && !isWholeGroupPromoted ? $"{members[^1].Id} is Unpromoted" : null;

        ResourceState LocalStateOf(ResourceSummary resource) => resource.Instances
            .Where(each => each.Node == status.Details.Node).Select(each => each.State)
            .FirstOrDefault(ResourceState.Stopped);
    }
}
