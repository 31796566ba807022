using Ocf.Resources;

namespace Ocf.Monitor;

/// <summary>Metrics of the primaries and standbys ("copies") of databases that use Ocf's own agent.</summary>
internal static class DatabaseMetrics
{
    public static IReadOnlyList<Metric> All { get; } =
    [
        new("ocf_database_copy_info", ["resource", "node", "role", "state"], "1 for each copy of a database.", s =>
            from database in s.Status.Facts.Databases
            from copy in database.Copies
            select new Sample(1, database.Id, copy.Node, copy.Role.ToDisplayName(), copy.State)),
        PerCopyMetric(
            "ocf_database_timeline", "The timeline of the copy.", copy => copy.Timeline > 0 ? copy.Timeline : null),
        PerCopyMetric(
            "ocf_database_position_bytes", "The end of the copy's WAL.",
            copy => copy.Timeline > 0 ? copy.Position : null),
        PerCopyMetric(
            "ocf_database_lag_bytes", "The primary's WAL that the standby has yet to replay.", copy => copy.Lag),
        PerCopyMetric(
            "ocf_database_progress_ratio", "The progress of a rewind or a new copy.", copy => copy.Percent / 100.0),
        PerCopyMetric(
            "ocf_database_restart_pending", "1 while a setting or a new program waits for a restart of the copy.",
            copy => copy.NeedsRestart ? 1 : 0),
    ];

    /// <summary>Creates a metric with one series for each copy. A null value omits that copy's series.</summary>
    private static Metric PerCopyMetric(string name, string help, Func<CopySummary, double?> read) =>
        new(name, ["resource", "node"], help, s =>
            from database in s.Status.Facts.Databases
            from copy in database.Copies
            select new Sample(read(copy), database.Id, copy.Node));
}
