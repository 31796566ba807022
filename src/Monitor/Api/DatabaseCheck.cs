using Ocf.Resources;
using static Ocf.Resources.CopyRole;

namespace Ocf.Monitor;

/// <summary>A health check of a database, under the name that it has in Patroni's REST API.</summary>
/// <param name="Roles">The roles in which this node's copy passes the check.</param>
internal sealed record DatabaseCheck(string Name, params CopyRole[] Roles)
{
    private const string LagParameter = "lag";

    public static IReadOnlyList<DatabaseCheck> All { get; } =
    [
        new("primary", Primary), new("master", Primary), new("leader", Primary), new("read-write", Primary),
        new("replica", SyncStandby, Standby), new("read-only", Primary, SyncStandby, Standby),
        new("sync", SyncStandby), new("synchronous", SyncStandby), new("read-only-sync", Primary, SyncStandby),
        new("async", Standby), new("asynchronous", Standby),
    ];

    /// <summary>Returns the HTTP status code and the line that explains it.</summary>
    /// <param name="id">The database's resource id. It may be empty if the cluster has only one database.</param>
    public (int, string) Evaluate(Snapshot snapshot, string id, IQueryCollection query)
    {
        // Reject unknown parameters, because ignoring a mistyped limit would send readers to a standby with any lag.
        var maxLag = DatabaseSettings.ParseSize(query[LagParameter].ToString());
        var validParameterCount = maxLag is null ? 0 : 1;
        if (query.Count > validParameterCount)
            return (400, "the only parameter is 'lag', in bytes or as in 16kB, 64MB and 1GB");
        var matches = snapshot.Status.Facts.Databases.Where(each => id == "" || each.Id == id).ToList();
        if (matches is [])
            return (404, "no such resource has the agent ocf:ocf:postgresql; use /promoted/ID for others");
        if (matches is not [var database])
            return (404, $"the cluster has several databases; use /{Name}/{matches[0].Id}");

        var node = snapshot.Status.Details.Node;
        var copy = database.Copies.FirstOrDefault(each => each.Node == node) ?? new(node, None, CopyPhase.Stopped);
        var roleOrActivity = copy.Role == None ? copy.Activity : copy.Role.ToDisplayName();
        var description = $"{database.Id} is {roleOrActivity} on {node}";
        if (!Roles.Contains(copy.Role)) return (503, description);

        // The copy must also pass the general health check for its role as a cluster resource.
        var role = copy.Role == Primary ? HealthRoutes.Promoted : HealthRoutes.Unpromoted;
        if (HealthRoutes.Evaluate(snapshot, role, database.Id) is (not 200, var reason)) return (503, reason);

        // The lag limit applies only to a standby, whose lag is null unless it streams from the primary.
        if (maxLag is null || copy.Role == Primary) return (200, description);
        if (copy.Lag is not { } lag) return (503, $"{description}, and does not stream");
        return (lag <= maxLag ? 200 : 503, $"{description}, with a lag of {DatabaseCopyFormatter.FormatSize(lag)}");
    }
}
