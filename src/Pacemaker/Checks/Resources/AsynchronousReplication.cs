namespace Ocf.Pacemaker;

/// <summary>
/// Warns of asynchronous PostgreSQL replication. Commits do not wait for the standby, so it lacks the latest writes
/// when it is promoted.
/// </summary>
internal static class AsynchronousReplication
{
    public static Check Check { get; } = new("asynchronous-replication", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files) =>
        from database in files.Primitives
        where files.TypeOf(database) == "pgsql" && files.FindParameterValue(database, "rep_mode") == "async"
        select Finding.Warning(
            database,
            $"with rep_mode=async a failover of '{ClusterFiles.IdOf(database)}' loses writes that were acknowledged",
            "set rep_mode=sync, unless the application can afford that loss");
}
