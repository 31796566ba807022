using System.Globalization;

namespace Ocf.Tests;

/// <summary>The measured times for readers, beside those of <c>crm_simulate</c>.</summary>
internal static class SpeedReport
{
    public static string Of(IEnumerable<SpeedRow> rows, TimeSpan timeout) => $"""
        # How long a plan takes

        Written by `Ocf.Scheduler.Tests speed {timeout.TotalSeconds:0}`, all figures in one sitting and in seconds.

        In a *cold* cluster nothing runs, and no node has looked for any resource. In a *steady* one everything runs
        where it belongs, and *lost* is the same without one node. A running cluster of Ocf only plans. `ocf simulate`
        reads the CIB first, as `crm_simulate -R` does, whose time includes the start of its process and the check of
        the CIB against its schema. The times of Ocf are the fastest of at least three in one process.

        | nodes x resources | situation | plan | read and plan | `crm_simulate` |
        |---|---|--:|--:|--:|
        {string.Join('\n', rows.Where(row => row is { HasConstraints: false, Resources: >= 500 }).Select(Line))}

        [scheduler-speed.csv](scheduler-speed.csv) also has smaller clusters, and those in which half of the resources
        are in groups and clones with constraints.

        ![The time of a plan by the size of the cluster](scheduler-speed.png)

        """;

    private static string Line(SpeedRow row) => string.Create(
        CultureInfo.InvariantCulture,
        $"| {row.Nodes} x {row.Resources:N0} | {row.Situation} | {row.Plan.TotalSeconds:0.000} | {
            (row.Read + row.Plan).TotalSeconds:0.000} | {(row.Pacemaker is (_, false) ? "over " : "")}{
            row.Pacemaker?.Time.TotalSeconds:0.0} |");
}
